package integration_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/federation/rpc"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A restore from a file keeps the keys of the old machine, and one from the backup peers replaces them.
func TestAnOldMachineChangesNothingAndSaysThatItWasReplaced(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Run(t, "restored from a file", func(t *testing.T) { testOldMachine(t, true) })
	virtual.Run(t, "restored from the backup peers", func(t *testing.T) { testOldMachine(t, false) })
}

func testOldMachine(t *testing.T, fromFile bool) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	mgl := c.Of("MGL")
	erased, restricted, lifted := mgl.Open("Dihapus", nil), mgl.Open("Dibatasi", nil), mgl.Open("Dicabut", nil)
	restriction := func(of domain.Case) string { return "/cases/" + string(of.ID) + "/restriction" }
	why := map[string]string{"why": "diminta oleh orangnya"}
	mgl.Must("head", http.MethodPut, restriction(lifted), why, nil)
	how := nodetest.Comeback{Key: mgl.Backup(), WithFile: fromFile}
	if !fromFile {
		how.Inviter = c.Of("SRK")
	}
	waitKeptAgain(mgl)
	mgl.Stop()
	old := mgl.OldMachine()
	if _, err := mgl.ComeBack(how); err != nil {
		t.Fatal(err)
	}
	mgl.Start()
	mgl.WaitLevel()

	t.Log("the old machine is used without a network")
	c.Cut("MGL")
	old.Start()
	old.Close(erased)
	erasure, err := old.As("head").AskErasure(t.Context(), string(erased.ID), client.NewErasure{Reason: "masa simpan habis", Letter: "7/2026"})
	if err == nil {
		_, err = old.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID)
	}
	if err != nil {
		t.Fatal(err)
	}
	old.Must("head", http.MethodPut, restriction(restricted), why, nil)
	old.Must("head", http.MethodDelete, restriction(lifted), nil, nil)
	late := old.Open("Zqterlambat", nil)
	virtual.Sleep(3 * time.Minute)
	c.Heal("MGL")
	virtual.Sleep(time.Minute)
	checkReplaced(t, old, late)

	t.Log("the working balai reads what its backup peers have, and nothing has changed")
	mgl.Stop()
	mgl.Start()
	virtual.Sleep(2 * time.Minute)
	if _, err := mgl.Case(erased.ID); err != nil || mgl.Checkup().Has("ledger.replaced") {
		t.Errorf("the working balai: %v, %v", err, mgl.Checkup().Codes())
	}
	for id, want := range map[domain.CaseID]bool{restricted.ID: false, lifted.ID: true} {
		if got, _ := mgl.As("head").GetRestriction(t.Context(), string(id)); got.Since.IsZero() == want {
			t.Errorf("restricted since %v, want %v", got.Since, want)
		}
	}

	t.Log("the old machine remembers it without a network")
	old.Stop()
	c.Cut("MGL")
	old.Start()
	checkReplaced(t, old, late)
}

// waitKeptAgain waits for a batch that it causes, so that it need not wait for the empty one.
func waitKeptAgain(b *nodetest.Balai) {
	b.Open("Tanda", nil)
	b.WaitKept()
}

func checkReplaced(t *testing.T, old *nodetest.Balai, late domain.Case) {
	t.Helper()
	if found := old.Checkup(); !slices.Equal(found.Codes(), []string{"ledger.replaced"}) || found.Worst() != health.Grave {
		t.Fatalf("the old machine finds %v", found.Codes())
	}
	var watch health.ClusterHealth // from which the messages to its administrators are made
	old.Must("admin", http.MethodGet, "/watch", nil, &watch)
	if own, _ := watch.Of("MGL"); own.Finds("ledger.replaced") != health.Grave {
		t.Errorf("its administrators are told of %+v", own.Findings)
	}
	ofLate := "/cases/" + string(late.ID)
	for what, err := range map[string]error{
		"a note":        old.Do("worker", http.MethodPost, ofLate+"/notes", map[string]string{"kind": "progress", "text": "lagi"}, nil),
		"a restriction": old.Do("head", http.MethodPut, ofLate+"/restriction", map[string]string{"why": "diminta oleh orangnya"}, nil),
		"giving up":     old.Do("head", http.MethodPost, "/keepers/give-up", nil, nil),
	} {
		if !client.IsStatus(err, http.StatusForbidden) || !strings.Contains(err.Error(), "server") {
			t.Errorf("%s: %v", what, err)
		}
	}
	list := pageOf(t, old, "head", "/server-lama")
	today, file := pageOf(t, old, "worker", "/"), pageOf(t, old, "worker", "/kasus/"+string(late.ID))
	for _, page := range []string{string(old.Page("/masuk")), today, file, list} {
		if !strings.Contains(page, "Server ini sudah diganti") {
			t.Errorf("a page does not say it: %.300s", page)
		}
	}
	if !strings.Contains(list, late.Number) || !strings.Contains(list, "menghapus") {
		t.Errorf("the list lacks the new case or the erasure: %s", list)
	}
	packed, err := client.ReadAll(old.As("head").ArchiveCase(t.Context(), string(late.ID), client.ArchiveCaseInput{Kind: "whole"}))
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	if text, err := client.ReadAll(archive.Open("index.html")); !bytes.Contains(text, []byte("Zqterlambat")) {
		t.Errorf("the export lacks the person: %v", err)
	}
}

func TestAMemberThatLiesAndFloodsStopsNobody(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testLiar)
}

func testLiar(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		cfg.Tuning.SnapshotAfter, cfg.Tuning.Raft.Snapshot = 1, time.Second
	}, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	mgl.Backup()
	waitKeptAgain(mgl)
	gwa.WaitWritten()
	liar := gwa.Lie()
	mgl.Open("Untuk penyimpan", nil)
	c.WaitFor("MGL to have asked for the proof", func() bool { return liar.Asked.Load() > 2 })

	var err error
	for calls := 0; calls < 10_000 && !errors.Is(err, rpc.TooMany); calls++ {
		_, err = liar.Client.Fetch(t.Context(), "MGL", rpc.CustodyWitness, "junk", 0)
	}
	c.WaitFor("the administrator to see who floods", func() bool {
		return slices.ContainsFunc(mgl.Checkup().Findings, func(a health.Finding) bool { return a.Code == "budget.spent" && a.Balai == "GWA" })
	})
	given(c, mgl, srk, mgl.Open("Sesudah dusta", nil).ID)
}
