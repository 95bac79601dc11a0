package webhook

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partnerintake"
)

// Why no more is sent to an address. The words are stored.
const (
	Gone     = "gone"     // it answered 410
	Silent   = "silent"   // it took nothing during all tries of an event
	Restored = "restored" // the node was restored, and cannot know whether the address was given up meanwhile
)

// hookRow is a row of table.Webhooks. A partner with events has one, with or without an address.
type hookRow struct {
	Partner domain.BalaiCode `json:"partner"`
	Place   int64            `json:"place,omitempty"` // of the last events; it never falls, whatever the clock does

	URL         string    `json:"url,omitempty"`
	Secret      string    `json:"secret,omitempty"`
	Former      string    `json:"former,omitempty"` // the secret before, which signs too
	FormerUntil time.Time `json:"formerUntil,omitzero"`

	Stopped   string    `json:"stopped,omitempty"`
	StoppedAt time.Time `json:"stoppedAt,omitzero"`
	Pause     time.Time `json:"pause,omitzero"` // until when nothing is sent
	Failing   time.Time `json:"failing,omitzero"`
	Delivered time.Time `json:"delivered,omitzero"`
}

var webhooksTable = stored.Table[hookRow]{Name: table.Webhooks}

func hookOf(tx domain.Tx, code domain.BalaiCode) (hookRow, error) {
	h := hookRow{Partner: code}
	_, err := webhooksTable.Get(tx, domain.NodeOwner, code, &h)
	return h, err
}

func allHooks(tx domain.Tx) ([]hookRow, error) {
	return webhooksTable.Rows(tx, domain.NodeOwner)
}

func (h hookRow) save(tx domain.Tx) error {
	return webhooksTable.Put(tx, domain.NodeOwner, h.Partner, h)
}

func (h hookRow) calls() bool { return h.URL != "" && h.Stopped == "" }

// How the delivery of an event stands. The words are stored. An event that came while there was no address has none.
const (
	Waiting   = "waiting"
	Delivered = "delivered"
	Failed    = "failed" // the address took others, and not this one
)

// eventRow is a row of table.PartnerEvents.
type eventRow struct {
	Partner  domain.BalaiCode `json:"partner"`
	Place    string           `json:"place"` // in the feed of its partner, in hex digits
	ID       string           `json:"id"`
	Referral partnerintake.ID `json:"referral"`
	Kind     string           `json:"kind"`
	At       time.Time        `json:"at"`

	State   string       `json:"state,omitempty"`
	Next    time.Time    `json:"next,omitzero"`
	Round   int          `json:"round,omitempty"` // tries since it began to wait
	Began   time.Time    `json:"began,omitzero"`  // the first of them
	Hurried bool         `json:"hurried,omitempty"`
	Tries   []WebhookTry `json:"tries,omitempty"` // the last, newest first
}

var partnerEventsTable = stored.Table[eventRow]{Name: table.PartnerEvents}

func (s *Service) idOf(code domain.BalaiCode, n partnerintake.News) string {
	sum := sha256.Sum256(fmt.Appendln(nil, "event", s.cfg.Balai, code, n.Referral, n.Kind, n.Mark))
	return hex.EncodeToString(sum[:16])
}

// newEvent places the events of one look by what they are, and not by how many there are.
func (s *Service) newEvent(h hookRow, n partnerintake.News) eventRow {
	e := eventRow{Partner: h.Partner, ID: s.idOf(h.Partner, n), Referral: n.Referral, Kind: n.Kind, At: s.now().Truncate(time.Second)}
	e.Place = fmt.Sprintf("%016x%x%.12s", h.Place, slices.Index(partnerintake.NewsKinds, n.Kind), e.ID)
	if h.URL != "" {
		e.State = Waiting
	}
	return e
}

func (e eventRow) key() string { return string(e.Partner) + " " + e.Place }

func (e eventRow) save(tx domain.Tx) error {
	return partnerEventsTable.Put(tx, domain.NodeOwner, e.key(), e)
}

func (e eventRow) remove(tx domain.Tx) error {
	return tx.Delete(table.PartnerEvents, domain.NodeOwner, e.key())
}

// wait gives e all its tries anew, the first at once.
func (e *eventRow) wait() {
	e.State, e.Next, e.Round, e.Began, e.Hurried = Waiting, time.Time{}, 0, time.Time{}, false
}

// eachEvent walks a partner's events behind a place, in their order.
func eachEvent(tx domain.Tx, code domain.BalaiCode, after string, f func(eventRow) (goOn bool, err error)) error {
	prefix := eventRow{Partner: code}.key()
	return partnerEventsTable.Scan(tx, domain.NodeOwner, prefix+after, func(id string, decode func(*eventRow) error) (bool, error) {
		if id == prefix+after || !strings.HasPrefix(id, prefix) {
			return id == prefix+after, nil
		}
		var e eventRow
		if err := decode(&e); err != nil {
			return false, err
		}
		return f(e)
	})
}

// eventsOf returns those of a partner's events that want accepts, in their order.
func eventsOf(tx domain.Tx, code domain.BalaiCode, want func(eventRow) bool) (list []eventRow, err error) {
	err = eachEvent(tx, code, "", func(e eventRow) (bool, error) {
		if want(e) {
			list = append(list, e)
		}
		return true, nil
	})
	return list, err
}

// known is eventsOf for the node's own rounds, from memory and in no order.
func (s *Service) known(tx domain.Tx, code domain.BalaiCode, want func(*eventRow) bool) ([]*eventRow, error) {
	withoutLog := func(e eventRow) *eventRow {
		e.Tries = nil
		return &e
	}
	return s.events.Select(tx, partnerEventsTable.ReadOnly, withoutLog, func(e *eventRow) bool { return e.Partner == code && want(e) })
}

// newsOf returns what an event tells, if the program can still read that.
func (s *Service) newsOf(tx domain.Tx, e eventRow) (_ partnerintake.News, stands bool, err error) {
	all, err := s.cfg.Desk.NewsFor(tx, e.Partner, e.Referral)
	n, stands := domain.First(all, func(n partnerintake.News) bool { return s.idOf(e.Partner, n) == e.ID })
	return n, stands, err
}

// unlessStarting is nil while the node is not ready, which passes by itself or is the monitor's to report.
func unlessStarting(err error) error {
	if errors.Is(err, domain.Unavailable) {
		return nil
	}
	return err
}
