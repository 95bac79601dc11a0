package nodetest

import (
	"bytes"
	"crypto/rand"
	"slices"
)

// memoryLedger holds the rows of a ledger.
type memoryLedger map[string][]byte

func (m memoryLedger) Get(key []byte) []byte { return m[string(key)] }
func (m memoryLedger) Put(key, value []byte) { m[string(key)] = bytes.Clone(value) }
func (m memoryLedger) Delete(key []byte)     { delete(m, string(key)) }

func (m memoryLedger) Scan(prefix, from []byte, f func(key, value []byte) bool) {
	var keys []string
	for k := range m {
		if bytes.HasPrefix([]byte(k), prefix) && k >= string(from) {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	for _, k := range keys {
		if !f([]byte(k), m[k]) {
			return
		}
	}
}

func randomID() (id [16]byte) {
	_, _ = rand.Read(id[:]) // never fails
	return id
}
