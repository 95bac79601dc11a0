package apigateway

import (
	"context"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"serasi/node/domain"
)

// An allowance is how many calls a second somebody may make, and how many at once after a rest.
type allowance struct {
	perSecond rate.Limit
	burst     int
}

var (
	readRate     = allowance{200, 400} // of one program
	writeRate    = allowance{10, 100}
	strangerRate = allowance{10, 100} // of one network without a token that works
)

const (
	programsAtOnce  = 8 // they wait for the disk, since each leaves a line in the trail
	strangersAtOnce = 1
	largeAtOnce     = 4 // bodies above UsualBody that are in memory; one program gets half
	maxBuckets      = 10_000

	// leastTime is above what the longest way through a referral takes.
	leastTime = 25 * time.Millisecond
)

type bucket struct {
	tokens *rate.Limiter
	usedAt time.Time
}

// A limiter counts what each caller has used.
type limiter struct {
	mu      sync.Mutex
	buckets map[string]bucket
	large   map[string]int
}

func (l *limiter) allow(who string, a allowance, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.buckets == nil || len(l.buckets) >= maxBuckets { // to forget gives each one burst more
		l.buckets = map[string]bucket{}
	}
	b, known := l.buckets[who]
	// An empty rate.Limiter would refuse every call until a clock that was set back has caught up.
	clockWentBack := now.Add(time.Second).Before(b.usedAt)
	if !known || clockWentBack {
		b.tokens = rate.NewLimiter(a.perSecond, a.burst)
	}
	b.usedAt = now
	l.buckets[who] = b
	return b.tokens.AllowN(now, 1)
}

// holdLarge reserves the memory for a large body, or returns nil.
func (l *limiter) holdLarge(who string) (release func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.large[""] >= largeAtOnce || l.large[who] >= largeAtOnce/2 {
		return nil
	}
	if l.large == nil {
		l.large = map[string]int{}
	}
	add := func(n int) { l.large[""], l.large[who] = l.large[""]+n, l.large[who]+n }
	add(1)
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		add(-1)
	}
}

// A lane lets few calls use the processor at a time, so that staff can work during a rush.
type lane chan struct{}

func (l lane) run(ctx context.Context, f func() (Response, error)) (Response, error) {
	select {
	case l <- struct{}{}:
		defer func() { <-l }()
		return f()
	case <-ctx.Done():
		return Response{}, domain.Unavailable.Because("the balai is busy; send the same message again later")
	}
}
