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
func (rep *Replica) writeWitness() error {
	at := rep.fsm.Flushed()
	if at.Event == 0 || rep.pendingWitness() != nil {
		return nil
	}
	return writeMark(witnessPath(rep.conf.Dir), at.Event, at.Head)
}

// writeMark writes a point of history into a file, whole or not at all.
func writeMark(path string, event uint64, head ledger.Hash) error {
	return disk.WriteFile(path, disk.WithChecksum(fmt.Sprintf("%d %s", event, head)))
}

// readWitness reads what this node has seen before. A file that cannot be read is
// no witness: the balai needs its cases, and the next one is written soon.
func (rep *Replica) readWitness() {
	w, err := readMarkFile(witnessPath(rep.conf.Dir))
	if err == nil {
		rep.witness = &w
	} else if !errors.Is(err, os.ErrNotExist) {
		rep.log.Error("the witness of the ledger is damaged", "err", err)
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

func (rep *Replica) pendingWitness() *fsm.Mark {
	rep.mu.Lock()
	defer rep.mu.Unlock()
	return rep.witness
}

// checkWitness compares the history with the witness, once it is long enough. If it is another, a rejoin would
// only meet it again, and the witness may be the one that is right. So the node stops and keeps all files.
func (rep *Replica) checkWitness() {
	w := rep.pendingWitness()
	if w == nil || rep.fsm.Flushed().Event < w.Event || rep.tracker.State().Contradicted {
		return
	}
	var ours ledger.Hash
	if err := rep.View(func(v ledger.View) error { ours, _ = v.HashAt(w.Event); return nil }); err != nil {
		return
	}
	if ours != w.Head {
		rep.tracker.TryUpdate(func(s *instance.State) { s.Contradicted = true })
		rep.halt(participation.Diverged, fmt.Errorf("%w: event %d is not the one this node has seen before", ErrDiverged, w.Event))
		rep.checks.suspectDamage()
		return
	}
	rep.mu.Lock()
	rep.witness = nil
	rep.mu.Unlock()
}
