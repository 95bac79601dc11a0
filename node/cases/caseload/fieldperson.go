package caseload

import (
	"cmp"
	"errors"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// FieldFacts are what a worker needs at somebody's home, from all cases of the person that are not confidential.
type FieldFacts struct {
	Warning   string
	Dangers   []danger.Kind
	Allergies *care.Allergies
	Contacts  []Contact
	Bans      []ContactBan
	Forms     []forms.Form // in the versions that the office would show now
}

// FieldFacts is for a caller who has checked that by may read the case. It leaves out all that needs a grant, even if by has it.
func (cs *Cases) FieldFacts(r *domain.GuardedTx, by domain.Actor, c domain.Case, lang domain.Language) (FieldFacts, error) {
	protection, err1 := cs.protectionFor(r, by, c)
	contacts, err2 := cs.contacts(r, by, c, lang, forms.WithoutGrants)
	file, err3 := DangersOf(r, c, cs.cfg.Balai)
	all, err4 := caseforms.LibraryFor(r, c, cs.cfg.Now())
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		return FieldFacts{}, err
	}
	facts := FieldFacts{Warning: protection.Warning(), Dangers: file.kindsWithoutGrant(), Contacts: contacts, Bans: protection.Bans}
	if protection.Allergies != nil {
		records := []allergyRecord{{Data: *protection.Allergies}}
		for _, shown := range care.AllergiesWithout(records, func(domain.ConfidentialityGroup) bool { return true }) {
			facts.Allergies = &shown.Data
		}
	}
	f := cs.caseIn(r, c, by.User)
	for _, form := range forms.InUse(all, cs.cfg.Now()) {
		last, err := caseforms.LastSheet(f.tx, f.c.ID, form.Code)
		if err == nil && caseforms.Continues(f, last) {
			form, err = forms.OfCase(r, c.ID, last.Form)
		}
		err1 = cmp.Or(err1, err)
		facts.Forms = append(facts.Forms, form)
	}
	return facts, err1
}
