package integration_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestABalaiThatIsAloneHasASecondCopy(t *testing.T) { virtual.Test(t, testSecondCopy) }

func testSecondCopy(t *testing.T) {
	mountPoint := t.TempDir()
	dir := filepath.Join(mountPoint, "serasi-PLU")
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.BackupCopy = mountPoint }, "PLU")
	plu := c.Of("PLU")
	plu.Document(plu.Open("Paimin", nil).ID, "letter", "Surat", "Yth. Kepala Balai")
	plu.Backup()
	c.WaitFor("the warning", func() bool { return plu.Checkup().Has("backup.copy-missing") })

	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	virtual.Sleep(11 * time.Minute)
	copied := filepath.Join(dir, filepath.Base(dailyBackups(t, plu)[0].File))
	c.WaitFor("the copy", func() bool {
		_, err := os.Stat(copied)
		return err == nil && !plu.Checkup().Has("backup.copy-missing")
	})
	c.WaitFor("the copy to be verified", func() bool { return !plu.Checkup().SecondCopy.Verified.IsZero() })
	if page := adminPage(t, plu, "/cadangan"); !strings.Contains(page, mountPoint) {
		t.Errorf("the page does not show the second copy: %s", page)
	}

	// A marker that cannot be read makes every update fail, as a bad sector would.
	marker := filepath.Join(dir, ".second-copy-1.json")
	if err := os.Remove(marker); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(marker, 0o700); err != nil {
		t.Fatal(err)
	}
	virtual.Sleep(11 * time.Minute)
	c.WaitFor("the failure", func() bool { return plu.Checkup().Has("backup.copy-failed") })
	plu.Stop()
	plu.SetClock(3 * 24 * time.Hour)
	plu.Start()
	c.WaitFor("the copy to be old", func() bool { return plu.Checkup().Has("backup.copy-old") })
}
