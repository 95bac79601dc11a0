package caselist

import (
	"serasi/node/domain"
	"serasi/node/platform/memindex"
)

// A Loader takes the index from the pass of package memindex at a start. Without it, the first query reads all cases.
type Loader struct {
	service *Service
	index   *index
	err     error
	done    chan struct{}
}

// BeginLoad makes queries wait until Finish is called.
func (s *Service) BeginLoad() *Loader {
	l := &Loader{service: s, index: newIndex(), done: make(chan struct{})}
	l.err = s.cfg.Store.View(func(tx domain.Tx) error {
		l.index.follower.Begin(tx)
		return nil
	})
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	s.cache.loading = l.done
	return l
}

// Part returns the list's share of the pass.
func (l *Loader) Part() *memindex.Part { return l.service.partFilling(l.index) }

// Finish hands over the index of a complete pass, and reads the cases again that changed meanwhile.
func (l *Loader) Finish(passErr error) {
	defer close(l.done)
	c := &l.service.cache
	c.mu.Lock()
	c.loading, c.tooLarge = nil, len(l.index.rows) >= preloadUpTo
	if l.err == nil && passErr == nil && !c.tooLarge {
		c.index = l.index
	}
	l.index = nil
	c.mu.Unlock()
	l.service.Refresh()
}

// CheckpointPart returns the list's share of a pass that only writes the checkpoint.
func (s *Service) CheckpointPart() *memindex.Part { return s.partFilling(newIndex()) }

func (s *Service) partFilling(x *index) *memindex.Part {
	return memindex.Source[summary]{
		Inputs:   s.cfg.Balai,
		Follower: &x.follower,
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*summary, error), error) {
			return func(o memindex.Owner) (*summary, error) {
				if o.Case == nil {
					return nil, nil
				}
				return s.summarize(tx, *o.Case)
			}, nil
		},
		Add: func(_ string, sum *summary) {
			if len(x.rows) < preloadUpTo {
				x.add(sum)
			}
		},
		Failed: func(owner string, _ error) { x.unreadable[domain.CaseID(owner)] = true },
	}.Part()
}
