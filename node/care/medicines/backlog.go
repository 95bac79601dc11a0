package medicines

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

const (
	// allDays is earlier than every day.
	allDays domain.Day = "0"
	// maxAnswered keeps one transaction short.
	maxAnswered = 2000
)

// A BacklogAnswer is one answer for many overdue doses. Those rarer than daily need their own.
type BacklogAnswer struct {
	Before  time.Time `json:"before" doc:"It answers the overdue doses that were due before this"`
	Outcome string    `json:"outcome" enum:"taken,withheld,unknown"`
	Remark  string    `json:"remark" doc:"How you know"`
}

// AnsweredDoses counts what a BacklogAnswer did.
type AnsweredDoses struct {
	Answered int `json:"answered"`
	Left     int `json:"left" doc:"One call answers the oldest 2,000; repeat it for these"`
}

var sharedOutcomes = []string{care.DoseTaken, care.DoseWithheld, care.DoseUnknown}

// AnswerBacklog writes an entry in the caller's name for each such dose. The errors are those of WriteDose.
func (s Service) AnswerBacklog(ctx context.Context, by domain.Actor, id domain.CaseID, in BacklogAnswer) (n AnsweredDoses, err error) {
	err = s.write(ctx, by, id, scope{ofDose, allDays}, func(c *change) error {
		var faults domain.Checker
		faults.OneOf("outcome", in.Outcome, sharedOutcomes...)
		faults.Need("remark", in.Remark, domain.MaxValue/2)
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		now := c.loader.Now
		open := slices.DeleteFunc(c.Open(now), func(d medchart.Due) bool { return d.IsRare() || !d.IsOverdue(now) || !d.At().Before(in.Before) })
		n = AnsweredDoses{Answered: min(len(open), maxAnswered), Left: max(0, len(open)-maxAnswered)}
		var slots []care.Slot
		for _, d := range open[n.Left:] {
			slots = append(slots, d.Slot(now))
		}
		return c.answerAll(slots, NewDose{Outcome: in.Outcome, Remark: in.Remark})
	})
	return stored.ZeroOnError(n, err)
}

func (c *change) answerAll(slots []care.Slot, in NewDose) error {
	in.AtDueTime = true
	var entries []medchart.Entry
	for _, slot := range slots {
		if !slot.Rare {
			entries = append(entries, c.newEntry(slot, in))
		}
	}
	return c.saveEntries(entries)
}

// The answers to whether the medicines were changed during an absence.
const (
	Unchanged    = "no"
	Changed      = "yes"
	MaybeChanged = "unknown"
)

// Elsewhere is the stored giver of a dose during an absence, unless somebody is named.
const Elsewhere = "di luar balai"

// A ReturnReport says what happened to a person's medicines during an absence.
type ReturnReport struct {
	Doses   []NewDose `json:"doses,omitempty" doc:"What was given elsewhere, or not. A due dose without an answer stays open"`
	Others  string    `json:"others,omitempty" enum:"taken,withheld,unknown" doc:"The outcome of all other daily doses of the absence"`
	Changed string    `json:"changed" enum:"no,yes,unknown" doc:"Whether a medicine was added, changed or stopped. Unless no, each line waits for a confirmation"`
	Giver   string    `json:"giver,omitempty" doc:"Who gave the others"`

	Matching []care.ID `json:"matching,omitempty" doc:"After a transfer: the lines that are the same on the travel sheet. They are confirmed if changed is no, which here says that the sheet has no other allergy or medicine"`
	Basis    string    `json:"basis,omitempty" doc:"From getMedicines; needed with matching. 409 if the chart has changed since"`
}

// awayDoses returns the open doses of the absences that nobody has asked about, the newest first.
func awayDoses(chart *medchart.Chart, now time.Time) (slots []care.Slot) {
	away := chart.UncheckedReturn(now)
	if away == nil {
		return nil
	}
	for _, d := range chart.Open(now) {
		if d.At().Before(away.From) || len(slots) == maxAnswered {
			break
		}
		if slot := d.Slot(now); d.MayBeAway() && (slot.State == care.DoseAway || slot.State == care.DoseLate) {
			slots = append(slots, slot)
		}
	}
	return slots
}

