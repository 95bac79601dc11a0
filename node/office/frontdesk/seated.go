package frontdesk

import (
	"cmp"
	"context"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// A Seat says where somebody waits whose case is opened or found at the counter.
type Seat struct {
	Desk     string // empty: the first open desk
	Disabled bool
}

// RegisterSeated registers people who stand at the counter, and gives them one number together. The
// ticket is zero if nobody waits: by has taken the case, information has settled it, or they came on
// an earlier day.
func (svc *Service) RegisterSeated(
	ctx context.Context, by domain.Actor, s Seat, r caseload.Registration,
) (opened []caseload.Registered, t Ticket, err error) {
	opened, err = svc.cfg.Cases.Forms().RegisterWith(ctx, by, r, func(tx domain.Tx, opened []caseload.Registered) (err error) {
		first := opened[0].Case
		if first.Lead == by.User || r.EndsWithInformation() || domain.DayOf(first.Opened.In(svc.cfg.Zone)) < svc.cfg.Today() {
			return nil
		}
		s.Disabled = s.Disabled || len(first.Ragam) > 0
		t, err = svc.seat(tx, by, s, domain.Card{ID: first.ID}.Known(opened[0].Person, svc.cfg.Now()), first.Urgency)
		return err
	})
	if err != nil {
		return nil, Ticket{}, err
	}
	return opened, t, nil
}

// AnnounceSeated tells the worker of a case that its person is here, and gives the person a number.
func (svc *Service) AnnounceSeated(
	ctx context.Context, by domain.Actor, s Seat, id domain.CaseID, m caseload.Message,
) (card domain.Card, t Ticket, err error) {
	err = svc.cfg.Write(ctx, by, access.ServeCounter, "ticket", func(tx *domain.GuardedTx) error {
		if card, err = svc.tellWorker(tx, by, id, m.Text, m.Urgency); err == nil {
			t, err = svc.seat(tx, by, s, card, m.Urgency)
		}
		return err
	})
	if err != nil {
		return domain.Card{}, Ticket{}, err
	}
	return card, t, nil
}

func (svc *Service) seat(tx domain.Tx, by domain.Actor, s Seat, of domain.Card, u domain.Urgency) (Ticket, error) {
	desk, err := openDesk(tx, s.Desk)
	if err != nil {
		return Ticket{}, err
	}
	t := Ticket{
		Day:      svc.cfg.Today(),
		State:    Waiting,
		Urgency:  cmp.Or(u, domain.NotUrgent),
		Priority: s.Disabled || isOlder(of.Age),
		Came:     svc.now(),
	}
	err = svc.issueWithLine(tx, by, &t, desk, visitorRow{Case: of.ID})
	return t, err
}
