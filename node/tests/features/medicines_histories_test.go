package features_test

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart/chartcheck"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var histories = flag.Uint64("histories", 6, "how many random histories to send through REST")

// A player sends the events of a history to a node.
type player struct {
	resident
	history chartcheck.History
	lines   []care.ID
	stay    care.Record[care.Stay]
}

func TestTheRulesHoldThroughREST(t *testing.T) {
	long.Test(t)
	for seed := range *histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withResident(t, func(r resident) {
				h, moments := chartcheck.Draw(seed, chartcheck.Plan{Begin: chartcheck.MinuteOf(jan(2, 5, 31)), Days: 14, OneNode: true})
				p := player{resident: r, history: h, stay: care.Record[care.Stay]{Version: 1}}
				events := h.Events
				for _, now := range moments {
					for ; len(events) > 0 && events[0].Written <= now; events = events[1:] {
						p.play(events[0])
					}
					p.check(now)
				}
			})
		})
	}
}

func dayOf(clock chartcheck.Minute) domain.Day { return domain.DayOf(clock.Time()) }
func clockOf(m chartcheck.Minute) string       { return (m + chartcheck.Day).Time().Format("15:04") }

func (p *player) play(e chartcheck.Event) {
	p.clock(e.Written.Time())
	p.send(e)
}

func (p *player) send(e chartcheck.Event) {
	alongside, day := []care.ID{}, dayOf(e.At+p.history.Offset)
	for _, line := range e.Alongside {
		alongside = append(alongside, p.lines[line])
	}
	switch e.Kind {
	case chartcheck.Order:
		p.order(e, alongside)
	case chartcheck.Confirmation:
		p.step(p.lines[e.Line], "/confirm", object{"despiteAllergy": true, "alongside": alongside, "basis": p.chart("").Basis})
	case chartcheck.Stop:
		p.step(p.lines[e.Line], "/stop", medicines.MedicineStop{Why: "dokter", At: e.At.Time(), OthersGoOn: len(alongside) > 0})
	case chartcheck.Entry:
		dose := medicines.NewDose{
			Medicine: p.lines[e.Line], Day: dayOf(e.Clock), Time: clockOf(e.Clock), Extra: e.Extra,
			Outcome: string(e.Outcome), Remark: strconv.Itoa(e.ID), GivenAt: e.At.Time(), Corrects: uint64(e.Step - 1),
		}
		p.write(dose)
		p.write(dose)
	case chartcheck.Leave:
		kind := map[bool]string{true: "izin", false: "rumah sakit"}[e.Outing]
		p.post("/stays/away", nodetest.At{Version: p.stay.Version, Body: object{"kind": kind, "from": day, "at": e.At.Time()}}, &p.stay)
	case chartcheck.Return:
		p.post("/stays/back", nodetest.At{Version: p.stay.Version, Body: object{"day": day, "at": e.At.Time()}}, &p.stay)
	case chartcheck.ReturnCheck:
		p.post("/doses/return", object{"changed": map[bool]string{true: "yes", false: "no"}[e.Changed]}, nil)
	case chartcheck.Allergy:
		p.setAllergies(object{"to": e.Substance})
	default:
		p.t.Fatalf("one node cannot play %s", e.Kind)
	}
}

func (p *player) order(e chartcheck.Event, alongside []care.ID) {
	in := medicines.NewPrescription{DespiteAllergy: true, Complete: true, Alongside: alongside, Basis: p.chart("").Basis}
	in.Prescription = care.Prescription{
		Name: p.history.Lines[e.Line].Name, Dose: strconv.Itoa(e.ID), Prescriber: "dokter",
		From: dayOf(e.FirstDay), StartsAt: e.At.Time(), EndsAt: e.End.Time(),
		EveryDays: e.EveryDays, EveryMonths: e.EveryMonths, MinGap: int(e.MinGap), MaxPer24h: e.MaxPer24h, TimeCritical: e.TimeCritical,
	}
	for _, clock := range e.Times {
		in.Times = append(in.Times, clockOf(clock))
	}
	for _, day := range e.Weekdays {
		in.Weekdays = append(in.Weekdays, care.Weekdays[(day+6)%7])
	}
	if e.Line == len(p.lines) {
		p.lines = append(p.lines, p.add(in))
	} else {
		p.step(p.lines[e.Line], "", in)
	}
}

// check reads the days around now, and at the end all of them.
func (p *player) check(now chartcheck.Minute) {
	p.clock(now.Time())
	today, chart := (now+p.history.Offset)/chartcheck.Day*chartcheck.Day, p.chart("")
	view := chartcheck.View{From: today - chartcheck.Day, Until: today + 2*chartcheck.Day, Listed: chart.OpenCount}
	if now == p.history.End {
		view.From = (p.history.Begin/chartcheck.Day - 3) * chartcheck.Day
	}
	for day := view.From; day < view.Until; day += chartcheck.Day {
		for _, row := range p.chart(dayOf(day)).Rows {
			view.Doses = append(view.Doses, p.shown(row.Slots)...)
		}
	}
	view.Lines = p.shownLines(chart)
	if violations := chartcheck.Check(p.history, now, view).Violations; len(violations) > 0 {
		p.t.Fatalf("at %v: %v", now.Time(), violations)
	}
}

func (p *player) shownLines(chart medicines.MedicineChart) (lines []chartcheck.ShownLine) {
	for _, l := range chart.Status.Lines {
		lines = append(lines, chartcheck.ShownLine{
			Line: slices.Index(p.lines, l.Line), OfferedAsNeeded: l.AsNeeded != nil && l.AsNeeded.Offered,
			LastOwn:   chartcheck.MinuteOf(cmp.Or(l.Last.Own, l.Last.Given, &care.WrittenDose{}).GivenAt),
			LastGiven: chartcheck.MinuteOf(cmp.Or(l.Last.Given, &care.WrittenDose{}).GivenAt), Uncertain: chartcheck.MinuteOf(l.Last.Uncertain),
		})
	}
	return lines
}

func (p *player) shown(slots []care.Slot) (doses []chartcheck.ShownDose) {
	for _, s := range slots {
		clock, _ := time.Parse("2006-01-02 15:04", string(s.Day)+" "+s.Time)
		d := chartcheck.ShownDose{At: chartcheck.MinuteOf(s.At), Entries: len(s.Written), Listed: s.Open, Offered: s.Offered}
		d.DoseID = chartcheck.DoseID{Line: slices.Index(p.lines, s.Medicine), Clock: chartcheck.MinuteOf(clock), Extra: s.Extra}
		d.Away, d.Flagged = s.State == care.DoseAway, len(s.Flags) > 0
		d.Order, _ = strconv.Atoi(s.Dose)
		if last, settled := s.Settled(); settled {
			d.Outcome = chartcheck.Outcome(last.Outcome)
		}
		if d.Entries > 0 || s.State != care.DoseBefore && s.State != care.DoseCancelled {
			doses = append(doses, d)
		}
	}
	return doses
}
