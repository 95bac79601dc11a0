package workshop

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// maxOrders is how many orders of one balai are kept here, ended ones included.
const maxOrders = 200

// An Order is a row of WorkOrders: a device without a case, for the balai Record.Balai.
// Record.By is empty until somebody here has acted on its latest measures.
type Order struct {
	care.Record[care.Provision]
	AgeBand string `json:"ageBand,omitempty"`
	Sex     string `json:"sex,omitempty"`
	Unheard bool   `json:"unheard,omitempty"`
	// Stopped says why it ended although nobody cancelled it: peerqueue.Gone or Forgotten.
	Stopped string `json:"stopped,omitempty"`
	// Changed only grows, also across a restore, so it tells which of two states is the later one.
	Changed time.Time `json:"changed,omitzero"`
	// MeasuresAt is the same for the measures alone, which either balai may correct.
	MeasuresAt time.Time `json:"measuresAt,omitzero"`
}

var workOrdersTable = stored.Table[Order]{Name: table.WorkOrders}

// after returns the time of a change: now, and in any case later than the last one.
func (s *Service) after(last time.Time) time.Time {
	if now := s.cfg.Now().UTC(); now.After(last) {
		return now
	}
	return last.Add(time.Nanosecond)
}

// isOutdated compares the times of two measures. An earlier release names none, and its word counts.
func isOutdated(theirs, ours time.Time) bool { return !theirs.IsZero() && theirs.Before(ours) }

func (o Order) job() job { return job{provision: o.Record, order: o} }

// orderID is also the owner of a key that will be shredded. It is a hash, so that a sender
// can name neither a case nor the order of a third balai.
func orderID(from domain.BalaiCode, theirs string) care.ID {
	sum := sha256.Sum256([]byte("workshop order " + string(from) + " " + theirs))
	return care.ID(hex.EncodeToString(sum[:16]))
}

func loadOrder(tx domain.Tx, id care.ID) (o Order, found bool, err error) {
	err = workOrdersTable.Scan(tx, id, "", func(_ string, decode func(*Order) error) (bool, error) {
		found = true
		return false, decode(&o)
	})
	return o, found, err
}

func putOrder(tx domain.Tx, o Order) error {
	return workOrdersTable.Put(tx, o.ID, o.Balai, o)
}

func eachOrder(tx domain.Tx, f func(Order)) error {
	return workOrdersTable.All(tx, func(_, _ string, o Order) error {
		f(o)
		return nil
	})
}

// saveOrder stores a change of an order and tells its balai how far it is.
func (s *Service) saveOrder(tx domain.Tx, o Order) error {
	o.Changed = s.after(o.Changed)
	if err := putOrder(tx, o); err != nil {
		return err
	}
	return s.tellProgress(tx, o, false)
}

func (s *Service) tellProgress(tx domain.Tx, o Order, again bool) error {
	return s.tell(tx, disclosure.WithoutCase(), peerqueue.Message{
		To:    o.Balai,
		Kind:  kindProgress,
		About: string(o.ID),
		Owner: string(o.ID),
		Body:  progress{Order: o.Data.Order.ID, State: o.Data.State, Work: o.Data.Work, Changed: o.Changed, MeasuresAt: o.MeasuresAt, Again: again},
	})
}

func progressStalled(tx domain.Tx, m peerqueue.Message) error {
	return progressDone(tx, m, peerqueue.Expired)
}

func progressDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	o, found, err := loadOrder(tx, care.ID(m.Owner))
	if unheard := outcome != peerqueue.Delivered; err == nil && found && o.Unheard != unheard {
		o.Unheard = unheard
		return putOrder(tx, o)
	}
	return err
}

func (s *Service) receiveOrder(tx domain.Tx, from domain.BalaiCode, m orderMessage) error {
	if err := m.check(); err != nil {
		return err
	}
	o, found, err := loadOrder(tx, orderID(from, m.Order))
	if err == nil && !found && !m.Withdrawn {
		o, err = s.newOrder(tx, from, m)
	}
	lostHere := m.Again && m.HeardOf.After(o.Changed)
	switch {
	case err != nil:
		return err
	case m.Withdrawn && m.Unknown && o.Data.IsAwaited():
		return s.stopForgotten(tx, o)
	case m.Withdrawn && (m.Unknown || !found):
		return nil
	case m.Withdrawn:
		return s.takeWithdrawal(tx, o)
	case !o.Data.IsAwaited(): // its balai has missed the end
		return s.saveOrder(tx, o)
	case m.Again && found && !lostHere && !m.MeasuresAt.After(o.MeasuresAt): // its balai may have lost what came of it
		return s.tellProgress(tx, o, true)
	}
	if err := s.cfg.Record(tx, nodeLine()); err != nil {
		return err
	}
	o.Version++
	if lostHere {
		o.Changed, o.By, o.Data.Asked, o.Data.Work = m.HeardOf, "", o.Data.DayOf(care.Asked), m.Heard
		s.followWork(&o.Data)
	}
	if isOutdated(m.MeasuresAt, o.MeasuresAt) {
		return s.saveOrder(tx, o)
	}
	if o.MeasuresAt = m.MeasuresAt; o.Data.Work.Measures != m.Measures {
		o.Data.Work.Measures, o.By = m.Measures, ""
	}
	return s.saveOrder(tx, o)
}

