package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
	"serasi/node/internal/copies"
)

// A Summary is what is known of a person, as far as one reader may see it. It is derived on every read
// and never stored, so it follows corrections, transfers and erasures.
type Summary struct {
	forms.Findings
	Case     casework.Case
	Person   casework.Person
	Bed      string
	Contacts []Contact // nobody who is barred, and no reporter who stays unnamed

	Sensitive bool // the reader may see health and contacts
	Allergies *care.Record[care.Allergies]
	Medicines []care.Medicine       // from the list, unless they have ended
	Named     []forms.NamedMedicine // by an assessment, and not on the list yet
	Withheld  int                   // medicines that the reader may see, but that are more confidential than the case

	commonContacts []forms.NamedContact // from a section that every reader of the case sees
}

// Summary returns what is known of the person of a case. The error is NotFound or Forbidden.
func (cs *Cases) Summary(ctx context.Context, by casework.Actor, id casework.CaseID, lang casework.Language) (Summary, error) {
	return read(ctx, cs, by, ofCase, id, func(r *casework.Reader, c casework.Case) (Summary, error) {
		return cs.SummaryIn(r, by, c, lang)
	})
}

// SummaryIn is Summary for a caller who has checked that by may read the case.
func (cs *Cases) SummaryIn(r *casework.Reader, by casework.Actor, c casework.Case, lang casework.Language) (Summary, error) {
	filled, err1 := answersFor(r, c, cs.seenBy(r, by, c))
	person, err2 := casework.PersonFor(r, cs.gate, by, c)
	contacts, err3 := cs.contacts(r, by, c, lang)
	stays, err4 := records[care.Stay](r, table.Stays, c.ID)
	chart, err5 := cs.Medicines().chart(r, by, c, true, cs.cfg.Today())
	if err := cmp.Or(err1, err2, err3, err4, err5); err != nil {
		return Summary{}, err
	}
	s := Summary{Findings: filled.Findings(lang), Case: c, Person: person, Contacts: contacts, Allergies: chart.Allergies}
	s.commonContacts = filled.Contacts()
	s.Sensitive = cs.gate.MaySee(r, by, c, casework.Specific, "") == nil
	if stay, housed := care.CurrentStay(stays, cs.cfg.Balai); housed {
		s.Bed = stay.Data.Place
	}
	s.addMedicines(chart)
	return s, nil
}

// reveals reports whether naming something of a group would tell more than every reader of the case knows.
func (s Summary) reveals(group casework.Secrecy) bool {
	return !copies.MayPrefill(s.Case, group)
}

func (s *Summary) addMedicines(chart MedicineChart) {
	for _, r := range chart.List {
		switch {
		case r.Data.EndedBefore(chart.Day):
		case s.reveals(r.Data.Secrecy):
			s.Withheld++
		default:
			s.Medicines = append(s.Medicines, r.Data)
		}
	}
	for _, m := range chart.Named {
		if s.reveals(care.SecrecyOfMedicine(m.String())) {
			s.Withheld++
		} else {
			s.Named = append(s.Named, m)
		}
	}
}

// A sectionFilter reports whether somebody may see an answer.
type sectionFilter = func(forms.Section, forms.Answer) bool

func (cs *Cases) seenBy(tx casework.Tx, by casework.Actor, c casework.Case) sectionFilter {
	return func(s forms.Section, a forms.Answer) bool { return cs.Forms().maySee(tx, by, c, s, a) == nil }
}

// answersFor returns the forms of a case with the newest answers that pass a filter.
func answersFor(tx casework.Tx, c casework.Case, sees sectionFilter) (forms.FilledForms, error) {
	filled, err := filledForms(tx, c.ID)
	if err != nil {
		return filled, err
	}
	var seen []forms.Answer
	for _, sheet := range filled.Sheets {
		form, err := forms.OfCase(tx, c.ID, sheet.Form)
		if err != nil {
			return forms.FilledForms{}, err
		}
		for key, answer := range forms.Latest(filled.Answers, sheet.ID) {
			if section, _ := form.Section(key); sees(section, answer) {
				seen = append(seen, answer)
			}
		}
	}
	filled.Answers = seen
	return filled, nil
}

// unlistedMedicines returns what the assessments name and the list lacks. A medicine that was stopped is not offered again.
func (cs *Cases) unlistedMedicines(tx casework.Tx, by casework.Actor, c casework.Case, chart MedicineChart) ([]forms.NamedMedicine, error) {
	filled, err := answersFor(tx, c, cs.seenBy(tx, by, c))
	return slices.DeleteFunc(filled.Medicines(), func(m forms.NamedMedicine) bool {
		group := care.SecrecyOfMedicine(m.String())
		hidden := chart.InPart && group != "" && cs.gate.MaySee(tx, by, c, casework.Secret, group) != nil
		return hidden || slices.ContainsFunc(chart.List, func(r care.Record[care.Medicine]) bool { return m.IsCalled(r.Data.Name) })
	}), err
}
