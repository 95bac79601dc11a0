package handoff

import (
	"cmp"
	"context"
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

// Offer offers the cases to another balai, each under a handoff of its own, and returns the handoffs as
// they wait in the outbox. It uses no network, so it also works offline.
//
// The cases of a transfer are frozen until the ledger says how the transfer has ended. Nothing
// happens unless all of this holds:
//
//   - terms is well formed, and its text fits into the payload of a command (else Invalid)
//   - this node's copy of the ledger has not diverged, and has caught up after a restore (else Unavailable)
//   - the destination, or its successor, is a member (else Invalid)
//   - the destination is not known to run release 0.9 or earlier (else Conflict)
//   - each case is at this node, and is not confidential to the user (else NotFound)
//   - the user may offer each case, and none is restricted (else Forbidden)
//   - each case has a consent for this destination, or another legal basis (else Invalid)
//   - each case is open, and did not change while it was being packed (else Conflict or Frozen)
func (svc *Service) Offer(ctx context.Context, by domain.Actor, terms referral.NewOffer) ([]referral.Handoff, error) {
	return svc.offer(ctx, by, terms, func(*domain.GuardedTx, []referral.Handoff) error { return nil })
}

// offer implements Offer. It calls alsoWrite inside the transaction of the offer, so that SignPrepared can
// mark a draft as sent in the same commit.
func (svc *Service) offer(
	ctx context.Context, by domain.Actor, terms referral.NewOffer, alsoWrite func(*domain.GuardedTx, []referral.Handoff) error,
) ([]referral.Handoff, error) {
	terms, err := svc.obstacles.CheckOffer(ctx, by, terms)
	if err != nil {
		return nil, err
	}

	// Packing a case is slow, so it happens before the write transaction, where it would block all other writers.
	offers, err := svc.packOffers(ctx, by, terms)
	if err != nil {
		return nil, err
	}
	svc.cfg.FailPoint("offer.packed")

	var endSpans []func(error)
	for _, offer := range offers {
		endSpans = append(endSpans, svc.cfg.TraceStep(offer.rec.ID, ledger.Offer.String()))
	}
	// One transaction freezes the cases and queues their commands. After a crash, either both have happened or neither,
	// so no case stays frozen without an offer on its way to the ledger.
	err = svc.cfg.WriteVia(ctx, by, domain.Offer, string(terms.Kind), func(tx *domain.GuardedTx) error {
		return svc.writeOffers(tx, by, terms, offers, alsoWrite)
	})
	for _, endSpan := range endSpans {
		endSpan(err)
	}
	if err != nil {
		svc.discardPackets(offers)
		return nil, err
	}
	svc.cfg.FailPoint("offer.queued")
	return svc.queuedHandoffs(offers), nil
}

// A packedOffer is the offer of one case that has been packed, but is not yet stored in any row.
type packedOffer struct {
	rec     record.Record
	summary referral.Summary
	// stamp is the version of the case that was packed. The freeze fails if the case has changed since.
	stamp caseload.VersionStamp
	// answerDue is the deadline for the destination's answer, as the referral letter states it.
	answerDue time.Time
	// danger holds the person's signs of danger, and is nil if there are none.
	danger *referral.DangerNews
	// changes records which entries are in the packet, so that only newer ones are sent after it.
	changes record.ChangeState
}

// packOffers packs all cases of an offer. If one of them fails, it removes the packets of the others.
func (svc *Service) packOffers(ctx context.Context, by domain.Actor, terms referral.NewOffer) ([]packedOffer, error) {
	// Cases that are offered together share a group id, so that the destination can answer them together.
	group := ""
	if len(terms.Cases) > 1 {
		group = svc.cfg.NewID()
	}
	offers := make([]packedOffer, 0, len(terms.Cases))
	for _, id := range terms.Cases {
		offer, err := svc.packOffer(ctx, by, terms, id)
		if err != nil {
			svc.discardPackets(offers)
			return nil, obstacles.RefusalOfCase(terms, id, err)
		}
		offer.rec.Group = group
		offers = append(offers, offer)
	}
	return offers, nil
}

// packOffer exports and packs one case. It freezes nothing, and no row refers to the packet yet.
func (svc *Service) packOffer(ctx context.Context, by domain.Actor, terms referral.NewOffer, id domain.CaseID) (packedOffer, error) {
	var offer packedOffer
	var bundle caseload.Bundle
	err := svc.cfg.Peek(ctx, by, domain.Offer, string(terms.Kind), func(tx *domain.GuardedTx) (err error) {
		bundle, err = svc.exportForOffer(tx, &offer, terms, id)
		return err
	})
	if err != nil {
		return packedOffer{}, err
	}
	return svc.summarizeAndPack(ctx, offer, terms, bundle)
}

// exportForOffer checks that a case may go to the destination, and returns its file. It notes in offer what was exported.
func (svc *Service) exportForOffer(
	tx *domain.GuardedTx, offer *packedOffer, terms referral.NewOffer, id domain.CaseID,
) (caseload.Bundle, error) {
	localCase, err := tx.Case(domain.Offer, id)
	if err != nil {
		return caseload.Bundle{}, err
	}
	// Opening the case has named its person in the audit entry, but the entries of handoffs name only the case.
	tx.Line.Person = ""
	if err := svc.obstacles.CheckCaseState(localCase, terms.Kind); err != nil {
		return caseload.Bundle{}, err
	}
	permit, err := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai(terms.To, terms.Ground(id).Basis), svc.records.Now())
	if err != nil {
		return caseload.Bundle{}, err
	}
	bundle, err := svc.cfg.Cases.Export(tx, permit)
	if err != nil {
		return caseload.Bundle{}, err
	}
	if terms.Kind == referral.Transfer {
		offer.changes, err = changes.BaselineOfOffer(tx, bundle, terms.To)
		if err != nil {
			return caseload.Bundle{}, err
		}
	}
	// The stamp must describe the stored case, so it is taken before the signs of danger are added to the bundle.
	offer.stamp = bundle.Mark()
	bundle, offer.danger, err = withDangerSigns(tx, bundle)
	return bundle, err
}

