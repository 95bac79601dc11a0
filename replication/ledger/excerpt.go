package ledger

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

// An Excerpt is the part of a history that decides who had one case: the events of its transfers,
// and those that say whose signatures counted. It has nothing of other cases, and none of the sealing
// keys that each member changes every week, so it hardly grows with the ledger.
//
// Each command names the one before it, so ReplayExcerpt notices an event of the case that is left out.
// It cannot notice that the last ones are: only somebody who has the whole ledger can vouch for that.
type Excerpt struct {
	Case   ID
	Events []ExcerptEvent

	Upto uint64 // last event that was looked at
	Hash Hash   // H(Upto)
	Time Time   // of that event

	transfers map[ID]bool
}

// An ExcerptEvent is an event without its outcome, which the rules give again.
type ExcerptEvent struct {
	N      uint64
	Time   Time
	Signed Signed // empty if the clock made it
}

// Gather looks at the next events, at most limit, and reports whether x has reached the head. The views
// of two calls may differ; if a recovery has replaced the history between them, x begins anew.
func (x *Excerpt) Gather(v View, limit int) (whole bool) {
	if h, _ := v.HashAt(x.Upto); h != x.Hash || x.transfers == nil {
		*x = Excerpt{Case: x.Case, transfers: map[ID]bool{}}
	}
	v.r.Scan(row(rowEvent), row(rowEvent, be(x.Upto+1)), func(k, b []byte) bool {
		x.Upto, x.Hash = binary.BigEndian.Uint64(k[1:]), Hash(b[:len(Hash{})])
		x.take(b[len(Hash{}):])
		limit--
		return limit > 0
	})
	head, _, then := v.Head()
	x.Time = then
	return x.Upto == head
}

// take keeps an event that belongs to x. Nearly all do not, so it decodes no more than it must.
func (x *Excerpt) take(event []byte) {
	act, kind, name := peek(event)
	switch {
	case slices.Contains([]Act{Tick, Anchor, Approve, Relocate, Deliver, Read, Fade}, act):
		return
	case kind == OfCase && ID(name) != x.Case:
		return
	case kind == OfHandoff && !x.transfers[ID(name)] && (act != Offer || !bytes.Contains(event, x.Case[:])):
		return
	}
	e, c, err := decodeEvent(event)
	if err != nil {
		return // the replay will miss it
	}
	switch b := c.Body.(type) {
	case *RotateBody:
		if b.Use != ForSigning {
			return
		}
	case *OfferBody:
		if b.Kind != Transfer || b.Case != x.Case {
			return
		}
		x.transfers[e.Subject.ID()] = true
	}
	x.Events = append(x.Events, ExcerptEvent{x.Upto, e.Time, e.Signed})
}

// peek reads the act and the subject of a stored event.
func peek(event []byte) (act Act, kind SubjectKind, name [len(ID{})]byte) {
	d := decoder{b: event}
	if command := d.view(MaxCommand); command != nil {
		d = decoder{b: command}
		d.take(2 + len(Hash{}) + len(ID{})) // version, federation, id
		d.view(8)                           // actor
		d.take(len(KeyID{}))
		act = Act(d.u8())
	} else {
		act = Act(d.u8())
		d.time()
	}
	kind = SubjectKind(d.u8())
	copy(name[:], d.view(len(name)))
	return act, kind, name
}

