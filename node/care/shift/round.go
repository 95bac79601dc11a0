package shift

import (
	"slices"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/referral"
)

// ResidentMedicines is what a nurse needs at one bed.
type ResidentMedicines struct {
	Allergies *care.Allergies `json:"allergies,omitempty" doc:"With what warnings and forms name. Absent: not known"`
	Rounds    []MedicineRound `json:"rounds,omitempty" doc:"From twelve hours ago to one hour ahead, or of the day that you asked for"`
	Next      string          `json:"next,omitempty" doc:"The time of today's next round after these. Absent while the person is away"`
	AsNeeded  []string        `json:"asNeeded,omitempty" doc:"Medicines without times, each with its dose; status says whether one is offered"`

	Status     medchart.Status           `json:"status,omitzero"`
	Keeps      bool                      `json:"keeps,omitempty" doc:"You keep the list. Otherwise you see no medicine whose grant you lack"`
	Incomplete bool                      `json:"incomplete,omitempty" doc:"As in getMedicines"`
	Unlisted   []caseload.AllergyMention `json:"unlistedAllergies,omitempty" doc:"As in getMedicines"`
	Copy       referral.Copy             `json:"copy,omitzero" doc:"As in getMedicines"`
	SetAside   bool                      `json:"setAside,omitempty" doc:"As in getMedicines"`

	Cases []domain.CaseID `json:"-"` // see medicines.File.CaseIDs
}

// A MedicineRound is what one person takes at one time.
type MedicineRound struct {
	Day   domain.Day  `json:"day"`
	Time  string      `json:"time"`
	At    time.Time   `json:"at"`
	Doses []RoundDose `json:"doses"`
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

	Slot *care.Slot `json:"slot,omitempty" doc:"Whether it is offered, why not, and the last dose"`
}

// IsOpen reports whether the dose waits for an answer.
func (d RoundDose) IsOpen() bool { return d.Slot.Open }

// IsOpen reports whether any dose of the round is.
func (r MedicineRound) IsOpen() bool { return slices.ContainsFunc(r.Doses, RoundDose.IsOpen) }

// medicines returns nil unless the user gives the person's doses. The chart can also show the days from first to last.
func (r request) medicines(o occupant, first, last domain.Day) (*medchart.Chart, *ResidentMedicines, error) {
	may, now := o.MedicineAccess(), r.base.Now()
	if !may.Gives {
		return nil, nil, nil
	}
	file, err := medicines.Loader{Tx: r.tx, Here: r.base.Balai, Now: now, First: first, Last: last}.Load(o.Case())
	if err != nil {
		return nil, nil, err
	}
	setAside, err := r.careSetAside()
	if err != nil {
		return nil, nil, err
	}
	chart := file.Without(may.Closed)
	out := &ResidentMedicines{
		Status: chart.Status(now), Keeps: may.Keeps, Incomplete: file.Person.Allergies.Incomplete,
		Copy:     file.Person.Allergies.Copy,
		Unlisted: file.UnlistedAllergies(may), Cases: file.CaseIDs(), SetAside: setAside.Concerns(file.CaseIDs()),
	}
	if shown := file.Person.Allergies.Shown(may.Closed); shown != nil {
		out.Allergies = &shown.Data
	}
	for _, line := range out.Status.Lines {
		if s := line.AsNeeded; s != nil && len(line.Holds) == 0 {
			out.AsNeeded = append(out.AsNeeded, s.Name+", "+s.Dose)
		}
	}
	return chart, out, nil
}

func roundsOf(chart *medchart.Chart, slots []care.Slot) (rounds []MedicineRound) {
	for i := range slots {
		slot := &slots[i]
		if slot.State == care.DoseBefore || slot.State == care.DoseSlip {
			continue
		}
		dose := RoundDose{Medicine: slot.Medicine, Name: slot.Name, Dose: slot.Dose, State: slot.State, Slot: slot}
		dose.Step, dose.Allergic = chart.Line(slot.Medicine).Version(), slices.Contains(slot.Holds, care.HoldAllergy)
		if _, settled := slot.Settled(); settled {
			dose.Written = &slot.Written[len(slot.Written)-1]
		}
		if n := len(rounds); n == 0 || rounds[n-1].Day != slot.Day || rounds[n-1].Time != slot.Time {
			rounds = append(rounds, MedicineRound{Day: slot.Day, Time: slot.Time, At: slot.At})
		}
		round := &rounds[len(rounds)-1]
		round.Doses = append(round.Doses, dose)
	}
	return rounds
}

// addRounds takes those around now.
func (m *ResidentMedicines) addRounds(chart *medchart.Chart, recent []MedicineRound, now time.Time) {
	for _, round := range recent {
		if round.At.After(now.Add(care.DoseLeeway)) {
			if round.Day == domain.DayOf(now) && !chart.IsAway(now) {
				m.Next = round.Time
			}
			return
		}
		if !round.At.Before(now.Add(-medchart.RecentSpan)) {
			m.Rounds = append(m.Rounds, round)
		}
	}
}
