package chartcheck

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"
)

// A Plan says what kind of history to draw.
type Plan struct {
	Begin Minute
	Days  int

	// OneNode leaves out what one node cannot be made to store: transfers, a second record, and authors who miss a stop.
	// Its events are written at odd minutes about even ones, so that the seconds of a running clock decide nothing.
	OneNode bool
}

const maxBackdating = 3 * Day

// spellings has two ways to write each substance.
var spellings = [][2]string{{"Fenitoin", "phenytoin kapsul"}, {"Glibenklamid", "Glyburide tablet"}, {"Diazepam", "DIAZEPAM tablet"}}

type drawer struct {
	*rand.Rand
	Plan
	h       History
	now     Minute
	site    int
	backlog Minute // until when the writes of the balai before a transfer stay undelivered
	moveAt  Minute // when that transfer happens
	known   *model // what the next author sees
	moments []Minute
}

// Draw returns the history of a seed, and moments at which its chart is worth a look.
func Draw(seed uint64, plan Plan) (History, []Minute) {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, 0)), Plan: plan, now: plan.Begin}
	d.h = History{Begin: plan.Begin, End: plan.Begin + Minute(plan.Days)*Day, Offset: 7 * Hour}
	if !plan.OneNode {
		d.h.Offset = d.zone()
	}
	actions := []func(){
		d.newLine, d.revise, d.revise, d.confirm, d.confirm, d.confirm, d.stop, d.travel, d.checkReturn, d.checkReturn, d.allergy,
		d.round, d.round, d.round, d.round, d.lateEntries, d.extraDose, d.extraDose, d.correct,
	}
	for d.now < d.h.End {
		d.look()
		switch {
		case len(d.known.orders) == 0:
			d.newLine()
		case d.moveAt != 0 && d.now >= d.moveAt:
			d.arrive()
		case d.known.absenceAt(d.now) != 0 && d.oneIn(2):
			d.travel()
		default:
			pick(d, actions...)()
		}
		d.wait(d.upTo(pick(d, 10, Hour, 6*Hour, Minute(plan.Days)*3*Hour)))
	}
	if !plan.OneNode && d.oneIn(20) {
		d.write(Event{Kind: Death, At: d.now - d.upTo(2*Day)})
	}
	d.h.End = d.now
	return d.h, append(d.moments, d.now)
}

func pick[T any](d *drawer, from ...T) T { return from[d.IntN(len(from))] }
func (d *drawer) oneIn(n int) bool       { return d.IntN(n) == 0 }
func (d *drawer) upTo(n Minute) Minute   { return Minute(d.Int64N(int64(n) + 1)) }
func (d *drawer) zone() Minute           { return pick(d, 7*Hour, 8*Hour, 9*Hour) }

// wait always lets some time pass.
func (d *drawer) wait(n Minute) {
	d.now += max(n, 1)
	if d.OneNode {
		d.now |= 1
	}
}

func (d *drawer) ago(most Minute) Minute {
	t := d.now - d.upTo(most)
	if d.OneNode {
		return t &^ 1
	}
	return t
}

func (d *drawer) look() {
	visible := d.h
	if d.moveAt == 0 && d.now < d.backlog {
		visible = d.h.KnownAt(d.now)
	}
	d.known = newModel(visible, midnight(d.now)-maxBackdating, midnight(d.now)+2*Day)
}

func (d *drawer) write(e Event) {
	e.ID, e.Site, e.Written, e.Delivered = len(d.h.Events), d.site, d.now, d.now
	if d.moveAt != 0 && slices.Contains([]Kind{Order, Confirmation, Stop, Entry}, e.Kind) {
		e.Delivered = max(d.now, d.backlog)
	}
	d.h.Events = append(d.h.Events, e)
	d.wait(0)
}

func (d *drawer) anyLine() int { return pick(d, d.known.orders...).Line }

