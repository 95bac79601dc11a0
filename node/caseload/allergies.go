package caseload

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// ofAllergyCheck is stored in the audit trail of a confidential case whose allergies name a medicine that somebody
// has entered in another case.
const ofAllergyCheck = "allergy check"

type allergyRecord = care.Record[care.Allergies]

// allergyList is the one list of a person, as a record of the case from which it is seen. It has no ID if nobody has asked.
type allergyList struct {
	allergyRecord
	inherited []care.ID // the records of other cases that it includes
}

// currentAllergies returns the newest list of each case, unless another of these cases has replaced it.
func (p personFile) currentAllergies(cases []casework.Case) (current []allergyRecord, _ error) {
	var replaced []care.ID
	for _, c := range cases {
		all, err := records[care.Allergies](p.Rows, table.Allergies, c.ID)
		if err != nil {
			return nil, err
		}
		for _, r := range all {
			replaced = append(replaced, r.Data.Replaces...)
		}
		if latest := care.LatestAllergies(all); latest != nil {
			current = append(current, *latest)
		}
	}
	return slices.DeleteFunc(current, func(r allergyRecord) bool { return slices.Contains(replaced, r.ID) }), nil
}

// allergies merges the lists of the known cases. Its step is the sum of theirs, so that nobody writes over an allergy
// that they have not seen. A list has a higher step than any that it replaces.
func (p personFile) allergies() (list allergyList, _ error) {
	current, err := p.currentAllergies(p.Known())
	var merged care.Allergies
	for _, r := range current {
		merged.To = care.MergeAllergies(merged.To, r.Data.To)
		merged.Step += r.Data.Step
		if !r.Written.Before(list.Written) {
			list.allergyRecord = r
		}
		if r.Case != p.own().ID {
			list.inherited = append(list.inherited, r.ID)
		}
	}
	list.Data = merged
	if len(list.inherited) > 0 {
		list.ID = care.ID(signID("allergies", p.own().Handle, list.inherited, merged.Step))
		list.Case, list.By, list.Handoff = p.own().ID, "", ""
	}
	return list, err
}

// shown returns the list without what would give away a closed group, or nil.
func (l allergyList) shown(closed func(casework.Secrecy) bool) *allergyRecord {
	if l.ID == "" {
		return nil
	}
	return care.LatestAllergies(care.AllergiesWithout([]allergyRecord{l.allergyRecord}, closed))
}

// An allergyCheck holds medicines against the allergies in all cases of a person.
type allergyCheck struct {
	known  allergyList
	hidden []allergyRecord // never to be shown
}

func allergyCheckOf(tx casework.Tx, c casework.Case) (check allergyCheck, _ error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return check, err
	}
	var hidden []casework.Case
	for _, other := range p.Hidden() {
		hidden = append(hidden, other.Case)
	}
	check.hidden, err = p.currentAllergies(hidden)
	if err != nil {
		return check, err
	}
	check.known, err = p.allergies()
	return check, err
}

// hiddenCasesAgainst returns the confidential cases whose allergies name a medicine.
func (a allergyCheck) hiddenCasesAgainst(medicine string) (ids []casework.CaseID) {
	for _, r := range a.hidden {
		if r.Data.Name(medicine) {
			ids = append(ids, r.Case)
		}
	}
	return ids
}

// stops reports whether m must wait for its prescriber.
func (a allergyCheck) stops(m care.Medicine) bool {
	return !m.DespiteAllergy && (a.known.Data.Name(m.Name) || len(a.hiddenCasesAgainst(m.Name)) > 0)
}

// recordAllergyChecks has its own transaction, because a refusal has undone that of the prescription.
func (cs *Cases) recordAllergyChecks(ctx context.Context, by casework.Actor, ids []casework.CaseID) error {
	var lines []casework.Line
	for _, id := range ids {
		line := by.Did(casework.ReadCase, ofAllergyCheck)
		line.Case = id
		lines = append(lines, line)
	}
	return cs.cfg.RecordApart(context.WithoutCancel(ctx), lines...)
}

// SetAllergies writes what the person does not bear; "" says that there is nothing. step is what the
// caller saw, 0 if nobody had asked. It replaces the list in all cases that the caller saw it from.
// The errors are those of Change.
func (ms Medicines) SetAllergies(
	ctx context.Context, by casework.Actor, id casework.CaseID, step uint64, to string,
) (r care.Record[care.Allergies], err error) {
	next := care.Allergies{To: strings.TrimSpace(to), Step: step + 1}
	err = ms.keep(ctx, by, ofMedicines, id, ms.cs.cfg.Today(), func(f *caseTx, _ care.Medication) error {
		check, err := allergyCheckOf(f.tx, f.c)
		if err := cmp.Or(err, casework.Faulty(next.Check()...)); err != nil {
			return err
		}
		r = check.known.allergyRecord
		if r.ID != "" && r.Data.To == next.To && len(check.known.inherited) == 0 {
			return nil
		}
		if step != r.Data.Step {
			return casework.Stale(r.Data, next)
		}
		r = newRecord(f, next)
		row := r
		row.Data.Replaces = check.known.inherited
		return saveRecord(f, table.Allergies, row)
	})
	return stored.UnlessFailed(r, err)
}
