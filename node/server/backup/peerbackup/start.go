package peerbackup

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
)

const (
	// startWait is how long requests wait after a start for a backup peer that neither answers nor fails.
	startWait = 10 * time.Second

	// A call to a peer behind a router fails until gossip has told which relay reaches it. So it is repeated every
	// startRetry during the first gossipWait, and after that while gossip says that the peer runs.
	gossipWait = 3 * time.Second
	startRetry = 100 * time.Millisecond
)

// AskAtStart asks all backup peers whether this node was reverted, and for the revocations that it lacks. It calls
// heard once a peer with a copy has answered and its revocations are carried out, or all have failed, or after startWait.
// Call Run only after that.
func (s *Service) AskAtStart(ctx context.Context, heard func()) {
	list := s.revocations.Load()
	if list == nil {
		heard()
		return
	}
	limited, cancel := context.WithTimeout(ctx, startWait)
	defer cancel()
	var all sync.WaitGroup
	defer all.Wait()
	defer heard()
	peers := s.knownPeers()
	answers := make(chan bool, len(peers))
	for _, peer := range peers {
		all.Go(func() { answers <- s.askUntilReached(limited, peer) })
	}
	for range peers {
		if hasAnswered := <-answers; hasAnswered {
			s.repeatHeard(limited, list) // the access check obeys what is left, until Run has carried it out
			return
		}
	}
}

// askUntilReached reports whether a peer has answered, and has a copy.
func (s *Service) askUntilReached(ctx context.Context, peer domain.BalaiCode) bool {
	began := time.Now()
	for {
		mayBeReachedSoon := time.Since(began) < gossipWait || s.federation.Presence(peer).Alive
		newest, _, _, err := s.laneForOneCall(peer).askHolding(ctx)
		if err == nil {
			return newest.signed != nil
		}
		isWorthRepeating := mayBeReachedSoon && errors.Is(err, domain.Unavailable)
		if !isWorthRepeating || !loop.Pause(ctx, startRetry, nil) {
			return false
		}
	}
}

// knownPeers returns the backup peers in force, and those that say that they still have a copy.
func (s *Service) knownPeers() []domain.BalaiCode {
	all := slices.Concat(s.settings().InForce, s.statedBackupPeersOf(s.folder.ID.Balai()))
	slices.Sort(all)
	return slices.Compact(all)
}

// laneForOneCall returns a lane that does not run. It serves before Run and after it.
func (s *Service) laneForOneCall(peer domain.BalaiCode) *lane {
	isFormer := !slices.Contains(s.settings().InForce, peer)
	return &lane{service: s, peer: peer, laneState: laneState{former: isFormer}}
}

// AskWhetherBehind is IsBehind after each backup peer has had a chance to show its copy.
func (s *Service) AskWhetherBehind(ctx context.Context) bool {
	if s.IsBehind() {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, startWait)
	defer cancel()
	var all sync.WaitGroup
	for _, peer := range s.knownPeers() {
		all.Go(func() { _, _, _, _ = s.laneForOneCall(peer).askHolding(ctx) }) // a peer may be among the lost servers
	}
	all.Wait()
	return s.IsBehind()
}
