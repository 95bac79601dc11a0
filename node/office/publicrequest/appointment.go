package publicrequest

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// An Appointment is a meeting with the asker, in the local time of the balai that holds it.
type Appointment struct {
	Day  domain.Day `json:"day"`
	Time string     `json:"time" doc:"Such as 09:00"`
}

// Key writes a so that ParseAppointment reads it and earlier ones sort first.
func (a Appointment) Key() string { return strings.TrimSpace(string(a.Day) + " " + a.Time) }

// ParseAppointment reads "2026-12-24 09:00". The use cases check the result.
func ParseAppointment(key string) Appointment {
	day, clock, _ := strings.Cut(key, " ")
	return Appointment{domain.Day(day), clock}
}

// In is the moment of the appointment.
func (a Appointment) In(zone *time.Location) time.Time {
	t, _ := time.ParseInLocation("2006-01-02 15:04", a.Key(), zone) // check has read it
	return t
}

func (a Appointment) check() (f domain.Checker) {
	if a != (Appointment{}) {
		f.NeedDay("day", a.Day)
		checkClock(&f, "time", a.Time)
	}
	return f
}

func checkClock(f *domain.Checker, field, clock string) {
	if t, err := time.Parse("15:04", clock); err != nil || t.Format("15:04") != clock {
		f.Addf(field, "is not a time such as 09:00")
	}
}

// BookingHours say what askers can book on each of the next working days.
type BookingHours struct {
	Times  []string `json:"times,omitempty" doc:"Such as 09:00; without any, only staff give appointments"`
	Places int      `json:"places" doc:"Appointments at one time"`

	CallOff   bool     `json:"callOff,omitempty" doc:"With a change: call off the appointments at the hours that it removes. Else they stay"`
	Kept      []string `json:"kept,omitempty" doc:"After a change: the numbers of the requests whose appointment stays at a removed hour"`
	Cancelled []string `json:"cancelled,omitempty" doc:"After a change with callOff: the numbers of the requests whose appointment it called off"`
}

const (
	bookingDays = 5
	maxTimes    = 12
	maxPlaces   = 20
)

var hoursRow = stored.Setting[BookingHours]{ID: "booking hours"}

func hoursOf(tx domain.Tx) (h BookingHours, err error) {
	found, err := hoursRow.Get(tx, &h)
	if !found {
		h = BookingHours{Times: []string{"09:00", "10:00", "14:00"}, Places: 2}
	}
	return h, err
}

// Hours returns what askers can book.
func (s *Service) Hours(ctx context.Context, by domain.Actor) (h BookingHours, err error) {
	err = s.readSettings(ctx, by, func(tx domain.Tx) error {
		h, err = hoursOf(tx)
		return err
	})
	return h, err
}

// SetHours changes what askers can book. Appointments at an hour that it removes stay, unless h says CallOff.
func (s *Service) SetHours(ctx context.Context, by domain.Actor, h BookingHours) (BookingHours, error) {
	var f domain.Checker
	if h.Times = slices.Compact(slices.Sorted(slices.Values(h.Times))); len(h.Times) > maxTimes {
		f.Addf("times", "has %d entries; at most %d are possible", len(h.Times), maxTimes)
	}
	for i := 0; i < len(h.Times) && f == nil; i++ {
		checkClock(&f, "times", h.Times[i])
	}
	if h.Places < 1 || h.Places > maxPlaces {
		f.Addf("places", "must be 1 to %d places", maxPlaces)
	}
	callOff := h.CallOff
	h = BookingHours{Times: h.Times, Places: h.Places}
	err := s.cfg.Write(ctx, by, domain.SetUp, "booking hours", func(tx *domain.GuardedTx) error {
		was, err := hoursOf(tx)
		if err != nil {
			return err
		}
		if err := domain.JoinFieldErrors(f...); err != nil {
			return err
		}
		if err := hoursRow.Put(tx, h); err != nil {
			return err
		}
		booked, err := s.bookedAhead(tx, func(a Appointment) bool { return h.Removes(was, a) })
		if err != nil {
			return err
		}
		for _, r := range booked {
			if s.mayRead(tx, by, r.storedCard) {
				h.Kept = append(h.Kept, r.ID.Number())
			}
		}
		if !callOff {
			return nil
		}
		h.Kept, h.Cancelled = nil, h.Kept
		return s.cancelAll(booked)
	})
	return stored.ZeroOnError(h, err)
}

