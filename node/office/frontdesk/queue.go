package frontdesk

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// A DeskQueue is who is at a desk today, and who waits for it.
type DeskQueue struct {
	Desk    Desk     `json:"desk"`
	Called  []Ticket `json:"called,omitempty" doc:"Called and not ended, the latest first"`
	Waiting []Ticket `json:"waiting,omitempty" doc:"In the order in which they will be called"`
}

// rank is 0 for whoever goes first. An overlong wait counts as priority, or a steady stream of
// older visitors would keep everybody else waiting all day.
func (t Ticket) rank(now time.Time) int {
	switch {
	case t.Urgency == domain.Within24h:
		return 0
	case !t.Appointment.IsZero() && !t.Appointment.After(now):
		return 1
	case t.Priority, t.Urgency == domain.Within3d, now.After(t.Overlong()):
		return 2
	}
	return 3
}

func (svc *Service) queues(tx domain.Tx) (queues []DeskQueue, err error) {
	desks, err := loadDesks(tx)
	if err != nil {
		return nil, err
	}
	open, err := openTicketsTable.WithPrefix(tx, domain.NodeOwner, string(svc.cfg.Today()))
	now := svc.now()
	slices.SortStableFunc(open, func(a, b Ticket) int {
		return cmp.Or(b.Called.Compare(a.Called), a.rank(now)-b.rank(now), a.Came.Compare(b.Came))
	})
	for _, d := range desks.Desks {
		q := DeskQueue{Desk: d}
		for _, t := range open {
			if t.Desk == d.Letter && t.State == Called {
				q.Called = append(q.Called, t)
			} else if t.Desk == d.Letter && t.State == Waiting {
				q.Waiting = append(q.Waiting, t)
			}
		}
		if !d.Closed || len(q.Called)+len(q.Waiting) > 0 {
			queues = append(queues, q)
		}
	}
	return queues, err
}

// Queues returns today's queue of each desk that is open or still has visitors.
func (svc *Service) Queues(ctx context.Context, by domain.Actor) (queues []DeskQueue, err error) {
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		queues, err = svc.queues(tx)
		return err
	})
	return queues, err
}

// CallNext calls whoever is first at a desk. The error is Conflict if nobody waits there.
func (svc *Service) CallNext(ctx context.Context, by domain.Actor, desk string) (t Ticket, err error) {
	if !isDeskLetter(desk) {
		return t, domain.JoinFieldErrors(domain.FieldError{Field: "desk", Words: "must be one letter from A to Z"})
	}
	err = svc.cfg.Write(ctx, by, access.ServeCounter, "desk "+desk, func(tx *domain.GuardedTx) error {
		queues, err := svc.queues(tx)
		if err != nil {
			return err
		}
		q, _ := domain.First(queues, func(q DeskQueue) bool { return q.Desk.Letter == desk })
		if len(q.Waiting) == 0 {
			return domain.Conflict.Because("nobody waits at this desk")
		}
		t = q.Waiting[0]
		if err := svc.call(tx, by, &t); err != nil {
			return err
		}
		return saveTicket(tx, t)
	})
	return t, err
}

// Call calls one number: out of turn, once more, or after it missed its call. If a colleague has the
// visitor already, CalledBy goes on naming that colleague.
func (svc *Service) Call(ctx context.Context, by domain.Actor, id TicketID) (Ticket, error) {
	return svc.changeOpenTicket(ctx, by, id, func(tx *domain.GuardedTx, t *Ticket) error { return svc.call(tx, by, t) })
}

func (svc *Service) call(tx domain.Tx, by domain.Actor, t *Ticket) error {
	desk, err := deskOf(tx, *t)
	if err != nil {
		return err
	}
	if err := svc.checkIsOfToday(*t); err != nil {
		return err
	}
	if err := undoMiss(tx, t); err != nil {
		return err
	}
	if t.State == Waiting {
		t.State, t.Called, t.CalledBy = Called, svc.now(), by.User
	}
	return svc.announce(tx, Announcement{Number: t.Number, Place: desk.Place, At: svc.now()})
}
