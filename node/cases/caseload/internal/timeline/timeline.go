// Package timeline keeps the dated steps of a case in order when a stage changes or a day is corrected.
package timeline

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Row is a row of Steps. Only the HistoryEntry travels with the file.
type Row struct {
	domain.HistoryEntry
	feature.StepChanges
	ByWork  bool `json:"byWork,omitempty"`  // a move that followed the work, and that nobody has asked for since
	NewLead bool `json:"newLead,omitempty"` // an edit that gave the case to somebody

	Imported care.Imported `json:"imported,omitzero"` // of the step with which an import opened the case
}

var StepsTable = stored.Table[Row]{Name: table.Steps}

// A Timeline dates the steps that this balai has taken in one case.
type Timeline struct {
	casewrite.File
	// EndMoved corrects what rests on the day on which the case ended.
	EndMoved func(was, day domain.Day) error
}

// DatedSteps are the dated steps of this balai, oldest first.
func (t Timeline) DatedSteps() ([]Row, error) {
	rows, err := StepsTable.Rows(t.Tx(), t.Case().ID)
	rows = slices.DeleteFunc(rows, func(r Row) bool { return !r.Dated() || r.Balai != t.Balai() })
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Stage, b.Stage)) })
	return rows, err
}

// TimesOfMoves dates each move by the work that made it, in order and after the steps before. Work
// that has lain in the file without moving the case, as during an offer or under an older program,
// moves it today: a note must not rewrite months that are over.
func (t Timeline) TimesOfMoves(ends []stagework.Deed, lastSaved time.Time) ([]time.Time, error) {
	rows, err := t.DatedSteps()
	last := t.Case().Opened
	for _, r := range rows {
		if !r.At.After(t.Now()) {
			last = casewrite.Later(last, r.At)
		}
	}
	justSaved := ends[0].Written.After(lastSaved) || ends[0].Written.Equal(t.Now())
	times, at := make([]time.Time, len(ends)), last
	for i, end := range ends {
		if at = casewrite.Later(at.Add(time.Nanosecond), end.At); !justSaved {
			at = t.Now()
		}
		latest := t.Now().Add(time.Duration(i + 1 - len(ends)))
		times[i] = casewrite.Later(casewrite.Earlier(at, latest), casewrite.Earlier(last, t.Now())).UTC()
	}
	return times, err
}

// GiveWay keeps the moves that followed the work on their side of a step that somebody dates. What
// a person says of a day counts for more than what the node concluded.
func (t Timeline) GiveWay(before []Row, at time.Time, after []Row) error {
	for i := range before {
		r, limit := before[len(before)-1-i], at.Add(time.Duration(-1-i))
		if !r.ByWork || !r.At.After(limit) {
			break
		}
		if err := t.moveStep(r.HistoryEntry, limit); err != nil {
			return err
		}
	}
	for i, r := range after {
		limit := at.Add(time.Duration(1 + i))
		if !r.ByWork || !r.At.Before(limit) {
			break
		}
		if err := t.moveStep(r.HistoryEntry, limit); err != nil {
			return err
		}
	}
	return nil
}

// giveWayToDay is GiveWay for a step whose day is being corrected; "" is the opening.
func (t Timeline) giveWayToDay(step string, day domain.Day) error {
	rows, err := t.DatedSteps()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(rows, func(r Row) bool { return r.ID == step || step == "" && r.What == domain.WasOpened })
	before := rows[:max(i, 0)]
	at := t.OnDay(day, lastByHand(before, time.Time{}, t.Now()))
	return t.GiveWay(before, casewrite.Earlier(at, t.Now().Add(-time.Microsecond)), rows[i+1:])
}

