package backup

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/docarchive"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/schedule"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/testdata/long"
)

// An office is a real data folder whose clock and free space the test sets.
type office struct {
	repository
	t                   testing.TB
	recipient, recovery string
	offset              atomic.Int64
	free                atomic.Uint64
	documents           map[string]document // by case
}

type document struct {
	name    string
	content []byte
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func emptyFolder(t testing.TB) datadir.Config {
	root := filepath.Join(t.TempDir(), "root")
	must(t, vault.NewFile(root))
	return datadir.Config{Dir: t.TempDir(), Key: "file:" + root, Tuning: datadir.Tuning{MinFree: 1}}
}

// newOffice begins on a Wednesday morning, five weeks before a new year.
func newOffice(t testing.TB) *office {
	o := &office{t: t, documents: map[string]document{}}
	o.offset.Store(int64(time.Until(time.Date(2026, 11, 25, 0, 0, 0, 0, time.UTC))))
	o.free.Store(1 << 40)
	cfg := emptyFolder(t)
	cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(o.offset.Load()) }
	cfg.Tuning.System.Room = func(string) (uint64, uint64, error) { return o.free.Load(), 1 << 40, nil }
	f, err := datadir.Create(cfg)
	must(t, err)
	id, err := member.NewIdentity("KPG", "WITA", "127.0.0.1:1", f.Clock())
	must(t, errors.Join(err, f.SaveIdentity(t.Context(), id), f.Close()))
	o.Folder, err = datadir.Open(cfg, nil)
	must(t, err)
	t.Cleanup(func() { must(t, o.Close()) })
	o.recipient, o.recovery, err = recoverykey.New()
	must(t, err)
	return o
}

func (o *office) pass(days int) { o.offset.Add(int64(days) * int64(day)) }

func (o *office) upload(owner string, size int) document {
	d := document{content: make([]byte, size)}
	_, _ = rand.Read(d.content)
	err := o.DB.Update(o.t.Context(), func(tx domain.Tx) error { return tx.Put(table.Notes, owner, "n1", "catatan "+owner) })
	must(o.t, err)
	d.name, _, _, err = o.DB.PutBlob(o.t.Context(), owner, bytes.NewReader(d.content))
	must(o.t, err)
	o.documents[owner] = d
	return d
}

func (o *office) erase(owner string) {
	must(o.t, errors.Join(o.DB.Shred(o.t.Context(), owner), o.DB.DropBlob(o.documents[owner].name)))
	delete(o.documents, owner)
}

// backUp returns the path of the new backup.
func (o *office) backUp(test bool) string {
	o.t.Helper()
	must(o.t, o.prune(o.t.Context(), true))
	_, err := o.add(o.t.Context(), o.recipient, test)
	must(o.t, err)
	return o.list()[0].File
}

func (o *office) list() []File {
	files, err := List(o.Config.Dir)
	must(o.t, err)
	return files
}

func (o *office) glob(pattern string) []string {
	paths, err := filepath.Glob(filepath.Join(o.Config.Dir, pattern))
	must(o.t, err)
	return paths
}

func (o *office) bytesIn(pattern string) (total float64) {
	for _, path := range o.glob(pattern) {
		info, err := os.Stat(path)
		must(o.t, err)
		total += float64(info.Size())
	}
	return total
}

func (o *office) isArchived(d document) bool {
	archive, err := docarchive.Open(o.dir())
	must(o.t, err)
	_, found := archive.Size(d.name)
	return found
}

// restore returns the error of a restore, and after a success compares the documents.
func (o *office) restore(path string, want map[string]document) error {
	file, err := os.Open(path)
	must(o.t, err)
	cfg := emptyFolder(o.t)
	f, err := datadir.LoadBackup(o.t.Context(), cfg, file, o.recovery)
	must(o.t, file.Close())
	if err != nil {
		return err
	}
	for owner, d := range want {
		r, err := f.DB.OpenBlob(owner, d.name)
		must(o.t, err)
		content, err := io.ReadAll(r)
		if errors.Join(err, r.Close()) != nil || !bytes.Equal(content, d.content) {
			o.t.Errorf("%s: the document of %s differs: %v", path, owner, err)
		}
	}
	return errors.Join(f.Close(), os.RemoveAll(cfg.Dir))
}

