package handoff

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// storeMessage stores the case summary or staff message that came with a ledger event, so that staff can read it.
// The ledger's copy of this balai's own message is encrypted for the other balai, so the caller passes its plaintext as ownMessage.
func (svc *Service) storeMessage(tx domain.Tx, rec record.Record, event pulledEvent, ownMessage record.Message) error {
	hasPayload := event.summary != nil || event.message != nil
	if !hasPayload && !ownMessage.Said() {
		return nil
	}
	correspondence, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if err := families.StoreFamilyNews(tx, rec, &correspondence, event.Act, event.summary, event.message); err != nil {
		return err
	}
	// A message that is only about the person's relatives is not added to the conversation between the two balai, because not every
	// reader of that conversation may know of the relatives.
	author := domain.BalaiCode(event.Actor)
	switch {
	case ownMessage.Said():
		correspondence.NoteSent(event.stepID(), ownMessage)
		if ownMessage.IsRemark() {
			correspondence.Talk = append(correspondence.Talk, ownMessage.Remark(author, event.Time))
		}
	case event.message != nil:
		isOnlyAboutRelatives := event.message.Said() && !event.message.IsRemark()
		if !isOnlyAboutRelatives {
			correspondence.Talk = append(correspondence.Talk, receivedRemark(event))
		}
	case event.summary != nil:
		correspondence.Summary = event.summary.ClippedSummary()
	}
	return record.PutCorrespondence(tx, rec, correspondence)
}

// askForUnreadable stores a placeholder for a summary or message that this node could not decrypt, or that the ledger has
// already deleted, and asks its author to send it again. The caller stores rec.
func (svc *Service) askForUnreadable(tx domain.Tx, rec *record.Record, event pulledEvent) error {
	if !event.isUnreadable && !event.isPayloadDeleted {
		return nil
	}
	correspondence, err := record.LoadCorrespondence(tx, *rec)
	if err != nil {
		return err
	}
	isOfUse, err := svc.resends.Concerns(*rec, correspondence)
	if err != nil {
		return err
	}
	if event.isPayloadDeleted && !isOfUse {
		return nil
	}
	correspondence.AddPlaceholder(rec.Other(), event.stepID())
	if err := record.PutCorrespondence(tx, *rec, correspondence); err != nil {
		return err
	}
	return svc.resends.Ask(tx, rec)
}

// stepID names the event's step alike at both ends of its transfer or referral.
func (event pulledEvent) stepID() record.StepID {
	return record.StepID{Act: event.Act.String(), At: event.Time.Time()}
}

// receivedRemark returns the other balai's message as staff read it.
// If the message contradicts the signed ledger command that it came with, the command prevails.
func receivedRemark(event pulledEvent) referral.Remark {
	message := *event.message
	message.Act = event.Act.String()
	signsHandoverRecord := event.Act == ledger.Receive && !event.step.Record.IsZero()
	if signsHandoverRecord && event.step.Record != event.messageDigest {
		message.Text = "[this is not the handover record that was signed] " + message.Text
	}
	return message.Remark(domain.BalaiCode(event.Actor), event.Time)
}
