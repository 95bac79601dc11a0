package handoff

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
)

// writeAndShow runs a use case on one handoff, which f opens, and returns it as it is then.
func (svc *Service) writeAndShow(
	ctx context.Context, by domain.Actor, act domain.Action, what string, id domain.HandoffID,
	f func(*domain.GuardedTx, record.Record) error,
) (h referral.Handoff, err error) {
	err = svc.cfg.WriteVia(ctx, by, act, what, func(r *domain.GuardedTx) error {
		rec, err := permission.NamedRecord(r, id)
		if err != nil {
			return err
		}
		if err := f(r, rec); err != nil {
			return err
		}
		h, err = svc.views.View(r, by, id)
		h.OwnSheet = needsOwnSheet(r, h)
		return err
	})
	return stored.ZeroOnError(shownTo(by, h), err)
}

// needsOwnSheet also goes by what the sender has said, because the case may not be here yet.
func needsOwnSheet(tx domain.Tx, h referral.Handoff) bool {
	if !h.Stopped.IsZero() ||
		h.Summary != nil && disclosure.LooksSecret(domain.Case{Confidentiality: h.Summary.Groups(), PPKS: h.Summary.PPKS}) {
		return true
	}
	return h.Case != "" && disclosure.OwnSheet(tx, h.Case)
}

// AddNote writes a note on a handoff and queues it for the other balai. It needs no network.
// The error is Invalid with the fields, NotFound, Forbidden, or Conflict if the note is not
// possible now. A nurse who says that the person is back gets only the id, kind and box of the handoff.
func (svc *Service) AddNote(
	ctx context.Context, by domain.Actor, id domain.HandoffID, in referral.NewHandoffNote,
) (referral.Handoff, error) {
	note := referral.HandoffNote{NewHandoffNote: in, By: svc.cfg.Balai, At: svc.records.Now()}
	if in.Kind == referral.NoteArrived && in.When.IsZero() {
		note.When = note.At
	}
	if in.Kind == referral.NoteArrived {
		by = svc.forArrival(by, id)
	}
	var h referral.Handoff
	err := svc.cfg.WriteVia(ctx, by, domain.PrepareAnswer, "handoff note", func(r *domain.GuardedTx) error {
		rec, err := permission.NamedRecord(r, id)
		if err != nil {
			return err
		}
		readsHandoff, err := svc.openForNote(r, by, rec, in.Kind)
		if err != nil {
			return err
		}
		if err := svc.writeNote(r, rec, note); err != nil {
			return err
		}
		if !readsHandoff {
			h = referral.Handoff{ID: rec.ID, Kind: rec.Kind, Box: rec.Box}
			return nil
		}
		h, err = svc.views.View(r, by, id)
		h.OwnSheet = needsOwnSheet(r, h)
		return err
	})
	return stored.ZeroOnError(shownTo(by, h), err)
}

// openForNote checks the right to write a note. A nurse may say that the person is back, without reading the handoff.
func (svc *Service) openForNote(
	r *domain.GuardedTx, by domain.Actor, rec record.Record, kind referral.NoteKind,
) (readsHandoff bool, err error) {
	act := rec.RightForNote(kind)
	isBack := kind == referral.NoteReturned && rec.Box == referral.Out && rec.Case != ""
	onlyAssists := svc.permissions.May(r, by, act, rec) != nil && svc.permissions.May(r, by, access.Assist, rec) == nil
	if isBack && onlyAssists {
		r.Line.Act = string(access.Assist)
		if _, err := r.Case(access.Assist, rec.Case); err != nil || svc.notes.MaySayBack(r, by, rec, kind) {
			return false, err
		}
	}
	r.Line.Act = string(act)
	if err := svc.permissions.OpenToRead(r, by, rec); err != nil {
		return false, err
	}
	return true, svc.permissions.May(r, by, act, rec)
}

func (svc *Service) writeNote(tx domain.Tx, rec record.Record, note referral.HandoffNote) error {
	if err := svc.notes.CheckOwnNote(tx, rec, note); err != nil {
		return err
	}
	return svc.notes.SendNote(tx, rec, note)
}

// NoteBack writes the note that the person is back at the sender. Its caller has opened the case, and writes the audit line.
func (svc *Service) NoteBack(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.records.Now()}
	note.Kind = referral.NoteReturned
	return svc.writeNote(tx, rec, note)
}

// DisputeArrival writes the note that the person is with the sender. Its caller has opened the case, and writes the audit line.
func (svc *Service) DisputeArrival(tx domain.Tx, id domain.HandoffID) error {
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.records.Now()}
	note.Kind = referral.NoteStillHere
	if rec.CareContinues() {
		note.Kind = referral.NoteReturned
	}
	return svc.writeNote(tx, rec, note)
}

// Get returns one handoff with what was said in it and the acts that by may take now. It
// audits the read before it returns.
func (svc *Service) Get(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	return svc.get(ctx, by, id, false)
}

// Read is Get by a person who opened the handoff: the first time, the other side is told that
// its last message was read.
func (svc *Service) Read(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	return svc.get(ctx, by, id, true)
}

func (svc *Service) get(ctx context.Context, by domain.Actor, id domain.HandoffID, opened bool) (referral.Handoff, error) {
	by = svc.forArrival(by, id)
	opened = opened && !by.ForCare // nobody has read what the other balai wrote
	return svc.writeAndShow(ctx, by, domain.ReadCase, "handoff", id, func(r *domain.GuardedTx, rec record.Record) error {
		if err := svc.permissions.OpenToRead(r, by, rec); err != nil || !opened {
			return err
		}
		return svc.outbox.TellRead(r, rec)
	})
}