// lastByHand is the time of the last of rows that did not follow the work, or else from. It leaves
// room for the moves that followed the work since.
func lastByHand(rows []Row, from, now time.Time) time.Time {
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

// LastStepTime is when the case came to the point at which it stands, if that was after from.
// What a clock that ran ahead has written does not count, nor does a move that followed the work.
func (t Timeline) LastStepTime(from time.Time) (time.Time, error) {
	last := from
	if last.After(t.Now()) {
		last = time.Time{}
	}
	rows, err := t.DatedSteps()
	return lastByHand(rows, last, t.Now()), err
}

// Redate moves a step, or the opening if step is "", to a day that the caller has checked.
func (t Timeline) Redate(step string, day domain.Day) error {
	if err := t.giveWayToDay(step, day); err != nil {
		return err
	}
	all, err := domain.StepsTable.Rows(t.Tx(), t.Case().ID)
	if err != nil {
		return err
	}
	mine := slices.DeleteFunc(all, func(s domain.HistoryEntry) bool { return !s.Dated() || s.Balai != t.Balai() })
	if step == "" {
		return t.redateOpening(day, mine)
	}
	return t.redateStep(mine, step, day)
}

// redateOpening corrects when the person came.
func (t Timeline) redateOpening(day domain.Day, steps []domain.HistoryEntry) error {
	at := t.OnDay(day, time.Time{})
	if at.After(t.Now()) {
		at = t.Now()
	}
	for _, s := range steps {
		switch {
		case s.What == domain.WasOpened || s.At.After(t.Now()): // the opening moves too; a future step is itself wrong
		case t.Day(s.At) < day:
			return outOfOrder
		case s.At.Before(at):
			at = s.At
		}
	}
	t.Case().Opened, t.Case().Clock = at, false
	for _, s := range steps {
		if s.What == domain.WasOpened {
			return t.moveStep(s, at)
		}
	}
	return nil
}

var outOfOrder = domain.JoinFieldErrors(domain.FieldError{
	Field: "day",
	Words: "does not fit between what happened before it and after it",
})

// redateStep moves one of steps to a day: to noon, else to where it fits among the others
// of that day.
func (t Timeline) redateStep(steps []domain.HistoryEntry, step string, day domain.Day) error {
	i := slices.IndexFunc(steps, func(s domain.HistoryEntry) bool { return s.ID == step })
	if i < 0 {
		return domain.NotFound.Because("there is no such step whose day can be corrected here")
	}
	s, zone := steps[i], t.Zone()
	came := t.Day(t.Case().Opened)
	if day < came && !t.Case().Opened.After(t.Now()) && s.What != domain.WasReceived { // a file may come after its person
		return outOfOrder
	}
	places := []time.Time{t.OnDay(day, time.Time{}), day.In(zone)}
	for _, other := range steps {
		if other.ID != s.ID && t.Day(other.At) == day {
			places = append(places, other.At.Add(time.Nanosecond))
		}
	}
	for _, at := range places {
		steps[i].At = at.UTC()
		if !at.After(t.Now()) && t.Case().ReachedBy(steps) {
			return t.moveStep(s, steps[i].At)
		}
	}
	return outOfOrder
}

// moveStep writes when a step happened, and what follows from it.
func (t Timeline) moveStep(s domain.HistoryEntry, at time.Time) error {
	was := s.At
	if s.Written.IsZero() {
		s.Written = was
	}
	s.At, s.Clock = at, false
	if t.Day(s.Arrived) != t.Day(at) {
		s.Arrived = time.Time{}
	}
	var row Row // its Changes stay: they may have to follow the case
	if _, err := StepsTable.Get(t.Tx(), t.Case().ID, s.ID, &row); err != nil {
		return err
	}
	row.HistoryEntry = s
	if err := casewrite.Put(t, StepsTable, s.ID, row); err != nil {
		return err
	}
	if s.What == domain.WasReceived && at.Before(t.Case().Opened) {
		t.Case().Opened = at
	}
	if s.What != domain.WasClosed || !t.Case().Ended.Equal(was) {
		return nil
	}
	t.Case().Ended = at
	return t.EndMoved(t.Day(was), t.Day(at))
}

// OwnWorkLedOn reports whether each move from a stage to that of the case followed the work of the caller.
func (t Timeline) OwnWorkLedOn(byWork []Row, from domain.Stage) bool {
	for stage := t.Case().Stage; stage > from; stage-- {
		if !slices.ContainsFunc(byWork, func(r Row) bool { return r.Stage == stage && r.By == t.By() }) {
			return false
		}
	}
	return true
}

// ConfirmMoves answers a caller who asks for a move that is among those which followed the work.
// at is when the caller says that it happened, or zero.
func (t Timeline) ConfirmMoves(byWork []Row, to domain.Stage, why string, at time.Time) error {
	i := slices.IndexFunc(byWork, func(r Row) bool { return r.Stage == to })
	if i < 0 { // the stage that the caller had set: a repetition
		return nil
	}
	if !at.IsZero() {
		if err := t.GiveWay(byWork[:i], at, byWork[i+1:]); err != nil {
			return err
		}
		if err := t.moveStep(byWork[i].HistoryEntry, at); err != nil {
			return err
		}
	}
	t.Case().Revision++ // its history has changed, and so it gets a new version as with any move
	return t.TakeAsKnown(to, why)
}

// TakeAsKnown notes that people know of the moves up to a stage, so that asking for one of these
// stages again means going back. The last of these moves gets the reason.
func (t Timeline) TakeAsKnown(upTo domain.Stage, why string) error {
	rows, err := t.DatedSteps()
	if err != nil {
		return err
	}
	for _, r := range rows {
		if !r.ByWork || r.Stage > upTo {
			continue
		}
		if r.ByWork = false; r.Stage == upTo {
			r.Words = why
		}
		if err := casewrite.Put(t, StepsTable, r.ID, r); err != nil {
			return err
		}
	}
	return nil
}
