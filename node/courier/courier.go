// Package courier carries small messages between the same room of two balai.
//
// A room queues a message inside its own transaction. The courier tries until the other
// node has stored it, and the room there receives it once, with a sender that the link has
// proven. Messages of one kind to one balai keep their order. The sending room learns how
// each ended.
//
// The courier reads no body and checks no permission. Custody never depends on it: a node
// that is restored from a backup has lost what it received since.
package courier

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"time"

	"serasi/node/casework"
)

const (
	// MaxBody is the largest body of a message, in bytes of JSON.
	MaxBody = 256 << 10

	maxQueued = 1000 // messages that wait for one balai
	maxPerDay = 5000 // messages that one balai may bring in a day

	giveUpAfter = 30 * 24 * time.Hour
	// A receipt must outlast every retry, also that of a sender whose clock is wrong.
	keepReceipts = 3 * giveUpAfter
)

// Kind names a type of message, such as "workshop order". It travels and is stored.
type Kind string

// A Message is what a room sends. Only Kind and Body travel.
type Message struct {
	To   casework.BalaiCode `json:"to"`
	Kind Kind               `json:"kind"`
	// Owner is whose key seals the body while it waits: a case, for example. If that key
	// is shredded, the message is dropped without a call of Done. Empty: the node.
	Owner string `json:"owner,omitempty"`
	// Ref is an ID by which Done finds the sending room's row.
	Ref  string `json:"ref,omitempty"`
	Body any    `json:"-"`
	// Replaces drops what still waits with the same To, Kind and Owner, without a call of Done.
	Replaces bool `json:"-"`
}

// Outcome says how a message ended.
type Outcome string

// The outcomes.
const (
	Delivered   Outcome = "delivered"
	Refused     Outcome = "refused"     // the room there did not take it
	Unsupported Outcome = "unsupported" // the program there is too old for this kind
	Expired     Outcome = "expired"     // no answer in 30 days, so it may or may not have arrived
)

// Config is what a Courier needs. All but Log and Poll is required.
type Config struct {
	Self  casework.BalaiCode
	Store casework.Store
	// Members returns the balai that have a node. It is called inside transactions.
	Members func() []casework.BalaiCode
	// Tell gives text to Hear of another node, and returns the kind of its error.
	Tell  func(ctx context.Context, to casework.BalaiCode, text []byte) error
	NewID func() string
	Clock func() time.Time
	Log   *slog.Logger  // nil: discard
	Poll  time.Duration // between two tries; 0: 15 s
}

// A Courier sends and receives the messages of one node.
type Courier struct {
	cfg      Config
	handlers map[Kind]Handler[json.RawMessage]
	wake     chan struct{}
}

// New returns a courier. Nothing leaves before Run or Deliver.
func New(cfg Config) (*Courier, error) {
	err := casework.Lacking("courier", map[string]bool{
		"Self":    !casework.IsBalai(cfg.Self),
		"Store":   cfg.Store == nil,
		"Members": cfg.Members == nil,
		"Tell":    cfg.Tell == nil,
		"NewID":   cfg.NewID == nil,
		"Clock":   cfg.Clock == nil,
		"Poll":    cfg.Poll < 0,
	})
	if err != nil {
		return nil, err
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.Poll = cmp.Or(cfg.Poll, 15*time.Second)
	return &Courier{cfg, map[Kind]Handler[json.RawMessage]{}, make(chan struct{}, 1)}, nil
}

// A Handler is a room's part in one kind of message, whose body is a T.
type Handler[T any] struct {
	// Receive checks and stores what another balai sent. An error that is Invalid,
	// Forbidden, NotFound or Conflict refuses the message for good. After any other,
	// such as TooMany, the sender tries again.
	Receive func(tx casework.Tx, from casework.BalaiCode, body T) error
	// Done learns how a message of this node ended; m has no Body. It may be nil.
	Done func(tx casework.Tx, m Message, outcome Outcome) error
}

// Handle registers the handler of a kind. Rooms call it while the node is wired, before
// the courier is used.
func Handle[T any](c *Courier, kind Kind, h Handler[T]) {
	c.handlers[kind] = Handler[json.RawMessage]{
		Done: h.Done,
		Receive: func(tx casework.Tx, from casework.BalaiCode, text json.RawMessage) error {
			var body T
			if json.Unmarshal(text, &body) != nil {
				return errRefused
			}
			return h.Receive(tx, from, body)
		},
	}
}

// An envelope is a message on the wire. It shares the channel with the questions of the
// directory and has none of their fields, so an older node answers Invalid.
type envelope struct {
	ID   string          `json:"courier"`
	Kind Kind            `json:"kind"`
	Body json.RawMessage `json:"body"`
}
