package handoff

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/danger"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/replication/ledger"
)

// Names of the parts that are sealed. They are bound to the text and never
// change.
const (
	partSummary = "summary"
	partPacket  = "packet"
	partAddenda = "addenda"
	partLate    = "late"
	partCopy    = "copy"

	partDocument     = "document"
	partConfirmation = "confirmation" // it holds only counts, and is not sealed
)

// Limits of what the other side wrote, in characters.
const (
	maxField   = casework.MaxValue
	maxKeyName = 40
	maxForm    = 30
)

// Offer puts the cases on offer, each under a handoff of its own, and returns the handoffs as
// they wait in the outbox. It works offline.
//
// The cases of a transfer are frozen until the ledger says how it ended. Nothing
// happens unless all of this holds:
//
//   - o is well formed, and its text fits beside a command (else Invalid)
//   - the ledger of this node has not diverged, and was heard since a restore (else Unavailable)
//   - the destination, or its successor, is a member (else Invalid)
//   - each case is here, and not secret to by (else NotFound)
//   - by may offer each case, and none is restricted (else Forbidden)
//   - each case has a consent for this destination, or another basis (else Invalid)
//   - each case is open here, and did not change while it was packed (else Conflict or Frozen)
func (svc *Service) Offer(ctx context.Context, by casework.Actor, o referral.NewOffer) ([]referral.Handoff, error) {
	return svc.offer(ctx, by, o, func(*casework.Reader, []referral.Handoff) error { return nil })
}

// offer is Offer with more to write in its transaction.
func (svc *Service) offer(
	ctx context.Context, by casework.Actor, o referral.NewOffer, also func(*casework.Reader, []referral.Handoff) error,
) ([]referral.Handoff, error) {
	o, err := svc.checkOffer(ctx, by, o)
	if err != nil {
		return nil, err
	}
	group := ""
	if len(o.Cases) > 1 {
		group = svc.cfg.NewID()
	}
	drafts := make([]draft, 0, len(o.Cases))
	for _, id := range o.Cases {
		dr, err := svc.draft(ctx, by, o, id)
		if err != nil {
			svc.dropDrafts(drafts)
			return nil, refusalOfCase(o, id, err)
		}
		dr.rec.Group = group
		drafts = append(drafts, dr)
	}
	svc.cfg.Point("offer.packed")
	var ends []func(error)
	for _, dr := range drafts {
		ends = append(ends, svc.cfg.Step(dr.rec.ID, ledger.Offer.String()))
	}
	err = svc.cfg.WriteVia(ctx, by, casework.Offer, string(o.Kind), func(r *casework.Reader) error {
		r.Line.Case = o.Cases[0]
		if err := openCases(r, casework.Offer, o.Cases...); err != nil {
			return err
		}
		for i := range drafts {
			if err := cmp.Or(svc.queueOffer(r, by, o, &drafts[i]), linkToPrevious(r, drafts[i].rec)); err != nil {
				return refusalOfCase(o, drafts[i].rec.Case, err)
			}
		}
		list := queuedHandoffs(drafts)
		if err := also(r, list); err != nil {
			return err
		}
		for i, h := range list {
			h.Deadline = drafts[i].due
			if err := svc.nameOffer(r, drafts[i].rec); err != nil {
				return err
			}
			if err := svc.writeLetter(r, by, h, ledger.Offer.String(), referral.Said{}); err != nil {
				return err
			}
		}
		return care.CountInMonth(r, svc.cfg.Today(), len(list), o.Bidang.ReferredFigure())
	})
	for _, end := range ends {
		end(err)
	}
	if err != nil {
		svc.dropDrafts(drafts)
		return nil, err
	}
	svc.cfg.Point("offer.queued")
	return queuedHandoffs(drafts), nil
}

// nameOffer gives an offer its line in the trail.
func (svc *Service) nameOffer(r *casework.Reader, rec record) error {
	err := svc.endLine(r)
	r.Line.Case, r.Line.Handoff, r.Line.What = rec.Case, rec.ID, string(rec.Kind)
	if rec.Basis != casework.ByConsent {
		r.Line.What += ", basis " + string(rec.Basis)
	}
	return err
}

