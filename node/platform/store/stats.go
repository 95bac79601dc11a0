package store

import (
	"os"
	"slices"
	"sync"
	"time"
)

// Stats are figures for metrics and the status page. They name nobody.
type Stats struct {
	FileBytes  int64         // size of node.db
	FreeBytes  int64         // of these, pages in no use
	DiskFree   uint64        // room on the disk when last asked
	MinFree    uint64        // Config.MinFree
	DiskLow    bool          // below Config.MinFree: only Config.Reserve is written
	Stopped    bool          // a write failed; only a restart helps
	Unclean    bool          // the last run did not close the store: Check is due
	Unsalvaged bool          // a reader has met damage, and the file could not be written anew
	Commits    uint64        // since the start
	Updates    uint64        // in these commits
	Decoded    uint64        // rows read since the start
	Compacted  uint64        // times the file was rewritten since the start
	GroupP50   int           // updates in one commit, of the last 512 and of a quarter of an hour
	GroupP99   int           //
	CommitP50  time.Duration // from the first update run to durable
	CommitP99  time.Duration //
	LastCommit time.Duration
	Hanging    time.Duration // for how long the writer has been waiting for the disk
	Journaled  int           // rows that only the journal has
	KeyEpoch   uint64        // of the data keys
}

const remembered = 512 // commits

// figures collects what Stats shows.
type figures struct {
	mu      sync.Mutex // guards what follows
	stats   Stats
	groups  [remembered]int
	commits [remembered]time.Duration
	ends    [remembered]time.Time
	begun   time.Time // of the commit under way; zero between two
	waiting time.Time // since when the writer waits for the disk; zero if it does not
}

// statsWindow is how long a commit counts in the percentiles: a quiet node commits rarely,
// and one slow commit must not show for days.
const statsWindow = 15 * time.Minute

func (f *figures) begin() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.begun = time.Now()
}

// awaitDisk notes that the writer waits for the disk, until done is called.
func (f *figures) awaitDisk() (done func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.waiting = time.Now()
	return f.endWait
}

func (f *figures) endWait() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.waiting = time.Time{}
}

func (f *figures) commit(updates int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	took, now := time.Since(f.begun), time.Now()
	at := f.stats.Commits % remembered
	f.groups[at], f.commits[at], f.ends[at] = updates, took, now
	f.begun = time.Time{}
	f.stats.Commits++
	f.stats.Updates += uint64(updates)
	f.stats.LastCommit = took
}

// disk notes the free room and reports whether low changed.
func (f *figures) disk(free uint64, low bool) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	changed := f.stats.DiskLow != low
	f.stats.DiskFree, f.stats.DiskLow = free, low
	return changed
}

func (f *figures) note(set func(*Stats)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	set(&f.stats)
}

// hanging is how long the commit under way takes already.
func (f *figures) hanging() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.begun.IsZero() {
		return 0
	}
	return time.Since(f.begun)
}

func (f *figures) snapshot() Stats {
	f.mu.Lock()
	defer f.mu.Unlock()
	s := f.stats
	if !f.waiting.IsZero() {
		s.Hanging = time.Since(f.waiting)
	}
	var groups []int
	var commits []time.Duration
	for i := range min(s.Commits, remembered) {
		if time.Since(f.ends[i]) < statsWindow {
			groups, commits = append(groups, f.groups[i]), append(commits, f.commits[i])
		}
	}
	n := len(groups)
	if n == 0 {
		return s
	}
	slices.Sort(groups)
	slices.Sort(commits)
	s.GroupP50, s.GroupP99 = groups[n/2], groups[n*99/100]
	s.CommitP50, s.CommitP99 = commits[n/2], commits[n*99/100]
	return s
}

// Stats returns the current figures.
func (db *DB) Stats() Stats {
	s := db.figures.snapshot()
	s.Decoded = db.decoded.Load()
	s.Stopped, s.MinFree = db.broken() != nil, db.minFree.Load()
	tx, err := db.begin()
	if err != nil {
		return s
	}
	defer tx.end()
	s.Journaled = treeOf(tx.mem).Len()
	s.FreeBytes = int64(tx.DB().Stats().FreePageN) * int64(tx.DB().Info().PageSize)
	if info, err := os.Stat(db.path(fileName)); err == nil {
		s.FileBytes = info.Size()
	}
	return s
}

// diskFree returns the room on the disk when last asked.
func (f *figures) diskFree() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.stats.DiskFree
}
