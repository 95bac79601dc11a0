package caseload

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// stageWork says what ends each stage. Every line must be reached, by any one of its milestones:
// later work stands in for what can be impossible. The first milestone of a line is the one that is
// asked for. The first line is what must be done anew after the case went back.
var stageWork = map[casework.Stage][][]casework.Milestone{
	casework.Access:    {{casework.RapidAssessed, casework.Assessed}, {casework.ToBeServed}},
	casework.Agreement: {{casework.Agreed}},
	casework.Assessment: {
		{casework.Assessed}, {casework.FourDomains},
		{casework.Conferred, casework.PlanApproved}, {casework.TeamHeard, casework.PlanApproved}, {casework.Agreed},
	},
	casework.Planning:       {{casework.PlanApproved}, {casework.Agreed}},
	casework.Implementation: {{forms.Reviewed}, {casework.Agreed}},
}

// ending returns the last of the deeds that end a stage, or else what the stage lacks.
func (w work) ending(stage casework.Stage, since time.Time) (last deed, lacks casework.Milestone) {
	for _, line := range stageWork[stage] {
		d, found := w.first(since, line...)
		if !found {
			return last, w.wayTo(line[0])
		}
		last, since = deed{later(last.at, d.at), later(last.written, d.written)}, time.Time{}
	}
	return last, ""
}

// wayTo is m, or the work that has to come before it.
func (w work) wayTo(m casework.Milestone) casework.Milestone {
	switch {
	case m == casework.PlanApproved && !w.has(casework.Planned):
		return casework.Planned
	case m == forms.Reviewed && !w.has(servedByPlan):
		return casework.Served
	}
	return m
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// stagesAhead returns the deed that ends each stage from that of the case on, as far as the work
// goes, and what is lacking there. Where the case has been before, only new work counts: else a
// case that somebody took back would run forward again with the next note.
func (f *caseTx) stagesAhead(w work) (ends []deed, lacks casework.Milestone, err error) {
	steps, err := stored.Rows[casework.Step](f.tx, table.Steps, f.c.ID)
	var furthest casework.Stage
	var entered time.Time
	for _, s := range steps {
		if s.Dated() {
			furthest = max(furthest, s.Stage)
		}
		if s.What == casework.WasMoved && s.Stage == f.c.Stage {
			entered = later(entered, cmp.Or(s.Written, s.At))
		}
	}
	for stage := f.c.Stage; stage < casework.Monitoring; stage++ {
		since := entered
		if stage >= furthest || stage == casework.Agreement && stage != f.c.Stage { // a consent holds on
			since = time.Time{}
		}
		end, lacks := w.ending(stage, since)
		if lacks != "" {
			return ends, lacks, err
		}
		ends = append(ends, end)
	}
	return ends, "", err
}

// followWork takes the case forward as far as its work goes. Every write to a case passes here.
//
// The version of the case stays: whoever read the case before saving the work has missed nothing
// that somebody else decided, and may go on with what they know.
func (f *caseTx) followWork() error {
	if f.was.State != casework.Open || f.c.Stage >= casework.Monitoring || f.editable(f.c) != nil {
		return nil
	}
	w, err := workAhead(f)
	if err != nil || w == nil {
		return err
	}
	ends, _, err := f.stagesAhead(w)
	if err != nil || len(ends) == 0 {
		return err
	}
	if short, err := f.onShortPath(w); err != nil || short {
		return err
	}
	times, err := f.timesOfMoves(ends)
	if err != nil {
		return err
	}
	for _, at := range times {
		f.c.Stage++
		s := casework.Step{ID: f.cfg.NewID(), Case: f.c.ID, At: at, By: f.by, Balai: f.cfg.Balai, What: casework.WasMoved, Stage: f.c.Stage}
		if f.day(at) == f.day(f.now) {
			s.Clock = f.clockIsWrong()
		} else {
			s.Written = f.now
		}
		if err := put(f.tx, table.Steps, f.c.ID, s.ID, stepRow{Step: s, ByWork: true}); err != nil {
			return err
		}
	}
	return nil
}

// workAhead reads the work that stageWork asks for from the stage of the case on, or returns nil if the case
// cannot move. Judging the forms costs more than the rest of a write, and only the first three stages need them.
func workAhead(f *caseTx) (work, error) {
	if f.c.Stage <= casework.Access {
		return f.work()
	}
	w := work{}
	if err := f.readConsentWork(w); err != nil || !w.has(casework.Agreed) {
		return nil, err
	}
	if f.c.Stage == casework.Assessment {
		sheets, err := stored.Rows[forms.Sheet](f.tx, table.FormSheets, f.c.ID)
		isSigned := func(s forms.Sheet) bool { return len(s.Signatures) > 0 }
		if err != nil || !slices.ContainsFunc(sheets, isSigned) {
			return nil, err
		}
	}
	if f.c.Stage <= casework.Assessment {
		return f.work()
	}
	if err := f.readNoteWork(w); err != nil {
		return nil, err
	}
	return w, f.readCareWork(w)
}

// onShortPath reports whether the balai only informs and refers, and has not begun to serve the
// person either. Such a case does not walk the stages.
func (f *caseTx) onShortPath(w work) (bool, error) {
	if f.c.Stage != casework.Access || w.has(casework.Assessed) || w.has(casework.Planned) {
		return false, nil
	}
	ofBalai, err := ModeOfBalai(f.tx)
	mode := ModeOfCase(f.c, ofBalai)
	return mode == casework.SRP || mode == casework.SEP, err
}

// timesOfMoves dates each move by the work that made it, in order and after the steps before. Work
// that has lain in the file without moving the case, as during an offer or under an older program,
// moves it today: a note must not rewrite months that are over.
func (f *caseTx) timesOfMoves(ends []deed) ([]time.Time, error) {
	rows, err := f.datedSteps()
	last := f.c.Opened
	for _, r := range rows {
		if !r.At.After(f.now) {
			last = later(last, r.At)
		}
	}
	justSaved := ends[0].written.After(f.was.Changed) || ends[0].written.Equal(f.now)
	times, at := make([]time.Time, len(ends)), last
	for i, end := range ends {
		if at = later(at.Add(time.Nanosecond), end.at); !justSaved {
			at = f.now
		}
		latest := f.now.Add(time.Duration(i + 1 - len(ends)))
		times[i] = later(earlier(at, latest), earlier(last, f.now)).UTC()
	}
	return times, err
}

// datedSteps are the dated steps of this balai, oldest first.
func (f *caseTx) datedSteps() ([]stepRow, error) {
	rows, err := stored.Rows[stepRow](f.tx, table.Steps, f.c.ID)
	rows = slices.DeleteFunc(rows, func(r stepRow) bool { return !r.Dated() || r.Balai != f.cfg.Balai })
	slices.SortFunc(rows, func(a, b stepRow) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Stage, b.Stage)) })
	return rows, err
}

