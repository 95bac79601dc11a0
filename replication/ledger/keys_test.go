package ledger_test

import (
	"crypto/ed25519"
	"slices"
	"testing"
	"time"

	"serasi/replication/ledger"
)

func (w *world) void(about ledger.NodeID, from uint64, by ...ed25519.PrivateKey) ledger.Signed {
	w.t.Helper()
	named, _ := w.state.Event(from)
	body := &ledger.VoidBody{From: from, Since: named.Time}
	body.Approvals = w.approvals(ledger.Void, ledger.MemberSubject(about), body, by...)
	return w.sign("BTR", ledger.Command{Act: ledger.Void, Subject: ledger.MemberSubject(about), Body: body})
}

// theft is the event of voided from which SRK's keys do not count.
const theft = 4

// voided is a ledger in which a thief has rotated SRK's key, and SRK is back with a third.
func voided(t tb) *world {
	w := found(t, "BTR", "MGL", "SRK")
	w.switchTo(4)
	for range 3 {
		w.pass(day)
	}
	w.must(w.rotateSign("SRK", 2), nil)
	w.must(w.verdict("BTR", ledger.Revoke, "SRK", w.officers[:2]...), nil)
	w.join("BTR", "SRK", 3)
	w.must(w.void("SRK", theft, w.officers[:2]...), nil)
	return w
}

func (w *world) keysInAnExcerpt(code ledger.NodeID) ledger.Keys {
	w.t.Helper()
	v, _, err := ledger.ReplayExcerpt(w.excerpt(0))
	if err != nil {
		w.t.Fatal(err)
	}
	return v.Keys(code)
}

func TestEachKeyCountsInItsOwnPeriodAfterAnyNumberOfRotations(t *testing.T) {
	w := found(t, "BTR", "MGL", "SRK")
	var events []uint64
	var times []time.Time
	const last = 21
	for generation := byte(1); generation < last; generation++ {
		w.pass(day)
		events, times = append(events, w.head()), append(times, w.now.Time())
		w.must(w.rotate("SRK", ledger.ForSealing, sealKey("SRK", 100+generation)), nil)
		w.must(w.rotateSign("MGL", generation+1), nil)
		if generation == 2 {
			w.must(w.verdict("BTR", ledger.Revoke, "SRK", w.officers[:2]...), nil)
			w.join("BTR", "SRK", generation+1)
		} else {
			w.must(w.rotateSign("SRK", generation+1), nil)
		}
	}
	keys, inFile := w.state.Keys("SRK"), w.keysInAnExcerpt("SRK")
	if len(keys.All()) != last || !keys.MaySign(public(signKey("SRK", last))) {
		t.Fatalf("%d keys, or the newest may not sign", len(keys.All()))
	}
	for i := range events {
		key, found := keys.Signer([]byte("text"), ed25519.Sign(signKey("SRK", byte(i+1)), []byte("text")))
		if !found || keys.Generation(key) != i+1 || keys.MaySign(key) {
			t.Fatalf("key %d is of generation %d, or may still sign", i+1, keys.Generation(key))
		}
		for j, event := range events {
			if keys.ValidAt(key, event) != (i == j) || inFile.ValidAtTime(key, times[j]) != (j <= i) {
				t.Errorf("key %d is judged wrongly in the period of key %d", i+1, j+1)
			}
		}
		if p := keys.Periods[i]; !keys.ValidAt(key, p.From) || keys.ValidAt(key, p.Until) {
			t.Errorf("key %d is judged wrongly at the ends of its period", i+1)
		}
	}
	if revoked, _ := w.state.Event(keys.Periods[1].Until); revoked.Act != ledger.Revoke {
		t.Errorf("the revoked key ends with %v", revoked.Act)
	}
	if other := public(signKey("MGL", 1)); keys.ValidAt(other, 1) || keys.ValidAtTime(other, times[0]) {
		t.Error("another member's key counts")
	}
}

