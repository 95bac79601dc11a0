package web

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/sliceutil"
)

const (
	// refreshHeader marks a request with which a page renews a part of itself.
	refreshHeader = "Serasi-Refresh"

	// stampLife ends what somebody can learn who has lost access: that one more change was made.
	stampLife = 30 * time.Minute
	// stampPeriod is how long equal parts get the same stamp. Its life counts from the beginning of that period.
	stampPeriod  = 5 * time.Minute
	stampLetters = 10
	maxStamps    = 20_000
)

// Changes tells open pages which of their parts are out of date. Each part has an unguessable stamp. Asking about
// it reads no case, so a waiting page does not fill the audit trail.
//
// Equal parts share a stamp, so the table of stamps does not grow with the tabs that show them. A full table forgets
// the stamp that has gone unasked for longest: an open page would read its part again, and so push out another.
type Changes struct {
	secret []byte // makes shared stamps unguessable

	mu      sync.Mutex // guards those below
	writes  uint64
	written map[string]uint64 // the number of the last write, by the id of a case or a handoff, or by stepEnded
	stamps  simplelru.LRUCache[string, stamped]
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
	stamps, _ := simplelru.NewLRU[string, stamped](maxStamps, nil) // it refuses only a size below one
	return &Changes{secret: []byte(rand.Text()), written: map[string]uint64{}, stamps: stamps}
}

// Wrote is a watcher of the store.
func (c *Changes) Wrote(t table.Name, owner, id string) {
	var key string
	stillWaits := owner == domain.NodeOwner || owner == table.OutboxIndexOwner // if it is a row of the outbox
	switch {
	case t == table.Handoffs, t == table.Correspondence && domain.IsID(id):
		key = id
	case t == table.Outbox && !stillWaits:
		key = stepEnded
	case t == table.Prepared: // a proposal lies under its handoff at the destination, and under its case at the sender
		key = proposalsOf(owner)
	case t.ChangesACase():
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
func NewStamper(v *PageRequest) Stamper {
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
func (v *PageRequest) IsRefresh() bool { return v.Request.Header.Get(refreshHeader) != "" }

func (s Stamper) stamp(about []string, until time.Time, isTrue func() bool) string {
	c := s.changes
	if c == nil || len(about) == 0 {
		return ""
	}
	if last := s.now.Truncate(stampPeriod).Add(stampLife); until.IsZero() || until.After(last) {
		until = last
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	// Writes to other cases do not count, so that they do not set equal parts apart.
	part := stamped{about, min(s.writes, c.lastWrite(about)), until, isTrue}
	stamp := c.nameOf(part)[:stampLetters]
	c.stamps.Add(stamp, part)
	return stamp
}

// nameOf returns the same text for equal parts. Functions cannot be compared, so a part with one equals no other.
func (c *Changes) nameOf(s stamped) string {
	if s.isTrue != nil {
		return rand.Text()
	}
	mac := hmac.New(sha256.New, c.secret)
	_, _ = fmt.Fprintln(mac, s.about, s.writes, s.until.UnixNano()) // a hash takes all
	return base32.StdEncoding.EncodeToString(mac.Sum(nil))
}

// lastWrite returns the number of the last write to any of some keys. The caller holds mu.
func (c *Changes) lastWrite(keys []string) (last uint64) {
	for _, key := range keys {
		last = max(last, c.written[key])
	}
	return last
}

// outdated returns the places of such stamps in a list, and a channel that is closed at the next write.
func (c *Changes) outdated(stamps []string, now time.Time) (places []int, wake <-chan struct{}) {
	if c == nil || len(stamps) == 0 {
		return nil, nil
	}
	checks, wake := c.checksOf(stamps, now)
	for i, isTrue := range checks {
		if isTrue != nil && !isTrue() { // outside the lock, for which each write of the store waits
			places = append(places, i)
		}
	}
	return places, wake
}

// checksOf returns for each stamp the function that says whether it is still true, or nil if it is true without one.
func (c *Changes) checksOf(stamps []string, now time.Time) ([]func() bool, <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	checks := make([]func() bool, len(stamps))
	for i, stamp := range stamps {
		s, _ := c.stamps.Get(stamp) // the time of an unknown stamp has passed
		checks[i] = s.isTrue
		if !now.Before(s.until) || c.lastWrite(s.about) > s.writes {
			checks[i] = func() bool { return false }
		}
	}
	if c.wake == nil {
		c.wake = make(chan struct{})
	}
	return checks, c.wake
}
