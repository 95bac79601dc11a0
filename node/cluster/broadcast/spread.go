// Package broadcast replicates signed records between members: circulars, releases and monthly reports.
//
// Each member announces a short notice by gossip, which names what it has. A member that lacks what a
// notice names fetches it, and keeps what the signatures bear out. So no member has to be believed, none
// has to stay up, and nothing moves while all have the same.
package broadcast

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/platform/loop"
)

// The gossip topics. The names are on the wire.
const (
	Circulars = "circulars"
	Releases  = "releases"
	Months    = "months"
	Answers   = "answers" // each notice holds its records itself
)

// fetchTimeout is four times what a connection of 32 kbit/s needs for 128 KiB.
const fetchTimeout = 2 * time.Minute

// Members is the federation as an Exchange needs it.
type Members interface {
	peer.Fetcher
	// Announce signs a notice for all members, in place of this node's last one.
	Announce(topic string, notice []byte) error
	// Announcements returns what the members have announced.
	Announcements(topic string) View
}

// A View is the federation at one moment.
type View struct {
	Notices map[domain.BalaiCode][]byte // the last of each member, this one included
	Heard   []domain.BalaiCode          // the others that can be asked now
	Member  bool                        // the ledger here lists this balai, so notices can be verified
}

// A Want is something that a notice names, and that this node has not fetched yet.
type Want struct {
	Name     string
	From     []domain.BalaiCode // those who announce it and can be asked now
	Failures int                // of earlier attempts
	Returned bool               // From has grown since the last look, after a failure
}

// Config describes one collection of records. An Exchange calls its functions in this order, from one goroutine.
type Config struct {
	Topic   string
	Call    peer.Call
	Self    domain.BalaiCode
	Members Members
	Every   time.Duration // between two looks
	News    *loop.Signal  // nil: it also looks while nothing changes
	MaxWait int           // looks between two attempts at one Want
	Log     *slog.Logger

	// Prepare reports false if there is nothing to exchange.
	Prepare func(context.Context, View) (bool, error)
	// Names returns what a member's notice names, or "".
	Names func(member domain.BalaiCode, notice []byte) string
	// Pull reports whether this node now has all of it. A member that does not answer is no error.
	Pull func(context.Context, Want) (bool, error)
	// Notice returns what this node announces. Nil leaves its last notice in place.
	Notice func(context.Context, View) ([]byte, error)
	// Download is optional. It fetches a part of something large, and reports whether to look again at once.
	Download func(context.Context, View) (bool, error)
}

// An Exchange keeps one collection in step with the other members. One goroutine looks; any may call Ring, View and Fetch.
type Exchange struct {
	cfg   Config
	bell  chan struct{}
	looks int
	wants map[string]*progress // by name; only what is still announced
}

type progress struct {
	Backoff
	done    bool
	sources int // at the last look
}

// New returns an exchange. It fetches nothing before Run or Look.
func New(c Config) *Exchange { return &Exchange{cfg: c, bell: make(chan struct{}, 1)} }

// Ring has Run look at once.
func (x *Exchange) Ring() { loop.Wake(x.bell) }

// View returns what the members announce now.
func (x *Exchange) View() View { return x.cfg.Members.Announcements(x.cfg.Topic) }

// Fetch asks a member for a record from offset on. With an error it returns what had arrived.
func (x *Exchange) Fetch(ctx context.Context, from domain.BalaiCode, name string, offset int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	return x.cfg.Members.Fetch(ctx, from, x.cfg.Call, name, offset)
}

// Run looks until ctx ends. It logs a failure that repeats only once.
func (x *Exchange) Run(ctx context.Context) {
	logged := ""
	for turn := range x.cfg.News.Every(ctx, x.cfg.Every, x.bell) {
		again, err := x.look(ctx)
		if err != nil && ctx.Err() == nil && err.Error() != logged {
			logged = err.Error()
			x.cfg.Log.Warn("the exchange with the other balai failed; it is tried again", "topic", x.cfg.Topic, "err", err)
		}
		if again {
			x.Ring()
		}
		turn.AgainIf(err != nil || x.lacksAny())
	}
}

func (x *Exchange) lacksAny() bool {
	for _, p := range x.wants {
		if !p.done {
			return true
		}
	}
	return false
}

// Look does once what Run repeats.
func (x *Exchange) Look(ctx context.Context) error {
	_, err := x.look(ctx)
	return err
}

func (x *Exchange) look(ctx context.Context) (again bool, err error) {
	view := x.View()
	if active, err := x.cfg.Prepare(ctx, view); !active || err != nil {
		return false, err
	}
	// This node announces what it has even if another could not be reached.
	pullErr := x.pullAll(ctx, view)
	announceErr := x.announce(ctx, view)
	err = errors.Join(pullErr, announceErr)
	if x.cfg.Download == nil {
		return false, err
	}
	again, failed := x.cfg.Download(ctx, view)
	return again, errors.Join(err, failed)
}

func (x *Exchange) announce(ctx context.Context, view View) error {
	notice, err := x.cfg.Notice(ctx, view)
	if notice == nil || bytes.Equal(notice, view.Notices[x.cfg.Self]) {
		return err
	}
	// A notice that comes with an error is still announced.
	announceErr := x.cfg.Members.Announce(x.cfg.Topic, notice)
	return errors.Join(err, announceErr)
}

func (x *Exchange) pullAll(ctx context.Context, view View) (err error) {
	x.looks++
	if len(view.Heard) == 0 {
		return nil
	}
	known := x.wants
	x.wants = map[string]*progress{}
	for name, from := range x.announced(view) {
		p := cmp.Or(known[name], &progress{})
		x.wants[name] = p
		want := Want{Name: name, From: from, Failures: p.failures, Returned: p.failures > 0 && len(from) > p.sources}
		p.sources = len(from)
		if p.done || !p.Due(x.looks) && !want.Returned {
			continue
		}
		whole, failed := x.cfg.Pull(ctx, want)
		p.done = whole && failed == nil
		if !p.done {
			p.Fail(x.looks, x.cfg.MaxWait)
		}
		err = cmp.Or(err, failed)
	}
	return err
}

// announced returns all that the notices name, each with its announcers that can be asked.
func (x *Exchange) announced(view View) map[string][]domain.BalaiCode {
	all := map[string][]domain.BalaiCode{}
	for member, notice := range view.Notices {
		name := x.cfg.Names(member, notice)
		from := all[name]
		if slices.Contains(view.Heard, member) {
			from = append(from, member)
		}
		all[name] = from
	}
	delete(all, "")
	return all
}

// A Backoff waits twice as many looks after each failure. The zero value is due.
type Backoff struct{ next, wait, failures int }

// Due reports whether it is time for another attempt.
func (b *Backoff) Due(look int) bool { return look >= b.next }

// Fail notes a failed attempt.
func (b *Backoff) Fail(look, maxWait int) {
	b.failures++
	b.wait = min(max(1, 2*b.wait), maxWait)
	b.next = look + b.wait
}

// RestUntil forgets the failures.
func (b *Backoff) RestUntil(look int) { *b = Backoff{next: look} }
