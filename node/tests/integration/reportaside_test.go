package integration_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/node/domain"
	monthly "serasi/node/office/report"
	serverbench "serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// After a restore the node counts anew, so there a kept figure meets a fresh one.
func TestTheReportIsTheSameAfterAStopAKillAndARestore(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTheReportIsTheSameAfterAStopAKillAndARestore)
}

func testTheReportIsTheSameAfterAStopAKillAndARestore(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.Stop()
	srk.Adjust(func(cfg *datadir.Config) {
		if err := serverbench.FillInvented(t.Context(), *cfg, 1001); err != nil { // with fewer, there is no checkpoint
			t.Fatal(err)
		}
	})
	srk.Start()
	month := monthly.MonthOf(srk.Now().Add(24 * time.Hour)) // whoever came is still here then, in any zone
	served := func(when string, want float64) {
		t.Helper()
		c.WaitFor("names to be found", func() bool { s, err := srk.Status(); return err == nil && s.Indexed })
		var r monthly.Report
		if srk.Must("head", "GET", "/reports/"+string(month), nil, &r); r.Figure("close").Value != want {
			t.Errorf("%s, %v people are served, want %v", when, r.Figure("close").Value, want)
		}
	}
	serve := func(name string) {
		id := srk.Open(name, nil).ID
		srk.MoveStage(id, domain.Agreement, "menyusul")
		srk.MoveStage(id, domain.Assessment, "menyusul")
	}
	served("at first", 0)
	serve("Sebelum Berhenti")
	saved := srk.Backup()
	srk.Stop()
	if _, err := os.Stat(filepath.Join(srk.Dir, "aside")); err != nil {
		t.Errorf("there is no checkpoint: %v", err)
	}
	srk.Start()
	served("after a stop", 1)
	serve("Sesudah Mulai")
	served("after a write", 2)
	c.Kill("SRK")
	srk.Start()
	served("after a kill", 2)
	srk.Stop()
	srk.Restore(saved)
	srk.Start()
	served("after a restore", 1)
	c.Check()
}
