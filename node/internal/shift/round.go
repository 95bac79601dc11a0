package shift

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
)

// ResidentMedicines is what a nurse needs at one bed.
type ResidentMedicines struct {
	Allergies *care.Allergies `json:"allergies,omitempty" doc:"Absent: nobody has asked"`
	Rounds    []MedicineRound `json:"rounds,omitempty" doc:"From twelve hours ago to one hour ahead, or of the day that you asked for"`
	Next      string          `json:"next,omitempty" doc:"The time of today's next round after these"`
	AsNeeded  []string        `json:"asNeeded,omitempty" doc:"Medicines without times, each with its dose"`
}

// A MedicineRound is what one person takes at one time.
type MedicineRound struct {
	Day   casework.Day `json:"day"`
	Time  string       `json:"time"`
	At    time.Time    `json:"at"`
	Doses []RoundDose  `json:"doses"`
}

// A RoundDose is one medicine of a round.
type RoundDose struct {
	Medicine care.ID           `json:"medicine" doc:"Its line"`
	Step     uint64            `json:"step"`
	Name     string            `json:"name"`
	Dose     string            `json:"dose"`
	State    string            `json:"state" doc:"As in getMedicines"`
	Allergic bool              `json:"allergic,omitempty" doc:"An allergy names it, so the round cannot record it as taken"`
	Written  *care.WrittenDose `json:"written,omitempty"`
}

// IsOpen reports whether the dose is due and has no record.
func (d RoundDose) IsOpen() bool { return care.Slot{State: d.State}.IsOpen() }

// IsOpen reports whether any dose of the round is.
func (r MedicineRound) IsOpen() bool { return slices.ContainsFunc(r.Doses, RoundDose.IsOpen) }

func currentStep(kept *caseload.KeptMedicines, line care.ID) uint64 {
	for _, l := range kept.Lines {
		if now := l.Now().Data; now.Line == line {
			return now.Step
		}
	}
	return 0
}

func roundsOf(kept *caseload.KeptMedicines, from, until casework.Day, now time.Time) (rounds []MedicineRound) {
	add := func(day casework.Day, m care.Medicine, slot care.Slot) {
		if slot.State == care.DoseBefore || slot.State == care.DoseSlip {
			return
		}
		dose := RoundDose{Medicine: m.Line, Step: currentStep(kept, m.Line), Name: m.Name, Dose: m.Dose, State: slot.State}
		dose.Allergic = slices.Contains(kept.Allergic, m.Line)
		if written, settled := slot.Settled(); settled {
			dose.Written = &written
		}
		i, found := slices.BinarySearchFunc(rounds, slot.At, func(r MedicineRound, at time.Time) int { return r.At.Compare(at) })
		if !found {
			rounds = slices.Insert(rounds, i, MedicineRound{Day: day, Time: slot.Time, At: slot.At})
		}
		rounds[i].Doses = append(rounds[i].Doses, dose)
	}
	for day := from; day <= until; day = day.Plus(1) {
		for _, row := range kept.Chart(day, now) {
			for _, slot := range row.Slots {
				add(day, row.Medicine, slot)
			}
		}
	}
	return rounds
}

// asNeeded does not offer what an allergy names.
func asNeeded(kept *caseload.KeptMedicines, today casework.Day) (names []string) {
	for _, line := range kept.Lines {
		if m := line.Now().Data; len(m.Times) == 0 && m.TakenOn(today) && !slices.Contains(kept.Allergic, m.Line) {
			names = append(names, m.Name+", "+m.Dose)
		}
	}
	return names
}

