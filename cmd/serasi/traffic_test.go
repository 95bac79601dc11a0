package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

// traffic is one handoff after the other from one balai to another, whatever
// happens to their nodes meanwhile. Sender and receiver only ever repeat
// what was not answered, as people and programs do.
type traffic struct {
	work     string
	from, to string // folders of the nodes
	enough   context.CancelFunc
	sent     chan error // holds why the sender ended
	received chan error
	offered  []client.Handoff    // of the sender until it ended
	offers   chan client.Handoff // on their way to the receiver
}

type trafficKey struct{}

// pace is how long nobody asks again.
const pace = 200 * time.Millisecond

// keepTraffic is traffic FROM TO, which begins it, or traffic, which ends it
// when all that was offered has arrived, each once.
func keepTraffic(ts *testscript.TestScript, _ bool, args []string) {
	t := ts.Value(trafficKey{}).(*traffic)
	if len(args) == 2 {
		t.begin(ts, args[0], args[1])
		return
	}
	t.enough()
	ts.Check(<-t.sent)
	ts.Check(<-t.received)
	ts.Check(t.check())
	ts.Logf("%d cases were offered and received", len(t.offered))
}

func (t *traffic) begin(ts *testscript.TestScript, from, to string) {
	*t = traffic{work: ts.MkAbs("."), from: from, to: to, sent: make(chan error, 1), received: make(chan error, 1), offers: make(chan client.Handoff, 10_000)}
	ctx, cancel := context.WithTimeout(context.Background(), 15*time.Minute) // a busy machine takes long
	ts.Defer(cancel)
	enough, stop := context.WithCancel(ctx)
	t.enough = stop
	all := make(chan int, 1) // how many were offered, when that is known
	go func() {
		err := t.send(ctx, enough)
		all <- len(t.offered)
		t.sent <- err
	}()
	go func() { t.received <- t.receive(ctx, all) }()
}

// as is somebody at a node, by the token that sign-in left.
func (t *traffic) as(dir, who string) (*client.Client, error) {
	a := newApp(nil, strings.NewReader(""), io.Discard, io.Discard)
	a.Dir, a.TokenFile = filepath.Join(t.work, dir), filepath.Join(t.work, dir+"."+who)
	return a.UserClient()
}

// insist posts until there is an answer, under one key: it is done once.
func (t *traffic) insist(ctx context.Context, dir, who string, write func(*client.Client) error) error {
	key := rand.Text()
	for {
		c, err := t.as(dir, who)
		if err == nil {
			err = write(c.WithKey(key))
		}
		var no *client.Problem
		if err == nil || errors.As(err, &no) && no.Status < http.StatusInternalServerError {
			return err
		}
		if poll.Pause(ctx, pace) != nil {
			return fmt.Errorf("%s at %s: %w", who, dir, err)
		}
	}
}

func (t *traffic) send(ctx, enough context.Context) error {
	for n := 1; enough.Err() == nil; n++ {
		var o client.Opened
		err := t.insist(ctx, t.from, "worker", func(c *client.Client) (err error) {
			o, err = c.OpenCase(ctx, client.IntakeInput{
				Urgency: "24h", Basis: "vital interest", Claims: []client.ClaimInput{{Kind: "name", Value: fmt.Sprintf("Penumpang %d", n), Standing: "stated"}},
			})
			return err
		})
		if err != nil {
			return err
		}
		var h client.Handoff
		err = t.insist(ctx, t.from, "head", func(c *client.Client) (err error) {
			h, err = c.OfferTransfer(ctx, o.Case.ID, client.Terms{
				To:       strings.ToUpper(t.to),
				Reason:   "kursi",
				Wanted:   "asrama",
				Basis:    "vital interest",
				BasisWhy: "harus pindah",
			})
			return err
		})
		if err != nil {
			return err
		}
		t.offered = append(t.offered, h)
		t.offers <- h
		_ = poll.Pause(enough, pace)
	}
	return nil
}

// receive takes what the sender offers, until as many arrived as were sent.
func (t *traffic) receive(ctx context.Context, all <-chan int) error {
	record := client.Said{Form: map[string]string{"time": "13.40", "place": "Magelang", "handedBy": "peksos", "receivedBy": "perawat", "condition": "baik", "belongings": "tas"}}
	sent, arrived, last := -1, 0, error(nil)
	var open []client.Handoff
	for {
		select {
		case sent = <-all:
		case h := <-t.offers:
			open = append(open, h)
			continue
		default:
		}
		left := open[:0]
		for _, h := range open {
			done, err := t.take(ctx, h, record)
			if err != nil {
				last = err
			}
			if done {
				arrived++
			} else {
				left = append(left, h)
			}
		}
		open = left
		if sent >= 0 && arrived >= sent {
			return nil
		}
		if poll.Pause(ctx, pace) != nil {
			return fmt.Errorf("%d of %d arrived: %w", arrived, sent, last)
		}
	}
}

// take does the next thing that the receiver can do about h, and reports whether
// it has been received.
func (t *traffic) take(ctx context.Context, h client.Handoff, record client.Said) (bool, error) {
	c, err := t.as(t.to, "head")
	if err != nil {
		return false, err
	}
	act := func(step string, said client.Said) error {
		return t.insist(ctx, t.to, "head", func(c *client.Client) error {
			_, err := c.ActOnHandoff(ctx, h.ID, step, said)
			return err
		})
	}
	now, err := c.GetHandoff(ctx, h.ID)
	if err != nil || now.Pending != "" {
		return false, err
	}
	switch {
	case now.Stage == "received":
		return true, nil
	case slices.Contains(now.Actions, "accept"):
		return false, act("accept", client.Said{})
	case slices.Contains(now.Actions, "receive") && now.Packet == "here":
		return false, act("receive", record)
	}
	return false, nil
}

// check looks whether each case has moved, and once.
func (t *traffic) check() error {
	c, err := t.as(t.from, "head")
	if err != nil {
		return err
	}
	if len(t.offered) < 3 {
		return fmt.Errorf("only %d cases were offered: this shows nothing", len(t.offered))
	}
	for _, h := range t.offered {
		now, err := c.Custody(context.Background(), h.Case, client.CustodyQuery{Consistency: "strong"})
		if err != nil {
			return err
		}
		if now.Owner != strings.ToUpper(t.to) || now.Epoch != 2 {
			return fmt.Errorf("a case is at %s, and changed hands %d times", now.Owner, now.Epoch-1)
		}
	}
	return nil
}
