package peerqueue

import (
	"encoding/json"
	"slices"

	"serasi/node/domain"
)

// A Feature says what it has open with other balai. Either end can lose its disk or leave the
// federation, so nothing is sent without one.
type Feature interface {
	// Open lists all that this balai and another must both know of. It runs in a view.
	Open(tx domain.Tx) ([]OpenItem, error)
	// Repeat says a thing again, as it stands now: either end may have lost it. It may be called
	// twice, and after the thing has ended. What it sends must count once at the other end,
	// and must not replace anything newer there.
	Repeat(tx domain.Tx, t OpenItem) error
	// End gives up a thing whose other balai is no member any more, and tells whoever waits for it.
	End(tx domain.Tx, t OpenItem) error
}

// An OpenItem is an order, a request, a list or the like, that a feature has open with another balai.
type OpenItem struct {
	With domain.BalaiCode
	ID   string // the feature's own
	// Awaited is true if somebody waits for its end, so that this balai cannot leave.
	Awaited bool
	// Case is set if the other balai waits for something that lies in this case. While the thing is
	// Awaited, an erasure of the case waits too.
	Case domain.CaseID
}

// A Post is the counter at which one feature hands in its messages and gets those of others.
type Post struct {
	courier *Courier
	name    string
	feature Feature
}

// Join gives a feature its post. Features call it while the node is wired, before the courier is used.
// The name says in one word what the feature has open, such as "orders".
func (c *Courier) Join(name string, feature Feature) *Post {
	p := &Post{c, name, feature}
	c.posts = append(c.posts, p)
	return p
}

// A Handler is a feature's part in one kind of message, whose body is a T.
type Handler[T any] struct {
	// Receive checks and stores what another balai sent. An error that is Invalid,
	// Forbidden, NotFound or Conflict refuses the message for good. Any other, such
	// as TooMany, means "not yet": the sender tries again.
	Receive func(tx domain.Tx, from domain.BalaiCode, body T) error
	// Done learns how a message of this node ended; m has no Body. It may be nil.
	Done func(tx domain.Tx, m Message, outcome Outcome) error
	// Stalled learns, once, that the other node has said "not yet" for long, or must upgrade first. The courier
	// goes on trying. It may be nil if people see anyway that the thing waits.
	Stalled func(tx domain.Tx, m Message) error

	// What follows may be nil. It runs before Receive, outside its transaction.

	// Urgent is asked when the sender's budget is spent. It reports whether the message would revoke
	// something or protect somebody, and has not had that effect yet. Such a message is always received.
	Urgent func(tx domain.Tx, from domain.BalaiCode, body T) bool
	// Origin names the member to charge for a record that from only passes on; "" means from. It must
	// check that this member has signed the record and that it is new here, or from could use up another's budget.
	Origin func(tx domain.Tx, from domain.BalaiCode, body T) domain.BalaiCode
	// Screen is for checks that read too much for a write transaction. Its errors count as those of
	// Receive. A message that is not wanted counts as delivered.
	Screen func(from domain.BalaiCode, body T) (wanted bool, err error)
}

// Handle registers the handler of a kind, while the node is wired.
func Handle[T any](p *Post, kind Kind, h Handler[T]) {
	p.courier.handlers[kind] = Handler[json.RawMessage]{
		Done:    h.Done,
		Stalled: h.Stalled,
		Receive: func(tx domain.Tx, from domain.BalaiCode, text json.RawMessage) error {
			var body T
			if json.Unmarshal(text, &body) != nil {
				return errRefused
			}
			return h.Receive(tx, from, body)
		},
		Urgent: decoding(h.Urgent),
		Origin: decoding(h.Origin),
		Screen: func(from domain.BalaiCode, text json.RawMessage) (bool, error) {
			var body T
			if h.Screen == nil || json.Unmarshal(text, &body) != nil {
				return true, nil
			}
			return h.Screen(from, body)
		},
	}
}

// decoding lets f take a body as it travels. The answer is zero if f is nil or the body is no T.
func decoding[T, R any](f func(domain.Tx, domain.BalaiCode, T) R) func(domain.Tx, domain.BalaiCode, json.RawMessage) R {
	return func(tx domain.Tx, from domain.BalaiCode, text json.RawMessage) (answer R) {
		var body T
		if f == nil || json.Unmarshal(text, &body) != nil {
			return answer
		}
		return f(tx, from, body)
	}
}

// Queued reports whether a message of a kind about a thing waits for a balai.
func (*Post) Queued(tx domain.Tx, to domain.BalaiCode, kind Kind, about string) (bool, error) {
	list, err := queuedFor(tx, to)
	return slices.ContainsFunc(list, func(q queued) bool { return q.Kind == kind && q.About == about }), err
}
