package access

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// LastBefore returns the time of the last line before a given time, or zero.
func (t AuditTrail) LastBefore(tx domain.Tx, end time.Time) time.Time {
	count, _, _ := t.Head(tx) // the time only informs
	for seq := count; seq > 0; seq-- {
		if line, err := getLine(tx, seq); err == nil && line.At.Before(end) {
			return line.At
		}
	}
	return time.Time{}
}

// WritesBeyond compares two trails of one balai. It returns the time of the last line that both have, and the later
// lines of tx that may have written something.
func (t AuditTrail) WritesBeyond(tx, other domain.Tx) (shared time.Time, writes []domain.AuditEntry, err error) {
	count, _, err := t.Head(tx)
	if err != nil {
		return shared, nil, err
	}
	for seq := count; seq > 0; seq-- {
		line, err := getLine(tx, seq)
		if err != nil {
			return shared, nil, err
		}
		if same, err := getLine(other, seq); err == nil && same.Hash == line.Hash {
			shared = line.At
			break
		}
		if mayHaveWritten(line) {
			writes = append(writes, line)
		}
	}
	slices.Reverse(writes)
	return shared, writes, nil
}
