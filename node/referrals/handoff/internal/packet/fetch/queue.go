package fetch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/retry"
)

// fetchers is how many packets are on their way at once. They share round trips, and the commits of both ends.
const fetchers = 12

// ErrWillBeTold ends a try after which the other balai will tell when to ask again. The next try is only for the case that it cannot.
var ErrWillBeTold = fmt.Errorf("%w, and the other balai will tell when they have come", packet.ErrDocumentsPending)

// triesUntilTold is the step of the backoff at which such a job waits: about half a minute.
const triesUntilTold = 7

// Schedule notes that something is to be fetched for a handoff.
func (svc *Queue) Schedule(tx domain.Tx, id domain.HandoffID) { tx.After(func() { svc.TryNow(id) }) }

// TryNow runs a job at once, or again after the try that is under way.
func (svc *Queue) TryNow(id domain.HandoffID) {
	svc.fetchMu.Lock()
	was := svc.wanted[id]
	svc.wanted[id] = fetchState{from: was.from, running: was.running, again: was.running}
	svc.ready = append(svc.ready, id)
	svc.fetchMu.Unlock()
	loop.Wake(svc.arrivals)
}

// fetchState is how the fetch loop has fared with one handoff or other job.
type fetchState struct {
	from    domain.BalaiCode // whom it was asked of last
	tries   int              // in a row that brought nothing
	next    time.Time
	running bool
	again   bool // since the one that runs began, there is more to fetch or the other answers again
}

// Run fetches what is expected until ctx ends. A slow connection delays only its own
// packets.
func (svc *Queue) Run(ctx context.Context) {
	if err := svc.loadWanted(); err != nil {
		svc.cfg.Log.Error("what is to be fetched cannot be read", "err", err)
	}
	free := make(chan struct{}, fetchers)
	var all sync.WaitGroup
	defer all.Wait()
	for {
		for _, id := range svc.nowDue() {
			all.Go(func() {
				if !isAboutDocuments(id) { // they can take hours, and no record must wait for them
					free <- struct{}{}
					defer func() { <-free }()
				}
				if ctx.Err() == nil {
					svc.fetch(ctx, id)
				}
			})
		}
		if !loop.Pause(ctx, max(svc.untilFetch(), time.Millisecond), svc.arrivals) {
			return
		}
	}
}

// loadWanted finds what was on its way when the node stopped.
func (svc *Queue) loadWanted() error {
	want := func(id domain.HandoffID) {
		svc.fetchMu.Lock()
		defer svc.fetchMu.Unlock()
		svc.wanted[id] = fetchState{}
		svc.ready = append(svc.ready, id)
	}
	return svc.cfg.Store.View(func(tx domain.Tx) error {
		err := record.Each(tx, func(r record.Record) (bool, error) {
			if r.WantsPacket() || r.Follow == record.FollowWanted {
				want(r.ID)
			}
			if r.MissesFile() {
				want(domain.HandoffID(LostFileJob + r.ID))
			}
			return true, nil
		})
		// An unreadable handoff must not keep the stored requests from being resumed.
		requestsErr := stored.EachID(tx, table.FilesAsked, domain.NodeOwner, "", func(id string) (bool, error) {
			want(domain.HandoffID(RequestJob + id))
			return true, nil
		})
		return errors.Join(err, requestsErr)
	})
}

// nowDue takes what is due and does not run. It looks at all jobs only when the backoff of one may have ended.
func (svc *Queue) nowDue() (due []domain.HandoffID) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	now, candidates := time.Now(), slices.Values(svc.ready)
	if !now.Before(svc.soonest) {
		candidates, svc.soonest = maps.Keys(svc.wanted), now.Add(svc.cfg.MaxBackoff)
	}
	for id := range candidates {
		switch c, isWanted := svc.wanted[id]; {
		case !isWanted, c.running:
		case c.next.After(now):
			svc.wakeBy(c.next)
		default:
			c.running = true
			svc.wanted[id] = c
			due = append(due, id)
		}
	}
	svc.ready = nil
	return due
}

