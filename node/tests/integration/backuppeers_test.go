package integration_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// One federation goes through both ways back, because founding costs more than either. GWA keeps
// MGL although nobody can dial it.
func TestNoCaseDiesWithADisk(t *testing.T) { virtual.Test(t, testNoCaseDiesWithADisk) }

func testNoCaseDiesWithADisk(t *testing.T) {
	calls := make(chan string, 100)
	gateway := virtual.Serve(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if json.NewDecoder(r.Body).Decode(&call) == nil && strings.Contains(call["text"], "salinan Sentra Antasena diserahkan") {
			calls <- call["text"]
		}
	}))
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		cfg.Alerts = alert.Settings{Gateway: gateway, SignIn: "https://balai.test"}
		nodetest.WithBackupPeers(cfg)
		behindRouters("GWA")(cfg)
	}, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	srk.Hire("pantau", staffing.Watcher, "read", "stepup")
	srk.Must("pantau", http.MethodPut, "/me/watching", access.Watching{Balai: []domain.BalaiCode{"GWA"}}, nil)
	srk.Must("pantau", http.MethodPut, "/me/alerts", access.AlertAddress{Phone: "+6280000000001"}, nil)
	erased := mgl.Open("Sumirah", nil)
	budi := mgl.Hire("budi", domain.Worker)
	old := mgl.Backup()

	later := mgl.Open("Paimin", nil)
	mgl.Note(later.ID, "progress", "sudah bisa berjalan")
	mgl.Document(later.ID, "other", "Surat dokter", strings.Repeat("hasil pemeriksaan ", 5000))
	eraseCase(t, mgl, erased)
	c.Erased(erased)
	mgl.Must("admin", http.MethodPatch, "/users/"+string(budi), nodetest.At{Version: 1, Body: map[string]bool{"disabled": true}}, nil)
	mgl.WaitKept()
	kept := c.Mark()
	c.Kill("MGL")

	stillHolds := func() {
		t.Helper()
		mgl.Start()
		mgl.WaitLevel()
		if _, err := mgl.Case(erased.ID); err == nil {
			t.Error("an erased case is back")
		}
		if mgl.Do("", http.MethodPost, "/sign-in", map[string]string{"login": "budi", "password": nodetest.Password}, nil) == nil {
			t.Error("a closed account signs in")
		}
		if len(mgl.Notes(later.ID)) == 0 || len(mgl.Documents(later.ID)) != 1 {
			t.Error("the work since the file is gone")
		}
	}

	t.Log("after a fire: the key and an invitation")
	got, err := mgl.ComeBack(nodetest.Comeback{Key: old, Inviter: srk, Kept: kept})
	if err != nil || len(got.Sources) != 2 || got.MissingDocuments != 0 || got.Sources[0].Silent || got.Sources[1].Silent {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	stillHolds()
	c.WaitFor("all to be told", func() bool { return len(srk.BackupPeers().HandedOut) == 2 && len(calls) > 0 })
	mgl.Note(later.ID, "progress", "sesudah kebakaran")
	mgl.WaitKept()
	old = mgl.BackupAgain(old)

	t.Log("from an old file: the keepers' newer work is not replaced")
	mgl.Note(later.ID, "progress", "sesudah berkas")
	mgl.WaitKept()
	kept = c.Mark()
	mgl.Stop()
	if got, err = mgl.ComeBack(nodetest.Comeback{Key: old, WithFile: true, Kept: kept}); err != nil || got.Newer.IsZero() {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	mgl.Start()
	c.WaitFor("the node to see that it lacks work", func() bool {
		return mgl.Checkup().Has("keeper.newer") &&
			!slices.ContainsFunc(mgl.BackupPeers().BackupPeers, func(k health.BackupPeer) bool { return k.Trouble != health.KeeperNewer })
	})
	if mgl.Stop(); len(calls) != 1 {
		t.Errorf("who watches another balai got %d messages about one restore", len(calls))
	}

	t.Log("with an invitation the same file gets the rest")
	if got, err = mgl.ComeBack(nodetest.Comeback{Key: old, WithFile: true, Inviter: srk, Kept: kept}); err != nil || len(got.Sources) != 2 {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	stillHolds()
	c.Check()
}

func TestTheDoctorSeesWhoDoesNotKeep(t *testing.T) { virtual.Test(t, testTheDoctorSeesWhoDoesNotKeep) }

func testTheDoctorSeesWhoDoesNotKeep(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
	srk := c.Of("SRK")
	srk.Backup()
	c.WaitFor("a whole copy", func() bool {
		all := srk.BackupPeers().BackupPeers
		return len(all) == 1 && !all[0].Until.IsZero()
	})
	c.WaitFor("the first proof", func() bool { return !srk.BackupPeers().BackupPeers[0].Proven.IsZero() })
	pieces, _ := filepath.Glob(filepath.Join(c.Of("MGL").Dir, "kept", "SRK", "pieces", "*"))
	for _, path := range pieces {
		if err := os.WriteFile(path, []byte(strings.Repeat("rusak", 100)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	srk.SetClock(8 * 24 * time.Hour)
	c.WaitFor("the next proof to fail", func() bool { return srk.Checkup().Has("keeper.fails") })
	c.Of("MGL").Stop()
	srk.Open("Paimin", nil)
	c.WaitFor("the copy to be behind", func() bool { return srk.Checkup().Has("keeper.behind") })
}

// MGL says nothing of keeping, as a node of an earlier release.
func TestTheDoctorSeesThatNobodyKeeps(t *testing.T) {
	virtual.Test(t, testTheDoctorSeesThatNobodyKeeps)
}

func testTheDoctorSeesThatNobodyKeeps(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		if filepath.Base(cfg.Dir) == "SRK" {
			nodetest.WithBackupPeers(cfg)
		}
	}, "SRK", "MGL")
	srk := c.Of("SRK")
	srk.Backup()
	c.WaitFor("the doctor", func() bool { return srk.Checkup().Has("keeper.none") })
	err := srk.Do("head", http.MethodPut, "/keepers", health.BackupPeerChoice{Chosen: []domain.BalaiCode{"MGL"}}, nil)
	if !client.IsStatus(err, http.StatusUnprocessableEntity) {
		t.Errorf("the head chooses it: %v", err)
	}
}

func eraseCase(t *testing.T, b *nodetest.Balai, c domain.Case) {
	t.Helper()
	b.Close(c)
	eraseClosedCase(t, b, c.ID)
}

func eraseClosedCase(t *testing.T, b *nodetest.Balai, id domain.CaseID) {
	t.Helper()
	var e privacy.Erasure
	request := map[string]string{"reason": "masa simpan habis", "letter": "7/2026"}
	b.Must("head", http.MethodPost, "/cases/"+string(id)+"/erasure", request, &e)
	w := &bench{t: t, b: b}
	dpo := w.enter("dpo", domain.DPO, access.SameBalai)
	if status, text := w.once(dpo, e.ID, http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusOK {
		t.Fatalf("confirm: %d %s", status, text)
	}
}
