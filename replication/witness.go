package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// The witness is the last (n, H(n)) that this node has seen, in a file of its
// own outside raft's folder. A history that does not contain it is refused.

func witnessPath(dir string) string { return filepath.Join(dir, "witness") }

// writeWitness writes the present head, if there is one.
func (l *Log) writeWitness() error {
	at := l.fsm.Flushed()
	if at.Event == 0 || l.pendingWitness() != nil {
		return nil
	}
	return writeMark(witnessPath(l.conf.Dir), at.Event, at.Head)
}

// writeMark writes a point of history into a file, whole or not at all.
func writeMark(path string, event uint64, head ledger.Hash) error {
	return disk.WriteFile(path, disk.WithChecksum(fmt.Sprintf("%d %s", event, head)))
}

// readWitness reads what this node has seen before. A file that cannot be read is
// no witness: the balai needs its cases, and the next one is written soon.
func (l *Log) readWitness() {
	w, err := readMarkFile(witnessPath(l.conf.Dir))
	if err == nil {
		l.witness = &w
	} else if !errors.Is(err, os.ErrNotExist) {
		l.log.Error("the witness of the ledger is damaged", "err", err)
	}
}

func readMarkFile(path string) (fsm.Mark, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return fsm.Mark{}, err
	}
	return parseWitness(string(b))
}

// parseWitness also reads the files of releases up to 0.6, which have no checksum.
func parseWitness(s string) (w fsm.Mark, err error) {
	if line, checksum, _ := strings.Cut(s, "\n"); checksum != "" && s != disk.WithChecksum(line) {
		return w, fmt.Errorf("witness file: %w", disk.ErrChecksum)
	}
	var hex string
	if _, err := fmt.Sscanf(s, "%d %s\n", &w.Event, &hex); err != nil {
		return w, fmt.Errorf("witness file: %w", err)
	}
	if err := w.Head.UnmarshalText([]byte(hex)); err != nil {
		return w, fmt.Errorf("witness file: %w", err)
	}
	return w, nil
}

func (l *Log) pendingWitness() *fsm.Mark {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.witness
}

// checkWitness compares the history with the witness, once it is long enough. If it is another, a rejoin would
// only meet it again, and the witness may be the one that is right. So the node stops and keeps all files.
func (l *Log) checkWitness() {
	w := l.pendingWitness()
	if w == nil || l.fsm.Flushed().Event < w.Event || l.tracker.State().Contradicted {
		return
	}
	var ours ledger.Hash
	if err := l.View(func(v ledger.View) error { ours, _ = v.HashAt(w.Event); return nil }); err != nil {
		return
	}
	if ours != w.Head {
		l.tracker.TryUpdate(func(s *instance.State) { s.Contradicted = true })
		l.halt(participation.Diverged, fmt.Errorf("%w: event %d is not the one this node has seen before", ErrDiverged, w.Event))
		l.checks.suspectDamage()
		return
	}
	l.mu.Lock()
	l.witness = nil
	l.mu.Unlock()
}
