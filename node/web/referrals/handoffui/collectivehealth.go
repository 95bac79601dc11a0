package handoffui

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Each person of a collective offer has a health text of their own. It begins as that of a single offer does.

// currentHealth is what a single offer of the case would begin with. known is false if the reader may not refer
// that case; the offer itself then says so.
func (v *pageRequest) currentHealth(id domain.CaseID) (text string, known bool, err error) {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, id)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return "", false, nil
	}
	return advice.Health, err == nil, err
}

// fillHealths prefills the health text of each person for whom f has none yet.
func (v *pageRequest) fillHealths(f *ui.Form, people []ui.Option) error {
	for _, person := range people {
		id := domain.CaseID(person.Value)
		name := referral.HealthField(id)
		if f.Values.Has(parts.PrefillField(name)) {
			continue
		}
		current, known, err := v.currentHealth(id)
		if err != nil {
			return err
		}
		if known {
			parts.FollowPrefill(v.PageRequest, f, name, current)
		}
	}
	return nil
}

// readHealths puts into o the health texts that the form has shown. A text whose case has changed since gets a fault.
func (v *pageRequest) readHealths(f *ui.Form, o *referral.NewOffer) error {
	for _, id := range sliceutil.Take(o.Cases, referral.MaxGroup) {
		name := referral.HealthField(id)
		if !f.Values.Has(parts.PrefillField(name)) {
			continue
		}
		current, known, err := v.currentHealth(id)
		if err != nil {
			return err
		}
		if known {
			parts.FollowPrefill(v.PageRequest, f, name, current)
		}
		if o.Healths == nil {
			o.Healths = map[domain.CaseID]string{}
		}
		o.Healths[id] = parts.LongText(f, name)
	}
	return nil
}

// restoreHealths puts the health texts of a prepared collective offer into its form, unless they were sent with it.
func (v *pageRequest) restoreHealths(f *ui.Form, p referral.Draft) error {
	for id, text := range p.What.Offer.Healths {
		name := referral.HealthField(id)
		if f.Values.Has(parts.PrefillField(name)) {
			continue
		}
		current, _, err := v.currentHealth(id)
		if err != nil {
			return err
		}
		f.Values.Set(name, text)
		f.Values.Set(parts.PrefillField(name), current)
		if slices.Contains(p.Outdated, name) {
			v.askToCompare(f, name, current)
		}
	}
	return nil
}

// preparedGroup returns the people who have a health text of their own in the prepared offer that f changes.
// It also puts those texts into f, because a draft keeps only those that were edited.
func (v *pageRequest) preparedGroup(f *ui.Form) ([]ui.Option, error) {
	if f.Value("siapan") == "" {
		return nil, nil
	}
	p, err := v.Handoffs.Prepared(v.Ctx, v.By, f.Value("siapan"))
	if err != nil || p.What.Offer == nil || len(p.What.Offer.Healths) == 0 {
		return nil, err
	}
	if err := v.restoreHealths(f, p); err != nil {
		return nil, err
	}
	cards, err := v.Cases.Cards(v.Ctx, v.By, p.What.About())
	return sliceutil.Map(cards, personOption), err
}

func personOption(c domain.Card) ui.Option {
	return ui.Option{Value: string(c.ID), Label: c.Name, Hint: c.Number}
}

// healthFacts show the head what a prepared collective offer says about the health of each person.
func (v *pageRequest) healthFacts(p referral.Draft, people []domain.Card) (f parts.Facts) {
	if p.What.Offer == nil {
		return nil
	}
	for _, person := range people {
		f.Prose(v.T("collective.health", "name", person.Name), p.What.Offer.Healths[person.ID])
	}
	return f
}
