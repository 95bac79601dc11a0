package counter

import (
	"cmp"
	"context"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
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
	ctx context.Context, by casework.Actor, s Seat, r caseload.Registration,
) (opened []caseload.Registered, t Ticket, err error) {
	opened, err = svc.cfg.Cases.Forms().RegisterWith(ctx, by, r, func(tx casework.Tx, opened []caseload.Registered) (err error) {
		first := opened[0].Case
		if first.Lead == by.User || r.EndsWithInformation() || casework.DayOf(first.Opened.In(svc.cfg.Zone)) < svc.cfg.Today() {
			return nil
		}
		s.Disabled = s.Disabled || len(first.Ragam) > 0
		t, err = svc.seat(tx, by, s, casework.Card{ID: first.ID}.Known(opened[0].Person, svc.cfg.Now()), first.Urgency)
		return err
	})
	if err != nil {
		return nil, Ticket{}, err
	}
	return opened, t, nil
}

// AnnounceSeated tells the worker of a case that its person is here, and gives the person a number.
func (svc *Service) AnnounceSeated(
	ctx context.Context, by casework.Actor, s Seat, id casework.CaseID, m caseload.Message,
) (card casework.Card, t Ticket, err error) {
	err = svc.cfg.Write(ctx, by, access.ServeCounter, "ticket", func(tx *casework.Reader) error {
		if card, err = svc.tellWorker(tx, by, id, m.Text, m.Urgency); err == nil {
			t, err = svc.seat(tx, by, s, card, m.Urgency)
		}
		return err
	})
	if err != nil {
		return casework.Card{}, Ticket{}, err
	}
	return card, t, nil
}

func (svc *Service) seat(tx casework.Tx, by casework.Actor, s Seat, of casework.Card, u casework.Urgency) (Ticket, error) {
	desk, err := openDesk(tx, s.Desk)
	if err != nil {
		return Ticket{}, err
	}
	t := Ticket{
		Day:      svc.cfg.Today(),
		State:    Waiting,
		Urgency:  cmp.Or(u, casework.NotUrgent),
		Priority: s.Disabled || isOlder(of.Age),
		Came:     svc.now(),
	}
	err = svc.issueWithLine(tx, by, &t, desk, visitorRow{Case: of.ID})
	return t, err
}
