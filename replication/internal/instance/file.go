package instance

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// fileFormat is the format of the file "instance".
const fileFormat = 1

// State is what a node knows of its own instance. It is kept outside Raft's folder, so that the node
// notices when that folder has become older.
type State struct {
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

	Claims []Claim `json:"claims,omitempty"` // of members that have shown events which this instance lacked

	Repairs Repairs `json:"repairs,omitzero"`
}

// addTo returns f with the facts that are stored.
func (s State) addTo(f participation.Facts) participation.Facts {
	f.Reverted = s.RevertedBy != ""
	f.Contradicted = s.Contradicted
	f.Diverged = len(s.DivergedFrom) > 0
	f.Damaged = s.Damaged
	f.Copied = s.Copied
	return f
}

// Abstention returns what the stored facts alone say against the node's vote.
func (s State) Abstention() participation.Reason {
	return participation.Decide(s.addTo(participation.Facts{})).Abstention
}

// Repairs are what a machine has last done by itself. They pass on to its next instance.
type Repairs struct {
	Rebuilt      time.Time     `json:"rebuilt,omitzero"`
	Rejoined     time.Time     `json:"rejoined,omitzero"`
	RejoinedFrom ledger.RaftID `json:"rejoinedFrom,omitzero"`
}

// load reads the file. If it is damaged, the instance is trusted no more than a copy.
func (t *Tracker) load() error {
	stored, err := ReadState(t.path)
	switch {
	case errors.Is(err, os.ErrNotExist):
	case err != nil:
		t.state.Copied = true
		return err
	case stored.Raft == t.state.Raft && stored.Federation == t.state.Federation:
		t.state, t.found = stored, true
	default:
		t.state.Repairs = stored.Repairs
	}
	return nil
}

// ReadState reads the file of a node that need not run.
func ReadState(path string) (State, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return State{}, err
	}
	return decodeState(string(b))
}

func decodeState(text string) (s State, err error) {
	line, _, _ := strings.Cut(text, "\n")
	if text != disk.WithChecksum(line) {
		return s, disk.ErrChecksum
	}
	if err := json.Unmarshal([]byte(line), &s); err != nil {
		return s, err
	}
	if s.Format != fileFormat {
		return s, fmt.Errorf("format %d is unknown", s.Format)
	}
	return s, nil
}

// State returns what is stored, or is being stored.
func (t *Tracker) State() State {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.state
}

// Update changes the state at once, and returns when the file has it.
func (t *Tracker) Update(change func(*State)) error {
	t.writing <- struct{}{}
	defer func() { <-t.writing }()
	t.mu.Lock()
	change(&t.state)
	line, err := json.Marshal(t.state)
	t.mu.Unlock()
	if err != nil {
		return err
	}
	return disk.WriteFile(t.path, disk.WithChecksum(string(line)))
}

// TryUpdate is Update for a caller that goes on if the write fails.
func (t *Tracker) TryUpdate(change func(*State)) {
	if err := t.Update(change); err != nil {
		t.conf.Log.Warn("writing the state of this instance", "err", err)
	}
}

// NoteTerm stores Raft's term a second time. Raft promises nothing in a term before that, so lost files never pass for a newcomer's.
func (t *Tracker) NoteTerm(term uint64) {
	t.TryUpdate(func(s *State) { s.Term = max(s.Term, term) })
}
