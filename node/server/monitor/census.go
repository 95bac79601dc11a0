package monitor

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/referrals/flows"
	"serasi/node/server/member"
	"serasi/replication/ledger"
)

// census keeps the last count of the ledger. Counting reads every case that ever travelled, so the monitor does it
// only now and then.
type census struct {
	mu   sync.Mutex // guards last and at
	last counted
	at   time.Time // node's clock
	head uint64
}

// counted is what a census found.
type counted struct {
	overdue   int            // offers to us, unanswered for two working days
	stuck     map[string]int // past the deadline of their stage, by stage
	open      map[health.HandoffPart]int
	late      []health.LateHandoffs    // between all balai, the oldest first
	waiting   map[domain.BalaiCode]int // between all balai, by the one that must act
	all       health.AllHandoffs
	custody   int // cases that are ours by the ledger
	members   int // active
	approvals int // balai that asked to join
	holidays  int // year whose list of holidays should be entered now; 0: none
}

// censusEvery is how long a count stays valid while the ledger is unchanged, and
// censusRest how long it stays valid in any case.
const (
	censusEvery = time.Minute
	censusRest  = 5 * time.Second
)

// answerWithin is how many working days an offer may wait for its answer.
const answerWithin = 2

func (m *Monitor) countLedger(now time.Time) counted {
	conn := m.Member.Connection()
	if conn == nil {
		return counted{}
	}
	c, head := &m.census, conn.Ledger().Status().Event
	c.mu.Lock()
	old := domain.Elapsed(now, c.at)
	if !c.at.IsZero() && (old < censusRest || head == c.head && old < censusEvery) {
		defer c.mu.Unlock()
		return c.last
	}
	c.mu.Unlock()
	found := m.recount(conn, now)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last, c.at, c.head = found, now, head
	return found
}

func (m *Monitor) recount(conn *member.FederationRuntime, now time.Time) counted {
	c := counted{stuck: map[string]int{}, open: map[health.HandoffPart]int{}, waiting: map[domain.BalaiCode]int{}}
	c.all.Open = map[health.KindAndStage]int{}
	calendar := care.DefaultCalendar()
	_ = m.Folder.DB.View(func(tx domain.Tx) error {
		own, err := caseload.CalendarOf(tx)
		if err == nil {
			calendar = own
		}
		return err
	})
	c.holidays = calendar.Missing(domain.DayOf(now.In(m.Folder.Zone)))
	unanswered := func(offered time.Time) bool {
		return calendar.Between(domain.DayOf(offered.In(m.Folder.Zone)), domain.DayOf(now.In(m.Folder.Zone))) > answerWithin
	}
	open, _ := m.Flows.Open() // the ledger's own checks report that it cannot be read
	c.all.Steps, _ = m.Flows.Totals()
	for _, h := range open {
		c.handoff(h, m.Folder.ID.Code, now, unanswered)
		c.noteIfLate(h, now, unanswered)
		c.noteOpen(h, now)
	}
	_ = conn.Ledger().View(func(v ledger.View) error { // nothing in it fails
		v.Custodies(func(x ledger.Custody) bool {
			if x.Owner == m.Folder.ID.Code {
				c.custody++
			}
			return true
		})
		for _, balai := range v.Members() {
			switch balai.Standing {
			case ledger.Active:
				c.members++
			case ledger.Requested:
				c.approvals++
			}
		}
		return nil
	})
	slices.SortFunc(c.late, func(a, b health.LateHandoffs) int {
		return cmp.Or(a.Since.Compare(b.Since), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Why, b.Why))
	})
	return c
}

// noteOpen counts an open handoff between any two balai.
func (c *counted) noteOpen(h ledger.Handoff, now time.Time) {
	_, balai := flows.WaitsFor(h)
	c.waiting[balai]++
	c.all.Open[health.KindAndStage{Kind: flows.KindName(h.Kind), Stage: h.Stage.String()}]++
	c.all.Oldest = max(c.all.Oldest, domain.Since(now, h.Offered.Time()))
}

func (c *counted) handoff(h ledger.Handoff, self ledger.NodeID, now time.Time, late func(time.Time) bool) {
	var box referral.Box
	switch {
	case h.To == self:
		box = referral.In
	case h.From == self:
		box = referral.Out
	default:
		return
	}
	c.open[health.HandoffPart{Box: string(box), Stage: h.Stage.String()}]++
	if h.Deadline != 0 && now.After(h.Deadline.Time()) {
		c.stuck[h.Stage.String()]++
	}
	if box == referral.In && h.Stage == ledger.Offered && late(h.Offered.Time()) {
		c.overdue++
	}
}

// deliverWithin is how long an offer may take to reach the node of its destination.
const deliverWithin = time.Hour

// noteIfLate counts a handoff between any two balai that somebody should ask about.
func (c *counted) noteIfLate(h ledger.Handoff, now time.Time, unanswered func(time.Time) bool) {
	l := health.LateHandoffs{From: domain.BalaiCode(h.From), To: domain.BalaiCode(h.To), Count: 1, Since: h.Offered.Time()}
	switch {
	case h.Stage == ledger.Offered && h.Delivered == 0 && domain.Since(now, l.Since) > deliverWithin:
		l.Why = health.Undelivered
	case h.Stage == ledger.Offered && unanswered(l.Since):
		l.Why = health.Unanswered
	case h.Deadline != 0 && now.After(h.Deadline.Time()):
		l.Why, l.Since = health.Overdue, h.Deadline.Time()
	default:
		return
	}
	l.Since = l.Since.UTC().Truncate(time.Hour)
	i := slices.IndexFunc(c.late, func(x health.LateHandoffs) bool { return x.From == l.From && x.To == l.To && x.Why == l.Why })
	if i < 0 {
		c.late = append(c.late, l)
	} else if c.late[i].Count++; l.Since.Before(c.late[i].Since) {
		c.late[i].Since = l.Since
	}
}
