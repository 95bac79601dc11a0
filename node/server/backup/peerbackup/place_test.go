package peerbackup

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// withOneFarMember has MGL and both its backup peers on Java, as an earlier release chose them, and one member on Sulawesi.
func withOneFarMember(t *testing.T, chosenByHead bool) (w *world, near []domain.BalaiCode, far domain.BalaiCode) {
	w = newWorld(t, tick, "BTR", "BKS")
	mgl := w.of("MGL")
	mgl.waitKept()
	w.until("all to be candidates", func() bool { return len(mgl.candidates()) == 4 })
	near = mgl.settings().InForce
	far = w.othersThan(near)[1]
	if chosenByHead {
		w.must(mgl.choose(near...))
	}
	islands := map[domain.BalaiCode]string{}
	for _, code := range w.codes {
		islands[code] = "Java"
	}
	islands[far] = "Sulawesi"
	w.change(func() { w.islands = islands })
	return w, near, far
}

func TestABackupPeerMovesToAnotherIslandWithoutAGap(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, near, far := withOneFarMember(t, false)
		mgl := w.of("MGL")
		isReleased := func(code domain.BalaiCode) bool { return w.wardAt(code).released() }
		w.change(func() {
			w.tamper = func(peer domain.BalaiCode, _ request, answer []byte) ([]byte, error) {
				if peer == far {
					return nil, domain.Unavailable.Because("the line is down")
				}
				return answer, nil
			}
		})
		mgl.write("owner", "sebelum pindah")
		w.until("the far member to be chosen", func() bool { return slices.Contains(mgl.settings().InForce, far) })
		mgl.waitKeptAt("selagi pindah", near...)
		if slices.ContainsFunc(near, isReleased) {
			t.Fatal("a keeper was released before the far one had a copy")
		}

		w.change(func() { w.tamper = nil })
		mgl.waitKeptAt("sesudah pindah", far)
		w.until("one near keeper to be released", func() bool { return isReleased(near[0]) != isReleased(near[1]) })
		if mgl.view().SameIsland {
			t.Error("the warning stays")
		}
	})
}

func TestAHeadsChoiceOnOneIslandStaysWithAWarning(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, near, far := withOneFarMember(t, true)
		mgl := w.of("MGL")
		mgl.waitKeptAt("pilihan kepala", near...)
		if slices.Contains(mgl.settings().InForce, far) || !mgl.view().SameIsland {
			t.Errorf("%+v", mgl.view())
		}
	})
}
