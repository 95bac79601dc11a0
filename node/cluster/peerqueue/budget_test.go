package peerqueue_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

// A flooded is SRK, which also takes revocations: each is urgent until it is known.
type flooded struct {
	*pair
	sent    int
	revoked map[string]bool
}

func (f *flooded) restart() {
	f.srk = f.open("SRK", &f.stored)
	peerqueue.Handle(f.srk.Join("revocations", nil), "revocation", peerqueue.Handler[string]{
		Receive: func(_ domain.Tx, _ domain.BalaiCode, what string) error {
			f.revoked[what] = true
			return nil
		},
		Urgent: func(_ domain.Tx, _ domain.BalaiCode, what string) bool { return !f.revoked[what] },
	})
}

func (f *flooded) from(member domain.BalaiCode, kind, body string) error {
	f.sent++
	f.heard = nil
	f.stored.Drop(func(k domaintest.Key) bool { return k.Table == table.CourierReceipts }) // keeps the test quick
	return f.srk.Hear(f.Context(), member, fmt.Appendf(nil, `{"courier":"%032x","kind":%q,"body":%q}`, f.sent, kind, body))
}

// junk is by turns a message of each kind, and records that this node fetches, such as monthly reports.
func (f *flooded) junk(n int) error {
	if n%10 > 0 {
		return f.srk.Budget().Spend("MGL", peer.Cost{Rows: 1})
	}
	return f.from("MGL", []string{"list", "order", "revocation"}[n%3], "junk")
}

func TestAMonthOfJunkIsBoundedAndRealWorkGoesOn(t *testing.T) {
	f := &flooded{pair: newPair(t), revoked: map[string]bool{}}
	const days = 30
	const bound = peer.MaxRows + days*peer.RowsPerDay
	taken := 0
	for day := range days {
		f.restart() // which gives no new budget
		for taken <= bound && f.junk(taken) == nil {
			taken++
		}
		if used := f.srk.Budget().Of("MGL"); used.Rows != peer.MaxRows || !used.Refused.Equal(f.now) {
			t.Fatalf("on day %d the administrator sees %+v", day, used)
		}
		consent := fmt.Sprint("consent ", day)
		f.must(f.from("GWA", "order", "a wheelchair"))
		f.must(f.from("MGL", "revocation", consent))
		if err := f.from("MGL", "revocation", consent); !f.revoked[consent] || !errors.Is(err, domain.TooMany) {
			t.Fatalf("revoked: %v; the same again: %v", f.revoked[consent], err)
		}
		f.now = f.now.AddDate(0, 0, 1)
	}
	if taken > bound {
		t.Errorf("%d messages were stored", taken)
	}
	f.must(f.from("MGL", "order", "after the flood"))
}

func TestCallsAndMessagesShareTheBytesOfOneBudget(t *testing.T) {
	f := &flooded{pair: newPair(t)}
	f.srk.Budget().Charge("MGL", peer.Cost{Bytes: peer.MaxBytes - 150})
	body := strings.Repeat("x", 100)
	f.must(f.from("MGL", "list", body))
	f.now = f.now.AddDate(-1, 0, 0) // a clock that is set back neither gives nor withholds
	if err := f.from("MGL", "list", body); !errors.Is(err, domain.TooMany) {
		t.Errorf("beyond the budget: %v", err)
	}
	f.now = f.now.Add(time.Hour)
	f.must(f.from("MGL", "list", body))
}

func TestARecordThatIsPassedOnIsChargedToItsOrigin(t *testing.T) {
	f := &flooded{pair: newPair(t)}
	peerqueue.Handle(f.srk.Join("records", nil), "record", peerqueue.Handler[domain.BalaiCode]{
		Receive: func(_ domain.Tx, _, _ domain.BalaiCode) error { return nil },
		Origin:  func(_ domain.Tx, _, signer domain.BalaiCode) domain.BalaiCode { return signer },
	})
	f.must(f.from("MGL", "record", "GWA"))
	if relay, origin := f.srk.Budget().Of("MGL"), f.srk.Budget().Of("GWA"); relay.Rows != 0 || origin.Rows != 1 {
		t.Errorf("the relay has used %+v, and the origin %+v", relay, origin)
	}
}
