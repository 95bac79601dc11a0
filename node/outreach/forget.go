package outreach

import (
	"errors"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Forget removes from all lists what they say of the people of cases that are being erased. A line
// that only bears the same name loses its words and stays: it may be a namesake who waits.
func Forget(tx casework.Tx, cases []casework.CaseID) error {
	names, err := namesIn(tx, cases)
	if err != nil {
		return err
	}
	erased := func(id casework.CaseID) bool { return slices.Contains(cases, id) }
	trips, err := casework.RowsOf[tripRow](tx, table.Trips, casework.NodeOwner)
	for _, t := range trips {
		err = errors.Join(err, t.dropNames(tx, func(p *personRow) bool {
			if !erased(p.Case) && !slices.ContainsFunc(p.Earlier, erased) {
				return p.Name != "" && names[plainName(p.Name)]
			}
			p.Initials, p.SharedFacts = erasedInitials, erasedFacts
			p.Case, p.Earlier = "", nil
			return true
		}))
	}
	return err
}

// What remains of the line of an erased case.
var (
	erasedInitials = casework.Person{}.Initials()
	erasedFacts    = SharedFacts{Need: "other"}
)

func looksErased(initials string, facts SharedFacts) bool {
	return initials == erasedInitials && facts == erasedFacts
}

func plainName(name string) string { return strings.ToLower(casework.Visible(name)) }

func namesIn(tx casework.Tx, cases []casework.CaseID) (map[string]bool, error) {
	names := map[string]bool{}
	for _, id := range cases {
		people, err := casework.RowsOf[casework.Person](tx, table.Persons, id)
		if err != nil {
			return nil, err
		}
		for _, p := range people {
			for _, name := range casework.EntryOf(casework.Case{}, p).Names {
				names[plainName(name)] = true
			}
		}
	}
	return names, nil
}

// dropNames deletes name, note and whereabouts of the lines that pick accepts. It may change them further.
func (t tripRow) dropNames(tx casework.Tx, pick func(*personRow) bool) error {
	people, err := t.people(tx)
	for _, p := range people {
		if pick(&p) {
			p.strip()
			err = errors.Join(err, tx.Put(table.TripPeople, t.Key, p.Number, p))
		}
	}
	return err
}
