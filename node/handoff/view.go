package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// wallTime is ledger time for people; zero stays zero.
func wallTime(t ledger.Time) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return t.Time()
}

// longPage is the most handoffs on one page of a list.
const longPage = 100

// stateUnreconciled asks a list for the handoffs whose paper differs, whatever their stage.
const stateUnreconciled = "unreconciled"

// states are what a list of handoffs may be asked for.
func states() []string {
	all := []string{"open", "ended", referral.Ours, referral.Theirs, stageQueued, stageRejected}
	all = append(all, string(referral.NotePlanned), string(referral.NoteArrived), stateUnreconciled)
	for i := range math.MaxUint8 {
		if s := ledger.Stage(i).String(); s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

func checkQuery(f referral.HandoffQuery) error {
	var faults []casework.Fault
	if f.Box != "" && f.Box != referral.In && f.Box != referral.Out {
		faults = append(faults, casework.Fault{Field: "box", Words: "must be in or out"})
	}
	if f.State != "" && !slices.Contains(states(), f.State) {
		faults = append(faults, casework.Fault{Field: "state", Words: "must be one of: " + strings.Join(states(), ", ")})
	}
	if f.Within < 0 || f.Within > 365 {
		faults = append(faults, casework.Fault{Field: "within", Words: "must be 1 to 365 days"})
	}
	return casework.Faulty(faults...)
}

// List returns the handoffs that by may read, in the order of the query, with a glance of whom
// they are about and without what was said in them.
func (svc *Service) List(ctx context.Context, by casework.Actor, f referral.HandoffQuery) (page casework.Page[referral.Handoff], err error) {
	limit, err := listing.Limit(f.Limit)
	if err = errors.Join(checkQuery(f), err); err != nil {
		return page, err
	}
	err = svc.cfg.ReadVia(ctx, by, casework.ReadCase, "handoffs", func(r *casework.Reader) error {
		if err := r.May(rightToList, nil); err != nil {
			return err
		}
		wanted, err := svc.listEntries(r, f, svc.now())
		if err != nil {
			return err
		}
		page, err = svc.page(r, by, wanted, f.Cursor, limit)
		return err
	})
	return stored.UnlessFailed(page, err)
}

// page takes the first handoffs behind a cursor that by may see.
func (svc *Service) page(r *casework.Reader, by casework.Actor, from []*listEntry, cursor string, limit int) (casework.Page[referral.Handoff], error) {
	records, seen := map[*listEntry]record{}, map[*listEntry]visibility{}
	page, err := listing.CutShown(from, func(e *listEntry) listing.Key { return e.sortKey }, cursor, limit, func(e *listEntry) (bool, error) {
		rec, found, err := loadRecord(r, e.id)
		if err != nil || !found { // not found: newer than this view
			return false, err
		}
		records[e] = rec
		seen[e], err = svc.visibilityInList(r, by, rec)
		return seen[e] != hidden, err
	})
	if err != nil {
		return casework.Page[referral.Handoff]{}, err
	}
	return listing.Map(page, func(e *listEntry) (referral.Handoff, error) { return svc.listItem(r, by, records[e], seen[e]) })
}

// listItem is one handoff in a list, with whom it is about.
func (svc *Service) listItem(r *casework.Reader, by casework.Actor, rec record, s visibility) (referral.Handoff, error) {
	if s == veiled {
		h := rec.Handoff
		h.Handle, h.Secret = "", true
		return h, nil
	}
	if err := svc.open(r, by, s.right(rec), rec); err != nil {
		return referral.Handoff{}, err
	}
	h, err := svc.withActions(r, by, rec)
	if err != nil {
		return h, err
	}
	p, err := loadCorrespondence(r, rec)
	switch {
	case p.Summary == nil:
	case s == outline:
		h.Summary = p.Summary.Left()
	default:
		h.Summary = p.Current().Glance()
	}
	return h, err
}

// rightToList lets in whoever may prepare an answer: the others read no handoff.
const rightToList = casework.PrepareAnswer

// visibility is how much somebody sees of a handoff.
type visibility uint8

const (
	hidden  visibility = iota
	veiled             // that it is there and needs a grant
	outline            // how far it is, and the handover: another balai has the case
	whole
)

// right is what it takes to see so much of a handoff.
func (s visibility) right(r record) casework.Action {
	switch {
	case r.Case == "":
		return casework.PrepareAnswer
	case s == outline:
		return casework.FollowUp
	}
	return casework.ReadCase
}

// visibilityOf returns how much by may see of r, and the refusal if that is nothing. Of an
// offer that has only come in there is no case yet: whoever may prepare an answer
// may read it, if they have the grants of its secrecy groups.
func (svc *Service) visibilityOf(tx casework.Tx, by casework.Actor, r record) (visibility, error) {
	if r.Case == "" {
		if err := svc.may(tx, by, casework.PrepareAnswer, r); err != nil {
			return hidden, err
		}
		return whole, nil
	}
	c, err := casework.UnopenedCase(tx, r.Case)
	if err != nil {
		return hidden, err
	}
	switch all, err := c.Sees(tx, svc.cfg.Gate, by); {
	case err != nil:
		return hidden, err
	case all:
		return whole, nil
	}
	return outline, nil
}

func (svc *Service) mayRead(tx casework.Tx, by casework.Actor, r record) error {
	_, err := svc.visibilityOf(tx, by, r)
	return err
}

// visibilityInList is visibilityOf for a list, where a refusal is no error.
func (svc *Service) visibilityInList(tx casework.Tx, by casework.Actor, r record) (visibility, error) {
	s, err := svc.visibilityOf(tx, by, r)
	switch {
	case err == nil, errors.Is(err, casework.NotFound): // erased
		return s, nil
	case !errors.Is(err, casework.Forbidden):
		return s, err
	case svc.showsVeiled(tx, by, r):
		return veiled, nil
	}
	return hidden, nil
}

// showsVeiled lets whoever gives grants see that an offer needs one: otherwise nobody might answer it.
func (svc *Service) showsVeiled(tx casework.Tx, by casework.Actor, r record) bool {
	by.StepUp = true // one more proof is asked for when the grant is given
	return r.Case == "" && svc.cfg.Gate.Check(tx, by, rightToList, nil) == nil && svc.cfg.Gate.Check(tx, by, casework.GrantSecrecy, nil) == nil
}

// Get returns one handoff with what was said in it and the acts that by may take now. It
// audits the read before it returns.
func (svc *Service) Get(ctx context.Context, by casework.Actor, id casework.HandoffID) (referral.Handoff, error) {
	return svc.get(ctx, by, id, false)
}

// Read is Get by a person who opened the handoff: the first time, the other side is told that
// its last message was read.
func (svc *Service) Read(ctx context.Context, by casework.Actor, id casework.HandoffID) (referral.Handoff, error) {
	return svc.get(ctx, by, id, true)
}

func (svc *Service) get(ctx context.Context, by casework.Actor, id casework.HandoffID, opened bool) (referral.Handoff, error) {
	return svc.writeAndShow(ctx, by, casework.ReadCase, "handoff", id, func(r *casework.Reader, rec record) error {
		if err := svc.openToRead(r, by, rec); err != nil || !opened {
			return err
		}
		return svc.tellRead(r, rec)
	})
}

// tellRead queues the receipt that the last message of the other side was read, if the ledger
// does not have it yet.
func (svc *Service) tellRead(tx casework.Tx, rec record) error {
	h, known, err := svc.ledgerHandoff(rec.id())
	if err != nil || !known {
		return err
	}
	unreadThere := h.Read == 0
	if rec.Box == referral.Out {
		unreadThere = h.SourceRead == 0 && h.Answered != 0
	}
	if !unreadThere {
		return nil
	}
	return svc.queueReceipt(tx, rec, ledger.Read)
}

// view is one handoff as its page shows it to by.
func (svc *Service) view(tx casework.Tx, by casework.Actor, id casework.HandoffID) (referral.Handoff, error) {
	rec, err := needRecord(tx, id)
	if err != nil {
		return referral.Handoff{}, err
	}
	h, err := svc.withActions(tx, by, rec)
	if err != nil {
		return h, err
	}
	p, err := loadCorrespondence(tx, rec)
	if err != nil {
		return h, err
	}
	h.Talk, h.Summary = p.Talk, p.Current()
	h.Notes, h.MayNote = p.Notes, svc.possibleNotes(tx, by, rec, p)
	if h.Family, err = svc.familyOf(tx, by, rec, p); err != nil {
		return h, err
	}
	switch s, err := svc.visibilityOf(tx, by, rec); {
	case err != nil && !errors.Is(err, casework.Forbidden):
		return h, err
	case s == whole:
		return svc.withholdSensitive(tx, by, h)
	}
	h.Talk = slices.DeleteFunc(slices.Clone(p.Talk), func(r referral.Remark) bool { return r.Act != ledger.Receive.String() })
	h.Notes = slices.DeleteFunc(slices.Clone(p.Notes), func(n referral.HandoffNote) bool { return n.Kind.OfJourney() })
	if p.Summary != nil {
		h.Summary = p.Summary.Left()
	}
	return h, nil
}

// withActions returns a handoff with its progress and the actions open to by, without its
// correspondence.
func (svc *Service) withActions(tx casework.Tx, by casework.Actor, rec record) (referral.Handoff, error) {
	h := rec.Handoff
	waiting, busy, err := pendingAct(tx, rec.ID)
	if err != nil {
		return h, err
	}
	h.Outage, h.Checking = svc.outageOf(rec, busy), svc.isUnchecked(rec)
	if busy {
		if h.Pending = waiting.Act; takesBack(waiting.act()) && svc.writable() != nil {
			h.Trouble = inWords(errNotSentYet)
		}
	}
	svc.showProgress(&h, rec)
	var acts []ledger.Act
	switch {
	case rec.Stage == stageQueued && waiting.act() == ledger.Offer:
		acts = []ledger.Act{ledger.Withdraw}
	default:
		acts = slices.DeleteFunc(rec.asLedger().Actions(ledger.NodeID(svc.cfg.Balai)), func(a ledger.Act) bool {
			return busy && !waiting.yieldsTo(a) || svc.mayTake(tx, rec, a, false) != nil
		})
	}
	mayLayAside := svc.orphaned(rec) || rec.needsFollowUp()
	if len(acts) == 0 && !mayLayAside {
		return h, nil
	}
	c, err := judged(tx, rec)
	if err != nil {
		return h, err
	}
	if mayLayAside && c.May(tx, svc.cfg.Gate, by, casework.PrepareOffer) == nil {
		h.Actions = append(h.Actions, layAside)
	}
	by.StepUp = true // one more proof is asked for when the act is done
	for _, a := range acts {
		if c.May(tx, svc.cfg.Gate, by, gates[a]) == nil {
			h.Actions = append(h.Actions, a.String())
		} else if svc.mayPrepareAct(tx, by, rec) {
			h.Prepares = append(h.Prepares, a.String())
		}
	}
	return h, nil
}

// mayPrepareAct reports whether by may prepare a step of a handoff for the head.
func (svc *Service) mayPrepareAct(tx casework.Tx, by casework.Actor, rec record) bool {
	return svc.cfg.Gate.Check(tx, by, casework.PrepareAnswer, nil) == nil && svc.mayRead(tx, by, rec) == nil
}

// layAside is the one action that is no act of the ledger.
const layAside = "lay-aside"

// Outbox returns the commands of this node on their way to the ledger, newest
// first: those in one state (Pending, Committed, Rejected, Undecided), or all.
// The cursor is Next of the page before.
func (svc *Service) Outbox(_ context.Context, by casework.Actor, state, cursor string, limit int) (page casework.Page[referral.Queued], err error) {
	limit, err = listing.Limit(limit)
	if err == nil && !slices.Contains([]string{"", Pending, Committed, Rejected, Undecided}, state) {
		err = casework.Faulty(casework.Fault{Field: "state", Words: "must be pending, committed, rejected or undecided"})
	}
	before, bad := listing.NumberIn(cursor, math.MaxUint64)
	if err = cmp.Or(err, bad); err != nil {
		return page, err
	}
	err = svc.cfg.Plain(func(tx casework.Tx) error {
		if err := svc.cfg.Gate.Check(tx, by, casework.ReadStatus, nil); err != nil {
			return err
		}
		page, err = svc.outRows(tx, state, before, limit)
		return err
	})
	return page, err
}

// outRows walks the rows down by number, those that wait and those that ended.
func (svc *Service) outRows(tx casework.Tx, state string, before uint64, limit int) (page casework.Page[referral.Queued], err error) {
	var last uint64
	if _, err := tx.Get(table.Settings, casework.NodeOwner, counterRow, &last); err != nil {
		return page, fmt.Errorf("read the outbox counter: %w", err)
	}
	for n := last; n > 0; n-- {
		id := fmt.Sprintf("%016x", n)
		r, found, err := loadOut(tx, id)
		if err == nil && !found {
			found, err = tx.Get(table.Outbox, sentOwner, id, &r)
		}
		switch {
		case err != nil:
			return page, err
		case !found || state != "" && r.State != state:
			continue
		case n >= before: // on an earlier page
		case len(page.Items) < limit:
			page.Items = append(page.Items, svc.queued(r))
		case page.Next == "":
			page.Next = listing.CursorAt(n + 1)
		}
		page.Total++
	}
	return page, nil
}

// queued is a row as people see it, with what the sender knows of it by now.
func (svc *Service) queued(r outRow) referral.Queued {
	q := r.Queued
	if r.State == Pending {
		a := svc.outbox.attempt(r.ID)
		q.Tries += a.n
		q.Waits = a.waits
	}
	return q
}
