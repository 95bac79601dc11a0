package wholetest_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/nodetest"
	"serasi/node/nodetest/virtual"
)

func TestABalaiThatIsAloneHasASecondCopy(t *testing.T) { virtual.Test(t, testSecondCopy) }

func testSecondCopy(t *testing.T) {
	mountPoint := t.TempDir()
	dir := filepath.Join(mountPoint, "serasi-PLU")
	c := nodetest.Start(t, func(cfg *node.Config) { cfg.BackupCopy = mountPoint }, "PLU")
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

	// A folder in the place of the backup makes the next update fail.
	if err := os.Remove(copied); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(copied, 0o700); err != nil {
		t.Fatal(err)
	}
	virtual.Sleep(11 * time.Minute)
	c.WaitFor("the failure", func() bool { return plu.Checkup().Has("backup.copy-failed") })
}
