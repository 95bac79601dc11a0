package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"serasi/replication/ledger"
)

// The witness is the last (n, H(n)) that this node has seen, in a file of its
// own outside raft's folder. A history that does not contain it is refused.

func (l *Log) witnessPath() string { return filepath.Join(l.conf.Dir, "witness") }

// writeWitness writes the present head, if there is one.
func (l *Log) writeWitness() error {
	at := l.book.flushed.Load()
	if at.event == 0 || l.pendingWitness() != nil {
		return nil
	}
	return writeMark(l.witnessPath(), at.event, at.head)
}

// writeMark writes a point of history into a file, whole or not at all.
func writeMark(path string, event uint64, head ledger.Hash) error {
	return writeWhole(path, withChecksum(fmt.Sprintf("%d %s", event, head)))
}

func writeWhole(path, text string) error {
	tmp := path + ".tmp"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return moveInto(tmp, path)
}

// readWitness reads what this node has seen before. A file that cannot be read is
// no witness: the balai needs its cases, and the next one is written soon.
func (l *Log) readWitness() {
	w, err := readMarkFile(l.witnessPath())
	if err == nil {
		l.remembered = &w
	} else if !errors.Is(err, os.ErrNotExist) {
		l.log.Error("the witness of the ledger is damaged", "err", err)
	}
}

func readMarkFile(path string) (mark, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return mark{}, err
	}
	return parseWitness(string(b))
}

// parseWitness also reads the files of releases up to 0.6, which have no checksum.
func parseWitness(s string) (w mark, err error) {
	if line, checksum, _ := strings.Cut(s, "\n"); checksum != "" && s != withChecksum(line) {
		return w, fmt.Errorf("witness file: %w", errChecksum)
	}
	var hex string
	if _, err := fmt.Sscanf(s, "%d %s\n", &w.event, &hex); err != nil {
		return w, fmt.Errorf("witness file: %w", err)
	}
	if err := w.head.UnmarshalText([]byte(hex)); err != nil {
		return w, fmt.Errorf("witness file: %w", err)
	}
	return w, nil
}

func (l *Log) pendingWitness() *mark {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.remembered
}

// checkWitness compares the history with the witness, once it is long enough. If it is another, a rejoin would
// only meet it again, and the witness may be the one that is right. So the node stops and keeps all files.
func (l *Log) checkWitness() {
	w := l.pendingWitness()
	if w == nil || l.book.flushed.Load().event < w.event || l.instance.get().Contradicted {
		return
	}
	var ours ledger.Hash
	if err := l.View(func(v ledger.View) error { ours, _ = v.HashAt(w.event); return nil }); err != nil {
		return
	}
	if ours != w.head {
		l.files.noteInstance(func(s *instanceState) { s.Contradicted = true })
		l.haltAndLeave(fmt.Sprintf("%v: event %d is not the one this node has seen before", ErrDiverged, w.event))
		l.checks.suspectDamage()
		return
	}
	l.mu.Lock()
	l.remembered = nil
	l.mu.Unlock()
}
