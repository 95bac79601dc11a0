package record

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet/envelope"
)

// ClippedSummary returns the summary of another balai's offer, cut to the size limits of this node's own forms, because the
// sender is not trusted.
func (o SealedOffer) ClippedSummary() *referral.Summary {
	summary := o.FromWords()
	texts := []*string{&summary.Reason, &summary.Wanted, &summary.Given, &summary.Health, &summary.Journey, &summary.Contact}
	for _, text := range texts {
		*text = envelope.Clip(*text, referral.MaxLetter)
	}
	fields := []*string{
		&summary.Initials, &summary.AgeBand, &summary.Sex, &summary.Cluster, &summary.Region, &summary.Number,
		(*string)(&summary.Bidang), (*string)(&summary.AgeEstimate),
	}
	for _, field := range fields {
		*field = envelope.Clip(*field, MaxField)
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
	return &summary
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
