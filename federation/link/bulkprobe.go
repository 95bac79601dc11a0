package link

import (
	"context"
	"sync"
	"time"
)

const (
	maxOpenProbes   = 16              // to one member; its other calls need the rest of the streams that it allows
	afterProbeFault = 5 * time.Second // without probes to that member, because each could start a dial
)

// SetPeerClock tells the port how to ask a member for its time of day. Bulk data then give way only to a queue on their
// way out. Without it, or without answers, they also give way to a queue on the way back.
func (e *Endpoint) SetPeerClock(ask func(ctx context.Context, member string) (time.Time, error)) {
	e.prober.mu.Lock()
	defer e.prober.mu.Unlock()
	e.prober.ask = ask
}

// A prober sends the probes of all connections of a port, and limits them for each member.
type prober struct {
	mu      sync.Mutex // guards all
	ask     func(ctx context.Context, member string) (time.Time, error)
	members map[string]*probedMember
}

type probedMember struct {
	open   int
	failed time.Time
}

// send calls answered from another goroutine, or never. That goroutine ends with ctx at the latest.
func (r *prober) send(ctx context.Context, member string, answered func(there time.Time)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	m, ask := r.member(member), r.ask
	isBusy := m.open >= maxOpenProbes || time.Since(m.failed) < afterProbeFault
	if ask == nil || isBusy {
		return
	}
	m.open++
	go func() {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		there, err := ask(ctx, member)
		r.end(m, err)
		if err == nil {
			answered(there)
		}
	}()
}

func (r *prober) member(code string) *probedMember {
	if r.members == nil {
		r.members = map[string]*probedMember{}
	}
	if r.members[code] == nil {
		r.members[code] = new(probedMember)
	}
	return r.members[code]
}

func (r *prober) end(m *probedMember, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	m.open--
	if err != nil {
		m.failed = time.Now()
	}
}
