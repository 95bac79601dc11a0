package directory

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// All returns every balai there is, connected or not, with what it says of itself and was
// called before, in the order of their names. It includes merged units whose successor is
// unknown, because old papers name them.
func (d *Directory) All(_ context.Context, by domain.Actor) ([]Candidate, error) {
	err := d.cfg.ViewImpersonal(func(tx domain.Tx) error { return d.cfg.Authorizer.Check(tx, by, access.ReadDirectory, nil) })
	if err != nil {
		return nil, err
	}
	all, err := d.candidates()
	if err != nil {
		return nil, err
	}
	d.markSilent(all)
	for _, u := range unitsOf(0) {
		all = append(all, Candidate{
			Profile:  Profile{Name: u.Name + " (" + u.Short + ")"},
			Location: u.Location,
			Region:   u.Region,
			Gone:     true,
		})
	}
	slices.SortStableFunc(all, func(a, b Candidate) int { return cmp.Compare(a.Profile.Name, b.Profile.Name) })
	return all, nil
}

// profileOf decodes the profile of another balai. It ignores an invalid one: its owner may run
// another version, or mean harm.
func (d *Directory) profileOf(kept map[domain.BalaiCode]Entry, code domain.BalaiCode) (p Profile, ok bool) {
	e, ok := kept[code]
	if !ok {
		return p, false
	}
	var body entryBody
	if err := json.Unmarshal(e.Body, &body); err != nil || body.Code != code || len(body.Check()) > 0 {
		d.cfg.Log.Info("a profile cannot be read", "owner", code)
		return Profile{}, false
	}
	p = body.Profile
	if body.Began.Valid() {
		p.Began = body.Began
	}
	if now := d.now(); p.PlacesAt.After(now) { // a clock that runs ahead makes nothing fresher
		p.PlacesAt = now
	}
	p.Registers = p.Registers.sound()
	return p, true
}

// Suggest returns where a case could go, best first, with the reasons, and what
// the letter may begin with. The error is NotFound or Forbidden.
func (d *Directory) Suggest(ctx context.Context, by domain.Actor, id domain.CaseID) (a Advice, err error) {
	all, err := d.candidates()
	if err != nil {
		return a, err
	}
	var b caseload.Bundle
	var before []referral.Handoff
	var person disclosure.Standing
	err = d.cfg.ReadCase(ctx, by, domain.PrepareOffer, "where it could go", id, func(tx *domain.GuardedTx, c domain.Case) error {
		if b, err = d.fileToAskWith(tx, c); err != nil {
			return err
		}
		if err := d.prefill(tx, c, &a); err != nil {
			return err
		}
		if person, err = disclosure.Of(tx, id); err != nil {
			return err
		}
		before, err = d.cfg.Files.HandoffsOf(tx, id)
		return err
	})
	if err != nil {
		return Advice{}, err
	}
	now := d.now()
	a.Wish = wishOf(b, now.In(d.cfg.Zone))
	last, refused := lastRefused(before)
	if refused {
		a.After, a.Wish.Advised = last.ID, last.Redirect
	}
	a.Redirects = redirectsOf(before)
	all, a.Wish.From = d.othersAmong(all)
	a.Choices = rank(a.Wish, all, now)
	if i := slices.IndexFunc(a.Choices, func(c Choice) bool { return refused && c.Code == last.To }); i >= 0 { // the balai that has just declined is asked last
		said := a.Choices[i]
		a.Choices = append(slices.Delete(a.Choices, i, i+1), said)
	}
	for i, c := range a.Choices {
		a.Choices[i].Consent = person.Agreed(disclosure.Balai(c.Code, domain.ByConsent), now)
		if d.cfg.Releases.Of(c.Code) == peer.NeedsUpgrade {
			a.Choices[i].NeedsUpgrade = true
			a.Choices[i].But = append(c.But, ButNeedsUpgrade)
		}
	}
	var saidNo domain.BalaiCode
	if refused {
		saidNo = last.To
	}
	best, because := propose(a.Choices, a.Wish, saidNo)
	a.Proposed, a.Because = best.Code, because
	if lapsed, isThere := domain.First(before, referral.Handoff.CareContinues); isThere && lapsed.Box == referral.Out {
		a.After, a.Proposed, a.Because = lapsed.ID, lapsed.To, "the person is there already"
	}
	a.Warnings = a.Wish.Competence()
	return a, nil
}

// A Redirect is the answer of a balai that has suggested another one.
type Redirect struct{ By, To domain.BalaiCode }

func redirectsOf(handoffs []referral.Handoff) (list []Redirect) {
	for _, h := range handoffs {
		if h.Box == referral.Out && h.Redirect != "" {
			list = append(list, Redirect{By: h.To, To: h.Redirect})
		}
	}
	return list
}

// prefill adds the text that a referral begins with, and what stands against any referral of the case.
func (d *Directory) prefill(tx domain.Tx, c domain.Case, a *Advice) error {
	text, err := caseload.ReferralText(tx, c, d.cfg.Now())
	a.Reason, a.Wanted, a.Given, a.Health = text.Reason, text.Wanted, text.Given, text.Health
	if err == nil && d.cfg.Obstacles != nil {
		a.Obstacles, err = d.cfg.Obstacles(c)
	}
	return err
}

// othersAmong returns the other balai, each with whether its node answers, and the region of this one.
func (d *Directory) othersAmong(all []Candidate) (others []Candidate, here string) {
	d.markSilent(all)
	for _, c := range all {
		if c.Profile.Code == d.cfg.Balai {
			here = cmp.Or(c.Profile.Region, c.Region)
			continue
		}
		others = append(others, c)
	}
	return others, here
}

func (d *Directory) markSilent(all []Candidate) {
	if d.cfg.SilentBalai == nil {
		return
	}
	silent := d.cfg.SilentBalai()
	for i, c := range all {
		all[i].heard, all[i].silent = silent[c.Profile.Code]
	}
}

// Phone is the number under which people of another balai can be reached, as that
// balai says; empty if it says none.
func (d *Directory) Phone(of domain.BalaiCode) string {
	kept, err := d.storedEntries()
	if err != nil {
		return ""
	}
	p, _ := d.profileOf(kept, of)
	return p.Phone
}
