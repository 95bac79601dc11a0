package replication

import (
	"os"
	"path/filepath"
	"time"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// Wipe clears the folder for the next incarnation. The witness stays, so that it still refuses a history that does not
// contain what this node knew. Raft's files and ledger.db move to the folder "former", because they may turn out
// to be the only copy of some events. Nobody may have the log open.
func Wipe(dir string) error {
	if err := witnessLastEvent(dir); err != nil {
		return err
	}
	if err := keepFormer(dir); err != nil {
		return err
	}
	for _, name := range []string{"raft", "raft.spare", "ledger.db", "ledger.db.new", "ledger.db.damaged", "suspect", "superseded"} {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// witnessLastEvent brings the witness up to date, which after a power cut is up to a minute old.
// Without a witness the caller has chosen to Forget.
func witnessLastEvent(dir string) error {
	path := filepath.Join(dir, "witness")
	witness, err := readMarkFile(path)
	if err != nil {
		return nil //nolint:nilerr // see above
	}
	last := witness
	_ = Peek(dir, func(v ledger.View) error { // a ledger that cannot be read has nothing to add
		n, head, _ := v.Head()
		seen, _ := v.HashAt(witness.Event)
		if stored, _ := v.HashAt(n); seen == witness.Head && stored == head {
			last = fsm.Mark{Event: n, Head: head}
		}
		return nil
	})
	if last == witness {
		return nil
	}
	return writeMark(path, last.Event, last.Head)
}

func formerPath(dir string) string { return filepath.Join(dir, "former") }

// keepFormer moves the files aside, with their witness. Those of an earlier incarnation stay if this one never got as far.
func keepFormer(dir string) error {
	former := formerPath(dir)
	witness, errWitness := readMarkFile(filepath.Join(dir, "witness"))
	kept, errKept := readMarkFile(filepath.Join(former, "witness"))
	hasFormer := disk.Exists(filepath.Join(former, "ledger.db")) && errKept == nil
	gotNoFurther := kept == witness || errWitness != nil
	isKept := hasFormer && gotNoFurther
	if isKept || !disk.Exists(filepath.Join(dir, "ledger.db")) {
		return nil
	}
	if err := keepFormerRaft(dir); err != nil {
		return err
	}
	if err := Forget(former); err != nil {
		return err
	}
	if err := disk.Rename(filepath.Join(dir, "ledger.db"), filepath.Join(former, "ledger.db")); err != nil || errWitness != nil {
		return err
	}
	return writeMark(filepath.Join(former, "witness"), witness.Event, witness.Head)
}

func keepFormerRaft(dir string) error {
	former := formerPath(dir)
	if err := os.MkdirAll(former, 0o700); err != nil || !disk.Exists(raftPath(dir)) {
		return err
	}
	if err := os.RemoveAll(raftPath(former)); err != nil {
		return err
	}
	return disk.Rename(raftPath(dir), raftPath(former))
}

// formerKept is how long the files of a former incarnation stay if the federation's history is another.
const formerKept = 30 * 24 * time.Hour

// dropFormer removes them once the history here has all that they have, or after that time.
func (rep *Replica) dropFormer() error {
	former := formerPath(rep.conf.Dir)
	info, err := os.Stat(former)
	if err != nil || rep.tracker.Decide().Abstention != "" {
		return disk.Ignore(err, os.ErrNotExist)
	}
	isContained := false
	if witness, err := readMarkFile(filepath.Join(former, "witness")); err == nil {
		_ = rep.View(func(v ledger.View) error { // a ledger that cannot be read contains nothing
			hash, _ := v.HashAt(witness.Event)
			isContained = hash == witness.Head
			return nil
		})
	}
	if !isContained && rep.fsm.Flushed().Time.Time().Sub(info.ModTime()) < formerKept {
		return nil
	}
	return os.RemoveAll(former)
}

// Forget lets the next incarnation take a history that does not contain what
// this node knew. It is for a node that knows events which a recovered
// federation lost, and a person must have agreed.
func Forget(dir string) error { return os.RemoveAll(filepath.Join(dir, "witness")) }
