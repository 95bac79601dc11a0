package peerbackup

import (
	"context"
	"sync"
)

// Flush sends the last changes to the backup peers that answer, until ctx ends. Call it after Run has returned.
// It makes no base, which could take minutes.
func (s *Service) Flush(ctx context.Context) {
	s.stopped.Store(true)
	c, last := s.cutter, s.offer.Load()
	if c == nil || c.named == nil || last == nil || s.rank.Load() > 0 {
		return
	}
	if err := c.batch(ctx, false); err != nil {
		s.folder.Log.Warn("the last changes wait for the next start", "err", err)
		return
	}
	o, ok := c.extend(last)
	if !ok {
		return
	}
	s.offer.Store(o)
	var all sync.WaitGroup
	defer all.Wait()
	for _, l := range s.allLanes() {
		if state := l.state(); state.trouble != "" || state.heard.IsZero() {
			continue
		}
		all.Go(func() {
			l.known, l.checkDue = false, false // the stop may have interrupted a call
			if err := l.round(ctx); err != nil {
				s.folder.Log.Warn("a backup peer lacks the last changes until the next start", "keeper", l.keeper, "err", err)
			}
		})
	}
}
