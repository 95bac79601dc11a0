package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
)

// journals is the pair of files and what is on its way from them into node.db.
// It belongs to the writer.
type journals struct {
	pair    [2]*journal
	active  int        // index of the one being written
	seq     uint64     // of the last commit
	moving  chan error // result of the checkpoint under way; nil if none
	movedTo uint64     // commits up to this are in node.db
	goal    uint64     // of the checkpoint under way, or of one that failed for lack of room

	syncTook time.Duration // of the last commit
}

var journalNames = [2]string{"journal-a", "journal-b"}

// noJournals refuses a folder that has journals and no node.db: their commits
// belong to a file that is lost, and would be taken for those of a new one.
func noJournals(dir string) error {
	for _, name := range journalNames {
		if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return errors.Join(domain.Conflict.Because("%s is here without node.db: run serasi doctor", name), ErrDamaged)
		}
	}
	return nil
}

// openJournals opens both files and brings into node.db what it lacks.
func (db *DB) openJournals() error {
	for i, name := range journalNames {
		j, err := openJournal(db.path(name), db.cfg.Journal)
		if err != nil {
			return err
		}
		db.journals.pair[i] = j
	}
	if err := syncDir(db.cfg.Dir); err != nil {
		return err
	}
	var stored uint64
	err := db.file.View(func(tx *bbolt.Tx) (err error) {
		stored, err = readSeq(tx)
		return err
	})
	if err != nil {
		return err
	}
	return db.replay(stored)
}

// replay applies the commits after stored.
func (db *DB) replay(stored uint64) error {
	var readable []record
	var lost error
	var ends [2]record
	for i, j := range db.journals.pair {
		info, err := j.f.Stat()
		if err != nil {
			return fmt.Errorf("store: journal: %w", err)
		}
		records, err := readRecords(j.f, info.Size(), stored)
		readable, lost = append(readable, records...), cmp.Or(lost, err)
		if len(records) > 0 {
			ends[i] = records[len(records)-1]
		}
	}
	items, last, err := commitsAfter(db.seal, readable, stored)
	if lost = cmp.Or(lost, err); lost == nil && last < db.lock.acknowledged {
		lost = fmt.Errorf("store: the journal ends at commit %d of %d", last, db.lock.acknowledged)
	}
	if lost != nil && !db.cfg.AcceptLostCommits {
		return fmt.Errorf("%w: %w", lost, ErrLostCommits)
	}
	db.journals.seq, db.journals.movedTo = last, last
	db.recallChanges(readable, last)
	if len(items) > 0 {
		db.cfg.Log.Info("commits were taken from the journal", "count", last-stored)
		into := func(tx *bbolt.Tx) error { return apply(db.seal, tx, items, last) }
		err = db.change(nil, into)
		if err != nil && db.spent.Load() { // on a full disk a node starts with the room of the ballast
			err = db.change(nil, into)
		}
		if err != nil {
			return err
		}
	}
	if lost == nil {
		db.journals.resume(ends)
		return nil
	}
	db.lock.noteCommit(last)
	if err := db.journals.pair[0].wipe(); err != nil {
		return err
	}
	return db.journals.pair[1].wipe()
}

// resume goes on behind the last commit, given the last record of each journal. The earlier records tell the
// next start what has changed, even if this run ends before it has cut a batch.
func (js *journals) resume(ends [2]record) {
	for i, last := range ends {
		if last.seq == js.seq {
			js.active, js.pair[i].offset = i, last.end
			return
		}
	}
}

// commitsAfter returns the entries of the commits that follow stored without a gap, also with an error.
func commitsAfter(s *seal, records []record, stored uint64) (items []*item, last uint64, err error) {
	later := slices.DeleteFunc(slices.Clone(records), func(r record) bool { return r.seq <= stored })
	slices.SortFunc(later, func(a, b record) int { return cmp.Compare(a.seq, b.seq) })
	last = stored
	for _, r := range later {
		if r.seq != last+1 {
			return items, last, fmt.Errorf("store: commit %d is missing in the journal", last+1)
		}
		if s != nil && !s.genuine(r) {
			return items, last, errors.New("store: the journal was changed while the node was off")
		}
		more, err := r.entries()
		if err != nil {
			return items, last, err
		}
		items, last = append(items, more...), r.seq
	}
	return items, last, nil
}

