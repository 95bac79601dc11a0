package resend

import (
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// errCannotResend means that this balai no longer has a text, or may no longer send it.
var errCannotResend = errors.New("handoff: this text cannot be sent again")

// answerAbout is the same for the items and the end of an answer, so that the courier delivers them in order.
func answerAbout(id domain.HandoffID) string { return "resend answer of " + string(id) }

// answer queues the texts that the other end of a handoff has asked for, as far as they may leave.
func (svc *Service) answer(tx domain.Tx, from domain.BalaiCode, asked request) error {
	if len(asked.Steps) > ledger.MaxMessages+1 { // The summary comes on top of the messages.
		return domain.Invalid.Because("no handoff has so many messages")
	}
	rec, err := sharedWith(tx, from, asked.Handoff)
	if err != nil {
		return err
	}
	if err := svc.checkCanAnswerNow(tx, rec, asked); err != nil {
		return err
	}
	queued, err := svc.queueItems(tx, rec, asked.Steps)
	if err != nil {
		return err
	}
	err = svc.post.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{
		To: from, Kind: kindEnd, About: answerAbout(rec.ID), Ref: string(rec.ID),
		Body: end{Handoff: rec.ID, Event: asked.Event}, Vital: true, Expendable: true,
	})
	if err != nil {
		return err
	}
	if queued > 0 {
		if err := svc.cfg.Records.Audit(tx, "send file", packet.PartSummary, rec); err != nil {
			return err
		}
	}
	if queued < len(asked.Steps) {
		return svc.failAnswer(tx, rec)
	}
	rec.Resend.Outgoing = referral.ResendWaiting
	return record.Put(tx, rec)
}

// checkCanAnswerNow returns Unavailable while this node may not know the texts, or may not know that the person has objected.
// It also does so while an earlier answer is queued, so that repeated requests cannot fill the queue.
func (svc *Service) checkCanAnswerNow(tx domain.Tx, rec record.Record, asked request) error {
	if err := svc.cfg.Replica.Writable(); err != nil {
		return err
	}
	isAnswering, err := svc.post.Queued(tx, rec.Other(), kindEnd, answerAbout(rec.ID))
	if err != nil {
		return err
	}
	if isAnswering || rec.Event < asked.Event {
		return errNotYet
	}
	if rec.Case == "" || rec.Erased {
		return nil
	}
	if restorestate.MaySend(tx, rec.Case) != nil {
		return errNotYet
	}
	return nil
}

// queueItems returns how many of the steps' texts it has queued.
func (svc *Service) queueItems(tx domain.Tx, rec record.Record, steps []record.StepID) (queued int, _ error) {
	p, err := sendableCorrespondence(tx, rec)
	if err != nil {
		return 0, err
	}
	for _, step := range steps {
		body, permit, err := svc.itemOf(tx, rec, p, step)
		isWithheld := disclosure.ObstacleIn(err) != 0 || record.IsRefusal(err)
		if isWithheld || errors.Is(err, errCannotResend) {
			continue
		}
		if err != nil {
			return queued, err
		}
		err = svc.post.Send(tx, permit, peerqueue.Message{
			To: rec.Other(), Kind: kindItem, About: answerAbout(rec.ID), Owner: rec.Held, Ref: string(rec.ID),
			Body: body, Vital: true, Expendable: true,
		})
		if err != nil {
			return queued, err
		}
		queued++
	}
	return queued, nil
}

// sendableCorrespondence is empty if the person was erased here. It is also empty if their case has become more confidential
// than the offer said, because the other balai would show the texts to staff who lack the grant.
func sendableCorrespondence(tx domain.Tx, rec record.Record) (none record.Correspondence, _ error) {
	if rec.Erased || rec.Held == "" {
		return none, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return none, err
	}
	if rec.Case == "" {
		return p, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return none, nil
	}
	if err != nil {
		return none, err
	}
	if p.HasUntoldSecret(c) {
		return none, nil
	}
	return p, nil
}

// itemOf returns the text of one step, and the permit that it needed when it was first sent, checked anew.
func (svc *Service) itemOf(
	tx domain.Tx, rec record.Record, p record.Correspondence, step record.StepID,
) (body item, permit disclosure.DisclosurePermit, err error) {
	body = item{Handoff: rec.ID, Step: step}
	act, _ := ledger.ParseAct(step.Act)
	if act == ledger.Offer {
		if rec.Box != referral.Out || p.Summary == nil {
			return body, permit, errCannotResend
		}
		permit, err = svc.releaseSummary(tx, rec)
		if err != nil {
			return body, permit, err
		}
		offer, err := svc.cfg.Families.WithLinks(tx, rec, p.Summary.InWords())
		body.Offer = &offer
		return body, permit, err
	}
	message, found := p.OwnMessage(svc.cfg.Balai, step)
	if !found {
		return body, permit, errCannotResend
	}
	permit, err = svc.cfg.Disclosure.ReleaseStep(tx, rec, act, true)
	if err != nil {
		return body, permit, err
	}
	if act == ledger.Depart {
		message, err = svc.cfg.Families.WithDepartureLinks(tx, rec, message)
	}
	body.Message = &message
	return body, permit, err
}

// releaseSummary lets a summary leave while its offer stands, and after the handover while the destination has the case.
func (svc *Service) releaseSummary(tx domain.Tx, rec record.Record) (none disclosure.DisclosurePermit, _ error) {
	if rec.HasFailed() {
		return none, errCannotResend
	}
	if rec.HasEnded() {
		owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
		if err != nil {
			return none, err
		}
		if owner != rec.To {
			return none, errCannotResend
		}
		return svc.cfg.Disclosure.ToCustodian(tx, rec.Case, rec.To)
	}
	queued, err := outbox.OpenOf(tx, rec.ID)
	if err != nil {
		return none, err
	}
	if slices.ContainsFunc(queued, func(row outbox.Row) bool { return row.LedgerAct() == ledger.Withdraw }) {
		return none, errCannotResend
	}
	return svc.cfg.Disclosure.MayGoOn(tx, rec)
}

// answerDone notes how an item or the end of an answer has fared.
func (svc *Service) answerDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	rec, err := record.Need(tx, domain.HandoffID(m.Ref))
	if err != nil {
		return err
	}
	switch {
	case rec.Resend.Outgoing != referral.ResendWaiting:
		return nil
	case outcome != peerqueue.Delivered:
		return svc.failAnswer(tx, rec)
	case m.Kind == kindEnd:
		rec.Resend.Outgoing = ""
		return record.Put(tx, rec)
	}
	return nil
}

// failAnswer notes that the other balai will not get a text. While the handoff goes on, staff get the task to phone it.
func (svc *Service) failAnswer(tx domain.Tx, rec record.Record) error {
	rec.Resend.Outgoing = referral.ResendFailed
	isUnderWay := !rec.HasEnded() && !rec.Erased
	if isUnderWay && rec.UndeliveredSince.IsZero() {
		rec.UndeliveredSince = svc.cfg.Records.Now()
	}
	return record.Put(tx, rec)
}
