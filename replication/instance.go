package replication

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// instanceFormat is the format of the file "instance".
const instanceFormat = 1

// instanceState is what a node knows of its own instance. It is kept outside Raft's folder, so that the node
// notices when that folder has become older.
type instanceState struct {
	Format     int           `json:"format"`
	Federation ledger.Hash   `json:"federation"`
	Raft       ledger.RaftID `json:"raft"`

	Term    uint64 `json:"term"`
	Applied uint64 `json:"applied"`        // committed, so the log never ends before it
	Last    uint64 `json:"last,omitempty"` // the end of the log after a clean stop; while it runs, a log may shrink

	// Configuration is the CRC-32 of Raft's configuration at a committed index. Raft's own files do not protect it.
	Configuration   uint32 `json:"configuration,omitempty"`
	ConfigurationAt uint64 `json:"configurationAt,omitempty"`

	Copied       bool     `json:"copied,omitempty"`       // the folder is a copy, and no leader has confirmed it yet
	Damaged      bool     `json:"damaged,omitempty"`      // Raft's files must not be used again
	RevertedBy   string   `json:"revertedBy,omitempty"`   // the voter that remembers a later state of this instance
	DivergedFrom []string `json:"divergedFrom,omitempty"` // the members with another history, if they are most voters
	Contradicted bool     `json:"contradicted,omitempty"` // the history lacks the witness

	Repairs repairs `json:"repairs,omitzero"`
}

func (s instanceState) abstention() Abstention {
	switch {
	case s.RevertedBy != "":
		return Reverted
	case s.Contradicted || len(s.DivergedFrom) > 0:
		return Diverged
	case s.Damaged:
		return Damaged
	case s.Copied:
		return Copied
	}
	return ""
}

// repairs are what a machine has last done by itself. They pass on to its next instance.
type repairs struct {
	Rebuilt      time.Time     `json:"rebuilt,omitzero"`
	Rejoined     time.Time     `json:"rejoined,omitzero"`
	RejoinedFrom ledger.RaftID `json:"rejoinedFrom,omitzero"`
}

// instanceFile holds the instanceState.
type instanceFile struct {
	path  string
	found bool // it was there at the start, and of this instance

	writing chan struct{} // full during a write, which must not hold up readers
	mu      sync.Mutex    // guards state
	state   instanceState
}

func newInstanceFile(c Config) *instanceFile {
	return &instanceFile{
		path:    filepath.Join(c.Dir, "instance"),
		writing: make(chan struct{}, 1),
		state:   instanceState{Format: instanceFormat, Federation: c.Federation, Raft: c.Raft},
	}
}

// load reads the file. If it is damaged, the instance is trusted no more than a copy.
func (f *instanceFile) load() error {
	stored, err := readInstance(f.path)
	switch {
	case errors.Is(err, os.ErrNotExist):
	case err != nil:
		f.state.Copied = true
		return err
	case stored.Raft == f.state.Raft && stored.Federation == f.state.Federation:
		f.state, f.found = stored, true
	default:
		f.state.Repairs = stored.Repairs
	}
	return nil
}

func readInstance(path string) (instanceState, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return instanceState{}, err
	}
	return decodeInstance(string(b))
}

func decodeInstance(text string) (s instanceState, err error) {
	line, _, _ := strings.Cut(text, "\n")
	if text != withChecksum(line) {
		return s, errChecksum
	}
	if err := json.Unmarshal([]byte(line), &s); err != nil {
		return s, err
	}
	if s.Format != instanceFormat {
		return s, fmt.Errorf("format %d is unknown", s.Format)
	}
	return s, nil
}

func (f *instanceFile) get() instanceState {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.state
}

// update changes the state at once, and returns when the file has it.
func (f *instanceFile) update(change func(*instanceState)) error {
	f.writing <- struct{}{}
	defer func() { <-f.writing }()
	f.mu.Lock()
	change(&f.state)
	line, err := json.Marshal(f.state)
	f.mu.Unlock()
	if err != nil {
		return err
	}
	return writeWhole(f.path, withChecksum(string(line)))
}

var errChecksum = errors.New("the checksum differs")

// withChecksum returns a line, and its CRC-32 on a second one.
func withChecksum(line string) string {
	return fmt.Sprintf("%s\n%08x\n", line, crc32.ChecksumIEEE([]byte(line)))
}

// noteInstance is update for a caller that goes on if the disk does not take it.
func (l logFiles) noteInstance(change func(*instanceState)) {
	if err := l.instance.update(change); err != nil {
		l.log.Warn("writing the state of this instance", "err", err)
	}
}

// storedEnd is where the log ends on the disk; zero if that is unknown. Raft's own idea is wrong after some snapshots.
func (l logFiles) storedEnd() uint64 {
	b, err := l.stores.bounds()
	if err != nil || l.stores.disk.broken.Load() {
		return 0
	}
	return b.end()
}

// notePosition stores how far Raft has got. last is zero while it runs.
func (l logFiles) notePosition(last uint64) {
	had := l.instance.get()
	next := had
	next.Term, next.Applied, next.Last = max(had.Term, l.raft.CurrentTerm()), max(had.Applied, l.book.flushed.Load().index), last
	end := l.raft.LastIndex()
	// Raft stores an entry before it changes its configuration, so the disk is asked last.
	if isCommitted, conf := end == l.raft.CommitIndex(), l.configuration(); isCommitted && end == l.storedEnd() {
		next.Configuration, next.ConfigurationAt = checksumOf(conf), end
	}
	if had.Damaged || reflect.DeepEqual(had, next) {
		return
	}
	l.noteInstance(func(s *instanceState) {
		s.Term, s.Applied, s.Last = max(s.Term, next.Term), next.Applied, next.Last
		s.Configuration, s.ConfigurationAt = next.Configuration, next.ConfigurationAt
	})
}

func checksumOf(conf raft.Configuration) uint32 {
	return crc32.ChecksumIEEE(fmt.Append(nil, conf.Servers))
}

// AbstentionIn returns what the stopped node in dir has stored against its own vote.
func AbstentionIn(dir string, id ledger.RaftID) Abstention {
	s, err := readInstance(filepath.Join(dir, "instance"))
	if err != nil || s.Raft != id {
		return ""
	}
	return s.abstention()
}