// Removes reports whether a is at an hour that was had, and h has not.
func (h BookingHours) Removes(was BookingHours, a Appointment) bool {
	return slices.Contains(was.Times, a.Time) && !slices.Contains(h.Times, a.Time)
}

// freeAppointments keeps half of the places for askers to whom staff have written, so that strangers cannot take all.
func (s *Service) freeAppointments(tx domain.Tx, invited bool) (free []Appointment, err error) {
	hours, err1 := hoursOf(tx)
	if !invited {
		hours.Places -= hours.Places / 2
	}
	calendar, err2 := caseload.CalendarOf(tx)
	day := s.cfg.Today()
	for range bookingDays {
		day = calendar.After(day.Plus(1), 0)
		for _, clock := range hours.Times {
			holders, err := holdersOf(tx, Appointment{day, clock})
			if err != nil {
				return nil, err
			}
			if len(holders) < hours.Places {
				free = append(free, Appointment{day, clock})
			}
		}
	}
	return free, cmp.Or(err1, err2)
}

func holdersOf(tx domain.Tx, a Appointment) ([]ID, error) {
	return appointmentsTable.Row(tx, domain.NodeOwner, a.Key())
}

// hold moves r to another appointment, or to none.
func (r *record) hold(next Appointment) error {
	for _, a := range []Appointment{r.Appointment, next} {
		if a.Day == "" {
			continue
		}
		ids, err := holdersOf(r.tx, a)
		if err != nil {
			return err
		}
		if ids = slices.DeleteFunc(ids, func(id ID) bool { return id == r.ID }); a == next {
			ids = append(ids, r.ID)
		}
		if len(ids) > 0 {
			if err := appointmentsTable.Put(r.tx, domain.NodeOwner, a.Key(), ids); err != nil {
				return err
			}
		} else {
			if err := r.tx.Delete(table.Appointments, domain.NodeOwner, a.Key()); err != nil {
				return err
			}
		}
	}
	r.Appointment, r.MeetsOfCase, r.Cancelled, r.ToCall = next, false, Appointment{}, false
	return nil
}

// AppointmentsIn returns the unanswered requests with an appointment on a day that by may read, the
// earliest first. The answer of another balai ends no appointment here. The caller writes the audit line.
func (s *Service) AppointmentsIn(tx *domain.GuardedTx, by domain.Actor, day domain.Day) (list []PublicRequest, err error) {
	var all []ID
	err = appointmentsTable.Scan(tx, domain.NodeOwner, string(day), func(key string, decode func(*[]ID) error) (bool, error) {
		var ids []ID
		if err := decode(&ids); err != nil || ParseAppointment(key).Day != day {
			return false, err
		}
		all = append(all, ids...)
		return true, nil
	})
	for _, id := range all {
		r, err := load(tx, id)
		if err != nil {
			return nil, err
		}
		if (r.Answered.IsZero() || r.To != "") && s.mayRead(tx, by, r.storedCard) {
			one, err := s.forStaff(r)
			if err != nil {
				return nil, err
			}
			list = append(list, one)
		}
	}
	return list, err
}

// CameIn ends a request whose asker came to the counter. The case may be empty. The caller writes
// the audit line.
func (s *Service) CameIn(tx *domain.GuardedTx, by domain.Actor, id ID, opened domain.CaseID) error {
	r, err := s.loadFor(tx, by, id)
	if err != nil || r.Withdrawn || r.Unread || r.ForLead || r.Complaint || r.To != "" { // these go on waiting for somebody to read them
		return err
	}
	r.Case = cmp.Or(r.Case, opened)
	if err := s.finish(r, Served); err != nil {
		return err
	}
	return r.save()
}
