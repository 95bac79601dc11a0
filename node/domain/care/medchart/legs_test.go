package medchart_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// A correctedChart has one medicine whose times lie around midnight, and a correction of the zone near the end of January.
type correctedChart struct {
	history medchart.History
	at      time.Time
}

func newCorrectedChart(from, to int, at time.Time) correctedChart {
	begins := time.Date(2027, 1, 31, 12, 0, 0, 0, time.FixedZone("", from*3600))
	p := care.Prescription{Name: "Metformin", Dose: "1", From: "2027-01-31", StartsAt: begins, Times: []string{"00:30", "05:00", "20:30"}}
	order := medchart.Step{ID: "a", Case: "c", Balai: "TMG", Written: begins}
	order.Data = care.Medicine{Prescription: p, Line: "a", Step: 1, Format: care.MedicineFormat}
	return correctedChart{at: at, history: medchart.History{
		Case: "c", Here: "TMG", Origin: "TMG", UTCOffset: from * 60, Steps: []medchart.Step{order},
		ZoneCorrections: []medchart.ZoneCorrection{{At: at, Balai: "TMG", UTCOffset: to * 60}},
	}}
}

func (c *correctedChart) give(slot care.Slot, at time.Time) {
	dose := care.Dose{Medicine: "a", What: "Metformin, 1", Time: slot.Time, Outcome: care.DoseTaken, Step: 1, At: at, GivenAt: at.UTC()}
	c.history.Entries = append(c.history.Entries, medchart.Entry{Day: slot.Day, WrittenDose: care.WrittenDose{Dose: dose, Balai: "TMG"}})
}

func (c *correctedChart) slots(now time.Time) []care.Slot {
	return medchart.New(c.history).Slots("2027-01-31", "2027-02-01", now)
}

func (c *correctedChart) uncorrected() []care.Slot {
	h := c.history
	h.ZoneCorrections = nil
	return medchart.New(h).Slots("2027-01-31", "2027-02-01", c.at)
}

func eachCorrection(check func(from, to int, at time.Time)) {
	first := time.Date(2027, 1, 31, 9, 10, 0, 0, time.UTC)
	for _, hours := range [][2]int{{7, 8}, {7, 9}, {8, 7}, {9, 7}} {
		for at := first; at.Before(first.Add(15 * time.Hour)); at = at.Add(30 * time.Minute) {
			check(hours[0], hours[1], at)
		}
	}
}

func TestAZoneCorrectionChangesNoDoseThatWasDueOrGiven(t *testing.T) {
	const never = 99 * time.Hour
	eachCorrection(func(from, to int, at time.Time) {
		for _, delay := range []time.Duration{-150 * time.Minute, -50 * time.Minute, 0, 100 * time.Minute, never} {
			c := newCorrectedChart(from, to, at)
			for _, slot := range c.uncorrected() {
				if given := slot.At.Add(delay); slot.State != care.DoseBefore && given.Before(at) {
					c.give(slot, given)
				}
			}
			after := c.slots(at)
			for _, was := range c.uncorrected() {
				is := after[slices.IndexFunc(after, func(s care.Slot) bool { return s.Day == was.Day && s.Time == was.Time })]
				status := func(s care.Slot) string { return fmt.Sprint(s.State, s.Flags, s.Open, s.Offered) }
				hasMoved := was.At.Before(at.Add(care.DoseLeeway)) && !is.At.Equal(was.At)
				if status(is) != status(was) || hasMoved {
					t.Fatalf("UTC+%d to +%d at %v, given %v late:\n%+v\nbecame\n%+v", from, to, at, delay, was, is)
				}
			}
		}
	})
}

func TestAfterAZoneCorrectionEachDoseIsOfferedOnce(t *testing.T) {
	eachCorrection(func(from, to int, at time.Time) {
		c := newCorrectedChart(from, to, at)
		var given []string
		var last time.Time
		for now := at.Add(-15 * time.Hour); now.Before(at.Add(30 * time.Hour)); now = now.Add(20 * time.Minute) {
			slots := c.slots(now)
			if i := slices.IndexFunc(slots, func(s care.Slot) bool { return s.Offered }); i >= 0 {
				c.give(slots[i], now)
				given, last = append(given, slots[i].Time), slots[i].At
			}
		}
		if fmt.Sprint(given) != "[20:30 00:30 05:00 20:30]" || last.In(time.FixedZone("", to*3600)).Format("15:04") != "20:30" {
			t.Fatalf("UTC+%d to +%d at %v: offered %v, the last at %v", from, to, at, given, last)
		}
	})
}

func TestACorrectionAtAnotherBalaiMovesNoDose(t *testing.T) {
	c := newCorrectedChart(7, 9, time.Date(2027, 1, 31, 9, 0, 0, 0, time.UTC))
	c.history.ZoneCorrections[0].Balai = "GWA"
	if !slices.EqualFunc(c.slots(c.at), c.uncorrected(), func(a, b care.Slot) bool { return a.At.Equal(b.At) }) {
		t.Errorf("got %+v", c.slots(c.at))
	}
}
