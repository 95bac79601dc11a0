package peerbackup

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// GWA has some pieces of MGL and never had room for a link. SRK lacks one document.
func TestAFullPeerDoesNotStopTheRestoreFromTheOther(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 20*time.Millisecond)
		mgl, gwa := w.of("MGL"), w.of("GWA")
		lost, kept := mgl.attach("a", "hilang"), mgl.attach("b", "selamat")
		mgl.waitKept()
		mgl.stop()
		gwa.stop()
		w.must(os.Remove(filepath.Join(gwa.cfg.Dir, keptFolder, "MGL", linksFile)))
		w.must(os.Remove(filepath.Join(w.of("SRK").cfg.Dir, keptFolder, "MGL", piecesFolder, lost)))
		gwa.start().state()

		back, got, err := w.burn()
		w.must(err)
		if got.Lacking != 1 || documentOf(back, "b", kept) != "selamat" || len(got.Sources) != 2 || !got.Sources[0].Until.IsZero() {
			t.Errorf("came back as %+v", got)
		}
	})
}

func TestAPeerThatFallsSilentIsNamedWithTheWayOn(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 20*time.Millisecond)
		blob := w.of("MGL").attach("a", "hanya di GWA")
		w.of("MGL").waitKept()
		w.of("MGL").stop()
		w.must(os.Remove(filepath.Join(w.of("SRK").cfg.Dir, keptFolder, "MGL", piecesFolder, blob)))
		w.change(func() {
			w.tamper = func(peer domain.BalaiCode, r request, answer []byte) ([]byte, error) {
				if peer == "GWA" && r.Ask == askGet {
					return nil, os.ErrDeadlineExceeded
				}
				return answer, nil
			}
		})
		_, _, err := w.burn()
		if _, words := domain.Explain(err); !strings.Contains(words, "GWA has stopped answering") || !strings.Contains(words, "--from") {
			t.Fatalf("the restore says: %v", err)
		}
		if _, got, err := w.fetchFrom("SRK"); err != nil || got.Lacking != 1 {
			t.Errorf("with --from: %+v, %v", got, err)
		}
		w.change(func() { w.tamper = nil })
		if back, _, err := w.fetch(); err != nil || documentOf(back, "a", blob) != "hanya di GWA" {
			t.Errorf("when it is on again: %v", err)
		}
	})
}

func TestAWaitingDocumentIsCountedOnce(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 20*time.Millisecond)
		mgl := w.of("MGL")
		mgl.waitKept()
		w.change(func() {
			w.tamper = func(_ domain.BalaiCode, r request, answer []byte) ([]byte, error) {
				if waiting := mgl.view().BackupPeers[0].Documents; waiting > 1 {
					t.Errorf("one document is counted as %d before the call %q", waiting, r.Ask)
				}
				return answer, nil
			}
		})
		mgl.attach("a", "surat")
		mgl.waitKept()
	})
}

func TestARestartHidesNoLag(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 20*time.Millisecond)
		mgl := w.of("MGL")
		mgl.waitKept()
		c := mgl.settings()
		c.BudgetMB = 1
		w.must(mgl.folder.SaveSetting(t.Context(), settingsRow, c))
		mgl.attach("a", strings.Repeat("x", 1_100_000))
		mgl.waitKept()
		mgl.attach("b", "menunggu")
		gwa := func() health.BackupPeer { return w.of("MGL").view().BackupPeers[0] }
		w.until("a document to wait", func() bool { return gwa().Documents == 1 })
		w.change(func() { w.silent["GWA"] = true })
		mgl.write("c", "belum sampai")
		w.until("the lag to be saved", func() bool {
			saved := mgl.savedLags()["GWA"]
			return gwa().Trouble == health.KeeperSilent && saved.Until.Equal(gwa().Until) && !saved.LacksSince.IsZero() && saved.Documents == 1
		})
		was := gwa()
		mgl.stop()
		w.ahead.Add(int64(3 * time.Hour))
		mgl.start()
		w.until("the next try", func() bool { return gwa().Trouble == health.KeeperSilent })
		now := gwa()
		if !now.Until.Equal(was.Until) || !now.LacksSince.Equal(was.LacksSince) || now.Documents != 1 || !now.DocumentsSince.Equal(was.DocumentsSince) {
			t.Errorf("before the restart %+v, after it %+v", was, now)
		}
		w.change(func() { w.silent["GWA"] = false })
		w.until("the lag to end", func() bool { return gwa().LacksSince.IsZero() && gwa().DocumentsSince.IsZero() })
	})
}
