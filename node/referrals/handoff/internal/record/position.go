package record

import (
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A ChangePosition is a place in the sequence of changes to this balai's handoffs.
type ChangePosition struct {
	// Epoch is new after each restore, because the restored node gives the numbers of the lost changes out again.
	Epoch  uint64 `json:"epoch"`
	Change uint64 `json:"change"`
}

var lastChangeRow = stored.Setting[ChangePosition]{ID: "handoff changes"}

// LastChange returns the position after all changes so far.
func LastChange(tx domain.Tx) (p ChangePosition, err error) {
	_, err = lastChangeRow.Get(tx, &p)
	return p, err
}

func countChange(tx domain.Tx) (uint64, error) {
	p, err := LastChange(tx)
	if err != nil {
		return 0, err
	}
	p.Change++
	return p.Change, lastChangeRow.Put(tx, p)
}

// VoidCursors makes all positions that were given out so far invalid.
func VoidCursors(tx domain.Tx, now time.Time) error {
	p, err := LastChange(tx)
	if err != nil {
		return err
	}
	p.Epoch = max(p.Epoch+1, uint64(now.UnixNano()))
	return lastChangeRow.Put(tx, p)
}

const cursorFormat = "%016x%016x"

// Cursor is the position as programs get it.
func (p ChangePosition) Cursor() string { return fmt.Sprintf(cursorFormat, p.Epoch, p.Change) }

// ParseCursor is the reverse of Cursor. The error is Invalid.
func ParseCursor(cursor string) (p ChangePosition, _ error) {
	_, _ = fmt.Sscanf(cursor, cursorFormat, &p.Epoch, &p.Change) // the comparison refuses all that it could not read
	if p.Cursor() != cursor {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "after", Words: "is not a cursor that this call has returned"})
	}
	return p, nil
}