// withDangerSigns adds to a bundle what the destination must know to protect the person.
// It also returns the signs of danger, or nil if there are none.
func withDangerSigns(tx domain.Tx, bundle caseload.Bundle) (caseload.Bundle, *referral.DangerNews, error) {
	bundle, signs, err := bundle.WithProtection(tx)
	if err != nil {
		return bundle, nil, err
	}
	if len(signs) == 0 {
		return bundle, nil, nil
	}
	return bundle, &referral.DangerNews{Signs: signs}, nil
}

// summarizeAndPack completes an offer with its summary and its record. For a transfer, it also writes the packet to disk.
func (svc *Service) summarizeAndPack(
	ctx context.Context, offer packedOffer, terms referral.NewOffer, bundle caseload.Bundle,
) (packedOffer, error) {
	id := bundle.Case.ID
	now := svc.records.Now()
	offer.summary = summaryOf(bundle, terms, now.In(svc.cfg.Zone))
	if offer.danger != nil {
		offer.summary.Dangers = danger.KindsOf(offer.danger.Signs)
	}
	if err := envelope.CheckPayloadSize(offer.summary.InWords()); err != nil {
		return offer, err
	}
	handoff := referral.Handoff{
		ID:          domain.HandoffID(svc.cfg.NewTimedID().String()),
		Kind:        terms.Kind,
		Box:         referral.Out,
		From:        svc.cfg.Balai,
		To:          terms.To,
		Case:        id,
		Stage:       record.StageQueued,
		Ticks:       referral.Ticks{Queued: now},
		Residential: terms.Residential,
		Packet:      record.PacketNone,
		Created:     now,
		Follows:     terms.Follows,
	}
	offer.rec = record.Record{
		Stored: referral.Stored{Handoff: handoff, Held: string(id)},
		Salt:   record.NewSalt(),
		Basis:  terms.Ground(id).Basis,
	}
	if terms.Kind == referral.Referral {
		// A service referral sends only the summary, so there is no file to pack.
		return offer, nil
	}
	offer.rec.Handle = bundle.Case.Handle
	err := svc.writePacket(ctx, &offer, bundle)
	return offer, err
}

// summaryOf returns what the destination may read of a case before it accepts the offer.
func summaryOf(bundle caseload.Bundle, terms referral.NewOffer, now time.Time) referral.Summary {
	summary := bundle.Summary(now)
	summary.Reason = terms.Reason
	summary.Wanted = terms.Wanted
	summary.Given = terms.Given
	summary.Health = terms.HealthOf(bundle.Case.ID)
	summary.Journey = terms.Journey
	summary.Contact = terms.Contact
	summary.Basis = terms.Ground(bundle.Case.ID).Basis
	summary.Bidang = terms.Bidang
	return summary
}

