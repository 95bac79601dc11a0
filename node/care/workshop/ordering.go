package workshop

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// The states of a care.DeviceOrder, beside peerqueue.Unsupported, peerqueue.Expired and peerqueue.Gone.
const (
	Queued    = care.OrderQueued
	Taken     = care.OrderTaken
	Sent      = "sent" // the device is on its way to the balai that ordered it
	Declined  = "declined"
	Withdrawn = care.OrderWithdrawn
)

// IsOpen reports whether the other workshop has the work, or is about to get it.
func IsOpen(o care.DeviceOrder) bool { return o.State == Queued || o.State == Taken }

// CameToNothing reports whether there was an order, and no device will come of it.
func CameToNothing(o care.DeviceOrder) bool { return o.State != "" && o.State != Sent && !IsOpen(o) }

// OrderOf returns the order of a device as it stands at the balai self. A balai withdraws
// its orders when it hands a case over, but the file has left by then.
func OrderOf(r care.Record[care.Provision], self domain.BalaiCode) care.DeviceOrder {
	if r.Balai != self && IsOpen(r.Data.Order) {
		r.Data.Order.State = Withdrawn
	}
	return r.Data.Order
}

// placedOrder is a row of PlacedOrders. It outlives an erased case until Tidy has told the
// workshop.
type placedOrder struct {
	Order care.DeviceOrder `json:"order"`
	Case  domain.CaseID    `json:"case"`
	Row   care.ID          `json:"row"`
	Heard time.Time        `json:"heard,omitzero"` // Changed of the last progress

	MeasuresAt time.Time `json:"measuresAt,omitzero"` // Order.MeasuresAt of the measures in the case
}

var placedOrdersTable = stored.Table[placedOrder]{Name: table.PlacedOrders}

// An OrderRequest says where a device is to be made.
type OrderRequest struct {
	To       domain.BalaiCode `json:"to" doc:"Our own code withdraws the order"`
	Measures *string          `json:"measures,omitempty" doc:"New measures, also for an order that is under way"`
}

// Order asks the workshop of another balai to make a device, and withdraws an order elsewhere.
func (s *Service) Order(ctx context.Context, by domain.Actor, id care.ID, version uint64, in OrderRequest) (d Device, err error) {
	if err := s.cfg.ViewImpersonal(s.catchUp); err != nil {
		return d, err
	}
	err = s.cfg.Write(ctx, by, access.RunWorkshop, "provision", func(tx *domain.GuardedTx) error {
		j, err := s.jobToChange(tx, id, version)
		switch {
		case err != nil:
			return err
		case j.of == nil:
			return domain.Conflict.Because("an order of another balai cannot be passed on")
		case !j.Data.IsAwaited():
			return errEnded
		}
		tx.Line.Case, tx.Line.What = j.Case, "device order"
		j.Data.Work.Measures = *cmp.Or(in.Measures, &j.Data.Work.Measures)
		d, err = s.placeOrder(tx, by, j, in.To)
		return err
	})
	return d, err
}

func (s *Service) placeOrder(tx domain.Tx, by domain.Actor, j job, to domain.BalaiCode) (Device, error) {
	var f domain.Checker
	f.NeedBalai("to", to)
	order, work := &j.Data.Order, &j.Data.Work
	work.Note = ""
	if err := cmp.Or(s.authorizer.Check(tx, by, domain.PrepareOffer, j.of), s.checkWork(tx, by, j, f)); err != nil {
		return Device{}, err
	}
	if !IsOpen(*order) || order.Balai != to {
		if err := s.withdraw(tx, *order); err != nil {
			return Device{}, err
		}
		*order = care.DeviceOrder{ID: s.cfg.NewID(), Balai: to, State: Queued}
		work.Promised, work.Appointment, work.Hour = "", "", ""
	}
	if to == s.cfg.Balai {
		*order = care.DeviceOrder{}
		return s.save(tx, by, &j)
	}
	permit, err := s.mayOrder(tx, j.Case, to)
	if err != nil {
		return Device{}, err
	}
	person, err := domain.PersonFor(tx, s.authorizer, by, *j.of)
	placed, also := loadPlaced(tx, order.ID)
	if err = cmp.Or(err, also); err != nil {
		return Device{}, err
	}
	placed.MeasuresAt = s.after(placed.MeasuresAt)
	if err := s.sendOrder(tx, permit, j.provision, s.orderMessageOf(j.provision, person, placed)); err != nil {
		return Device{}, err
	}
	d, err := s.save(tx, by, &j)
	if err != nil {
		return d, err
	}
	placed.Order, placed.Case, placed.Row = *order, j.Case, j.ID
	return d, placedOrdersTable.Put(tx, domain.NodeOwner, order.ID, placed)
}

func loadPlaced(tx domain.Tx, id string) (placedOrder, error) {
	return placedOrdersTable.Row(tx, domain.NodeOwner, id)
}

func (s *Service) orderMessageOf(r provision, person domain.Person, placed placedOrder) orderMessage {
	who := s.anonymous(person)
	return orderMessage{
		Order:    r.Data.Order.ID,
		Device:   r.Data.Device(),
		AgeBand:  who.Age,
		Sex:      who.Sex,
		Asked:    r.Data.DayOf(care.Asked),
		Measured: r.Data.Work.Measured,
		Measures: r.Data.Work.Measures,

		MeasuresAt: placed.MeasuresAt,
	}
}

// mayOrder needs no consent, because an order names nobody.
func (s *Service) mayOrder(tx domain.Tx, id domain.CaseID, at domain.BalaiCode) (disclosure.DisclosurePermit, error) {
	return disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai(at, ""), s.cfg.Clock())
}

