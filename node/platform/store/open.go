package store

import (
	"context"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/bbolt"
	berrors "go.etcd.io/bbolt/errors"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/durable"
	"serasi/replication/pages"
)

// The files of a store. What begins with a dot is half made and removed at
// start.
const (
	fileName    = "node.db"
	lockName    = "store.lock"
	blobFolder  = "blobs"
	packFolder  = "packets"
	halfMade    = ".new-"
	compactName = ".new-node.db"
	restoreName = ".new-restored.db"
)

// The buckets of node.db.
var (
	metaBucket = []byte("meta")
	keysBucket = []byte("keys") // number of a data key -> the key, wrapped
	rowsBucket = []byte("rows") // see rowKey
)

// DB is an open store. Its methods may be called by many goroutines.
type DB struct {
	cfg     Config
	lock    *fileLock
	pack    *packer
	ring    ring
	queue   queue
	figures figures
	blobs   blobs
	broke   atomic.Pointer[error] // why writing stopped
	minFree atomic.Uint64         // Config.MinFree, or what SetMinFree said since
	decoded atomic.Uint64         // see Stats
	spent   atomic.Bool           // the ballast was given back, and is not there again
	owned   sync.Map              // tables that have rows of cases
	history history
	cacheMu sync.Mutex // keeps an erasure apart from the beginning and the end of WriteCache
	erased  atomic.Pointer[func()]
	watcher atomic.Pointer[func(t table.Name, owner, id string)]

	fileMu sync.RWMutex // guards file, memory and moment for readers; only the writer changes them
	file   *bbolt.DB    // compaction replaces it
	memory memory       // what only the journal has; never changed once it is here
	moment uint64       // grows whenever memory is published

	sums   atomic.Pointer[pages.Sums] // of the last commit to file
	damage atomic.Pointer[Damage]     // of file

	seal       *seal     // the store's own key; not changed once the store is open
	outdated   bool      // an older program wrote the file last
	journals   journals  // of the writer
	changes    changes   // of the writer
	nextKey    uint64    // of the writer: number of the next data key
	lastGroup  int       // how many updates shared the last commit
	ampleUntil time.Time // see lowBeforeCommit
	capture    *capture  // of the writer: what a running compaction must catch up with

	ctx     context.Context // ends with Close, for the janitor
	cancel  context.CancelFunc
	chore   chan struct{} // one token: compaction, shredding
	tidy    chan struct{} // one token: the janitor has work
	doubt   chan struct{} // one token: a reader has met damage
	written chan struct{} // closed when the writer has ended
	cleaned chan struct{} // closed when the janitor has ended

	readOnly atomic.Pointer[readOnly]
}

var _ domain.Store = (*DB)(nil)

// Open opens the store in c.Dir and makes it if there is none. It gives up
// after two seconds if another process has it.
func Open(c Config) (*DB, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	db := &DB{
		cfg:     c.withDefaults(),
		ring:    ring{boxes: map[uint64]cipher.AEAD{}},
		queue:   queue{bell: make(chan struct{}, 1)},
		chore:   make(chan struct{}, 1),
		tidy:    make(chan struct{}, 1),
		doubt:   make(chan struct{}, 1),
		blobs:   blobs{suspects: map[string]bool{}, removed: map[string]bool{}, alarm: make(chan struct{}, 1)},
		written: make(chan struct{}),
		cleaned: make(chan struct{}),
		memory:  newMemory(),
		moment:  1,
		history: history{tables: map[table.Name]*tableHistory{}},
	}
	db.chore <- struct{}{}
	db.minFree.Store(db.cfg.MinFree)
	if err := db.prepareFolder(); err != nil {
		return nil, err
	}
	db.ctx, db.cancel = context.WithCancel(context.Background())
	if err := db.load(); err != nil {
		db.cancel()
		releaseErr := db.release(false)
		return nil, errors.Join(err, releaseErr)
	}
	go db.runWriter()
	go db.runJanitor()
	return db, nil
}

// prepareFolder makes the folders, takes the lock and removes what is half made.
func (db *DB) prepareFolder() error {
	for _, dir := range []string{"", blobFolder, packFolder} {
		if err := os.MkdirAll(db.path(dir), 0o700); err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	var err error
	if db.lock, err = takeLock(db.path(lockName), 2*time.Second); err != nil {
		return err
	}
	for _, dir := range []string{"", blobFolder, packFolder} {
		if err := removeHalfMade(db.path(dir)); err != nil {
			return errors.Join(err, db.lock.Close())
		}
	}
	return nil
}

func (db *DB) path(name string) string { return filepath.Join(db.cfg.Dir, name) }

func removeHalfMade(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), halfMade) {
			if err := os.Remove(filepath.Join(dir, e.Name())); err != nil {
				return fmt.Errorf("store: %w", err)
			}
		}
	}
	return nil
}

// load opens the file and settles with the vault which key epoch it is in.
func (db *DB) load() error {
	var err error
	if db.pack, err = newPacker(); err != nil {
		return err
	}
	unclean, err := db.lock.beginRun(db.birthmarkOf())
	if err != nil {
		return err
	}
	if unclean {
		db.cfg.Log.Warn("the store was not closed in order; a check is due")
		db.figures.note(func(s *Stats) { s.Unclean = true })
	}
	path := db.path(fileName)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		if err := noJournals(db.cfg.Dir); err != nil {
			return err
		}
		epoch, err := db.cfg.Vault.Settle(0)
		if err != nil {
			return fmt.Errorf("store: %w", err)
		}
		if err := createFile(&db.cfg, path, epoch); err != nil {
			return err
		}
		db.lock.acknowledged = 0
	}
	if err := (opener{db}).open(); err != nil {
		return err
	}
	if err := db.openJournals(); err != nil {
		return err
	}
	if db.outdated {
		err := db.change(nil, db.upgrade)
		if err != nil && db.spent.Load() { // on a full disk a node starts with the room of the ballast
			err = db.change(nil, db.upgrade)
		}
		if err != nil {
			return err
		}
	}
	for _, j := range db.journals.pair {
		j.seal = db.seal
	}
	if err := db.loadCachedMeta(); err != nil {
		return err
	}
	if err := db.loadBallast(); err != nil {
		return err
	}
	if err := (salvager{db}).restoreOwners(); err != nil {
		return err
	}
	db.changes.from.Epoch = db.Stats().KeyEpoch
	db.compactIfDue()
	return nil
}

