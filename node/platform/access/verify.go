package access

import (
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
)

// Broken says where the trail stops adding up.
type Broken struct {
	Seq uint64 // the first line that is wrong or missing
	Why string
}

func (b *Broken) Error() string { return fmt.Sprintf("audit line %d: %s", b.Seq, b.Why) }

// verifyStep is how many lines one view reads: a long view keeps old pages of
// the store alive.
const verifyStep = 1000

// Verify recomputes the chain from line from on (1, or 0, for all of it) and returns how many lines
// there are and the hash of the last one. Compare these with an anchor kept elsewhere: whoever can
// rewrite every line can also rewrite the head. The error is *Broken, with the first bad line, or
// the store's.
func (t AuditTrail) Verify(store domain.Store, from uint64) (count uint64, head string, err error) {
	w := chainVerifier{next: max(from, 1)}
	for done := false; !done; {
		err := store.View(func(tx domain.Tx) error {
			if w.next > 1 && w.prev == "" {
				if err := w.begin(tx); err != nil {
					return err
				}
			}
			n, err := w.step(tx)
			if err != nil || n == verifyStep {
				return err
			}
			done = true
			return w.end(t, tx)
		})
		if err != nil {
			return w.next - 1, w.prev, fmt.Errorf("verify the audit trail: %w", err)
		}
	}
	return w.next - 1, w.prev, nil
}

// An Anchor is the hash that a line of the trail had when the ledger recorded it. Zero lines: there is none.
type Anchor struct {
	Lines uint64
	Hash  string
}

// VerifyAgainst verifies the whole trail, and compares it with anchors. That also finds a trail whose
// hashes were all computed anew, or whose end was cut off. The error is Conflict if the trail is broken.
func (t AuditTrail) VerifyAgainst(store domain.Store, anchors ...Anchor) (count uint64, head string, err error) {
	count, head, err = t.Verify(store, 0)
	if err == nil {
		err = store.View(func(tx domain.Tx) error { return compareAnchors(tx, anchors) })
	}
	if broken, is := errors.AsType[*Broken](err); is {
		err = errors.Join(domain.Conflict.Because(
			"the audit trail was changed or has lost lines, at line %d or before; tell the head and record an incident", broken.Seq), err)
	}
	return count, head, err
}

// compareAnchors starts with the last anchor, so that a known old break does not hide a new one.
func compareAnchors(tx domain.Tx, anchors []Anchor) error {
	for _, anchor := range slices.Backward(anchors) {
		if anchor.Lines == 0 {
			continue
		}
		line, err := getLine(tx, anchor.Lines)
		if err != nil {
			return err
		}
		if line.Hash != anchor.Hash {
			return &Broken{anchor.Lines, "the ledger has another hash for it"}
		}
	}
	return nil
}

// chainVerifier goes along the chain.
type chainVerifier struct {
	next uint64 // the line expected
	prev string // the hash of the line before it
}

// begin takes the hash to start from out of the line before.
func (w *chainVerifier) begin(tx domain.Tx) error {
	line, err := getLine(tx, w.next-1)
	w.prev = line.Hash
	return err
}

// step checks at most verifyStep lines and returns how many it saw.
func (w *chainVerifier) step(tx domain.Tx) (n int, err error) {
	err = auditTable.Scan(tx, domain.NodeOwner, lineID(w.next), func(id string, decode func(*storedLine) error) (bool, error) {
		var row storedLine
		if err := decode(&row); err != nil {
			return false, fmt.Errorf("audit line %s: %w", id, err)
		}
		if err := w.check(id, row.line()); err != nil {
			return false, err
		}
		n++
		return n < verifyStep, nil
	})
	return n, err
}

func (w *chainVerifier) check(id string, line domain.AuditEntry) error {
	hash, err := digest(line)
	switch {
	case err != nil:
		return err
	case id != lineID(w.next):
		return &Broken{w.next, "it is missing"}
	case line.Seq != w.next:
		return &Broken{w.next, "it carries another number"}
	case line.Prev != w.prev:
		return &Broken{w.next, "it does not follow the line before"}
	case line.Hash != hash:
		return &Broken{w.next, "it was changed"}
	}
	w.next, w.prev = w.next+1, hash
	return nil
}

// end compares the last line with the head row.
func (w *chainVerifier) end(t AuditTrail, tx domain.Tx) error {
	count, hash, err := t.Head(tx)
	switch {
	case err != nil:
		return err
	case count >= w.next:
		return &Broken{w.next, "it is missing at the end"}
	case count != w.next-1 || hash != w.prev:
		return &Broken{w.next - 1, "the head does not match it"}
	}
	return nil
}
