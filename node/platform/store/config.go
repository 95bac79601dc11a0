package store

import (
	"cmp"
	"crypto/cipher"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/domain/data/table"
)

// Vault is what the store needs of the keys at rest. node/platform/vault implements it.
//
// Wrap, Unwrap and the stream methods may be called by many goroutines. A turn
// (Prepare, Rewrap for every living key, Commit) is done by one while nobody
// wraps; Abandon undoes Prepare.
type Vault interface {
	// Settle is told the epoch that the data names, 0 for a new store, and
	// returns the one in force. It destroys all others.
	Settle(named uint64) (uint64, error)
	// Wrap encrypts a 32-byte data key; Unwrap needs the same place.
	Wrap(place, key []byte) ([]byte, error)
	Unwrap(place, wrapped []byte) ([]byte, error)
	// Box makes the cipher of a data key, with the nonce kept in the sealed
	// text: callers pass nil as nonce.
	Box(key []byte) (cipher.AEAD, error)
	// SealStream and OpenStream do the same for files of any length. Close
	// ends the stream and leaves w open.
	SealStream(w io.Writer, box cipher.AEAD, place []byte) io.WriteCloser
	OpenStream(r io.Reader, box cipher.AEAD, place []byte) io.Reader

	Prepare() (next uint64, err error)
	Rewrap(place, wrapped []byte) ([]byte, error)
	Commit() error
	Abandon() error
	// Forget is called when no reader of data from before the last turn is left.
	Forget()
}

// Config says where and how a node stores. Dir and Vault are needed; a zero
// value elsewhere is the usual choice.
type Config struct {
	Dir   string // holds node.db, blobs and packets; made with mode 0700
	Vault Vault
	Node  string // written into backups; Restore refuses those of another node

	// NoBackup reports rows that no backup may hold, such as sealing keys. Give
	// such a row an owner of its own, so that its data key stays out as well.
	NoBackup func(t table.Name, owner, id string) bool
	// NotKept reports rows that a backup holds, and bases and batches do not: those that change all
	// the time and come again by themselves. It runs on the writer.
	NotKept func(t table.Name, owner, id string) bool
	// Reserve reports tables that are written even when the disk has less room
	// than MinFree: what must be recorded before people may read. nil = none
	Reserve func(t table.Name) bool

	MaxBlob   int64  // bytes of one blob; 0 = 100 MiB
	MaxPacket int64  // bytes of one packet; 0 = 1 GiB
	MinFree   uint64 // bytes free on the disk, below which only Reserve is written; 0 = 200 MB
	Ballast   int64  // bytes kept aside for the day the disk is full; 0 = 64 MB, -1 = none
	MaxGroup  int    // updates that share one commit; 0 = 256
	Journal   int64  // bytes of each of the two journals; 0 = 8 MiB
	Mmap      int    // bytes mapped at start, so that growth waits for no reader; 0 = 1 GiB, -1 = as few as possible

	Free  func(dir string) (uint64, error) // bytes free for us on the disk of dir; nil = ask the system
	Now   func() time.Time                 // nil = time.Now
	Fatal func(error)                      // told once that the store stopped for good; must not wait for the store; nil = nobody
	Log   *slog.Logger                     // nil = nothing is logged

	// Repaired is told the name of a damaged file or folder that was repaired without a loss. It must not wait for the store.
	Repaired func(name string)
	// Lost is told when rows were lost while the store is open. It must not wait for the store.
	Lost func()
	// Birthmark replaces DB.Birthmark.
	Birthmark func() (string, error)
	// AcceptLostCommits opens a store despite ErrLostCommits, with the commits before the first lost one.
	AcceptLostCommits bool

	asksSystem bool // Free is the default
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	var errs []error
	if c.Dir == "" {
		errs = append(errs, errors.New("store: Dir is empty"))
	}
	if c.Vault == nil {
		errs = append(errs, errors.New("store: Vault is missing"))
	}
	for name, n := range map[string]int64{
		"MaxBlob":   c.MaxBlob,
		"MaxPacket": c.MaxPacket,
		"MaxGroup":  int64(c.MaxGroup),
		"Journal":   c.Journal,
	} {
		if n < 0 {
			errs = append(errs, fmt.Errorf("store: %s is negative", name))
		}
	}
	return errors.Join(errs...)
}

func (c Config) withDefaults() Config {
	if c.Repaired == nil {
		c.Repaired = func(string) {}
	}
	if c.Lost == nil {
		c.Lost = func() {}
	}
	c.MaxBlob = cmp.Or(c.MaxBlob, 100<<20)
	c.MaxPacket = cmp.Or(c.MaxPacket, 1<<30)
	c.MinFree = cmp.Or(c.MinFree, 200e6)
	c.Ballast = cmp.Or(c.Ballast, 64e6)
	c.MaxGroup = cmp.Or(c.MaxGroup, 256)
	c.Journal = cmp.Or(c.Journal, 8<<20)
	if c.Mmap == 0 && strconv.IntSize == 64 {
		c.Mmap = 1 << 30
	}
	c.Mmap = max(c.Mmap, 0)
	if c.Free == nil {
		c.Free, c.asksSystem = diskFree, true
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.NoBackup == nil {
		c.NoBackup = func(table.Name, string, string) bool { return false }
	}
	if c.NotKept == nil {
		c.NotKept = func(table.Name, string, string) bool { return false }
	}
	if c.Reserve == nil {
		c.Reserve = func(table.Name) bool { return false }
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	return c
}

// diskFree returns what an unprivileged process may still write to the disk of
// dir.
func diskFree(dir string) (uint64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return 0, fmt.Errorf("free space of %s: %w", dir, err)
	}
	return s.Bavail * uint64(s.Bsize), nil //nolint:gosec // a block size is never negative
}