// openFile keeps the list of free pages in the file. Otherwise a start after a crash would read every page.
func openFile(c *Config, path string) (*bbolt.DB, error) {
	file, err := bbolt.Open(path, 0o600, &bbolt.Options{
		Timeout:         2 * time.Second,
		FreelistType:    bbolt.FreelistMapType,
		InitialMmapSize: c.Mmap,
	})
	switch {
	case errors.Is(err, berrors.ErrTimeout):
		return nil, domain.Conflict.Because("another process uses %s: stop that node first", path)
	case errors.Is(err, berrors.ErrInvalid), errors.Is(err, berrors.ErrChecksum), errors.Is(err, berrors.ErrVersionMismatch):
		return nil, fmt.Errorf("store: %s is no database (%w): %w", path, err, ErrDamaged)
	case err != nil:
		return nil, fmt.Errorf("store: open %s: %w", path, err)
	}
	file.AllocSize = 8 << 20 // bytes the file grows by
	return file, nil
}

// createFile makes an empty file that is whole or absent after a power cut:
// bbolt's own creation is neither.
func createFile(c *Config, path string, epoch uint64) error {
	half := filepath.Join(filepath.Dir(path), halfMade+"created.db")
	file, err := openFile(c, half)
	if err != nil {
		return err
	}
	err = file.Update(func(tx *bbolt.Tx) error { return writeMeta(c, tx, epoch) })
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return fmt.Errorf("store: create %s: %w", path, err)
	}
	if err := durable.Rename(half, path); err != nil {
		return fmt.Errorf("store: create %s: %w", path, err)
	}
	return nil
}

func syncDir(dir string) error {
	if err := durable.SyncDir(dir); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	return nil
}

// Close finishes the updates that wait, refuses new ones, and closes the store
// when the last view has ended.
func (db *DB) Close() error {
	db.queue.close(errClosed())
	<-db.written
	db.cancel()
	<-db.cleaned
	return db.release(true)
}

// release closes the files.
func (db *DB) release(inOrder bool) error {
	db.fileMu.Lock()
	file := db.file
	db.file = nil
	db.fileMu.Unlock()
	if db.lock == nil {
		return nil // closed before
	}
	var errs []error
	inOrder = inOrder && db.broken() == nil
	if file != nil {
		errs = append(errs, file.Close())
	}
	for _, j := range db.journals.pair {
		if j != nil {
			errs = append(errs, j.f.Close())
		}
	}
	if db.pack != nil {
		errs = append(errs, db.pack.close())
	}
	if inOrder && errors.Join(errs...) == nil {
		errs = append(errs, db.lock.Truncate(0))
	}
	errs = append(errs, db.lock.Close())
	db.lock = nil
	return errors.Join(errs...)
}

// The bucket meta.
var (
	formatKey   = []byte("format")   // of the whole file
	epochKey    = []byte("epoch")    // key epoch that all keys are wrapped in
	seqKey      = []byte("seq")      // last commit that is in the file; later ones are in the journal
	looseKey    = []byte("loose")    // the file holds what was shredded, until it is compacted
	schemaStart = []byte("schema/")  // table -> highest schema version, which only a newer program writes
	ownedStart  = []byte("of-case/") // tables that have rows of cases
)

// Format is the version of the whole file. Format 1 had no marks. Formats 2 and 3 have the same
// bytes, but up to 2 the episodes of a person shared one row, where an older program would look.
// The number 4 is taken: see formatWithDamage.
const Format = 3

func ownedKey(t table.Name) []byte { return append(append([]byte{}, ownedStart...), t...) }

func writeMeta(c *Config, tx *bbolt.Tx, epoch uint64) error {
	for _, name := range [][]byte{metaBucket, keysBucket, rowsBucket} {
		if _, err := tx.CreateBucketIfNotExists(name); err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	s, wrapped, err := newSeal(c.Vault)
	if err != nil {
		return err
	}
	meta := tx.Bucket(metaBucket)
	if err := tx.Bucket(keysBucket).Put(keyNo(ownKey), wrapped); err != nil {
		return err
	}
	if err := s.write(tx, s.marking()); err != nil {
		return err
	}
	if err := meta.Put(formatKey, []byte{Format}); err != nil {
		return err
	}
	return meta.Put(epochKey, binary.BigEndian.AppendUint64(nil, epoch))
}

// Exists reports whether there is a store in dir.
func Exists(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, fileName))
	return err == nil
}

// Damaged reports whether the database file in dir is lost, or so damaged that no start can salvage it.
// It needs no key and changes nothing. Nobody may have the store open.
func Damaged(dir string) bool {
	if !Exists(dir) {
		return noJournals(dir) != nil
	}
	err := readPagesOf(filepath.Join(dir, fileName), func(file pages.File) error {
		_, err := beginSurvey(nil, file)
		return err
	})
	return errors.Is(err, ErrDamaged)
}
