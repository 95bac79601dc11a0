package caseload

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// answer leaves an empty version, so that the section's next version gets an id that no balai has yet.
func (r *removal) answer(key string) error {
	answers, err := forms.FormAnswersTable.Rows(r.tx, r.c.ID)
	a, _ := domain.First(answers, func(a forms.SavedSection) bool { return revocation.RefOf(table.FormAnswers, a.RowID()).Key == key })
	if len(a.Values) == 0 {
		return err
	}
	for _, next := range answers {
		isOfSection := next.Sheet == a.Sheet && next.Section == a.Section
		if isOfSection && next.Version > a.Version {
			r.sparesAnswer(next)
		}
	}
	if err := r.emptyAnswer(a); err != nil {
		return err
	}
	if err := r.copiesOf(a); err != nil {
		return err
	}
	return r.drafts(a.Sheet, a.Section)
}

func (r *removal) sparesAnswer(a forms.SavedSection) bool {
	return len(a.Values) > 0 && r.spares(revocation.RefOf(table.FormAnswers, a.RowID()), a.Balai)
}

func (r *removal) emptyAnswer(before forms.SavedSection) error {
	after := before
	after.Values = forms.Values{}
	return r.replace(forms.FormAnswersTable, before.RowID(), before, after)
}

// copiesOf takes an answer out of the later sheets that began with it, and out of the programmes that were noted from it.
func (r *removal) copiesOf(a forms.SavedSection) error {
	sheets, err1 := forms.FormSheetsTable.Rows(r.tx, r.c.ID)
	programmes, err2 := care.RecordsOf(r.tx, care.ProgrammesTable, r.c.ID)
	err := cmp.Or(err1, err2)
	if err != nil {
		return err
	}
	for _, s := range sheets {
		if s.After != a.Sheet {
			continue
		}
		id := forms.SavedSection{Sheet: s.ID, Section: a.Section, Version: 1}.RowID()
		copied, failed := forms.FormAnswersTable.Row(r.tx, r.c.ID, id)
		if len(copied.Values) > 0 && copied.At.Equal(a.At) && copied.By == a.By {
			if err := r.emptyAnswer(copied); err != nil {
				return err
			}
			failed = r.copiesOf(copied)
		}
		if failed != nil {
			return failed
		}
	}
	for _, p := range programmes {
		if a.Section == sectionProgrammes && p.Written.Equal(a.At) && p.Version == 1 {
			if err := r.remove(table.Programmes, string(p.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}

// drafts removes what was typed into a section and not saved, with its signs of danger. An empty section means all.
func (r *removal) drafts(sheet forms.InstanceID, section string) error {
	ids, err1 := stored.IDs(r.tx, table.Drafts, string(r.c.ID))
	entries, err2 := care.RecordsOf(r.tx, care.DangersTable, r.c.ID)
	err := cmp.Or(err1, err2)
	if err != nil {
		return err
	}
	for _, id := range ids {
		_, key, ofSheet := strings.Cut(id, " "+SectionDraft(string(sheet), ""))
		if ofSheet && key == cmp.Or(section, key) {
			if err := r.tx.Delete(table.Drafts, string(r.c.ID), id); err != nil {
				return err
			}
		}
	}
	for _, e := range entries {
		if s := e.Data.Raised; s != nil && s.Sheet == string(sheet) && s.Section == cmp.Or(section, s.Section) {
			if err := r.sign(s.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// sheet only empties the author's answers if another balai has written on it too.
func (r *removal) sheet(id string) error {
	answers, err := forms.FormAnswersTable.WithPrefix(r.tx, r.c.ID, id+".")
	if err != nil {
		return err
	}
	own := slices.DeleteFunc(slices.Clone(answers), r.sparesAnswer)
	if len(own) == len(answers) {
		return r.wholeSheet(id, answers)
	}
	for _, a := range own {
		if len(a.Values) == 0 || a.At.After(r.of.At) {
			continue
		}
		if err := r.emptyAnswer(a); err != nil {
			return err
		}
		if err := r.copiesOf(a); err != nil {
			return err
		}
	}
	return nil
}

func (r *removal) wholeSheet(id string, answers []forms.SavedSection) error {
	isOnIt := func(request forms.Request) bool { return string(request.Sheet) == id }
	if err := r.remove(table.FormSheets, id); err != nil {
		return err
	}
	if err := caseforms.EndRequests(r, isOnIt, forms.RequestWithdrawn, ""); err != nil {
		return err
	}
	if err := r.drafts(forms.InstanceID(id), ""); err != nil {
		return err
	}
	requests, err := caseforms.RequestsOf(r.tx, r.c.ID)
	if err != nil {
		return err
	}
	for _, a := range answers {
		if err := r.remove(table.FormAnswers, a.RowID()); err != nil {
			return err
		}
		if err := r.copiesOf(a); err != nil {
			return err
		}
	}
	for _, request := range requests {
		if isOnIt(request) {
			if err := r.remove(table.SectionRequests, string(request.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}
