package ledger

import (
	"bytes"
	"encoding/binary"
	"fmt"
)

// A continuation is the events after one number, framed as in a snapshot. With it a member proves that it has events
// which another lacks.

// AppendContinuation appends the events after number n to b. It stops after so many signed events, or once b has size bytes.
func (v View) AppendContinuation(b []byte, n uint64, signed, size int) ([]byte, error) {
	head, _, _ := v.Head()
	for ; n < head && signed > 0 && len(b) < size; n++ {
		e, isStored := v.Event(n + 1)
		if !isStored {
			return nil, ErrGap
		}
		encoded := e.encode()
		b = binary.BigEndian.AppendUint32(b, uint32(len(encoded)))
		b = append(b, encoded...)
		if !e.Derived() {
			signed--
		}
	}
	return b, nil
}

// Continue replays a continuation that begins after number n, and returns its signed events. Events that the state has
// already must be the same. The error wraps ErrSnapshot if an event does not verify, or belongs to another history.
// The rows are of no use after an error.
func (s *State) Continue(n uint64, continuation []byte) (signed []Event, err error) {
	for in := bytes.NewReader(continuation); in.Len() > 0; {
		n++
		var e decoded
		if err := e.read(in, n); err != nil {
			return nil, err
		}
		if head, _, _ := s.Head(); n > head {
			if err := s.replay(e); err != nil {
				return nil, err
			}
		}
		before, _ := s.HashAt(n - 1)
		e.Hash, _ = s.HashAt(n)
		if e.Hash != chain(before, e.bytes) {
			return nil, fmt.Errorf("%w: event %d is another", ErrSnapshot, n)
		}
		if !e.Derived() {
			signed = append(signed, e.Event)
		}
	}
	return signed, nil
}

// ChainContinuation returns the events of a continuation that begins after event n, each with the hash that it would have
// if event n had the hash head. It checks no signature and no rule. The caller must know one of those hashes from elsewhere.
func ChainContinuation(n uint64, head Hash, continuation []byte) (events []Event, err error) {
	for in := bytes.NewReader(continuation); in.Len() > 0; {
		n++
		var e decoded
		if err := e.read(in, n); err != nil {
			return nil, err
		}
		head = chain(head, e.bytes)
		e.Hash = head
		events = append(events, e.Event)
	}
	return events, nil
}
