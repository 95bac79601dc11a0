package handoffui

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// collectivePage offers the people who were selected in the case list: one letter, an answer for each.
func (v *pageRequest) collectivePage() error {
	f := v.DraftForm("kolektif", "")
	if selected := v.Request.URL.Query()["kasus"]; len(selected) > 0 {
		isOther := func(id string) bool { return !slices.Contains(selected, id) }
		if slices.ContainsFunc(ui.Chosen[string](f, "cases"), isOther) { // the draft's text is about other people
			clear(f.Values)
			f.Found = false
		}
		f.Values["cases"] = selected
	}
	if len(ui.Chosen[string](f, "cases")) == 0 {
		return v.Redirect(paths.SelectFor("refer", ""))
	}
	f.Set("to", v.Query("untuk"))
	return v.showCollective(f)
}

func (v *pageRequest) showCollective(f *ui.Form) error {
	ids := sliceutil.Filter(ui.Chosen[domain.CaseID](f, "cases"), func(id domain.CaseID) bool { return domain.IsID(string(id)) })
	if len(ids) > referral.MaxGroup {
		return domain.Invalid.Because("select at most %d cases; narrow the list with a filter", referral.MaxGroup)
	}
	cards, err := v.Cases.Cards(v.Ctx, v.By, ids)
	if err != nil {
		return err
	}
	options := sliceutil.Map(cards, personOption)
	if err := v.ReadTogether(func() error { return v.fillHealths(f, options) }); err != nil {
		return err
	}
	risks, err := v.RisksOf(ids...)
	if err != nil {
		return err
	}
	for i, c := range cards {
		if slices.ContainsFunc(risks, func(r caseload.Risk) bool { return r.ID == c.ID }) {
			options[i].Hint += " · " + v.T("danger.tag")
		}
	}
	parted := v.partingsOf(referral.HandoffKind(f.Value("kind")), ui.Chosen[domain.CaseID](f, "cases"))
	return v.Show(ui.PageProps{Title: v.T("collective.title"), Form: f}, collectiveBody(v, f, options, askedForGround(f, options), parted))
}

// A parting is somebody of a group, and their relatives who do not travel with it.
type parting struct {
	name string
	stay []caseload.Relative
}

// partingsOf returns whom the handover of a group would part from whom.
func (v *pageRequest) partingsOf(kind referral.HandoffKind, group []domain.CaseID) (parted []parting) {
	if kind == referral.Referral {
		return nil
	}
	for _, id := range sliceutil.Take(group, referral.MaxGroup) {
		stay := slices.DeleteFunc(v.whoStays(id), func(r caseload.Relative) bool {
			return slices.Contains(group, r.Other) || slices.Contains(group, r.Card.ID)
		})
		if len(stay) == 0 {
			continue
		}
		if o, err := v.Cases.Get(v.Ctx, v.By, id); err == nil { // else the offer says what is wrong with the case
			parted = append(parted, parting{cmp.Or(o.Initials, o.Person.Name(), o.Case.Number), stay})
		}
	}
	return parted
}

// markOfPartings changes with who stays, so that another choice of people is asked about again.
func markOfPartings(parted []parting) string {
	sum := sha256.New()
	for _, p := range parted {
		for _, r := range p.stay {
			sum.Write([]byte(r.Case + r.Other))
		}
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// Names of the fields that say what the sending of one person rests on.
const (
	groundField = "dasar."
	whyField    = "alasan."
)

// askedForGround returns the ticked people for whom the page asks for a legal basis:
// those without a consent, and those for whom the form already has a basis.
func askedForGround(f *ui.Form, people []ui.Option) (out []ui.Option) {
	for _, p := range people {
		if f.Has("cases", p.Value) && (f.Fault(groundField+p.Value) != "" || f.Fault(whyField+p.Value) != "" || f.Value(groundField+p.Value) != "") {
			out = append(out, p)
		}
	}
	return out
}

// setGrounds reads the legal basis that the form gives for each person.
func setGrounds(f *ui.Form, o *referral.NewOffer) {
	for _, id := range o.Cases {
		ground := referral.Ground{Basis: domain.Basis(f.Value(groundField + string(id))), Why: f.Trim(whyField + string(id))}
		if givesConsent(f, id) {
			ground = referral.Ground{Basis: domain.ByConsent}
		}
		if ground.Basis == "" {
			continue
		}
		if o.Grounds == nil {
			o.Grounds = map[domain.CaseID]referral.Ground{}
		}
		o.Grounds[id] = ground
	}
}

// markGroundFaults turns faults of one person into faults of their field.
func (v *pageRequest) markGroundFaults(f *ui.Form, err error) bool {
	if !v.MarkFaults(f, err) {
		return false
	}
	if cases := f.Values["cases"]; disclosure.ObstacleIn(err).LacksConsent() && len(cases) == 1 {
		f.FieldErrors = []domain.FieldError{{Field: groundField + cases[0], Words: v.T("consent.ask.many")}}
	}
	for i, x := range f.FieldErrors {
		rest, of := strings.CutPrefix(x.Field, "grounds.")
		id, part, _ := strings.Cut(rest, ".")
		switch {
		case of && part == "why":
			f.FieldErrors[i].Field = whyField + id
		case of:
			f.FieldErrors[i].Field = groundField + id
		}
	}
	return true
}

// withNamesOfRefused turns the refusal of a collective offer into faults for its form, each with the name
// of the person. The result is only for the page.
func (v *pageRequest) withNamesOfRefused(err error) error {
	faults, named := slices.Clone(domain.FieldErrors(err)), false
	for i, x := range faults {
		part, rest, _ := strings.Cut(x.Field, ".")
		id, _, _ := strings.Cut(rest, ".")
		if part != "cases" && part != "grounds" || !domain.IsID(id) {
			continue
		}
		named = true
		faults[i].Words = v.nameAndNumber(domain.CaseID(id)) + ": " + v.Say(x.Words)
		if part == "cases" {
			faults[i] = domain.FieldError{Field: part, Words: i18n.Sentences(faults[i].Words, v.T("group.refused.remedy"))}
		}
	}
	if !named {
		return err
	}
	return domain.JoinFieldErrors(faults...)
}

// collective sends the letter for all who were ticked, or asks the head to.
func (v *pageRequest) collective() error {
	f := v.DraftForm("kolektif", "")
	o := v.offerOf(f)
	o.Cases = ui.Chosen[domain.CaseID](f, "cases")
	setGrounds(f, &o)
	if err := v.ReadTogether(func() error { return v.readHealths(f, &o) }); err != nil {
		return err
	}
	if f.Bad() {
		return v.showCollective(f)
	}
	if faults := append(v.offerFieldErrors(f, o), halfConsents(f, o)...); v.markGroundFaults(f, domain.JoinFieldErrors(faults...)) {
		return v.showCollective(f)
	}
	if parted := v.partingsOf(o.Kind, o.Cases); len(parted) > 0 && f.Value(careparts.FieldAnyway) != markOfPartings(parted) {
		f.FieldErrors = []domain.FieldError{{Field: careparts.FieldAnyway, Words: v.T("collective.behind.ask")}}
		return v.showCollective(f)
	}
	err := v.recordConsents(f, o)
	if err == nil {
		err = v.withNamesOfRefused(v.sendReferral(f, referral.NewDraft{Offer: &o, Complete: true}))
	}
	if errors.Is(err, domain.Conflict) {
		f.Words = v.ErrorText(err)
	}
	if f.Bad() || v.markGroundFaults(f, err) {
		return v.showCollective(f)
	}
	return err
}
