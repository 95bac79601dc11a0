package medicines

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// usualEntries is room for the doses of two days.
const usualEntries = 24

// A File is the chart of a case, with the allergies and the cases of its person.
type File struct {
	*medchart.Chart
	Person caseload.PersonRecords
}

// CaseIDs returns the cases whose changes can change the chart.
func (f File) CaseIDs() (ids []domain.CaseID) {
	for _, c := range f.Person.Cases {
		ids = append(ids, c.ID)
	}
	return ids
}

// A Loader reads charts for a caller who has passed the access check. They can show every day from yesterday on.
type Loader struct {
	Tx   domain.Tx
	Here domain.BalaiCode
	Now  time.Time // in the balai's time zone

	First, Last domain.Day // further days to show; their flags may be incomplete
	Day         domain.Day // one earlier day to show, with its flags
	Everything  bool       // use no digest

	// ForOnlooker leaves confidential allergies out of the check. Somebody who gives no doses has no need to infer them.
	ForOnlooker bool
}

// Load reads the chart of a case.
func (l Loader) Load(c domain.Case) (File, error) {
	person, err := caseload.PersonRecordsOf(l.Tx, c)
	if err != nil {
		return File{}, err
	}
	l.Tx = person.Rows
	h := &medchart.History{Case: c.ID, Here: l.Here, Origin: l.Here, Allergies: person.Checked}
	h.OutOfCare, h.Elsewhere = map[domain.CaseID][]medchart.Period{}, map[domain.CaseID]medchart.Period{}
	if l.ForOnlooker {
		h.Allergies = slices.DeleteFunc(slices.Clone(h.Allergies), func(a medchart.Allergy) bool {
			isSecret := func(m caseload.AllergyMention) bool { return m.ID == a.ID && m.Confidentiality != "" }
			return person.HiddenIn[a.ID] != "" || slices.ContainsFunc(person.Allergies.Unlisted, isSecret)
		})
	}
	h.Upgraded, err = upgraded(l.Tx)
	if err != nil {
		return File{}, err
	}
	if h.Upgraded.IsZero() || h.Upgraded.After(l.Now) {
		h.Upgraded = l.Now
	}
	steps, err := l.stepsOf(person.Cases)
	if err != nil {
		return File{}, err
	}
	if l.Day != "" && l.Day < digestDay(l.Now) {
		reach := medchart.Reach(slices.Concat(steps...))
		l.First, l.Last = l.Day.Plus(-reach), l.Day.Plus(reach)
	}
	for i, one := range person.Cases {
		if err := l.addMedicines(h, one, steps[i], person.DeathNoted); err != nil {
			return File{}, err
		}
	}
	if err := l.addAbsences(h, person.Cases); err != nil {
		return File{}, err
	}
	h.ReturnChecks, err = returnChecksTable.Rows(l.Tx, c.ID)
	if err != nil {
		return File{}, err
	}
	if err := l.addTransfers(h, c); err != nil {
		return File{}, err
	}
	if err := l.addZones(h); err != nil {
		return File{}, err
	}
	return File{medchart.New(h.AsOf(l.Now)), person}, nil
}

func (l Loader) stepsOf(cases []domain.Case) ([][]medchart.Step, error) {
	all := make([][]medchart.Step, len(cases))
	for i, c := range cases {
		steps, err := care.MedicinesTable.Rows(l.Tx, c.ID)
		if err != nil {
			return nil, err
		}
		all[i] = steps
	}
	return all, nil
}

