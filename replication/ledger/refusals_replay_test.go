package ledger_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"strings"
	"testing"

	"serasi/replication/ledger"
)

func TestAnAlteredExcerptIsRefused(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	w.must(w.offer(1, "MGL", "SRK", 7))
	w.must(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	offer := w.excerpt(7).Events[1]
	for name, tt := range map[string]struct {
		change func(last *ledger.ExcerptEvent)
		want   ledger.Reason
	}{
		"a number twice":  {func(e *ledger.ExcerptEvent) { e.N = offer.N }, ledger.Malformed},
		"a negative time": {func(e *ledger.ExcerptEvent) { e.Time = -1 }, ledger.Malformed},
		"an endless time": {func(e *ledger.ExcerptEvent) { e.Time = ledger.MaxStamp + 1 }, ledger.Malformed},
		"no command":      {func(e *ledger.ExcerptEvent) { e.Signed.Bytes = []byte("x") }, ledger.Malformed},
		"a command twice": {func(e *ledger.ExcerptEvent) { e.Signed, e.Time = offer.Signed, offer.Time }, ledger.NotNow},
		"an earlier time": {func(e *ledger.ExcerptEvent) { e.Time = offer.Time - 1 }, ledger.NotNow},
	} {
		x := w.excerpt(7)
		tt.change(&x.Events[2])
		_, events, err := ledger.ReplayExcerpt(x)
		if broken, _ := errors.AsType[ledger.BrokenExcerpt](err); broken.Why != tt.want || events != nil {
			t.Errorf("%s: %v, want %v", name, err, tt.want)
		}
	}
}

func TestAReplayStopsAtANewerVersion(t *testing.T) {
	w := found(t, "MGL")
	w.switchTo(ledger.Version + 1)
	x := w.excerpt(7)
	x.Events = append(x.Events, x.Events[1])
	if _, _, err := ledger.ReplayExcerpt(x); !errors.Is(err, ledger.ErrNewer) {
		t.Errorf("an excerpt: %v", err)
	}
	snapshot := apart(t, w.snapshot())
	snapshot.events = append(snapshot.events, snapshot.events[1])
	if _, err := restore(ledger.Replay{}, snapshot.together()); !errors.Is(err, ledger.ErrNewer) {
		t.Errorf("a snapshot: %v", err)
	}
}

// Most damage would also be noticed by a later check. The log must name the first.
func TestARefusedSnapshotSaysWhatIsWrong(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	w.must(w.offer(1, "MGL", "SRK", 7))
	whole := w.snapshot()
	altered := func(change func(*pages)) []byte {
		p := apart(t, whole)
		change(&p)
		return p.together()
	}
	offeredAt := func(at ledger.Time) []byte {
		return altered(func(p *pages) {
			afterSignature := 4 + binary.BigEndian.Uint32(p.events[1]) + ed25519.SignatureSize
			binary.BigEndian.PutUint64(p.events[1][afterSignature:], uint64(at))
		})
	}
	otherHead := bytes.Clone(whole)
	otherHead[headerSize-1]++
	for _, tt := range []struct {
		file []byte
		want string
	}{
		{whole[:headerSize-1], "not a true history"},
		{altered(func(p *pages) { p.header[0]++ }), "not a true history"},
		{altered(func(p *pages) { p.events = p.events[:1] }), "older than what is known here"},
		{whole[:headerSize+2], "cut short"},
		{whole[:headerSize+10], "cut short"},
		{altered(func(p *pages) { p.events[1] = make([]byte, 2*ledger.MaxCommand) }), "oversized record"},
		{altered(func(p *pages) { p.events[1] = []byte("x") }), "event 2 is malformed"},
		{offeredAt(begin - 1), "time runs backwards at event 2"},
		{offeredAt(ledger.MaxStamp + 1), "time runs backwards at event 2"},
		{altered(func(p *pages) { p.events[1][len(p.events[1])-1]++ }), "event 2 does not follow"},
		{otherHead, "head differs"},
		{altered(func(p *pages) { p.payloads[0][0]++ }), "a live payload is missing"},
		{altered(func(p *pages) { p.payloads = append(p.payloads, p.payloads[0]) }), "stray payload"},
		{whole[:len(whole)-sha256.Size-1], "stray payload"},
	} {
		n, head, _ := w.state.Head()
		_, err := restore(ledger.Replay{Witness: n, WitnessHash: head}, tt.file)
		if !errors.Is(err, ledger.ErrSnapshot) || !strings.HasSuffix(err.Error(), tt.want) {
			t.Errorf("%v, want %q", err, tt.want)
		}
	}
}

func TestAnExcerptHoldsNoEventOfAnotherCase(t *testing.T) {
	w := found(t, "MGL")
	x := w.excerpt(7)
	motion := w.state.MotionFor(ledger.Reassign, ledger.CaseOf(ledger.ID{8}), ledger.Hash{})
	x.Events = append(x.Events, ledger.ExcerptEvent{N: 2, Time: w.now, Signed: w.approve("MGL", motion, w.officers[0])})
	if _, _, err := ledger.ReplayExcerpt(x); !errors.Is(err, ledger.BrokenExcerpt{Event: 2, Why: ledger.BadTerms}) {
		t.Error(err)
	}
}

func TestASnapshotThatLacksAFinalZeroIsRefused(t *testing.T) {
	p := apart(t, found(t, "MGL").snapshot())
	for term := uint64(0); !bytes.HasSuffix(p.together(), []byte{0}); term++ {
		binary.BigEndian.PutUint64(p.header[headerSize-48:], term)
	}
	if _, err := restore(ledger.Replay{}, bytes.TrimSuffix(p.together(), []byte{0})); !errors.Is(err, ledger.ErrSnapshot) {
		t.Error(err)
	}
}
