package access

import (
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
)

// The back-off for sign-ins. After a few free tries each further one waits, twice as long each
// time, and nobody is ever shut out for good: a lock that others can close would be a weapon
// against the people who work here.
const (
	freeAccount = 5  // tries of one account
	freeSource  = 20 // tries from one address, behind which a whole balai may sit
	firstWait   = 30 * time.Second
	longestWait = 15 * time.Minute
	forgetAfter = 24 * time.Hour
	maxTries    = 10_000 // keys remembered
)

// tries counts the wrong tries of one key.
type tries struct {
	count int
	last  time.Time
}

// wait returns how long the next try has to wait at now.
func (t tries) wait(now time.Time, free int) time.Duration {
	if t.count < free {
		return 0
	}
	pause := firstWait << min(t.count-free, 10)
	return max(0, min(pause, longestWait)-domain.Since(now, t.last))
}

// stale reports whether t is forgotten.
func (t tries) stale(now time.Time) bool { return domain.Since(now, t.last) > forgetAfter }

// throttle counts tries before they are judged, so that many at once do not
// slip through together. Accounts that do not exist are counted too: the answer
// must not tell them apart.
type throttle struct {
	mu    sync.Mutex // guards tries
	tries map[string]tries
}

// begin counts a try of account from source, or returns how long to wait. seed
// is what the store remembers of the account from before a restart. An empty
// source is not counted.
func (t *throttle) begin(now time.Time, account, source string, seed tries) time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	a, s := t.at(account, now), t.at(source, now)
	if !seed.stale(now) && seed.count > a.count {
		a = seed
	}
	if a.last.After(now) { // the clock was set back: the wait begins now, and is no longer than any other
		a.last = now
		t.tries[account] = a
	}
	if s.last.After(now) {
		s.last = now
		t.tries[source] = s
	}
	wait := a.wait(now, freeAccount)
	if source != "" {
		wait = max(wait, s.wait(now, freeSource))
	}
	if wait > 0 {
		return wait
	}
	t.makeRoom()
	t.tries[account] = tries{a.count + 1, now}
	if source != "" {
		t.tries[source] = tries{s.count + 1, now}
		t.tries[source+account] = tries{t.at(source+account, now).count + 1, now}
	}
	return 0
}

// good forgets the tries of an account that just proved itself, also those that its
// source has of it: behind one address may sit a whole balai, and what each of them
// mistyped and put right must not add up. The wrong tries of others there stay.
func (t *throttle) good(account, source string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.tries, account)
	if s, ok := t.tries[source]; ok && source != "" {
		s.count -= min(s.count, t.tries[source+account].count)
		t.tries[source] = s
		delete(t.tries, source+account)
	}
}

// at returns the tries of key, none if they are forgotten. The caller holds mu.
func (t *throttle) at(key string, now time.Time) tries {
	if one := t.tries[key]; !one.stale(now) {
		return one
	}
	return tries{}
}

// makeRoom drops the oldest tenth of a full list, so that a flood causes a scan only now and then. An
// account that exists is counted in the store as well, so to flood the list frees nobody. The
// caller holds mu.
func (t *throttle) makeRoom() {
	const keysOfOneTry = 3
	if len(t.tries)+keysOfOneTry <= maxTries {
		return
	}
	keys := slices.SortedFunc(maps.Keys(t.tries), func(a, b string) int { return t.tries[a].last.Compare(t.tries[b].last) })
	for _, key := range keys[:len(keys)-maxTries*9/10] {
		delete(t.tries, key)
	}
}
