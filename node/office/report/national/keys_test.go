package national_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/report/national"
	"serasi/replication/ledger"
)

var forged = national.Figures{"open": {N: 900}, "in": {}, "out": {}, "close": {N: 900}}

// rotate gives b a new key a day later, and returns the former one.
func (b *balai) rotate() (former ed25519.PrivateKey) {
	b.w.passed += 24 * time.Hour
	former = b.key
	seed := sha256.Sum256(former)
	b.key = ed25519.NewKeyFromSeed(seed[:])
	last := &b.periods[len(b.periods)-1]
	last.Until, last.Ended = last.From+10, ledger.At(b.w.now())
	b.periods = append(b.periods, ledger.KeyPeriod{Key: b.key.Public().(ed25519.PublicKey), From: last.Until, Began: last.Ended})
	b.start(b.store)
	return former
}

// voidFirstKey is the officers' decision.
func (b *balai) voidFirstKey(since time.Time) {
	b.periods[0].VoidFrom, b.periods[0].VoidSince = 5, ledger.At(since)
}

// allShow compares how many people each node counts for B01, and what its file of the month proves.
func (w *world) allShow(people int) {
	w.Helper()
	w.settle()
	for _, b := range w.members {
		file, err := b.Proof(w.Context(), ministry, month)
		w.must(err)
		v, err := national.Verify(file.Content)
		w.must(err)
		v, err = v.WithKeys("f0", b.Keys)
		w.must(err)
		line := b.line("B01")
		if line.Figures[national.Closing].N != people || v.Total[national.Closing].N != people || v.Fingerprint != b.country().Fingerprint {
			w.Fatalf("%s shows %+v, and its file %v; want %d", b.code, line, v.Total, people)
		}
	}
}

func TestAFormerKeyOutranksNoMonth(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	b, other := w.members[0], w.members[1]
	b.admit(some(30, "anak")...)
	b.sign(month)
	w.allShow(30)
	before := other.line("B01")
	stolen := b.rotate()
	st := b.statement(forged) // dated when the key was still valid
	for st.Revision = 2; st.Revision <= 50; st.Revision++ {
		w.must(other.Plant(t.Context(), st, stolen))
	}
	w.allShow(30)
	b.rotate()
	w.allShow(30)
	if got := other.line("B01"); !reflect.DeepEqual(got, before) {
		t.Errorf("signed again, it tells %+v", got)
	}
	b.start(b.store)
	w.settle()
	if n := b.store.Count(table.NationalMonths); n != 52 {
		t.Errorf("%d statements, want one for each key and the false ones", n)
	}
	b.admit(some(1, "anak")...)
	b.correct()
	w.allShow(31)
}

func TestAFormerKeyCannotFillOrPreemptAMonth(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	b, other := w.members[0], w.members[1]
	w.passed = -40 * 24 * time.Hour // before the month ends
	stolen := b.rotate()
	st := b.statement(forged)
	st.At = w.now().Add(-time.Hour)
	w.passed = 0
	for i := range 500 {
		st.Name = fmt.Sprint("Sentra ", i)
		w.must(other.Plant(t.Context(), st, stolen))
	}
	w.allShow(0)
	b.admit(some(30, "anak")...)
	b.sign(month)
	w.allShow(30)
}

func TestVoidedMonthsLeaveTheSums(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	b := w.members[0]
	b.admit(some(30, "anak")...)
	b.sign(month)
	w.passed = time.Hour
	theft := w.now()
	b.admit(some(20, "anak")...)
	b.correct()
	b.rotate() // restored with the thief's changes, it signs them again
	w.allShow(50)
	file, err := b.Proof(t.Context(), ministry, month)
	w.must(err)

	b.voidFirstKey(theft)
	w.allShow(30)
	v, _ := national.Verify(file.Content)
	if _, err := v.WithKeys("f0", b.Keys); !errors.Is(err, domain.Invalid) {
		t.Errorf("a file with the void report: %v", err)
	}
	b.voidFirstKey(today)
	b.start(b.store)
	w.allShow(0)
	b.correct()
	w.allShow(50)
}

func TestAMonthIsChargedToItsSigner(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, 0)
	signer, relay, reader := w.members[0], w.members[1], w.members[2]
	reader.away = true
	signer.sign(month)
	w.settle()
	signer.away, reader.away = true, false
	reader.budget.Charge(signer.code, peer.Cost{Rows: peer.MaxRows})
	w.settle()
	if n := reader.store.Count(table.NationalMonths); n != 0 {
		t.Errorf("%d statements beyond the budget", n)
	}
	w.passed = time.Hour
	w.settle()
	w.settle()
	if reader.line("B01").State != national.Signed || reader.budget.Of(relay.code).Rows != 0 {
		t.Errorf("%+v; the relay has paid %+v", reader.line("B01"), reader.budget.Of(relay.code))
	}
}

func TestAReportFromBeforeAMoveDoesNotOutrankALaterOne(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1, 0)
	b := w.members[0]
	b.admit(some(30, "anak")...)
	b.sign(month)
	w.allShow(30)
	earlier := b.statement(forged)
	earlier.Federation = "f1"
	unknownHere := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	want := b.line("B01").Figures
	w.must(b.Plant(t.Context(), earlier, unknownHere))
	if got := b.line("B01").Figures; !reflect.DeepEqual(got, want) {
		t.Errorf("it shows %v, want %v", got, want)
	}
}
