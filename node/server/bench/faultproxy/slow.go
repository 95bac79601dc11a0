package faultproxy

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"
)

// Quality is what a line is like.
type Quality struct {
	Delay time.Duration // from one end to the other
	Rate  int           // bytes a second, for all connections together; more than 0
}

// Poor is a line that is cut now and then.
type Poor struct {
	Quality
	Whole, Severed time.Duration // how long it is the one and the other, about
}

func (p Poor) String() string {
	return fmt.Sprintf("%v each way, %d kbit/s, cut for %v about every %v", p.Delay, p.Rate/125, p.Severed, p.Whole+p.Severed)
}

// Sever cuts all cables at once, again and again, until ctx ends, and returns how
// often. Then they are whole.
func (p Poor) Sever(ctx context.Context, all ...*Cable) (cuts int) {
	if p.Severed == 0 {
		return 0
	}
	for {
		select {
		case <-ctx.Done():
			return cuts
		case <-time.After(p.Whole/2 + rand.N(p.Whole)):
		}
		cuts++
		for _, c := range all {
			c.Cut(true)
		}
		select {
		case <-ctx.Done():
		case <-time.After(p.Severed):
		}
		for _, c := range all {
			c.Cut(false)
		}
	}
}

// grain is how much of one connection goes before another has its turn, in
// bytes.
const grain = 512

// Slow makes the two cables between two nodes one line of that quality: what
// goes one way shares its rate, whoever has dialled. It counts for connections
// that are made later.
func Slow(q Quality, there, back *Cable) { Share(q, []*Cable{there}, []*Cable{back}) }

// Share makes all cables to one node, and all from it, its one line.
func Share(q Quality, to, from []*Cable) {
	in, out := &wire{q: q}, &wire{q: q}
	for _, c := range to {
		c.lay(in, out)
	}
	for _, c := range from {
		c.lay(out, in)
	}
}

func (c *Cable) lay(up, down *wire) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.up, c.down = up, down
}

// wire is one way of a line.
type wire struct {
	q Quality

	mu   sync.Mutex // guards free
	free time.Time  // when all that was given to the wire has left
}

// leaves takes n bytes and returns when the last of them leaves.
func (w *wire) leaves(n int) time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	if now := time.Now(); w.free.Before(now) {
		w.free = now
	}
	w.free = w.free.Add(time.Duration(n) * time.Second / time.Duration(w.q.Rate))
	return w.free
}

// queued is how much a wire takes ahead, as a router does. Without a queue, each late timer would leave it idle.
const queued = 50 * time.Millisecond

// piece is what is on its way.
type piece struct {
	b   []byte
	due time.Time
}

// carry copies until either side is closed. What is on the way then is lost, as
// it would be.
func (w *wire) carry(to io.WriteCloser, from io.ReadCloser, carried *atomic.Uint64) {
	// The channel must hold all that the line has under way, or it would limit a connection with a long delay.
	underWay := int((w.q.Delay + queued).Seconds() * float64(w.q.Rate) / grain)
	onTheWay := make(chan piece, min(64+2*underWay, 1<<16))
	done := make(chan struct{})
	go func() { // ends when onTheWay is closed, and is waited for below
		defer close(done)
		for p := range onTheWay {
			wait(p.due)
			n, err := to.Write(p.b)
			carried.Add(uint64(n))
			if err != nil {
				_ = from.Close() // nothing more can arrive
			}
		}
	}()
	for {
		b := make([]byte, grain)
		n, err := from.Read(b)
		if n > 0 {
			at := w.leaves(n)
			wait(at.Add(-queued))
			onTheWay <- piece{b[:n], at.Add(w.q.Delay)}
		}
		if err != nil {
			break
		}
	}
	close(onTheWay)
	<-done
}

// wait returns at a moment; what is waited for is soon.
func wait(until time.Time) { <-time.After(time.Until(until)) }
