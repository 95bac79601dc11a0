package integration_test

import (
	"bytes"
	mathrand "math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestAFireTakesFiveSecondsOfWorkAndNoOffer(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		mgl, srk := c.Of("MGL"), c.Of("SRK")
		key := mgl.Backup()
		burnAfter := func(d time.Duration) {
			kept := c.Mark()
			virtual.Sleep(d)
			c.Silence("MGL")
			c.Kill("MGL")
			c.Heal("MGL")
			if _, err := mgl.ComeBack(nodetest.Comeback{Key: key, Inviter: srk, Kept: kept}); err != nil {
				t.Fatal(err)
			}
			mgl.Start()
		}

		mgl.WaitKept()
		noted := mgl.Open("Sumarni Baru", nil)
		mgl.Note(noted.ID, "progress", "Ditulis lima detik sebelum kebakaran.")
		burnAfter(5 * time.Second)
		if notes := mgl.Notes(noted.ID); len(notes) != 1 {
			t.Fatalf("%d notes came back", len(notes))
		}

		mgl.WaitLevel()
		mgl.WaitKept()
		offered := mgl.Open("Wagiman Dirujuk", nil)
		mgl.Document(offered.ID, "other", "Surat", "isi surat")
		h := mgl.Offer(offered.ID, "SRK", nil)
		srk.WaitStage(h.ID, "offered")
		burnAfter(time.Second)
		srk.Act(h.ID, "accept", nil)
		srk.WaitPacket(h.ID)
		c.Check()
	})
}

// An hour of an ordinary day, and then an idle one. In each of 12 visits to a case, a worker reads it
// five times and saves twice, 15 s apart. One visit adds a document of 100 KB.
func TestWhatAnHourCostsABackupPeer(t *testing.T) {
	long.ProofOnly(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		mgl := c.Of("MGL")
		var cases []domain.CaseID
		for _, name := range []string{"Sumarni", "Wagiman", "Tukiyem"} {
			cases = append(cases, mgl.Open(name, nil).ID)
		}
		mgl.Backup()
		mgl.WaitKept()
		virtual.Sleep(5 * time.Minute)
		shelf := filepath.Join(c.Of("GWA").Dir, "kept", "MGL")
		measure := func(what string, most int, hour func()) {
			_, files := arrived(t, shelf, nil)
			before := linksOn(t, shelf)
			hour()
			size, _ := arrived(t, shelf, files)
			batches := linksOn(t, shelf) - before
			t.Logf("%s: %d batches, %d bytes", what, batches, size)
			if batches > most {
				t.Errorf("%s: want at most %d batches", what, most)
			}
		}
		dice := mathrand.New(mathrand.NewPCG(1, 2))
		measure("work", 60, func() {
			mgl.Document(cases[0], "other", "Surat", prose(dice, 100_000))
			for visit := range 12 {
				id := cases[visit%len(cases)]
				for step := range 7 {
					if step == 3 || step == 4 {
						mgl.Note(id, "progress", prose(dice, 400))
					} else {
						mgl.Notes(id)
					}
					virtual.Sleep(15 * time.Second)
				}
				virtual.Sleep(190 * time.Second)
			}
		})
		measure("idle", 8, func() { virtual.Sleep(time.Hour) })
	})
}

func linksOn(t *testing.T, shelf string) int {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(shelf, "links"))
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Count(text, []byte("\n"))
}
