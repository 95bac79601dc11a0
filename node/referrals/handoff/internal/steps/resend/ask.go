package resend

import (
	"context"
	"errors"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Concerns reports whether this balai still has a use for the texts of a handoff. A destination has none for an offer that
// came to nothing before it could be read, and must not learn about that person now.
func (svc *Service) Concerns(rec record.Record, p record.Correspondence) (bool, error) {
	if rec.Erased || rec.Held == "" {
		return false, nil
	}
	// A restored node applies old events, so only the ledger knows how the handoff stands today.
	inLedger, _, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return false, err
	}
	if !inLedger.Stage.Ended() {
		return true, nil
	}
	if domain.Since(svc.cfg.Records.Now(), inLedger.Ended.Time()) > svc.cfg.KeepSealed {
		return false, nil
	}
	knowsPerson := rec.Box == referral.Out || rec.KeepsNotes(p)
	return knowsPerson || inLedger.Stage == ledger.Received, nil
}

// mayAsk is Concerns, unless this balai sent the offer and has lost both the case and the summary. Nothing would
// then say which grants the readers of the other balai's messages need.
func (svc *Service) mayAsk(rec record.Record, p record.Correspondence) (bool, error) {
	if rec.Box == referral.Out && !rec.KeepsNotes(p) {
		return false, nil
	}
	return svc.Concerns(rec, p)
}

// Ask requests all texts of a handoff that cannot be read here, and notes that in rec. The caller stores rec.
func (svc *Service) Ask(tx domain.Tx, rec *record.Record) error {
	p, err := record.LoadCorrespondence(tx, *rec)
	if err != nil {
		return err
	}
	steps := p.UnreadableSteps(rec.Other())
	if len(steps) == 0 {
		rec.Resend.Incoming = ""
		return nil
	}
	rec.Resend.Incoming, rec.ResendAsked = referral.ResendFailed, 0
	mayAsk, err := svc.mayAsk(*rec, p)
	if err != nil {
		return err
	}
	if !mayAsk {
		return nil
	}
	err = svc.post.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{
		To: rec.Other(), Kind: kindRequest, About: "resend request of " + string(rec.ID), Ref: string(rec.ID),
		Body: request{Handoff: rec.ID, Steps: steps, Event: rec.Event}, Replaces: true, Vital: true, Expendable: true,
	})
	if errors.Is(err, domain.Invalid) { // That balai is no member any more.
		return nil
	}
	if err != nil {
		return err
	}
	rec.Resend.Incoming, rec.ResendAsked = referral.ResendWaiting, rec.Event
	return nil
}

// askAndStore is Ask for a handoff whose row the caller does not otherwise change.
func (svc *Service) askAndStore(tx domain.Tx, rec record.Record) error {
	if err := svc.Ask(tx, &rec); err != nil {
		return err
	}
	return record.Put(tx, rec)
}

// AskOverdue requests the unreadable texts that were never asked for. Release 1.1 has left such placeholders in
// open handoffs, and a sender that had lost a case can ask only once the case is back.
func (svc *Service) AskOverdue(ctx context.Context) error {
	var due []domain.HandoffID
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		return record.Each(tx, func(rec record.Record) (bool, error) {
			isDue, err := svc.isOverdue(tx, rec)
			if isDue {
				due = append(due, rec.ID)
			}
			return true, err
		})
	})
	for _, id := range due {
		// A handoff that fails holds back no other.
		askErr := svc.cfg.Records.Update(ctx, id, svc.askAndStore)
		err = errors.Join(err, askErr)
	}
	return err
}

func (svc *Service) isOverdue(tx domain.Tx, rec record.Record) (bool, error) {
	mayLackText := !rec.HasEnded() || rec.Resend.Incoming != ""
	wasAsked := rec.ResendAsked != 0
	if !mayLackText || wasAsked {
		return false, nil
	}
	if rec.Erased || rec.Held == "" {
		return false, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return false, err
	}
	if len(p.UnreadableSteps(rec.Other())) == 0 {
		return false, nil
	}
	other, _, err := svc.cfg.Replica.Member(rec.Other())
	if err != nil {
		return false, err
	}
	if other.Standing != ledger.Active {
		return false, nil
	}
	return svc.mayAsk(rec, p)
}

// requestDone ends the wait if the other node has not taken the request, for example because it runs release 1.1.
func (svc *Service) requestDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome == peerqueue.Delivered {
		return nil
	}
	rec, err := record.Need(tx, domain.HandoffID(m.Ref))
	if err != nil {
		return err
	}
	return svc.endWait(tx, rec)
}

// endWait notes that no further text will come. Staff must phone about whatever is still unreadable.
func (svc *Service) endWait(tx domain.Tx, rec record.Record) error {
	if rec.Resend.Incoming != referral.ResendWaiting {
		return nil
	}
	rec.Resend.Incoming = referral.ResendFailed
	if err := svc.cfg.Outbox.ConfirmDelivery(tx, rec); err != nil {
		return err
	}
	return record.Put(tx, rec)
}

// openRequests are the handoffs with a text that cannot be read here. A restore of the author loses the answer that it had
// queued, and a later restore from a newer copy may bring back a text that it lacked.
type openRequests struct{ *Service }

func (svc openRequests) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	err = record.Each(tx, func(rec record.Record) (bool, error) {
		if rec.Resend.Incoming != "" && rec.Held != "" {
			open = append(open, peerqueue.OpenItem{With: rec.Other(), ID: string(rec.ID)})
		}
		return true, nil
	})
	return open, err
}

func (svc openRequests) Repeat(tx domain.Tx, open peerqueue.OpenItem) error {
	rec, err := record.Need(tx, domain.HandoffID(open.ID))
	if err != nil {
		return err
	}
	return svc.askAndStore(tx, rec)
}

func (svc openRequests) End(tx domain.Tx, open peerqueue.OpenItem) error {
	rec, err := record.Need(tx, domain.HandoffID(open.ID))
	if err != nil {
		return err
	}
	return svc.endWait(tx, rec)
}
