package datadir

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"sync"
	"time"

	"serasi/replication/ledger"
)

// NewID draws a random id: 32 hex digits of 128 bits.
func NewID() string {
	var b [16]byte
	_, _ = rand.Read(b[:])
	return hex.EncodeToString(b[:])
}

// lastTimed is the millisecond in the last id of NewTimedID.
var lastTimed struct {
	sync.Mutex
	millis int64
}

// NewTimedID draws the id of a handoff or a command: 32 bits of the time in milliseconds, so
// that new rows of the ledger lie side by side, and 96 random bits. No millisecond is used
// twice, because people name a handoff by its first eight digits.
//
// A case never gets such an id: it would tell all balai when the person came.
func NewTimedID() (id ledger.ID) {
	_, _ = rand.Read(id[4:])
	lastTimed.Lock()
	defer lastTimed.Unlock()
	now := time.Now().UnixMilli()
	if lastTimed.millis > now+(5*time.Minute).Milliseconds() { // the clock was set back
		lastTimed.millis = 0
	}
	lastTimed.millis = max(lastTimed.millis+1, now)
	binary.BigEndian.PutUint32(id[:], uint32(lastTimed.millis))
	return id
}
