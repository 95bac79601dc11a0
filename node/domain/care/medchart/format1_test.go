package medchart_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

func january(day, hour int) time.Time {
	return time.Date(2027, 1, day, hour, 0, 0, 0, time.FixedZone("WIB", 7*3600))
}

// oldStep is a row as release 0.5 wrote it at noon.
func oldStep(line string, number uint64, day int, clock string, edits ...func(*care.Medicine)) medchart.Step {
	m := care.Medicine{Line: care.ID(line), Step: number}
	m.Prescription = care.Prescription{Name: "Fenitoin", Dose: "1 tablet", Times: []string{clock}, Prescriber: "dokter", From: "2027-01-01"}
	for _, edit := range edits {
		edit(&m)
	}
	m.Prescription = m.Encoded()
	return medchart.Step{ID: care.ID(fmt.Sprint(line, number, day)), Written: january(day, 12), Data: m}
}

func TestRowsOfEarlierReleasesKeepTheirMeaning(t *testing.T) {
	stopped := func(m *care.Medicine) { m.Stopped = "ruam" }
	first := oldStep("a", 1, 1, "07:00")
	for name, tt := range map[string]struct {
		steps []medchart.Step
		open  string // at the upgrade, on the 20th at 07:00
	}{
		"no earlier dose is open":  {[]medchart.Step{first}, "20 07:00 []"},
		"nor an earlier rare one":  {[]medchart.Step{oldStep("a", 1, 1, "07:00", func(m *care.Medicine) { m.EveryDays = 7 })}, ""},
		"what was asked for stays": {[]medchart.Step{oldStep("a", 1, 1, "22:00")}, "19 22:00 []"},
		"a change":                 {[]medchart.Step{first, oldStep("a", 2, 5, "08:00")}, "20 08:00 []"},
		"a last day":               {[]medchart.Step{oldStep("a", 1, 1, "07:00", func(m *care.Medicine) { m.Until = "2027-01-19" })}, ""},
		"a stop":                   {[]medchart.Step{first, oldStep("a", 2, 5, "07:00", stopped)}, ""},
		"a stop that came late":    {[]medchart.Step{first, oldStep("a", 2, 5, "07:00", stopped), oldStep("a", 2, 6, "07:00")}, ""},
		"begun again":              {[]medchart.Step{first, oldStep("a", 2, 5, "07:00", stopped), oldStep("a", 3, 6, "07:00")}, "20 07:00 []"},
		"another was stopped":      {[]medchart.Step{first, oldStep("b", 1, 2, "12:00"), oldStep("b", 2, 5, "12:00", stopped)}, "20 07:00 []"},
		"an uneven dose":           {[]medchart.Step{first, oldStep("b", 1, 2, "12:00")}, "20 07:00 []"},
		"listed twice":             {[]medchart.Step{first, oldStep("b", 1, 2, "07:00")}, "20 07:00 [duplicate], 20 07:00 [duplicate]"},
		"a later first day": {
			[]medchart.Step{first, oldStep("a", 2, 18, "07:00", func(m *care.Medicine) { m.From = "2027-01-25" })}, "20 07:00 [unreconciled]",
		},
	} {
		now := january(20, 7)
		var open []string
		for _, d := range medchart.New(medchart.History{UTCOffset: 7 * 60, Upgraded: now, Steps: tt.steps}).Open(now) {
			open = append(open, fmt.Sprint(d.At().Format("2 15:04 "), d.Slot(now).Holds))
		}
		if got := strings.Join(open, ", "); got != tt.open {
			t.Errorf("%s: open are %q, want %q", name, got, tt.open)
		}
	}
}

func TestAFarEndOfAnEarlierReleaseIsNoEnd(t *testing.T) {
	now := january(20, 7)
	step := oldStep("a", 1, 2, "07:00", func(m *care.Medicine) { m.Until = "9999-12-31" })
	status := medchart.New(medchart.History{UTCOffset: 7 * 60, Upgraded: now, Steps: []medchart.Step{step}}).Status(now)
	if _, err := json.Marshal(status); err != nil || !status.Lines[0].Orders[0].EndsAt.IsZero() || !status.Lines[0].Next.Offered {
		t.Errorf("%+v: %v", status, err)
	}
}
