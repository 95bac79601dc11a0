// Package spread takes lists of what officers have signed from member to member. Each member states
// the checksum of its list. Whoever has not read a list of that checksum fetches it from any member
// that states it, and keeps what the officers' signatures bear out. So no member has to be believed,
// none has to stay up, and nothing moves while all have the same.
package spread

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/council"
	"serasi/node/peer"
)

const (
	listBytes = 512 << 10
	patience  = 2 * time.Minute // a line of 32 kbit/s needs a quarter of it for 128 KiB
)

// Checksum is the SHA-256 of b in hex, and the name by which it is fetched.
func Checksum(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// Fetch returns a packet of at most so many bytes from offset on, also what came of it before an error.
func Fetch(ctx context.Context, f peer.Fetcher, from casework.BalaiCode, call peer.Call, name string, offset, most int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	got, err := f.Fetch(ctx, from, call, name, offset)
	if size := offset + int64(len(got)); size > most {
		return nil, fmt.Errorf("%s offers %d bytes where %d are the most", from, size, most)
	}
	return got, err
}

// Lists remembers which lists add nothing any more. The zero value has read none. One goroutine uses it.
type Lists struct {
	officers council.Council // under whom they were read
	read     map[string]bool // by checksum
}

// Judged says that this node's own list has that checksum before these officers.
func (l *Lists) Judged(officers council.Council, own string) {
	// What was dropped may count now, and what is no longer stated need not be remembered.
	if officers.Sitting != l.officers.Sitting || officers.K != l.officers.K || !slices.Equal(officers.Officers, l.officers.Officers) || len(l.read) > 1000 || l.read == nil {
		l.officers, l.read = officers, map[string]bool{}
	}
	l.read[own] = true
}

// ReadOne gives take the first list that a member states and that was not read yet: most of the others have
// the same. stated returns a member's checksum, or "". If take fails the list is read again. Call Judged first.
func (l *Lists) ReadOne(
	ctx context.Context, f peer.Fetcher, call peer.Call, heard []casework.BalaiCode, stated func(casework.BalaiCode) string,
	take func(from casework.BalaiCode, list []byte) error,
) error {
	i := slices.IndexFunc(heard, func(code casework.BalaiCode) bool { return stated(code) != "" && !l.read[stated(code)] })
	if i < 0 {
		return nil
	}
	checksum := stated(heard[i])
	text, err := Fetch(ctx, f, heard[i], call, checksum, 0, listBytes)
	if err != nil || Checksum(text) != checksum {
		return nil // it is away, or has a newer list and will say so; another may have this one
	}
	if err := take(heard[i], text); err != nil {
		return err
	}
	l.read[checksum] = true
	return nil
}