func (s *Service) sendOrder(tx domain.Tx, permit disclosure.DisclosurePermit, r provision, m orderMessage) error {
	return s.post.Send(tx, permit, peerqueue.Message{
		To:    r.Data.Order.Balai,
		Kind:  kindOrder,
		About: m.Order,
		Owner: string(r.Case),
		Ref:   m.Order,
		Body:  m,
		Gives: orderAt(r.Data.Order).Thing,

		Expendable: true, // Tidy withdraws the orders of an erased case
	})
}

// withdraw tells a workshop that an open order has ended, and not why.
func (s *Service) withdraw(tx domain.Tx, o care.DeviceOrder) error {
	if !IsOpen(o) {
		return nil
	}
	if err := s.tellWithdrawn(tx, o.Balai, o.ID); err != nil {
		return err
	}
	return tx.Delete(table.PlacedOrders, domain.NodeOwner, o.ID)
}

func (s *Service) tellWithdrawn(tx domain.Tx, to domain.BalaiCode, id string) error {
	m := peerqueue.Message{To: to, Kind: kindOrder, About: id, Ref: id, Body: orderMessage{Order: id, Withdrawn: true}, Vital: true}
	return s.tell(tx, disclosure.NothingOfAPerson(), m)
}

// tell sends news of an order, unless that balai has left the federation.
func (s *Service) tell(tx domain.Tx, r disclosure.DisclosurePermit, m peerqueue.Message) error {
	if err := s.post.Send(tx, r, m); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil
}

// orderedDevice returns the device of an order at a balai. The error is NotFound if nobody
// here waits for it any more.
func orderedDevice(tx domain.Tx, at domain.BalaiCode, id string) (provision, error) {
	placed, err := loadPlaced(tx, id)
	if err != nil || placed.Order.Balai != at {
		return provision{}, cmp.Or(err, errNoRecord)
	}
	_, r, err := provisionOf(tx, placed.Case, placed.Row)
	if !r.Data.IsAwaited() || r.Data.Order.ID != id {
		err = cmp.Or(err, errNoRecord)
	}
	return r, err
}

// saveNews writes what became of an order into its case.
func (s *Service) saveNews(tx domain.Tx, r provision) error {
	if !IsOpen(r.Data.Order) {
		if err := tx.Delete(table.PlacedOrders, domain.NodeOwner, r.Data.Order.ID); err != nil {
			return err
		}
	}
	line := nodeLine()
	line.Case = r.Case
	if err := s.cfg.Cases.SaveProvision(tx, "", &r); err != nil {
		return err
	}
	return s.cfg.Record(tx, line)
}

func nodeLine() domain.AuditEntry {
	return domain.Actor{Via: "node"}.Did(access.RunWorkshop, "device order")
}

// orderDone notes an order that did not arrive. One that did is answered with progress.
func (s *Service) orderDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome == peerqueue.Delivered || outcome == peerqueue.Erased || m.Ref == "" {
		return nil
	}
	r, err := orderedDevice(tx, m.To, m.Ref)
	// The workshop may have the order all the same, so a withdrawal that expired is sent again too.
	if outcome == peerqueue.Expired || outcome == peerqueue.Stopped || r.Data.Order.State == Taken {
		if err := s.tellWithdrawn(tx, m.To, m.Ref); err != nil {
			return err
		}
	}
	if errors.Is(err, domain.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if r.Data.Order.State = string(outcome); outcome == peerqueue.Refused {
		r.Data.Order.State = Declined
	} else if outcome == peerqueue.Stopped {
		r.Data.Order.State = Withdrawn
	}
	return s.saveNews(tx, r)
}

// receiveProgress takes over what the workshop has done. Only this balai can say that the
// person has the device, or no longer needs it.
func (s *Service) receiveProgress(tx domain.Tx, from domain.BalaiCode, m progress) error {
	if err := m.check(); err != nil {
		return err
	}
	r, err := orderedDevice(tx, from, m.Order)
	if m.Again && errors.Is(err, domain.NotFound) {
		body := orderMessage{Order: m.Order, Withdrawn: true, Unknown: true}
		return s.tell(tx, disclosure.NothingOfAPerson(), peerqueue.Message{To: from, Kind: kindOrder, About: m.Order, Body: body})
	}
	placed, also := loadPlaced(tx, m.Order)
	if err = cmp.Or(err, also); err != nil {
		return err
	}
	if m.Again && !placed.Heard.IsZero() && !m.Changed.After(placed.Heard) {
		return nil // nothing new; a workshop that was restored learns the rest from the order
	}
	if placed.Heard = m.Changed; isOutdated(m.MeasuresAt, placed.MeasuresAt) {
		m.Work.Measures = r.Data.Work.Measures
	} else if !m.MeasuresAt.IsZero() {
		placed.MeasuresAt = m.MeasuresAt
	}
	if err := placedOrdersTable.Put(tx, domain.NodeOwner, m.Order, placed); err != nil {
		return err
	}
	p, before := &r.Data, r.Data
	p.Asked, p.Work, p.Order.State = p.DayOf(care.Asked), m.Work, Taken
	switch m.State {
	case care.HandedOver:
		p.Order.State, p.Work.Made = Sent, cmp.Or(p.Work.Made, s.cfg.Today())
	case care.Cancelled:
		p.Order.State, p.Work.Made, p.Work.Fitted, p.Work.Promised = Declined, "", "", ""
	}
	if s.followWork(p); m.Again && reflect.DeepEqual(*p, before) {
		return nil // a new version would refuse whoever is editing the device
	}
	return s.saveNews(tx, r)
}

// followWork gives a device that is awaited the state that its work shows.
func (s *Service) followWork(p *care.Provision) {
	if p.State, p.Since = care.Asked, p.Asked; p.Work.Made != "" {
		p.State, p.Since = care.Made, min(p.Work.Made, s.cfg.Today())
	}
}