// giveWay keeps the moves that followed the work on their side of a step that somebody dates. What
// a person says of a day counts for more than what the node concluded.
func (f *caseTx) giveWay(before []stepRow, at time.Time, after []stepRow) error {
	for i := range before {
		r, limit := before[len(before)-1-i], at.Add(time.Duration(-1-i))
		if !r.ByWork || !r.At.After(limit) {
			break
		}
		if err := f.moveStep(r.Step, limit); err != nil {
			return err
		}
	}
	for i, r := range after {
		limit := at.Add(time.Duration(1 + i))
		if !r.ByWork || !r.At.Before(limit) {
			break
		}
		if err := f.moveStep(r.Step, limit); err != nil {
			return err
		}
	}
	return nil
}

// giveWayToDay is giveWay for a step whose day is being corrected; "" is the opening.
func (f *caseTx) giveWayToDay(step string, day casework.Day) error {
	rows, err := f.datedSteps()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(rows, func(r stepRow) bool { return r.ID == step || step == "" && r.What == casework.WasOpened })
	before := rows[:max(i, 0)]
	at := f.onDay(day, lastByHand(before, time.Time{}, f.now))
	return f.giveWay(before, earlier(at, f.now.Add(-time.Microsecond)), rows[i+1:])
}

// lastByHand is the time of the last of rows that did not follow the work, or else from. It leaves
// room for the moves that followed the work since.
func lastByHand(rows []stepRow, from, now time.Time) time.Time {
	last := from
	for _, r := range rows {
		switch {
		case r.At.After(now) || !r.At.After(last):
		case r.ByWork:
			last = last.Add(time.Nanosecond)
		default:
			last = r.At
		}
	}
	return last
}
