package peerqueue_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
)

// A pair is MGL, which sends, and SRK, which receives.
type pair struct {
	testing.TB
	mgl, srk     *peerqueue.Courier
	post         *peerqueue.Post // of MGL
	sent, stored domaintest.Store
	now          time.Time
	line         func(ctx context.Context, to domain.BalaiCode, text []byte) error
	heard, ended []string
	support      peer.Support // of SRK
}

func newPair(t testing.TB) *pair {
	p := &pair{TB: t, now: time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)}
	p.line = p.hear
	p.mgl, p.srk = p.open("MGL", &p.sent), p.open("SRK", &p.stored)
	return p
}

func (p *pair) open(self domain.BalaiCode, store domain.Store) *peerqueue.Courier {
	ids, began := 0, p.now
	c, err := peerqueue.New(peerqueue.Config{
		Self:     self,
		Store:    store,
		Members:  func() []domain.BalaiCode { return []domain.BalaiCode{"GWA", "MGL", "SRK"} },
		Send:     func(ctx context.Context, to domain.BalaiCode, text []byte) error { return p.line(ctx, to, text) },
		NewID:    func() string { ids++; return fmt.Sprintf("%032x", ids) },
		Clock:    func() time.Time { return p.now },
		Releases: func(domain.BalaiCode) peer.Support { return p.support },
		Running:  func() time.Duration { return p.now.Sub(began) },
	})
	p.must(err)
	post := c.Join("things", struct{ peerqueue.Feature }{})
	if self == "MGL" {
		p.post = post
	}
	for _, kind := range []peerqueue.Kind{"order", "list", peerqueue.Kind("only " + self)} {
		peerqueue.Handle(post, kind, peerqueue.Handler[string]{
			Receive: func(_ domain.Tx, from domain.BalaiCode, body string) error {
				if kind := domain.ErrorKind(body); kind.HTTPStatus() != 0 {
					return kind.Because("no")
				}
				p.heard = append(p.heard, string(from)+":"+body)
				return nil
			},
			Done: func(_ domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
				p.ended = append(p.ended, m.Ref+":"+string(outcome))
				return nil
			},
		})
	}
	return c
}

func (p *pair) hear(ctx context.Context, _ domain.BalaiCode, text []byte) error {
	return p.srk.Hear(ctx, "MGL", text)
}

func (p *pair) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

func (p *pair) send(to domain.BalaiCode, kind peerqueue.Kind, bodies ...string) error {
	return p.sent.Update(p.Context(), func(tx domain.Tx) (err error) {
		for _, body := range bodies {
			err = errors.Join(err, p.post.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{To: to, Kind: kind, About: string(kind), Owner: body, Ref: body, Body: body}))
		}
		return err
	})
}

func (p *pair) deliver(heard, ended string) {
	p.Helper()
	p.heard, p.ended = nil, nil
	p.must(p.mgl.Deliver(p.Context()))
	if strings.Join(p.heard, " ") != heard || strings.Join(p.ended, " ") != ended {
		p.Fatalf("heard %q and ended %q, want %q and %q", p.heard, p.ended, heard, ended)
	}
}

func TestMessagesArriveOnceAndInOrderThroughLostAnswersAndARestart(t *testing.T) {
	p := newPair(t)
	p.must(p.send("SRK", "order", "a", "b"))
	p.line = func(ctx context.Context, to domain.BalaiCode, text []byte) error {
		return errors.Join(p.hear(ctx, to, text), context.DeadlineExceeded)
	}
	p.deliver("MGL:a", "")
	p.must(p.srk.Sweep(t.Context()))
	p.mgl, p.srk, p.line = p.open("MGL", &p.sent), p.open("SRK", &p.stored), p.hear
	p.deliver("MGL:b", "a:delivered b:delivered")
	p.now = p.now.AddDate(0, 0, 91)
	p.must(p.srk.Sweep(t.Context()))
	if left := p.sent.Count(table.CourierQueue) + p.sent.Count(table.CourierBodies) + p.stored.Count(table.CourierReceipts); left != 0 {
		t.Errorf("%d rows are left", left)
	}
}

func TestTheSenderLearnsWhyAMessageDidNotArrive(t *testing.T) {
	p := newPair(t)
	p.must(p.send("SRK", "order", "invalid", "unavailable", "behind"))
	p.must(p.send("SRK", "only MGL", "new"))
	p.must(p.send("SRK", "list", "erased", "other"))
	p.sent.Drop(func(k domaintest.Key) bool { return k.Owner == "erased" })
	p.deliver("MGL:other", "invalid:refused new:unsupported erased:erased other:delivered")
	p.now = p.now.AddDate(0, 0, 31)
	p.deliver("", "unavailable:expired behind:expired")
}

