package views

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Orphaned reports whether r waits for a balai that has left for good.
func (svc *Service) Orphaned(r record.Record) bool {
	if r.Kind != referral.Referral || r.Box != referral.Out || r.HasEnded() || !r.Aside.IsZero() {
		return false
	}
	m, known, err := svc.cfg.Replica.Member(r.To)
	return err == nil && known && (m.Standing.Out() || m.Standing == ledger.Merged)
}

// showProgress says how far the file of h has come. To programs, "here" has always meant that the documents
// can be downloaded too, so the file counts as being fetched until the last of them has come.
func (svc *Service) showProgress(h *referral.Handoff, rec record.Record) {
	switch {
	case h.Packet == record.PacketFetching:
		p := svc.cfg.Fetches.FetchedOf(h.ID)
		h.Got, h.Of = p.Got, p.Of
	case h.Packet == record.PacketHere && h.Documents != nil && h.Documents.Pending() > 0:
		p := svc.cfg.Fetches.FetchedOf(fetch.Request{From: h.From, Handoff: h.ID, Part: packet.PartDocument}.FetchID())
		h.Packet = record.PacketFetching
		h.Got = rec.Fetched + p.Stored + p.Got
		h.Of = max(h.Got, rec.Fetched+p.Expected)
	}
}

// withholdSensitive hides what a handoff has copied from those parts of its case that by may not see.
// An offer whose case is not here yet was sent to whoever may answer it.
func (svc *Service) withholdSensitive(tx domain.Tx, by domain.Actor, h referral.Handoff) (referral.Handoff, error) {
	if h.Case == "" {
		return h, nil
	}
	viewer, err := svc.cfg.Permissions.ViewerOf(tx, by, h.Case)
	return viewer.Handoff(h), err
}

// errNotSentYet is shown beside such a step, which would otherwise seem to have worked.
var errNotSentYet = domain.Unavailable.Because(
	"this node can send nothing now, so the other balai does not know that this was taken back: phone it")

// ViewAfterTakingBack is view, but tells only how it stands if the case is closed for the review
// after a restore.
func (svc *Service) ViewAfterTakingBack(tx domain.Tx, by domain.Actor, rec record.Record) (referral.Handoff, error) {
	h, err := svc.View(tx, by, rec.ID)
	c, also := permission.Judged(tx, rec)
	if err = errors.Join(err, also); err == nil && access.ClosedForReview(tx, c) {
		h = referral.Handoff{ID: h.ID, Kind: h.Kind, Box: h.Box, Stage: h.Stage, Pending: h.Pending, Trouble: h.Trouble, Secret: true}
	}
	return h, err
}

// LongPage is the most handoffs on one page of a list.
const LongPage = 100

// stateUnreconciled asks a list for the handoffs whose paper differs, whatever their stage.
const stateUnreconciled = "unreconciled"

