package peerbackup

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest/wait"
)

const (
	tick = 50 * time.Millisecond
	day  = 24 * time.Hour
)

func (w *world) wardAt(peer domain.BalaiCode) *ward {
	ward, err := w.of(peer).ward("MGL", false)
	w.must(err)
	return ward
}

func (w *ward) generations() []generation {
	w.mu.Lock()
	defer w.mu.Unlock()
	return generationsOf(w.links())
}

func TestAllComesBackAndABackupPeerReadsNothing(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		long := strings.Repeat("Sumirah ", 20_000)
		mgl.write("erased-owner", "Paimin")
		early, erased := mgl.attach("first-owner", long), mgl.attach("erased-owner", "Paimin")
		mgl.waitKept()
		chain := mgl.offer.Load().Chain
		mgl.write("first-owner", "Sumirah, diubah")
		mgl.write("deleted", "salah")
		mgl.stop() // the journal tells the next start what the backup peers lack
		mgl = mgl.start()
		late := mgl.attach("second-owner", "Sumirah lagi")
		w.must(mgl.folder.DB.Shred(t.Context(), "erased-owner"))
		w.must(mgl.folder.DB.Update(t.Context(), func(tx domain.Tx) error {
			return errors.Join(tx.Delete(table.Notes, "deleted", "note"), tx.Put(table.Sessions, domain.NodeOwner, "s", "cookie"))
		}))
		mgl.waitKept()
		if mgl.offer.Load().Chain != chain {
			t.Error("a restart cost a new base")
		}
		w.wantNothingReadable(t, mgl)
		back, got, err := w.burn()
		w.must(err)
		if noteOf(back, "first-owner") != "Sumirah, diubah" || documentOf(back, "first-owner", early) != long || documentOf(back, "second-owner", late) != "Sumirah lagi" {
			t.Error("something is missing")
		}
		if noteOf(back, "erased-owner")+noteOf(back, "deleted")+documentOf(back, "erased-owner", erased) != "" || got.Lacking != 0 {
			t.Errorf("something is back that had ended: %+v", got)
		}
		back.DB.View(func(tx domain.Tx) error {
			if found, _ := tx.Get(table.Sessions, domain.NodeOwner, "s", new(string)); found {
				t.Error("a session is back")
			}
			return nil
		})
		if r, err := back.DB.Check(t.Context()); err != nil || !r.Sound() {
			t.Errorf("the store: %v, %v", r.Faults, err)
		}
		if told := w.of("SRK").view().HandedOut; len(told) != 2 {
			t.Errorf("the members are told %v", told)
		}
		w.recovery = "AGE-SECRET-KEY-1N9JEPW6DWJ0ZQUDX63F5A03GX8QUW7PXDE39N8UYF82VZ9PC8UFS3M7XA9"
		if _, _, err := w.fetch(); !errors.Is(err, domain.Invalid) {
			t.Errorf("with another key: %v", err)
		}
	})
}

// wantNothingReadable expects that GWA holds nothing of mgl in the clear, and hands its copy to nobody.
func (w *world) wantNothingReadable(t *testing.T, mgl *balai) {
	t.Helper()
	w.must(filepath.WalkDir(w.of("GWA").cfg.Dir, func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path)
		// The last is the header of a document. Its four letters alone can occur in ciphertext.
		for _, word := range []string{"Sumirah", "Paimin", "first-owner", "SRB1\x00\x00\x00"} {
			if bytes.Contains(content, []byte(word)) {
				t.Errorf("%s holds %q", path, word)
			}
		}
		return err
	}))

	for _, r := range []request{{Ask: askLinks}, {Ask: askGet, Name: mgl.offer.Load().Key}} {
		if _, _, err := ask(t.Context(), mgl, "GWA", r, nil); !errors.Is(err, domain.Forbidden) {
			t.Errorf("%s without the officers: %v", r.Ask, err)
		}
		if _, _, err := ask(t.Context(), w.of("SRK"), "GWA", r, nil); !errors.Is(err, domain.NotFound) {
			t.Errorf("%s by another balai: %v", r.Ask, err)
		}
	}
}

