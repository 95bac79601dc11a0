package medicines

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/writehook"
)

// maxAtOnce is how many doses one call may name.
const maxAtOnce = 500

// A GivenRound says what became of one person's doses at one time. No call records the doses of several people.
type GivenRound struct {
	Day   domain.Day  `json:"day,omitempty" doc:"Without it: today"`
	Time  string      `json:"time" doc:"When they were due"`
	Doses []GivenDose `json:"doses"`

	IfOffered bool `json:"ifOffered,omitempty" doc:"As in writeDose"`
}

// A GivenDose is one medicine of a GivenRound.
type GivenDose struct {
	Medicine care.ID `json:"medicine"`
	Step     uint64  `json:"step" doc:"Of the medicine, as you saw it"`
	Outcome  string  `json:"outcome" enum:"taken,refused,withheld,unknown"`
	Reason   string  `json:"reason,omitempty" doc:"Needed if it was refused or withheld"`

	AtDueTime bool   `json:"atDueTime,omitempty" doc:"As in writeDose"`
	Amount    string `json:"amount,omitempty" doc:"As in writeDose"`
	Despite   string `json:"despite,omitempty" doc:"As in writeDose"`
}

func (in GivenRound) check() error {
	var faults domain.Checker
	faults.Need("time", in.Time, domain.MaxValue)
	if len(in.Doses) == 0 {
		faults.Addf("doses", "is missing")
	}
	for i, dose := range in.Doses {
		field := domain.IndexedFieldName("doses", i)
		faults.NeedID(field+".medicine", string(dose.Medicine))
		faults.OneOf(field+".outcome", dose.Outcome, care.DoseTaken, care.DoseRefused, care.DoseWithheld, care.DoseUnknown)
		if dose.Outcome == care.DoseRefused || dose.Outcome == care.DoseWithheld || dose.Reason != "" {
			faults.Need(field+".reason", dose.Reason, domain.MaxValue)
		}
	}
	return domain.JoinFieldErrors(faults...)
}

// RecordRound writes all doses or none. The errors are those of WriteDose. Unlike that, it refuses a dose that an allergy names.
func (s Service) RecordRound(ctx context.Context, by domain.Actor, id domain.CaseID, in GivenRound) error {
	return s.write(ctx, by, id, scope{ofDose, in.Day}, func(c *change) error {
		writehook.ReturnsNothing(ctx)
		if err := in.check(); err != nil {
			return err
		}
		var doses []NewDose
		for _, d := range in.Doses {
			line := c.Line(d.Medicine)
			if line == nil || d.Step != line.Version() || c.Person.Cases[0].Died != "" {
				return ErrChanged
			}
			slot, _ := line.Slot(cmp.Or(in.Day, s.base.Today()), in.Time, false, c.loader.Now)
			if d.Outcome == care.DoseTaken && slices.Contains(slot.Holds, care.HoldAllergy) {
				return domain.Conflict.Because("an allergy names one of these medicines, so nothing was saved; ask the prescriber first")
			}
			doses = append(doses, NewDose{
				Medicine: d.Medicine, Day: in.Day, Time: in.Time, Outcome: d.Outcome, Remark: d.Reason, Amount: d.Amount,
				AtDueTime: d.AtDueTime, IfOffered: in.IfOffered, Despite: d.Despite,
			})
		}
		return c.writeDoses(doses)
	})
}

// writeDoses judges each dose with those before it, so that one round cannot pass a limit twice.
func (c *change) writeDoses(doses []NewDose) error {
	var faults domain.Checker
	if len(doses) > maxAtOnce {
		faults.Addf("doses", "has %d entries; at most %d are possible", len(doses), maxAtOnce)
		return domain.JoinFieldErrors(faults...)
	}
	var all []medchart.Entry
	for i, in := range doses {
		if slices.ContainsFunc(doses[:i], in.isSameDose) {
			faults.Addf(domain.IndexedFieldName("doses", i), "is there twice")
			return domain.JoinFieldErrors(faults...)
		}
		_, entries, err := c.answer(in)
		if err != nil {
			return atDose(i, err)
		}
		all, c.Chart = append(all, entries...), c.With(nil, entries)
	}
	return c.saveEntries(all)
}

func (in NewDose) isSameDose(other NewDose) bool {
	return in.Medicine == other.Medicine && in.Day == other.Day && in.Time == other.Time && in.GivenAt.Equal(other.GivenAt)
}

// atDose says which dose of a list a fault belongs to. Day and time are those of the whole round.
func atDose(i int, err error) error {
	faults := slices.Clone(domain.FieldErrors(err))
	for n, fault := range faults {
		if fault.Field != "day" && fault.Field != "time" {
			faults[n].Field = domain.IndexedFieldName("doses", i) + "." + fault.Field
		}
	}
	return cmp.Or(domain.JoinFieldErrors(faults...), err)
}

// A WrongRound names the entries that were written by mistake.
type WrongRound struct {
	Day     domain.Day `json:"day"`
	Time    string     `json:"time"`
	Written time.Time  `json:"written" doc:"The field at of those entries"`
}

// TakeBackRound opens all doses again that the caller recorded with one call. A second call changes nothing.
func (s Service) TakeBackRound(ctx context.Context, by domain.Actor, id domain.CaseID, in WrongRound) error {
	return s.write(ctx, by, id, scope{ofDose, in.Day}, func(c *change) error {
		var faults domain.Checker
		faults.NeedDay("day", in.Day)
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		var slips []medchart.Entry
		for _, slot := range c.Slots(in.Day, in.Day, c.loader.Now) {
			last, settled := slot.Settled()
			if settled && slot.Time == in.Time && last.By == by.User && last.At.Equal(in.Written) && last.Medicine == slot.Medicine {
				slips = append(slips, c.newEntry(slot, NewDose{Outcome: care.DoseSlip}))
			}
		}
		return c.saveEntries(slips)
	})
}
