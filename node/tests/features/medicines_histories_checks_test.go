package features_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/care/medchart/chartcheck"
	"serasi/node/domain/referral"
)

// siteAfterCancellation is the chartcheck.Event.Site of a sender that has the person again.
const siteAfterCancellation = 2

// An observation is what one end of a transfer shows of a traveller through REST.
type observation struct {
	end     int
	hasFile bool
	handoff referral.Handoff
	chart   medicines.MedicineChart
	slots   []care.Slot // of every day until today
	known   []entry
	missing []entry
}

func (p *traveller) fail(format string, args ...any) {
	if !p.hasFailed {
		p.t.Errorf("person %d at %s UTC, off %v: %s\n%s",
			p.number, time.Now().UTC().Format("15:04:05"), p.c.off, fmt.Sprintf(format, args...), strings.Join(p.story, "\n"))
	}
	p.hasFailed = true
}

// observe reads the state of the copy before the entries, so that it cannot be newer than they are.
func (p *traveller) observe(end int) observation {
	r, o := &p.ends[end], observation{end: end}
	if p.handoff != "" {
		o.handoff = r.Handoff(p.handoff)
	}
	if r.id == "" && o.handoff.Packet == "here" {
		r.id = o.handoff.Case
	}
	if end == atDestination && o.handoff.Stage == "departed" {
		p.isDepartureKnown = true
	}
	lostAt := [2]string{atSender: "received", atDestination: "cancelled"}[end]
	o.hasFile = r.id != "" && (o.handoff.Stage != lostAt || o.handoff.CareContinues())
	if o.hasFile {
		o.chart = r.chart("")
		o.slots = slotsOf(o.chart)
		for day := dayOf(p.history.Begin + p.history.Offset); day < o.chart.Day; day = day.Plus(1) {
			o.slots = append(o.slots, slotsOf(r.chart(day))...)
		}
		if p.hasEntryAfter(o.chart.Day) {
			o.slots = append(o.slots, slotsOf(r.chart(o.chart.Day.Plus(1)))...)
		}
		p.findEntries(&o)
	}
	p.seen[end] = o
	return o
}

func slotsOf(chart medicines.MedicineChart) (slots []care.Slot) {
	for _, row := range chart.Rows {
		slots = append(slots, row.Slots...)
	}
	return slots
}

// hasEntryAfter is true around midnight, when a dose of tomorrow can be answered.
func (p *traveller) hasEntryAfter(day domain.Day) bool {
	return slices.ContainsFunc(p.entries, func(e entry) bool { return e.Kind == chartcheck.Entry && dayOf(e.Clock) > day })
}

func (p *traveller) findEntries(o *observation) {
	r, lists := p.ends[o.end], map[chartcheck.Kind]json.RawMessage{}
	for kind, path := range map[chartcheck.Kind]string{noteEntry: "/notes", incidentEntry: "/incident-reports"} {
		var list json.RawMessage
		if p.has(kind) {
			r.Must("worker", http.MethodGet, r.path(path), nil, &list)
		}
		lists[kind] = list
	}
	for _, e := range p.entries {
		if e.Kind == chartcheck.Confirmation || e.Kind == chartcheck.ReturnCheck { // they count only where they were written
			if e.end == o.end {
				o.known = append(o.known, e)
			}
			continue
		}
		switch n := strings.Count(string(lists[e.Kind]), marker(e.Event)) + p.countInChart(o, e); {
		case n == 1:
			o.known = append(o.known, e)
		case n > 1 || e.end == o.end:
			p.fail("%s has %s %d %d times", r.Code, e.Kind, e.ID, n)
		default:
			o.missing = append(o.missing, e)
		}
	}
}

func count[T any](list []T, fits func(T) bool) (n int) {
	for _, one := range list {
		if fits(one) {
			n++
		}
	}
	return n
}

func (p *traveller) countInChart(o *observation, e entry) (n int) {
	switch e.Kind {
	case chartcheck.Order, chartcheck.Stop:
		return count(o.chart.List, func(s medchart.Step) bool {
			return s.Data.Name == substances[e.Line] && (e.Kind == chartcheck.Order || s.Data.Stopped != "")
		})
	case chartcheck.Allergy:
		if o.chart.Allergies != nil {
			return strings.Count(o.chart.Allergies.Data.To, e.Substance)
		}
	case chartcheck.Entry:
		for _, s := range o.slots {
			n += count(s.Written, func(d care.WrittenDose) bool { return d.Remark == strconv.Itoa(e.ID) })
		}
	case chartcheck.Death:
		if p.ends[o.end].file().Died == e.died {
			return 1
		}
	}
	return n
}

func (p *traveller) checkBothEnds() {
	for end := range p.ends {
		if p.hasFailed || !p.isOn(end) {
			continue
		}
		o := p.observe(end)
		if !o.hasFile {
			continue
		}
		p.checkDelivery(o)
		p.checkCopy(o)
		p.checkElsewhere(o)
		if p.isAt(end) || end == atSender && p.arrived.IsZero() {
			p.checkChart(o)
		}
	}
}

// checkDelivery runs deliveryLimit after the step. A withdrawn consent holds back what is not vital.
func (p *traveller) checkDelivery(o observation) {
	if !p.wasSharing || !p.isOn(atSender) || !p.isOn(atDestination) || o.end == atDestination && p.isBack() {
		return
	}
	if o.end == atSender && p.seen[atDestination].handoff.Stage == "received" {
		return
	}
	p.c.tally["delivery checks"]++
	for _, e := range o.missing {
		isVital := e.Kind != noteEntry && e.Kind != incidentEntry
		if isVital || !p.isWithdrawn || o.end == atSender {
			p.fail("%s %d is not at %s after %v", e.Kind, e.ID, p.ends[o.end].Code, deliveryLimit)
		}
	}
	p.isDepartureKnown = p.isDepartureKnown || !p.departed.IsZero()
}

