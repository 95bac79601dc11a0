// Package peerqueue is a durable message queue between the same feature at two balai.
//
// A feature queues a message inside its own transaction. The courier tries until the other
// node has stored it, and the feature there receives it once, with a sender that the link has
// proven. Messages about one thing keep their order. The sending feature learns how each ended.
//
// Delivered is not for ever: a node that is restored has lost what it received since, and has
// forgotten what it sent. So each Feature says what it has open. When either end has begun anew,
// all of it is said again; when the other balai is no member any more, all of it ends.
//
// A message with data of a case waits while its balai runs a release that is too old for cases. The others still go,
// among them withdrawals, restrictions and erasures, which hold only ids.
//
// The courier reads no body, and takes none without a disclosure.DisclosurePermit. Custody never depends on it.
package peerqueue

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

const (
	// MaxBody is the largest body of a message, in bytes of JSON.
	MaxBody = 256 << 10

	maxQueued = 1000 // messages that wait for one balai

	// It counts time that was seen to pass.
	giveUpAfter = 30 * 24 * time.Hour
)

// Kind names a type of message, such as "workshop order". It travels and is stored.
type Kind string

// A Message is what a feature sends. Only Kind and Body travel.
type Message struct {
	To   domain.BalaiCode `json:"to"`
	Kind Kind             `json:"kind"`
	// About is the ID of the thing that it tells of. It waits only for earlier messages about the same.
	About string `json:"about,omitempty"`
	// Owner is whose key seals the body while it waits: a case, for example. An erasure of that
	// case waits for the message. If the key is shredded all the same, the outcome is Erased. Empty: the node.
	Owner string `json:"owner,omitempty"`
	// Ref is an ID by which Done finds the sending feature's row.
	Ref  string `json:"ref,omitempty"`
	Body any    `json:"-"`
	// ID makes a message that is sent again count once even at an older node, as long as that keeps
	// its receipt. It must be an ID that no other message has. Empty: a new one.
	ID string `json:"-"`
	// Replaces drops what still waits with the same To, Kind and About, without a call of Done.
	Replaces bool `json:"-"`
	// Vital is for what ends something or protects somebody. It is queued however much waits: a death or a
	// handover must not fail because a line is down. The things that are open bound how many there are.
	Vital bool `json:"-"`
	// Expendable is for what the other balai does not miss, such as a question. No erasure waits for it.
	Expendable bool `json:"expendable,omitempty"`
	// Gives names the thing of a case that the other balai holds from now on, as the feature's feature.Share knows it.
	// Empty: About, if the release rests on a basis.
	Gives feature.Thing `json:"-"`
}

// Outcome says how a message ended.
type Outcome string

// The outcomes.
const (
	Delivered   Outcome = "delivered"
	Refused     Outcome = "refused"     // the feature there did not take it
	Unsupported Outcome = "unsupported" // the program there is too old for this kind
	Expired     Outcome = "expired"     // no answer in 30 days, so it may or may not have arrived
	Gone        Outcome = "gone"        // that balai is no member any more
	Stopped     Outcome = "stopped"     // it may not leave any more; an earlier try may have arrived
	// Erased: its body was destroyed with the key of its Owner, and an earlier try may have arrived. Done may send
	// what is still true. It must write nothing under an erased case, and may return NotFound.
	Erased Outcome = "erased"
)

// Config is what a Courier needs. What has no default in its comment is required.
type Config struct {
	Self  domain.BalaiCode
	Store domain.Store
	// Members returns the balai that have a node. It is called inside transactions.
	Members func() []domain.BalaiCode
	// Incarnations names the incarnation of each balai that is a member or invited to be one, and
	// returns nil while that is not known for sure. nil: it never is.
	Incarnations func() map[domain.BalaiCode]string
	Life         Life // zero: it never changes
	Returned     bool // this is not the first incarnation of this node
	// Send gives text to Hear of another node, and returns the kind of its error.
	Send  func(ctx context.Context, to domain.BalaiCode, text []byte) error
	NewID func() string
	Clock func() time.Time
	Log   *slog.Logger  // nil: discard
	Poll  time.Duration // between two tries; 0: 15 s
	Stall time.Duration // of "not yet", before the feature is told; 0: 15 min
	// Releases says which members get no message with data of a case; nil: all get them.
	Releases peer.SupportFunc
	// Changes rings when the store or the ledger has changed; nil: the courier keeps looking.
	Changes *loop.Signal
	// Running returns how long this node has run, by a clock that nobody sets; nil: by that of the process.
	Running func() time.Duration
}

// A Courier sends and receives the messages of one node.
type Courier struct {
	cfg      Config
	handlers map[Kind]Handler[json.RawMessage]
	posts    []*Post
	wake     chan struct{} // something is queued
	look     chan struct{} // another balai asks to hear all again
	seen     seenTime
	budget   *peer.Budget

	// Only Watch uses these.
	lifeNoted bool
	watched   int // members at the last Watch
	rounds    map[domain.BalaiCode]*round
}

// New returns a courier. Nothing leaves before Run or Deliver.
func New(cfg Config) (*Courier, error) {
	err := domain.Lacking("courier", map[string]bool{
		"Self":    !domain.IsBalai(cfg.Self),
		"Store":   cfg.Store == nil,
		"Members": cfg.Members == nil,
		"Send":    cfg.Send == nil,
		"NewID":   cfg.NewID == nil,
		"Clock":   cfg.Clock == nil,
		"Poll":    cfg.Poll < 0,
	})
	if err != nil {
		return nil, err
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.Poll = cmp.Or(cfg.Poll, 15*time.Second)
	cfg.Stall = cmp.Or(cfg.Stall, 15*time.Minute)
	if began := time.Now(); cfg.Running == nil {
		cfg.Running = func() time.Duration { return time.Since(began) }
	}
	if cfg.Incarnations == nil {
		cfg.Incarnations = func() map[domain.BalaiCode]string { return nil }
	}
	c := &Courier{
		cfg:      cfg,
		handlers: map[Kind]Handler[json.RawMessage]{},
		wake:     make(chan struct{}, 1),
		look:     make(chan struct{}, 1),
		rounds:   map[domain.BalaiCode]*round{},
	}
	Handle(&Post{courier: c}, kindAgain, Handler[struct{}]{Receive: c.receiveAgain})
	c.loadBudget()
	return c, nil
}

// An envelope is a message on the wire.
type envelope struct {
	ID   string          `json:"courier"`
	Kind Kind            `json:"kind"`
	Body json.RawMessage `json:"body"`
}
