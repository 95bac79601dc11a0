package web

import (
	"crypto/rand"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/sliceutil"
)

const (
	// refreshHeader marks a request with which a page renews a part of itself.
	refreshHeader = "Serasi-Refresh"

	// stampLife ends what somebody can learn who has lost access: that one more change was made.
	stampLife    = 30 * time.Minute
	stampLetters = 10
	maxStamps    = 20_000
)

// Changes tells open pages which of their parts are out of date. Each part has an unguessable stamp. Asking about
// it reads no case, so a waiting page does not fill the audit trail.
type Changes struct {
	mu      sync.Mutex // guards those below
	writes  uint64
	written map[string]uint64 // the number of the last write, by the id of a case or a handoff, or by stepEnded
	stamps  map[string]stamped
	wake    chan struct{} // closed at the next write; nil while nobody waits
}

type stamped struct {
	about  []string // keys of Changes.written
	writes uint64
	until  time.Time
	isTrue func() bool // for what is not stored; may be nil
}

// stepEnded stands for the end of any step that waited in the outbox, whose rows do not name their handoff.
const stepEnded = "outbox"

// proposalsOf stands for all that is prepared for the head under one owner.
func proposalsOf(owner string) string { return "prepared " + owner }

// anyReferral stands for a write to any handoff, or the end of any step.
const anyReferral = "referrals"

// NewChanges returns one whose Wrote must hear of every write.
func NewChanges() *Changes {
	return &Changes{written: map[string]uint64{}, stamps: map[string]stamped{}}
}

// chartTables are the tables of a case from which the stamped parts are made.
var chartTables = []table.Name{
	table.Cases, table.Persons, table.Steps, table.Stays, table.Teams, table.Decisions, table.CaseHandoffs, table.Retractions,
	table.Medicines, table.Rounds, table.DoseDigests, table.ReturnChecks, table.Allergies, table.Protections, table.Provisions,
	table.FormSheets, table.FormAnswers, table.FormsThere, table.Deaths,
}

// Wrote is a watcher of the store.
func (c *Changes) Wrote(t table.Name, owner, id string) {
	var key string
	switch {
	case t == table.Handoffs, t == table.Correspondence && domain.IsID(id):
		key = id
	case t == table.Outbox && owner != domain.NodeOwner: // the rows of that owner still wait
		key = stepEnded
	case t == table.Prepared: // a proposal lies under its handoff at the destination, and under its case at the sender
		key = proposalsOf(owner)
	case slices.Contains(chartTables, t):
		key = owner
	default:
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writes++
	c.written[key] = c.writes
	if t == table.Handoffs || key == stepEnded {
		c.written[anyReferral] = c.writes
	}
	if c.wake != nil {
		close(c.wake)
		c.wake = nil
	}
}

// A Stamper stamps the parts of one page.
type Stamper struct {
	changes *Changes
	writes  uint64
	now     time.Time
}

// NewStamper must be called before the page reads what it shows.
func NewStamper(v *Visit) Stamper {
	c := v.site.cfg.Changes
	if c == nil {
		return Stamper{}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return Stamper{c, c.writes, v.Now()}
}

// Stamp returns the stamp of a part that is true until one of some cases changes, and at most until a time.
func (s Stamper) Stamp(cases []domain.CaseID, until time.Time) string {
	return s.stamp(sliceutil.Strings(cases), until, nil)
}

// StampHandoff is Stamp for a part that is also out of date once h changes, or once isTrue says no. That function
// must be quick, and read nothing that is audited.
func (s Stamper) StampHandoff(h referral.Handoff, cases []domain.CaseID, until time.Time, isTrue func() bool) string {
	about := append(sliceutil.Strings(cases), string(h.ID), proposalsOf(string(h.ID)), proposalsOf(string(h.Case)))
	if h.Pending != "" {
		about = append(about, stepEnded)
	}
	return s.stamp(about, until, isTrue)
}

// StampWhile returns the stamp of a part that shows no stored case. The part is out of date once isTrue says no, or any
// referral changes. Other requests call that function every second, so it must be quick and read nothing that is audited.
func (s Stamper) StampWhile(isTrue func() bool) string {
	return s.stamp([]string{anyReferral}, time.Time{}, isTrue)
}

// IsRefresh reports whether a page asks by itself, to renew a part. Nobody may be looking at it.
func (v *Visit) IsRefresh() bool { return v.Request.Header.Get(refreshHeader) != "" }

func (s Stamper) stamp(about []string, until time.Time, isTrue func() bool) string {
	c := s.changes
	if c == nil || len(about) == 0 {
		return ""
	}
	if last := s.now.Add(stampLife); until.IsZero() || until.After(last) {
		until = last
	}
	stamp := rand.Text()[:stampLetters]
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.stamps) >= maxStamps { // the open pages read their parts once more
		clear(c.stamps)
	}
	c.stamps[stamp] = stamped{about, s.writes, until, isTrue}
	return stamp
}

// holds is false for the zero value. The caller holds mu.
func (c *Changes) holds(s stamped, now time.Time) bool {
	return now.Before(s.until) && !slices.ContainsFunc(s.about, func(key string) bool { return c.written[key] > s.writes })
}

// outdated returns the places of such stamps in a list, and a channel that is closed at the next write.
func (c *Changes) outdated(stamps []string, now time.Time) (places []int, wake <-chan struct{}) {
	if c == nil || len(stamps) == 0 {
		return nil, nil
	}
	unwritten, wake := c.unwritten(stamps, now)
	for i, stamp := range stamps {
		s, holds := unwritten[stamp]
		if !holds || s.isTrue != nil && !s.isTrue() { // outside the lock, for which each write of the store waits
			places = append(places, i)
		}
	}
	return places, wake
}

// unwritten returns the stamps that neither a write nor the time has ended.
func (c *Changes) unwritten(stamps []string, now time.Time) (map[string]stamped, <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	left := map[string]stamped{}
	for _, stamp := range stamps {
		if s := c.stamps[stamp]; c.holds(s, now) {
			left[stamp] = s
		}
	}
	if c.wake == nil {
		c.wake = make(chan struct{})
	}
	return left, c.wake
}
