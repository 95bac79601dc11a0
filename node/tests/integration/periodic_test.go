package integration_test

import (
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/platform/schedule"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// jobAges returns how many days ago each job of a stopped balai last succeeded.
func jobAges(t *testing.T, b *nodetest.Balai) map[string]int {
	t.Helper()
	var cfg datadir.Config
	b.Adjust(func(c *datadir.Config) { cfg = *c })
	ages, err := datadir.Use(cfg, func(f *datadir.Folder) (map[string]int, error) {
		records, ages := map[string]schedule.Record{}, map[string]int{}
		err := f.Setting(datadir.JobsRow, &records)
		for name, r := range records {
			ages[name] = schedule.DaysBetween(r.Succeeded, f.LocalTime())
		}
		return ages, err
	})
	if err != nil {
		t.Fatal(err)
	}
	return ages
}

func dailyBackups(t *testing.T, b *nodetest.Balai) []backup.File {
	t.Helper()
	files, err := backup.List(b.Dir)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestAServerThatIsOffAtNightAndOnWeekends(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testOfficeHours)
}

func testOfficeHours(t *testing.T) {
	c := nodetest.Start(t, nil, "KPG", "PLU", "TMG")
	tmg := c.Of("TMG")
	tmg.Document(tmg.Open("Paimin", nil).ID, "letter", "Surat", "Yth. Kepala Balai")
	key := tmg.Backup()
	tmg.Stop()
	periods := map[string]int{"backup": 1, "retention": 1, "tls-key": 1, "lost-documents": 1, "handoff-upkeep": 1, "database-check": 7}
	for n := 1; n <= 43; n++ {
		for _, b := range c.Balai {
			b.SetClock(time.Duration(n) * 24 * time.Hour)
		}
		if today := tmg.Now().UTC().Weekday(); today == time.Saturday || today == time.Sunday {
			continue
		}
		tmg.Start()
		virtual.Sleep(30 * time.Second)
		if tmg.Checkup().Has("backup.unproven") {
			t.Errorf("day %d: no backup was tested lately", n)
		}
		tmg.Stop()
		ages := jobAges(t, tmg)
		for job, period := range periods {
			if age, ran := ages[job]; n >= period && (!ran || age >= period) {
				t.Fatalf("day %d: %s is overdue: %v", n, job, ages)
			}
		}
		files := dailyBackups(t, tmg)
		newest := schedule.DaysBetween(files[0].Made, tmg.Now().UTC())
		oldest := schedule.DaysBetween(files[len(files)-1].Made, tmg.Now().UTC())
		if newest != 0 || n >= 35 && (oldest < 28 || oldest >= 35) {
			t.Errorf("day %d: the backups are %d to %d days old", n, newest, oldest)
		}
	}
	files := dailyBackups(t, tmg)
	tmg.Restore(key.Daily(files[len(files)-1].File))
	if blobs, _ := filepath.Glob(filepath.Join(tmg.Dir, "blobs", "*")); len(blobs) != 1 {
		t.Errorf("the oldest backup has %d documents", len(blobs))
	}
}

func TestABalaiWorksOnFromADailyBackup(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testRestoreOfADailyBackup)
}

func testRestoreOfADailyBackup(t *testing.T) {
	c := nodetest.Start(t, nil, "TMG", "KPG", "PLU")
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	id := kpg.Open("Paimin", nil).ID
	kpg.Document(id, "letter", "Surat", "Yth. Kepala Balai")
	offer := kpg.Offer(id, "TMG", nil)
	tmg.WaitStage(offer.ID, "offered")
	key := kpg.Backup()
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, kpg)) > 0 })
	kpg.Stop()
	kpg.Restore(key.Daily(dailyBackups(t, kpg)[0].File))
	kpg.Start()
	kpg.WaitLevel()
	tmg.Act(offer.ID, "accept", nil)
	tmg.WaitPacket(offer.ID)
	c.Check()
}

func TestTheLastGoodBackupOutlivesItsTimeAndIsReported(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testLastGoodBackup)
}

func testLastGoodBackup(t *testing.T) {
	var full atomic.Bool
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Tuning.System.Room = func(dir string) (free, total uint64, err error) {
			if full.Load() && filepath.Base(dir) == "backups" {
				return 0, 100e9, nil
			}
			return 60e9, 100e9, nil
		}
	}, "KPG", "TMG", "PLU")
	plu := c.Of("PLU")
	plu.Backup()
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, plu)) == 1 })
	plu.Stop()
	full.Store(true)
	for _, b := range c.Balai {
		b.SetClock(36 * 24 * time.Hour)
	}
	plu.Start()
	c.WaitFor("the finding", func() bool { return plu.Checkup().Has("backup.expired") })
	virtual.Sleep(time.Minute)
	full.Store(false)
	plu.RenewTokens()
	if _, err := plu.As("admin").BackUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.WaitFor("the old backup to go", func() bool { return len(dailyBackups(t, plu)) == 1 && !plu.Checkup().Has("backup.expired") })
}

func TestAJobThatKeepsFailingIsReported(t *testing.T) { virtual.Test(t, testFailingJob) }

func testFailingJob(t *testing.T) {
	c := nodetest.Start(t, nil, "KPG")
	kpg := c.Of("KPG")
	obstacle := filepath.Join(kpg.Dir, "backups", ".untested") // pruning cannot remove a folder that is not empty
	restartAfter := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
		kpg.Stop()
		kpg.Start()
		virtual.Sleep(time.Second)
	}
	for range 3 {
		restartAfter(os.MkdirAll(filepath.Join(obstacle, "folder"), 0o700))
	}
	c.WaitFor("the finding", func() bool { return kpg.Checkup().Has("job.failing") })
	restartAfter(os.RemoveAll(obstacle))
	c.WaitFor("the finding to end", func() bool { return !kpg.Checkup().Has("job.failing") })
}
