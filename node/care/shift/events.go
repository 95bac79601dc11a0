package shift

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// An EventKind is something that the next shift must know.
type EventKind string

// The kinds of DormitoryEvent.
const (
	Incident        EventKind = "incident"
	MissedDose      EventKind = "dose"
	FlaggedDose     EventKind = "flagged"
	Arrival         EventKind = "arrival"
	Departure       EventKind = "departure"
	ChangedMedicine EventKind = "medicine"
)

// EventKinds has the most pressing kind first.
var EventKinds = []EventKind{Incident, FlaggedDose, MissedDose, ChangedMedicine, Departure, Arrival}

// A DormitoryEvent is something that happened to a resident.
type DormitoryEvent struct {
	Kind      EventKind     `json:"kind" doc:"incident, flagged (a dose that was taken although it was not offered), dose (not taken), medicine, departure or arrival"`
	Case      domain.CaseID `json:"case"`
	At        time.Time     `json:"at"`
	State     string        `json:"state,omitempty" doc:"The incident's event; the dose's flag or state, or open for all older ones; added, changed or stopped; the kind of absence; bed or back"`
	Medicines []string      `json:"medicines,omitempty"`
}

// incidents goes by the entries that each incident leaves beside its note, so that years of notes are not read.
func (r request) incidents(o occupant, since time.Time) (events []DormitoryEvent, _ error) {
	entries, err := care.DangersTable.Rows(r.tx, o.ID())
	for _, entry := range entries {
		if entry.Data.Reported == "" || entry.Written.Before(since) {
			continue
		}
		event, readable, err := r.incident(o, entry.Data.Reported)
		if err != nil {
			return nil, err
		}
		if readable {
			events = append(events, event)
		}
	}
	return events, err
}

func (r request) incident(o occupant, id string) (_ DormitoryEvent, readable bool, _ error) {
	note, err := domain.NotesTable.Row(r.tx, o.ID(), id)
	if err != nil {
		return DormitoryEvent{}, false, err
	}
	if note.ID != "" {
		shown, err := o.ReadNote(note)
		return DormitoryEvent{Kind: Incident, At: note.At, State: note.Event}, shown != nil, err
	}
	entry, err := care.CareIncidentsTable.Row(r.tx, o.ID(), id)
	return DormitoryEvent{Kind: Incident, At: entry.Written, State: entry.Data.Kind}, entry.ID != "" && o.ReadsFile(), err
}

// arrivals leaves out an imported stay, which is written long after it began.
func arrivals(stay care.Record[care.Stay], since, now time.Time) (events []DormitoryEvent) {
	firstDay := domain.DayOf(since)
	if stay.Written.After(since) && stay.Data.From >= firstDay.Plus(-PaperDays) {
		events = append(events, DormitoryEvent{Kind: Arrival, At: stay.Written, State: "bed"})
	}
	if away := stay.Data.Away; len(away) > 0 && away[len(away)-1].Until >= firstDay {
		day := min(away[len(away)-1].Until, domain.DayOf(now))
		events = append(events, DormitoryEvent{Kind: Arrival, At: day.In(since.Location()), State: "back"})
	}
	return events
}

// departures go by the day, because some have no hour. departed is the absence of a transfer, and may be nil.
func departures(stay care.Stay, departed *care.Absence, since, now time.Time) (events []DormitoryEvent) {
	absences := slices.Clone(stay.Away)
	if departed != nil {
		absences = append(absences, *departed)
	}
	for _, a := range absences {
		if a.From >= domain.DayOf(since) {
			day := min(a.From, domain.DayOf(now))
			events = append(events, DormitoryEvent{Kind: Departure, At: day.In(since.Location()), State: a.Kind})
		}
	}
	return events
}

var missedStates = []string{care.DoseRefused, care.DoseWithheld, care.DoseUnknown, care.DoseLate, care.DoseMissed}

// isHarmless is true for a flag that says only when or where a dose was given.
func isHarmless(flag care.DoseHold) bool { return flag == care.HoldLate || flag == care.HoldAway }

func doseEvents(recent []MedicineRound, since time.Time) (events []DormitoryEvent) {
	add := func(kind EventKind, at time.Time, state, name string) {
		i := slices.IndexFunc(events, func(e DormitoryEvent) bool { return e.Kind == kind && e.State == state && e.At.Equal(at) })
		if i < 0 {
			i = len(events)
			events = append(events, DormitoryEvent{Kind: kind, At: at, State: state})
		}
		events[i].Medicines = append(events[i].Medicines, name)
	}
	for _, round := range recent {
		for _, dose := range round.Doses {
			switch flags := slices.DeleteFunc(slices.Clone(dose.Slot.Flags), isHarmless); {
			case !round.At.After(since):
			case len(flags) > 0:
				add(FlaggedDose, round.At, string(flags[0]), dose.Name)
			case dose.Slot.Extra: // it was never due
			case slices.Contains(missedStates, dose.State) || dose.State == care.DoseAway && dose.IsOpen():
				add(MissedDose, round.At, dose.State, dose.Name)
			}
		}
	}
	return events
}

// StillOpen is the state of the one MissedDose that stands for all open doses from before the other events.
const StillOpen = "open"

func olderDoses(status medchart.Status, since time.Time) []DormitoryEvent {
	if status.Oldest.IsZero() || status.Oldest.After(since) {
		return nil
	}
	return []DormitoryEvent{{Kind: MissedDose, At: status.Oldest, State: StillOpen}}
}

// lastChange counts a planned order once more when it starts.
func lastChange(changes []medchart.Step, now time.Time) (last medchart.Step) {
	for _, step := range changes {
		if start := step.Data.StartsAt; step.Data.Stopped == "" && last.Data.Stopped == "" && start.After(step.Written) && !start.After(now) {
			step.Written = start
		}
		if step.Data.Stopped != "" || !step.Written.Before(last.Written) {
			last = step
		}
	}
	return last
}

func changedMedicines(chart *medchart.Chart, since, now time.Time) (events []DormitoryEvent) {
	for _, line := range chart.Lines() {
		changes := line.Changes()
		step, state := lastChange(changes, now), "changed"
		switch {
		case step.Written.Before(since):
			continue
		case line.Head().Data.Stopped != "":
			state = "stopped"
		case len(changes) == 1:
			state = "added"
		}
		i := slices.IndexFunc(events, func(e DormitoryEvent) bool { return e.State == state && distance(e.At, step.Written) < time.Hour })
		if i < 0 {
			i = len(events)
			events = append(events, DormitoryEvent{Kind: ChangedMedicine, At: step.Written, State: state})
		}
		events[i].Medicines = append(events[i].Medicines, step.Data.Name)
	}
	return events
}