func TestALyingBackupPeerIsNoticed(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKept()
		var blobs []string
		for range 12 {
			blobs = append(blobs, mgl.attach("owner", "surat"))
		}
		mgl.write("owner", "yang terakhir")
		mgl.waitKept()
		_, stranger, _ := ed25519.GenerateKey(nil)
		lies := map[string]struct {
			tell func(r request, a *answer, data []byte)
			seen func(Source) bool
		}{
			"holds back the end": {
				func(r request, a *answer, _ []byte) { a.Links = a.Links[:min(len(a.Links), max(0, 1-int(r.From)))] },
				func(s Source) bool { return s.Short },
			},
			"changes what it gives": {
				func(_ request, _ *answer, data []byte) { clear(data) },
				func(s Source) bool { return s.False },
			},
			"signs a later base itself": {
				func(r request, a *answer, _ []byte) {
					if a.Holding != nil {
						a.Holding.Keys = append(a.Holding.Keys, stranger.Public().(ed25519.PublicKey))
					}
					if len(a.Links) > 0 {
						base, _ := decodeLink(a.Links[0])
						base.Rank += 5
						a.Links = append(a.Links, base.sign("MGL", stranger).signed)
					}
				},
				func(s Source) bool { return s.False },
			},
		}
		for what, lie := range lies {
			w.change(func() {
				w.tamper = func(peer domain.BalaiCode, r request, b []byte) ([]byte, error) {
					var a answer
					data, err := decodeMessage(b, &a)
					if peer == "GWA" && (r.Ask == askLinks || r.Ask == askGet || r.Ask == askHolding) {
						lie.tell(r, &a, data)
					}
					return encodeMessage(a, data), err
				}
			})
			back, got, err := w.burn()
			w.must(err)
			if noteOf(back, "owner") != "yang terakhir" || slices.ContainsFunc(blobs, func(b string) bool { return documentOf(back, "owner", b) != "surat" }) {
				t.Errorf("a keeper %s, and something is missing", what)
			}
			if !lie.seen(got.Sources[0]) || got.Sources[1].False {
				t.Errorf("GWA %s: %+v", what, got.Sources)
			}
		}
	})
}

func TestAnErasureEndsWithItsGeneration(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		stays, goes := mgl.attach("stays", "tetap"), mgl.attach("erased", "Paimin")
		mgl.waitKept()
		first := w.wardAt("GWA").generations()[0]
		w.must(errors.Join(mgl.folder.DB.Shred(t.Context(), "erased"), mgl.folder.DB.DropBlob(goes)))
		mgl.waitKept()
		holds := func(blob string) bool { return w.wardAt("GWA").has(blobNames([]string{blob})[0]) }

		w.ahead.Store(int64(29 * day))
		mgl.waitKept()
		w.until("the second base", func() bool {
			all := w.wardAt("GWA").generations()
			ward := w.wardAt("GWA")
			ward.mu.Lock()
			defer ward.mu.Unlock()
			return len(all) == 2 && ward.isWhole(all[0]) && all[0].base.name != first.base.name
		})
		if w.of("GWA").expireAll(); !holds(goes) {
			t.Error("a generation ended before its term")
		}
		mgl.stop()
		w.ahead.Store(int64(36 * day))
		if w.of("GWA").expireAll(); holds(goes) || !holds(stays) || w.wardAt("GWA").has(first.base.Body) {
			t.Error("the first generation has not ended, or took a document of the second along")
		}

		w.ahead.Store(int64(200 * day)) // it has burned, and nobody comes
		w.of("GWA").expireAll()
		w.of("SRK").expireAll()
		back, _, err := w.burn()
		if err != nil || documentOf(back, "stays", stays) != "tetap" || noteOf(back, "erased") != "" {
			t.Fatalf("after half a year: %v", err)
		}
		_, _, err = ask(t.Context(), mgl, "GWA", request{Ask: askRelease}, nil)
		if w.of("GWA").expireAll(); err != nil || w.wardAt("GWA") != nil {
			t.Errorf("a keeper that was released still has something: %v", err)
		}
	})
}

func TestTheWeeklyProofFindsDamageAndLies(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		blob := blobNames([]string{mgl.attach("owner", "surat")})[0]
		mgl.waitKept()
		w.until("the first proofs", func() bool { return !mgl.provenAt("GWA").IsZero() && !mgl.provenAt("SRK").IsZero() })
		w.must(os.WriteFile(w.wardAt("GWA").path(blob), bytes.Repeat([]byte("rot"), 30), 0o600))
		w.change(func() {
			w.tamper = func(peer domain.BalaiCode, r request, b []byte) ([]byte, error) {
				if peer == "SRK" && r.Ask == askProve {
					return encodeMessage(answer{Proof: []byte("trust me")}, nil), nil
				}
				return b, nil
			}
		})
		w.ahead.Store(int64(8 * day))
		fails := func(i int) bool { return mgl.view().BackupPeers[i].Trouble == health.KeeperFails }
		w.until("both to fail", func() bool { return fails(0) && fails(1) })
		w.until("the damage to be mended", func() bool { return !fails(0) && w.wardAt("GWA").sound(blob) })
		if !fails(1) || domain.Since(mgl.folder.Clock(), mgl.provenAt("SRK")) < 7*day {
			t.Error("the liar passes")
		}
	})
}