// ReplayExcerpt judges the events of x from the genesis on, under the rules of the ledger and with
// every signature. It returns the state that they make, and those of them that are about the case.
// The caller must compare the state's federation with the one it trusts. The error is ErrNewer, or
// names the first event that does not follow from those before it.
func ReplayExcerpt(x Excerpt) (v View, ofCase []Event, err error) {
	s, last := New(&memoryRows{values: map[string][]byte{}}, nil), uint64(0)
	for _, told := range x.Events {
		if r, _ := s.Realm(); r.Version > Version {
			return View{}, nil, ErrNewer
		}
		e, why := s.replayOne(told)
		switch {
		case why == NotRefused && told.N <= last:
			why = Malformed
		case why == NotRefused && e.Subject.Kind == OfHandoff:
			if h, _ := s.Handoff(e.Subject.ID()); h.Case != x.Case {
				why = BadTerms
			}
		case why == NotRefused && e.Subject.Kind == OfCase && e.Subject.ID() != x.Case:
			why = BadTerms
		}
		if why != NotRefused {
			return View{}, nil, BrokenExcerpt{told.N, why}
		}
		if e.N, e.Hash, last = told.N, (Hash{}), told.N; e.Subject.Kind == OfHandoff || e.Subject.Kind == OfCase {
			ofCase = append(ofCase, e)
		}
	}
	return s.View, ofCase, nil
}

// BrokenExcerpt is the error of an excerpt that no ledger can have made.
type BrokenExcerpt struct {
	Event uint64
	Why   Reason
}

func (b BrokenExcerpt) Error() string {
	return fmt.Sprintf("ledger: event %d does not follow from those before it: %v", b.Event, b.Why)
}

// replayOne makes exactly one event of what was told, after what fades unseen.
func (s *State) replayOne(told ExcerptEvent) (Event, Reason) {
	if told.Time < 0 || told.Time > MaxStamp {
		return Event{}, Malformed
	}
	derived := len(told.Signed.Bytes) == 0
	for s.deriveNext(told.Time) {
		n, _, _ := s.Head()
		switch e, _ := s.Event(n); {
		case e.Act == Fade:
		case derived && e.Time == told.Time:
			return e, NotRefused
		default: // an event of the clock was left out
			return Event{}, MovedOn
		}
	}
	cmd, err := decodeCommand(told.Signed.Bytes, s.readableVersion())
	if err != nil {
		return Event{}, Malformed
	}
	before, _, _ := s.Head()
	r := s.replayCommand(told.Time, s.withoutLeftOut(cmd), told.Signed)
	if r.Refused == NotRefused && (r.Event <= before || r.Time != told.Time) { // told twice, or out of its time
		r.Refused = NotNow
	}
	e, _ := s.Event(r.Event)
	return e, r.Refused
}

// withoutLeftOut makes a command rest on nothing that an excerpt leaves out: a member's sealing key, and
// its last act about itself. Its signature is still checked on the bytes that were signed.
func (s *State) withoutLeftOut(c Command) Command {
	if c.Act == Rotate || c.Act == Renew || c.Act == Leave {
		c.Prev = s.HeadFor(c.Act, c.Subject)
	}
	switch b := c.Body.(type) {
	case *OfferBody:
		to, _ := s.Member(b.To)
		b.SealKey = to.SealKey()
	case *StepBody:
		if h, _ := s.Handoff(c.Subject.ID()); !c.Payload.IsZero() {
			other, _ := s.Member(h.From)
			if c.Actor == h.From {
				other, _ = s.Member(h.To)
			}
			b.SealKey = other.SealKey()
		}
	}
	return c
}

// memoryRows holds the few rows that an excerpt makes.
type memoryRows struct {
	values map[string][]byte
	keys   []string // sorted
}

func (m *memoryRows) Get(key []byte) []byte { return m.values[string(key)] }

func (m *memoryRows) Put(key, value []byte) {
	if i, there := slices.BinarySearch(m.keys, string(key)); !there {
		m.keys = slices.Insert(m.keys, i, string(key))
	}
	m.values[string(key)] = bytes.Clone(value)
}

func (m *memoryRows) Delete(key []byte) {
	if i, there := slices.BinarySearch(m.keys, string(key)); there {
		m.keys = slices.Delete(m.keys, i, i+1)
	}
	delete(m.values, string(key))
}

func (m *memoryRows) Scan(prefix, from []byte, f func(key, value []byte) bool) {
	i, _ := slices.BinarySearch(m.keys, max(string(prefix), string(from)))
	for _, key := range m.keys[i:] {
		if !bytes.HasPrefix([]byte(key), prefix) || !f([]byte(key), m.values[key]) {
			return
		}
	}
}
