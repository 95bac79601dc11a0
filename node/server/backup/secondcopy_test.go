package backup

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/docarchive"
)

// A usbDisk is the second folder of an office.
type usbDisk struct {
	*copyJob
	o   *office
	dir string
}

func (o *office) mount(mountPoint string) usbDisk {
	o.Config.BackupCopy = mountPoint
	job := newCopyJob(o.repository)
	job.copy.isApart = func(string) bool { return true }
	return usbDisk{job, o, job.copy.dir}
}

func (o *office) prepareDisk() usbDisk {
	d := o.mount(o.t.TempDir())
	must(o.t, os.Mkdir(d.dir, 0o700))
	return d
}

func (d usbDisk) expect(want health.CopyTrouble) {
	d.o.t.Helper()
	err := d.update(d.o.t.Context(), true)
	if got := d.facts(d.o.Clock()).Trouble; got != want || err != nil {
		d.o.t.Fatalf("trouble %q, want %q: %v", got, want, err)
	}
}

func (d usbDisk) holds(doc document) bool {
	archive, err := docarchive.Open(d.dir)
	must(d.o.t, err)
	_, found := archive.Size(doc.name)
	return found
}

func (d usbDisk) backups() []string {
	files, err := listFolder(d.dir)
	must(d.o.t, err)
	return baseNames(files)
}

func baseNames(files []File) (names []string) {
	for _, f := range files {
		names = append(names, filepath.Base(f.File))
	}
	return names
}

func packsIn(t *testing.T, dir string) map[string]time.Time {
	paths, err := filepath.Glob(filepath.Join(dir, "0-documents-*"))
	must(t, err)
	packs := map[string]time.Time{}
	for _, path := range paths {
		info, err := os.Stat(path)
		must(t, err)
		packs[path] = info.ModTime()
	}
	return packs
}

func TestTheSecondCopyFollowsTheBackups(t *testing.T) {
	o := newOffice(t)
	disk := o.prepareDisk()
	held, erased := map[string]map[string]document{}, []document{}
	for n := range 50 {
		o.pass(1)
		o.upload(fmt.Sprint("stays", n), 1000)
		doc := o.upload(fmt.Sprint("case", n), 1000)
		held[filepath.Base(o.backUp(false))] = maps.Clone(o.documents)
		if n%4 == 0 {
			o.erase(fmt.Sprint("case", n))
			erased = append(erased, doc)
		}
		if n > 20 && n < 25 { // unplugged
			continue
		}
		disk.expect("")
		if got, want := disk.backups(), baseNames(o.list()); !slices.Equal(got, want) {
			t.Fatalf("day %d: the copy has %v, the node %v", n, got, want)
		}
		if slices.ContainsFunc(erased, func(d document) bool { return disk.holds(d) != o.isArchived(d) }) {
			t.Fatalf("day %d: an erased document is only in one of the folders", n)
		}
	}
	if disk.holds(erased[0]) {
		t.Error("a document is in the copy 49 days after its erasure")
	}
	for _, name := range disk.backups() {
		must(t, o.restore(filepath.Join(disk.dir, name), held[name]))
	}
	if age := disk.facts(o.Clock().Add(3 * day)).Age; age < 3*day || age > 3*day+time.Hour {
		t.Errorf("three days later the copy is %s old", age)
	}
}

func TestUnchangedDocumentsKeepTheirFilesAndDates(t *testing.T) {
	o := newOffice(t)
	disk := o.prepareDisk()
	o.upload("a", 1000)
	o.backUp(true)
	disk.expect("")
	for _, dir := range []string{o.dir(), disk.dir} {
		for pack := range packsIn(t, dir) {
			must(t, os.Chtimes(pack, time.Time{}, time.Now().AddDate(-1, 0, 0)))
		}
	}
	own, copied := packsIn(t, o.dir()), packsIn(t, disk.dir)
	o.pass(40)
	o.backUp(true)
	must(t, o.prune(t.Context(), true))
	disk.expect("")
	if len(copied) != 1 || !maps.Equal(own, packsIn(t, o.dir())) || !maps.Equal(copied, packsIn(t, disk.dir)) {
		t.Errorf("packs were touched: %v, %v", packsIn(t, o.dir()), packsIn(t, disk.dir))
	}
	if left := disk.backups(); len(left) != 1 {
		t.Errorf("an expired backup stays: %v", left)
	}
}