// queuedHandoffs returns the handoffs of drafts as they wait in the outbox.
func queuedHandoffs(drafts []draft) []referral.Handoff {
	out := make([]referral.Handoff, 0, len(drafts))
	for _, dr := range drafts {
		h := dr.rec.Handoff
		h.Summary, h.Pending, h.Drops = &dr.sum, ledger.Offer.String(), dr.drops
		out = append(out, h)
	}
	return out
}

// successorOf is the balai that goes on for the one with a code: its successor if it
// was merged, and otherwise itself. A letter may still name the old one.
func (svc *Service) successorOf(code casework.BalaiCode) (casework.BalaiCode, error) {
	for {
		m, _, err := svc.member(code)
		if err != nil || m.Successor == "" {
			return code, err
		}
		code = casework.BalaiCode(m.Successor)
	}
}

// checkDestination refuses a balai that is not a member. For one that is offline or suspended
// the offer just waits.
func (svc *Service) checkDestination(to casework.BalaiCode) error {
	m, ok, err := svc.member(to)
	if err != nil {
		return err
	}
	if !ok || m.Standing == ledger.Invited || m.Standing == ledger.Requested {
		return casework.Faulty(casework.Fault{
			Field: "to",
			Words: "is not a balai of this federation; the members stand on the page /pantau and in serasi member list",
		})
	}
	if svc.cfg.NoCases != nil && svc.cfg.NoCases(to) {
		return casework.Faulty(casework.Fault{Field: "to", Words: "is a server that only relays and votes; it takes no cases"})
	}
	if m.Standing.Out() || m.Standing == ledger.Merged {
		return casework.Faulty(casework.Fault{Field: "to", Words: "takes part no more; it was " + m.Standing.String()})
	}
	return nil
}

// draft is one handoff before it is in the outbox.
type draft struct {
	rec   record
	sum   referral.Summary
	mark  caseload.Mark
	drops []string  // not stored: not all who read a handoff may read its case
	due   time.Time // when the other balai should have answered, as the letter says it

	danger *referral.DangerNews // nil: the person has no mark
}

// draft packs one case. No row refers to the packet yet.
func (svc *Service) draft(ctx context.Context, by casework.Actor, o referral.NewOffer, id casework.CaseID) (dr draft, err error) {
	var b caseload.Bundle
	err = svc.cfg.Peek(ctx, by, casework.Offer, string(o.Kind), func(r *casework.Reader) error {
		c, err := r.Case(casework.Offer, id)
		if err != nil {
			return err
		}
		r.Line.Person = "" // the lines of handoffs name the case alone
		if err := svc.checkCaseState(c, o.Kind); err != nil {
			return err
		}
		release, err := standing.MayLeave(r, id, standing.Balai(o.To, o.Ground(id).Basis), svc.now())
		if err == nil {
			b, err = svc.cfg.Cases.Export(r, release)
		}
		if err == nil {
			dr.mark = b.Mark() // of what is stored: the signs below are added only for the way
			b, dr.danger, err = svc.withMark(r, b)
		}
		return err
	})
	if err != nil {
		return dr, err
	}
	return svc.finishDraft(ctx, dr, o, b)
}

// finishDraft writes the summary of an exported case, and packs it.
func (svc *Service) finishDraft(ctx context.Context, dr draft, o referral.NewOffer, b caseload.Bundle) (_ draft, err error) {
	id, now := b.Case.ID, svc.now()
	dr.sum = b.Summary(now.In(svc.cfg.Zone))
	dr.sum.Reason, dr.sum.Wanted, dr.sum.Given, dr.sum.Health = o.Reason, o.Wanted, o.Given, o.Health
	dr.sum.Journey, dr.sum.Contact, dr.sum.Basis = o.Journey, o.Contact, o.Ground(id).Basis
	dr.sum.Bidang = o.Bidang
	if dr.danger != nil {
		dr.sum.Dangers = danger.KindsOf(dr.danger.Signs)
	}
	if err := checkPayloadSize(dr.sum.InWords()); err != nil {
		return dr, err
	}
	dr.rec = record{Stored: referral.Stored{Handoff: referral.Handoff{
		ID:          casework.HandoffID(svc.cfg.NewTimedID().String()),
		Kind:        o.Kind,
		Box:         referral.Out,
		From:        svc.cfg.Balai,
		To:          o.To,
		Case:        id,
		Stage:       stageQueued,
		Ticks:       referral.Ticks{Queued: now},
		Residential: o.Residential,
		Packet:      packetNone,
		Created:     now,
		Follows:     o.Follows,
	}, Held: string(id)}, Salt: newSalt(), Basis: o.Ground(id).Basis}
	if o.Kind == referral.Referral {
		return dr, nil
	}
	dr.rec.Handle = b.Case.Handle
	if svc.cfg.Older != nil && svc.cfg.Older(o.To) {
		dr.drops = b.Dropped()
	}
	err = svc.packDraft(ctx, &dr, b)
	return dr, err
}

