package broadcast_test

import (
	"context"
	"slices"
	"testing"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
)

// world is SRK beside MGL and GWA, which have another list.
type world struct {
	*broadcast.Exchange
	view      broadcast.View
	officers  multisig.Council
	full      error // of SRK's disk
	looks     int
	merged    []int // at which looks
	announced int
}

const theirs = "their list"

func newWorld(notice []byte) *world {
	w := &world{view: broadcast.View{
		Notices: map[domain.BalaiCode][]byte{"MGL": notice, "GWA": notice},
		Heard:   []domain.BalaiCode{"MGL"},
	}}
	w.Exchange = broadcast.NewList(broadcast.Config{Self: "SRK", Members: w}, broadcast.List{
		Own: func(context.Context, bool) (any, multisig.Council, error) {
			return map[string]string{"list": broadcast.Checksum(nil)}, w.officers, nil
		},
		Merge: func(context.Context, domain.BalaiCode, []byte) error {
			w.merged = append(w.merged, w.looks)
			return w.full
		},
	})
	return w
}

func (w *world) Announcements(string) broadcast.View { return w.view }

func (w *world) Announce(_ string, notice []byte) error {
	w.view.Notices["SRK"] = notice
	w.announced++
	return nil
}

func (w *world) Fetch(context.Context, domain.BalaiCode, peer.Call, string, int64) ([]byte, error) {
	return []byte(theirs), nil
}

func (w *world) look(times int) {
	for range times {
		w.looks++
		_ = w.Look(context.Background())
	}
}

func noticeOf(list string) []byte {
	return []byte(`{"list":"` + broadcast.Checksum([]byte(list)) + `"}`)
}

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
	w.full = domain.Unavailable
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
		named := broadcast.Notices[struct{ List string }](w.view)["MGL"].List == broadcast.Checksum([]byte(theirs))
		if named != (len(w.merged) == 1) {
			t.Errorf("%q: read at looks %v", notice, w.merged)
		}
	})
}
