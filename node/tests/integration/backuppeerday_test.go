package integration_test

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	mathrand "math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	serverbench "serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// An ordinary day: 200 writes on 60 of a balai's cases, each in a batch of its own, and 10 documents of 100 KB.
// The base that follows is counted whole against this one day, although there is one in 28 days: a month of
// work changes at most 28 times as many parts.
func TestWhatAnOrdinaryDayCostsABackupPeer(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.Test(t, testWhatAnOrdinaryDayCostsABackupPeer)
}

func testWhatAnOrdinaryDayCostsABackupPeer(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	mgl := c.Of("MGL")
	mgl.Stop()
	mgl.Adjust(func(cfg *datadir.Config) {
		if err := serverbench.FillInvented(t.Context(), *cfg, 2000); err != nil {
			t.Fatal(err)
		}
	})
	mgl.Start()
	dice := mathrand.New(mathrand.NewPCG(1, 2))
	var cases []domain.CaseID
	for i := range 60 {
		cases = append(cases, mgl.Open(fmt.Sprint("Warga ", rand.Text()[:8], strings.Repeat("a", i%5)), nil).ID)
	}
	mgl.Backup()
	mgl.WaitKept()
	shelf := filepath.Join(c.Of("GWA").Dir, "kept", "MGL")
	first, files := arrived(t, shelf, nil)

	typed, before := int64(0), backupSize(t, mgl)
	for i := range 200 {
		text := prose(dice, 400)
		mgl.Note(cases[dice.IntN(len(cases))], "progress", text)
		if typed += int64(len(text)); i%20 == 0 {
			mgl.Document(cases[dice.IntN(len(cases))], "other", "Surat", prose(dice, 100_000))
			typed += 100_000
		}
		mgl.WaitKept()
	}
	day, files := arrived(t, shelf, files)
	fresh := backupSize(t, mgl) - before
	for _, b := range c.Balai {
		b.SetClock(28*24*time.Hour + time.Minute)
	}
	mgl.WaitKept()
	c.WaitFor("the proof of the next base", func() bool {
		all := mgl.BackupPeers().BackupPeers
		return len(all) == 2 && all[0].Proven.After(time.Now().Add(time.Hour))
	})
	base, _ := arrived(t, shelf, files)
	const quiet = 96 * 1100 // an empty batch each quarter of an hour, with its link
	cost := day + base + quiet
	t.Logf("first copy %d bytes; typed and uploaded %d, new in a backup %d; batches and documents %d, next base %d, quiet %d: %d", first, typed, fresh, day, base, quiet, cost)
	if cost > 2e6 || 10*cost > 13*fresh {
		t.Errorf("a day with %d new bytes costs %d", fresh, cost)
	}
}

// backupSize grows by what is new: rows as they are stored, and documents.
func backupSize(t *testing.T, b *nodetest.Balai) int64 {
	t.Helper()
	file, err := client.ReadAll(b.As("admin").Backup(t.Context(), client.BackupInput{}))
	if err != nil {
		t.Fatal(err)
	}
	return int64(len(file))
}

// prose is text of 2,000 different words, which packs about as well as notes do.
func prose(dice *mathrand.Rand, size int) string {
	syllables := strings.Fields("ba di ke lu ma ni pe ra su te ka an me ng ta ri ya ber kan pa")
	var b strings.Builder
	for b.Len() < size {
		n := dice.IntN(1 + dice.IntN(2000))
		b.WriteString(syllables[n%20] + syllables[n/20%20] + syllables[n/400] + " ")
	}
	return b.String()[:size-1] + "."
}

// arrived counts the bytes on a shelf that were not there before.
func arrived(t *testing.T, shelf string, before map[string]int64) (bytes int64, now map[string]int64) {
	t.Helper()
	now = map[string]int64{}
	err := filepath.WalkDir(shelf, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		if info, err := e.Info(); err == nil {
			now[path] = info.Size()
			bytes += max(0, info.Size()-before[path])
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return bytes, now
}
