package medicines

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/writehook"
)

// A NewDose says what became of a dose, or corrects that.
type NewDose struct {
	Medicine care.ID    `json:"medicine,omitempty" doc:"Its line"`
	Unlisted string     `json:"unlisted,omitempty" doc:"In place of medicine: the name of one that is not on the list, and was taken once. It needs amount"`
	Day      domain.Day `json:"day,omitempty" doc:"Without it: today"`
	Time     string     `json:"time,omitempty" doc:"When it was due. Without it the entry answers no due dose, and is of givenAt or of now"`
	Outcome  string     `json:"outcome" enum:"taken,refused,withheld,unknown,cancelled,slip" doc:"slip takes back what was written"`
	Remark   string     `json:"remark,omitempty"`
	Corrects uint64     `json:"corrects,omitempty" doc:"The version of the slot, to write over what stands there"`

	GivenAt   time.Time `json:"givenAt,omitzero" doc:"When it happened. With it, a dose outside the schedule is stored too"`
	AtDueTime bool      `json:"atDueTime,omitempty" doc:"In place of givenAt: at about its due time, as from a list on paper"`
	Extra     bool      `json:"extra,omitempty" doc:"It is a further dose, beside any that was due or recorded at that minute"`
	Amount    string    `json:"amount,omitempty" doc:"If not as ordered. With ifOffered, an order with variableAmount needs it"`
	Giver     string    `json:"giver,omitempty" doc:"Who gave it, if not you"`

	Step      uint64 `json:"step,omitempty" doc:"Of the medicine as you saw it; 409 if it has changed"`
	IfOffered bool   `json:"ifOffered,omitempty" doc:"409 if the chart does not offer a dose that is taken now or at givenAt. Otherwise that is stored and flagged"`
	Despite   string `json:"despite,omitempty" doc:"With ifOffered: the holds that you have seen and accept, separated by spaces"`
}

// A HeldError comes with the Conflict of a dose that was to be saved only if it is offered.
type HeldError struct{ Holds []care.DoseHold }

func (HeldError) Error() string { return "the dose is not offered" }

const (
	// resentWithin is how long the same tap by the same account counts as a repeated request, and not as a second phone.
	resentWithin = 2 * time.Minute
	// clockTolerance is how far ahead the clock of a caller may be.
	clockTolerance = time.Minute
	// oldestDose catches a wrong year.
	oldestDose = 10 * 366
)

var outcomes = append([]string{care.DoseUnknown, care.DoseCancelled}, care.DoseOutcomes...)

func (in NewDose) check(now time.Time) error {
	var faults domain.Checker
	today := domain.DayOf(now)
	if day := cmp.Or(in.Day, today); !day.Valid() || day > today.Plus(care.MaxEveryDays) || day < today.Plus(-oldestDose) {
		faults.Addf("day", "is not a day on which a dose can be recorded")
	}
	clock, err := time.Parse(medchart.ClockLayout, in.Time)
	if in.Time != "" && (err != nil || clock.Format(medchart.ClockLayout) != in.Time) {
		faults.Addf("time", "must be a time of day such as 09:30")
	}
	if !in.GivenAt.IsZero() && (in.GivenAt.After(now.Add(clockTolerance)) || in.GivenAt.Before(now.AddDate(0, 0, -oldestDose))) {
		faults.Addf("givenAt", "must be a time that has passed")
	}
	faults.OneOf("outcome", in.Outcome, outcomes...)
	faults.Text("amount", in.Amount, domain.MaxValue)
	return domain.JoinFieldErrors(faults...)
}

// earliestDay is the first day whose entries decide about in.
func (in NewDose) earliestDay(zone *time.Location) domain.Day {
	if in.GivenAt.IsZero() {
		return in.Day
	}
	given := domain.DayOf(in.GivenAt.In(zone))
	return min(given, cmp.Or(in.Day, given))
}

// WriteDose writes a dose once, and returns its slot. The same again by the same person changes nothing. If the slot
// has something else, or a colleague's entry, the error is Stale with the care.Slot as it stands. Other errors are
// Invalid with the fields, NotFound, Forbidden, or Conflict, which may come with a HeldError.
func (s Service) WriteDose(ctx context.Context, by domain.Actor, id domain.CaseID, in NewDose) (slot care.Slot, err error) {
	var single *draft
	err = s.write(ctx, by, id, scope{ofDose, in.earliestDay(s.base.Zone)}, func(c *change) error {
		writehook.Returns(ctx, func() care.Slot { return slot })
		if in.Medicine == "" && in.Unlisted != "" {
			if single, err = c.listSingleDose(&in); err != nil {
				return err
			}
		}
		var entries []medchart.Entry
		slot, entries, err = c.answer(in)
		if err != nil || len(entries) == 0 {
			return err
		}
		slot = c.slotWith(entries[0])
		return c.saveEntries(entries)
	})
	if failed := s.auditAllergyCheck(ctx, by, single); failed != nil {
		return care.Slot{}, failed
	}
	return stored.ZeroOnError(slot, err)
}

