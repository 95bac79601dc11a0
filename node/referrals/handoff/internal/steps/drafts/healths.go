package drafts

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/referral"
)

// A prepared collective offer has a health text for each person. Each text follows that person's case and is
// shown by that case's rules. The offer is stored under its first case, so the texts go once it is decided.

func healthsOf(what referral.NewDraft) map[domain.CaseID]string {
	if what.Offer == nil {
		return nil
	}
	return what.Offer.Healths
}

func withHealths(what referral.NewDraft, healths map[domain.CaseID]string) referral.NewDraft {
	if what.Offer != nil {
		o := *what.Offer
		o.Healths = healths
		what.Offer = &o
	}
	return what
}

// WithCharts returns o with the allergies and medicines that the case of each of its people has today. Every offer passes
// through it, when it is prepared and when it is signed, so no form or call can leave them out. tx has opened the cases.
func WithCharts(tx domain.Tx, o referral.NewOffer, now time.Time) (referral.NewOffer, error) {
	o.Healths = maps.Clone(o.Healths)
	for _, id := range o.Cases {
		c, err := domain.CaseOf(tx, id)
		if err != nil {
			return o, err
		}
		text, err := caseload.CompleteHealthText(tx, c, o.HealthOf(id), now)
		if err != nil {
			return o, err
		}
		o = withHealthOf(o, id, text)
	}
	return o, nil
}

// withHealthOf never writes to the shared text of a group, which the other people's cases and letters get too.
func withHealthOf(o referral.NewOffer, id domain.CaseID, text string) referral.NewOffer {
	if text == strings.TrimSpace(o.HealthOf(id)) {
		return o
	}
	if len(o.Cases) == 1 && o.Healths[id] == "" {
		o.Health = text
		return o
	}
	if o.Healths == nil {
		o.Healths = map[domain.CaseID]string{}
	}
	o.Healths[id] = text
	return o
}

// changedHealthFields names the health fields of written that read differently in completed.
func changedHealthFields(written, completed referral.NewDraft) (fields []string) {
	if written.Text().Health != completed.Text().Health {
		fields = append(fields, "health")
	}
	for _, id := range slices.Sorted(maps.Keys(healthsOf(written))) {
		if healthsOf(written)[id] != healthsOf(completed)[id] {
			fields = append(fields, referral.HealthField(id))
		}
	}
	return fields
}

// currentHealths returns what the cases say now about each person who has a health text of their own in what.
func (svc *Service) currentHealths(tx domain.Tx, what referral.NewDraft) (map[domain.CaseID]string, error) {
	current := maps.Clone(healthsOf(what))
	for id := range current {
		c, err := domain.CaseOf(tx, id)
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
	p referral.Draft, before, now referral.DraftSource, retracted []string,
) (healths map[domain.CaseID]string, outdated []string) {
	healths = maps.Clone(healthsOf(p.What))
	for _, id := range slices.Sorted(maps.Keys(healths)) {
		field, current := referral.HealthField(id), now.Healths[id]
		merged, conflict := mergeField(before, field, before.Healths[id], healths[id], current)
		healths[id] = merged
		needsReview := conflict || slices.Contains(p.Outdated, field) || copyrules.QuotesRetracted(merged, current, retracted)
		if needsReview {
			outdated = append(outdated, field)
		}
	}
	return healths, outdated
}

// visibleHealths withholds the health text of each person whose sensitive data by may not see.
func (svc *Service) visibleHealths(tx domain.Tx, by domain.Actor, what referral.NewDraft) (referral.NewDraft, error) {
	healths := maps.Clone(healthsOf(what))
	for id, text := range healths {
		viewer, err := svc.cfg.Permissions.ViewerOf(tx, by, id)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return what, err
		}
		if err != nil || !viewer.Sees("") {
			healths[id] = copyrules.Withhold(text)
		}
	}
	return withHealths(what, healths), nil
}
