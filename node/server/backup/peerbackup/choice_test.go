package peerbackup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

var head = domain.Actor{User: "u", Name: "Kepala", Roles: []domain.Role{domain.Head}}

func (b *balai) choose(backupPeers ...domain.BalaiCode) error {
	_, err := b.ChooseBackupPeers(b.t.Context(), head, health.BackupPeerChoice{Chosen: backupPeers})
	return err
}

func (w *world) silence(silent bool, codes ...domain.BalaiCode) {
	w.change(func() {
		for _, code := range codes {
			w.silent[code] = silent
		}
	})
}

// waitKeptAt writes a note, and waits until a restore from each of these alone would have it.
func (b *balai) waitKeptAt(text string, backupPeers ...domain.BalaiCode) {
	b.t.Helper()
	b.write("owner", text)
	now := b.folder.Clock()
	for _, code := range backupPeers {
		b.until(string(code)+" to have "+text, func() bool {
			var h holding
			if ward := b.wardAt(code); ward != nil {
				ward.describe(&h)
			}
			l, _ := decodeLink(h.Whole)
			return l.made().After(now)
		})
	}
}

func (w *world) othersThan(codes []domain.BalaiCode) []domain.BalaiCode {
	return slices.DeleteFunc(slices.Clone(w.codes), func(c domain.BalaiCode) bool { return c == "MGL" || slices.Contains(codes, c) })
}

func TestAFormerBackupPeerKeepsUntilTheNewOnesAreWholeAndThenForgets(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick, "BTR", "BKS")
		mgl := w.of("MGL")
		blob := mgl.attach("owner", "surat")
		mgl.waitKept()
		w.until("all to be candidates", func() bool { return len(mgl.candidates()) == 4 })
		former := mgl.settings().InForce
		fresh := w.othersThan(former)
		w.until("both to say that they keep it", func() bool { return len(mgl.statedBackupPeersOf("MGL")) == 2 })
		w.silence(true, fresh...)
		w.must(mgl.choose(fresh...))
		released := func(code domain.BalaiCode) bool { return w.wardAt(code).released() }

		mgl.waitKeptAt("selagi berganti", former...)
		w.silence(false, fresh[0])
		mgl.waitKeptAt("satu sudah utuh", fresh[0])
		mgl.waitKeptAt("yang lain belum", former[0], former[1])
		if slices.ContainsFunc(former, released) {
			t.Fatal("a keeper was released before both new ones had a copy")
		}
		w.silence(false, fresh[1])
		w.until("the release", func() bool { return released(former[0]) && released(former[1]) })
		for _, code := range fresh {
			if !w.wardAt(code).has(blobNames([]string{blob})[0]) {
				t.Errorf("%s lacks a document, and the former keepers are released", code)
			}
		}

		w.ahead.Store(int64(36 * day))
		mgl.waitKeptAt("sesudah berganti", fresh...)
		for _, code := range former {
			if w.of(code).expireAll(); w.wardAt(code) != nil {
				t.Errorf("%s still has something after 35 days", code)
			}
		}
		if back, _, err := w.burn(); err != nil || noteOf(back, "owner") != "sesudah berganti" || documentOf(back, "owner", blob) != "surat" {
			t.Errorf("from the new keepers: %v", err)
		}
	})
}

func TestABackupPeerThatLeavesOrIsSuspendedIsReplaced(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick, "BTR", "BKS")
		mgl := w.of("MGL")
		w.until("all to be candidates", func() bool { return len(mgl.candidates()) == 4 })
		w.must(mgl.choose("GWA", "SRK"))
		mgl.waitKeptAt("sebelumnya", "GWA", "SRK")
		w.change(func() { w.standing["GWA"], w.standing["SRK"] = ledger.Left, ledger.Suspended })
		mgl.waitKeptAt("sesudahnya", "BTR", "BKS")

		w.ahead.Store(int64(36 * day))
		if w.of("GWA").expireAll(); w.wardAt("GWA") != nil {
			t.Error("a balai that has left keeps a copy beyond its term, and nobody can release it")
		}
		w.change(func() { w.standing["SRK"] = ledger.Active })
		mgl.waitKeptAt("pilihan kepala berlaku lagi", "SRK")
	})
}

func TestABackupPeerThatLostItsDiskGetsAllAgain(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		blob := mgl.attach("owner", "surat")
		mgl.restrict("owner", true)
		mgl.waitKept()
		w.silence(true, "GWA")
		gwa := w.of("GWA")
		gwa.stop()
		w.must(os.RemoveAll(filepath.Join(gwa.cfg.Dir, keptFolder))) // no backup has it
		gwa.start()
		w.silence(false, "GWA")
		mgl.waitKeptAt("sesudahnya", "GWA")
		mgl.waitKept()
		mgl.waitRevocationsAt("GWA", 1)

		mgl.stop()
		w.silence(true, "SRK")
		w.change(func() { w.admitted++ })
		if back, _, err := w.fetchFrom("GWA"); err != nil || noteOf(back, "owner") != "sesudahnya" || documentOf(back, "owner", blob) != "surat" {
			t.Errorf("from that keeper alone: %v", err)
		}
	})
}

func TestAMemberThatSaysNothingOfKeepingCannotBeChosen(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl, gwa := w.of("MGL"), w.of("GWA")
		gwa.stop()
		w.change(func() { delete(w.said, "GWA") }) // as a node of an earlier release
		w.until("SRK to speak", func() bool { return len(mgl.candidates()) == 1 })
		if err := mgl.choose("GWA"); !errors.Is(err, domain.Invalid) {
			t.Errorf("the head chooses it: %v", err)
		}
	})
}

func TestAMemberGetsNothingBySayingThatItIsABackupPeer(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick, "BTR")
		mgl := w.of("MGL")
		mgl.waitKept()
		backupPeers := mgl.settings().InForce
		other := w.of(w.othersThan(backupPeers)[0])
		w.until("its own statement", func() bool { return len(mgl.candidates()) == 3 })
		w.silence(true, backupPeers[0]) // while a backup peer has trouble, former ones go on
		mgl.waitKeptAt("satu", backupPeers[1])
		w.must(other.StateKeeping([]byte(`{"keeps":["MGL"],"handed":[{"balai":"MGL","admitted":7}]}`)))
		w.until("it to be asked", func() (asked bool) { w.change(func() { asked = w.bytes[other.code] > 0 }); return asked })
		mgl.waitKeptAt("dua", backupPeers[1])
		mgl.waitKeptAt("tiga", backupPeers[1])
		if w.wardAt(other.code) != nil || len(mgl.returned()) > 0 {
			t.Errorf("it got a copy, or is believed: %v", mgl.returned())
		}
	})
}

func TestNoCopyIsHandedOutWithoutItsAuditLine(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		srk := w.of("SRK")
		w.must(srk.folder.SaveSetting(t.Context(), stored.Setting[string]{ID: "audit head"}, "unreadable"))
		for _, request := range []string{"first", "repeated"} {
			if err := srk.noteHandedOut(t.Context(), "MGL", 1); err == nil {
				t.Errorf("the %s request got the copy, although no audit line could be written", request)
			}
		}
	})
}