func TestOnlyAPreparedDiskIsWritten(t *testing.T) {
	o := newOffice(t)
	o.upload("a", 1000)
	o.backUp(false)
	mountPoint := filepath.Join(t.TempDir(), "cadangan")
	disk := o.mount(mountPoint)
	refused := func(want health.CopyTrouble) {
		t.Helper()
		before := describeFiles(mountPoint) + describeFiles(disk.dir)
		disk.expect(want)
		if after := describeFiles(mountPoint) + describeFiles(disk.dir); after != before {
			t.Errorf("%s: the node wrote %s", want, after)
		}
	}
	refused(health.CopyMissing)
	must(t, os.Mkdir(mountPoint, 0o700))
	refused(health.CopyUnprepared)
	must(t, os.Mkdir(disk.dir, 0o700))
	disk.copyJob = newCopyJob(o.repository) // with the real comparison of disks
	refused(health.CopySameDisk)
	disk = o.mount(mountPoint)
	must(t, os.WriteFile(filepath.Join(disk.dir, "KPG-20200101T000000Z.age"), nil, 0o600))
	refused(health.CopyForeign)
	must(t, os.WriteFile(filepath.Join(disk.dir, markerName), []byte(`{"balai":"PLU"}`), 0o600))
	refused(health.CopyForeign)
}

func TestTheSecondCopyLeavesOtherFilesAlone(t *testing.T) {
	o := newOffice(t)
	disk := o.prepareDisk()
	o.backUp(false)
	disk.expect("")
	others := []string{"foto.jpg", "PLU-20200101T000000Z.age", "KPG-own-20200101T000000Z.age", "../KPG-20200101T000000Z.age"}
	for _, name := range others {
		must(t, os.WriteFile(filepath.Join(disk.dir, name), nil, 0o600))
	}
	o.pass(40)
	o.backUp(false)
	must(t, o.prune(t.Context(), true))
	disk.expect("")
	for _, name := range others {
		_, err := os.Stat(filepath.Join(disk.dir, name))
		must(t, err)
	}
}

func TestTheWeeklyTestRepairsTheSecondCopy(t *testing.T) {
	o := newOffice(t)
	disk := o.prepareDisk()
	o.upload("a", 10_000)
	copied := filepath.Join(disk.dir, filepath.Base(o.backUp(false)))
	disk.expect("")
	flipByte(t, copied, 300)
	for pack := range packsIn(t, disk.dir) {
		flipByte(t, pack, 500)
	}
	if o.restore(copied, nil) == nil {
		t.Fatal("the damage has no effect")
	}
	o.pass(7)
	disk.expect("")
	must(t, o.restore(copied, o.documents))
}

func TestDamageAtTheNodeDoesNotReachTheSecondCopy(t *testing.T) {
	o := newOffice(t)
	disk := o.prepareDisk()
	o.upload("a", 10_000)
	copied := filepath.Join(disk.dir, filepath.Base(o.backUp(false)))
	disk.expect("")
	must(t, os.Truncate(o.glob("backups/0-*")[0], 500))
	must(t, os.Truncate(o.list()[0].File, 500))
	o.pass(7)
	disk.expect("")
	must(t, o.restore(copied, o.documents))
}

func TestANewMachineKeepsTheCopiesOfTheLostOneUntilTheyExpire(t *testing.T) {
	lost := newOffice(t)
	disk := lost.prepareDisk()
	doc := lost.upload("a", 1000)
	copied := filepath.Join(disk.dir, filepath.Base(lost.backUp(false)))
	disk.expect("")

	o := newOffice(t)
	disk = o.mount(lost.Config.BackupCopy)
	disk.expect("")
	o.pass(20)
	o.backUp(false)
	disk.expect("")
	must(t, lost.restore(copied, lost.documents))
	o.pass(15)
	disk.expect("")
	if len(disk.backups()) != 1 || disk.holds(doc) {
		t.Errorf("expired data stays: %v", disk.backups())
	}
}

func TestABackupInAFolderThatCannotBeWrittenIsTested(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("it needs /dev/fd, where not even root can write, to hold links")
	}
	o := newOffice(t)
	o.upload("a", 1000)
	file, err := os.Open(o.backUp(false))
	must(t, err)
	_, err = Try(t.Context(), o.Config, fmt.Sprint("/dev/fd/", file.Fd()), o.recovery, nil)
	must(t, err)
	must(t, file.Close())
}