// apply writes items into the buckets, with the number of the last commit that
// is now complete there, and the marks of all rows. A file of format 1 has none, and no s.
func apply(s *seal, tx *bbolt.Tx, items []*item, seq uint64) error {
	var m *marking
	if s != nil {
		var err error
		if m, err = s.read(tx); err != nil {
			return err
		}
	}
	keys := tx.Bucket(keysBucket)
	keys.FillPercent = 0.95 // numbers count up: nothing comes between
	made := keys.Sequence()
	var (
		b   *bbolt.Bucket
		key []byte // bbolt copies it
	)
	tx.Bucket(rowsBucket).FillPercent = rowFill
	rows := oldRows{cursor: tx.Bucket(rowsBucket).Cursor()}
	for i, it := range items {
		if i == 0 || it.key[0] != items[i-1].key[0] {
			b = tx.Bucket(buckets[it.key[0]])
		}
		key = append(key[:0], it.key[1:]...)
		if m != nil && it.key[0] == inRows {
			m.row(key, rows.at(key))
			m.row(key, it.value)
		}
		var err error
		if it.value == nil {
			err = b.Delete(key)
		} else {
			err = b.Put(key, it.value)
		}
		if it.key[0] == inKeys && err == nil {
			var no uint64
			no, err = readKeyNo(key)
			made = max(made, no)
		}
		if err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	if err := keys.SetSequence(made); err != nil {
		return err
	}
	if err := tx.Bucket(metaBucket).Put(seqKey, binary.BigEndian.AppendUint64(nil, seq)); err != nil {
		return err
	}
	if m == nil {
		return nil
	}
	return s.write(tx, m)
}

// rowFill is how full bbolt leaves a page that it splits. With its default, a half, a page that
// a new case overfills often becomes three.
const rowFill = 0.65

// oldRows tells what rows were before they are written. Keys mostly come in order and are new, so it
// remembers how far the file has nothing.
type oldRows struct {
	cursor      *bbolt.Cursor
	after, till []byte // there is no row between the two
}

// at returns the value of a key, nil if there is none. Since the last call, only its key may have been written.
func (o *oldRows) at(key []byte) (value []byte) {
	if bytes.Compare(o.after, key) >= 0 || bytes.Compare(key, o.till) >= 0 {
		o.till, value = o.cursor.Seek(key)
		if !bytes.Equal(o.till, key) {
			value = nil
		}
	}
	o.after = append(o.after[:0], key...)
	return value
}

func readSeq(tx *bbolt.Tx) (uint64, error) {
	switch b := tx.Bucket(metaBucket).Get(seqKey); len(b) {
	case 0:
		return 0, nil
	case 8:
		return binary.BigEndian.Uint64(b), nil
	default:
		return 0, errors.New("store: number of the last commit is damaged")
	}
}

// ensureJournalRoom makes sure that there is a journal to write to. When the active one is
// full it changes to the other and has the full one moved into node.db
// meanwhile. It waits only if the other is still being moved.
func (db *DB) ensureJournalRoom() error {
	js := &db.journals
	if active := js.pair[js.active]; active.offset < active.size {
		return db.pollCheckpoint()
	}
	if err := db.awaitCheckpoint(); err != nil {
		return err
	}
	if js.goal > js.movedTo { // the last one found the disk full: try again
		db.startCheckpoint()
		if err := db.awaitCheckpoint(); err != nil {
			return err
		}
	}
	js.active = 1 - js.active
	js.pair[js.active].offset = 0
	db.startCheckpoint()
	return nil
}

// checkpointAll brings all commits into node.db. It runs on the writer.
func (db *DB) checkpointAll() error {
	if err := db.awaitCheckpoint(); err != nil {
		return err
	}
	if db.journals.movedTo == db.journals.seq {
		return nil
	}
	db.startCheckpoint()
	return db.awaitCheckpoint()
}

// startCheckpoint writes all commits so far into node.db. The writer goes on
// meanwhile, and collects the result with awaitCheckpoint or pollCheckpoint.
func (db *DB) startCheckpoint() {
	goal, all := db.journals.seq, db.memory
	done := make(chan error, 1)
	db.journals.moving, db.journals.goal = done, goal
	go func() {
		items := make([]*item, 0, treeOf(all).Len())
		treeOf(all).Scan(func(it slot) bool {
			items = append(items, it.item)
			return true
		})
		err := db.change(items, func(tx *bbolt.Tx) error { return apply(db.seal, tx, items, goal) })
		if err == nil && db.capture != nil {
			db.capture.add(items)
		}
		done <- err
	}()
}

// awaitCheckpoint waits for the checkpoint under way, if there is one.
func (db *DB) awaitCheckpoint() error {
	if db.journals.moving == nil {
		return nil
	}
	defer db.figures.awaitDisk()()
	return db.endCheckpoint(<-db.journals.moving)
}

// pollCheckpoint does the same without waiting.
func (db *DB) pollCheckpoint() error {
	select {
	case err := <-db.journals.moving: // never, if there is none
		return db.endCheckpoint(err)
	default:
		return nil
	}
}

// endCheckpoint lets memory forget what is in node.db now.
func (db *DB) endCheckpoint(err error) error {
	db.journals.moving = nil
	if err != nil {
		return err
	}
	db.journals.movedTo = db.journals.goal
	rest := newMemory() // most of it goes: what stays is less work than what leaves
	treeOf(db.memory).Scan(func(it slot) bool {
		if it.seq > db.journals.goal {
			treeOf(rest).Set(it)
		}
		return true
	})
	db.publish(rest)
	return nil
}

// publish makes m what views see above the file.
func (db *DB) publish(m memory) {
	db.fileMu.Lock()
	db.memory = m
	db.moment++
	db.fileMu.Unlock()
}
