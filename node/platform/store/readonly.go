package store

import "serasi/node/domain/data/table"

type readOnly struct {
	refusal  error
	writable func(table.Name) bool
}

// SetReadOnly makes the store answer with refusal, until it is closed, to every erasure, every new file
// and every write to a table that is not writable.
func (db *DB) SetReadOnly(refusal error, writable func(table.Name) bool) {
	db.readOnly.Store(&readOnly{refusal, writable})
}

// refusal returns why t may not be written. The empty name stands for keys and files.
func (db *DB) refusal(t table.Name) error {
	if r := db.readOnly.Load(); r != nil && (t == "" || !r.writable(t)) {
		return r.refusal
	}
	return nil
}
