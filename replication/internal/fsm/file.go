package fsm

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Buckets and keys of ledger.db. They are stored: only ever add.
var (
	rowsBucket    = []byte("rows")    // the state of the ledger
	custodyBucket = []byte("custody") // but for these rows, see custodyRows
	metaBucket    = []byte("meta")
	runsBucket    = []byte("runs") // first index -> last index, term
	seenBucket    = []byte("seen") // raft id -> highest position it ever claimed

	formatKey  = []byte("format")
	ownerKey   = []byte("owner")   // federation, raft id
	appliedKey = []byte("applied") // index, term
	genesisKey = []byte("genesis") // of a founder: signature, command
)

// fileFormat is the format that is written. Format 1 has no bucket of custody.
const fileFormat = 2

// checkFormat refuses a file that this program cannot read.
func checkFormat(tx *bbolt.Tx) error {
	meta, want := tx.Bucket(metaBucket), byte(fileFormat)
	if tx.Bucket(custodyBucket) == nil {
		want = 1
	}
	if meta == nil || tx.Bucket(rowsBucket) == nil || !bytes.Equal(meta.Get(formatKey), []byte{want}) {
		return errors.New("ledger.db: unknown format; a later release of SERASI may have written it")
	}
	return nil
}

func boltOptions() *bbolt.Options {
	return &bbolt.Options{
		Timeout: 2 * time.Second, NoFreelistSync: true, FreelistType: bbolt.FreelistMapType,
		InitialMmapSize: 1 << 30, // so that growing does not wait for readers
	}
}

// createFile makes an empty ledger.db, whole or not at all.
func createFile(path string, owner []byte, more func(*bbolt.Tx) error) error {
	tmp := path + ".tmp"
	if err := os.Remove(tmp); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	db, err := bbolt.Open(tmp, 0o600, boltOptions())
	if err != nil {
		return fmt.Errorf("create %s: %w", filepath.Base(path), err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		if err := createBuckets(tx, owner); err != nil {
			return err
		}
		return more(tx)
	})
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("create %s: %w", filepath.Base(path), err)
	}
	return disk.Rename(tmp, path)
}

func nothingMore(*bbolt.Tx) error { return nil }

func createBuckets(tx *bbolt.Tx, owner []byte) error {
	for _, name := range [][]byte{rowsBucket, custodyBucket, metaBucket, runsBucket, seenBucket} {
		if _, err := tx.CreateBucket(name); err != nil {
			return err
		}
	}
	meta := tx.Bucket(metaBucket)
	if err := meta.Put(formatKey, []byte{fileFormat}); err != nil {
		return err
	}
	return meta.Put(ownerKey, owner)
}

// checkHeader refuses a file that is not this node's to use. Only a later release writes a higher format.
func (sm *FSM) checkHeader(tx *bbolt.Tx) error {
	meta := tx.Bucket(metaBucket)
	if meta == nil {
		return fmt.Errorf("%w: it has no header", disk.ErrDamaged)
	}
	err := checkFormat(tx)
	if format := meta.Get(formatKey); len(format) == 1 && format[0] > fileFormat {
		return err
	}
	if err != nil || tx.Bucket(runsBucket) == nil || tx.Bucket(seenBucket) == nil {
		return fmt.Errorf("%w: a bucket is missing", disk.ErrDamaged)
	}
	switch owner := meta.Get(ownerKey); {
	case bytes.Equal(owner, sm.owner):
		return nil
	case len(owner) != len(sm.owner) || sm.isOurs:
		return fmt.Errorf("%w: its owner is unreadable", disk.ErrDamaged)
	default:
		return fmt.Errorf("ledger.db: %w", ErrForeign)
	}
}

func readApplied(tx *bbolt.Tx) (index, term uint64) {
	if v := tx.Bucket(metaBucket).Get(appliedKey); len(v) == 16 {
		return binary.BigEndian.Uint64(v), binary.BigEndian.Uint64(v[8:])
	}
	return 0, 0
}

func readMark(tx *bbolt.Tx) (at Mark) {
	at.Index, at.Term = readApplied(tx)
	at.Event, at.Head, at.Time = viewOnce(tx).Head()
	return at
}

// fileSlots are slots with the file that they belong to.
type fileSlots struct {
	of *bbolt.DB
	custodySlots
}

// slotsOf returns the slots for tx, which may be of a file that a snapshot has replaced since.
func (sm *FSM) slotsOf(tx *bbolt.Tx) *custodySlots {
	if s := sm.slots.Load(); s.of == tx.DB() {
		return &s.custodySlots
	}
	return new(custodySlots)
}

func (sm *FSM) rowsOf(tx *bbolt.Tx) reader { return readerOn(tx, sm.slotsOf(tx)) }

// viewOnce returns the ledger in tx for whoever keeps nothing between transactions. The first custody
// that is asked of it takes as long as reading all.
func viewOnce(tx *bbolt.Tx) ledger.View { return ledger.On(readerOn(tx, new(custodySlots))) }

func be(vs ...uint64) (k []byte) {
	for _, v := range vs {
		k = binary.BigEndian.AppendUint64(k, v)
	}
	return k
}

// Exists reports whether there is a ledger.db.
func (sm *FSM) Exists() bool { return disk.Exists(sm.path) }

// Create makes an empty ledger.db. A founder stores the genesis in it; others pass nil.
func (sm *FSM) Create(genesis *ledger.Signed) error {
	if genesis == nil {
		return createFile(sm.path, sm.owner, nothingMore)
	}
	return createFile(sm.path, sm.owner, func(tx *bbolt.Tx) error {
		return tx.Bucket(metaBucket).Put(genesisKey, append(genesis.Sig[:], genesis.Bytes...))
	})
}

// RemoveLeftovers deletes the files of work that a crash has interrupted.
func (sm *FSM) RemoveLeftovers() error {
	if err := os.RemoveAll(sm.path + ".new"); err != nil {
		return err
	}
	return os.RemoveAll(sm.path + ".tmp")
}
