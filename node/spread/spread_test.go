package spread_test

import (
	"context"
	"slices"
	"testing"

	"serasi/node/casework"
	"serasi/node/council"
	"serasi/node/peer"
	"serasi/node/spread"
)

// world is SRK beside MGL and GWA, which have another list.
type world struct {
	*spread.Exchange
	view      spread.View
	officers  council.Council
	full      error // of SRK's disk
	looks     int
	merged    []int // at which looks
	announced int
}

const theirs = "their list"

func newWorld(notice []byte) *world {
	w := &world{view: spread.View{
		Notices: map[casework.BalaiCode][]byte{"MGL": notice, "GWA": notice},
		Heard:   []casework.BalaiCode{"MGL"},
	}}
	w.Exchange = spread.NewList(spread.Config{Self: "SRK", Members: w}, spread.List{
		Own: func(context.Context, bool) (any, council.Council, error) {
			return map[string]string{"list": spread.Checksum(nil)}, w.officers, nil
		},
		Merge: func(context.Context, casework.BalaiCode, []byte) error {
			w.merged = append(w.merged, w.looks)
			return w.full
		},
	})
	return w
}

func (w *world) Announcements(string) spread.View { return w.view }

func (w *world) Announce(_ string, notice []byte) error {
	w.view.Notices["SRK"] = notice
	w.announced++
	return nil
}

func (w *world) Fetch(context.Context, casework.BalaiCode, peer.Call, string, int64) ([]byte, error) {
	return []byte(theirs), nil
}

func (w *world) look(times int) {
	for range times {
		w.looks++
		_ = w.Look(context.Background())
	}
}

func noticeOf(list string) []byte { return []byte(`{"list":"` + spread.Checksum([]byte(list)) + `"}`) }

func TestAListIsReadOnceForEachCouncil(t *testing.T) {
	w := newWorld(noticeOf(theirs))
	w.look(100)
	w.officers.Sitting = "next"
	w.look(100)
	if !slices.Equal(w.merged, []int{1, 101}) || w.announced != 1 {
		t.Errorf("read at looks %v, and announced %d times", w.merged, w.announced)
	}
}

func TestFailuresBackOffUntilAnotherSourceReturns(t *testing.T) {
	w := newWorld(noticeOf(theirs))
	w.full = casework.Unavailable
	w.look(100)
	w.full = nil
	w.view.Heard = append(w.view.Heard, "GWA")
	w.look(100)
	if !slices.Equal(w.merged, []int{1, 2, 4, 8, 16, 32, 62, 92, 101}) {
		t.Errorf("read at looks %v", w.merged)
	}
}

func FuzzNotice(f *testing.F) {
	f.Add(noticeOf(theirs))
	f.Add(noticeOf("another list"))
	f.Add([]byte(`{"list":7}`))
	f.Fuzz(func(t *testing.T, notice []byte) {
		w := newWorld(notice)
		w.look(1)
		named := spread.Notices[struct{ List string }](w.view)["MGL"].List == spread.Checksum([]byte(theirs))
		if named != (len(w.merged) == 1) {
			t.Errorf("%q: read at looks %v", notice, w.merged)
		}
	})
}