// states are what a list of handoffs may be asked for.
func states() []string {
	all := []string{"open", "ended", referral.Ours, referral.Theirs, record.StageQueued, record.StageRejected}
	all = append(all, string(referral.NotePlanned), string(referral.NoteArrived), stateUnreconciled)
	for i := range math.MaxUint8 {
		if s := ledger.Stage(i).String(); s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

func checkQuery(f referral.HandoffQuery) error {
	var faults []domain.FieldError
	if f.Box != "" && f.Box != referral.In && f.Box != referral.Out {
		faults = append(faults, domain.FieldError{Field: "box", Words: "must be in or out"})
	}
	if f.State != "" && !slices.Contains(states(), f.State) {
		faults = append(faults, domain.FieldError{Field: "state", Words: "must be one of: " + strings.Join(states(), ", ")})
	}
	if f.Within < 0 || f.Within > 365 {
		faults = append(faults, domain.FieldError{Field: "within", Words: "must be 1 to 365 days"})
	}
	return domain.JoinFieldErrors(faults...)
}

// List returns the handoffs that by may read, in the order of the query, with a glance of whom
// they are about and without what was said in them.
func (svc *Service) List(
	ctx context.Context, by domain.Actor, f referral.HandoffQuery,
) (page domain.Page[referral.Handoff], err error) {
	limit, err := paging.Limit(f.Limit)
	if err = errors.Join(checkQuery(f), err); err != nil {
		return page, err
	}
	err = svc.cfg.ReadVia(ctx, by, domain.ReadCase, "handoffs", func(r *domain.GuardedTx) error {
		if err := r.May(permission.RightToList, nil); err != nil {
			return err
		}
		wanted, err := svc.listEntries(r, f, svc.cfg.Records.Now())
		if err != nil {
			return err
		}
		page, err = svc.page(r, by, wanted, f.Cursor, limit)
		return err
	})
	return stored.ZeroOnError(page, err)
}

// page takes the first handoffs behind a cursor that by may see.
func (svc *Service) page(
	r *domain.GuardedTx, by domain.Actor, from []*listEntry, cursor string, limit int,
) (domain.Page[referral.Handoff], error) {
	records, seen := map[*listEntry]record.Record{}, map[*listEntry]permission.Visibility{}
	page, err := paging.CutShown(from, func(e *listEntry) paging.Key { return e.sortKey }, cursor, limit, func(e *listEntry) (bool, error) {
		rec, found, err := record.Load(r, e.id)
		if err != nil || !found { // not found: newer than this view
			return false, err
		}
		records[e] = rec
		seen[e], err = svc.cfg.Permissions.VisibilityInList(r, by, rec)
		return seen[e] != permission.Hidden, err
	})
	if err != nil {
		return domain.Page[referral.Handoff]{}, err
	}
	return paging.Map(page, func(e *listEntry) (referral.Handoff, error) { return svc.ListItem(r, by, records[e], seen[e]) })
}

// ListItem is one handoff in a list, with whom it is about.
func (svc *Service) ListItem(r *domain.GuardedTx, by domain.Actor, rec record.Record, s permission.Visibility) (referral.Handoff, error) {
	if s == permission.Veiled {
		h := rec.Handoff
		h.Handle, h.Secret = "", true
		h.Died, h.DeathUndone = false, false
		return h, nil
	}
	if err := svc.cfg.Permissions.Open(r, by, s.Right(rec), rec); err != nil {
		return referral.Handoff{}, err
	}
	h, err := svc.withActions(r, by, rec)
	if err != nil {
		return h, err
	}
	if s == permission.Whole && rec.Case != "" {
		if h, err = withDeathOfCase(r, h); err != nil {
			return h, err
		}
	}
	p, err := record.LoadCorrespondence(r, rec)
	switch {
	case p.Summary == nil:
	case s == permission.Outline:
		h.Summary = p.Summary.Left()
	default:
		h.Summary = p.Current().Glance()
	}
	return h, err
}

// View is one handoff as its page shows it to by.
func (svc *Service) View(tx domain.Tx, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	rec, err := record.Need(tx, id)
	if err != nil {
		return referral.Handoff{}, err
	}
	h, err := svc.withActions(tx, by, rec)
	if err != nil {
		return h, err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return h, err
	}
	h.Talk, h.Summary = p.Talk, p.Current()
	h.Notes, h.MayNote = p.Notes, svc.cfg.Notes.PossibleNotes(tx, by, rec, p)
	if h.Family, err = svc.cfg.Families.FamilyOf(tx, by, rec, p); err != nil {
		return h, err
	}
	switch s, err := svc.cfg.Permissions.VisibilityOf(tx, by, rec); {
	case err != nil && !errors.Is(err, domain.Forbidden):
		return h, err
	case s == permission.Whole:
		if h.Delivery, err = svc.cfg.Changes.DeliveryOf(tx, rec, p); err != nil {
			return h, err
		}
		if h.Carers, err = svc.cfg.Families.CarersOf(tx, rec, p); err != nil {
			return h, err
		}
		if h.Proposal, err = svc.cfg.Drafts.ProposalFor(tx, by, rec); err != nil {
			return h, err
		}
		if err := svc.addCaseFacts(tx, rec, &h); err != nil {
			return h, err
		}
		return svc.withholdSensitive(tx, by, h)
	}
	h.CaseMovedOn, h.FileHasLeft = true, true
	h.Talk = slices.DeleteFunc(slices.Clone(p.Talk), func(r referral.Remark) bool { return r.Act != ledger.Receive.String() })
	h.Notes = slices.DeleteFunc(slices.Clone(p.Notes), func(n referral.HandoffNote) bool { return n.Kind.OfJourney() })
	if p.Summary != nil {
		h.Summary = p.Summary.Left()
	}
	return h, nil
}

// withActions returns a handoff with its progress and the actions open to by, without its
// correspondence.
func (svc *Service) withActions(tx domain.Tx, by domain.Actor, rec record.Record) (referral.Handoff, error) {
	h := rec.Shown()
	h.Copy = rec.CopyStatus()
	h.NoDeparture = rec.Kind == referral.Transfer && rec.Accepted && !rec.HasEnded() && !rec.Merger && rec.Departed.IsZero()
	waiting, busy, err := outbox.PendingAct(tx, rec.ID)
	if err != nil {
		return h, err
	}
	h.Outage, h.Checking = svc.outageOf(rec, busy), svc.cfg.Replica.IsUnchecked(rec)
	if busy {
		if h.Pending = waiting.Act; outbox.TakesBack(waiting.LedgerAct()) && svc.cfg.Replica.Writable() != nil {
			h.Trouble = record.InWords(errNotSentYet)
		}
	}
	if h.Trouble == "" && svc.waitsForRelease(rec, waiting) {
		h.Trouble = ReleaseTrouble(svc.cfg.Releases, rec.Other())
	}
	svc.showProgress(&h, rec)
	var acts []ledger.Act
	switch {
	case rec.Stage == record.StageQueued && waiting.LedgerAct() == ledger.Offer:
		acts = []ledger.Act{ledger.Withdraw}
	default:
		acts = slices.DeleteFunc(rec.AsLedger().Actions(ledger.NodeID(svc.cfg.Balai)), func(a ledger.Act) bool {
			isNote := a == ledger.Depart && rec.DepartsByNote() // it does not wait for the step in the outbox
			mustWait := busy && !waiting.YieldsTo(a) && !isNote
			return mustWait || svc.cfg.Disclosure.MayTake(tx, rec, a, false) != nil
		})
	}
	if rec.Replaces != "" && !rec.Departed.IsZero() {
		acts = slices.DeleteFunc(acts, func(a ledger.Act) bool { return a == ledger.Depart })
	}
	mayLayAside := svc.Orphaned(rec) || rec.NeedsFollowUp()
	if len(acts) == 0 && !mayLayAside {
		return h, nil
	}
	c, err := permission.Judged(tx, rec)
	if err != nil {
		return h, err
	}
	if mayLayAside && c.May(tx, svc.cfg.Authorizer, by, domain.PrepareOffer) == nil {
		h.Actions = append(h.Actions, layAside)
	}
	by.StepUp = true // one more proof is asked for when the act is done
	for _, a := range acts {
		if c.May(tx, svc.cfg.Authorizer, by, permission.RightFor[a]) == nil {
			h.Actions = append(h.Actions, a.String())
		} else if svc.cfg.Permissions.MayPrepareAct(tx, by, rec) {
			h.Prepares = append(h.Prepares, a.String())
		}
	}
	return h, nil
}

// layAside is the one action that is no act of the ledger.
const layAside = "lay-aside"
