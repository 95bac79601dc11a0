package caseload

import (
	"slices"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// ForSubject returns b as it is given to the person it is about: without notes
// that are confidential, which tell of others, and without who wrote what, which
// is not the person's data.
func (b Bundle) ForSubject() Bundle {
	b.Notes = slices.DeleteFunc(slices.Clone(b.Notes), func(n domain.Note) bool { return n.Confidential })
	b.Care = b.Care.WithoutDangers(danger.Entry.Confidential)
	b.Filled.Sheets = clearedCopy(b.Filled.Sheets, func(s *forms.FormInstance) { s.Signatures = nil })
	return b.withoutReporters().withoutAuthors()
}

// withoutAuthors returns b without the accounts that wrote its rows. It leaves no row out.
func (b Bundle) withoutAuthors() Bundle {
	b.Notes = clearedCopy(b.Notes, func(n *domain.Note) { n.By = "" })
	b.Case.By, b.Case.Lead = "", ""
	b.Person.Claims = clearedCopy(b.Person.Claims, func(c *domain.IdentityDetail) { c.By = "" })
	b.Steps = clearedCopy(b.Steps, func(s *domain.HistoryEntry) { s.By = "" })
	b.Documents = clearedCopy(b.Documents, func(d *domain.Document) { d.By = "" })
	b.Consents = clearedCopy(b.Consents, func(c *domain.Consent) { c.By = "" })
	b.Filled.Sheets = clearedCopy(b.Filled.Sheets, func(s *forms.FormInstance) { s.By = "" })
	b.Filled.Answers = clearedCopy(b.Filled.Answers, func(a *forms.SavedSection) { a.By = "" })
	b.Retractions = clearedCopy(b.Retractions, func(r *revocation.Retraction) { r.By = "" })
	b.Care = b.Care.WithoutAccounts()
	b.Letters = clearedCopy(b.Letters, func(l *letter.Letter) { l.By, l.Steps = "", nil })
	return b
}

func clearedCopy[T any](list []T, clear func(*T)) []T {
	list = append([]T(nil), list...)
	for i := range list {
		clear(&list[i])
	}
	return list
}

// WithOpenAnswers returns b without the answers that are closed to a reader. tx has opened the case.
func (b Bundle) WithOpenAnswers(tx domain.Tx, sees forms.Sight) (Bundle, error) {
	var open []forms.SavedSection
	for _, sheet := range b.Filled.Sheets {
		form, err := forms.ClassifiedOfCase(tx, b.Case.ID, sheet.Form)
		if err != nil {
			return Bundle{}, err
		}
		for _, a := range b.Filled.Answers {
			if a.Sheet != sheet.ID {
				continue
			}
			section, _ := form.Section(a.Section)
			if _, a = form.Open(section, a, sees); a.Version > 0 {
				open = append(open, a)
			}
		}
	}
	b.Filled.Answers = open
	return b, nil
}

// WithVisibleLetters returns b without what its letters copy from parts of the case that by may not see.
func (b Bundle) WithVisibleLetters(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor) (_ Bundle, err error) {
	b.Letters = slices.Clone(b.Letters)
	for i, l := range b.Letters {
		if b.Letters[i].Parts, _, err = l.VisibleParts(tx, authorizer, by, b.Case); err != nil {
			return Bundle{}, err
		}
	}
	return b, nil
}
