package integration_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestCasesWithoutABackupAreCriticalAndNobodyIsRefused(t *testing.T) {
	virtual.Test(t, testCasesWithoutABackup)
}

func testCasesWithoutABackup(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	mgl.Stop()
	mgl.Adjust(func(cfg *datadir.Config) { cfg.Tuning.LetAnybodyKey = false })
	mgl.Start()
	if mgl.Checkup().Has("backup.missing") {
		t.Error("a node without cases is said to lack their backup")
	}

	mgl.Open("Paimin", nil)
	isCritical := func(a health.Finding) bool { return a.Code == "backup.missing" && a.Severity == health.Grave }
	c.WaitFor("the critical finding", func() bool { return slices.ContainsFunc(mgl.Checkup().Findings, isCritical) })

	mgl.Open("Sumini", nil)
	arrival := srk.Offer(srk.Open("Tukiyem", nil).ID, "MGL", nil).ID
	mgl.WaitStage(arrival, "offered")
	mgl.Act(arrival, "accept", nil)
	mgl.WaitPacket(arrival)
	mgl.Act(arrival, "receive", nil)
	mgl.WaitStage(arrival, "received")

	mgl.Backup()
	c.WaitFor("the finding to end", func() bool { return !mgl.Checkup().Has("backup.missing") })
	c.Check()
}

func TestANodeReportsItsRecoverySheetWhileItIsAFile(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "SRK")
		srk, sheet := c.Of("SRK"), filepath.Join(t.TempDir(), "sheet.txt")
		must(t, os.WriteFile(sheet, nil, 0o600))
		must(t, datadir.NoteSheetFile(srk.Dir, sheet))
		c.WaitFor("the finding", func() bool { return srk.Checkup().Has("key.sheet-file") })
		must(t, os.Remove(sheet))
		c.WaitFor("the finding to end", func() bool { return !srk.Checkup().Has("key.sheet-file") })
		c.Check()
	})
}
