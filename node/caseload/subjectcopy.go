package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/letter"
)

// ForSubject returns b as it is given to the person it is about: without notes
// that are confidential, which tell of others, and without who wrote what, which
// is not the person's data.
func (b Bundle) ForSubject() Bundle {
	notes := make([]casework.Note, 0, len(b.Notes))
	for _, n := range b.Notes {
		if !n.Confidential {
			n.By = ""
			notes = append(notes, n)
		}
	}
	b.Notes = notes
	b.Case.By, b.Case.Lead = "", ""
	b.Person.Claims = clearedCopy(b.Person.Claims, func(c *casework.Claim) { c.By = "" })
	b.Steps = clearedCopy(b.Steps, func(s *casework.Step) { s.By = "" })
	b.Documents = clearedCopy(b.Documents, func(d *casework.Document) { d.By = "" })
	b.Consents = clearedCopy(b.Consents, func(c *casework.Consent) { c.By = "" })
	b.Filled.Sheets = clearedCopy(b.Filled.Sheets, func(s *forms.Sheet) { s.By, s.Signatures = "", nil })
	b.Filled.Answers = clearedCopy(b.Filled.Answers, func(a *forms.Answer) { a.By = "" })
	b = b.withoutReporters()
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
