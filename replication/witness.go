package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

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
	return writeWhole(path, fmt.Sprintf("%d %s\n", event, head))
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
// no witness: the balai needs its cases, and the next one is written soon. Until
// most voters have said that they remember no more of this node than it does
// itself, it does not vote.
func (l *Log) readWitness() error {
	b, err := os.ReadFile(l.witnessPath())
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	var w mark
	if err == nil {
		w, err = parseWitness(string(b))
	}
	if err != nil {
		l.log.Error("the witness of the ledger is damaged; this node votes when the others have confirmed how far it was", "err", err)
		l.unsure = true
		return nil
	}
	l.remembered = &w
	return l.checkWitness()
}

func parseWitness(s string) (w mark, err error) {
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

// checkWitness compares the history with the witness, once it is long enough.
func (l *Log) checkWitness() error {
	w := l.pendingWitness()
	if w == nil || l.book.flushed.Load().event < w.event {
		return nil
	}
	err := l.View(func(v ledger.View) error {
		if h, ok := v.HashAt(w.event); !ok || h != w.head {
			return fmt.Errorf("%w: event %d is not the one this node has seen before", ErrRejoin, w.event)
		}
		return nil
	})
	if err == nil {
		l.mu.Lock()
		l.remembered = nil
		l.mu.Unlock()
	}
	return err
}
