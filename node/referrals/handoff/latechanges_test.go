package handoff_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// People edit a case on a disk that was set back as a whole. Whoever has the case now reads
// each such edit as an addendum, and none that came with the file; no field changes there.
func TestEditsOnAnOldDiskFollowTheCase(t *testing.T) {
	for name, tt := range map[string]struct {
		way    []domain.BalaiCode
		closed bool
	}{
		"it left":                {[]domain.BalaiCode{"GWA"}, false},
		"it went on":             {[]domain.BalaiCode{"GWA", "MGL"}, false},
		"it came back":           {[]domain.BalaiCode{"GWA", "SRK"}, false},
		"closed, and it left":    {[]domain.BalaiCode{"GWA"}, true},
		"closed, and it is back": {[]domain.BalaiCode{"GWA", "SRK"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 67, "MGL", "SRK", "GWA")
				srk := w.balai["SRK"]
				id := srk.open("GWA", "MGL", "SRK")
				edit := func(need string) {
					if _, err := srk.cases.Edit(t.Context(), head, id, srk.theCase(id).Version, domain.Patch{Need: &need}); err != nil {
						t.Fatal(err)
					}
				}
				edit("a bed")
				srk.level()
				old := srk.snapshot()
				has, there := srk, id
				for _, code := range tt.way {
					_, there = has.moves(there, w.balai[code])
					has = w.balai[code]
				}
				w.settled()
				srk.setOnline(false)
				srk.turnBack(old, false)
				edit("insulin " + strings.Repeat("x", domain.MaxText-8))
				want := []string{"Kebutuhan: insulin"}
				if tt.closed {
					if _, err := srk.cases.Close(t.Context(), head, id, srk.theCase(id).Version, "meninggal dunia", ""); err != nil {
						t.Fatal(err)
					}
					want = append(want, "ditutup, meninggal dunia")
				}
				srk.setOnline(true)
				told := func(text string) bool {
					return slices.ContainsFunc(has.notes(there), func(n string) bool { return strings.Contains(n, text) })
				}
				for _, text := range want {
					wait.For(t, text, func() bool { return told(text) })
				}
				wait.For(t, "the case to stand right", func() bool { return len(w.custodyFaults()) == 0 })
				w.settled()
				if told("a bed") {
					t.Error("an edit that came with the file came again")
				}
				if c := has.theCase(there); c.Need != "a bed" || c.State != domain.Open {
					t.Errorf("the case is %s and needs %.20q", c.State, c.Need)
				}
			})
		})
	}
}

// Half of what was written late has come when the case is erased.
func TestAnErasureEndsTheFetchOfLateEdits(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 68, "MGL", "SRK", "GWA")
		srk, gwa := w.balai["SRK"], w.balai["GWA"]
		var broken atomic.Bool
		var tries atomic.Int64
		gwa.short = func(size int64) int64 {
			if !broken.Load() {
				return size
			}
			return map[bool]int64{true: size / 2}[tries.Add(1) == 1]
		}
		id := srk.open("GWA")
		srk.level()
		old := srk.snapshot()
		_, there := srk.moves(id, gwa)
		w.settled()
		srk.setOnline(false)
		srk.turnBack(old, false)
		srk.note(id, "ditulis terlambat")
		broken.Store(true)
		srk.setOnline(true)
		halves := func() int {
			gwa.drawer.mu.Lock()
			defer gwa.drawer.mu.Unlock()
			n := 0
			for _, part := range gwa.drawer.parts {
				n += min(len(part), 1)
			}
			return n
		}
		wait.For(t, "half of the note", func() bool { return tries.Load() > 0 && halves() == 1 })
		if _, err := gwa.erase(there); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "nothing of it to be left", func() bool { return halves() == 0 })
	})
}