// writePacket stores the case file of a transfer as a packet. The packet only lists the documents,
// whose contents the destination later fetches one by one.
func (svc *Service) writePacket(ctx context.Context, offer *packedOffer, bundle caseload.Bundle) error {
	packed, err := svc.packets.Pack(ctx, offer.rec.Case, packet.Writer(packet.CaseLine, packet.Travelling(bundle)))
	if err != nil {
		return err
	}
	packed.Format = packet.FormatRecord
	offer.rec.Packed = &packed
	offer.rec.Content = packed.Digest
	offer.rec.Packet = record.PacketSealed
	offer.rec.Docs = packet.IdsOf(bundle.Documents)
	// The summary has counted only the bytes of the documents so far, so the size of the packet is added.
	offer.summary.Bytes += packed.Size
	return nil
}

// discardPackets removes the packets of offers that were not stored. A packet that cannot be removed now
// belongs to no row, so a later sweep removes it.
func (svc *Service) discardPackets(offers []packedOffer) {
	for _, offer := range offers {
		if offer.rec.Packed == nil {
			continue
		}
		if err := svc.packets.DropPacked(*offer.rec.Packed); err != nil {
			svc.cfg.Log.Warn("a packet that was not offered stays behind", "err", err)
		}
	}
}

// writeOffers is the write transaction of Offer. It queues every offer, and writes their audit entries and letters.
func (svc *Service) writeOffers(
	tx *domain.GuardedTx, by domain.Actor, terms referral.NewOffer, offers []packedOffer,
	alsoWrite func(*domain.GuardedTx, []referral.Handoff) error,
) error {
	tx.Line.Case = terms.Cases[0]
	if err := permission.OpenCases(tx, domain.Offer, terms.Cases...); err != nil {
		return err
	}
	for i := range offers {
		offer := &offers[i]
		if err := svc.queueOffer(tx, by, terms, offer); err != nil {
			return obstacles.RefusalOfCase(terms, offer.rec.Case, err)
		}
		if err := linkToPrevious(tx, offer.rec); err != nil {
			return obstacles.RefusalOfCase(terms, offer.rec.Case, err)
		}
	}
	handoffs := svc.queuedHandoffs(offers)
	if err := alsoWrite(tx, handoffs); err != nil {
		return err
	}
	for i, handoff := range handoffs {
		if err := svc.beginAuditEntry(tx, offers[i].rec); err != nil {
			return err
		}
		// The ledger sets the real deadline when it commits the offer, but the letter is written now and needs one.
		handoff.Deadline = offers[i].answerDue
		if err := svc.steps.WriteLetter(tx, by, handoff, ledger.Offer.String(), referral.StepInput{}); err != nil {
			return err
		}
	}
	return care.CountInMonth(tx, svc.cfg.Today(), len(handoffs), terms.Bidang.ReferredFigure())
}

// queueOffer writes the offer of one case: it freezes the case of a transfer, and stores the handoff,
// its summary and the outbox row. The outbox signs and sends the command after the transaction has committed.
func (svc *Service) queueOffer(tx domain.Tx, by domain.Actor, terms referral.NewOffer, offer *packedOffer) error {
	rec := &offer.rec
	if err := restorestate.MaySend(tx, rec.Case); err != nil {
		return err
	}
	// Check the consent again. The person may have withdrawn it while the file was being packed.
	if _, err := svc.disclosure.MayLeave(tx, *rec); err != nil {
		return err
	}
	if err := svc.addHousehold(tx, offer); err != nil {
		return err
	}
	usualTerm, err := svc.cfg.Cases.AnswerIn(tx, offer.summary.Urgency)
	if err != nil {
		return err
	}
	answerIn := cmp.Or(terms.AnswerIn, usualTerm)
	offer.answerDue = rec.Created.Add(answerIn)
	body, err := offerBody(*rec, terms, answerIn)
	if err != nil {
		return err
	}

	if terms.Kind == referral.Transfer {
		err = svc.freeze(tx, by, offer, body)
	} else {
		err = svc.cfg.Cases.Link(tx, rec.Case, rec.ID)
	}
	if err != nil {
		return err
	}

	if err := record.Put(tx, *rec); err != nil {
		return err
	}
	// The terms of a group offer describe several people. Each handoff keeps only the part about its own person.
	ownTerms := terms.Alone(rec.Case)
	correspondence := record.Correspondence{
		Told:    referral.Told{Summary: &offer.summary, Danger: offer.danger},
		Terms:   &ownTerms,
		Changes: offer.changes,
	}
	if err := record.PutCorrespondence(tx, *rec, correspondence); err != nil {
		return err
	}
	return svc.outbox.Enqueue(tx, &outbox.Row{
		Queued: referral.Queued{Handoff: rec.ID, Act: ledger.Offer.String(), To: terms.To},
		Handle: rec.Handle,
		Offer:  body,
		By:     by.User,
		Staff:  outbox.StaffPseudonym(rec.Salt, by.User),
	})
}

