package workshop

import (
	"errors"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
)

// Forgotten is Order.Stopped if the balai that ordered no longer knows of the order.
const Forgotten = "forgotten"

// openOrders are the orders that this balai has placed, and those that its workshop has in hand.
type openOrders struct{ *Service }

func (openOrders) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	placed, err := placedOrdersTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	for _, p := range placed {
		open = append(open, peerqueue.OpenItem{With: p.Order.Balai, ID: p.Order.ID, Awaited: true})
	}
	if err := eachOrder(tx, func(o Order) {
		if o.Data.IsAwaited() {
			open = append(open, peerqueue.OpenItem{With: o.Balai, ID: string(o.ID), Awaited: true})
		}
	}); err != nil {
		return nil, err
	}
	return open, nil
}

// atEitherEnd calls the function that fits t, and none if nobody waits for it any more.
func atEitherEnd(tx domain.Tx, t peerqueue.OpenItem, placed func(provision) error, inHand func(Order) error) error {
	if r, err := orderedDevice(tx, t.With, t.ID); err == nil {
		return placed(r)
	} else if !errors.Is(err, domain.NotFound) {
		return err
	}
	o, found, err := loadOrder(tx, care.ID(t.ID))
	if err != nil || !found || !o.Data.IsAwaited() {
		return err
	}
	return inHand(o)
}

func (s openOrders) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	return atEitherEnd(tx, t,
		func(r provision) error { return s.repeatOrder(tx, r) },
		func(o Order) error { return s.tellProgress(tx, o, true) })
}

func (s *Service) repeatOrder(tx domain.Tx, r provision) error {
	c, err := domain.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	person, err := domain.PersonOf(tx, c)
	placed, also := loadPlaced(tx, r.Data.Order.ID)
	if err = errors.Join(err, also); err != nil {
		return err
	}
	// What is secret or restricted leaves only through the authorizer of placeOrder, and nobody stands there now.
	permit, err := s.mayOrder(tx, r.Case, r.Data.Order.Balai)
	if err != nil && disclosure.ObstacleIn(err) == 0 {
		return err
	} else if err != nil || disclosure.Secret(tx, permit.Case()) {
		id := r.Data.Order.ID
		body := orderCheck{Order: id, HeardOf: placed.Heard, MeasuresAt: placed.MeasuresAt}
		return s.post.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{To: r.Data.Order.Balai, Kind: kindCheck, About: id, Ref: id, Body: body})
	}
	m := s.orderMessageOf(r, person, placed)
	m.Again, m.Heard, m.HeardOf = true, r.Data.Work, placed.Heard
	return s.sendOrder(tx, permit, r, m)
}

func (s *Service) receiveCheck(tx domain.Tx, from domain.BalaiCode, m orderCheck) error {
	o, found, err := loadOrder(tx, orderID(from, m.Order))
	switch {
	case err != nil:
		return err
	case found && !o.Data.IsAwaited(): // its balai has missed the end
		return s.saveOrder(tx, o)
	case !found || m.HeardOf.After(o.Changed) || isOutdated(o.MeasuresAt, m.MeasuresAt): // its measures may be old ones
		return errOrderRefused
	}
	return s.tellProgress(tx, o, true)
}

// checkDone withdraws an order that the workshop has lost, so that the social worker is asked to place it anew.
func (s *Service) checkDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome != peerqueue.Refused {
		return nil
	}
	r, err := orderedDevice(tx, m.To, m.Ref)
	if errors.Is(err, domain.NotFound) {
		return nil
	} else if err != nil {
		return err
	}
	r.Data.Order.State = Withdrawn
	if err := s.tellWithdrawn(tx, m.To, m.Ref); err != nil {
		return err
	}
	return s.saveNews(tx, r)
}

func (s openOrders) End(tx domain.Tx, t peerqueue.OpenItem) error {
	return atEitherEnd(tx, t,
		func(r provision) error {
			r.Data.Order.State = string(peerqueue.Gone)
			return s.saveNews(tx, r)
		},
		func(o Order) error { return s.stop(tx, o, string(peerqueue.Gone)) })
}

// stopForgotten keeps the measures for whoever calls the other balai, unless it is this workshop
// that may have lost a withdrawal.
func (s *Service) stopForgotten(tx domain.Tx, o Order) error {
	restored, err := s.post.Restored(tx)
	if err != nil {
		return err
	}
	if restored.After(o.Written) {
		o.forgetPerson()
	}
	return s.stop(tx, o, Forgotten)
}

func (s *Service) stop(tx domain.Tx, o Order, why string) error {
	o.Data, o.Stopped, o.Version = o.Data.AtStep(care.Cancelled, s.cfg.Today()), why, o.Version+1
	if err := putOrder(tx, o); err != nil {
		return err
	}
	return s.cfg.Record(tx, nodeLine())
}
