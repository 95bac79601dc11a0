package handoff

import (
	"context"
	"errors"
	"sync"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/loop"
)

const fetchers = 4 // packets on their way at once

// scheduleFetch notes that something is to be fetched for a handoff.
func (svc *Service) scheduleFetch(tx casework.Tx, id casework.HandoffID) {
	tx.After(func() {
		svc.fetchMu.Lock()
		svc.wanted[id] = fetchState{running: svc.wanted[id].running, again: svc.wanted[id].running}
		svc.fetchMu.Unlock()
		loop.Ring(svc.arrivals)
	})
}

// fetchState is how the fetch loop has fared with one handoff or errand.
type fetchState struct {
	from    casework.BalaiCode // whom it was asked of last
	tries   int                // in a row that brought nothing
	next    time.Time
	running bool
	again   bool // since the one that runs began, there is more to fetch or the other answers again
}

// fetchLoop fetches what is expected until ctx ends. A slow connection delays only its own
// packets.
func (svc *Service) fetchLoop(ctx context.Context) {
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
func (svc *Service) loadWanted() error {
	want := func(id casework.HandoffID) {
		svc.fetchMu.Lock()
		defer svc.fetchMu.Unlock()
		svc.wanted[id] = fetchState{}
	}
	return svc.cfg.Store.View(func(tx casework.Tx) error {
		err := eachRecord(tx, func(r record) (bool, error) {
			if r.wantsPacket() || r.Follow == followWanted {
				want(r.ID)
			}
			if r.missesFile() {
				want(casework.HandoffID(lostErrand + r.ID))
			}
			return true, nil
		})
		return errors.Join(err,
			tx.Each(table.FilesAsked, casework.NodeOwner, "", func(id string, _ func(any) error) (bool, error) {
				want(casework.HandoffID(askErrand + id))
				return true, nil
			}))
	})
}

func (r record) wantsPacket() bool { return r.Box == referral.In && r.Packet == packetFetching }

// nowDue takes what is due and does not run.
func (svc *Service) nowDue() (due []casework.HandoffID) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	for id, c := range svc.wanted {
		if !c.running && !time.Now().Before(c.next) {
			c.running = true
			svc.wanted[id] = c
			due = append(due, id)
		}
	}
	return due
}

func (svc *Service) untilFetch() time.Duration {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	wait := svc.cfg.MaxBackoff
	for _, c := range svc.wanted {
		if !c.running {
			wait = min(wait, time.Until(c.next))
		}
	}
	return wait
}

// fetch tries once to bring what is missing of one handoff, and notes how it
// went.
func (svc *Service) fetch(ctx context.Context, id casework.HandoffID) {
	had := svc.fetchedOf(id)
	from, err := svc.fetchAll(ctx, id)
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	defer loop.Ring(svc.arrivals)
	c := svc.wanted[id]
	if err == nil && !c.again {
		delete(svc.wanted, id)
		delete(svc.fetched, id)
		return
	}
	next := fetchState{from: from}
	if err != nil {
		next.tries = c.tries + 1
		if now := svc.fetched[id]; c.again || now.got > had.got || now.stored > had.stored {
			next.tries = 1 // the connection may be poor, but it works
		}
		next.next = svc.nextTry(next.tries)
		svc.cfg.Log.Debug("a packet is not here yet", "handoff", id, "tries", next.tries, "err", err)
	}
	svc.wanted[id] = next
}

// Reached tells the service that the node of a balai answers again: what was to be fetched
// from there is tried at once.
func (svc *Service) Reached(balai casework.BalaiCode) {
	svc.retryFetches(func(c fetchState) bool { return c.from == balai })
}

// retryFetches tries the selected fetches now. Their backoff starts over, because a node that has
// just returned may not be ready for the first try.
func (svc *Service) retryFetches(which func(fetchState) bool) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	for id, c := range svc.wanted {
		if which(c) {
			c.next, c.tries, c.again = time.Time{}, 0, c.running
			svc.wanted[id] = c
		}
	}
	loop.Ring(svc.arrivals)
}

// TryNow tries everything at once that waits for its next try: commands on their
// way to the ledger, and packets on their way here. It does nothing that the node
// would not do by itself, so whoever may see the outbox may ask for it.
func (svc *Service) TryNow(ctx context.Context, by casework.Actor) error {
	err := svc.cfg.Write(ctx, by, casework.ReadStatus, "try now", func(*casework.Reader) error { return nil })
	if err != nil {
		return err
	}
	svc.retryAll()
	return nil
}

// retryAll ends the backoff of all commands and fetches.
func (svc *Service) retryAll() {
	svc.outbox.hurry(true)
	svc.outbox.kick()
	svc.retryFetches(func(fetchState) bool { return true })
}

func (svc *Service) fetchedOf(id casework.HandoffID) progress {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	return svc.fetched[id]
}

func (svc *Service) progress(id casework.HandoffID, change func(*progress)) {
	svc.fetchMu.Lock()
	defer svc.fetchMu.Unlock()
	p := svc.fetched[id]
	change(&p)
	svc.fetched[id] = p
}

// showProgress says how far the file of h has come. To programs, "here" has always meant that the documents
// can be downloaded too, so the file counts as being fetched until the last of them has come.
func (svc *Service) showProgress(h *referral.Handoff, rec record) {
	switch {
	case h.Packet == packetFetching:
		p := svc.fetchedOf(h.ID)
		h.Got, h.Of = p.got, p.of
	case h.Packet == packetHere && h.Documents != nil && h.Documents.Pending() > 0:
		p := svc.fetchedOf(partRequest{From: h.From, Handoff: h.ID, Part: partDocument}.fetchID())
		h.Packet = packetFetching
		h.Got = rec.Fetched + p.stored + p.got
		h.Of = max(h.Got, rec.Fetched+p.expected)
	}
}
