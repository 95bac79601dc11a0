package journeys

import (
	"fmt"
	"slices"
	"strings"
)

// An order is the events of one transfer, from its acceptance on.
type order []event

func (o order) String() string { return strings.Trim(fmt.Sprint([]event(o)), "[]") }

func parseOrder(text string) (o order) {
	for word := range strings.FieldsSeq(text) {
		o = append(o, event(word))
	}
	return o
}

func (o order) isPossible(m model) bool {
	for _, e := range o {
		if !m.allows(e) {
			return false
		}
		m = m.after(e)
	}
	return true
}

var events = []event{departs, isBack, arrives, leaves, cancel, agree, lapse, handover, dies}

// everyOrder returns all orders of up to length events in which none happens twice. It leaves out those that a longer one
// begins with, because the checks run after every event.
func everyOrder(m model, begun order, length int) (all []order) {
	for _, e := range events {
		if len(begun) < length && m.allows(e) && !slices.Contains(begun, e) {
			all = append(all, everyOrder(m.after(e), append(slices.Clone(begun), e), length)...)
		}
	}
	if len(all) == 0 {
		return []order{begun}
	}
	return all
}

// The journeys on which somebody does not stay at the destination, and the two ways in which paperwork ends a transfer.
var (
	trueJourneys = []order{{departs, isBack}, {departs, arrives, leaves, isBack}, {departs, arrives, isBack, leaves}}
	endings      = []order{{cancel, agree}, {lapse}}
)

// mingled returns every order that has the events of a and of b, each in their own sequence.
func mingled(a, b order) (all []order) {
	if len(a) == 0 || len(b) == 0 {
		return []order{slices.Concat(a, b)}
	}
	for _, rest := range mingled(a[1:], b) {
		all = append(all, slices.Concat(a[:1], rest))
	}
	for _, rest := range mingled(a, b[1:]) {
		all = append(all, slices.Concat(b[:1], rest))
	}
	return all
}

// journeysWithEndings has the paperwork at every point of each true journey.
func journeysWithEndings() (all []order) {
	for _, journey := range trueJourneys {
		for _, ending := range endings {
			all = append(all, mingled(journey, ending)...)
		}
	}
	return all
}

// secondJourneys come back and set out again, under the same transfer or a new one.
var secondJourneys = []order{
	parseOrder("departs back departs arrives lapse leaves back"),
	parseOrder("departs back departs arrives leaves cancel agree back"),
	parseOrder("departs back departs cancel agree"),
	parseOrder("departs arrives leaves back departs arrives cancel agree"),
	parseOrder("departs arrives leaves back departs arrives handover"),
	parseOrder("departs arrives leaves back departs lapse"),
	parseOrder("departs arrives leaves arrives lapse"),
	parseOrder("departs arrives back departs handover"),
	parseOrder("departs arrives leaves back handover"),
	parseOrder("departs arrives cancel agree again leaves back"),
	parseOrder("departs arrives cancel agree again handover"),
	parseOrder("departs arrives back cancel agree again leaves"),
	parseOrder("departs cancel agree again back departs"),
	parseOrder("departs cancel agree again cancel agree back"),
	parseOrder("departs lapse again arrives handover"),
	parseOrder("departs lapse again departs back cancel agree"),
}

// mistakenDeaths are recorded and taken back at each place, before and after the end of the transfer.
var mistakenDeaths = []order{
	parseOrder("dies lives departs arrives handover"),
	parseOrder("departs dies lives arrives"),
	parseOrder("departs dies cancel agree lives back"),
	parseOrder("departs dies lapse lives"),
	parseOrder("departs lapse dies lives back"),
	parseOrder("departs arrives dies lives handover"),
	parseOrder("departs arrives dies lapse lives"),
	parseOrder("departs arrives lapse dies lives"),
}

// possible returns those of the orders that staff can play from m on, without any that another one begins with.
func possible(m model, orders ...[]order) (all []order) {
	candidates := slices.DeleteFunc(slices.Concat(orders...), func(o order) bool { return !o.isPossible(m) })
	slices.SortFunc(candidates, slices.Compare)
	for i, o := range candidates {
		isBegun := i+1 < len(candidates) && len(candidates[i+1]) >= len(o) && slices.Equal(candidates[i+1][:len(o)], o)
		if !isBegun {
			all = append(all, o)
		}
	}
	return all
}