func flipByte(t *testing.T, path string, at int) {
	content, err := os.ReadFile(path)
	must(t, err)
	content[at] ^= 1
	must(t, os.WriteFile(path, content, 0o600))
}

func TestTenWeeksOfDailyBackups(t *testing.T) {
	long.Test(t)
	for name, weekends := range map[string]bool{"always on": true, "off on weekends": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t)
			held, erased := map[string]map[string]document{}, map[int]document{}
			for n := range 70 {
				o.pass(1)
				if !weekends && isWeekend(o.LocalTime()) {
					continue
				}
				o.upload(fmt.Sprint("stays", n), 20_000)
				d := o.upload(fmt.Sprint("case", n), 20_000)
				held[o.backUp(n%7 == 0)] = maps.Clone(o.documents)
				if n%4 == 0 {
					o.erase(fmt.Sprint("case", n))
					erased[n] = d
				}
				if d, found := erased[n-35]; found && o.isArchived(d) {
					t.Errorf("day %d: a document is still there 35 days after its erasure", n)
				}
				if n >= 35 {
					o.checkReachAndSpace(n, held)
				}
			}
			for _, file := range o.list() {
				must(t, o.restore(file.File, held[file.File]))
			}
		})
	}
}

func isWeekend(t time.Time) bool { return t.Weekday() == time.Saturday || t.Weekday() == time.Sunday }

func (o *office) checkReachAndSpace(n int, held map[string]map[string]document) {
	files := o.list()
	oldest := files[len(files)-1]
	if age := schedule.DaysBetween(oldest.Made, o.LocalTime()); age < 28 || age >= 35 {
		o.t.Errorf("day %d: the oldest backup is %d days old", n, age)
	}
	must(o.t, o.restore(oldest.File, held[oldest.File]))
	if ratio := o.bytesIn("backups/*") / o.bytesIn("blobs/*"); ratio > 1.3 {
		o.t.Errorf("day %d: %d backups take %.2f times the space of the documents", n, len(files), ratio)
	}
}

func TestACopyOfTheFolderRestoresAndALoneFileIsRefused(t *testing.T) {
	o := newOffice(t)
	o.upload("a", 1000)
	path := o.backUp(false)
	copyAway := func(paths ...string) string {
		dir := t.TempDir()
		for _, from := range paths {
			must(t, os.Link(from, filepath.Join(dir, filepath.Base(from))))
		}
		return filepath.Join(dir, filepath.Base(path))
	}
	link := filepath.Join(t.TempDir(), "TERBARU.age")
	must(t, os.Symlink(copyAway(o.glob("backups/*.age")...), link))
	must(t, o.restore(link, o.documents))

	alone := copyAway(path)
	if err := o.restore(alone, nil); !errors.Is(err, domain.Invalid) || !strings.Contains(err.Error(), alone+".incomplete") {
		t.Errorf("a restore without documents: %v", err)
	}
	must(t, os.WriteFile(alone+".incomplete", nil, 0o600))
	must(t, o.restore(alone, nil))
	if _, err := Try(t.Context(), o.Config, alone, o.recovery, nil); !errors.Is(err, domain.Invalid) {
		t.Errorf("a test without documents: %v", err)
	}
}

func TestTheWeeklyTestRepairsSharedDocuments(t *testing.T) {
	for name, damage := range map[string]func(pack string){
		"changed content": func(pack string) { flipByte(t, pack, 500) },
		"changed header":  func(pack string) { flipByte(t, pack, 0) },
		"cut":             func(pack string) { must(t, os.Truncate(pack, 500)) },
		"removed":         func(pack string) { must(t, os.Remove(pack)) },
	} {
		o := newOffice(t)
		o.upload("a", 10_000)
		o.upload("b", 10_000)
		first := o.backUp(false)
		damage(o.glob("backups/0-*")[0])
		if _, err := Try(t.Context(), o.Config, first, o.recovery, nil); !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: the test says %v", name, err)
		}
		o.pass(1)
		o.backUp(true)
		must(t, o.restore(first, o.documents))
	}
}