// takeWithdrawal forgets the person even if the order has ended here: the case may have been erased.
func (s *Service) takeWithdrawal(tx domain.Tx, o Order) error {
	if o.Data.IsAwaited() {
		o.Data = o.Data.AtStep(care.Cancelled, s.cfg.Today())
	}
	o.forgetPerson()
	o.Data.Work.Note, o.Stopped, o.Version = "Ditarik oleh "+string(o.Balai), "", o.Version+1
	if err := putOrder(tx, o); err != nil {
		return err
	}
	return s.cfg.Record(tx, nodeLine())
}

// forgetPerson is for an order whose case may have been erased: nothing of the person stays in sight.
func (o *Order) forgetPerson() { o.AgeBand, o.Sex, o.Data.Work = "", "", care.Work{} }

func (s *Service) newOrder(tx domain.Tx, from domain.BalaiCode, m orderMessage) (o Order, err error) {
	promises, err := PromisesOf(tx)
	if err != nil {
		return o, err
	}
	days, today := promises.DaysFor(m.Device), s.cfg.Today()
	if days == 0 {
		return o, errOrderRefused
	}
	o.ID, o.Balai, o.Written, o.AgeBand, o.Sex = orderID(from, m.Order), from, s.cfg.Now().UTC(), m.AgeBand, m.Sex
	o.Data = care.Provision{
		Kind:  care.ProvisionAid,
		Item:  itemOf(m.Device),
		State: care.Asked,
		Since: min(m.Asked, today), // the time that the person has already waited counts
		Work:  care.Work{Measured: min(m.Measured, today), Promised: today.Plus(days)},
		Order: care.DeviceOrder{ID: m.Order},
	}
	return o, countOrder(tx, o)
}

var errOrderRefused = domain.Conflict.Because("this balai does not take this message")

var ordersOfBalaiRow = stored.Setting[[]care.ID]{ID: "work orders of "}

// countOrder refuses a new order if its balai has maxOrders here. Their IDs stand in a row of
// their own, because a walk through WorkOrders passes every case.
func countOrder(tx domain.Tx, o Order) error {
	row := ordersOfBalaiRow.Of(o.Balai)
	var kept []care.ID
	_, err := row.Get(tx, &kept)
	kept = slices.DeleteFunc(kept, func(id care.ID) bool {
		last, readErr := tx.Last(table.WorkOrders, string(id))
		err = errors.Join(err, readErr)
		return last == "" // shredded since
	})
	switch {
	case err != nil:
		return err
	case len(kept) >= maxOrders:
		return errOrderRefused
	}
	return row.Put(tx, append(kept, o.ID))
}

// Run calls Tidy every five minutes until ctx ends.
func (s *Service) Run(ctx context.Context) {
	for range loop.AfterEvery(ctx, 5*time.Minute, nil) {
		if err := s.Tidy(ctx); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("the orders of the workshop could not be tidied", "err", err)
		}
	}
}

// Tidy withdraws the orders for devices that were ended in their case, or whose case was restricted,
// erased or handed over.
func (s *Service) Tidy(ctx context.Context) error {
	var unwanted []placedOrder
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		placed, err := placedOrdersTable.Rows(tx, domain.NodeOwner)
		for _, p := range placed {
			_, stop := s.mayOrder(tx, p.Case, p.Order.Balai)
			if _, err := orderedDevice(tx, p.Order.Balai, p.Order.ID); errors.Is(err, domain.NotFound) || disclosure.ObstacleIn(stop).IsStop() {
				unwanted = append(unwanted, p)
			}
		}
		return err
	})
	for _, p := range unwanted {
		// An order that fails does not hold up the others.
		withdrawErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.withdrawUnwanted(tx, p) })
		err = errors.Join(err, withdrawErr)
	}
	return err
}

// tableHooks shred the orders of other balai that ended more than keepDays ago.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{Table: table.WorkOrders, Sweep: func(ctx context.Context) error {
		var old []string
		err := s.cfg.Store.View(func(tx domain.Tx) error {
			return eachOrder(tx, func(o Order) {
				if !o.Data.IsAwaited() && o.Data.Since.Plus(keepDays) < s.cfg.Today() {
					old = append(old, string(o.ID))
				}
			})
		})
		// An order that cannot be read does not keep those that were found.
		shredErr := s.cfg.Shred(ctx, old...)
		return errors.Join(err, shredErr)
	}}}
}

// withdrawUnwanted also marks the record, if there still is one. It does so even in a case
// that has left: should the case come back, its order must not look open.
func (s *Service) withdrawUnwanted(tx domain.Tx, p placedOrder) error {
	var r provision
	_, err := care.ProvisionsTable.Get(tx, p.Case, p.Row, &r)
	if err == nil && r.Data.Order.ID == p.Order.ID {
		r.Data.Order.State = Withdrawn
		err = care.ProvisionsTable.Put(tx, p.Case, p.Row, r)
	}
	if err != nil {
		return err
	}
	return s.withdraw(tx, p.Order)
}
