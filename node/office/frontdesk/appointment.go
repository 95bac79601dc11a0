package frontdesk

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
)

// Requests are what people have asked from home. publicrequest.Service is one. A ticket only points to its
// request and copies nothing, so what was said stays under the rules of the request.
type Requests interface {
	// AppointmentsIn returns the unanswered requests with an appointment on a day that by may read.
	AppointmentsIn(tx *domain.GuardedTx, by domain.Actor, day domain.Day) ([]publicrequest.PublicRequest, error)
	// CameIn ends a request as served.
	CameIn(tx *domain.GuardedTx, by domain.Actor, id publicrequest.ID, opened domain.CaseID) error
}

// An ExpectedVisitor has an appointment today and no number yet.
type ExpectedVisitor struct {
	Request publicrequest.ID `json:"request"`
	Number  string           `json:"number" doc:"Of the request, as on the visitor's paper"`
	At      time.Time        `json:"at"`
}

// expected leaves out whoever has a ticket, unless that ended because they were not there.
func (svc *Service) expected(tx *domain.GuardedTx, by domain.Actor) ([]publicrequest.PublicRequest, error) {
	list, err := svc.cfg.Requests.AppointmentsIn(tx, by, svc.cfg.Today())
	if err != nil || len(list) == 0 {
		return nil, err
	}
	tickets, err := ticketsTable.WithPrefix(tx, domain.NodeOwner, string(svc.cfg.Today()))
	for _, t := range tickets {
		if t.Appointment.IsZero() || t.State == Left {
			continue
		}
		row, err := loadVisitor(tx, t.ID)
		if err != nil {
			return nil, err
		}
		list = slices.DeleteFunc(list, func(r publicrequest.PublicRequest) bool { return r.ID == row.Request })
	}
	return list, err
}

func (svc *Service) hourOf(r publicrequest.PublicRequest) time.Time {
	at, _ := time.ParseInLocation("2006-01-02 15:04", r.Appointment.Key(), svc.cfg.Zone) // package publicrequest has checked it
	return at.UTC()
}

// Expected returns today's appointments that have no number yet, the earliest first.
func (svc *Service) Expected(ctx context.Context, by domain.Actor) (visitors []ExpectedVisitor, err error) {
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		list, err := svc.expected(tx, by)
		for _, r := range list {
			visitors = append(visitors, ExpectedVisitor{Request: r.ID, Number: r.Number, At: svc.hourOf(r)})
		}
		return err
	})
	return visitors, err
}

// ArriveByAppointment gives an expected visitor a number at the first open desk in the field of the
// request, or else at the first open desk. The error is NotFound for anybody who is not expected.
func (svc *Service) ArriveByAppointment(ctx context.Context, by domain.Actor, id publicrequest.ID) (t Ticket, err error) {
	err = svc.cfg.Write(ctx, by, access.ServeCounter, "appointment", func(tx *domain.GuardedTx) error {
		list, err := svc.expected(tx, by)
		if err != nil {
			return err
		}
		r, found := domain.First(list, func(r publicrequest.PublicRequest) bool { return r.ID == id })
		if !found {
			return domain.NotFound.Because("this request has no appointment today, or has a number already")
		}
		desks, err := loadDesks(tx)
		if err != nil {
			return err
		}
		desk, _ := domain.First(desks.Desks, func(d Desk) bool { return !d.Closed && d.Bidang == r.Bidang.OrDefault() })
		if desk, err = openDesk(tx, desk.Letter); err != nil {
			return err
		}
		t = Ticket{
			Day:         svc.cfg.Today(),
			State:       Waiting,
			Urgency:     domain.NotUrgent,
			Priority:    r.Said.Age == "older",
			Appointment: svc.hourOf(r),
			Came:        svc.now(),
		}
		return svc.issueWithLine(tx, by, &t, desk, visitorRow{Request: id})
	})
	return t, err
}

// requestOf returns the request behind a ticket. It is zero once that is answered, or if by may not read it.
func (svc *Service) requestOf(tx *domain.GuardedTx, by domain.Actor, t Ticket, row visitorRow) (r publicrequest.PublicRequest, err error) {
	if row.Request == "" {
		return r, nil
	}
	list, err := svc.cfg.Requests.AppointmentsIn(tx, by, t.Day)
	r, _ = domain.First(list, func(r publicrequest.PublicRequest) bool { return r.ID == row.Request })
	return r, err
}

// answerRequest ends the request of a visit that settled it. After any other end the request goes on
// waiting. So do a complaint, which needs a written answer, and additions, which the ticket does not show.
func (svc *Service) answerRequest(tx *domain.GuardedTx, by domain.Actor, t Ticket, row visitorRow) error {
	r, err := svc.requestOf(tx, by, t, row)
	if err != nil || r.ID == "" || r.Complaint || len(r.Added) > 0 || t.State != Informed && t.State != Served {
		return err
	}
	return svc.cfg.Requests.CameIn(tx, by, r.ID, "")
}
