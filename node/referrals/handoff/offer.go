package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/views"
	"serasi/replication/ledger"
)

// withMark puts what protects the person into the file of a case, and returns the signs of danger.
func (svc *Service) withMark(r domain.Tx, b caseload.Bundle) (caseload.Bundle, *referral.DangerNews, error) {
	b, signs, err := b.WithProtection(r)
	if err != nil || len(signs) == 0 {
		return b, nil, err
	}
	return b, &referral.DangerNews{Signs: signs}, err
}

// addHousehold says in the offer of a transfer who else moves with the case.
func (svc *Service) addHousehold(tx domain.Tx, dr *draft) error {
	c, err := domain.CaseOf(tx, dr.rec.Case)
	if err != nil || dr.rec.Kind != referral.Transfer {
		return err
	}
	dr.sum.Household, err = caseload.Household(tx, c, svc.records.Now().In(svc.cfg.Zone))
	return cmp.Or(err, envelope.CheckPayloadSize(dr.sum.InWords()))
}

// Offer puts the cases on offer, each under a handoff of its own, and returns the handoffs as
// they wait in the outbox. It works offline.
//
// The cases of a transfer are frozen until the ledger says how it ended. Nothing
// happens unless all of this holds:
//
//   - o is well formed, and its text fits beside a command (else Invalid)
//   - the ledger of this node has not diverged, and was heard since a restore (else Unavailable)
//   - the destination, or its successor, is a member (else Invalid)
//   - it is not known to run release 0.9 or earlier (else Conflict)
//   - each case is here, and not secret to by (else NotFound)
//   - by may offer each case, and none is restricted (else Forbidden)
//   - each case has a consent for this destination, or another basis (else Invalid)
//   - each case is open here, and did not change while it was packed (else Conflict or Frozen)
func (svc *Service) Offer(ctx context.Context, by domain.Actor, o referral.NewOffer) ([]referral.Handoff, error) {
	return svc.offer(ctx, by, o, func(*domain.Reader, []referral.Handoff) error { return nil })
}

