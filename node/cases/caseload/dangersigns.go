package caseload

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// A watchedSheet is a sheet whose form names dangerous answers, or a safety plan.
type watchedSheet struct {
	forms.FormInstance
	form    forms.Classified
	rules   map[string]forms.DangerRules
	answers map[string][]forms.SavedSection // by section, oldest first
}

func (s watchedSheet) isSafetyPlan() bool { return s.form.Code == forms.SafetyPlan }

// watchedSheets decodes only the sections that matter, because it runs for every open case when a node starts.
func watchedSheets(tx domain.Tx, id domain.CaseID) (list []watchedSheet, err error) {
	sheets, err := forms.FormSheetsTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	for _, sheet := range sheets {
		s := watchedSheet{FormInstance: sheet, answers: map[string][]forms.SavedSection{}}
		if s.form.Form, err = forms.OfCase(tx, id, sheet.Form); err != nil {
			return nil, err
		}
		if s.rules = s.form.DangerRules(); len(s.rules) == 0 && !s.isSafetyPlan() {
			continue
		}
		if s.form.History, err = forms.HistoryOf(tx, s.form.Code); err != nil {
			return nil, err
		}
		prefix := string(s.ID) + "."
		err := forms.FormAnswersTable.Scan(tx, id, prefix, func(row string, decode func(*forms.SavedSection) error) (bool, error) {
			rest, ours := strings.CutPrefix(row, prefix)
			if section, _, _ := strings.Cut(rest, "."); !ours || s.rules[section] == nil && !s.isSafetyPlan() {
				return ours, nil
			}
			var a forms.SavedSection
			err := decode(&a)
			s.answers[a.Section] = append(s.answers[a.Section], a)
			return true, err
		})
		if err != nil {
			return nil, fmt.Errorf("read the answers of case %s: %w", id, err)
		}
		list = append(list, s)
	}
	return list, nil
}

// signID makes an id of what a sign is about, so that each balai finds the same.
func signID(about ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, about...))
	return fmt.Sprintf("%x", sum[:16])
}

// typedID is the id of the sign of a draft, whose answer has the sign saved once it is saved.
func typedID(saved string) string { return signID("draft", saved) }

// signsIn returns a sign for each time that one of the versions of a section became dangerous. A later
// version takes none away: only a supervisor does. What was carried over from the sheet before counts
// again once somebody stands by it, with a signature or by saving the section.
func (s watchedSheet) signsIn(section string, versions []forms.SavedSection, all []watchedSheet) (signs []danger.Sign) {
	var before []forms.Danger
	times := map[forms.Danger]int{}
	for i, a := range versions {
		if i == 0 && s.carriedOver(a, all) {
			if len(versions) > 1 || s.Ended().IsZero() {
				continue
			}
			signed, _ := domain.First(s.Signatures, func(g forms.Signature) bool { return g.Profession == forms.SocialWorker })
			a.At, a.By, a.Balai = signed.At, signed.By, signed.Balai
		}
		now := s.form.Dangers(section, s.rules[section], a.Values)
		for _, d := range now {
			if slices.Contains(before, d) {
				continue
			}
			times[d]++
			signs = append(signs, danger.Sign{
				ID: signID(s.ID, section, d.Question, d.Kind, times[d]), Kind: d.Kind, Since: a.At, By: a.By, Balai: a.Balai,
				Form: s.form.Title, Sheet: string(s.ID), Section: section, Confidentiality: s.groupOf(section, d.Question, a),
			})
		}
		before = now
	}
	return signs
}

// groupOf returns the group of a sign. If key names no question, as that of a score, the whole section decides.
func (s watchedSheet) groupOf(sectionKey, key string, a forms.SavedSection) domain.ConfidentialityGroup {
	section, _ := s.form.Section(sectionKey)
	if question, asked := section.Field(key); asked {
		return s.form.Protection(section, question, a).Group()
	}
	return s.form.SectionProtection(section, a).Group()
}

// classified gives a stored sign, which a draft has raised, the group that its question has now.
func (e episodeSigns) classified(sign danger.Sign) danger.Sign {
	sheet, watched := domain.First(e.sheets, func(s watchedSheet) bool { return string(s.ID) == sign.Sheet })
	if !watched || sign.Confidentiality != "" {
		return sign
	}
	saved, found := domain.First(e.signs, func(s danger.Sign) bool { return typedID(s.ID) == sign.ID })
	sign.Confidentiality = saved.Confidentiality
	if !found {
		sign.Confidentiality = sheet.groupOf(sign.Section, "", forms.SavedSection{})
	}
	return sign
}

func (s watchedSheet) carriedOver(a forms.SavedSection, all []watchedSheet) bool {
	last, _ := domain.First(all, func(other watchedSheet) bool { return other.ID == s.After })
	return slices.ContainsFunc(last.answers[a.Section], func(was forms.SavedSection) bool { return was.At.Equal(a.At) && was.By == a.By })
}

func signsOfSheets(all []watchedSheet) (signs []danger.Sign) {
	for _, s := range all {
		for _, section := range slices.Sorted(maps.Keys(s.rules)) {
			signs = append(signs, s.signsIn(section, s.answers[section], all)...)
		}
	}
	return signs
}

// madeAt says when somebody of a balai last stood by a safety plan: they signed it, or saved it with nothing missing.
func (s watchedSheet) madeAt(here domain.BalaiCode) (at time.Time, by domain.UserID) {
	for _, g := range s.Signatures {
		if g.Balai == here && g.Profession == forms.SocialWorker {
			return g.At, g.By
		}
	}
	for _, section := range s.form.Sections {
		var a forms.SavedSection
		if versions := s.answers[section.Key]; versions != nil {
			a = versions[len(versions)-1]
		}
		asked := slices.ContainsFunc(s.form.Asked(forms.Traits{}), func(of forms.Section) bool { return of.Key == section.Key })
		if (asked || a.Version > 0) && len(section.Missing(a.Values)) > 0 {
			return time.Time{}, ""
		}
		if a.Balai == here && a.At.After(at) {
			at, by = a.At, a.By
		}
	}
	return at, by
}
