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
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/views"
	"serasi/replication/ledger"
)

// Offer asks another balai to take over the cases (a transfer) or to provide a service for them (a referral).
// Each person's health text gets the allergies and medicines of today's chart.
// It queues one ledger command for each case, and returns the new handoffs. It uses no network, so it also works offline.
//
// The cases of a transfer are locked against edits until the transfer ends. Ordinarily the ledger decides the end, but an offer that is
// withdrawn before it was signed and sent unlocks its case at once. Nothing happens unless all of this holds:
//
//   - terms is well formed, and its text fits into the payload of a command (else Invalid)
//   - this node's copy of the ledger matches the events applied so far, and has caught up after a restore (else Unavailable)
//   - this balai was not revoked, and has not left (else Conflict)
//   - the other balai, or the one into which it has merged, is a member of the federation (else Invalid)
//   - the other balai is not known to run version 1.0 or earlier (else Conflict)
//   - each case is at this node, and is not confidential to the user (else NotFound)
//   - the user may offer each case, and no person has restricted the use of their data (else Forbidden)
//   - each case has the person's consent for that balai, or another legal basis (else Invalid)
//   - each case is open, and did not change while it was being exported (else Conflict or Frozen)
func (svc *Service) Offer(ctx context.Context, by domain.Actor, terms referral.NewOffer) ([]referral.Handoff, error) {
	return svc.offer(ctx, by, terms, func(*domain.GuardedTx, []referral.Handoff) error { return nil })
}

// offer implements Offer. It calls alsoWrite inside the transaction that stores the offers, so that a caller that sends a saved draft can
// mark the draft as sent in the same commit.
func (svc *Service) offer(
	ctx context.Context, by domain.Actor, terms referral.NewOffer, alsoWrite func(*domain.GuardedTx, []referral.Handoff) error,
) ([]referral.Handoff, error) {
	terms, err := svc.obstacles.CheckOffer(ctx, by, terms)
	if err != nil {
		return nil, err
	}

	// Exporting a case to disk is slow, so it happens before the write transaction, where it would block all other writers.
	offers, err := svc.packOffers(ctx, by, terms)
	if err != nil {
		return nil, err
	}
	svc.cfg.FailPoint("offer.packed")

	var endSpans []func(error)
	for _, offer := range offers {
		endSpans = append(endSpans, svc.cfg.TraceStep(offer.rec.ID, ledger.Offer.String()))
	}
	// One transaction locks the cases and queues their ledger commands, so a crash cannot leave a locked case without its command.
	// A queued command may still wait indefinitely, for example while the node is offline or the other balai must upgrade.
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

// A packedOffer is one case that has been exported for another balai, while nothing about that is in the database yet.
type packedOffer struct {
	rec     record.Record
	summary referral.Summary
	// stamp is the version of the case that was exported. The transfer is refused if the case has changed since.
	stamp caseload.VersionStamp
	// answerDue is the deadline for the other balai to accept or decline, as the official referral letter states it.
	answerDue time.Time
	// danger holds the warnings that the person is at risk, and is nil if there are none.
	danger *referral.DangerNews
	// changes records which entries of the case were exported, so that only newer ones are sent afterwards.
	changes record.ChangeState
}

// packOffers exports all cases that are offered together. If one of them fails, it deletes the files written for the others.
func (svc *Service) packOffers(ctx context.Context, by domain.Actor, terms referral.NewOffer) ([]packedOffer, error) {
	// Cases that are offered together share a group id, so that the other balai can accept or decline them together.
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

// packOffer exports one case for another balai. It neither locks the case nor stores the offer, which queueOffer does later.
func (svc *Service) packOffer(ctx context.Context, by domain.Actor, terms referral.NewOffer, id domain.CaseID) (packedOffer, error) {
	var offer packedOffer
	var bundle caseload.Bundle
	var own referral.NewOffer
	err := svc.cfg.Peek(ctx, by, domain.Offer, string(terms.Kind), func(tx *domain.GuardedTx) (err error) {
		bundle, err = svc.exportForOffer(tx, &offer, terms, id)
		if err != nil {
			return err
		}
		own, err = drafts.WithCharts(tx, terms.Alone(id), svc.records.Now().In(svc.cfg.Zone))
		return err
	})
	if err != nil {
		return packedOffer{}, err
	}
	return svc.summarizeAndPack(ctx, offer, own, bundle)
}

// exportForOffer checks that a case may be sent to the other balai, and returns its file. It notes in offer what was exported.
func (svc *Service) exportForOffer(
	tx *domain.GuardedTx, offer *packedOffer, terms referral.NewOffer, id domain.CaseID,
) (caseload.Bundle, error) {
	localCase, err := tx.Case(domain.Offer, id)
	if err != nil {
		return caseload.Bundle{}, err
	}
	// tx.Case has put the person into the audit log entry (tx.Line), but entries about transfers and referrals name only the case.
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
	// The version must be that of the stored case, so it is taken before withDangerSigns adds to the exported copy.
	offer.stamp = bundle.Mark()
	if bundle, err = bundle.ForNextBalai(tx); err != nil {
		return caseload.Bundle{}, err
	}
	bundle, offer.danger, err = withDangerSigns(tx, bundle)
	return bundle, err
}

// withDangerSigns adds to an exported case what the receiving balai must know to protect the person.
// It also returns the warnings that the person is at risk, or nil if there are none.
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

// summarizeAndPack adds to an offer the summary that the other balai reads first, and the record that this node will store.
// For a transfer, it also writes the exported case file to disk.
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
		// A referral for a service leaves the case at this balai and sends only the summary, so no case file is written.
		return offer, nil
	}
	offer.rec.Handle = bundle.Case.Handle
	err := svc.writePacket(ctx, &offer, bundle)
	return offer, err
}

