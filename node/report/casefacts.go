package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
)

// CaseFacts give the case list the report's definitions, so that both count alike.
type CaseFacts struct {
	Case     casework.Case
	Person   casework.Person
	CountsAs casework.PersonID // the same in all cases of one person
	Related  []casework.CaseID // a change in one of these may change the facts
	Stays    []BeneficiaryStay
	Services []care.Record[care.Service] // this balai's own
	House    care.ID                     // in which the person has a bed now
	Devices  []Delivery                  // by this balai
	HasNIK   bool
	InError  bool // it was registered by mistake

	groups []string
	own    ownWork
}

// A BeneficiaryStay is a time in which the person was a beneficiary of this balai.
type BeneficiaryStay struct {
	In, Out time.Time // a zero Out: still here
	Reason  string    // the code of its figure, such as "out.goal"
}

var caseFactTables = map[table.Name]bool{table.Decisions: true, table.Services: true, table.Stays: true, table.Provisions: true}

// FactsOf reads one case. It checks no permission.
func FactsOf(tx casework.Tx, c casework.Case, balai casework.BalaiCode, zone *time.Location) (*CaseFacts, error) {
	k := marker{caseFacts: &caseFacts{c: c}, zone: zone}
	if err := k.readHistory(tx, caseFactTables, balai); err != nil {
		return nil, err
	}
	f := &CaseFacts{Case: c, Person: k.p, CountsAs: k.one, Related: k.others, groups: k.groups(""), own: k.own}
	f.HasNIK, f.InError = firstNIK(k.p).Value != "", isInError(c)
	came, err := cameHere(tx, c, balai)
	if err = cmp.Or(err, k.readCare(tx, caseFactTables)); err != nil || !came {
		return f, err
	}
	f.Services, f.Devices = k.care.services, k.care.deliveries()
	for _, s := range k.spans {
		f.Stays = append(f.Stays, BeneficiaryStay{s.in, s.out, s.why})
	}
	for _, stay := range k.care.stays {
		if stay.Data.Until == "" && c.State != casework.HandedOver && c.Died == "" {
			f.House = stay.Data.House
		}
	}
	return f, nil
}

// OwnServices returns CaseFacts.Services. Unlike FactsOf, it reads no other case of the person.
func OwnServices(tx casework.Tx, c casework.Case, balai casework.BalaiCode) ([]care.Record[care.Service], error) {
	if came, err := cameHere(tx, c, balai); err != nil || !came {
		return nil, err
	}
	steps, stepsErr := readSteps(tx, c.ID)
	services, err := care.RecordsOf[care.Service](tx, table.Services, c.ID)
	return ownRecords(ownWorkOf(balai, c, steps), services), cmp.Or(stepsErr, err)
}

// Group returns the row of the case in a breakdown other than ByAge. Nobody here reads a case that was handed over,
// so its confidential category is not named.
func (f *CaseFacts) Group(breakdown string) string {
	group := f.groups[slices.Index(Breakdowns, breakdown)]
	if f.Case.State == casework.HandedOver {
		return groupFor(casework.Actor{}, breakdown, group)
	}
	return group
}

// Counts reports whether a form is this balai's finished work.
func (f *CaseFacts) Counts(s forms.Sheet) bool { return f.own.finished(s) }
