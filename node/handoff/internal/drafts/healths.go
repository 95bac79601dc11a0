package drafts

import (
	"errors"
	"maps"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/internal/copies"
)

// A prepared collective offer has a health text for each person. Each text follows that person's case and is
// shown by that case's rules. The offer is stored under its first case, so the texts go once it is decided.

func healthsOf(what referral.NewPrepared) map[casework.CaseID]string {
	if what.Offer == nil {
		return nil
	}
	return what.Offer.Healths
}

func withHealths(what referral.NewPrepared, healths map[casework.CaseID]string) referral.NewPrepared {
	if what.Offer != nil {
		o := *what.Offer
		o.Healths = healths
		what.Offer = &o
	}
	return what
}

// currentHealths returns what the cases say now about each person who has a health text of their own in what.
func (svc *Service) currentHealths(tx casework.Tx, what referral.NewPrepared) (map[casework.CaseID]string, error) {
	current := maps.Clone(healthsOf(what))
	for id := range current {
		c, err := casework.CaseOf(tx, id)
		if err != nil {
			return nil, err
		}
		text, err := caseload.ReferralText(tx, c, svc.cfg.Now())
		if err != nil {
			return nil, err
		}
		current[id] = text.Health
	}
	return current, nil
}

// followedHealths merges what the cases say now into the health texts of p. It also returns the fields that the writer must compare.
func followedHealths(
	p referral.Prepared, before, now referral.PreparedSource, retracted []string,
) (healths map[casework.CaseID]string, outdated []string) {
	healths = maps.Clone(healthsOf(p.What))
	for _, id := range slices.Sorted(maps.Keys(healths)) {
		field, current := referral.HealthField(id), now.Healths[id]
		merged, conflict := copies.Merge(before.Healths[id], healths[id], current)
		healths[id] = merged
		needsReview := conflict || slices.Contains(p.Outdated, field) || copies.QuotesRetracted(merged, current, retracted)
		if needsReview {
			outdated = append(outdated, field)
		}
	}
	return healths, outdated
}

// visibleHealths withholds the health text of each person whose sensitive data by may not see.
func (svc *Service) visibleHealths(tx casework.Tx, by casework.Actor, what referral.NewPrepared) (referral.NewPrepared, error) {
	healths := maps.Clone(healthsOf(what))
	for id, text := range healths {
		viewer, err := svc.cfg.Permissions.ViewerOf(tx, by, id)
		if err != nil && !errors.Is(err, casework.NotFound) {
			return what, err
		}
		if err != nil || !viewer.Sees("") {
			healths[id] = copies.Withhold(text)
		}
	}
	return withHealths(what, healths), nil
}