func (c *change) slotWith(e medchart.Entry) care.Slot {
	slot, _ := c.With(nil, []medchart.Entry{e}).Line(e.Medicine).Slot(e.Day, e.Time, e.Extra, c.loader.Now)
	if e.Outcome == care.DoseSlip {
		slot.State = care.DoseSlip
	}
	return slot
}

// answer returns the slot as it stands, and the one entry to add unless nothing changes.
func (c *change) answer(in NewDose) (care.Slot, []medchart.Entry, error) {
	line := c.Line(in.Medicine)
	switch err := in.check(c.loader.Now); {
	case err != nil:
		return care.Slot{}, nil, err
	case line == nil:
		return care.Slot{}, nil, errNoMedicine
	case in.Step != 0 && in.Step != line.Version():
		return care.Slot{}, nil, ErrChanged
	case in.Outcome == care.DoseCancelled && !c.may.Keeps:
		return care.Slot{}, nil, errNotKeeper
	}
	slot, err := c.findSlot(line, &in)
	if err != nil {
		return slot, nil, err
	}
	e := c.newEntry(slot, in)
	last, settled := slot.Settled()
	isOpenAgain := settled && (slot.Offered || slot.Open && !slot.Rare) // it was not given elsewhere
	switch {
	case isOpenAgain && (in.IfOffered || in.Outcome == care.DoseTaken):
	case settled && repeats(e.WrittenDose, last, in), !settled && in.Outcome == care.DoseSlip:
		return slot, nil, nil
	case settled && in.Corrects != slot.Version:
		return slot, nil, domain.Stale(slot, e.Dose)
	case settled && last.Medicine != line.ID && in.Outcome == care.DoseSlip:
		return slot, nil, domain.Conflict.Because("this dose was recorded in another case of the person; take it back there")
	}
	if err := c.checkEntry(slot, e, in); err != nil {
		return slot, nil, err
	}
	return slot, []medchart.Entry{e}, nil
}

// findSlot also gives in its true time, if that follows from the slot.
func (c *change) findSlot(line *medchart.Line, in *NewDose) (care.Slot, error) {
	now := c.loader.Now
	day := cmp.Or(in.Day, domain.DayOf(now))
	errNoTime := domain.JoinFieldErrors(
		domain.FieldError{Field: "time", Words: "is not a time of this medicine on that day; the list may have changed"},
	)
	if in.Time == "" && in.GivenAt.IsZero() {
		if day != domain.DayOf(now) || line.Unscheduled(now).Extra && !in.Extra {
			return care.Slot{}, errNoTime
		}
		if slot, found := line.JustGiven(now, resentWithin); found && !line.Unscheduled(now).Offered {
			return slot, nil
		}
	}
	if in.Time == "" {
		return c.unscheduledSlot(line, *in), nil
	}
	slot, isKnown := line.Slot(day, in.Time, in.Extra, now)
	switch {
	case !isKnown && (slot.At.After(now) || in.GivenAt.IsZero() && line.Unscheduled(slot.At).Extra):
		return slot, errNoTime
	case !isKnown:
		in.GivenAt = cmp.Or(in.GivenAt, slot.At)
	case in.GivenAt.IsZero() && len(slot.Written) == 0 && now.Before(slot.At.Add(-care.DoseLeeway)):
		return slot, domain.JoinFieldErrors(domain.FieldError{Field: "time", Words: "is more than an hour ahead"})
	}
	return slot, nil
}

// unscheduledSlot is named by the minute of the dose. If a colleague's further dose has that minute, a dose that is
// checked against the limits takes the next one, so that both count.
func (c *change) unscheduledSlot(line *medchart.Line, in NewDose) (slot care.Slot) {
	now := c.loader.Now
	for at := cmp.Or(in.GivenAt, now).In(now.Location()); ; at = at.Add(time.Minute) {
		slot, _ = line.Slot(domain.DayOf(at), at.Format(medchart.ClockLayout), in.Extra, now)
		last, settled := slot.Settled()
		if settled && isRepeatedHour(last.GivenAt, at) {
			continue
		}
		if isColleagues := settled && last.By != c.by.User; !isColleagues || !in.Extra || !in.IfOffered {
			slot.Holds = line.Unscheduled(now).Holds
			return slot
		}
	}
}

// isRepeatedHour reports whether a dose was given at the same clock reading in another zone, and so is another dose.
func isRepeatedHour(given, at time.Time) bool {
	isSameReading := given.Format(medchart.ClockLayout) == at.Format(medchart.ClockLayout)
	return !given.IsZero() && isSameReading && offsetMinutes(given) != offsetMinutes(at)
}