func TestOnlyAMemberInGoodStandingMaySign(t *testing.T) {
	w := found(t, "BTR", "MGL", "SRK")
	maySign := func(when string, want bool) {
		t.Helper()
		if w.state.Keys("SRK").MaySign(public(w.keys["SRK"])) != want || (w.member("SRK").CurrentKey() != nil) != want {
			t.Errorf("%s: want %v", when, want)
		}
	}
	w.must(w.verdict("BTR", ledger.Suspend, "SRK", w.officers...), nil)
	maySign("suspended", false)
	w.pass(ledger.SuspendedFor)
	maySign("resumed", true)
	w.must(w.verdict("BTR", ledger.Revoke, "SRK", w.officers...), nil)
	maySign("revoked", false)
	if w.state.Keys("GWA").MaySign(nil) {
		t.Error("nobody may sign with no key")
	}
}

func TestOfficersVoidRetiredKeysFromANamedEvent(t *testing.T) {
	w := voided(t)
	stolen, thiefs, fresh := public(signKey("SRK", 1)), public(signKey("SRK", 2)), public(signKey("SRK", 3))
	afterwards := w.head()
	w.must(w.rotateSign("SRK", 4), nil)
	keys := w.state.Keys("SRK")
	if !keys.ValidAt(stolen, theft-1) || keys.ValidAt(stolen, theft) || !keys.ValidAt(fresh, afterwards) {
		t.Errorf("by event: %+v", keys)
	}
	named, _ := w.state.Event(theft)
	then, before := named.Time.Time(), (named.Time - 1).Time()
	for _, keys := range []ledger.Keys{keys, w.keysInAnExcerpt("SRK")} {
		if !keys.ValidAtTime(stolen, before) || keys.ValidAtTime(stolen, then) || keys.ValidAtTime(thiefs, before) {
			t.Errorf("by time: %+v", keys)
		}
	}

	w.must(w.void("SRK", afterwards, w.officers...), nil)
	if keys := w.state.Keys("SRK"); keys.ValidAt(stolen, theft) || keys.ValidAt(fresh, afterwards) {
		t.Errorf("after a second theft: %+v", keys)
	}
	w.must(w.void("SRK", theft+1, w.officers...), nil)
	if keys := w.state.Keys("SRK"); !keys.ValidAt(stolen, theft) || !keys.ValidAt(keys.Current(), w.head()) {
		t.Errorf("after a correction: %+v", keys)
	}
	w.consistent()
}

func TestWhatTheLedgerRefusesToVoid(t *testing.T) {
	w := found(t, "BTR", "MGL", "SRK")
	w.switchTo(3)
	w.must(w.verdict("BTR", ledger.Revoke, "SRK", w.officers...), nil)
	w.refused(w.void("SRK", 1, w.officers...), nil, ledger.NotInForce)
	w.switchTo(4)
	w.refused(w.void("SRK", 1, w.officers[0]), nil, ledger.TooFewOfficers)
	w.refused(w.void("SRK", 0, w.officers...), nil, ledger.BadTerms)
	w.refused(w.void("MGL", 1, w.officers...), nil, ledger.NotNow)
	w.refused(w.void("GWA", 1, w.officers...), nil, ledger.NoSuch)

	good := w.void("SRK", 2, w.officers...)
	reuse := func(change func(*ledger.VoidBody)) {
		t.Helper()
		c, _ := ledger.DecodeCommand(good.Bytes)
		change(c.Body.(*ledger.VoidBody))
		w.refused(w.sign("BTR", ledger.Command{Act: c.Act, Subject: c.Subject, Body: c.Body}), nil, ledger.TooFewOfficers)
	}
	reuse(func(b *ledger.VoidBody) { b.From-- })
	reuse(func(b *ledger.VoidBody) { b.Since-- })
	w.must(good, nil)
	reuse(func(*ledger.VoidBody) {})
}

func TestSittingsAreThoseThatMotionsName(t *testing.T) {
	w := found(t, "BTR", "MGL", "SRK")
	want := []ledger.Sitting{{Head: w.setBackMotion().Council, K: 2}}
	w.must(w.council(1, 5, w.officers, w.officers...), nil)
	want = append(want, ledger.Sitting{Head: w.setBackMotion().Council, K: 1, Began: w.now})
	w.leap(400 * day)
	w.switchTo(3)
	w.must(w.setBack("BTR", w.officers...), nil)
	want = append(want, ledger.Sitting{Head: w.setBackMotion().Council, K: 1, Began: w.now, BySwitch: true})
	if got := w.state.Sittings(); !slices.Equal(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
}
