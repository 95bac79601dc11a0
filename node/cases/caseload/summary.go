package caseload

import (
	"cmp"
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// A Summary is what is known of a person, as far as one reader may see it. It is derived on every read
// and never stored, so it follows corrections, transfers and erasures.
type Summary struct {
	forms.Findings
	Case     domain.Case
	Person   domain.Person
	Bed      string
	Contacts []Contact // nobody who is barred, and no reporter who stays unnamed

	Sensitive bool // the reader may see health and contacts
	Allergies *care.Record[care.Allergies]
	Medicines []care.Medicine       // the orders that hold or are planned
	Named     []forms.NamedMedicine // by an assessment, and not on the list yet
	Withheld  int                   // medicines that the reader may see, but that are more confidential than the case

	reported       care.SafetyReport    // what partners have reported, as far as it still waits for a nurse or stands
	commonContacts []forms.NamedContact // from a section that every reader of the case sees
}

// Summary returns what is known of the person of a case. The error is NotFound or Forbidden.
func (cs *Cases) Summary(ctx context.Context, by domain.Actor, id domain.CaseID, lang domain.Language) (Summary, error) {
	return read(ctx, cs, by, ofCase, id, func(r *domain.GuardedTx, c domain.Case) (Summary, error) {
		return cs.SummaryIn(r, by, c, lang)
	})
}

// SummaryIn is Summary for a caller who has checked that by may read the case.
func (cs *Cases) SummaryIn(r *domain.GuardedTx, by domain.Actor, c domain.Case, lang domain.Language) (Summary, error) {
	sees := cs.sightOf(r, by, c)
	filled, err1 := answersFor(r, c, sees)
	person, err2 := domain.PersonFor(r, cs.authorizer, by, c)
	contacts, err3 := cs.contacts(r, by, c, lang, sees)
	stays, err4 := care.RecordsOf(r, care.StaysTable, c.ID)
	if err := cmp.Or(err1, err2, err3, err4); err != nil {
		return Summary{}, err
	}
	s := Summary{Findings: filled.Findings(lang), Case: c, Person: person, Contacts: contacts}
	s.commonContacts = filled.Contacts()
	s.Sensitive = cs.authorizer.MaySee(r, by, c, domain.Specific, "") == nil
	if stay, housed := care.CurrentStay(stays, cs.cfg.Balai); housed {
		s.Bed = stay.Data.Place
	}
	may, err := cs.Assistance().MedicineAccess(r, by, c, true)
	if err != nil || !may.Reads {
		return s, err
	}
	err = s.addHealth(r, filled, cs.cfg.Now(), may.Closed)
	return s, err
}

// reveals reports whether naming something of a group would tell more than every reader of the case knows.
func (s Summary) reveals(group domain.ConfidentialityGroup) bool {
	return !copyrules.MayPrefill(s.Case, group)
}

// addHealth adds allergies and medicines, without those of closed groups.
func (s *Summary) addHealth(tx domain.Tx, filled forms.FilledForms, now time.Time, closed func(domain.ConfidentialityGroup) bool) error {
	p, err := personFileOf(tx, s.Case)
	if err != nil {
		return err
	}
	allergies, err := p.allergies()
	if err != nil {
		return err
	}
	list, err := medicineList(tx, s.Case.ID, now)
	if err != nil {
		return err
	}
	s.Allergies = allergies.Shown(closed)
	if err := s.addReported(p, allergies, closed); err != nil {
		return err
	}
	for _, line := range list {
		switch orders := line.Orders(now); {
		case len(orders) == 0 || line.Tells(closed):
		case line.Tells(s.reveals):
			s.Withheld++
		default:
			s.Medicines = append(s.Medicines, orders...)
		}
	}
	for _, m := range withoutListed(filled.Medicines(), list) {
		switch group := care.ConfidentialityOfMedicine(m.String()); {
		case group != "" && closed(group):
		case s.reveals(group):
			s.Withheld++
		default:
			s.Named = append(s.Named, m)
		}
	}
	return nil
}

// answersFor returns the forms of a case with the newest answers that a reader may see. They go into summaries and drafts,
// so what needs a grant is left out for everybody. Its emptied section stays, or an outdated answer would take its place.
func answersFor(tx domain.Tx, c domain.Case, sees forms.Sight) (forms.FilledForms, error) {
	filled, err := filledForms(tx, c.ID)
	if err != nil {
		return filled, err
	}
	var seen []forms.SavedSection
	err = eachLatestAnswer(tx, c.ID, filled, func(form forms.Classified, section forms.Section, a forms.SavedSection) {
		if section, a = form.Open(section, a, sees); a.Version > 0 {
			_, copied := form.Open(section, a, forms.WithoutGrants)
			a.Values = copied.Values
			seen = append(seen, a)
		}
	})
	filled.Answers = seen
	return stored.ZeroOnError(filled, err)
}