func (c *change) newEntry(slot care.Slot, in NewDose) medchart.Entry {
	now := c.loader.Now
	d := care.Dose{
		Medicine: slot.Medicine, Time: slot.Time, Extra: slot.Extra, What: slot.Name + ", " + cmp.Or(strings.TrimSpace(in.Amount), slot.Dose),
		Outcome: in.Outcome, Remark: strings.TrimSpace(in.Remark), Step: slot.Version + 1, At: now.UTC(),
		Replaces: medchart.Replaced(slot, c.loader.Here),
	}
	if in.Outcome == care.DoseTaken {
		d.Giver = cmp.Or(strings.TrimSpace(in.Giver), slot.Giver)
	}
	d.GivenAt, d.Estimated = trueTime(slot, in, now)
	d.GivenAt = d.GivenAt.In(now.Location()) // the next balai reads our zone from it
	return medchart.Entry{Day: slot.Day, WrittenDose: care.WrittenDose{Dose: d, By: c.by.User, Balai: c.loader.Here}}
}

func trueTime(slot care.Slot, in NewDose, now time.Time) (_ time.Time, isEstimate bool) {
	last, _ := slot.Settled()
	switch {
	case !in.GivenAt.IsZero():
		return in.GivenAt, false
	case last.Outcome == in.Outcome && !in.AtDueTime:
		return cmp.Or(last.GivenAt, medchart.EstimatedTime(slot.At, last.At)), last.Estimated || last.GivenAt.IsZero()
	case slot.At.Before(now) && (in.AtDueTime || in.Outcome != care.DoseTaken):
		return slot.At, true
	case now.After(slot.At.Add(care.DoseLeeway)) && !in.IfOffered:
		return medchart.EstimatedTime(slot.At, now), true
	}
	return now, false
}

func repeats(d, last care.WrittenDose, in NewDose) bool {
	isSame := d.By == last.By && d.Outcome == last.Outcome && d.Remark == last.Remark && d.Giver == last.Giver &&
		(in.Amount == "" || d.What == last.What) && (in.GivenAt.IsZero() && in.Corrects == 0 || d.GivenAt.Equal(last.GivenAt))
	isSecondTap := in.IfOffered && in.Corrects == 0 && d.At.After(last.At.Add(resentWithin))
	return isSame && !isSecondTap
}

func (c *change) checkEntry(slot care.Slot, e medchart.Entry, in NewDose) error {
	faults := domain.Checker(e.Encoded().Check())
	if in.Outcome == care.DoseTaken && in.IfOffered && slot.VariableAmount && slot.State != care.DoseTaken {
		faults.Need("amount", in.Amount, domain.MaxValue)
	}
	if in.Outcome == care.DoseCancelled && e.Remark == "" {
		faults.Addf("remark", "is missing")
	}
	if len(faults) > 0 || !in.IfOffered || in.AtDueTime || in.Outcome != care.DoseTaken {
		return domain.JoinFieldErrors(faults...)
	}
	holds := slot.Holds
	if !in.GivenAt.IsZero() {
		holds = c.slotWith(e).Flags
	}
	accepted := strings.Fields(in.Despite)
	if slices.ContainsFunc(holds, func(h care.DoseHold) bool { return !slices.Contains(accepted, string(h)) }) {
		refusal := domain.Conflict.Because("the chart does not offer this dose now, so nothing was saved; read why before you give it")
		return errors.Join(refusal, HeldError{holds})
	}
	return nil
}

// saveEntries adds them to the author's round of each day.
func (c *change) saveEntries(entries []medchart.Entry) error {
	byDay := map[domain.Day][]care.Dose{}
	for _, e := range entries {
		byDay[e.Day] = append(byDay[e.Day], e.Encoded())
	}
	var rounds []care.Record[care.Round]
	for _, day := range slices.Sorted(maps.Keys(byDay)) {
		round, err := c.nextRound(day)
		if err != nil {
			return err
		}
		round.Data.Doses = append(round.Data.Doses, byDay[day]...)
		if err := domain.JoinFieldErrors(round.Data.Check()...); err != nil {
			return err
		}
		rounds = append(rounds, round)
	}
	return caseload.PutRecords(c.writer, care.RoundsTable, rounds...)
}

func (c *change) nextRound(day domain.Day) (care.Record[care.Round], error) {
	fresh, prefix := caseload.NewRecord(c.writer, care.Round{Day: day}), care.RoundPrefix(day)
	fresh.ID = care.ID(prefix) + fresh.ID[len(prefix):]
	all, err := care.RoundsTable.WithPrefix(c.loader.Tx, fresh.Case, prefix)
	for _, r := range all {
		if r.Balai == fresh.Balai && r.By == fresh.By && r.Data.Day == day {
			r.Version++
			return r, err
		}
	}
	return fresh, err
}
