package peerbackup

import (
	"context"
	"errors"
	"sync"
	"time"

	"serasi/node/cluster/health"
	scheduler "serasi/node/platform/schedule"
)

// startJobs gives the periodic work to the node's scheduler. Each job sees from its own data what is due,
// because a new backup peer or a new chain begins a period of its own.
func (s *Service) startJobs(ctx context.Context, all *sync.WaitGroup) {
	for _, job := range []scheduler.Job{
		{Name: "backup-peer-check", Run: s.checkPeers, Poll: s.every, Retry: 60 * s.every},
		{Name: "backup-peer-copy", Run: s.renewBase, Poll: s.every},
	} {
		all.Go(func() { s.folder.Jobs.Run(ctx, job) })
	}
}

func (s *Service) isDue(last time.Time, period time.Duration) bool {
	return scheduler.IsDue(last, s.folder.LocalTime(), int(period/(24*time.Hour)))
}

// renewBase has Run make a new base if one is due, and waits for the result.
func (s *Service) renewBase(ctx context.Context) error {
	if o := s.offer.Load(); o == nil || !s.isDue(o.Begun, newBaseAfter) || s.folder.DB.Damage() != nil {
		return nil
	}
	return s.awaitBase(ctx, false)
}

// checkPeers has each backup peer whose check is due prove its copy. One that is off is checked when it is back.
func (s *Service) checkPeers(ctx context.Context) (err error) {
	for _, l := range s.allLanes() {
		state, proven := l.state(), s.provenAt(l.peer)
		if proven.IsZero() || !s.isDue(proven, proveEvery) || state.trouble == health.KeeperSilent {
			continue
		}
		result := make(chan error, 1)
		select {
		case l.checks <- result:
			if failure := <-result; l.state().trouble == health.KeeperFails {
				err = errors.Join(errFalseProof, failure)
			}
		case <-l.stopped:
		case <-ctx.Done():
		}
	}
	return err
}
