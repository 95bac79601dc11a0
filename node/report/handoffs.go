package report

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
)

// What became of a handoff, by the word of its stage.
var (
	refusals = []string{"declined", "redirected"}
	// unheard are the ends that no answer of the destination brought about.
	unheard = []string{"withdrawn", "expired", "rejected"}
	waiting = []string{"queued", "offered", "asked", "waitlisted"}
)

// handoffs reads the transfers and referrals that matter to the period [from, until).
func handoffs(tx casework.Tx, from, until time.Time) ([]referral.Handoff, error) {
	var out []referral.Handoff
	err := tx.Each(table.Handoffs, casework.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
		var h referral.Handoff
		if err := decode(&h); err != nil {
			return false, err
		}
		if h.Created.Before(until) && (h.Ended.IsZero() || !h.Ended.Before(from)) {
			out = append(out, h)
		}
		return true, nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the handoffs: %w", err)
	}
	return out, nil
}

// handoffs counts those sent and received in the month, what was answered in it, and what waits at
// its end.
func (p period) handoffs(t tallies, list []referral.Handoff) {
	names := map[referral.Box]string{referral.Out: "sent", referral.In: "got"}
	for _, name := range names {
		for _, what := range []string{"", ".accepted", ".declined", ".waiting"} {
			t.of(name + what)
		}
	}
	for _, h := range list {
		name := names[h.Box]
		if name == "" || h.Stage == "rejected" {
			continue
		}
		if p.has(h.Created) {
			p.countHandoff(t, name, h)
		}
		answered := h.Ticks.Answered
		if answered.IsZero() && slices.Contains(refusals, h.Stage) {
			answered = h.Ended
		}
		heard := !answered.IsZero() && !slices.Contains(unheard, h.Stage) && !slices.Contains(waiting, h.Stage)
		switch {
		case heard && p.has(answered):
			if slices.Contains(refusals, h.Stage) {
				p.countHandoff(t, name+".declined", h)
			} else {
				p.countHandoff(t, name+".accepted", h)
			}
			one, took := p.thingOf(h), oneDecimal(casework.Since(answered, h.Created).Hours())
			one.Value = &took
			t.thing(name+".hours", one)
		case h.Created.Before(p.until) && (!heard || !answered.Before(p.until)) && (h.Ended.IsZero() || !h.Ended.Before(p.until)):
			p.countHandoff(t, name+".waiting", h)
		}
	}
	for _, name := range names {
		t.medianOf(name + ".hours")
	}
}

func (p period) thingOf(h referral.Handoff) Thing {
	return Thing{Kind: "handoff", ID: string(h.ID), Day: casework.DayOf(h.Created.In(p.zone))}
}

// countHandoff counts a handoff. The list behind it holds the handoff, and its case for
// a list of people, if it is here.
func (p period) countHandoff(t tallies, code string, h referral.Handoff) {
	t.thing(code, p.thingOf(h))
	if h.Case != "" {
		f := t.of(code)
		f.cases = append(f.cases, h.Case)
	}
}

// medianOf makes a figure the median of what its things add, if there are any.
func (t tallies) medianOf(code string) {
	f := t[code]
	if f == nil {
		return
	}
	var values []float64
	for _, one := range f.things {
		values = append(values, *one.Value)
	}
	f.value = oneDecimal(median(values))
}
