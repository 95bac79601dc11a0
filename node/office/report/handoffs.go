package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// What became of a handoff, by the word of its stage.
var (
	refusals = []string{"declined", "redirected"}
	// unheard are the ends that no answer of the destination brought about.
	unheard = []string{"withdrawn", "expired", "rejected"}
	waiting = []string{"queued", "offered", "asked", "waitlisted"}
)

// handoffFacts are what the report needs to know of a transfer or a referral.
type handoffFacts struct {
	ID                       domain.HandoffID
	Case                     domain.CaseID
	Box                      referral.Box
	To                       domain.BalaiCode
	Stage                    string
	Created, Answered, Ended time.Time
	Accepted                 time.Time // zero if 0.7 or earlier saw it
	Merger, InError          bool
}

type handoffRow struct {
	referral.Handoff
	Erased bool `json:"erased"`
}

var handoffsTable = stored.ReadOnly[handoffRow]{Name: table.Handoffs}

func factsOfHandoff(row handoffRow) *handoffFacts {
	h := row.Handoff
	if row.Erased {
		h.Case = ""
	}
	return &handoffFacts{
		h.ID, h.Case, h.Box, h.To, h.Stage, h.Created, h.Ticks.Answered, h.Ended, h.Ticks.Accepted, h.Merger, h.WasSentInError(),
	}
}

// decided is when the destination said yes or no. Its first answer may have been a question or a waiting list.
func (h *handoffFacts) decided() time.Time {
	if slices.Contains(refusals, h.Stage) {
		return cmp.Or(h.Ended, h.Answered)
	}
	return cmp.Or(h.Accepted, h.Answered)
}

// handoffsIn returns the handoffs that matter to a month, by id.
func (svc *Service) handoffsIn(tx domain.Tx, p period) ([]*handoffFacts, error) {
	list, err := svc.handoffs.Select(tx, handoffsTable, factsOfHandoff, func(h *handoffFacts) bool {
		return !h.Merger && !h.InError && h.Created.Before(p.until) && (h.Ended.IsZero() || !h.Ended.Before(p.from))
	})
	slices.SortFunc(list, func(a, b *handoffFacts) int { return cmp.Compare(a.ID, b.ID) })
	return list, err
}

// handoffs counts those sent and received in the month, what was answered in it, and what waits at
// its end.
func (p period) handoffs(t tallies, list []*handoffFacts) {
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
		answered := h.decided()
		heard := !answered.IsZero() && !slices.Contains(unheard, h.Stage) && !slices.Contains(waiting, h.Stage)
		switch {
		case heard && p.has(answered):
			if slices.Contains(refusals, h.Stage) {
				p.countHandoff(t, name+".declined", h)
			} else {
				p.countHandoff(t, name+".accepted", h)
			}
			one, took := p.thingOf(h), oneDecimal(domain.Since(cmp.Or(h.Answered, answered), h.Created).Hours())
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

func (p period) thingOf(h *handoffFacts) Thing {
	return Thing{Kind: "handoff", ID: string(h.ID), Day: domain.DayOf(h.Created.In(p.zone))}
}

// countHandoff counts a handoff. The list behind it holds the handoff, and its case for
// a list of people, if it is here.
func (p period) countHandoff(t tallies, code string, h *handoffFacts) {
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