// checkCopy holds the destination to what it says of its copy.
func (p *traveller) checkCopy(o observation) {
	if o.end != atDestination || !o.hasFile {
		return
	}
	said := o.chart.Copy
	p.c.tally["copy "+string(said.State)]++
	until := said.AsOf
	switch said.State {
	case referral.CopyComplete:
		until = p.leftAt()
		if !p.hasLeft() && !p.isCancelled {
			p.fail("the copy is complete, and the person has not left")
		}
	case referral.CopyCurrent:
	case referral.CopyIncomplete:
		until = time.Time{}
	default:
		p.fail("the copy has the state %q", said.State)
	}
	for _, e := range o.missing {
		if e.written.Before(until) {
			p.fail("the copy is %+v without %s %d", said, e.Kind, e.ID)
		}
	}
	if list := o.chart.Allergies; list != nil && list.Data.To == "" && said.State != referral.CopyComplete {
		p.fail("the chart says that there are no allergies, and the copy is %+v", said)
	}
}

func (p *traveller) leftAt() time.Time {
	if p.departed.IsZero() {
		return p.arrived
	}
	return p.departed
}

// checkElsewhere lets no balai offer a dose to somebody of whom it knows that they are not there.
func (p *traveller) checkElsewhere(o observation) {
	knows := o.end == atDestination && p.arrived.IsZero()
	if o.end == atSender {
		knows = !p.isBack() && p.knowsJourney(o)
	}
	isOffered := slices.ContainsFunc(slices.Concat(o.slots, o.chart.OpenDoses), func(s care.Slot) bool { return s.Offered }) ||
		slices.ContainsFunc(p.shownLines(o.chart), func(l chartcheck.ShownLine) bool { return l.OfferedAsNeeded })
	if knows && isOffered {
		p.fail("%s offers a dose to somebody who is elsewhere", p.ends[o.end].Code)
	}
}

// checkChart checks the eight rules against the entries that have reached a balai.
func (p *traveller) checkChart(o observation) {
	view := chartcheck.View{Listed: o.chart.OpenCount, Doses: p.shown(o.slots), Lines: p.shownLines(o.chart)}
	view.From = (p.history.Begin + p.history.Offset) / chartcheck.Day * chartcheck.Day
	view.Until = chartcheck.MinuteOf(o.chart.Day.Plus(1).In(time.UTC))
	result := chartcheck.Check(p.historyAt(o, p.knowsJourney(o)), p.c.now, view)
	if len(result.Violations) > 0 && o.end == atDestination && !p.isDepartureKnown { // it may not have heard of it
		result = chartcheck.Check(p.historyAt(o, false), p.c.now, view)
	}
	p.c.tally["chart checks"]++
	if o.end == atDestination {
		p.c.tally["offers after the arrival"] += result.Decided[0]
	}
	if len(result.Violations) > 0 {
		p.fail("the chart of %s: %v", p.ends[o.end].Code, result.Violations)
	}
}

// oddMinute keeps the order of an instant and every due time.
func oddMinute(t time.Time) chartcheck.Minute { return chartcheck.MinuteOf(t) | 1 }

func (p *traveller) knowsJourney(o observation) bool {
	return !p.departed.IsZero() || o.end == atSender && !o.handoff.Arrived.IsZero()
}

func (p *traveller) historyAt(o observation, knowsJourney bool) chartcheck.History {
	h := p.history
	for _, e := range o.known {
		if e.Kind == chartcheck.Death { // it has only a day, so it counts from the last moment that it can have been
			endOfDay := chartcheck.MinuteOf(e.died.Plus(1).In(time.UTC)) - zoneOffset[p.ends[o.end].Code]
			e.At = min(endOfDay, e.Written)
		}
		h.Events = append(h.Events, e.Event)
	}
	add := func(kind chartcheck.Kind, at time.Time, site int) {
		e := chartcheck.Event{Kind: kind, ID: -1, At: oddMinute(at), Written: oddMinute(at), Site: site}
		e.Offset = zoneOffset[p.ends[o.end].Code]
		h.Events = append(h.Events, e)
	}
	here, site := p.arrived, atDestination
	hasLeg := true
	if o.end == atSender {
		here, site = p.back, siteAfterCancellation
		hasLeg = slices.ContainsFunc(o.known, func(e entry) bool { return e.Kind == chartcheck.Order && e.end == atDestination })
	}
	if knowsJourney {
		add(chartcheck.Leave, p.leftAt(), site)
	}
	if knowsJourney && !here.IsZero() {
		add(chartcheck.Return, here, site)
	}
	if hasLeg && !here.IsZero() {
		add(chartcheck.Arrival, here, site)
	}
	return h
}

// checkEnd runs when all servers have been on for some minutes. observe has refused every doubled entry.
func (p *traveller) checkEnd() {
	if p.hasFailed {
		return
	}
	end := atDestination
	if p.isCancelled {
		end = atSender
	}
	o := p.observe(end)
	switch {
	case p.isUnderWay():
		p.fail("the transfer stays %s", o.handoff.Stage)
	case len(o.missing) > 0:
		p.fail("the responsible balai lacks %s %d", o.missing[0].Kind, o.missing[0].ID)
	case o.chart.Incomplete:
		p.fail("the copy stays %+v", o.chart.Copy)
	}
}
