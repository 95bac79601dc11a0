package medchart_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/care/medchart/chartcheck"
)

var (
	histories = flag.Uint64("histories", 1000, "how many random histories to check")
	firstSeed = flag.Uint64("seed", 1, "the seed of the first")
)

func TestTheRulesHoldInRandomHistories(t *testing.T) {
	var decided [9]int
	for seed := *firstSeed; seed < *firstSeed+*histories; seed++ {
		random := rand.New(rand.NewPCG(seed, 1))
		begin := chartcheck.MinuteOf(time.Date(2027, 1, 1+random.IntN(730), 0, random.IntN(1440), 0, 0, time.UTC))
		h, moments := chartcheck.Draw(seed, chartcheck.Plan{Begin: begin, Days: 60 + random.IntN(40)})
		random.Shuffle(len(moments), func(i, j int) { moments[i], moments[j] = moments[j], moments[i] })
		for _, now := range append(moments[:min(6, len(moments))], h.End) {
			result := chartcheck.Check(h, now, viewAt(t, h, now, random))
			if len(result.Violations) > 0 {
				t.Fatalf("-seed %d at %v: %v", seed, now.Time(), result.Violations)
			}
			for rule, n := range result.Decided {
				decided[rule] += n
			}
		}
	}
	t.Logf("%d offers; withheld by rules 5 to 8: %v", decided[0], decided[5:])
	if least := int(*histories / 20); decided[0] < least || slices.Min(decided[5:]) < least {
		t.Error("the histories hardly reach one of the rules")
	}
}

// viewAt shows every day at the end of a history. Before that it shows today and tomorrow, from digests as a node does.
func viewAt(t *testing.T, h chartcheck.History, now chartcheck.Minute, random *rand.Rand) chartcheck.View {
	rows, offset := rowsOf(h.KnownAt(now))
	rows.Steps, rows.Entries = delivered(rows.Steps, random), delivered(rows.Entries, random)
	today := (now + offset) / chartcheck.Day * chartcheck.Day
	view := chartcheck.View{From: h.Begin/chartcheck.Day*chartcheck.Day - 4*chartcheck.Day, Until: today + 2*chartcheck.Day}
	if now != h.End {
		view.From = today
		rows = digested(t, digested(t, rows, dayOf(today).Plus(-1-random.IntN(20))), dayOf(today).Plus(-1))
	}
	chart := medchart.New(rows)
	view.Listed = len(chart.Open(now.Time()))
	for _, s := range chart.Slots(dayOf(view.From), dayOf(view.Until-1), now.Time()) {
		if len(s.Written) > 0 || s.State != care.DoseBefore && s.State != care.DoseCancelled {
			view.Doses = append(view.Doses, shownDose(s))
		}
	}
	for _, l := range chart.Status(now.Time()).Lines {
		view.Lines = append(view.Lines, chartcheck.ShownLine{
			Line:            numberIn(string(l.Line)),
			LastGiven:       chartcheck.MinuteOf(cmp.Or(l.Last.Given, &care.WrittenDose{}).GivenAt),
			LastOwn:         chartcheck.MinuteOf(cmp.Or(l.Last.Own, l.Last.Given, &care.WrittenDose{}).GivenAt),
			Uncertain:       chartcheck.MinuteOf(l.Last.Uncertain),
			OfferedAsNeeded: l.AsNeeded != nil && l.AsNeeded.Offered,
		})
	}
	return view
}

// delivered returns rows in any order, some of them twice.
func delivered[T any](rows []T, random *rand.Rand) []T {
	rows = slices.Concat(rows, rows[:random.IntN(len(rows)/4+1)])
	random.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	return rows
}

func digested(t *testing.T, h medchart.History, before domain.Day) medchart.History {
	other := h
	other.Case = "1"
	text, err := json.Marshal([]medchart.Digest{medchart.New(h).Digest(before), medchart.New(other).Digest(before)})
	if err != nil {
		t.Fatal(err)
	}
	h.Digests = nil
	if err := json.Unmarshal(text, &h.Digests); err != nil {
		t.Fatal(err)
	}
	h.Entries = slices.DeleteFunc(h.Entries, func(e medchart.Entry) bool { return e.Day < before })
	return h
}

func shownDose(s care.Slot) chartcheck.ShownDose {
	clock, _ := time.Parse("2006-01-02 15:04", string(s.Day)+" "+s.Time)
	shown := chartcheck.ShownDose{
		DoseID: chartcheck.DoseID{Line: numberIn(string(s.Medicine)), Clock: chartcheck.MinuteOf(clock), Extra: s.Extra},
		At:     chartcheck.MinuteOf(s.At), Order: numberIn(s.Dose),
		Listed: s.Open, Away: s.State == care.DoseAway, Offered: s.Offered, Flagged: len(s.Flags) > 0,
	}
	if last, settled := s.Settled(); settled {
		shown.Outcome = chartcheck.Outcome(last.Outcome)
	}
	for _, d := range s.Written {
		if d.Medicine == s.Medicine {
			shown.Entries++
		}
	}
	return shown
}

