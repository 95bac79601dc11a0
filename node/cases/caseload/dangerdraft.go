package caseload

import (
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// SectionDraft is the name under which the draft of a section is kept. sheet is the id of its sheet or,
// while that need not be begun, the code of the form.
func SectionDraft(sheet, section string) string {
	if domain.IsID(sheet) {
		sheet = sheet[:8]
	}
	return "f-" + strings.ToLower(sheet) + "-" + section
}

// errNoNewSign ends a transaction that has nothing to keep, not even a line in the trail.
var errNoNewSign = errors.New("caseload: the draft has no new sign of danger")

// raiseFromDraft marks a person as soon as a dangerous answer is typed: whoever typed it may be called
// away before they save. Only the kind of danger leaves the draft.
func (cs *Cases) raiseFromDraft(ctx context.Context, by domain.Actor, d Draft) error {
	if d.Case == "" || !strings.HasPrefix(d.Form, "f-") {
		return nil
	}
	// The line has the word of any answer, because the section may be secret.
	err := cs.cfg.WriteVia(ctx, by, domain.AddToCase, caseforms.PartAnswers, func(r *domain.GuardedTx) error {
		c, act, err := openForDanger(r, by, d.Case, domain.AddToCase, access.Assist)
		f := cs.caseIn(r, c, by.User)
		if err == nil && act == access.Assist {
			err = f.checkAskedFor(by, d)
		}
		if err != nil {
			return err
		}
		signs, err := f.signsOfDraft(by, d)
		isNew := false
		for _, s := range signs {
			added, failed := f.raise(s)
			isNew, err = isNew || added, errors.Join(err, failed)
		}
		switch {
		case err != nil:
			return err
		case !isNew:
			return errNoNewSign
		}
		return f.Save(true)
	})
	if errors.Is(err, errNoNewSign) || errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return nil // a draft stays its writer's, also if they could no longer save it
	}
	return err
}

// checkAskedFor returns errNoNewSign unless d is of a section that by is asked for.
func (f *caseTx) checkAskedFor(by domain.Actor, d Draft) error {
	requests, err := f.Forms().AnswerableRequests(f.tx, by, f.c)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(requests, func(r forms.Request) bool { return SectionDraft(string(r.Sheet), r.Section) == d.Form }) {
		return errNoNewSign
	}
	return nil
}

// beginForDraft begins the sheet of a draft that names a form by its code, and returns the name that the
// draft has under that sheet. It stays begun only if the draft is dangerous.
func (f *caseTx) beginForDraft(name string) (string, error) {
	all, err := caseforms.LibraryFor(f.tx, f.c, f.cfg.Now())
	if err != nil || checkInCare(f.c) != nil {
		return name, err
	}
	for _, version := range all {
		section, named := strings.CutPrefix(name, SectionDraft(version.Code, ""))
		form, inForce := forms.Current(all, version.Code, f.now.In(f.cfg.Zone))
		if !named || !inForce || form.DangerRules()[section] == nil {
			continue
		}
		s, err := caseforms.LastSheet(f.tx, f.c.ID, form.Code)
		if err == nil && (s.ID == "" || !s.Ended().IsZero() || s.Handoff != f.OutgoingTransfer() || f.c.Freezes(s.Balai, s.Handoff)) {
			s, err = caseforms.BeginSheet(f, form, s)
		}
		return SectionDraft(string(s.ID), section), err
	}
	return name, nil
}

// signsOfDraft returns the signs that saving a draft would add.
func (f *caseTx) signsOfDraft(by domain.Actor, d Draft) (signs []danger.Sign, err error) {
	if d.Form, err = f.beginForDraft(d.Form); err != nil {
		return nil, err
	}
	all, err := watchedSheets(f.tx, f.c.ID)
	for _, s := range all {
		key, ours := strings.CutPrefix(d.Form, SectionDraft(string(s.ID), ""))
		section, _ := s.form.Section(key)
		if !ours || s.rules[key] == nil || !s.Ended().IsZero() || caseforms.CheckWritable(f.c, s.FormInstance) != nil {
			continue
		}
		if section, _ = s.form.Open(section, forms.SavedSection{}, f.sightOf(f.tx, by, f.c)); len(section.Fields) == 0 {
			continue
		}
		signs = append(signs, f.signsOfTyped(s, section, d.Fields, all)...)
	}
	return signs, err
}

// signsOfTyped returns the signs that saving some values in a section would add.
func (f *caseTx) signsOfTyped(s watchedSheet, section forms.Section, values forms.Values, all []watchedSheet) (signs []danger.Sign) {
	key, saved := section.Key, s.answers[section.Key]
	typed := forms.SavedSection{
		Section: key, Values: section.Clean(values), Confidentiality: section.Confidentiality, At: f.now, By: f.by, Balai: f.cfg.Balai,
	}
	known := s.signsIn(key, saved, all)
	if len(saved) > 0 { // what was carried over and still stands in the form is no news
		known = append(known, s.signsIn(key, append(slices.Clone(saved), saved[len(saved)-1]), all)...)
	}
	for _, sign := range s.signsIn(key, append(slices.Clone(saved), typed), all) {
		if !slices.ContainsFunc(known, func(has danger.Sign) bool { return has.ID == sign.ID }) {
			sign.ID, sign.Draft = typedID(sign.ID), true
			signs = append(signs, sign)
		}
	}
	return signs
}
