package access

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"serasi/node/domain"
)

// ViaMetrics is the Via of an actor whose token has the scope metrics. No action has that scope, so the access
// check refuses such an actor everything, and only AllowMetrics lets it in.
const ViaMetrics = "metrics"

// readsOfAScraper is how often a token reads the metrics before it counts as a monitoring system's.
// An admin's own token reads them too, once for each support bundle.
const readsOfAScraper = 5

// scrapers counts the reads of the metrics by tokens that may do more than that.
type scrapers struct {
	mu       sync.Mutex
	reads    map[string]int // by the token's id
	isLoaded atomic.Bool    // reads includes the tokens that were marked before this start
}

func (s *scrapers) count(id string, n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.reads == nil {
		s.reads = map[string]int{}
	}
	s.reads[id] += n
}

func (s *scrapers) has(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.reads[id] >= readsOfAScraper
}

// known returns the ids of the tokens that count as a monitoring system's, also those that have ended.
func (s *scrapers) known(tx domain.Tx) ([]string, error) {
	if err := s.load(tx); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := slices.Sorted(maps.Keys(s.reads))
	return slices.DeleteFunc(ids, func(id string) bool { return s.reads[id] < readsOfAScraper }), nil
}

// load reads Token.Scrapes, so that a token which was replaced but not revoked is still named after a restart.
// It does so once, because the health checks ask every few seconds and a balai has thousands of old tokens.
func (s *scrapers) load(tx domain.Tx) error {
	if s.isLoaded.Load() {
		return nil
	}
	err := eachRow(tx, TokensTable, "", func(_ string, t Token) {
		if t.Scrapes {
			s.count(t.ID, readsOfAScraper)
		}
	})
	s.isLoaded.Store(err == nil)
	return err
}

func mayReadMetrics(by domain.Actor) bool {
	return slices.ContainsFunc(by.Roles, func(r domain.Role) bool { return allow(r, domain.ManageNode).may })
}

// ScopesOf returns the scopes that a user can give a token.
func ScopesOf(by domain.Actor) []Scope {
	return slices.DeleteFunc(slices.Clone(scopes), func(s Scope) bool { return s == ScopeMetrics && !mayReadMetrics(by) })
}

// AllowMetrics returns nil if an authenticated token may read the metrics: one with the scope metrics or node,
// of an IT admin. The error is Forbidden.
func (a *Accounts) AllowMetrics(ctx context.Context, by domain.Actor) error {
	if by.Via == ViaMetrics && mayReadMetrics(by) {
		return nil
	}
	if err := a.guard.Authorize(ctx, by, domain.ManageNode, "", nil); err != nil {
		return err
	}
	a.scrapers.count(by.Token, 1)
	return nil
}

// AdminTokensThatScrape returns the ids of the valid tokens that a monitoring system has used, and that can also
// do an IT admin's work.
func (a *Accounts) AdminTokensThatScrape() (ids []string, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		known, err := a.scrapers.known(tx)
		if err != nil {
			return err
		}
		for _, id := range known {
			t, _, err := tokenByID(tx, id)
			if errors.Is(err, domain.Unknown) {
				continue // housekeeping deletes a token some time after its end
			}
			if err != nil {
				return err
			}
			if !t.Revoked && a.clock().Before(t.Expires) {
				ids = append(ids, id)
			}
		}
		return nil
	})
	return ids, err
}
