package wholetest_test

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/nodetest"
)

const keepTick = 200 * time.Millisecond

// One federation goes through both ways back, because founding costs more than either. GWA keeps
// MGL although nobody can dial it.
func TestNoCaseDiesWithADisk(t *testing.T) {
	t.Parallel()
	c := nodetest.StartWithSeats(t, 1, func(cfg *node.Config) {
		nodetest.Keeping(keepTick)(cfg)
		behindRouters("GWA")(cfg)
	}, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	erased := mgl.Open("Sumirah", nil)
	budi := mgl.Hire("budi", casework.Worker)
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
	if err != nil || len(got.Sources) != 2 || got.Lacking != 0 || got.Sources[0].Silent || got.Sources[1].Silent {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	stillHolds()
	c.WaitFor("all to be told", func() bool { return len(srk.Keepers().HandedOut) == 2 })
	mgl.Note(later.ID, "progress", "sesudah kebakaran")
	mgl.WaitKept()
	old = mgl.BackupAgain(old)

	t.Log("from an old file: it is refused, or the keepers' newer work is not replaced")
	mgl.SetClock(11 * time.Minute)
	mgl.Note(later.ID, "progress", "sesudah berkas")
	mgl.WaitKept()
	kept = c.Mark()
	mgl.Stop()
	if _, err := mgl.ComeBack(nodetest.Comeback{Key: old, WithFile: true}); !errors.Is(err, casework.Conflict) {
		t.Fatalf("a file that undoes newer work: %v", err)
	}
	if _, err := mgl.ComeBack(nodetest.Comeback{Key: old, WithFile: true, FileOnly: true, Kept: kept}); err != nil {
		t.Fatal(err)
	}
	mgl.Start()
	c.WaitFor("the node to see that it lacks work", func() bool {
		return mgl.Checkup().Has("keeper.newer") &&
			!slices.ContainsFunc(mgl.Keepers().Keepers, func(k health.Keeper) bool { return k.Trouble != health.KeeperNewer })
	})
	mgl.Stop()

	t.Log("with an invitation the same file gets the rest")
	mgl.SetClock(0)
	if got, err = mgl.ComeBack(nodetest.Comeback{Key: old, WithFile: true, Inviter: srk, Kept: kept}); err != nil || len(got.Sources) != 2 {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	stillHolds()
	c.Check()
}

func TestTheDoctorSeesWhoDoesNotKeep(t *testing.T) {
	t.Parallel()
	c := nodetest.StartWithSeats(t, 1, nodetest.Keeping(keepTick), "SRK", "MGL")
	srk := c.Of("SRK")
	srk.Backup()
	c.WaitFor("a whole copy", func() bool {
		all := srk.Keepers().Keepers
		return len(all) == 1 && !all[0].Until.IsZero()
	})
	c.Of("MGL").Stop()
	srk.Open("Paimin", nil)
	c.WaitFor("the copy to be behind", func() bool { return srk.Checkup().Has("keeper.behind") })
}

func TestTheDoctorSeesThatNobodyKeeps(t *testing.T) {
	t.Parallel()
	c := nodetest.Start(t, nodetest.Keeping(keepTick), "SRK")
	c.Of("SRK").Backup()
	c.WaitFor("the doctor", func() bool { return c.Of("SRK").Checkup().Has("keeper.none") })
}

func eraseCase(t *testing.T, b *nodetest.Balai, c casework.Case) {
	t.Helper()
	b.Close(c)
	var e access.Erasure
	b.Must("head", http.MethodPost, "/cases/"+string(c.ID)+"/erasure", map[string]string{"reason": "masa simpan habis", "letter": "7/2026"}, &e)
	w := &bench{t: t, b: b}
	if status, text := w.once(w.enter("dpo", casework.DPO, access.SameBalai), "tegaskan", http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusOK {
		t.Fatalf("confirm: %d %s", status, text)
	}
}