func (d *drawer) regimen() (r Regimen) {
	for range pick(d, 0, 1, 1, 2, 3) {
		r.Times = append(r.Times, pick(d, 0, 30, 7*Hour, 8*Hour, 12*Hour, 19*Hour, 23*Hour+30))
	}
	slices.Sort(r.Times)
	r.Times = slices.Compact(r.Times)
	r.MinGap, r.MaxPer24h = pick(d, 0, 0, 0, 0, 10, 4*Hour, 30*Hour), pick(d, 0, 0, 0, max(len(r.Times), 1), 3)
	if r.Times == nil {
		return r
	}
	r.TimeCritical = d.oneIn(4)
	switch d.IntN(8) {
	case 0:
		r.EveryDays = pick(d, 2, 7, 28)
	case 1:
		r.EveryMonths = pick(d, 1, 1, 2)
	case 2:
		r.Weekdays = pick(d, []time.Weekday{time.Monday, time.Wednesday, time.Friday}, []time.Weekday{time.Monday, time.Sunday})
	}
	return r
}

func (d *drawer) newLine() {
	if len(d.h.Lines) >= 5 && len(d.known.orders) > 0 {
		return
	}
	names := pick(d, spellings...)
	line := Line{Substance: names[0], Name: fmt.Sprintf("%s %d mg", names[d.IntN(2)], len(d.h.Lines)+1)}
	if !d.OneNode && len(d.h.Lines) == 2 && d.oneIn(2) {
		line = pick(d, line, d.h.Lines[0])
		line.Record = 1
	}
	d.h.Lines = append(d.h.Lines, line)
	d.known.Lines = d.h.Lines
	d.order(len(d.h.Lines) - 1)
}

func (d *drawer) revise() { d.order(d.anyLine()) }

func (d *drawer) order(line int) {
	e, offset := d.step(Order, line), d.known.offsetAt(d.now)
	e.Regimen = d.regimen()
	e.At = pick(d, d.ago(0), d.ago(0), d.ago(maxBackdating), (d.now+d.upTo(pick(d, 6*Hour, 7*Day)))/30*30)
	e.FirstDay = midnight(e.At + offset)
	if e.isRare() && d.oneIn(2) {
		e.FirstDay -= d.upTo(40) * Day
	}
	if d.oneIn(5) {
		e.End = (e.At + Hour + d.upTo(10*Day)) / 30 * 30
	}
	d.write(e)
}

// step begins the next step of a line, by an author who now and then overlooks something.
func (d *drawer) step(kind Kind, line int) Event {
	e, m, count := Event{Kind: kind, DoseID: DoseID{Line: line}}, d.known, 0
	isCareful, confirmsOthers := d.OneNode || !d.oneIn(6), !d.oneIn(3)
	for _, other := range slices.Concat(m.of[Order], m.of[Confirmation], m.of[Stop]) {
		switch {
		case other.Line == line:
			count++
			e.Step = max(e.Step, other.Step, count)
			e.Seen = append(e.Seen, other.ID)
		case !m.sameSubstance(line, other.Line):
		case other.Kind == Stop && isCareful:
			e.Seen = append(e.Seen, other.ID)
		case confirmsOthers && !slices.Contains(e.Alongside, other.Line):
			e.Alongside = append(e.Alongside, other.Line)
		}
	}
	if allergy := m.latest(Allergy, d.now); allergy != nil && isCareful {
		e.Seen = append(e.Seen, allergy.ID)
	}
	e.Step++
	return e
}

func (d *drawer) confirm() {
	for line := range d.h.Lines {
		if d.known.orderAt(line, d.now) != nil && !d.oneIn(4) {
			d.write(d.step(Confirmation, line))
		}
	}
}

func (d *drawer) stop() {
	if line := d.anyLine(); d.known.orderAt(line, d.now) != nil {
		e := d.step(Stop, line)
		e.At = d.ago(pick(d, 0, maxBackdating))
		d.write(e)
	}
}

func (d *drawer) allergy() {
	substance := pick(d, "", pick(d, spellings...)[0])
	if last := d.known.latest(Allergy, d.now); last == nil || last.Substance != substance {
		d.write(Event{Kind: Allergy, At: d.now, Substance: substance})
	}
}

