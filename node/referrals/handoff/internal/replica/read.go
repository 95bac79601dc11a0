package replica

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/replication/ledger"
)

// Log is the replicated log. replication.Replica is one.
type Log interface {
	// Propose returns the ledger's answer: an event or a refusal. An error is
	// no answer: nobody knows, and the same bytes must be sent again.
	Propose(ctx context.Context, p ledger.Proposal) (ledger.Result, error)
	// Since returns at most limit durable events after number n, oldest first.
	Since(n uint64, limit int) ([]ledger.Event, error)
	// Subscribe returns a bell that rings after new events. A ring carries no
	// data, and a lost one costs only time.
	Subscribe() (bell <-chan struct{}, cancel func())
	// IsCatchingUp reports whether this copy of the ledger may lack events that the others have.
	IsCatchingUp() bool
	// View runs f on the durable state. f must be quick.
	View(f func(ledger.View) error) error
	// Fresh waits until this node has applied all that was committed when it
	// was called, and returns the number of the last event then.
	Fresh(ctx context.Context) (asOf uint64, err error)
}

// Only the ledger's current state says who has a case, never a past handoff: a case may have
// left, come back and left again while this node ran on another disk.

// Custodies returns what the ledger says of the cases with these handles.
func (svc *Ledger) Custodies(handles ...string) (map[string]ledger.Custody, error) {
	all := map[string]ledger.Custody{}
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, handle := range handles {
			id, err := ledger.ParseID(handle)
			if err != nil {
				continue
			}
			if k, known := v.Custody(id); known {
				all[handle] = k
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read who has a case: %w", err)
	}
	return all, nil
}

// Restoring reports whether the node was restored and has yet to compare its cases with the ledger.
func (svc *Ledger) Restoring() bool { return svc.Restored.Load() }

// CustodyOf returns the custody of a case, and whether Pull has applied all events about it.
func (svc *Ledger) CustodyOf(tx domain.Tx, handle string) (k ledger.Custody, level bool, err error) {
	id, err := ledger.ParseID(handle)
	if err != nil {
		return k, false, fmt.Errorf("handle of a case: %w", err)
	}
	at, err := LoadCursor(tx)
	if err != nil {
		return k, false, err
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		k, _ = v.Custody(id)
		head, _, _ := v.Head()
		news, err := v.EventsSince(at.N, PullBatch)
		if err != nil {
			return err
		}
		level = head >= at.N && len(news) < PullBatch && !slices.ContainsFunc(news, func(e ledger.Event) bool {
			h, _ := v.Handoff(e.Subject.ID())
			return e.Subject.Kind == ledger.OfCase && e.Subject.ID() == id || e.Subject.Kind == ledger.OfHandoff && h.Case == id
		})
		return nil
	})
	return k, level, err
}

func (svc *Ledger) AddressOf(id ledger.ID, from, to domain.BalaiCode, part string) envelope.Address {
	return envelope.Address{Federation: svc.cfg.Federation, Handoff: id, From: ledger.NodeID(from), To: ledger.NodeID(to), Part: part}
}

var (
	ErrNotSeenYet = domain.Unavailable.Because("this node has not seen the transfer end yet; ask again")
	ErrNotTheirs  = domain.NotFound.Because("there is no such handoff of this balai")
)

// Now is the time of the last event, or of this node's clock if that is earlier.
// Retention is measured by it, so that neither a wrong clock nor a leap of the ledger can
// shorten it.
func (svc *Ledger) Now() (now time.Time, err error) {
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		_, _, last := v.Head()
		now = min(last, ledger.At(svc.cfg.Records.Now())).Time()
		return nil
	})
	return now, err
}

func (svc *Ledger) OwnerOf(handle string) (domain.BalaiCode, error) {
	known, err := svc.Custodies(handle)
	return domain.BalaiCode(known[handle].Owner), err
}

// HeldFile reports whether a balai had the file of the case that h moves.
func HeldFile(h ledger.Handoff, code ledger.NodeID) bool {
	if h.Kind != ledger.Transfer || h.Case.IsZero() {
		return false
	}
	switch h.Stage {
	case ledger.Accepted, ledger.Departed, ledger.Cancelling, ledger.Received, ledger.Cancelled, ledger.Lapsed:
		return code == h.From || code == h.To
	}
	return code == h.From
}

// SuccessorOf is the balai that goes on for the one with a code: its successor if it
// was merged, and otherwise itself. A letter may still name the old one.
func (svc *Ledger) SuccessorOf(code domain.BalaiCode) (domain.BalaiCode, error) {
	for {
		m, _, err := svc.Member(code)
		if err != nil || m.Successor == "" {
			return code, err
		}
		code = domain.BalaiCode(m.Successor)
	}
}

const PullBatch = 256 // events that are read from the ledger at once

// CursorRow is the row of Settings that holds the cursor.
var CursorRow = stored.Setting[Cursor]{ID: "handoff cursor"}

func LoadCursor(tx domain.Tx) (Cursor, error) {
	return CursorRow.Value(tx)
}

func (svc *Ledger) CursorNow() (at Cursor, err error) {
	_, err = svc.cfg.Records.ReadSetting(CursorRow, &at)
	return at, err
}

// Level reports whether the cases and the ledger here are no older than they have been: they are
// after a restore, and while the ledger is read anew.
func (svc *Ledger) Level() bool {
	if svc.Restored.Load() || svc.Diverged.Load() {
		return false
	}
	at, err := svc.CursorNow()
	var head uint64
	also := svc.cfg.Ledger.View(func(v ledger.View) error {
		head, _, _ = v.Head()
		return nil
	})
	return err == nil && also == nil && head >= at.N
}

// Cursor says up to which event effects were written here. The hash tells
// whether the ledger is still the one they came from.
type Cursor struct {
	N    uint64      `json:"n"`
	Hash ledger.Hash `json:"hash"`

	Pulled ledger.Time `json:"pulled,omitempty"` // when, by this node's clock; earlier programs did not note it
}

// IsCatchingUp reports whether Member may give an old answer. Ask it first.
func (svc *Ledger) IsCatchingUp() bool {
	return svc.cfg.Ledger.IsCatchingUp()
}

// Member returns what the ledger knows of a balai.
func (svc *Ledger) Member(code domain.BalaiCode) (m ledger.Member, ok bool, err error) {
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		m, ok = v.Member(ledger.NodeID(code))
		return nil
	})
	if err != nil {
		return m, false, fmt.Errorf("read member %s: %w", code, err)
	}
	return m, ok, nil
}

func (svc *Ledger) Handoff(id ledger.ID) (h ledger.Handoff, known bool, err error) {
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		h, known = v.Handoff(id)
		return nil
	})
	return h, known, err
}

// Behind reports whether the ledger has events that were not pulled.
func (svc *Ledger) Behind() (bool, error) {
	at, err := svc.CursorNow()
	if err != nil {
		return false, err
	}
	var head uint64
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		head, _, _ = v.Head()
		return nil
	})
	return head != at.N, err
}

// Writable refuses new handoffs while the ledger here cannot be trusted.
func (svc *Ledger) Writable() error {
	if svc.Diverged.Load() {
		return domain.Unavailable.Because(
			"the ledger of this node contradicts what it showed before; no handoff is possible until that is resolved; to stop one, phone the other balai")
	}
	if svc.Restored.Load() {
		return domain.Unavailable.Because("this node was restored and is still catching up with the ledger")
	}
	return nil
}
