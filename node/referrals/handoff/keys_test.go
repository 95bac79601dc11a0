package handoff_test

import (
	"testing"
	"time"

	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// A restored node may replace and destroy the sealing key of its restore before its
// renewal puts that key in force. It then makes another at once, so that files open.
func TestRenewalWithADestroyedSealingKey(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 31, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		inForce := func() (id ledger.KeyID) {
			w.view(func(v ledger.View) { m, _ := v.Member("SRK"); id = m.SealKey() })
			return id
		}
		w.settled()
		first := inForce()
		seal, err := handoff.NewSealKey(t.Context(), store{srk.disk, &life{}}, srk.now())
		if err != nil {
			t.Fatal(err)
		}
		if err := srk.service.RotateKey(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "a newer key", func() bool { return inForce() != first })
		w.settled()
		if err := srk.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.command("SRK", ledger.Command{
			Act:     ledger.Renew,
			Subject: ledger.MemberSubject("SRK"),
			Body:    &ledger.RenewBody{Raft: ledger.RaftID{'S', 'R', 'K', 2}, TLS: []byte("new cert"), Seal: seal, Addr: "127.0.0.1:7001"},
		})
		wait.For(t, "a key that is here", func() bool { return inForce() != ledger.KeyIDOf(seal) })
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.takes(h)
	})
}

// A newcomer first reads its own invitation in the ledger, where it has no key yet.
func TestANewcomersKeyIsNotOld(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 32, "MGL")
		invited := &ledger.InviteBody{Key: [32]byte(seedKey("invitation")[32:]), Expires: ledger.At(start.Add(time.Hour))}
		w.command("MGL", ledger.Command{Act: ledger.Invite, Subject: ledger.MemberSubject("SRK"), Body: invited})
		srk := &balai{
			world: w, code: "SRK", sign: seedKey("sign SRK"), disk: &memory{rows: map[rowKey][]byte{}},
			drawer: newDrawer(), rows: rows{}, bells: map[int]chan struct{}{},
		}
		srk.catchUp()
		srk.start()
		if s, err := srk.service.Status(); err != nil || s.Head != 2 || s.KeyAge > 0 {
			t.Errorf("at event %d its key is %v old: %v", s.Head, s.KeyAge, err)
		}
	})
}
