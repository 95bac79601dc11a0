package careui

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/ui"
)

// After a transfer, the form of a return also compares the travel sheet with the chart.
const (
	fieldSheetState = "lembar"
	fieldZone       = "zona"

	answerSame  = "yes"
	answerOther = "no"
)

func sameField(line care.ID) string { return "sama-" + string(line) }

func (m medicineDay) isBrought(line care.ID) bool { return slices.Contains(m.Brought, line) }

// sheetZones are the zones in which the escort may have written a time. There are none unless they differ.
func (v *pageRequest) sheetZones(m medicineDay) []ui.Option {
	there := v.otherZone(v.Nameplate(m.CameFrom))
	if there == nil {
		return nil
	}
	return []ui.Option{{Value: there.String(), Label: there.String()}, {Value: v.Zone.String(), Label: v.Zone.String()}}
}

// inChosenZone gives a typed time the zone that the form names. It guesses none, because that could shift a dose by two hours.
func (v *pageRequest) inChosenZone(f *ui.Form, m medicineDay, typed time.Time) (time.Time, error) {
	there := v.otherZone(v.Nameplate(m.CameFrom))
	switch zone := f.Value(fieldZone); {
	case typed.IsZero() || there == nil || zone == v.Zone.String():
		return typed, nil
	case zone != there.String():
		return typed, domain.JoinFieldErrors(domain.FieldError{Field: fieldZone, Words: "is missing"})
	}
	return time.Date(typed.Year(), typed.Month(), typed.Day(), typed.Hour(), typed.Minute(), 0, 0, there), nil
}

func readMatching(f *ui.Form, m medicineDay) (matching []care.ID, faults domain.Checker) {
	for _, line := range m.Brought {
		switch f.Value(sameField(line)) {
		case answerSame:
			matching = append(matching, line)
		case answerOther:
		default:
			faults.Addf(sameField(line), "is missing")
		}
	}
	return matching, faults
}

// compareAgain keeps the doses that were typed, and asks anew about the medicines.
func (v *pageRequest) compareAgain(f *ui.Form, m medicineDay) error {
	for _, line := range m.Brought {
		f.Values.Del(sameField(line))
	}
	f.Values.Del("changed")
	f.Words = v.T("arrival.stale")
	return v.showReturn(f)
}
