package flows

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/timezone"
	"serasi/replication/ledger"
)

// A Ledger is this node's copy of the ledger.
type Ledger interface {
	// View runs f on the durable state. f must be quick.
	View(f func(ledger.View) error) error
}

// An Index keeps the open handoffs of all balai in memory, and the steps that are counted. Each of its methods first
// reads the events that are new since the last call. It may be used concurrently.
type Index struct {
	ledger Ledger

	mu sync.Mutex // guards history
	history
}

// NewIndex returns an index that has read nothing yet.
func NewIndex(l Ledger) *Index { return &Index{ledger: l, history: newHistory()} }

// history is what an Index has taken from the events up to one.
type history struct {
	event   uint64
	hash    ledger.Hash // of that event
	founded day         // that of the first event

	open   map[ledger.ID]ledger.Handoff
	routes []route
	places map[route]routeID // in routes
	days   map[day][]step
	totals map[ledger.Act]int
}

func newHistory() history {
	return history{open: map[ledger.ID]ledger.Handoff{}, places: map[route]routeID{}, days: map[day][]step{}, totals: map[ledger.Act]int{}}
}

type route struct{ from, to ledger.NodeID }

type routeID uint32

// A step is one event that is counted. It has no id, so nothing that is made of steps can lead to a case.
type step struct {
	route   routeID
	seconds uint32 // since the offer
	kind    ledger.HandoffKind
	act     ledger.Act
	reason  uint8
}

// A day is counted from 1 January 1970 in western Indonesian time, so that nodes in all zones give the same figures.
type day int32

var westernZone = timezone.Named("WIB")

const secondsADay = 24 * 60 * 60

func dayOf(t time.Time) day {
	year, month, dayOfMonth := t.In(westernZone).Date()
	return day(time.Date(year, month, dayOfMonth, 0, 0, 0, 0, time.UTC).Unix() / secondsADay)
}

func (d day) date() time.Time { return time.Unix(int64(d)*secondsADay, 0).UTC() }

func (d day) text() domain.Day { return domain.DayOf(d.date()) }

// eventsAView keeps each view of the ledger short while a start reads all of it.
const eventsAView = 2048

// read calls f with the history up to the ledger's last event.
func (x *Index) read(f func(*history)) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	for isCurrent := false; !isCurrent; {
		err := x.ledger.View(func(v ledger.View) (err error) {
			isCurrent, err = x.follow(v)
			return err
		})
		if err != nil {
			return fmt.Errorf("read the handoffs of all balai: %w", err)
		}
	}
	f(&x.history)
	return nil
}

// follow takes some new events, and reports whether they were the last.
func (h *history) follow(v ledger.View) (isCurrent bool, _ error) {
	if hash, _ := v.HashAt(h.event); hash != h.hash { // a recovery has replaced the end of the ledger
		*h = newHistory()
	}
	events, err := v.EventsSince(h.event, eventsAView)
	if err != nil {
		return false, err
	}
	if len(events) == 0 {
		return true, nil
	}
	for _, e := range events {
		if err := h.take(e); err != nil {
			return false, err
		}
	}
	head, _, _ := v.Head()
	if h.event == head {
		h.reloadOpen(v)
	}
	return h.event == head, nil
}

// reloadOpen also notices a handoff that the officers have ended by an event about its case.
func (h *history) reloadOpen(v ledger.View) {
	for id := range h.open {
		now, found := v.Handoff(id)
		if found && !now.Stage.Ended() {
			h.open[id] = now
		} else {
			delete(h.open, id)
		}
	}
}

// countedActs are those that the figures or the reasons count.
var countedActs = []ledger.Act{
	ledger.Offer, ledger.Accept, ledger.Decline, ledger.Redirect, ledger.Receive, ledger.Withdraw, ledger.Cancel, ledger.Report,
}

func (h *history) take(e ledger.Event) error {
	h.event, h.hash = e.N, e.Hash
	if e.N == 1 {
		h.founded = dayOf(e.Time.Time())
	}
	if e.Subject.Kind != ledger.OfHandoff {
		return nil
	}
	if e.Outcome.Stage.Ended() {
		defer delete(h.open, e.Subject.ID())
	}
	if !slices.Contains(countedActs, e.Act) {
		return nil
	}
	command, err := e.Command()
	if err != nil {
		return err
	}
	h.count(e, command.Body)
	return nil
}

func (h *history) count(e ledger.Event, body any) {
	id, s := e.Subject.ID(), step{act: e.Act}
	switch b := body.(type) {
	case *ledger.OfferBody:
		h.open[id] = ledger.Handoff{ID: id, Kind: b.Kind, From: e.Actor, To: b.To, Stage: ledger.Offered, Offered: e.Time}
	case *ledger.StepBody:
		s.reason = b.Reason
	}
	handoff, wasOffered := h.open[id]
	if !wasOffered { // its withdrawal reached the ledger first
		return
	}
	s.route, s.kind = h.placeOf(route{handoff.From, handoff.To}), handoff.Kind
	s.seconds = uint32(max(0, domain.Since(e.Time.Time(), handoff.Offered.Time())).Seconds())
	on := dayOf(e.Time.Time())
	h.days[on] = append(h.days[on], s)
	h.totals[e.Act]++
}

func (h *history) placeOf(r route) routeID {
	place, isKnown := h.places[r]
	if !isKnown {
		place = routeID(len(h.routes))
		h.routes = append(h.routes, r)
		h.places[r] = place
	}
	return place
}

// Open returns the open handoffs between all balai, in no order. It checks no permission.
func (x *Index) Open() (open []ledger.Handoff, err error) {
	err = x.read(func(h *history) { open = slices.Collect(maps.Values(h.open)) })
	return open, err
}

// Totals returns how often each counted step was ever taken, by its name. It checks no permission.
func (x *Index) Totals() (map[string]int, error) {
	totals := map[string]int{}
	err := x.read(func(h *history) {
		for _, act := range countedActs {
			totals[act.String()] = h.totals[act]
		}
	})
	return totals, err
}
