package expiry

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// The kinds of what ends in one case. Package renewal has no source for them, because the balai's list names no client.
const (
	Consent   Kind = "consent ends"
	TeamPlace Kind = "team place ends"
)

// OfCase returns the expiries of a case that tx may read, with only their kinds, dates and pages.
func OfCase(tx domain.Tx, id domain.CaseID, zone *time.Location) (list []Expiry, _ error) {
	consents, err := domain.ConsentsTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	for _, c := range consents {
		runsOut := !c.Until.IsZero() && c.Withdrawn.IsZero()
		if runsOut && !slices.ContainsFunc(consents, func(next domain.Consent) bool { return renewsConsent(next, c) }) {
			list = append(list, Expiry{Kind: Consent, Path: "/kasus/" + string(id) + "/persetujuan"}.Between(c.At, c.Until, zone))
		}
	}
	team, err := access.TeamsTable.Rows(tx, id)
	for _, m := range team {
		if !m.Until.IsZero() && !m.Guest {
			list = append(list, Expiry{Kind: TeamPlace, Path: "/kasus/" + string(id) + "/orang#tim"}.Between(m.Since, m.Until, zone))
		}
	}
	return list, err
}

func renewsConsent(next, old domain.Consent) bool {
	sameRecipient := next.Recipient == old.Recipient && next.Partner == old.Partner
	return next.Scope == old.Scope && sameRecipient && next.Valid(old.Until)
}
