package shift

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
)

// A Query says what to read of a house.
type Query struct {
	Case  domain.CaseID // only this resident
	Day   domain.Day    // who was away on that day, and all its doses in place of those around now
	Days  int           // how far back the events go; 0: one day
	Notes bool
	Paper bool // say who needs a sheet of their own
}

// A DormitoryShift is a house as one member of staff sees it.
type DormitoryShift struct {
	ID        care.ID          `json:"id"`
	Name      string           `json:"name"`
	Residents []Resident       `json:"residents" doc:"Those whom you help or lead, by room and bed"`
	Since     time.Time        `json:"since"`
	Events    []DormitoryEvent `json:"events,omitempty" doc:"What happened to them since then, newest first"`
	RollCall  RollCallStamp    `json:"rollCall,omitzero" doc:"The latest"`

	GrantNotice *GrantNotice `json:"grantNotice,omitempty" doc:"A grant of yours has ended, whether or not that hides anybody here"`
}

// A Resident is one row of a house's list.
type Resident struct {
	Person    caseload.Assisted    `json:"person"`
	Room      string               `json:"room,omitempty"`
	Bed       string               `json:"bed"`
	ReadsFile bool                 `json:"readsFile,omitempty" doc:"You may open the whole case"`
	Portrait  bool                 `json:"portrait,omitempty" doc:"getPortrait has a picture"`
	OwnSheet  bool                 `json:"ownSheet,omitempty" doc:"In dose charts, and with paper: never print this person with others"`
	Medicines *ResidentMedicines   `json:"medicines,omitempty" doc:"Only for the nurses, the lead, and carers who give doses"`
	Notes     []caseload.BriefNote `json:"notes,omitempty" doc:"Those written in the last 24 hours that you may read, oldest first"`

	Arrival *ReportedArrival `json:"reportedArrival,omitempty" doc:"Ask whether the person is still here: see disputeArrival"`

	Journey *journey.Whereabouts `json:"journey,omitempty" doc:"As in getMedicines"`
}

// An occupant is an opened case with its bed.
type occupant struct {
	*caseload.AssistedCase
	bed  care.Bed
	stay *care.Record[care.Stay]
}

func (r request) dormitory(id care.ID) (care.Dormitory, error) {
	missing := domain.NotFound.Because("there is no such house")
	if !domain.IsID(string(id)) {
		return care.Dormitory{}, missing
	}
	return care.HousesTable.Need(r.tx, domain.NodeOwner, id, missing)
}

// findOccupant returns nil unless the user may know that the person lives in the house.
func (r request) findOccupant(dormitory care.Dormitory, id domain.CaseID) (*occupant, error) {
	c, err := r.open(id)
	if c == nil || err != nil {
		return nil, err
	}
	stay, err := c.Stay()
	if stay == nil || stay.Data.House != dormitory.ID {
		return nil, err
	}
	bed, _ := dormitory.Bed(stay.Data.Bed)
	return &occupant{c, bed, stay}, nil
}

// occupant is findOccupant with a line in the audit trail.
func (r request) occupant(dormitory care.Dormitory, id domain.CaseID) (*occupant, error) {
	o, err := r.findOccupant(dormitory, id)
	if o == nil {
		return nil, err
	}
	return o, r.audit(id)
}

// occupants lists each room once, also if a bed was added to it later. A family that is one case stands at its first bed.
func (r request) occupants(dormitory care.Dormitory, only domain.CaseID) (list []occupant, _ error) {
	firstOfRoom := map[string]int{}
	for i, bed := range slices.Backward(dormitory.Beds) {
		firstOfRoom[bed.Room] = i
	}
	byRoom := func(a, b care.Bed) int { return firstOfRoom[a.Room] - firstOfRoom[b.Room] }
	for _, bed := range slices.SortedStableFunc(slices.Values(dormitory.Beds), byRoom) {
		use, err := caseload.BedsTable.Row(r.tx, domain.NodeOwner, bed.ID)
		var o *occupant
		if err == nil && (only == "" || only == use.Case) {
			o, err = r.findOccupant(dormitory, use.Case)
		}
		if err != nil {
			return nil, err
		}
		if o != nil && o.bed.ID == bed.ID {
			r.tx.Shows(use.Case)
			list = append(list, *o)
		}
	}
	return list, nil
}