// offer is Offer with more to write in its transaction.
func (svc *Service) offer(
	ctx context.Context, by domain.Actor, o referral.NewOffer, also func(*domain.Reader, []referral.Handoff) error,
) ([]referral.Handoff, error) {
	o, err := svc.obstacles.CheckOffer(ctx, by, o)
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
			return nil, obstacles.RefusalOfCase(o, id, err)
		}
		dr.rec.Group = group
		drafts = append(drafts, dr)
	}
	svc.cfg.Point("offer.packed")
	var ends []func(error)
	for _, dr := range drafts {
		ends = append(ends, svc.cfg.Step(dr.rec.ID, ledger.Offer.String()))
	}
	err = svc.cfg.WriteVia(ctx, by, domain.Offer, string(o.Kind), func(r *domain.Reader) error {
		r.Line.Case = o.Cases[0]
		if err := permission.OpenCases(r, domain.Offer, o.Cases...); err != nil {
			return err
		}
		for i := range drafts {
			if err := cmp.Or(svc.queueOffer(r, by, o, &drafts[i]), linkToPrevious(r, drafts[i].rec)); err != nil {
				return obstacles.RefusalOfCase(o, drafts[i].rec.Case, err)
			}
		}
		list := svc.queuedHandoffs(drafts)
		if err := also(r, list); err != nil {
			return err
		}
		for i, h := range list {
			h.Deadline = drafts[i].due
			if err := svc.nameOffer(r, drafts[i].rec); err != nil {
				return err
			}
			if err := svc.steps.WriteLetter(r, by, h, ledger.Offer.String(), referral.Said{}); err != nil {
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
	return svc.queuedHandoffs(drafts), nil
}

// nameOffer gives an offer its line in the trail.
func (svc *Service) nameOffer(r *domain.Reader, rec record.Record) error {
	err := svc.permissions.EndLine(r)
	r.Line.Case, r.Line.Handoff, r.Line.What = rec.Case, rec.ID, string(rec.Kind)
	if rec.Basis != domain.ByConsent {
		r.Line.What += ", basis " + string(rec.Basis)
	}
	return err
}

// queuedHandoffs returns the handoffs of drafts as they wait in the outbox.
func (svc *Service) queuedHandoffs(drafts []draft) []referral.Handoff {
	out := make([]referral.Handoff, 0, len(drafts))
	for _, dr := range drafts {
		h := dr.rec.Handoff
		h.Summary, h.Pending = &dr.sum, ledger.Offer.String()
		h.Trouble = views.ReleaseTrouble(svc.cfg.Releases, h.To)
		out = append(out, h)
	}
	return out
}

// draft is one handoff before it is in the outbox.
type draft struct {
	rec  record.Record
	sum  referral.Summary
	mark caseload.Mark
	due  time.Time // when the other balai should have answered, as the letter says it

	danger  *referral.DangerNews // nil: the person has no mark
	changes record.ChangeState   // what went with the file
}

// draft packs one case. No row refers to the packet yet.
func (svc *Service) draft(ctx context.Context, by domain.Actor, o referral.NewOffer, id domain.CaseID) (dr draft, err error) {
	var b caseload.Bundle
	err = svc.cfg.Peek(ctx, by, domain.Offer, string(o.Kind), func(r *domain.Reader) error {
		c, err := r.Case(domain.Offer, id)
		if err != nil {
			return err
		}
		r.Line.Person = "" // the lines of handoffs name the case alone
		if err := svc.obstacles.CheckCaseState(c, o.Kind); err != nil {
			return err
		}
		release, err := disclosure.MayLeave(r, id, disclosure.Balai(o.To, o.Ground(id).Basis), svc.records.Now())
		if err == nil {
			b, err = svc.cfg.Cases.Export(r, release)
		}
		if err == nil && o.Kind == referral.Transfer {
			dr.changes, err = changes.BaselineOfOffer(r, b, o.To)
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
	id, now := b.Case.ID, svc.records.Now()
	dr.sum = b.Summary(now.In(svc.cfg.Zone))
	dr.sum.Reason, dr.sum.Wanted, dr.sum.Given, dr.sum.Health = o.Reason, o.Wanted, o.Given, o.HealthOf(id)
	dr.sum.Journey, dr.sum.Contact, dr.sum.Basis = o.Journey, o.Contact, o.Ground(id).Basis
	dr.sum.Bidang = o.Bidang
	if dr.danger != nil {
		dr.sum.Dangers = danger.KindsOf(dr.danger.Signs)
	}
	if err := envelope.CheckPayloadSize(dr.sum.InWords()); err != nil {
		return dr, err
	}
	dr.rec = record.Record{Stored: referral.Stored{Handoff: referral.Handoff{
		ID:          domain.HandoffID(svc.cfg.NewTimedID().String()),
		Kind:        o.Kind,
		Box:         referral.Out,
		From:        svc.cfg.Balai,
		To:          o.To,
		Case:        id,
		Stage:       record.StageQueued,
		Ticks:       referral.Ticks{Queued: now},
		Residential: o.Residential,
		Packet:      record.PacketNone,
		Created:     now,
		Follows:     o.Follows,
	}, Held: string(id)}, Salt: record.NewSalt(), Basis: o.Ground(id).Basis}
	if o.Kind == referral.Referral {
		return dr, nil
	}
	dr.rec.Handle = b.Case.Handle
	err = svc.packDraft(ctx, &dr, b)
	return dr, err
}

// dropDrafts removes packets that no row refers to. One that stays behind because this fails
// too is swept later.
func (svc *Service) dropDrafts(drafts []draft) {
	for _, dr := range drafts {
		if dr.rec.Packed == nil {
			continue
		}
		if err := svc.packets.DropPacked(*dr.rec.Packed); err != nil {
			svc.cfg.Log.Warn("a packet that was not offered stays behind", "err", err)
		}
	}
}

// queueOffer writes all of one offer: freeze, handoff, correspondence, outbox row.
func (svc *Service) queueOffer(r domain.Tx, by domain.Actor, o referral.NewOffer, dr *draft) error {
	rec := &dr.rec
	if err := restorestate.MaySend(r, rec.Case); err != nil {
		return err
	}
	if _, err := svc.disclosure.MayLeave(r, *rec); err != nil { // again: the person may have said "stop" while the file was packed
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
		Kind:        record.KindOf(o.Kind),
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
	row := outbox.Row{
		Queued: referral.Queued{Handoff: rec.ID, Act: ledger.Offer.String(), To: o.To},
		Handle: rec.Handle,
		Offer:  terms,
		By:     by.User,
	}
	row.Staff = outbox.StaffPseudonym(rec.Salt, by.User)
	return errors.Join(record.Put(r, *rec), record.PutCorrespondence(r, *rec, record.Correspondence{
		Told:    referral.Told{Summary: &dr.sum, Danger: dr.danger},
		Terms:   &alone,
		Changes: dr.changes,
	}), svc.outbox.Enqueue(r, &row))
}

// freeze freezes the case as packed and notes the custody the offer rests on:
// of two offers of one case the ledger takes one.
func (svc *Service) freeze(tx domain.Tx, by domain.Actor, dr *draft, terms *ledger.OfferBody) error {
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
	terms.Case, terms.SizeBucket = handle, packet.BucketOf(dr.sum.Bytes)
	return svc.cfg.Ledger.View(func(v ledger.View) error {
		c, _ := v.Custody(handle)
		terms.CaseHead = c.Head
		return nil
	})
}

// packDraft packs the record of a transfer. Its documents follow singly.
func (svc *Service) packDraft(ctx context.Context, dr *draft, b caseload.Bundle) error {
	p, err := svc.packets.Pack(ctx, dr.rec.Case, packet.Writer(packet.CaseLine, packet.Travelling(b)))
	if err != nil {
		return err
	}
	p.Format = packet.FormatRecord
	dr.rec.Packed, dr.rec.Content, dr.rec.Packet, dr.rec.Docs = &p, p.Digest, record.PacketSealed, packet.IdsOf(b.Documents)
	dr.sum.Bytes += p.Size // it has counted the documents
	return nil
}