func (l Loader) addMedicines(h *medchart.History, c domain.Case, steps []medchart.Step, deathNoted time.Time) error {
	if len(steps) == 0 {
		return nil
	}
	h.Steps, h.Entries = append(h.Steps, steps...), slices.Grow(h.Entries, usualEntries)
	if c.Died != "" {
		h.OutOfCare[c.ID] = append(h.OutOfCare[c.ID], medchart.Period{From: l.latestOn(c.Died, deathNoted)})
	}
	switch ended := (medchart.Period{From: l.latestFor(c.Ended, time.Time{})}); {
	case c.InCare():
	case c.State == domain.Arriving:
		h.Elsewhere[c.ID] = medchart.Period{}
	case c.State == domain.HandedOver:
		h.Elsewhere[c.ID] = ended
	default:
		h.OutOfCare[c.ID] = append(h.OutOfCare[c.ID], ended)
	}
	digest, err := medchart.DoseDigestsTable.Row(l.Tx, c.ID, c.ID)
	if err != nil {
		return err
	}
	if l.Everything || digest.Before > digestDay(l.Now) { // the clock was set back
		return l.addEntries(h, c.ID, "", "")
	}
	h.Digests = append(h.Digests, digest)
	if l.First != "" && l.First < digest.Before {
		if err := l.addEntries(h, c.ID, l.First, min(l.Last.Plus(1), digest.Before)); err != nil {
			return err
		}
	}
	return l.addEntries(h, c.ID, digest.Before, "")
}

// addEntries reads the days from one until before another. Either may be "".
func (l Loader) addEntries(h *medchart.History, id domain.CaseID, from, before domain.Day) error {
	first := care.RoundPrefix(from)
	return care.RoundsTable.Scan(l.Tx, id, first, func(row string, decode func(*care.Record[care.Round]) error) (bool, error) {
		if before != "" && row >= care.RoundPrefix(before) {
			return false, nil
		}
		var r care.Record[care.Round]
		err := decode(&r)
		for _, d := range r.Data.Doses {
			h.Entries = append(h.Entries, medchart.Entry{Day: r.Data.Day, WrittenDose: care.WrittenDose{Dose: d, By: r.By, Balai: r.Balai}})
		}
		return true, err
	})
}

// latestOn returns the last moment at which something can have happened that has only a day. written may be zero.
func (l Loader) latestOn(day domain.Day, written time.Time) time.Time {
	return slices.MinFunc([]time.Time{day.Plus(1).In(l.Now.Location()), cmp.Or(written, l.Now), l.Now}, time.Time.Compare)
}

// latestFor is latestOn for a stored instant, which may stand for a day.
func (l Loader) latestFor(at, written time.Time) time.Time {
	if !isNoon(at, l.Now.Location()) {
		return at
	}
	return l.latestOn(domain.DayOf(at.In(l.Now.Location())), written)
}

// isNoon reports whether t has only a day. An earlier day of a closure or a handover is stored as its noon.
func isNoon(t time.Time, zone *time.Location) bool {
	return t.Equal(domain.DayOf(t.In(zone)).In(zone).Add(12 * time.Hour))
}

// toDoctor is the kind of absence after which the return always asks.
const toDoctor = "rumah sakit"

func (l Loader) addAbsences(h *medchart.History, cases []domain.Case) error {
	var stays []care.Record[care.Stay]
	for _, c := range cases {
		own, err := care.StaysTable.Rows(l.Tx, c.ID)
		if err != nil {
			return err
		}
		stays = append(stays, own...)
	}
	for _, a := range care.AbsencesAt(stays, l.Here) {
		away := l.absenceOf(a)
		away.NeedsCheck = !a.BackAt.IsZero() || away.Until.After(h.Upgraded)
		h.Absences = append(h.Absences, away)
	}
	for _, stay := range stays {
		for _, a := range stay.Data.Away {
			a.Until = cmp.Or(a.Until, stay.Data.Until) // another balai's absence holds no dose here for good
			if stay.Balai != l.Here && a.Until != "" {
				h.Absences = append(h.Absences, l.absenceOf(a))
			}
		}
	}
	return nil
}

