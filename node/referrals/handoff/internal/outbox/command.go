package outbox

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// newCommand builds the unsigned ledger command for an outbox row, under a new id.
// If a case summary or a message goes with the command, newCommand encrypts it into row.Payload.
func (svc *Queue) newCommand(row *Row, content stepContent) (ledger.Command, error) {
	command := ledger.Command{
		ID:     svc.cfg.NewTimedID(),
		Act:    row.LedgerAct(),
		Prev:   row.Prev,
		Staff:  row.Staff,
		Minute: svc.cfg.Records.Now().Unix() / 60,
	}
	self := ledger.MemberSubject(ledger.NodeID(svc.cfg.Balai))
	if row.Anchor != nil {
		return svc.automaticCommand(command, self, row.Anchor)
	}
	if row.Rotate != nil {
		return svc.automaticCommand(command, self, row.Rotate)
	}
	handoff, err := ledger.ParseID(string(row.Handoff))
	if err != nil {
		return command, fmt.Errorf("handoff id: %w", err)
	}
	command.Subject = ledger.HandoffOf(handoff)
	if row.Receipt {
		return svc.automaticCommand(command, command.Subject, &ledger.StepBody{})
	}

	if !content.permit.Reaches(row.To) {
		return command, errors.New("handoff: the step was not released for this balai")
	}
	if row.Offer != nil {
		return svc.offerCommand(command, row)
	}
	return svc.stepCommand(command, row, content.message)
}

// offerCommand completes the ledger command that offers a case to another balai. Its encrypted payload is the summary of the case.
func (svc *Queue) offerCommand(command ledger.Command, row *Row) (ledger.Command, error) {
	summary, err := svc.summaryOf(*row)
	if err != nil {
		return command, err
	}
	key, err := svc.sealPayload(&command, row, packet.PartSummary, summary)
	if err != nil {
		return command, err
	}
	row.Offer.SealKey = key
	command.Body = row.Offer
	return command, nil
}

// stepCommand completes a later command of a transfer or referral, such as "accept".
// It has an encrypted payload only if staff wrote a message to the other balai.
func (svc *Queue) stepCommand(command ledger.Command, row *Row, message record.Message) (ledger.Command, error) {
	if row.HasMessage {
		key, err := svc.sealPayload(&command, row, row.Act, message)
		if err != nil {
			return command, err
		}
		row.Step.SealKey = key
	}
	command.Body = row.Step
	return command, nil
}

// sealPayload encrypts a value with the other balai's current public key, and returns the id of that key.
// The encrypted bytes go into the row. Their digest goes into the command, so that its signature covers them.
func (svc *Queue) sealPayload(command *ledger.Command, row *Row, part string, value any) (ledger.KeyID, error) {
	recipient, isMember, err := svc.cfg.Replica.Member(row.To)
	if err != nil {
		return ledger.KeyID{}, err
	}
	if !isMember || len(recipient.Seal) == 0 {
		return ledger.KeyID{}, errNoSealKey
	}
	address := svc.cfg.Replica.AddressOf(command.Subject.ID(), svc.cfg.Balai, row.To, part)
	row.Payload, err = envelope.SealText(value, recipient.Seal, address)
	if err != nil {
		return ledger.KeyID{}, err
	}
	command.Payload = sha256.Sum256(row.Payload)
	return recipient.SealKey(), nil
}

// summaryOf returns the plaintext that is sent with the offer of a case: the case's summary, and its links to the person's relatives.
func (svc *Queue) summaryOf(row Row) (summary record.SealedOffer, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		rec, err := record.Need(tx, row.Handoff)
		if err != nil {
			return err
		}
		correspondence, err := record.LoadCorrespondence(tx, rec)
		if err != nil {
			return err
		}
		if correspondence.Summary == nil {
			return fmt.Errorf("handoff %s has no summary", row.Handoff)
		}
		summary, err = svc.cfg.OfferToSeal(tx, rec, correspondence.Summary.InWords())
		return err
	})
	return summary, err
}

// automaticCommand completes a command that the node sends without a user: a key rotation, the audit log's latest hash, or a confirmation
// of delivery. It sets Prev, the state that the ledger must still be in to accept the command, to the current state. A user's command
// must not be built this way, because it has to name the state that the user saw.
func (svc *Queue) automaticCommand(command ledger.Command, subject ledger.Subject, body ledger.Body) (ledger.Command, error) {
	command.Subject = subject
	command.Body = body
	err := svc.cfg.Ledger.View(func(view ledger.View) error {
		command.Prev = view.HeadFor(command.Act, command.Subject)
		return nil
	})
	return command, err
}

// StaffPseudonym returns the name under which the ledger shows a user's commands in one transfer or referral.
// Each of those has its own salt, so other balai cannot recognise the same user in another one.
func StaffPseudonym(salt string, user domain.UserID) (pseudonym ledger.Staff) {
	raw, _ := hex.DecodeString(salt) // The salt comes from record.NewSalt, so it is valid hex.
	sum := sha256.Sum256(append(raw, user...))
	copy(pseudonym[:], sum[:])
	return pseudonym
}
