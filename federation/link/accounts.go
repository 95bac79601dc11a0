package link

import (
	"cmp"
	"slices"
	"sync"
	"time"
)

// The limits of a relay. They bind the caller, so that nobody can use up what another
// member may receive.
const (
	callsAMember  = 256 // at once; a leader keeps about five to each member
	callsAGuest   = 4
	originsARelay = 4 // all that one relay passes on may use the limits of so many members
	guestCall     = time.Minute
	guestPerDay   = 256 << 20 // bytes; a newcomer asks every few seconds until it is admitted
)

// accounts count what a relay moves for each balai.
type accounts struct {
	mu       sync.Mutex // guards all
	perDay   uint64
	all      map[string]*account
	passedOn map[payer]*account // without an origin: all calls that this relay passes on
}

type account struct {
	bytes uint64    // of calls in which it took part, since the port was opened
	spent uint64    // by its own calls, since day
	day   time.Time // for durations
}

func (a *accounts) setLimit(perDay uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.perDay = perDay
}

// of returns the account of a balai as of today. Callers hold mu.
func (a *accounts) of(id string) *account {
	return today(&a.all, id)
}

// A payer is whom a call is charged to. A call that another relay passes on is charged to its origin, apart
// from that member's own calls: only the relay says who the origin is, and it must not be able to use up their day.
type payer struct{ from, origin string }

func (c *call) payer() payer { return payer{c.from, c.origin} }

// anyNewcomer is the origin of all calls that are passed on for somebody who is no member.
const anyNewcomer = "*"

func (e *Endpoint) originOf(asked relayRequest) string {
	if asked.onward || len(asked.proof) == 0 {
		return ""
	}
	if origin, member := e.registry.Find(string(asked.proof)); member {
		return origin.ID
	}
	return anyNewcomer
}

func today[K comparable](all *map[K]*account, key K) *account {
	if *all == nil {
		*all = map[K]*account{}
	}
	one := (*all)[key]
	if one == nil {
		one = &account{}
		(*all)[key] = one
	}
	if time.Since(one.day) >= 24*time.Hour {
		one.day, one.spent = time.Now(), 0
	}
	return one
}

// charge counts n more bytes of a call, unless its caller has used up the day.
func (a *accounts) charge(c *call, n uint64) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	limit := a.perDay
	if c.guest || c.origin == anyNewcomer {
		limit = min(limit, guestPerDay)
	}
	paying, relay := a.of(c.from), &account{}
	if c.origin != "" {
		paying, relay = today(&a.passedOn, c.payer()), today(&a.passedOn, payer{from: c.from})
	}
	if paying.spent >= limit || relay.spent/originsARelay >= a.perDay {
		return false
	}
	paying.spent += n
	relay.spent += n
	a.of(c.from).bytes += n
	if n > 0 { // else any code that is asked for would get an account
		a.of(c.to).bytes += n
	}
	return true
}

// A Load is what a relay does for one balai.
type Load struct {
	ID    string
	Line  bool   // that balai holds a line to this port
	Bytes uint64 // passed on to it and from it since the port was opened
	Spent bool   // its calls have moved all that a day allows
}

// Loads returns what this port carries, in the order of the codes.
func (e *Endpoint) Loads() (all []Load) {
	k := &e.relayServer
	k.mu.Lock()
	defer k.mu.Unlock()
	a := &k.accounts
	a.mu.Lock()
	defer a.mu.Unlock()
	for id := range k.controls {
		a.of(id)
	}
	for id := range a.all {
		if one, line := a.of(id), k.controls[id] != nil; line || one.bytes > 0 {
			all = append(all, Load{ID: id, Line: line, Bytes: one.bytes, Spent: one.spent > 0 && one.spent >= a.perDay})
		}
	}
	slices.SortFunc(all, func(x, y Load) int { return cmp.Compare(x.ID, y.ID) })
	return all
}