// CheckReturn records what was given elsewhere, after which the chart offers doses again. The errors are those of WriteDose.
// After a transfer it also records the comparison with the travel sheet, or that the person is back: see sayBackAfterEnd.
func (s Service) CheckReturn(ctx context.Context, by domain.Actor, id domain.CaseID, in ReturnReport) error {
	return s.write(ctx, by, id, scope{ofDose, allDays}, func(c *change) error {
		var faults domain.Checker
		faults.OneOf("changed", in.Changed, Unchanged, Changed, MaybeChanged)
		faults.OneOfOrEmpty("others", in.Others, sharedOutcomes...)
		faults.Text("giver", in.Giver, domain.MaxValue)
		if len(in.Matching) > 0 {
			faults.Need("basis", in.Basis, domain.MaxValue)
		}
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		if err := s.sayBackAfterEnd(c); err != nil {
			return err
		}
		if err := c.confirmMatching(in); err != nil {
			return err
		}
		if err := c.writeDoses(in.Doses); err != nil {
			return err
		}
		now := c.loader.Now
		if in.Others != "" {
			if err := c.answerAll(awayDoses(c.Chart, now), NewDose{Outcome: in.Others, Giver: cmp.Or(in.Giver, Elsewhere)}); err != nil {
				return err
			}
		}
		check := medchart.ReturnCheck{At: now.UTC(), By: by.User, Changed: in.Changed != Unchanged, Misdated: c.MisdatedEnds()}
		return returnChecksTable.Put(c.loader.Tx, id, s.base.NewID(), check)
	})
}

var returnChecksTable = stored.Table[medchart.ReturnCheck]{Name: table.ReturnChecks}

// sayBackAfterEnd takes the check for "is back", if the person's transfer has ended and no balai has them. Releases before 1.0
// brought such a person back by themselves, so a program that was written for them records only the check.
func (s Service) sayBackAfterEnd(c *change) error {
	here := c.Person.Cases[0]
	transfer, err := journey.TransferOf(c.loader.Tx, here)
	isMissing := transfer.ID == here.Unsettled && journey.PlaceOf(transfer).IsOnTheRoad()
	if err != nil || !isMissing {
		return err
	}
	if err := s.cases.Assistance().NoteBack(c.loader.Tx, transfer.ID); err != nil {
		return err
	}
	if here, err = domain.CaseOf(c.loader.Tx, here.ID); err != nil {
		return err
	}
	c.loader.Now = s.base.Now() // the check must not be older than the return
	if c.File, err = c.loader.Load(here); err != nil {
		return err
	}
	c.Chart = c.Without(c.may.Closed)
	return nil
}

// confirmMatching is the one confirmation that a carer may write. It names only a line's own steps as seen, so an
// allergy, the stop of another line and a duplicate still hold it (rules 7 and 8).
func (c *change) confirmMatching(in ReturnReport) error {
	now := c.loader.Now
	if in.Basis != "" && in.Basis != c.basis(c.may) || len(in.Matching) > 0 && c.SheetState(now) == "" {
		return ErrChanged
	}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.Matching))) {
		line := c.Line(id)
		if line == nil {
			return errNoMedicine
		}
		if in.Changed != Unchanged || !line.IsBrought(now) {
			continue
		}
		if err := c.confirmBrought(line); err != nil {
			return err
		}
	}
	return nil
}

func (c *change) confirmBrought(line *medchart.Line) error {
	d, err := c.draft(line.ID)
	if err != nil {
		return err
	}
	d.step.Data.Confirms = true
	if _, err := d.see(MedicineConfirmation{}, false); err != nil {
		return err
	}
	_, err = d.save(line.Version())
	return err
}
