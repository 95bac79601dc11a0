package integration_test

import (
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// onlySRKIsReachable also turns backup peers on.
func onlySRKIsReachable(cfg *datadir.Config) {
	nodetest.WithBackupPeers(cfg)
	behindRouters("MGL", "GWA")(cfg)
	cfg.Settings = map[string]string{"mail-from": "serasi@balai.test"}
}

// All three vote. The two survivors are a majority, but reach each other only through the new machine.
func TestTheOnlyReachableBalaiComesBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTheOnlyReachableBalaiComesBack)
}

func testTheOnlyReachableBalaiComesBack(t *testing.T) {
	c := nodetest.Start(t, onlySRKIsReachable, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	waitCarriedBy(c, mgl, "MGL", "SRK")
	waitCarriedBy(c, gwa, "GWA", "SRK")
	key := srk.Backup()
	opened := srk.Open("Paimin", nil)
	srk.Document(opened.ID, "other", "Surat dokter", "hasil pemeriksaan")
	srk.WaitKept()
	kept := c.Mark()
	c.Kill("SRK")
	gwa.Stop() // a new machine takes days, and what a survivor has in memory must not be needed
	gwa.Start()

	got, err := srk.ComeBack(nodetest.Comeback{Key: key, Inviter: gwa, Kept: kept})
	if err != nil || len(got.Sources) != 2 || got.MissingDocuments != 0 || got.Settings["mail-from"] != "serasi@balai.test" {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	srk.Start()
	srk.WaitLevel()
	handOver(mgl, gwa, handOver(srk, mgl, opened.ID))
	c.Check()
}

// Of two balai only the first votes, so the survivor has to recover the federation before it invites.
func TestTheOnlyReachableBalaiOfTwoComesBack(t *testing.T) {
	virtual.Test(t, testTheOnlyReachableBalaiOfTwoComesBack)
}

func testTheOnlyReachableBalaiOfTwoComesBack(t *testing.T) {
	c := nodetest.Start(t, onlySRKIsReachable, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	waitCarriedBy(c, mgl, "MGL", "SRK")
	key := srk.Backup()
	opened := srk.Open("Paimin", nil)
	srk.WaitKept()
	kept := c.Mark()
	c.Kill("SRK")

	recoverAsAdvised(t, mgl, "SRK")
	if _, err := srk.ComeBack(nodetest.Comeback{Key: key, Inviter: mgl, Kept: kept}); err != nil {
		t.Fatal(err)
	}
	srk.Start()
	srk.WaitLevel()
	handOver(srk, mgl, opened.ID)
	c.Check()
}

// GWA hears of the recovery at MGL only through the new machine, and rejoins while that waits for the officers.
func TestTheOnlyReachableBalaiWasTheOnlyVoter(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTheOnlyReachableBalaiWasTheOnlyVoter)
}

func testTheOnlyReachableBalaiWasTheOnlyVoter(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, onlySRKIsReachable, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	waitCarriedBy(c, mgl, "MGL", "SRK")
	waitCarriedBy(c, gwa, "GWA", "SRK")
	key := srk.Backup()
	opened := srk.Open("Paimin", nil)
	srk.WaitKept()
	mgl.WaitLevel()
	kept := c.Mark()
	c.Kill("SRK")

	recoverAsAdvised(t, mgl, "SRK")
	if _, err := srk.ComeBack(nodetest.Comeback{Key: key, Inviter: mgl, Kept: kept, Meanwhile: gwa.WaitReopened}); err != nil {
		t.Fatal(err)
	}
	srk.Start()
	srk.WaitLevel()
	gwa.WaitLevel()
	handOver(srk, gwa, opened.ID)
	c.Check()
}

func recoverAsAdvised(t *testing.T, survivor *nodetest.Balai, lost string) {
	t.Helper()
	_, err := survivor.As("admin").Invite(t.Context(), client.InviteInput{Code: lost})
	if err == nil || !strings.Contains(err.Error(), health.NoMajority(lost)) {
		t.Fatalf("an invitation without a majority: %v", err)
	}
	survivor.Stop()
	survivor.Recover()
	survivor.Start()
}
