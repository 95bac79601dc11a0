package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	berrors "go.etcd.io/bbolt/errors"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/replication/pages"
)

// errNewer is why an older program does not open a folder: it would lose what it
// does not know.
var errNewer = domain.Conflict.Because("a newer program wrote this data folder: install that one again, nothing in the folder was changed")

// surveyedAtStart is the largest file whose rows are all opened before the store answers: about a second.
// Of a larger one only the pages are checked then, and the rows by Altered.
const surveyedAtStart = 64 << 20

// An opener checks node.db before bbolt may write to it.
type opener struct{ db *DB }

// readPagesOf calls f with the pages of a file that nobody has open for writing.
func readPagesOf(path string, f func(pages.File) error) error {
	info, err := os.Stat(path)
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	file, err := pages.OpenReadOnly(path, 2*time.Second)
	var errno syscall.Errno
	switch {
	case err == nil:
	case errors.Is(err, berrors.ErrTimeout):
		return domain.Conflict.Because("another process uses %s: stop that node first", path)
	case info.Size() > 0 && errors.As(err, &errno) && errno != syscall.EIO:
		return fmt.Errorf("store: open %s: %w", path, err)
	default:
		return fmt.Errorf("store: %s is no database (%w): %w", path, err, ErrDamaged)
	}
	err = file.View(func(tx *bbolt.Tx) error {
		found := pagesOf(tx)
		found.Data = found.Data[:min(tx.Size(), info.Size())]
		return f(found)
	})
	return errors.Join(err, file.Close())
}

// open refuses a file from a newer program, tells the vault the key epoch, and salvages a damaged file.
func (o opener) open() error {
	db := o.db
	if err := db.ReadAhead(db.ctx, readAheadAtStart); err != nil {
		db.cfg.Log.Debug("the database is not read ahead", "err", err)
	}
	err := readPagesOf(db.path(fileName), func(file pages.File) error {
		sound, err := o.examine(file)
		if err != nil || sound {
			return err
		}
		fresh, damage, err := salvager{db}.rebuild(file)
		if err == nil {
			_, err = db.adopt(fresh, damage)
		}
		return err
	})
	if err != nil || db.file != nil {
		return err
	}
	if db.file, err = openFile(&db.cfg, db.path(fileName)); err != nil {
		return err
	}
	return db.updateSums() // bbolt commits if the file had no list of free pages
}

// readAheadAtStart is the largest file that is fetched in order first. A larger one would not stay in a small server's memory.
const readAheadAtStart = 1 << 30

func (o opener) examine(file pages.File) (sound bool, err error) {
	db := o.db
	found, err := beginSurvey(db, file)
	if err != nil {
		return false, err
	}
	own := found.readPages()
	format, err := o.readMeta(found)
	if err != nil {
		return false, err
	}
	db.sums.Store(found.walk.Sums())
	sound = found.walk.Faults == 0
	if format == 1 { // it has no marks that could tell what is lost
		if !sound {
			return false, fmt.Errorf("store: pages of %s do not fit together: %w", fileName, ErrDamaged)
		}
		return true, nil
	}
	if err := o.readSeal(found, own); err != nil {
		return false, err
	}
	if !sound || len(file.Data) > surveyedAtStart {
		return sound, nil
	}
	return salvager{db}.isSound(file)
}

func (o opener) readMeta(found *survey) (format byte, err error) {
	db := o.db
	epoch := found.metaValue(epochKey)
	if len(epoch) != 8 || len(found.metaValue(formatKey)) != 1 {
		return 0, fmt.Errorf("store: the file names no format or key epoch: %w", ErrDamaged)
	}
	if err := checkMeta(found); err != nil {
		return 0, err
	}
	if _, err := db.cfg.Vault.Settle(binary.BigEndian.Uint64(epoch)); err != nil {
		return 0, fmt.Errorf("store: %w: %w", err, ErrDamaged)
	}
	format = found.metaValue(formatKey)[0]
	db.figures.note(func(s *Stats) { s.KeyEpoch = binary.BigEndian.Uint64(epoch) })
	db.outdated = format < Format
	return format, nil
}

func (o opener) readSeal(found *survey, wrapped []byte) (err error) {
	db := o.db
	if db.seal, err = unwrapSeal(db.cfg.Vault, wrapped); err != nil {
		return fmt.Errorf("%w: %w", err, ErrDamaged)
	}
	if _, err := db.seal.open(found.metaRows()); err != nil {
		return err
	}
	damage, err := decodeDamage(found.metaValue(damageKey))
	db.damage.Store(damage)
	return err
}

// checkMeta refuses what a newer program wrote.
func checkMeta(found *survey) error {
	f := found.metaValue(formatKey)
	hasDamage := f[0] == formatWithDamage && found.metaValue(damageKey) != nil
	if f[0] == 0 || f[0] > Format && !hasDamage {
		return fmt.Errorf("store: the file has format %v, this program knows %d: %w", f, Format, errNewer)
	}
	for k, v := range found.metaRows() {
		name, isSchema := bytes.CutPrefix(k, schemaStart)
		if isSchema && (len(v) != 1 || v[0] > rowVersion) {
			return fmt.Errorf("store: table %s has schema version %v, this program knows %d: %w", name, v, rowVersion, errNewer)
		}
	}
	return nil
}

// loadCachedMeta reads the next key number and the tables with rows of cases, once the
// file holds all commits.
func (db *DB) loadCachedMeta() error {
	return db.file.View(func(tx *bbolt.Tx) error {
		db.nextKey = tx.Bucket(keysBucket).Sequence() + 1
		cur := tx.Bucket(metaBucket).Cursor()
		for k, _ := cur.Seek(ownedStart); bytes.HasPrefix(k, ownedStart); k, _ = cur.Next() {
			db.owned.Store(table.Name(k[len(ownedStart):]), true)
		}
		return nil
	})
}

// hasOwned reports whether a table ever had a row of a case.
func (db *DB) hasOwned(t table.Name) bool {
	_, ok := db.owned.Load(t)
	return ok
}
