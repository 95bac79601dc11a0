package peerbackup

import (
	"crypto/ed25519"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

func TestARestoredNodeHearsAllBackupPeersFirst(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		now, long := time.Now(), time.Now().Add(-61*time.Minute)
		whole := link{signed: []byte{1}}
		w := newWorld(t, -1)
		for what, c := range map[string]struct {
			lagging, other laneState
			sure           bool
		}{
			"the other is silent":                              {laneState{heard: now, whole: whole}, laneState{}, false},
			"the other is newer":                               {laneState{heard: long, whole: whole}, laneState{heard: now, whole: whole, newer: true}, false},
			"the other has no more":                            {laneState{heard: now, whole: whole}, laneState{heard: now, whole: whole}, true},
			"one has nothing, the other is silent for an hour": {laneState{heard: long}, laneState{}, true},
			"the other is silent for an hour":                  {laneState{heard: long, whole: whole}, laneState{}, true},
		} {
			s := New(w.of("MGL").folder, w.of("MGL"), nil, nil)
			s.every, s.begun = time.Minute, long
			s.lanes["GWA"], s.lanes["SRK"] = &lane{peer: "GWA", laneState: c.lagging}, &lane{peer: "SRK", laneState: c.other}
			if s.isSure(&offer{chain: chain{Unsure: true}}) != c.sure || s.sure.Load() != c.sure {
				t.Errorf("%s, and sure is not %v", what, c.sure)
			}
		}
	})
}

func TestABaseThatFailsLeavesNothingAndHoldsNoBatchBack(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, -1)
		mgl := w.of("MGL")
		mgl.stop()
		own := filepath.Join(mgl.cfg.Dir, ownFolder, piecesFolder)
		count := func() int { all, _ := os.ReadDir(own); return len(all) }
		var fullAt atomic.Int64 // pieces
		mgl.cfg.Tuning.System.Room = func(string) (uint64, uint64, error) {
			if n := fullAt.Load(); n > 0 && int64(count()) >= n {
				return 2, 1e12, nil
			}
			return 1e12, 1e12, nil
		}
		mgl = mgl.start()
		c, err := openCutter(mgl.folder)
		w.must(err)
		for i := range 200 {
			mgl.write(strings.Repeat("o", 1+i%20)+string(rune('a'+i/20)), "catatan")
		}
		fullAt.Store(2) // the key and one part
		if err := mgl.cut(t.Context(), c, w.recipient); !errors.Is(err, errNoRoom) || count() != 0 {
			t.Fatalf("%d pieces stay: %v", count(), err)
		}
		fullAt.Store(0)
		w.must(mgl.cut(t.Context(), c, w.recipient))

		before := count()
		mgl.write("oa", "diubah")
		w.ahead.Store(int64(29 * day))
		fullAt.Store(int64(before + 1))
		result := make(chan error, 1)
		mgl.newBase <- baseRequest{result: result} // as the scheduler does
		w.must(mgl.cut(t.Context(), c, w.recipient))
		<-c.renewal.sealed
		w.must(mgl.cut(t.Context(), c, w.recipient)) // without an interval, each cut makes a batch
		if err := <-result; !errors.Is(err, errNoRoom) || count() != before+2 || mgl.offer.Load().N != 2 {
			t.Errorf("%d pieces after %d, batch %d is offered: %v", count(), before, mgl.offer.Load().N, err)
		}
	})
}

// bareWard returns a ward, and what makes records whose piece it has.
func bareWard(t testing.TB) (*ward, func(linkHead) record) {
	sh, err := openShelf(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	body, err := sh.put(list{parts: []name{{1}}}.encode())
	if err != nil {
		t.Fatal(err)
	}
	_, key, _ := ed25519.GenerateKey(nil)
	return &ward{shelf: sh, whole: map[name]bool{}}, func(h linkHead) record {
		h.Body = body
		return record{link: link{linkHead: h}.sign("MGL", key)}
	}
}

func TestABackupPeerBoundsBasesAndLists(t *testing.T) {
	t.Parallel()
	w, signed := bareWard(t)
	base := func(chain uint64, made int) record {
		return signed(linkHead{Base: true, Chain: chain, Rank: chain, Made: int64(made)})
	}
	for i := range basesAChain - 1 {
		w.records = append(w.records, base(1, i))
	}
	if last, more := w.takeLink(base(1, -1)), w.takeLink(base(1, -2)); last != nil || !errors.Is(more, domain.TooMany) {
		t.Errorf("the last base of a chain: %v; one more: %v", last, more)
	}
	for chain := uint64(2); len(w.records) < basesAWard-1; chain++ {
		w.records = append(w.records, base(chain, 0))
	}
	last := base(5000, 0)
	if err, more := w.takeLink(last), w.takeLink(base(5001, 0)); err != nil || !errors.Is(more, domain.TooMany) {
		t.Errorf("the last chain: %v; one more: %v", err, more)
	}
	if err := os.Truncate(w.path(last.Body), largestList+1); err != nil {
		t.Fatal(err)
	}
	if _, err := w.listOf(last.link); !errors.Is(err, errMalformed) {
		t.Errorf("a list that is too large was read: %v", err)
	}
}

func TestABatchThatABackupPeerLostComesAgain(t *testing.T) {
	t.Parallel()
	w, signed := bareWard(t)
	first := signed(linkHead{Chain: 1, Rank: 1, N: 1})
	second := signed(linkHead{Chain: 1, Rank: 1, N: 2, Prev: first.name})
	w.records = []record{signed(linkHead{Base: true, Chain: 1, Rank: 1}), second}
	var h holding
	err := w.takeLink(first)
	if w.describe(&h); err != nil || !slices.Equal(h.Newest, second.signed) {
		t.Errorf("the gap stays: %v", err)
	}
}

func TestAMemberThatKnowsNoKeysHasNoVote(t *testing.T) {
	t.Parallel()
	if keys := vouched(map[domain.BalaiCode]*holding{"GWA": {Keys: []ed25519.PublicKey{{1}}}, "SRK": {}}, ""); len(keys) != 1 {
		t.Errorf("vouched for %v", keys)
	}
}