// Dormitory returns the list of a house. The error is Invalid with the fields, NotFound or Forbidden.
func (s *Service) Dormitory(ctx context.Context, by domain.Actor, id care.ID, q Query) (out DormitoryShift, err error) {
	err = s.read(ctx, by, ofShift, func(r request) error {
		dormitory, err := r.dormitory(id)
		if err := cmp.Or(err, s.checkQuery(q)); err != nil {
			return err
		}
		out = DormitoryShift{ID: id, Name: dormitory.Name, Residents: []Resident{}, Since: s.base.Now().AddDate(0, 0, -max(q.Days, 1))}
		people, err := r.occupants(dormitory, q.Case)
		if err != nil {
			return err
		}
		for _, o := range people {
			if err := r.addResident(&out, o, q); err != nil {
				return err
			}
		}
		if out.GrantNotice, err = r.grantNotice(); err != nil {
			return err
		}
		out.RollCall, err = rollCallsTable.Row(r.tx, domain.NodeOwner, id)
		return err
	})
	slices.SortStableFunc(out.Events, func(a, b DormitoryEvent) int { return b.At.Compare(a.At) })
	return stored.ZeroOnError(out, err)
}

func (r request) ownSheet(o occupant) bool { return disclosure.OwnSheet(r.tx, o.ID()) }

func (s *Service) checkQuery(q Query) error {
	var faults domain.Checker
	if q.Days < 0 || q.Days > PaperDays {
		faults.Addf("days", "must be 1 to %d", PaperDays)
	}
	_, err := s.recentDay(q.Day)
	return cmp.Or(err, domain.JoinFieldErrors(faults...))
}

// departedBy returns nil unless the person left for another balai on that day or before.
func (r request) departedBy(c domain.Case, day domain.Day) (*care.Absence, error) {
	away, err := journey.Absence(r.tx, c, r.base.Zone)
	if away == nil || day < min(away.From, r.base.Today()) { // the other balai's clock may be ahead
		return nil, err
	}
	return away, nil
}

// absenceOn returns nil if the roll call of a day has the resident as present. The page of a list on paper and the saving
// of that list both ask here, so that an unchanged row is no change.
func (r request) absenceOn(o occupant, day domain.Day) (*care.Absence, error) {
	if day == r.base.Today() {
		return o.stay.Data.NowAway(), nil
	}
	return r.recordedAbsence(o.ID(), day)
}

// recordedAbsence returns the absence that covers a day in any stay of the case at this balai, or nil.
func (r request) recordedAbsence(id domain.CaseID, day domain.Day) (*care.Absence, error) {
	stays, err := care.StaysTable.Rows(r.tx, id)
	if err != nil {
		return nil, err
	}
	for _, a := range care.AbsencesAt(stays, r.base.Balai) {
		if a.Covers(day, r.base.Today()) {
			return &a, nil
		}
	}
	return nil, nil
}

func (r request) addResident(to *DormitoryShift, o occupant, q Query) (err error) {
	now, firstDay := r.base.Now(), domain.DayOf(to.Since)
	person, err1 := o.Person()
	picture, err2 := portraitDocument(r.tx, o.ID())
	chart, given, err3 := r.medicines(o, min(firstDay, cmp.Or(q.Day, firstDay)), domain.DayOf(now))
	events, err4 := r.incidents(o, to.Since)
	transfer, err5 := journey.TransferOf(r.tx, o.Case())
	departed, err6 := r.departedBy(o.Case(), cmp.Or(q.Day, domain.DayOf(now)))
	absence, err7 := r.absenceOn(o, cmp.Or(q.Day, domain.DayOf(now)))
	if err := cmp.Or(err1, err2, err3, err4, err5, err6, err7); err != nil {
		return err
	}
	person.Away = cmp.Or(departed, absence)
	row := Resident{Person: person, Room: o.bed.Room, Bed: o.bed.Name, ReadsFile: o.ReadsFile(), Portrait: picture != ""}
	row.OwnSheet, row.Arrival = q.Paper && r.ownSheet(o), reportedArrival(transfer)
	row.Journey = journey.WhereaboutsOf(transfer)
	events = slices.Concat(events, arrivals(*o.stay, to.Since, now), departures(o.stay.Data, departed, to.Since, now))
	if chart != nil {
		midnight := domain.DayOf(now).Plus(1).In(r.base.Zone)
		recent := roundsOf(chart, chart.SlotsBetween(to.Since, midnight.Add(care.DoseLeeway), now))
		row.Medicines = given
		if q.Day == "" {
			given.addRounds(chart, recent, now)
		} else {
			given.Rounds = roundsOf(chart, chart.Slots(q.Day, q.Day, now))
		}
		events = slices.Concat(events, doseEvents(recent, to.Since), olderDoses(given.Status, to.Since), changedMedicines(chart, to.Since, now))
	}
	for _, e := range events {
		e.Case = o.ID()
		to.Events = append(to.Events, e)
	}
	if q.Notes {
		row.Notes, err = r.recentNotes(o)
	}
	to.Residents = append(to.Residents, row)
	return err
}