func (d *drawer) travel() {
	kind, last := Leave, d.known.latest(Return, d.now)
	if d.known.absenceAt(d.now) != 0 {
		kind, last = Return, d.known.latest(Leave, d.now)
	} else if !d.OneNode && d.now > d.backlog && d.moveAt == 0 && d.oneIn(2) {
		d.moveAt = d.now + d.upTo(3*Day)
		d.backlog = d.moveAt + d.upTo(10*Day)
		return
	}
	d.waitForDose(Hour)
	at := max(d.ago(pick(d, 0, 3*Hour)), cmp.Or(last, &Event{At: d.Begin &^ 1}).At)
	d.write(Event{Kind: kind, At: at, Outing: kind == Leave && !d.oneIn(3)})
	d.moments = append(d.moments, d.now)
}

// arrive aims at the hours around a dose, where the two zones disagree.
func (d *drawer) arrive() {
	d.waitForDose(3 * Hour)
	d.site++
	d.moveAt = 0
	d.write(Event{Kind: Arrival, At: d.now, Offset: d.zone()})
	d.moments = append(d.moments, d.now)
}

func (d *drawer) checkReturn() {
	if line := d.anyLine(); d.known.awaitsReturnCheck(line, d.now) && d.known.orderAt(line, d.now) != nil {
		d.write(Event{Kind: ReturnCheck, At: d.now, Changed: d.oneIn(4)})
	}
}

func (d *drawer) dosesBetween(from, until Minute) []DoseID {
	ids := slices.DeleteFunc(slices.Collect(maps.Keys(d.known.doses)), func(id DoseID) bool {
		at := d.known.doses[id].at
		return at < from || at > until || d.known.standing[id] != nil
	})
	slices.SortFunc(ids, func(a, b DoseID) int { return cmp.Or(int(a.Clock-b.Clock), a.Line-b.Line) })
	return ids
}

func (d *drawer) waitForDose(spread Minute) {
	if next := d.dosesBetween(d.now, forever); len(next) > 0 {
		miss := pick(d, d.upTo(2*spread)-spread, d.upTo(2*spread)-spread, pick[Minute](d, -61, -60, -31, -30, 30, 31, 60, 61))
		d.wait(d.known.doses[next[0]].at + miss - d.now)
	}
}

func (d *drawer) outcome() Outcome {
	return pick(d, Given, Given, Given, Given, Given, Refused, Withheld, Unknown, Cancelled)
}

func (d *drawer) enter(id DoseID, outcome Outcome, at Minute) {
	e := Event{Kind: Entry, DoseID: id, Outcome: outcome, At: at}
	for _, earlier := range d.known.of[Entry] {
		if earlier.DoseID == id {
			e.Step = max(e.Step, earlier.Step)
			e.Seen = append(e.Seen, earlier.ID)
		}
	}
	e.Step++
	d.write(e)
}

func (d *drawer) round() {
	d.waitForDose(Hour)
	d.moments = append(d.moments, d.now)
	d.wait(0)
	for _, id := range d.dosesBetween(d.now-2*Hour, d.now+2*Hour) {
		d.enter(id, d.outcome(), d.ago(0))
	}
}

func (d *drawer) lateEntries() {
	for _, id := range d.dosesBetween(d.ago(maxBackdating), d.now) {
		d.enter(id, d.outcome(), pick(d, d.known.doses[id].at, d.known.doses[id].at, d.ago(0)))
	}
}

func (d *drawer) extraDose() {
	at := d.ago(pick(d, 0, 0, Day))
	d.enter(DoseID{Line: d.anyLine(), Clock: at + d.known.offsetAt(d.now), Extra: true}, Given, at)
	d.wait(pick(d, 0, 28, 29, 4*Hour))
	d.moments = append(d.moments, d.now)
}

func (d *drawer) correct() {
	entries := d.known.of[Entry]
	if len(entries) == 0 {
		return
	}
	wrong, outcome := pick(d, entries[max(0, len(entries)-8):]...), pick(d, Mistake, d.outcome())
	if cmp.Or(d.known.outcomeOf(wrong.DoseID), Mistake) != outcome {
		d.enter(wrong.DoseID, outcome, wrong.At)
	}
}