func (l Loader) absenceOf(a care.Absence) medchart.Absence {
	away := medchart.Absence{Period: medchart.Period{From: cmp.Or(a.LeftAt, a.From.In(l.Now.Location()))}}
	away.Outing, away.LeftSometime = a.Kind != toDoctor, a.LeftAt.IsZero()
	if a.Until != "" {
		away.Until, away.BackSometime = cmp.Or(a.BackAt, a.Until.In(l.Now.Location())), a.BackAt.IsZero()
	}
	return away
}

// addTransfers adds arrivals, journeys and the times during which the case was closed.
func (l Loader) addTransfers(h *medchart.History, c domain.Case) error {
	if len(h.Steps) == 0 && c.From == "" {
		return nil
	}
	steps, err := domain.StepsTable.Rows(l.Tx, c.ID)
	if err != nil {
		return err
	}
	slices.SortFunc(steps, func(a, b domain.HistoryEntry) int {
		return cmp.Or(cmp.Or(a.Written, a.At).Compare(cmp.Or(b.Written, b.At)), cmp.Compare(a.What, b.What))
	})
	var closed time.Time
	for _, s := range steps {
		switch s.What {
		case domain.WasClosed:
			closed = l.latestFor(s.At, s.Written)
		case domain.WasReopened:
			if !closed.IsZero() && !s.Cancelled {
				h.OutOfCare[c.ID] = append(h.OutOfCare[c.ID], medchart.Period{From: closed, Until: s.At})
			}
			if written := cmp.Or(s.Written, s.At); !s.Cancelled && written.After(h.Upgraded) { // the old list may be out of date
				h.ReturnChecks = append(h.ReturnChecks, medchart.ReturnCheck{At: written, Changed: true})
			}
		case domain.WasReceived:
			err = l.addArrival(h, s, steps)
		case domain.WasThawed:
			err = l.addThaw(h, c, s, steps)
		}
		if err != nil {
			return err
		}
	}
	switch {
	case c.AwaitsHandover():
		return l.addArrival(h, domain.HistoryEntry{Arrived: c.Arrived, Balai: l.Here, Other: c.From, Handoff: c.Handoff}, steps)
	case c.State == domain.OnOffer:
		return l.addOpenTransfer(h, c.Handoff)
	case len(h.Arrivals) == 0 && c.From != "" && !c.InCare(): // the doses follow the sender's clock until the person arrives
		h.Origin = c.From
	}
	return nil
}

// addArrival takes the step of a handover, or what is known of one that is still to come.
func (l Loader) addArrival(h *medchart.History, received domain.HistoryEntry, steps []domain.HistoryEntry) error {
	came := firstFile(steps, received.Handoff)
	at := cmp.Or(received.Arrived, received.At)
	arrival := medchart.Arrival{At: at, FileCame: cmp.Or(came.Written, came.At, at), Balai: received.Balai}
	const halfDay = 12 * time.Hour
	zone, err := l.zoneOf(h, received.Balai)
	if err != nil {
		return err
	}
	arrival.Sometime = isNoon(at, zone) && !cmp.Or(received.Written, l.Now).Before(at.Add(halfDay))
	l.addLeg(h, received.Other, arrival)
	way := medchart.Absence{Period: medchart.Period{Until: at}, NeedsCheck: received.Balai == l.Here}
	if arrival.Sometime {
		way.Until, way.BackSometime = at.Add(-halfDay), true
	}
	transfer, err := l.transfer(received.Handoff)
	hasMoves := !journey.AwaySince(transfer).IsZero() || len(transfer.Trips) > 0
	if err == nil && !hasMoves { // a later transfer may not have inherited the departure
		transfer, err = l.transfer(came.Handoff)
	}
	l.addJourney(h, transfer, way)
	return err
}

func (l Loader) addLeg(h *medchart.History, from domain.BalaiCode, arrival medchart.Arrival) {
	if n := len(h.Arrivals); n == 0 {
		h.Origin = from
	} else if before := h.Arrivals[n-1].At; !arrival.At.After(before) { // its day was typed in
		arrival.At = before.Add(time.Microsecond)
	}
	h.Arrivals = append(h.Arrivals, arrival)
}