func TestADamagedOriginalSpoilsNoBackup(t *testing.T) {
	o := newOffice(t)
	old := o.upload("old", 1000)
	o.backUp(false)
	must(t, os.Truncate(filepath.Join(o.Config.Dir, "blobs", old.name), 100))
	flipByte(t, filepath.Join(o.Config.Dir, "blobs", o.upload("content", 1000).name), 100)
	flipByte(t, filepath.Join(o.Config.Dir, "blobs", o.upload("head", 1000).name), 0)
	o.pass(1)
	if damaged, err := o.add(t.Context(), o.recipient, true); err != nil || damaged != 3 {
		t.Fatalf("%d damaged documents, %v", damaged, err)
	}
	must(t, o.restore(o.list()[0].File, map[string]document{"old": old}))
}

func TestAFullDiskKeepsOnlyTheLastGoodBackup(t *testing.T) {
	o := newOffice(t)
	early := o.upload("early", 1000)
	o.upload("late", 1000)
	o.backUp(false)
	o.erase("early")
	o.pass(1)
	last, held := o.backUp(false), maps.Clone(o.documents)
	o.erase("late")
	o.upload("large", 200_000)
	o.free.Store(100_000)
	for range 8 {
		o.pass(10)
		must(t, o.prune(t.Context(), true))
		if _, err := o.add(t.Context(), o.recipient, true); !store.Full(err) {
			t.Fatalf("a backup on a full disk: %v", err)
		}
	}
	if files := o.list(); len(files) != 1 || o.isArchived(early) {
		t.Errorf("expired data stays: %v", files)
	}
	must(t, o.restore(last, held))
}

func TestAfterACrash(t *testing.T) {
	o := newOffice(t)
	o.upload("a", 1000)
	first, held := o.backUp(false), maps.Clone(o.documents)
	o.erase("a")
	for _, name := range []string{".new-1", ".untested", "KPG-20261101T000000Z.age.part", ".retired-1.json", "own.age.part"} {
		must(t, os.WriteFile(filepath.Join(o.dir(), name), []byte("{"), 0o600))
	}
	o.pass(1)
	o.backUp(false)
	if left := append(o.glob("backups/.[nu]*"), o.glob("backups/*.part")...); len(left) != 1 || filepath.Base(left[0]) != "own.age.part" {
		t.Errorf("only the admin's own file should stay: %v", left)
	}
	must(t, o.restore(first, held))
}

func TestEachBackupOpensWithItsOwnRecoveryKey(t *testing.T) {
	o := newOffice(t)
	o.upload("a", 1000)
	first := o.backUp(false)
	recipient, recovery, err := recoverykey.New()
	must(t, err)
	o.recipient = recipient
	o.pass(1)
	second := o.backUp(true)
	must(t, o.restore(first, o.documents))
	if err := o.restore(second, nil); !errors.Is(err, domain.Invalid) {
		t.Errorf("the former key on a new backup: %v", err)
	}
	o.recovery = recovery
	must(t, o.restore(second, o.documents))
}

func TestAWrongClockCostsNoHistory(t *testing.T) {
	now := time.Date(2027, 3, 3, 8, 0, 0, 0, time.UTC)
	var files []File
	for _, age := range []int{0, 1, 2, 9, 16, 23, 30} {
		files = append(files, File{Made: now.AddDate(0, 0, -age)})
	}
	for days, want := range map[int]int{365: 0, -365: 0, 5: 1} {
		if gone := surplus(files, now.AddDate(0, 0, days), false); len(gone) != want {
			t.Errorf("%d days later by an unconfirmed clock, these go: %v", days, gone)
		}
	}
}

// Never rewrite testdata/snapshot-3: it is a folder of daily backups as releases have stored it.
func TestAStoredDailyBackupRestores(t *testing.T) {
	key, err := os.ReadFile("testdata/snapshot-3/recovery.txt")
	must(t, err)
	name, err := os.ReadFile("testdata/snapshot-3/document-name.txt")
	must(t, err)
	o := &office{t: t, recovery: string(key)}
	must(t, o.restore("testdata/snapshot-3/KPG.age", map[string]document{"a": {string(name), []byte("Yth. Kepala Balai")}}))
}
