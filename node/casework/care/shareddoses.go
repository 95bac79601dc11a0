package care

import (
	"slices"
	"time"

	"serasi/node/casework"
)

// CountDosesOf makes the doses from another case of the person count for the medicines of the same name in m.
func (m *Medication) CountDosesOf(other Medication) {
	names := map[ID]string{}
	for _, line := range other.Lines {
		names[line.Now().Data.Line] = line.Now().Data.Name
	}
	for _, round := range other.Rounds {
		var doses []Dose
		for _, d := range round.Data.Doses {
			own, found := m.lineFor(names[d.Medicine], round.Data.Day, d.Time)
			if found {
				d.Medicine, d.Remark = own.Line, ""
				doses = append(doses, d)
			}
		}
		round.Data.Doses = doses
		m.Rounds = append(m.Rounds, round)
	}
}

// lineFor finds a medicine that is due on a day by its name. Of several it prefers the one with that time.
func (m Medication) lineFor(name string, day casework.Day, clock string) (best Medicine, found bool) {
	for _, line := range m.Lines {
		own := line.On(day, m.Zone)
		if SameMedicine(own.Name, name) && own.DueOn(day) && (!found || slices.Contains(own.Times, clock)) {
			best, found = own, true
		}
	}
	return best, found
}

// isAskedElsewhere reports whether another case of the person asks for a dose, so that this one need not.
func (m Medication) isAskedElsewhere(name string, day casework.Day, clock string, now time.Time) bool {
	asks := func(s Slot) bool { return s.Time == clock && s.IsOpen() }
	for _, row := range (Medication{Lines: m.AskedElsewhere, Zone: m.Zone}).Chart(day, now) {
		if SameMedicine(row.Medicine.Name, name) && slices.ContainsFunc(row.Slots, asks) {
			return true
		}
	}
	return false
}

// LastChange is when the list of medicines was last written.
func (m Medication) LastChange() (last time.Time) {
	for _, line := range m.Lines {
		if at := line.Now().Written; at.After(last) {
			last = at
		}
	}
	return last
}
