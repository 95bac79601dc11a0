package peerbackup

import (
	"crypto/ed25519"
	"slices"
	"sync/atomic"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// revertAndOvertake returns an MGL that has lost work, and has since made more batches without a network.
func revertAndOvertake(w *world) *balai {
	mgl := w.of("MGL")
	mgl.waitKeptAt("lama", "GWA", "SRK")
	image := mgl.image()
	mgl = mgl.start()
	mgl.waitKeptAt("baru", "GWA", "SRK")
	mgl.stop()
	lost := mgl.offer.Load().N
	w.silence(true, "GWA", "SRK")
	mgl.cfg.Dir = image
	mgl = mgl.start()
	w.until("more batches than were lost", func() bool {
		mgl.write("owner", "lain")
		o := mgl.offer.Load()
		return o != nil && o.N > lost+2
	})
	if mgl.IsBehind() {
		w.t.Error("it has reached no peer, and is behind")
	}
	return mgl
}

func (b *balai) beginChain() {
	rank := b.offer.Load().Rank + 1
	b.breakChain(b.offer.Load(), rank)
	b.until("a new chain", func() bool { return b.offer.Load().Rank == rank })
}

func TestANodeStaysBehindUntilTheHeadGivesUp(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := revertAndOvertake(w)
		mgl.beginChain() // as a rejoin does
		mgl.beginChain()
		w.silence(false, "GWA", "SRK")
		mgl.waitTrouble(health.KeeperNewer)

		w.must(mgl.GoOn(t.Context(), head))
		before := mgl.offer.Load().N
		mgl.write("owner", "sesudah izin")
		w.until("another batch", func() bool { return mgl.offer.Load().N > before })
		if back, _, err := w.burn(); err != nil || noteOf(back, "owner") != "baru" || behindOf(back).IsOpen() {
			t.Fatalf("the backup peers have not kept their copy: %v", err)
		}

		w.silence(true, "GWA", "SRK")
		mgl = mgl.start()
		mgl.waitTrouble(health.KeeperNewer)
		w.must(mgl.GiveUpNewer(t.Context(), head))
		mgl.stop()
		w.silence(false, "GWA", "SRK")
		mgl = mgl.start()
		mgl.waitKept()
		if mgl.IsBehind() {
			t.Error("the head is asked again")
		}
	})
}

func TestALyingPeerStopsNoNode(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		for _, text := range []string{"satu", "dua", "tiga"} {
			mgl.waitKeptAt(text, "GWA", "SRK")
		}
		genuine := mgl.offer.Load().batches[0]
		mgl.beginChain()
		later := genuine
		later.Rank += 9
		later.N += 1000
		altered := slices.Clone(genuine.signed)
		altered[2] ^= 1
		for what, signed := range map[string][]byte{
			"an old link":          genuine.signed,
			"an altered link":      altered,
			"its own signature":    later.sign("MGL", w.of("SRK").folder.ID.PrivateKey()).signed,
			"another balai's link": later.sign("SRK", mgl.folder.ID.PrivateKey()).signed,
		} {
			lie := &holding{Newest: signed, Whole: signed, Keys: []ed25519.PublicKey{w.of("SRK").key}}
			var told atomic.Int64
			mgl.stop()
			w.change(func() {
				w.tamper = func(domain.BalaiCode, request, []byte) ([]byte, error) {
					told.Add(1)
					return encodeMessage(answer{Holding: lie}, nil), nil
				}
			})
			mgl = mgl.start()
			w.until("the lies", func() bool { return told.Load() > 8 && mgl.offer.Load() != nil })
			w.must(noteIfBehind(t.Context(), mgl.folder, mgl.offer.Load().chain, map[domain.BalaiCode]*holding{"SRK": lie}))
			if mgl.IsBehind() {
				t.Fatalf("%s counts as evidence", what)
			}
		}
	})
}
