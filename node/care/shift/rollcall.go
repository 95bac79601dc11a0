package shift

import (
	"cmp"
	"context"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The states of a roll call that have a rule of their own. The others are in care.AbsenceKinds.
const (
	Present = "hadir"
	Missing = "tanpa izin"
)

// The incident that a missing person gets. The texts are stored.
const (
	missingEvent   = "meninggalkan balai"
	missingAccount = "Tidak ditemukan saat kehadiran di asrama diperiksa."
)

// A RollCall names only the people whose state has changed. Whoever is away stays away until a roll call finds them present.
type RollCall struct {
	Day     domain.Day       `json:"day,omitempty" maxLength:"10" doc:"Without it: today"`
	Changes []RollCallChange `json:"changes,omitempty"`
}

// A RollCallChange is where one resident is.
type RollCallChange struct {
	Case  domain.CaseID `json:"case"`
	State string        `json:"state" enum:"hadir,rumah sakit,izin,tanpa izin,lainnya" doc:"tanpa izin also reports an incident"`
}

// A RollCallStamp says who took a roll call. It is a row of table.RollCalls.
type RollCallStamp struct {
	At time.Time     `json:"at"`
	By domain.UserID `json:"by"`
}

var rollCallsTable = stored.Table[RollCallStamp]{Name: table.RollCalls}

// StateOf returns the state of a roll call that an absence stands for.
func StateOf(away *care.Absence) string {
	if away == nil {
		return Present
	}
	return away.Kind
}

// TakeRollCall saves all changes or none. A state that is recorded already changes nothing, so two colleagues who
// miss the same person report one incident. The error is Invalid with the fields, NotFound or Forbidden.
func (s *Service) TakeRollCall(ctx context.Context, by domain.Actor, id care.ID, in RollCall) error {
	return s.write(ctx, by, ofRollCall, func(r request) error {
		dormitory, err1 := r.dormitory(id)
		day, err2 := s.recentDay(in.Day)
		err3 := checkList("changes", in.Changes, func(c RollCallChange) domain.CaseID { return c.Case })
		if err := cmp.Or(err1, err2, err3); err != nil {
			return err
		}
		if err := r.changeStates(dormitory, in.Changes, day); err != nil {
			return err
		}
		if err := r.checkWorksAt(dormitory); err != nil || day != s.base.Today() {
			return err
		}
		return rollCallsTable.Put(r.tx, domain.NodeOwner, id, RollCallStamp{At: s.base.Clock().UTC(), By: by.User})
	})
}

// checkWorksAt keeps somebody who sees no resident from saying that all were counted.
func (r request) checkWorksAt(dormitory care.Dormitory) error {
	for _, bed := range dormitory.Beds {
		use, err := caseload.BedsTable.Row(r.tx, domain.NodeOwner, bed.ID)
		if err != nil {
			return err
		}
		if o, err := r.findOccupant(dormitory, use.Case); o != nil || err != nil {
			return err
		}
	}
	return domain.Forbidden.Because("nobody in this house is on your list; ask a supervisor to assign you")
}

// changeStates returns the faults of all rows at once.
func (r request) changeStates(dormitory care.Dormitory, changes []RollCallChange, day domain.Day) error {
	var faults domain.Checker
	for i, change := range changes {
		err := r.changeState(dormitory, change, day)
		if err != nil && len(domain.FieldErrors(err)) == 0 {
			return err
		}
		faults.Within(domain.IndexedFieldName("changes", i), domain.FieldErrors(err))
	}
	return domain.JoinFieldErrors(faults...)
}

var errOnTransfer = domain.JoinFieldErrors(domain.FieldError{
	Field: "state", Words: "this person has left for another balai, and a roll call cannot change that; nothing was saved",
})

func (r request) changeState(dormitory care.Dormitory, change RollCallChange, day domain.Day) error {
	o, err := r.occupant(dormitory, change.Case)
	if o == nil || err != nil {
		return cmp.Or(err, notListed("case"))
	}
	departed, err := r.departedBy(o.Case(), day)
	if err != nil {
		return err
	}
	if departed != nil {
		return errOnTransfer
	}
	recorded, err := r.absenceOn(*o, day)
	if err != nil {
		return err
	}
	if StateOf(recorded) == change.State {
		return nil
	}
	if err := setState(&o.stay.Data, change.State, day, r.base.Now()); err != nil {
		return err
	}
	if change.State != Missing {
		return o.SaveStay(o.stay, nil)
	}
	return o.SaveStay(o.stay, &caseload.IncidentReport{Event: missingEvent, Account: missingAccount, Place: dormitory.Name, At: r.timeOn(day)})
}

// setState leaves the hour of an earlier day unknown.
func setState(stay *care.Stay, state string, day domain.Day, now time.Time) error {
	var at time.Time
	if day == domain.DayOf(now) {
		at = now.UTC()
	}
	var faults domain.Checker
	faults.OneOf("state", state, append([]string{Present}, care.AbsenceKinds...)...)
	lastChange := stay.From
	if n := len(stay.Away); n > 0 {
		lastChange = max(stay.Away[n-1].From, stay.Away[n-1].Until)
	}
	*stay = stay.WithReturn(day, at, now)
	if day < min(lastChange, domain.DayOf(now)) { // a wrong clock may have stored a later day
		faults.Addf("state", "a later day is recorded for this person already; enter the days in their order")
	}
	if state != Present {
		stay.Away = append(stay.Away, care.Absence{Kind: state, From: day, LeftAt: at})
	}
	return domain.JoinFieldErrors(faults...)
}

// timeOn is zero, which means now, for today. A list on paper gives only its day, so its entries get noon.
func (s *Service) timeOn(day domain.Day) time.Time {
	if day == s.base.Today() {
		return time.Time{}
	}
	return day.In(s.base.Zone).Add(12 * time.Hour)
}
