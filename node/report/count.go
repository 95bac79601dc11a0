package report

import (
	"math"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

// A tally is a figure being counted.
type tally struct {
	value float64
	cases []casework.CaseID // behind it, each once for each time it counts

	values []float64 // of a median or a percentage: what each of cases adds
	things []Thing   // what it counts that is no case

	people map[casework.PersonID]bool // who is in it, of figures that count people
}

// tallies are the figures of one month by code.
type tallies map[string]*tally

func (t tallies) of(code string) *tally {
	if t[code] == nil {
		t[code] = &tally{}
	}
	return t[code]
}

// add counts one case in a figure.
func (t tallies) add(code string, id casework.CaseID) {
	f := t.of(code)
	f.value++
	f.cases = append(f.cases, id)
}

// person counts the person of a case in a figure, once, however many cases of
// theirs say so.
func (t tallies) person(code string, f caseFacts) {
	one := t.of(code)
	if f.p.ID != "" && one.people[f.p.ID] {
		return
	}
	if one.people == nil {
		one.people = map[casework.PersonID]bool{}
	}
	one.people[f.p.ID] = true
	t.add(code, f.c.ID)
}

// thing counts something that is no case.
func (t tallies) thing(code string, x Thing) {
	f := t.of(code)
	f.value++
	f.things = append(f.things, x)
}

// weigh adds what one case contributes to a median or a percentage, which
// conclude makes of it. A figure to which nothing was added stays unknown.
func (t tallies) weigh(code string, id casework.CaseID, v float64) {
	f := t.of(code)
	f.cases, f.values = append(f.cases, id), append(f.values, v)
}

func (t tallies) conclude(code string, of func([]float64) float64) {
	if f := t[code]; f != nil {
		f.value = oneDecimal(of(f.values))
	}
}

// A period is one month at one balai.
type period struct {
	month       Month
	from, until time.Time
	zone        *time.Location
	calendar    care.Calendar
}

func (p period) has(t time.Time) bool { return !t.Before(p.from) && t.Before(p.until) }

// hasDay reports whether a civil day lies in the month.
func (p period) hasDay(d casework.Day) bool { return d.Valid() && string(d)[:7] == string(p.month) }

// lastDay is the last day of the month.
func (p period) lastDay() casework.Day { return casework.DayOf(p.until.AddDate(0, 0, -1)) }

// A beneficiary is a person served in the month: where they stand in the four columns, and in which group
// of each breakdown they were at the start and at the end.
type beneficiary struct {
	Case    casework.CaseID `json:"case"`
	Opening bool            `json:"o,omitempty"`
	In      bool            `json:"i,omitempty"`
	Out     bool            `json:"x,omitempty"`
	Closing bool            `json:"c,omitempty"`
	Start   []string        `json:"a"`
	End     []string        `json:"z,omitempty"` // nil: as at the start
}

// beneficiaryOf counts a span of a case in the month. ok is false if it lies outside.
func (p period) beneficiaryOf(f caseFacts, s span) (m beneficiary, ok bool) {
	open := s.out.IsZero()
	m = beneficiary{
		Case:    f.c.ID,
		Opening: s.in.Before(p.from) && (open || !s.out.Before(p.from)),
		In:      p.has(s.in),
		Out:     !open && p.has(s.out) && s.in.Before(p.until),
		Closing: s.in.Before(p.until) && (open || !s.out.Before(p.until)),
	}
	if !m.Opening && !m.In {
		return m, false
	}
	end := p.until
	if m.Out {
		end = s.out
	}
	switch m.Start = f.groups(end, p.zone); {
	case m.Opening && m.Closing:
		if start := f.groups(p.from, p.zone); !slices.Equal(start, m.Start) {
			m.Start, m.End = start, m.Start
		}
	case m.Opening:
		m.Start = f.groups(p.from, p.zone)
	}
	return m, true
}

// count counts a month.
func (p period) count(facts []caseFacts) (tallies, []beneficiary) {
	t := tallies{}
	for _, code := range []string{"open", "in", inNew, inAgain, inHandoff, "out", "out.reunified", "out.referred", "out.goal", "out.resigned",
		"out.left", "out.died", outOther, "close", "reunified", "died", "absconded", "nik.none", "nik.recording", "nik.issued", "response",
		"assessed", "planned", "conferences", "incidents"} {
		t.of(code)
	}
	var movers []beneficiary
	for _, one := range presences(facts) {
		if m, ok := p.beneficiaryOf(one.caseFacts, one.span); ok {
			movers = append(movers, m)
			t.flow(m, one.span)
			p.arrived(t, one.caseFacts, one.span)
		}
	}
	for _, f := range facts {
		p.papers(t, f)
		p.notes(t, f)
		p.response(t, f)
		p.stages(t, f)
	}
	t.conclude("response.hours", median)
	t.conclude("assessed.on time", share(func(days float64) bool { return int(days) <= p.calendar.Deadlines.Assessment }))
	return t, movers
}

func (t tallies) flow(m beneficiary, s span) {
	for _, column := range []struct {
		in   bool
		code string
	}{{m.Opening, "open"}, {m.In, "in"}, {m.In, s.how}, {m.Out, "out"}, {m.Out, s.why}, {m.Closing, "close"}} {
		if column.in {
			t.add(column.code, m.Case)
		}
	}
	also := map[string]string{"out.reunified": "reunified", "out.died": "died", "out.left": "absconded"}[s.why]
	if m.Out && also != "" {
		t.add(also, m.Case)
	}
}

// share returns a function that gives the percentage of values that satisfy ok.
func share(ok func(float64) bool) func([]float64) float64 {
	return func(list []float64) float64 {
		n := 0
		for _, v := range list {
			if ok(v) {
				n++
			}
		}
		return 100 * float64(n) / float64(len(list))
	}
}

func median(values []float64) float64 {
	list := slices.Sorted(slices.Values(values))
	n := len(list)
	if n%2 == 1 {
		return list[n/2]
	}
	return (list[n/2-1] + list[n/2]) / 2
}

func oneDecimal(v float64) float64 { return math.Round(v*10) / 10 }
