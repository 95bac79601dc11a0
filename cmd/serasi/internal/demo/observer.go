package demo

import (
	"context"
	"slices"
	"sync"
	"time"

	"serasi/node/client"
)

// answerWithin is how long the start page waits for a node.
const answerWithin = 2 * time.Second

// An observer reads from the nodes what the start page shows. It asks only while somebody looks.
type observer struct {
	cluster *Cluster
	events  eventList

	mu          sync.Mutex               // guards the rest
	last        map[string]client.Status // the latest answer of each node
	missed      map[string]bool          // nodes that the others no longer reach
	term        uint64                   // of the last leader that was seen
	ledgerRead  uint64
	undelivered map[string]string   // the receiver of each offer that has not reached it
	acts        map[string][]string // by the handle of a case
	handles     map[string]string   // by story
}

func newObserver(d *Cluster) *observer {
	return &observer{
		cluster: d, last: map[string]client.Status{}, missed: map[string]bool{}, undelivered: map[string]string{},
		acts: map[string][]string{}, handles: map[string]string{},
	}
}

func (o *observer) look(ctx context.Context) overview {
	o.mu.Lock()
	defer o.mu.Unlock()
	view := overview{Servers: o.askAll(ctx)}
	var furthest *server
	for _, s := range view.Servers {
		if !s.Answers {
			s.Status = o.last[s.Code]
			continue
		}
		o.last[s.Code] = s.Status
		if furthest == nil || s.Status.Ledger.Index > furthest.Status.Ledger.Index {
			furthest = s
		}
	}
	if furthest != nil {
		ctx, cancel := context.WithTimeout(ctx, answerWithin)
		defer cancel()
		o.readLedger(ctx, furthest)
		o.readMembers(ctx, furthest)
		o.findHandles(ctx)
	}
	o.noteLeader(view.Leader())
	for _, s := range view.Servers {
		s.Undelivered = o.undeliveredTo(s.Code)
	}
	view.Events = o.events.newest()
	view.Acts = map[string][]string{}
	for story, handle := range o.handles {
		view.Acts[story] = slices.Clone(o.acts[handle])
	}
	return view
}

// findHandles asks once under which number the ledger knows the case of each story. After an error the next look asks again.
func (o *observer) findHandles(ctx context.Context) {
	d := o.cluster
	for _, tour := range demoTours {
		if o.handles[tour.ID] != "" || d.progress.Load().Reached < tour.Needs {
			continue
		}
		id := d.caseOf(tour.Person)
		if id == "" {
			continue
		}
		if custody, err := d.As(tour.Home, Head).Custody(ctx, id, client.CustodyQuery{}); err == nil {
			o.handles[tour.ID] = custody.Handle
		}
	}
}

func (o *observer) askAll(ctx context.Context) (servers []*server) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	var all sync.WaitGroup
	p := o.cluster.progress.Load()
	for i, n := range p.Balai {
		s := &server{Node: n, Runs: o.cluster.isRunning(n.Code)}
		servers = append(servers, s)
		admin := o.cluster.As(n.Code, Admin)
		mayBeInThePast := i == 0 && p.Reached < fiveBalai // its clock is set back, and its tokens expire meanwhile
		if mayBeInThePast || admin.Token == "" {
			continue
		}
		all.Go(func() {
			status, err := admin.NodeStatus(ctx)
			s.Status, s.Answers = status, err == nil
		})
	}
	all.Wait()
	return servers
}

func (o *observer) noteLeader(leader *server) {
	if leader == nil || leader.Status.Raft.Term <= o.term {
		return
	}
	if o.term != 0 { // the first was elected before anybody looked
		o.events.addNow("%s terpilih sebagai pemimpin.", "%s was elected leader.", leader.Town())
	}
	o.term = leader.Status.Raft.Term
}

// readLedger stops at an error. The next look goes on from there.
func (o *observer) readLedger(ctx context.Context, from *server) {
	for o.ledgerRead < from.Status.Ledger.Index {
		query := client.LedgerEventsQuery{From: new(o.ledgerRead + 1), Limit: new(100)}
		page, err := o.cluster.As(from.Code, Admin).LedgerEvents(ctx, query)
		if err != nil || len(page.Items) == 0 {
			return
		}
		for _, e := range page.Items {
			o.ledgerRead = e.Index
			o.events.addFromLedger(e)
			if e.Handle != "" {
				o.acts[e.Handle] = append(o.acts[e.Handle], e.Act)
			}
			delete(o.undelivered, e.Subject)
			if e.Act == "offer" {
				o.undelivered[e.Subject] = e.To
			}
		}
	}
}

func (o *observer) undeliveredTo(code string) (n int) {
	for _, to := range o.undelivered {
		if to == code {
			n++
		}
	}
	return n
}

// readMembers notes when gossip finds out about a node that is off, and about its return.
func (o *observer) readMembers(ctx context.Context, from *server) {
	members, err := o.cluster.As(from.Code, Admin).ListMembers(ctx)
	if err != nil {
		return
	}
	for _, m := range members.Items {
		_, hasRun := o.last[m.Code]
		runs := o.cluster.isRunning(m.Code)
		isGone, isBack := hasRun && !runs && !m.Reachable, runs && m.Reachable
		switch {
		case isGone && !o.missed[m.Code]:
			o.missed[m.Code] = true
			o.events.addNow("Server lain mendeteksi bahwa %s mati.", "The others noticed that %s is off.", townOf(m.Code))
		case isBack && o.missed[m.Code]:
			o.missed[m.Code] = false
			o.events.addNow("%s tersambung lagi.", "%s is connected again.", townOf(m.Code))
		}
	}
}