// addHousehold adds to the summary of a transfer the family members who move with the person.
func (svc *Service) addHousehold(tx domain.Tx, offer *packedOffer) error {
	localCase, err := domain.CaseOf(tx, offer.rec.Case)
	if err != nil {
		return err
	}
	if offer.rec.Kind != referral.Transfer {
		return nil
	}
	offer.summary.Household, err = caseload.Household(tx, localCase, svc.records.Now().In(svc.cfg.Zone))
	if err != nil {
		return err
	}
	return envelope.CheckPayloadSize(offer.summary.InWords())
}

// offerBody returns the part of an offer that the ledger stores unencrypted. Every member can read it, so it names no person.
func offerBody(rec record.Record, terms referral.NewOffer, answerIn time.Duration) (*ledger.OfferBody, error) {
	body := &ledger.OfferBody{
		Kind:        record.KindOf(terms.Kind),
		To:          ledger.NodeID(terms.To),
		AnswerIn:    uint32(answerIn.Seconds()),
		ArriveIn:    uint32(terms.ArriveIn.Seconds()),
		Residential: terms.Residential,
		Content:     rec.Content,
	}
	if rec.Group != "" {
		group, err := ledger.ParseID(rec.Group)
		if err != nil {
			return nil, fmt.Errorf("group id: %w", err)
		}
		body.Group = group
	}
	if rec.Merger {
		body.Group = mergerGroup(rec.From)
	}
	return body, nil
}

// freeze blocks edits of the case that was packed, and names the case in the body of the offer.
// It fails if somebody has edited the case since it was packed.
func (svc *Service) freeze(tx domain.Tx, by domain.Actor, offer *packedOffer, body *ledger.OfferBody) error {
	rec := &offer.rec
	frozen, err := svc.cfg.Cases.Freeze(tx, by.User, rec.Case, offer.stamp, rec.ID, rec.To)
	if err != nil {
		return err
	}
	rec.FrozenRevision = frozen.Revision
	handle, err := ledger.ParseID(rec.Handle)
	if err != nil {
		return fmt.Errorf("handle of case %s: %w", rec.Case, err)
	}
	body.Case = handle
	body.SizeBucket = packet.BucketOf(offer.summary.Bytes)
	// The offer names the latest custody record of the case that this node knows. The ledger refuses the offer if that
	// record has changed, so only one of two competing offers of a case takes effect.
	return svc.cfg.Ledger.View(func(view ledger.View) error {
		custody, _ := view.Custody(handle)
		body.CaseHead = custody.Head
		return nil
	})
}

// beginAuditEntry gives one offer an audit entry of its own. It first writes the entry of the previous offer in the transaction.
func (svc *Service) beginAuditEntry(tx *domain.GuardedTx, rec record.Record) error {
	if err := svc.permissions.EndLine(tx); err != nil {
		return err
	}
	tx.Line.Case = rec.Case
	tx.Line.Handoff = rec.ID
	tx.Line.What = string(rec.Kind)
	if rec.Basis != domain.ByConsent {
		tx.Line.What += ", basis " + string(rec.Basis)
	}
	return nil
}

// queuedHandoffs returns the handoffs of new offers as the user sees them while they wait in the outbox.
func (svc *Service) queuedHandoffs(offers []packedOffer) []referral.Handoff {
	handoffs := make([]referral.Handoff, 0, len(offers))
	for _, offer := range offers {
		handoff := offer.rec.Handoff
		handoff.Summary = &offer.summary
		handoff.Pending = ledger.Offer.String()
		handoff.Trouble = views.ReleaseTrouble(svc.cfg.Releases, handoff.To)
		handoffs = append(handoffs, handoff)
	}
	return handoffs
}
