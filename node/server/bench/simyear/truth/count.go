package truth

import (
	"math"
	"slices"
)

// Figures are numbers by their code on form F12. A cell of a breakdown has a code such as "sex/P/closing".
// A count of nothing is absent, and so is a median or percentage of nothing.
type Figures map[string]float64

// A tally counts one period at one balai.
type tally struct {
	Period
	history *History
	balai   *Balai
	asOf    Day

	figures Figures
	people  map[string]map[*Person]bool
	medians map[string][]float64
	shares  map[string][]float64 // each from 0 to 1
}

// Report returns what the report of a balai must say of a period, if it is read on the day asOf.
func (h *History) Report(b *Balai, p Period, asOf Day) Figures { return h.count(b, p, asOf).figures }

func (h *History) count(b *Balai, p Period, asOf Day) *tally {
	t := &tally{
		Period: p, history: h, balai: b, asOf: asOf, figures: Figures{},
		people: map[string]map[*Person]bool{}, medians: map[string][]float64{}, shares: map[string][]float64{},
	}
	for _, person := range h.People {
		t.countFlow(person)
		t.countFunctioning(person)
	}
	for _, e := range b.Episodes {
		t.countWork(e)
	}
	for _, transfer := range h.Transfers {
		t.countTransfer(transfer)
	}
	t.countRegisters()
	t.countPublic()
	for code, values := range t.medians {
		slices.Sort(values)
		t.figures[code] = (values[(len(values)-1)/2] + values[len(values)/2]) / 2
	}
	for code, values := range t.shares {
		sum := 0.0
		for _, v := range values {
			sum += v
		}
		t.figures[code] = percent(sum, float64(len(values)))
	}
	return t
}

func percent(part, whole float64) float64 { return math.Round(1000*part/whole) / 10 }

func (t *tally) addIf(yes bool, codes ...string) {
	if !yes {
		return
	}
	for _, code := range codes {
		t.figures[code]++
	}
}

// isFirst reports whether this is the first time that it is asked about a person and a code.
func (t *tally) isFirst(p *Person, code string) bool {
	if t.people[code] == nil {
		t.people[code] = map[*Person]bool{}
	}
	first := !t.people[code][p]
	t.people[code][p] = true
	return first
}

func (t *tally) addOnceIf(yes bool, p *Person, code string) { t.addIf(yes && t.isFirst(p, code), code) }

func (t *tally) addToMedian(code string, value int) {
	t.medians[code] = append(t.medians[code], float64(value))
}

func (t *tally) addToShare(code string, yes bool) {
	value := 0.0
	if yes {
		value = 1
	}
	t.shares[code] = append(t.shares[code], value)
}

// National returns what a balai adds to the national totals of a month, before small counts are hidden.
func (h *History) National(b *Balai, month Period, asOf Day) Figures {
	t := h.count(b, month, asOf)
	out := Figures{"free": t.figures["beds"] - t.figures["occupied"]}
	for _, code := range []string{"open", "in", "out", "close", "beds", "got.waiting", "devices.queued"} {
		out[code] = t.figures[code]
	}
	for _, code := range componentCodes {
		out[code] = float64(len(t.people[code]))
	}
	for _, e := range b.Episodes {
		switch {
		case !month.endsBetween(e.Admitted, e.Left):
		case e.Person.Category == ConfidentialCategory:
			out["cluster.rahasia"]++
		default:
			out["cluster."+e.Person.Cluster]++
		}
	}
	for _, transfer := range h.Transfers {
		if transfer.From.Balai == b && transfer.Outcome == Arrived && month.Has(transfer.Ended) {
			out["moved"]++
			out["to."+transfer.To.Code]++
		}
	}
	return out
}