func newSalt() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}

// dropDrafts removes packets that no row refers to. One that stays behind because this fails
// too is swept later.
func (svc *Service) dropDrafts(drafts []draft) {
	for _, dr := range drafts {
		if dr.rec.Packed == nil {
			continue
		}
		if err := svc.dropPacked(*dr.rec.Packed); err != nil {
			svc.cfg.Log.Warn("a packet that was not offered stays behind", "err", err)
		}
	}
}

// queueOffer writes all of one offer: freeze, handoff, correspondence, outbox row.
func (svc *Service) queueOffer(r casework.Tx, by casework.Actor, o referral.NewOffer, dr *draft) error {
	rec := &dr.rec
	if _, err := svc.mayLeave(r, *rec); err != nil { // again: the person may have said "stop" while the file was packed
		return err
	}
	if err := svc.addHousehold(r, dr); err != nil {
		return err
	}
	usual, err := svc.cfg.Cases.AnswerIn(r, dr.sum.Urgency)
	if err != nil {
		return err
	}
	within := cmp.Or(o.AnswerIn, usual)
	dr.due = rec.Created.Add(within)
	terms := &ledger.OfferBody{
		Kind:        kindOf(o.Kind),
		To:          ledger.NodeID(o.To),
		AnswerIn:    uint32(within.Seconds()),
		ArriveIn:    uint32(o.ArriveIn.Seconds()),
		Residential: o.Residential,
		Content:     rec.Content,
	}
	if rec.Group != "" {
		group, err := ledger.ParseID(rec.Group)
		if err != nil {
			return fmt.Errorf("group id: %w", err)
		}
		terms.Group = group
	}
	if rec.Merger {
		terms.Group = mergerGroup(rec.From)
	}
	if o.Kind == referral.Transfer {
		if err := svc.freeze(r, by, dr, terms); err != nil {
			return err
		}
	} else if err := svc.cfg.Cases.Link(r, rec.Case, rec.ID); err != nil {
		return err
	}
	alone := o.Alone(rec.Case) // what is said of one person is not kept with another
	row := outRow{
		Queued: referral.Queued{Handoff: rec.ID, Act: ledger.Offer.String(), To: o.To},
		Handle: rec.Handle,
		Offer:  terms,
		By:     by.User,
	}
	row.Staff = staffPseudonym(rec.Salt, by.User)
	return errors.Join(putRecord(r, *rec), putCorrespondence(r, *rec, correspondence{
		Told:  referral.Told{Summary: &dr.sum, Danger: dr.danger},
		Terms: &alone,
	}), svc.enqueue(r, &row))
}

// freeze freezes the case as packed and notes the custody the offer rests on:
// of two offers of one case the ledger takes one.
func (svc *Service) freeze(tx casework.Tx, by casework.Actor, dr *draft, terms *ledger.OfferBody) error {
	rec := &dr.rec
	c, err := svc.cfg.Cases.Freeze(tx, by.User, rec.Case, dr.mark, rec.ID, rec.To)
	if err != nil {
		return err
	}
	rec.Frozen = c.Revision
	handle, err := ledger.ParseID(rec.Handle)
	if err != nil {
		return fmt.Errorf("handle of case %s: %w", rec.Case, err)
	}
	terms.Case, terms.SizeBucket = handle, bucketOf(dr.sum.Bytes)
	return svc.cfg.Ledger.View(func(v ledger.View) error {
		c, _ := v.Custody(handle)
		terms.CaseHead = c.Head
		return nil
	})
}
