package handoff

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// unreadableText is what staff read in place of a message that could not be decrypted.
const unreadableText = "[cannot be opened: it was sealed to a key that is not here any more]"

// storeMessage stores the case summary or staff message that came with a ledger event, so that staff can read it.
// The ledger's copy of this balai's own message is encrypted for the other balai, so the caller passes its plaintext as ownMessage.
func (svc *Service) storeMessage(tx domain.Tx, rec record.Record, event pulledEvent, ownMessage record.Message) error {
	hasPayload := event.summary != nil || event.message != nil || event.isUnreadable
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
		if ownMessage.IsRemark() {
			correspondence.Talk = append(correspondence.Talk, ownMessage.Remark(author, event.Time))
		}
	case event.message != nil:
		isOnlyAboutRelatives := event.message.Said() && !event.message.IsRemark()
		if !isOnlyAboutRelatives {
			correspondence.Talk = append(correspondence.Talk, receivedRemark(event))
		}
	case event.summary != nil:
		summary := clipSummary(event.summary.FromWords())
		correspondence.Summary = &summary
	case event.isUnreadable:
		placeholder := referral.Remark{Act: event.Act.String(), By: author, At: event.Time.Time(), Text: unreadableText}
		correspondence.Talk = append(correspondence.Talk, placeholder)
	}
	return record.PutCorrespondence(tx, rec, correspondence)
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

// clipSummary cuts a case summary from another balai to the size limits of this node's own forms, because the sender is not trusted.
func clipSummary(summary referral.Summary) referral.Summary {
	texts := []*string{&summary.Reason, &summary.Wanted, &summary.Given, &summary.Health, &summary.Journey, &summary.Contact}
	for _, text := range texts {
		*text = envelope.Clip(*text, referral.MaxLetter)
	}
	fields := []*string{
		&summary.Initials, &summary.AgeBand, &summary.Sex, &summary.Cluster, &summary.Region, &summary.Number,
		(*string)(&summary.Bidang), (*string)(&summary.AgeEstimate),
	}
	for _, field := range fields {
		*field = envelope.Clip(*field, record.MaxField)
	}
	summary.PPKS = summary.PPKS[:min(len(summary.PPKS), domain.MaxCodes)]
	summary.Ragam = summary.Ragam[:min(len(summary.Ragam), domain.MaxCodes)]
	summary.Household = clipHousehold(summary.Household)
	if summary.Confidentiality != nil {
		// A confidentiality category that this version of the program does not know is dropped.
		// No user here could be cleared for it, so nobody could read the summary.
		isUnknown := func(group domain.ConfidentialityGroup) bool {
			return !slices.Contains(domain.ConfidentialityGroups, group)
		}
		known := slices.DeleteFunc(slices.Clone(*summary.Confidentiality), isUnknown)
		summary.Confidentiality = &known
	}
	return summary
}

// clipHousehold limits the list of family members in another balai's case summary, and clears any unknown sex or age band.
func clipHousehold(members []referral.AccompanyingMember) []referral.AccompanyingMember {
	members = slices.Clone(members[:min(len(members), referral.MaxHousehold)])
	for i, member := range members {
		if member.Sex != "L" && member.Sex != "P" {
			members[i].Sex = ""
		}
		if !slices.Contains([]string{"0-5", "6-17", "18-59", "60+"}, member.AgeBand) {
			members[i].AgeBand = ""
		}
	}
	return members
}
