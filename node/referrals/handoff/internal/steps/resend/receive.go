package resend

import (
	"crypto/sha256"
	"encoding/json"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// unverifiedRecord begins a handover record that came again and does not have the digest that was signed in the ledger.
// That need not be fraud: release 1.1 did not keep the record's salt, and an erasure may have removed a name since.
const unverifiedRecord = "[dikirim ulang; tidak dapat dicocokkan dengan berita acara yang ditandatangani] "

// receiveItem replaces a placeholder with the text that it stands for. An item without a placeholder changes nothing, so
// the other balai can neither add a remark nor rewrite one that was read.
func (svc *Service) receiveItem(tx domain.Tx, from domain.BalaiCode, got item) error {
	rec, err := sharedWith(tx, from, got.Handoff)
	if err != nil {
		return err
	}
	p, isAwaited, err := svc.awaiting(tx, rec, got)
	if err != nil {
		return err
	}
	if !isAwaited {
		return nil
	}
	if err := svc.replacePlaceholder(tx, rec, &p, got); err != nil {
		return err
	}
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	if len(p.UnreadableSteps(from)) == 0 {
		rec.Resend.Incoming = ""
	}
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	if err := svc.cfg.Outbox.ConfirmDelivery(tx, rec); err != nil {
		return err
	}
	// If the person was received meanwhile, the handover found no links to their relatives.
	if err := svc.cfg.Families.AdoptLinks(tx, rec); err != nil && !record.IsRefusal(err) {
		return err
	}
	return nil
}

// awaiting returns the correspondence of a handoff, and reports whether it has a placeholder that an item may replace.
func (svc *Service) awaiting(tx domain.Tx, rec record.Record, got item) (p record.Correspondence, isAwaited bool, err error) {
	if rec.Erased || rec.Held == "" {
		return p, false, nil
	}
	p, err = record.LoadCorrespondence(tx, rec)
	if err != nil {
		return p, false, err
	}
	// Without the summary or the case, nothing says which grants the readers of a message need.
	fits := got.Message != nil && got.Offer == nil && rec.KeepsNotes(p)
	if got.Step.Act == ledger.Offer.String() {
		fits = got.Offer != nil && got.Message == nil && p.Summary == nil
	}
	if !fits || p.PlaceholderOf(rec.Other(), got.Step) < 0 {
		return p, false, nil
	}
	isAwaited, err = svc.mayAsk(rec, p)
	return p, isAwaited, err
}

func (svc *Service) replacePlaceholder(tx domain.Tx, rec record.Record, p *record.Correspondence, got item) error {
	act, _ := ledger.ParseAct(got.Step.Act)
	if err := families.StoreFamilyNews(tx, rec, p, act, got.Offer, got.Message); err != nil {
		return err
	}
	if got.Offer != nil {
		p.Summary = got.Offer.ClippedSummary()
	}
	at := p.PlaceholderOf(rec.Other(), got.Step)
	if got.Offer != nil || !got.Message.IsRemark() {
		p.Talk = slices.Delete(p.Talk, at, at+1)
		return nil
	}
	message := *got.Message
	message.Act = got.Step.Act
	if act == ledger.Receive {
		isSigned, err := svc.isSignedRecord(rec, message)
		if err != nil {
			return err
		}
		if !isSigned {
			message.Text = unverifiedRecord + message.Text
		}
	}
	p.Talk[at] = message.Remark(rec.Other(), ledger.At(p.Talk[at].At))
	return nil
}

// isSignedRecord reports whether the message of a handover agrees with the digest that the destination signed, if it signed one.
func (svc *Service) isSignedRecord(rec record.Record, message record.Message) (bool, error) {
	inLedger, _, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return false, err
	}
	text, err := json.Marshal(message)
	if err != nil {
		return false, err
	}
	return inLedger.Record.IsZero() || inLedger.Record == sha256.Sum256(text), nil
}

// receiveEnd ends the wait, unless this node has asked for more since the request that is answered.
func (svc *Service) receiveEnd(tx domain.Tx, from domain.BalaiCode, got end) error {
	rec, err := sharedWith(tx, from, got.Handoff)
	if err != nil {
		return err
	}
	if rec.Resend.Incoming != referral.ResendWaiting || got.Event < rec.ResendAsked {
		return nil
	}
	return svc.endWait(tx, rec)
}
