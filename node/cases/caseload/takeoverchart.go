package caseload

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// A round is one row for all doses of one author and day, so both histories may have appended to the same row.
// Each saved dose therefore comes as a round of its own, and is judged with the other entries about the same dose.

type savedDose = savedRow[roundRecord]

// A doseSlot is one dose of one medicine. An entry with a higher step corrects the earlier ones of its slot.
type doseSlot struct {
	medicine care.ID
	day      domain.Day
	time     string
	extra    bool
}

func slotOf(day domain.Day, d care.Dose) doseSlot { return doseSlot{d.Medicine, day, d.Time, d.Extra} }

func doseOf(s savedDose) care.Dose { return s.row.Data.Doses[0] }

func (t *takeOver) takeDoses() error {
	saved, err := savedRows(t, care.RoundsTable)
	if err != nil {
		return err
	}
	orders, err := care.RecordsOf(t.tx, care.MedicinesTable, t.c.ID)
	if err != nil {
		return err
	}
	bySlot := map[doseSlot][]savedDose{}
	var slots []doseSlot
	for _, s := range saved {
		slot := slotOf(s.row.Data.Day, doseOf(s))
		if bySlot[slot] == nil {
			slots = append(slots, slot)
		}
		bySlot[slot] = append(bySlot[slot], s)
	}
	var rounds []roundRecord
	for _, slot := range slots {
		round, isTaken, err := t.chooseDose(slot, bySlot[slot], orders)
		if err != nil {
			return err
		}
		if isTaken {
			rounds = withRound(rounds, round)
		}
	}
	return t.mergeRounds(rounds)
}

// chooseDose returns the saved entry that counts for a slot, if it only adds to the chart. The entries that it
// corrects were errors, and are settled with it.
func (t *takeOver) chooseDose(
	slot doseSlot, saved []savedDose, orders []care.Record[care.Medicine],
) (_ roundRecord, isTaken bool, _ error) {
	here, err := t.ownEntries(slot)
	if err != nil {
		return roundRecord{}, false, err
	}
	slices.SortStableFunc(saved, func(a, b savedDose) int { return cmp.Compare(doseOf(a).Step, doseOf(b).Step) })
	last := saved[len(saved)-1]
	dose := doseOf(last)
	isHere := slices.ContainsFunc(here, func(d care.Dose) bool {
		return d.At.Equal(dose.At) && d.Outcome == dose.Outcome && d.What == dose.What && d.Remark == dose.Remark
	})
	if !isHere {
		var newest care.Dose
		if len(here) > 0 {
			newest = slices.MaxFunc(here, func(a, b care.Dose) int { return cmp.Compare(a.Step, b.Step) })
		}
		areRivals := newest.Step >= doseOf(saved[0]).Step // each was written without knowledge of the other
		correctsGivenDose := !areRivals && newest.Outcome == care.DoseTaken
		if dose.Outcome == care.DoseSlip || correctsGivenDose || !isOrdered(dose, t.work.Entries[last.entry].Confidentiality, orders) {
			return roundRecord{}, false, nil
		}
		if areRivals { // with the same step neither corrects the other, and the chart shows both
			dose.Step = newest.Step
		}
	}
	for _, s := range saved {
		t.settle(s.entry)
	}
	last.row.Data.Doses = []care.Dose{dose}
	return last.row, !isHere, nil
}

// ownEntries returns what this balai has written about a slot.
func (t *takeOver) ownEntries(slot doseSlot) (entries []care.Dose, _ error) {
	rounds, err := care.RoundsTable.WithPrefix(t.tx, t.c.ID, care.RoundPrefix(slot.day))
	for _, round := range rounds {
		for _, d := range round.Data.Doses {
			if round.Balai == t.cfg.Balai && slotOf(round.Data.Day, d) == slot {
				entries = append(entries, d)
			}
		}
	}
	return entries, err
}

// isOrdered reports whether the chart here has the medicine of a dose, under the same name and as confidential. A dose
// has no group of its own: the chart shows it to whoever sees its order.
func isOrdered(d care.Dose, group domain.ConfidentialityGroup, orders []care.Record[care.Medicine]) bool {
	isNamed, isProtected := false, group == ""
	for _, order := range orders {
		if order.Data.Line != d.Medicine {
			continue
		}
		isNamed = isNamed || strings.HasPrefix(d.What, order.Data.Name+", ")
		isProtected = isProtected || order.Data.Confidentiality == group
	}
	return isNamed && isProtected
}

// withRound adds the doses of one to the round in the list that has its id, or else appends it.
func withRound(list []roundRecord, one roundRecord) []roundRecord {
	i := slices.IndexFunc(list, func(r roundRecord) bool { return r.ID == one.ID })
	if i < 0 {
		return append(list, one)
	}
	list[i].Data.Doses = append(list[i].Data.Doses, one.Data.Doses...)
	return list
}

func (t *takeOver) mergeRounds(rounds []roundRecord) error {
	for _, round := range rounds {
		isIDTaken, err := t.hasRow(table.Rounds, string(round.ID))
		if err != nil {
			return err
		}
		if isIDTaken {
			prefix := care.RoundPrefix(round.Data.Day)
			round.ID, round.Version = care.ID(prefix+t.cfg.NewID()[len(prefix):]), 1
		}
		if err := mergeRecord(t, care.RoundsTable, round); err != nil {
			return err
		}
		t.chartChanged = true
	}
	return nil
}

// takeAllergies merges the saved lists, and then lists again whatever they have struck out. In that case they stay
// unsettled, so that somebody decides whether the allergy is really gone.
func (t *takeOver) takeAllergies() error {
	saved, err := savedRows(t, care.AllergiesTable)
	if err != nil {
		return err
	}
	if len(saved) == 0 {
		return nil
	}
	before, err := t.personAllergies()
	if err != nil {
		return err
	}
	isMention := func(id care.ID) bool {
		return slices.ContainsFunc(before.Unlisted, func(m AllergyMention) bool { return m.ID == id })
	}
	strikesOutMention := false
	var lists []allergyRecord
	for _, s := range saved {
		list := s.row
		strikesOutMention = strikesOutMention || slices.ContainsFunc(list.Data.Replaces, isMention)
		list.Case, list.Data.Replaces = t.c.ID, slices.DeleteFunc(list.Data.Replaces, isMention)
		if err := mergeRecord(t, care.AllergiesTable, list); err != nil {
			return err
		}
		lists = append(lists, list)
	}
	after, err := t.personAllergies()
	if err != nil {
		return err
	}
	var theirs PersonAllergies
	theirs.mergeLists(t.c, lists)
	struckOut := allergiesMissing(before, after)
	if !strikesOutMention && struckOut == "" {
		for _, s := range saved {
			t.settle(s.entry)
		}
	}
	t.chartChanged = t.chartChanged || !slices.Equal(before.Current, after.Current)
	// A list here can also end a saved one: a first list ends all that have a lower step.
	return t.listAllergiesAgain(care.MergeAllergies(struckOut, allergiesMissing(theirs, after)), before, after, t.transfer)
}

func (t *takeOver) personAllergies() (PersonAllergies, error) {
	file, err := personFileOf(t.tx, t.c)
	if err != nil {
		return PersonAllergies{}, err
	}
	return file.allergies()
}

// allergiesMissing returns the items of one list that another lacks.
func allergiesMissing(of, in PersonAllergies) (missing string) {
	for _, item := range care.AllergyItems(of.List.Data.To) {
		if !in.List.Data.Covers(item) {
			missing = care.MergeAllergies(missing, item)
		}
	}
	return missing
}