func medicinesOf(kept *caseload.KeptMedicines, recent []MedicineRound, day casework.Day, now time.Time) *ResidentMedicines {
	today := casework.DayOf(now)
	out := &ResidentMedicines{Allergies: kept.Allergies, AsNeeded: asNeeded(kept, today)}
	if day != "" {
		out.Rounds = roundsOf(kept, day, day, now)
		return out
	}
	earliest := now.Add(-care.DoseWaits)
	for _, round := range recent {
		if round.At.After(now.Add(care.DoseLeeway)) {
			out.Next = round.Time
			break
		}
		if !round.At.Before(earliest) {
			out.Rounds = append(out.Rounds, round)
		}
	}
	return out
}

// A GivenRound says what became of one person's doses at one time. No call records the doses of several people.
type GivenRound struct {
	Day   casework.Day `json:"day,omitempty" doc:"Without it: today"`
	Time  string       `json:"time" doc:"When they were due"`
	Doses []GivenDose  `json:"doses"`
}

// A GivenDose is one medicine of a GivenRound.
type GivenDose struct {
	Medicine care.ID `json:"medicine"`
	Step     uint64  `json:"step" doc:"Of the medicine, as you saw it"`
	Outcome  string  `json:"outcome" enum:"taken,refused,withheld"`
	Reason   string  `json:"reason,omitempty" doc:"Needed unless it was taken"`
}

func (in GivenRound) check() error {
	var faults casework.Checker
	faults.Need("time", in.Time, casework.MaxValue)
	if len(in.Doses) == 0 {
		faults.Addf("doses", "is missing")
	}
	for i, dose := range in.Doses {
		field := casework.Indexed("doses", i)
		faults.NeedID(field+".medicine", string(dose.Medicine))
		faults.OneOf(field+".outcome", dose.Outcome, care.DoseTaken, care.DoseRefused, care.DoseWithheld)
		if dose.Outcome == care.DoseRefused || dose.Outcome == care.DoseWithheld || dose.Reason != "" {
			faults.Need(field+".reason", dose.Reason, casework.MaxValue)
		}
	}
	return cmp.Or(checkList("doses", in.Doses, func(d GivenDose) care.ID { return d.Medicine }), casework.Faulty(faults...))
}

// RecordRound writes all doses or none. The same again by the same user changes nothing.
//
// The error is Stale with a care.Slot if a colleague has recorded one of them, and Conflict if a medicine has changed
// or an allergy names it. Other errors are Invalid with the fields, NotFound or Forbidden.
func (s *Service) RecordRound(ctx context.Context, by casework.Actor, id casework.CaseID, in GivenRound) error {
	return s.write(ctx, by, ofDose, func(r request) error {
		day, err := s.recentDay(in.Day)
		if err := cmp.Or(r.audit(id), err, in.check()); err != nil {
			return err
		}
		c, err := r.open(id)
		if c == nil || err != nil {
			return cmp.Or(err, casework.Conflict.Because("this dose is not on the list any more; look at the list again"))
		}
		kept, err := c.Medicines(day, day)
		if kept == nil || err != nil {
			return cmp.Or(err, casework.Forbidden.Because("medicines are kept by the nurses of the team and by the lead of the case"))
		}
		doses, err := in.newDoses(kept)
		if err != nil {
			return err
		}
		return c.WriteDoses(kept, day, doses)
	})
}

// newDoses refuses what was changed while the list lay open on a phone.
func (in GivenRound) newDoses(kept *caseload.KeptMedicines) (doses []caseload.NewDose, _ error) {
	for _, d := range in.Doses {
		if d.Step != currentStep(kept, d.Medicine) {
			return nil, casework.Conflict.Because("a medicine was changed meanwhile, so nothing was saved; read the list again")
		}
		if d.Outcome == care.DoseTaken && slices.Contains(kept.Allergic, d.Medicine) {
			return nil, casework.Conflict.Because("an allergy names one of these medicines, so nothing was saved; ask the prescriber first")
		}
		doses = append(doses, caseload.NewDose{Medicine: d.Medicine, Time: in.Time, Outcome: d.Outcome, Remark: strings.TrimSpace(d.Reason)})
	}
	return doses, nil
}