func numberIn(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func dayOf(clock chartcheck.Minute) domain.Day { return domain.DayOf(clock.Time()) }

func idsOf(numbers ...int) (ids []care.ID) {
	for _, n := range numbers {
		ids = append(ids, care.ID(strconv.Itoa(n)))
	}
	return ids
}

func balaiOf(e chartcheck.Event) domain.BalaiCode { return domain.BalaiCode(strconv.Itoa(e.Site)) }

// rowsOf also returns the offset of the last zone.
func rowsOf(h chartcheck.History) (medchart.History, chartcheck.Minute) {
	rows, offset := medchart.History{Case: "0", UTCOffset: int(h.Offset)}, h.Offset
	written := map[int]care.WrittenDose{}
	for _, e := range h.Events {
		since := medchart.Period{From: e.At.Time()}
		switch e.Kind {
		case chartcheck.Order, chartcheck.Confirmation, chartcheck.Stop:
			rows.Steps = append(rows.Steps, stepOf(h.Lines[e.Line], e))
		case chartcheck.Entry:
			written[e.ID] = doseOf(h.Lines[e.Line], e, written)
			rows.Entries = append(rows.Entries, medchart.Entry{Day: dayOf(e.Clock), WrittenDose: written[e.ID]})
		case chartcheck.Leave:
			rows.Absences = append(rows.Absences, medchart.Absence{Period: since, NeedsCheck: true, Outing: e.Outing})
		case chartcheck.Return:
			rows.Absences[len(rows.Absences)-1].Until = since.From
		case chartcheck.ReturnCheck:
			rows.ReturnChecks = append(rows.ReturnChecks, medchart.ReturnCheck{At: since.From, Changed: e.Changed})
		case chartcheck.Arrival:
			offset = e.Offset
			rows.Arrivals = append(rows.Arrivals, medchart.Arrival{At: since.From, Balai: balaiOf(e), UTCOffset: int(offset)})
		case chartcheck.Allergy:
			if n := len(rows.Allergies); n > 0 {
				rows.Allergies[n-1].Until = since.From
			}
			rows.Allergies = append(rows.Allergies, medchart.Allergy{ID: idsOf(e.ID)[0], To: e.Substance, Period: since})
		case chartcheck.Death:
			rows.OutOfCare = map[domain.CaseID][]medchart.Period{"0": {since}, "1": {since}}
		}
	}
	return rows, offset
}

func clockOf(m chartcheck.Minute) string { return fmt.Sprintf("%02d:%02d", m%chartcheck.Day/60, m%60) }

func stepOf(line chartcheck.Line, e chartcheck.Event) medchart.Step {
	p := care.Prescription{
		Name: line.Name, Dose: strconv.Itoa(e.ID), Prescriber: "dokter", From: dayOf(e.FirstDay), StartsAt: e.At.Time(), EndsAt: e.End.Time(),
		EveryDays: e.EveryDays, EveryMonths: e.EveryMonths, MinGap: int(e.MinGap), MaxPer24h: e.MaxPer24h, TimeCritical: e.TimeCritical,
	}
	for _, clock := range e.Times {
		p.Times = append(p.Times, clockOf(clock))
	}
	for _, day := range e.Weekdays {
		p.Weekdays = append(p.Weekdays, care.Weekdays[(day+6)%7])
	}
	m := care.Medicine{
		Prescription: p, Line: idsOf(e.Line)[0], Step: uint64(e.Step), Format: care.MedicineFormat,
		Confirms: e.Kind == chartcheck.Confirmation, Seen: idsOf(e.Seen...), Alongside: idsOf(e.Alongside...),
	}
	if e.Kind == chartcheck.Stop {
		m.Stopped, m.StoppedAt = "dokter", e.At.Time()
	}
	of := domain.CaseID(strconv.Itoa(line.Record))
	return medchart.Step{ID: idsOf(e.ID)[0], Case: of, Balai: balaiOf(e), Written: e.Written.Time(), Data: m}
}

func doseOf(line chartcheck.Line, e chartcheck.Event, written map[int]care.WrittenDose) care.WrittenDose {
	var corrected care.Slot
	for _, id := range e.Seen {
		corrected.Written = append(corrected.Written, written[id])
	}
	dose := care.Dose{
		Medicine: idsOf(e.Line)[0], What: line.Name + ", 1", Time: clockOf(e.Clock), Extra: e.Extra, Outcome: string(e.Outcome),
		Step: uint64(e.Step), At: e.Written.Time(), GivenAt: e.At.Time(), Replaces: medchart.Replaced(corrected, balaiOf(e)),
	}
	return care.WrittenDose{Dose: dose.Encoded(), Balai: balaiOf(e)}
}
