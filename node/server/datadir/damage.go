package datadir

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/store"
)

// These files tell of a node whose database may not open, so they lie beside it, in the clear. They name nobody.
const (
	needsRepairFile = "needs-repair"      // onlyGaps, or empty
	failureFile     = "last-failure.json" // a Failure
	repairFile      = "last-repair.json"  // a SelfRepair
)

// NeedsRepair reports whether the database in dir has lost rows, or is too damaged to open. The node may be running.
func NeedsRepair(dir string) bool {
	if _, err := os.Stat(filepath.Join(dir, needsRepairFile)); err == nil {
		return true
	}
	return !store.InUse(dir) && store.Damaged(dir)
}

// markForRepair only logs a failure: the database itself knows what it lacks.
func (f *Folder) markForRepair(needed bool) {
	path := filepath.Join(f.Config.Dir, needsRepairFile)
	err := os.RemoveAll(path)
	if needed {
		err = os.WriteFile(path, []byte(f.extentOfDamage()), 0o600)
	}
	if err != nil {
		f.Log.Warn("the data folder does not say whether it needs a repair", "err", err)
	}
}

// onlyGaps says that the database opens, and knows where it has lost rows.
const onlyGaps = "gaps\n"

func (f *Folder) extentOfDamage() string {
	db := f.opened.Load()
	if db == nil {
		return ""
	}
	if d := db.Damage(); d == nil || d.Unplaced {
		return ""
	}
	return onlyGaps
}

// RepairFillsGaps reports whether a repair of dir keeps the undamaged rows. Otherwise the whole database goes back.
func RepairFillsGaps(dir string) bool {
	extent, _ := os.ReadFile(filepath.Join(dir, needsRepairFile)) // without it, the database has not opened
	return string(extent) == onlyGaps && (store.InUse(dir) || !store.Damaged(dir))
}

// A Failure is why a node did not start, or ended by itself.
type Failure struct {
	At    time.Time `json:"at"`
	Words string    `json:"words"`
}

// NoteFailure keeps err for serasi doctor. With nil it forgets the last one.
func NoteFailure(cfg Config, err error) {
	path := filepath.Join(cfg.Dir, failureFile)
	if err == nil {
		_ = os.Remove(path) // mostly there is none
		return
	}
	runsAlready := errors.Is(err, domain.Conflict) && store.InUse(cfg.Dir)
	if runsAlready || !store.Exists(cfg.Dir) || RestoreUnfinished(cfg.Dir) { // no node of this folder has failed
		return
	}
	words := strings.Join(strings.Fields(err.Error()), " ")
	if kind, reason := domain.Explain(err); kind != domain.Internal {
		words = reason
	}
	writeNote(path, Failure{At: cfg.clock()().UTC(), Words: words})
}

// LastFailure is zero if the last start succeeded, and the node did not end by itself.
func LastFailure(dir string) Failure { return readNote[Failure](filepath.Join(dir, failureFile)) }

// A SelfRepair is the last damaged file that the node has repaired without a loss.
type SelfRepair struct {
	At   time.Time `json:"at"`
	File string    `json:"file"` // or folder, in the data folder
}

// NoteRepair remembers that a damaged file was repaired, so that the admin hears of a disk that begins to fail.
func (f *Folder) NoteRepair(file string) {
	f.Log.Warn("a damaged file was repaired", "file", file)
	r := SelfRepair{At: f.Clock().UTC(), File: file}
	f.repaired.Store(&r)
	writeNote(filepath.Join(f.Config.Dir, repairFile), r)
	f.News.Ring()
}

// LastRepair is zero if there was none.
func (f *Folder) LastRepair() SelfRepair {
	if f.repaired.Load() == nil {
		f.repaired.CompareAndSwap(nil, new(readNote[SelfRepair](filepath.Join(f.Config.Dir, repairFile))))
	}
	return *f.repaired.Load()
}

// RepairKeys writes a damaged file of the key epoch anew from its copy.
func (f *Folder) RepairKeys() error {
	damaged, err := f.Vault.Repair()
	if damaged && err == nil {
		f.NoteRepair("kek")
	}
	return err
}

// DamagedCases counts the cases that lists and reports may lack.
func (f *Folder) DamagedCases() int {
	if d := f.DB.Damage(); d != nil {
		return d.Cases
	}
	return 0
}

func writeNote(path string, note any) {
	text, _ := json.Marshal(note)       // of a time and a text
	_ = os.WriteFile(path, text, 0o600) // on a full disk, the log has it
}

func readNote[T any](path string) (note T) {
	text, _ := os.ReadFile(path) // mostly there is none
	if json.Unmarshal(text, &note) != nil {
		return *new(T)
	}
	return note
}
