package shiftui

import (
	"slices"

	"serasi/node/care/shift"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/ui"
)

// outcome is the answer to the tap that led to this page, as the arguments of ui.RosterOutcome. Other rows have none.
func (v *pageRequest) outcome(r shift.Resident, refused refusal) (kind, sentence string, details []string) {
	was := func(result doseparts.TapResult) bool { return v.Query(string(result)) == string(r.Person.Case) }
	switch {
	case refused.title != "":
		return ui.Urgent, refused.title, []string{refused.text}
	case was(doseparts.Refused):
		return ui.Urgent, v.unsavedTitle(), nil
	case was(doseparts.Undone):
		return ui.Wait, v.T("house.undone"), nil
	case was(doseparts.Disputed):
		return ui.Wait, v.T("handoff.note.done"), nil
	case was(doseparts.Recorded) && r.Medicines != nil:
		return v.recordedOutcome(r.Medicines)
	}
	return "", "", nil
}

func (v *pageRequest) unsavedTitle() string {
	return i18n.Sentences(v.T("house.give.unsaved"), v.WordsIf(v.paperDay() == "", "house.give.hold"))
}

// recordedOutcome repeats the user's latest entry from the chart: she presses first, and then needs to see what to give.
func (v *pageRequest) recordedOutcome(m *shift.ResidentMedicines) (kind, sentence string, details []string) {
	own := slices.DeleteFunc(v.recentEntries(m), func(d care.WrittenDose) bool { return d.By != v.By.User })
	if len(own) == 0 {
		return "", "", nil
	}
	written := slices.MaxFunc(own, func(a, b care.WrittenDose) int { return a.At.Compare(b.At) }).At
	own = slices.DeleteFunc(own, func(d care.WrittenDose) bool { return !d.At.Equal(written) })
	allTaken := !slices.ContainsFunc(own, func(d care.WrittenDose) bool { return d.Outcome != care.DoseTaken })
	for _, d := range own {
		if allTaken {
			details = append(details, d.What)
		} else {
			details = append(details, i18n.Dotted(d.What, v.Code("dose.state", d.Outcome)))
		}
	}
	if allTaken {
		return ui.Good, v.T("house.recorded.given", "time", v.HourAndMinute(written)), details
	}
	return ui.Wait, v.T("house.recorded.some"), details
}

// recentEntries are those of the last hour, also of doses that belong to no round.
func (v *pageRequest) recentEntries(m *shift.ResidentMedicines) (entries []care.WrittenDose) {
	for _, round := range m.Rounds {
		for _, d := range round.Doses {
			if d.Written != nil {
				entries = append(entries, *d.Written)
			}
		}
	}
	for _, line := range m.Status.Lines {
		last := line.Last.Given
		isLast := func(d care.WrittenDose) bool { return d.At.Equal(last.At) && d.What == last.What }
		if last != nil && !slices.ContainsFunc(entries, isLast) {
			entries = append(entries, *last)
		}
	}
	since := v.Now().Add(-takeBackWithin)
	return slices.DeleteFunc(entries, func(d care.WrittenDose) bool { return d.At.Before(since) })
}