func TestDocumentsKeepToBudgetAndLimitAndGoOnAfterACut(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKept()
		c := mgl.settings()
		c.BudgetMB = 1
		w.must(mgl.folder.SaveSetting(t.Context(), settingsRow, c))
		var calls atomic.Int64
		w.change(func() {
			clear(w.bytes)
			w.tamper = func(_ domain.BalaiCode, r request, b []byte) ([]byte, error) {
				if len(r.Chunks) != 1 || r.Chunks[0].Document == (name{}) {
					return b, nil
				}
				// A cut of the call that spends the budget would leave the rest for the next day.
				leavesBudget := r.Chunks[0].Offset+r.Chunks[0].Length < 1_000_000
				if leavesBudget && calls.Add(1)%5 == 0 {
					return nil, domain.Unavailable.Because("the line is cut")
				}
				return b, nil
			}
		})
		const size = 1_100_000
		mgl.attach("owner", strings.Repeat("a", size))
		mgl.waitKept()
		if calls.Load() < 5 {
			t.Error("no call was cut")
		}
		var sent int
		if w.change(func() { sent = w.bytes["GWA"] }); sent > size*12/10 {
			t.Errorf("%d bytes for a document of %d on a line that breaks", sent, size)
		}
		second := blobNames([]string{mgl.attach("owner", "surat kedua")})[0]
		w.until("rows to pass the document", func() bool { k := mgl.view().BackupPeers[0]; return k.Documents == 1 && k.LacksSince.IsZero() })
		if w.wardAt("GWA").has(second) {
			t.Error("the budget of the day was spent, and a document went")
		}
		w.ahead.Store(int64(day))
		w.until("the next day's document", func() bool { return w.wardAt("GWA").has(second) })

		huge := request{Ask: askPut, Chunks: []chunk{{Name: name{1}, Size: 101e9}}}
		if _, _, err := ask(t.Context(), mgl, "GWA", huge, nil); !errors.Is(err, domain.TooMany) {
			t.Errorf("beyond the limit: %v", err)
		}
	})
}

func TestARevocationDoesNotWaitForTheFixedTime(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, time.Hour)
		mgl := w.of("MGL")
		mgl.waitKept()
		for what, row := range map[table.Name]any{
			table.Consents: domain.Consent{Withdrawn: time.Now()},
			table.Cases:    domain.Case{ID: "c", State: domain.Open, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}},
		} {
			before := mgl.view().BackupPeers[0].Until
			w.ahead.Add(int64(time.Second))
			w.must(mgl.folder.DB.Update(context.Background(), func(tx domain.Tx) error { return tx.Put(what, "c", "c", row) }))
			w.until(string(what), func() bool { return mgl.view().BackupPeers[0].Until.After(before) })
		}
	})
}

func TestAMachineThatWasPutBackReplacesNothing(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.write("owner", "lama")
		mgl.waitKept()
		image := mgl.image()
		mgl = mgl.start()
		mgl.write("owner", "baru")
		mgl.waitKept()
		mgl.stop()

		mgl.cfg.Dir = image
		mgl = mgl.start()
		w.until("it to notice", func() bool {
			all := mgl.view().BackupPeers
			return len(all) == 2 && all[0].Trouble == health.KeeperNewer && all[1].Trouble == health.KeeperNewer
		})
		w.change(func() { w.admitted++ })
		if back, _, err := w.fetch(); err != nil || noteOf(back, "owner") != "baru" {
			t.Fatalf("the newer work is gone: %v", err)
		}
		if err := mgl.GiveUpNewer(t.Context(), domain.Actor{User: "a", Roles: []domain.Role{domain.AdminIT}}); !errors.Is(err, domain.Forbidden) {
			t.Errorf("the admin gives it up: %v", err)
		}
		w.must(mgl.GiveUpNewer(t.Context(), head))
		mgl.waitKept()
		if back, _, err := w.burn(); err != nil || noteOf(back, "owner") != "lama" {
			t.Errorf("after the head gave it up: %v", err)
		}
	})
}

func FuzzWhatABackupPeerIsSent(f *testing.F) {
	_, key, _ := ed25519.GenerateKey(nil)
	f.Add(link{linkHead: linkHead{N: 1}, Documents: []name{{1}}}.sign("MGL", key).signed)
	f.Add(list{parts: []name{{1}}, documents: []name{{2}}}.encode())
	f.Add(encodeMessage(request{Ask: askPut, Chunks: []chunk{{Size: 1, Length: 1}}}, []byte{1}))
	f.Fuzz(func(t *testing.T, b []byte) {
		if l, err := decodeLink(b); err == nil && l.name != nameOf(b) {
			t.Error("a link has another name than its bytes")
		}
		if l, err := decodeList(b); err == nil && !bytes.Equal(l.encode(), b) {
			t.Error("a list is written otherwise than it was read")
		}
		_, _ = decodeMessage(b, new(request))
	})
}

// Backup peers of a later release hold links of this one.
func TestGoldenLink(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	want := link{linkHead: linkHead{Chain: 7, Rank: 2, N: 3, Made: 1767225600000, Prev: name{1}, Body: name{2}}, Documents: []name{{3}}}.sign("MGL", key)
	golden, err := os.ReadFile("testdata/link-1")
	if err != nil {
		t.Fatal(err)
	}
	keys := []ed25519.PublicKey{key.Public().(ed25519.PublicKey)}
	if got, err := genuineLink(golden, "MGL", keys); err != nil || got.linkHead != want.linkHead || got.name != want.name {
		t.Errorf("%+v, %v", got, err)
	}
	if _, err := genuineLink(golden, "GWA", keys); err == nil {
		t.Error("it passes for another balai's")
	}
}