// wakeBy needs fetchMu.
func (svc *Queue) wakeBy(at time.Time) {
	if at.Before(svc.soonest) {
		svc.soonest = at
	}
}

func (svc *Queue) untilFetch() time.Duration {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	return time.Until(svc.soonest)
}

// fetch tries once to bring what is missing of one handoff, and notes how it
// went.
func (svc *Queue) fetch(ctx context.Context, id domain.HandoffID) {
	had := svc.FetchedOf(id)
	from, err := svc.cfg.Fetch(ctx, id)
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	defer loop.Wake(svc.arrivals)
	c := svc.wanted[id]
	if err == nil && !c.again {
		delete(svc.wanted, id)
		delete(svc.fetched, id)
		return
	}
	next := fetchState{from: from}
	if err != nil && !c.again { // after news that came during the try, its error is out of date
		next.tries = c.tries + 1
		if errors.Is(err, ErrWillBeTold) {
			next.tries = max(next.tries, triesUntilTold)
		}
		if now := svc.fetched[id]; now.Got > had.Got || now.Stored > had.Stored {
			next.tries = 1 // the connection may be poor, but it works
		}
		next.next = retry.Next(next.tries, svc.cfg.Backoff, svc.cfg.MaxBackoff)
		svc.cfg.Log.Debug("a packet is not here yet", "handoff", id, "tries", next.tries, "err", err)
	}
	svc.wanted[id] = next
	svc.ready = append(svc.ready, id)
}

// Reached tells the service that the node of a balai answers again: what was to be fetched
// from there is tried at once.
func (svc *Queue) Reached(balai domain.BalaiCode) {
	svc.retryFetches(func(c fetchState) bool {
		isFirstTry := c.running && c.from == "" // whom it asks is known only afterwards
		return c.from == balai || isFirstTry
	})
}

// RetryAll tries all fetches now.
func (svc *Queue) RetryAll() {
	svc.retryFetches(func(fetchState) bool { return true })
}

// retryFetches tries the selected fetches now. Their backoff starts over, because a node that has
// just returned may not be ready for the first try.
func (svc *Queue) retryFetches(which func(fetchState) bool) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	for id, c := range svc.wanted {
		if which(c) {
			c.next, c.tries, c.again = time.Time{}, 0, c.running
			svc.wanted[id] = c
			svc.ready = append(svc.ready, id)
		}
	}
	loop.Wake(svc.arrivals)
}

func (svc *Queue) FetchedOf(id domain.HandoffID) Progress {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	return svc.fetched[id]
}

func (svc *Queue) UpdateProgress(id domain.HandoffID, change func(*Progress)) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	p := svc.fetched[id]
	change(&p)
	svc.fetched[id] = p
}

// UnderWay returns the handoffs whose file is being fetched, and how many parts are in all.
func (svc *Queue) UnderWay() (handoffs []domain.HandoffID, parts int) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	for id := range svc.wanted {
		switch kind, _ := SplitJobID(id); kind {
		case "":
			handoffs = append(handoffs, id)
			parts++
		case RequestJob:
			if !asksFor(id, packet.PartConfirmation) {
				parts++
			}
		}
	}
	return handoffs, parts
}

// These prefixes mark the ids of download jobs that are not simply the id of a handoff.
const (
	RequestJob  = "ask "  // followed by the id of a row of FilesAsked
	LostFileJob = "lost " // followed by the id of a handoff to us whose file was lost
)

// SplitJobID returns the prefix of a download job's id, and the rest of the id.
func SplitJobID(id domain.HandoffID) (kind, about string) {
	for _, kind := range []string{RequestJob, LostFileJob} {
		if about, is := strings.CutPrefix(string(id), kind); is {
			return kind, about
		}
	}
	return "", string(id)
}

// Progress is how far a packet has come.
type Progress struct {
	Got, Of  int64
	Moved    int64 // bytes of all its tries and documents
	Stored   int64 // bytes of the documents that are complete
	Expected int64 // of those and the awaited ones
}
