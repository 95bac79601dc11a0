package shift

import (
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/danger"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// An EventKind is something that the next shift must know.
type EventKind string

// The kinds of HouseEvent.
const (
	Incident        EventKind = "incident"
	MissedDose      EventKind = "dose"
	Arrival         EventKind = "arrival"
	ChangedMedicine EventKind = "medicine"
)

// EventKinds has the most pressing kind first.
var EventKinds = []EventKind{Incident, MissedDose, ChangedMedicine, Arrival}

// A HouseEvent is something that happened to a resident.
type HouseEvent struct {
	Kind      EventKind       `json:"kind" doc:"incident, dose (not taken), medicine or arrival"`
	Case      casework.CaseID `json:"case"`
	At        time.Time       `json:"at"`
	State     string          `json:"state,omitempty" doc:"The incident's event; the dose's state; added, changed or stopped; bed or back"`
	Medicines []string        `json:"medicines,omitempty"`
}

// incidents goes by the entries that each incident leaves beside its note, so that years of notes are not read.
func (r request) incidents(o occupant, since time.Time) (events []HouseEvent, _ error) {
	entries, err := stored.Rows[care.Record[danger.Entry]](r.tx, table.Dangers, o.ID())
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

func (r request) incident(o occupant, id string) (_ HouseEvent, readable bool, _ error) {
	note, err := stored.Row[casework.Note](r.tx, table.Notes, o.ID(), id)
	if err != nil {
		return HouseEvent{}, false, err
	}
	if note.ID != "" {
		shown, err := o.ReadNote(note)
		return HouseEvent{Kind: Incident, At: note.At, State: note.Event}, shown != nil, err
	}
	entry, err := stored.Row[care.Record[care.Incident]](r.tx, table.CareIncidents, o.ID(), id)
	return HouseEvent{Kind: Incident, At: entry.Written, State: entry.Data.Kind}, entry.ID != "" && o.ReadsFile(), err
}

// arrivals leaves out an imported stay, which is written long after it began.
func arrivals(stay care.Record[care.Stay], since time.Time) (events []HouseEvent) {
	firstDay := casework.DayOf(since)
	if stay.Written.After(since) && stay.Data.From >= firstDay.Plus(-PaperDays) {
		events = append(events, HouseEvent{Kind: Arrival, At: stay.Written, State: "bed"})
	}
	if away := stay.Data.Away; len(away) > 0 && away[len(away)-1].Until >= firstDay {
		events = append(events, HouseEvent{Kind: Arrival, At: away[len(away)-1].Until.In(since.Location()), State: "back"})
	}
	return events
}

var missedStates = []string{care.DoseRefused, care.DoseWithheld, care.DoseLate, care.DoseMissed}

func missedDoses(recent []MedicineRound, since time.Time) (events []HouseEvent) {
	for _, round := range recent {
		names := map[string][]string{}
		for _, dose := range round.Doses {
			names[dose.State] = append(names[dose.State], dose.Name)
		}
		for _, state := range missedStates {
			if len(names[state]) > 0 && round.At.After(since) {
				events = append(events, HouseEvent{Kind: MissedDose, At: round.At, State: state, Medicines: names[state]})
			}
		}
	}
	return events
}

func changedMedicines(kept *caseload.KeptMedicines, since time.Time) (events []HouseEvent) {
	for _, line := range kept.Lines {
		step, state := line.Now(), "changed"
		switch {
		case step.Written.Before(since):
			continue
		case step.Data.Stopped != "":
			state = "stopped"
		case len(line) == 1:
			state = "added"
		}
		i := slices.IndexFunc(events, func(e HouseEvent) bool { return e.State == state && distance(e.At, step.Written) < time.Hour })
		if i < 0 {
			i = len(events)
			events = append(events, HouseEvent{Kind: ChangedMedicine, At: step.Written, State: state})
		}
		events[i].Medicines = append(events[i].Medicines, step.Data.Name)
	}
	return events
}
