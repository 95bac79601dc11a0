package notes

import (
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// A restore can lose a node's own note about a move. Doses would then be offered at both
// balai, or at neither. So the other end returns such notes to their author. Release 0.7 refuses them.

// isReturnable reports whether n is the other end's word on its departure or arrival.
func isReturnable(rec record.Record, n referral.HandoffNote) bool {
	isOfJourney := n.Kind.TellsWhereabouts() && n.Kind != referral.NoteStillHere
	stillCounts := rec.SharesChanges() || rec.Journey.OutlastsEnd && rec.Case != ""
	return isOfJourney && n.By == rec.Other() && stillCounts
}

// returnNotes needs no check for a new secret: the recipient wrote all that it gets.
func (svc *Service) returnNotes(tx domain.Tx, rec record.Record) error {
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	for i, n := range p.Notes {
		if !isReturnable(rec, n) || p.NoteID(i) == "" {
			continue
		}
		permit, err := svc.releaseNote(tx, rec, n.Kind)
		if err != nil {
			return err
		}
		again := noteAgain{NoteMessage: p.NoteMessage(rec, i), Returned: true}
		again.Outdated = slices.ContainsFunc(p.Notes[i+1:], func(later referral.HandoffNote) bool { return isReturnable(rec, later) })
		m := noteLetter(rec, i, again.NoteMessage)
		m.Kind, m.ID, m.Ref, m.Body = kindNoteAgain, "", "", again
		if err := svc.post.Send(tx, permit, m); err != nil {
			return err
		}
	}
	return nil
}

// receiveReturned believes that this balai wrote a note only if a restore since can have lost it.
func (svc *Service) receiveReturned(tx domain.Tx, from domain.BalaiCode, m noteAgain) error {
	hasIDs := domain.IsID(string(m.Handoff)) && domain.IsID(m.ID)
	if !hasIDs || len(m.Check()) > 0 {
		return ErrNoteNotNow
	}
	restored, err := svc.post.Restored(tx)
	if err != nil || !m.At.Before(restored) {
		return err
	}
	notYet := domain.Unavailable.Because("there is no such handoff")
	rec, found, err := record.Load(tx, m.Handoff)
	isOwnKind := m.Kind.TellsWhereabouts() && rec.MayAuthor(svc.cfg.Balai, m.Kind)
	switch {
	case err != nil || rec.Erased:
		return err
	case !found:
		return notYet
	case from != rec.Other() || !isOwnKind:
		return ErrNoteNotNow
	}
	p, err := record.LoadCorrespondence(tx, rec)
	switch {
	case err != nil || p.IndexOf(svc.cfg.Balai, m.NoteMessage) >= 0:
		return err
	case !rec.KeepsNotes(p) && rec.HasEnded():
		return nil
	case !rec.KeepsNotes(p):
		return notYet
	}
	note := referral.HandoffNote{NewHandoffNote: m.NewHandoffNote, By: svc.cfg.Balai, At: m.At.UTC(), Delivery: string(peerqueue.Delivered)}
	// Releases before 1.0 never say Outdated. No arrival can follow their returns, but one can follow any other note.
	relearned := move{HandoffNote: note, earlierStays: m.EarlierStays, mayBeOutdated: m.Outdated || m.Kind != referral.NoteReturned}
	if _, err := svc.storeNote(tx, rec, relearned, m.ID); err != nil {
		return err
	}
	return svc.cfg.Records.Audit(tx, domain.PrepareAnswer, "handoff note", rec)
}