// summaryOf returns what the other balai may read of a case before it has agreed to take the case.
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

// writePacket writes the exported case file of a transfer to disk.
// The file only lists the attached documents, whose contents the receiving balai later downloads one by one.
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
	// The size that the other balai is shown has counted only the attached documents so far, so the case file itself is added.
	offer.summary.Bytes += packed.Size
	return nil
}

// discardPackets deletes the exported case files of offers that failed. If that fails too, no database row refers to the file, so
// Housekeeper.sweep in node/server/housekeeping deletes it once it is a day old.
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

// writeOffers is the write transaction of Offer.
// For each case, it queues the ledger command, and writes an audit log entry and the official referral letter.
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
		// The ledger sets the real deadline for the other balai's answer when it commits the offer, but the official letter is
		// written now and must state one.
		handoff.Deadline = offers[i].answerDue
		if err := svc.steps.WriteLetter(tx, by, handoff, ledger.Offer.String(), referral.StepInput{}); err != nil {
			return err
		}
	}
	return care.CountInMonth(tx, svc.cfg.Today(), len(handoffs), terms.Bidang.ReferredFigure())
}

// queueOffer stores the offer of one case to another balai, and queues its ledger command.
// For a transfer, it also locks the case against edits. The outbox signs and sends the command after the transaction has committed.
func (svc *Service) queueOffer(tx domain.Tx, by domain.Actor, terms referral.NewOffer, offer *packedOffer) error {
	rec := &offer.rec
	if err := restorestate.MaySend(tx, rec.Case); err != nil {
		return err
	}
	// Check the person's consent again. They may have withdrawn it while their case file was being exported.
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
	// When several cases are offered together, terms describes several people. Each case stores only what is about its own person.
	ownTerms := terms.Alone(rec.Case)
	ownTerms.Health = offer.summary.Health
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

// addHousehold adds to the summary of a transfer the family members who accompany the person to the other balai.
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

// offerBody returns the fields of an offer that the ledger stores unencrypted. Every balai can read them, so they name no person.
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

// freeze locks a case against edits for its transfer, and writes the case's id and size class into the ledger command's body.
// It fails if somebody has edited the case since it was exported.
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
	// The command names the ledger's latest record of who is responsible for the case, as this node knows it.
	// The ledger refuses the command if that record has changed, so only one of two competing transfers of a case takes effect.
	return svc.cfg.Ledger.View(func(view ledger.View) error {
		custody, _ := view.Custody(handle)
		body.CaseHead = custody.Head
		return nil
	})
}

// beginAuditEntry starts a separate audit log entry for one offered case. It first writes out the transaction's previous entry.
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

// queuedHandoffs returns new transfers or referrals as the user sees them while their commands wait to be sent to the ledger.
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
