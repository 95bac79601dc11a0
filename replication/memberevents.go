package replication

import (
	"encoding/binary"
	"math"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// A lesson is what one member tells another about members and voters. It is
// small, so that each one is a step forward also over a poor line, and a year's
// history is told in as many as it takes.
const (
	lessonSize   = 16 << 10 // bytes, or one command if that is longer
	lessonEvents = 20_000   // looked at for one answer
	maxLesson    = 1 << 20  // that is read
)

// Events answers a peer that knows of members up to event from: up to which
// event this lesson goes, and the commands about members and voters in between,
// each with its time. The commands prove themselves; this node need not be
// believed. Whoever claims to be beyond the last recovery is told it first, since
// its history may be another.
func (rep *Replica) Events(from uint64) ([]byte, error) { return rep.eventsUpTo(from, math.MaxUint64) }

func (rep *Replica) eventsUpTo(from, last uint64) ([]byte, error) {
	var upto uint64
	var told []byte
	err := rep.View(func(v ledger.View) error {
		head, _, _ := v.Head()
		head = min(head, last)
		if c, any := v.Cluster(); any && c.Event <= min(from, last) {
			if e, ok := v.Event(c.Event); ok {
				told = appendEntry(told, e)
			}
		}
		for upto = min(head, from); upto < min(head, from+lessonEvents) && len(told) < lessonSize; upto++ {
			e, ok := v.Event(upto + 1)
			if !ok {
				return ledger.ErrGap
			}
			if !e.Derived() && fsm.AboutMembers(e.Subject, e.Act) {
				told = appendEntry(told, e)
			}
		}
		return nil
	})
	return append(binary.BigEndian.AppendUint64(nil, upto), told...), err
}

func appendEntry(b []byte, e ledger.Event) []byte {
	entry := ledger.Entry{Stamp: e.Time, Proposal: ledger.Proposal{Signed: e.Signed}}.Encode()
	return append(binary.BigEndian.AppendUint32(b, uint32(len(entry))), entry...)
}

// decodeLesson reads what Events wrote.
func decodeLesson(b []byte) (upto uint64, entries [][]byte, err error) {
	if len(b) < 8 || len(b) > maxLesson {
		return 0, nil, ledger.ErrMalformed
	}
	upto, b = binary.BigEndian.Uint64(b), b[8:]
	for len(b) > 0 {
		if len(b) < 4 || uint64(binary.BigEndian.Uint32(b)) > uint64(len(b)-4) {
			return 0, nil, ledger.ErrMalformed
		}
		n := binary.BigEndian.Uint32(b)
		entries = append(entries, b[4:4+n])
		b = b[4+n:]
	}
	return upto, entries, nil
}
