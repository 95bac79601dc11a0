package caseload

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A NewDose says what became of a dose, or corrects that.
type NewDose struct {
	Medicine care.ID      `json:"medicine" doc:"Its line"`
	Day      casework.Day `json:"day,omitempty" doc:"Without it: today"`
	Time     string       `json:"time,omitempty" doc:"When it was due; without it: now, of a medicine for when it is needed"`
	Outcome  string       `json:"outcome" enum:"taken,refused,withheld,slip" doc:"slip takes back what was written"`
	Remark   string       `json:"remark,omitempty"`
	Corrects uint64       `json:"corrects,omitempty" doc:"The version of the slot, to write over what stands there"`
}

const (
	// DoseDays is for how many days back a dose can be written or corrected.
	DoseDays = 7
	// sameNeed is how long a second dose of a medicine for when it is needed is taken for the same one.
	sameNeed = 30 * time.Minute
)

// WriteDose writes a dose once. The same again by the same person changes nothing. If the slot has
// something else, or a colleague's word, the error is Stale with the care.Slot as it stands. Other
// errors are Invalid with the fields, NotFound, Forbidden, or Conflict if the case has ended.
func (ms Medicines) WriteDose(ctx context.Context, by casework.Actor, id casework.CaseID, in NewDose) (slot care.Slot, err error) {
	today := ms.cs.cfg.Today()
	in.Day, in.Remark = cmp.Or(in.Day, today), strings.TrimSpace(in.Remark)
	if !in.Day.Valid() || in.Day > today || in.Day < today.Plus(-DoseDays) {
		return slot, casework.Faulty(casework.Fault{Field: "day", Words: "must be today or one of the seven days before"})
	}
	err = ms.keep(ctx, by, ofDose, id, in.Day, func(f *caseTx, m care.Medication) (err error) {
		var dose *care.Dose
		slot, dose, err = f.nextDose(m, in)
		if dose == nil {
			return err
		}
		return f.addToRound(m, in.Day, *dose)
	})
	return stored.UnlessFailed(slot, err)
}

// nextDose returns the slot as it will stand, and the dose to write. That is nil if nothing changes.
func (f *caseTx) nextDose(m care.Medication, in NewDose) (slot care.Slot, _ *care.Dose, err error) {
	line, listed := lineOf(m, in.Medicine)
	if !listed {
		return slot, nil, errNoMedicine
	}
	if slot, err = f.slotFor(m, in); err != nil {
		return slot, nil, err
	}
	dose := care.Dose{Medicine: in.Medicine, Time: slot.Time, Outcome: in.Outcome, Remark: in.Remark, Step: slot.Version + 1, At: f.now}
	dose.What = line.On(in.Day, f.cfg.Zone).Name + ", " + line.On(in.Day, f.cfg.Zone).Dose
	if err := casework.Faulty(dose.Check()...); err != nil {
		return slot, nil, err
	}
	last, settled := slot.Settled()
	switch {
	case last.By == f.by && last.Outcome == dose.Outcome && last.Remark == dose.Remark, !settled && dose.Outcome == care.DoseSlip:
		return slot, nil, nil
	case settled && in.Corrects != slot.Version:
		return slot, nil, casework.Stale(slot, dose)
	}
	slot.State, slot.Version = dose.Outcome, dose.Step
	slot.Written = append(slot.Written, care.WrittenDose{Dose: dose, By: f.by, Balai: f.cfg.Balai})
	return slot, &dose, nil
}

// slotFor finds the slot that a dose is about.
func (f *caseTx) slotFor(m care.Medication, in NewDose) (care.Slot, error) {
	row, found := casework.First(m.Chart(in.Day, f.now), func(r care.ChartRow) bool { return r.Medicine.Line == in.Medicine })
	if found && in.Time == "" && len(row.Medicine.Times) == 0 && row.Medicine.TakenOn(in.Day) && in.Day == f.day(f.now) {
		in.Time = f.now.In(f.cfg.Zone).Format("15:04")
		recent := func(s care.Slot) bool {
			return s.Time == in.Time || s.State == care.DoseTaken && f.now.Before(s.At.Add(sameNeed))
		}
		if slot, found := casework.First(row.Slots, recent); found {
			return slot, nil
		}
		return care.Slot{Time: in.Time, At: f.now.Truncate(time.Minute)}, nil
	}
	slot, found := casework.First(row.Slots, func(s care.Slot) bool { return s.Time == in.Time })
	switch {
	case !found:
		return slot, casework.Faulty(casework.Fault{Field: "time", Words: "is not a time of this medicine on that day; the list may have changed"})
	case f.now.Before(slot.At.Add(-care.DoseLeeway)):
		return slot, casework.Faulty(casework.Fault{Field: "time", Words: "is more than an hour ahead"})
	}
	return slot, nil
}

func (f *caseTx) addToRound(m care.Medication, day casework.Day, doses ...care.Dose) error {
	r, found := casework.First(m.Rounds, func(r care.Record[care.Round]) bool {
		return r.Case == f.c.ID && r.Balai == f.cfg.Balai && r.By == f.by && r.Data.Day == day
	})
	round := care.Round{Day: day, Doses: slices.Concat(r.Data.Doses, doses)}
	if err := casework.Faulty(round.Check()...); err != nil {
		return err
	}
	if found {
		return updateRecord(f, table.Rounds, &r, r.Version, round)
	}
	r = newRecord(f, round)
	prefix := care.RoundPrefix(day)
	r.ID = care.ID(prefix) + r.ID[len(prefix):]
	return saveRecord(f, table.Rounds, r)
}
