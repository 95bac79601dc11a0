package report

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A household is whom a case is for, at the end of a month and of the later ones.
type household struct {
	from    monthNumber
	unit    string
	members int
}

// households returns each change of whom the case is for. Of a case for one person there is none.
func (k *marker) households() (changes []household) {
	months := []monthNumber{k.first}
	for _, r := range k.care.members {
		months = append(months, max(monthOfDay(r.Data.Since), k.first), max(monthOfDay(r.Data.Until), k.first))
	}
	slices.Sort(months)
	was := household{unit: care.ForPerson}
	for _, month := range slices.Compact(months) {
		lastDay := domain.DayOf(time.Date(0, time.Month(month+2), 0, 0, 0, 0, 0, time.UTC))
		if unit, members := care.HouseholdOn(lastDay, k.c.PPKS, k.care.members); unit != was.unit || members != was.members {
			was = household{month, unit, members}
			changes = append(changes, was)
		}
	}
	return changes
}

func (s *servedPerson) householdIn(month monthNumber) household {
	for _, h := range slices.Backward(s.households) {
		if h.from <= month {
			return h
		}
	}
	return household{unit: care.ForPerson}
}

// household counts a case that is served at the end of the month, if it is for more than one person.
func (t tallies) household(id domain.CaseID, h household) {
	switch h.unit {
	case care.ForFamily:
		t.add("close.families", id)
	case care.ForCommunity:
		t.add("close.communities", id)
	}
	if h.members > 0 {
		t.weigh(householdMembers, id, float64(h.members))
		t.of(householdMembers).value += float64(h.members)
	}
}

const householdMembers = "close.members"

// onceForEachMember makes the list behind householdMembers as long as its figure. It is stored with a value for each case.
func (l list) onceForEachMember() (members list) {
	for i, n := range l.values {
		members.cases = append(members.cases, slices.Repeat(l.cases[i:i+1], int(n))...)
	}
	return members
}