func TestTheOldestMessageTellsHowLongABalaiIsWaitedFor(t *testing.T) {
	p := newPair(t)
	for _, body := range []string{"unavailable", "behind"} {
		p.must(p.send("SRK", "order", body))
		p.now = p.now.Add(time.Hour)
	}
	p.must(p.send("GWA", "list", "a"))
	p.deliver("MGL:a", "a:delivered")
	if got, err := p.mgl.Waiting(); err != nil || len(got) != 1 || got["SRK"] != 2*time.Hour {
		t.Errorf("waiting: %v, %v", got, err)
	}
}

func TestSendIsBounded(t *testing.T) {
	p := newPair(t)
	for name, err := range map[string]error{
		"to itself":     p.send("MGL", "order", "a"),
		"to a stranger": p.send("XYZ", "order", "a"),
		"too large":     p.send("SRK", "order", "a", strings.Repeat("x", peerqueue.MaxBody)),
	} {
		if !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := p.send("SRK", "order", make([]string, 1001)...); !errors.Is(err, domain.TooMany) {
		t.Errorf("a full queue: %v", err)
	}
	p.deliver("", "") // nothing of a failed transaction leaves
}

func TestWhatIsVitalIsQueuedHoweverMuchWaits(t *testing.T) {
	p := newPair(t)
	p.must(p.send("SRK", "order", make([]string, 1000)...))
	if err := p.send("SRK", "order", "a"); !errors.Is(err, domain.TooMany) {
		t.Fatalf("a full queue: %v", err)
	}
	p.must(p.sent.Update(t.Context(), func(tx domain.Tx) error {
		return p.post.Send(tx, disclosure.NothingOfAPerson(), peerqueue.Message{To: "SRK", Kind: "order", About: "end", Body: "end", Vital: true})
	}))
	if n := p.sent.Count(table.CourierQueue); n != 1001 {
		t.Errorf("%d messages wait", n)
	}
}

func TestOneBalaiCannotFillTheDisk(t *testing.T) {
	p := newPair(t)
	var err error
	for i := 0; err == nil && i <= peer.MaxRows; i++ {
		p.stored.Drop(func(k domaintest.Key) bool { return k.Table == table.CourierReceipts }) // keeps the test quick
		err = p.hear(t.Context(), "SRK", fmt.Appendf(nil, `{"courier":"%032x","kind":"list","body":"a"}`, i))
	}
	if !errors.Is(err, domain.TooMany) {
		t.Fatal(err)
	}
	p.now = p.now.AddDate(0, 0, 1)
	p.must(p.send("SRK", "order", "a"))
	p.deliver("MGL:a", "a:delivered")
}

func TestABalaiThatHangsDelaysNoOther(t *testing.T) {
	p := newPair(t)
	called := make(chan domain.BalaiCode, 10)
	p.line = func(ctx context.Context, to domain.BalaiCode, _ []byte) error {
		called <- to
		<-t.Context().Done()
		return ctx.Err()
	}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { p.mgl.Run(t.Context()) })
	for _, to := range []domain.BalaiCode{"GWA", "SRK"} {
		p.must(p.send(to, "order", "a"))
		if got := <-called; got != to {
			t.Fatalf("called %s, want %s", got, to)
		}
	}
}

func FuzzHear(f *testing.F) {
	f.Add([]byte(`{"courier":"00000000000000000000000000000001","kind":"order","body":"a"}`))
	f.Add([]byte(`{"courier":"../x","kind":"order","body":7}`))
	f.Add([]byte(`{"id":"00000000000000000000000000000001","question":{}}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		p := newPair(t)
		err := p.srk.Hear(t.Context(), "MGL", text)
		if stored := len(p.stored.Rows()) > 0; stored != (err == nil) {
			t.Errorf("error %v, stored %v", err, stored)
		}
	})
}

func TestAMessageOfACaseIsKeptUntilTheUpgradeAndOthersGo(t *testing.T) {
	p := newPair(t)
	id := strings.Repeat("c", 32)
	c := domain.Case{ID: domain.CaseID(id), State: domain.Open}
	p.must(p.sent.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, id, id, c) }))
	p.must(p.send("SRK", "order", id, "behind"))
	p.must(p.send("SRK", "list", "erasure"))
	p.support = peer.NeverHeard
	p.deliver("MGL:erasure", "erasure:delivered")
	p.support = peer.NeedsUpgrade
	for range 9 {
		p.now = p.now.AddDate(0, 0, 10)
		p.deliver("", "")
	}
	p.support = peer.Supported
	p.deliver("MGL:"+id+" MGL:behind", id+":delivered behind:delivered")
}
