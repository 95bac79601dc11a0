package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// CaseFacts give the case list the report's definitions, so that both count alike.
type CaseFacts struct {
	Case     domain.Case
	Person   domain.Person
	CountsAs domain.PersonID // the same in all cases of one person
	Related  []domain.CaseID // the other cases of the person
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
	// WasHandedOver is true if the stay ended because another balai of the federation took the case.
	WasHandedOver bool
}

// caseFactTables are the kinds of record that FactsOf reads.
var caseFactTables = map[table.Name]bool{table.Services: true, table.Stays: true, table.Provisions: true}

// FactsOf reads one case. It checks no permission.
func FactsOf(tx domain.Tx, c domain.Case, balai domain.BalaiCode, zone *time.Location) (*CaseFacts, error) {
	k := marker{caseFacts: &caseFacts{c: c}, zone: zone}
	if err := k.readHistory(tx, balai); err != nil {
		return nil, err
	}
	f := &CaseFacts{Case: c, Person: k.p, CountsAs: k.one, Related: k.others, groups: k.groups(""), own: k.own}
	f.HasNIK, f.InError = firstNIK(k.p).Value != "", isInError(c)
	came, err := cameHere(tx, c, balai)
	if err = cmp.Or(err, k.readCare(tx, caseFactTables)); err != nil || !came {
		return f, err
	}
	f.Services, f.Devices = k.care.services, k.care.deliveries()
	if f.Stays, err = k.ownStays(tx); err != nil {
		return nil, err
	}
	for _, stay := range k.care.stays {
		if stay.Data.Until == "" && c.State != domain.HandedOver && c.Died == "" {
			f.House = stay.Data.House
		}
	}
	return f, nil
}

// ownStays joins overlapping cases of one person as the report does: the stay is that of the case that lasts longest.
func (k *marker) ownStays(tx domain.Tx) (stays []BeneficiaryStay, err error) {
	cases := []domain.Case{k.c}
	if len(k.others) > 0 {
		if cases, err = k.c.OwnCases(tx); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(cases, func(a, b domain.Case) int { return cmp.Compare(a.ID, b.ID) })
	var all []presence
	for _, c := range cases {
		spans, err := k.spansIn(tx, c)
		if err != nil {
			return nil, err
		}
		for _, s := range spans {
			all = append(all, presence{digest: &digest{id: c.ID}, span: s})
		}
	}
	for _, one := range union(all) {
		if one.id == k.c.ID {
			isHandover := func(s domain.HistoryEntry) bool { return s.What == domain.WentAway && s.At.Equal(one.out) }
			stays = append(stays, BeneficiaryStay{one.in, one.out, one.why, slices.ContainsFunc(k.steps, isHandover)})
		}
	}
	return stays, nil
}

func (k *marker) spansIn(tx domain.Tx, c domain.Case) ([]span, error) {
	if c.ID == k.c.ID {
		return k.spans, nil
	}
	if came, err := cameHere(tx, c, k.own.balai); err != nil || !came {
		return nil, err
	}
	other := marker{caseFacts: &caseFacts{c: c}, zone: k.zone}
	err := other.readHistory(tx, k.own.balai)
	return other.spans, err
}

// OwnServices returns CaseFacts.Services. Unlike FactsOf, it reads no other case of the person.
func OwnServices(tx domain.Tx, c domain.Case, balai domain.BalaiCode) ([]care.Record[care.Service], error) {
	if came, err := cameHere(tx, c, balai); err != nil || !came {
		return nil, err
	}
	steps, stepsErr := readSteps(tx, c.ID)
	services, err := care.RecordsOf(tx, care.ServicesTable, c.ID)
	return ownRecords(ownWorkOf(balai, c, steps), services), cmp.Or(stepsErr, err)
}

// Group returns the row of the case in a breakdown other than ByAge. Nobody here reads a case that was handed over,
// so its confidential category is not named.
func (f *CaseFacts) Group(breakdown string) string {
	group := f.groups[slices.Index(Breakdowns, breakdown)]
	if f.Case.State == domain.HandedOver {
		return groupFor(domain.Actor{}, breakdown, group)
	}
	return group
}

// Counts reports whether a form is this balai's finished work.
func (f *CaseFacts) Counts(s forms.FormInstance) bool { return f.own.finished(s) }
