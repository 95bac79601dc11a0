package integration_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestADamagedOldMachineDoesNotTakeItsPlaceBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testDamagedOldMachine)
}

func testDamagedOldMachine(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
	mgl := c.Of("MGL")
	loseLedger := func(b *nodetest.Balai) {
		if err := os.RemoveAll(filepath.Join(b.Dir, "raft")); err != nil {
			t.Fatal(err)
		}
	}

	t.Log("the only machine rejoins, also if the first try never reached the ledger")
	mgl.Stop()
	loseLedger(mgl)
	mgl.Start()
	c.WaitFor("it to ask for a rejoin", mgl.Gone)
	mgl.RejoinUnattended()
	mgl.Start()
	mgl.WaitLevel()

	t.Log("a machine that was replaced does not")
	how := nodetest.Comeback{Key: mgl.Backup(), WithFile: true}
	mgl.Stop()
	old := mgl.OldMachine()
	if _, err := mgl.ComeBack(how); err != nil {
		t.Fatal(err)
	}
	mgl.Start()
	mgl.WaitLevel()
	loseLedger(old)
	old.Start()
	virtual.Sleep(time.Minute)
	if !old.Checkup().Has("ledger.replaced") || mgl.Checkup().Has("ledger.replaced") {
		t.Fatalf("the old machine finds %v, and the working one %v", old.Checkup().Codes(), mgl.Checkup().Codes())
	}
	given(c, mgl, c.Of("SRK"), mgl.Open("Sesudahnya", nil).ID)
}
