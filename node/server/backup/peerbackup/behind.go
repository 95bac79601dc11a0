package peerbackup

import (
	"context"
	"crypto/ed25519"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

func behindOf(f *datadir.Folder) (b restorestate.Behind) {
	_ = f.Setting(restorestate.BehindRow, &b) // an unreadable store has a check of its own
	return b
}

// IsBehind reports whether a backup peer has shown work that this node lacks, and that the head has not given up.
func (s *Service) IsBehind() bool { return behindOf(s.folder).IsOpen() }

// noteBehind remembers a genuine link that the store lacks.
func noteBehind(ctx context.Context, f *datadir.Folder, at domain.BalaiCode, evidence link) error {
	isKnown := func(b restorestate.Behind) bool {
		return evidence.Rank <= b.Rank && (b.GivenUp || !evidence.made().After(b.Peers[at]))
	}
	if isKnown(behindOf(f)) {
		return nil
	}
	return f.ChangeBehind(ctx, func(b *restorestate.Behind) {
		if isKnown(*b) {
			return
		}
		if !b.IsOpen() {
			*b = restorestate.Behind{Peers: map[domain.BalaiCode]time.Time{}}
		}
		b.Peers[at], b.Rank = evidence.made(), max(b.Rank, evidence.Rank)
	})
}

// compare reports whether the store lacks a link that a backup peer has, and remembers that. o may be nil.
func (s *Service) compare(ctx context.Context, at domain.BalaiCode, whole link, o *offer) (newer bool, _ error) {
	if whole.signed == nil {
		return false, nil
	}
	if o != nil {
		newer = !o.holds(s.folder, whole.position(), func() []link { return o.batches })
	} else { // a base may take minutes, and staff work meanwhile
		var c chain
		newer = s.folder.Setting(chainRow, &c) == nil && !c.storeHolds(s.folder, whole.position())
	}
	if !newer {
		return false, nil
	}
	if err := noteBehind(ctx, s.folder, at, whole); err != nil {
		return true, err
	}
	return true, s.skipNumbersOnce(ctx)
}

// skipNumbersOnce does not wait for the head, because a case that arrives from another balai gets a number too.
func (s *Service) skipNumbersOnce(ctx context.Context) error {
	s.skipMu.Lock()
	defer s.skipMu.Unlock()
	if b := behindOf(s.folder); !b.IsOpen() || b.Skipped {
		return nil
	}
	if err := s.folder.SkipNumbers(ctx); err != nil {
		return err
	}
	return s.folder.ChangeBehind(ctx, func(b *restorestate.Behind) { b.Skipped = true })
}

// The head's decisions, as the audit trail names them.
const (
	actGoOn   = "go on while behind"
	actGiveUp = "give up newer copy"
)

// GoOn allows all work on a node that is behind. Its backup peers keep their copy, which can still be fetched.
// The error is Conflict if they have nothing newer.
func (s *Service) GoOn(ctx context.Context, by domain.Actor) error {
	if err := s.beginDecision(ctx, by, actGoOn); err != nil {
		return err
	}
	return s.folder.ChangeBehind(ctx, func(b *restorestate.Behind) { b.WentOn = true })
}

// GiveUpNewer lets a node that came back from an older state go on from there for good. What its backup peers have
// beyond that ends with its term. The error is Conflict if they have nothing newer.
func (s *Service) GiveUpNewer(ctx context.Context, by domain.Actor) error {
	if err := s.beginDecision(ctx, by, actGiveUp); err != nil {
		return err
	}
	if s.OnGiveUp != nil {
		if err := s.OnGiveUp(ctx, behindOf(s.folder).Gap().To); err != nil {
			return err
		}
	}
	var rank uint64
	if o := s.offer.Load(); o != nil {
		rank = o.Rank
	}
	for _, l := range s.allLanes() {
		rank = max(rank, l.state().rank)
	}
	defer loop.Wake(s.bell)
	return s.folder.ChangeBehind(ctx, func(b *restorestate.Behind) { b.GivenUp, b.Rank = true, max(b.Rank, rank) })
}

func (s *Service) beginDecision(ctx context.Context, by domain.Actor, act string) error {
	err := s.folder.Guard().Write(ctx, by, access.ChooseKeepers, "", func(r *domain.GuardedTx) error {
		r.Line.Act = act
		if err := access.NotSuspended(r); err != nil && act == actGiveUp {
			return err
		}
		b, err := restorestate.BehindOf(r)
		if err == nil && !b.IsOpen() {
			return domain.Conflict.Because("no backup peer has anything that this node lacks")
		}
		return err
	})
	if err != nil {
		return err
	}
	return s.skipNumbersOnce(ctx)
}

// oldestRank is the rank below which every chain counts as past.
func (c chain) oldestRank() uint64 {
	if len(c.Past) > 0 {
		return c.Past[0].Rank
	}
	return c.Rank
}

// awaitsPeers reports whether one of the backup peers has not shown its copy in this run.
func (s *Service) awaitsPeers(peers []domain.BalaiCode) bool {
	lanes := s.allLanes()
	return slices.ContainsFunc(peers, func(code domain.BalaiCode) bool {
		return !slices.ContainsFunc(lanes, func(l *lane) bool { return l.peer == code && l.state().compared })
	})
}

// AskIfBehind compares a stopped node with the backup peers that answer. It takes no part in the ledger.
// It reports whether one of them has work that the node lacks. The node remembers a yes.
func AskIfBehind(ctx context.Context, cfg datadir.Config) (bool, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (bool, error) { return askIfBehind(ctx, f) })
}

func askIfBehind(ctx context.Context, f *datadir.Folder) (bool, error) {
	var was chain
	if err := f.Setting(chainRow, &was); err != nil {
		return false, err
	}
	line, err := member.Call(f.Config, f.ID)
	if err != nil {
		return false, err
	}
	defer line.Close() //nolint:errcheck // it has only asked
	err = noteIfBehind(ctx, f, was, survey(ctx, line, line.Members))
	return behindOf(f).IsOpen(), err
}

// noteIfBehind trusts only the folder's own key, because a single member that answers could vouch for any other.
func noteIfBehind(ctx context.Context, f *datadir.Folder, was chain, holdings map[domain.BalaiCode]*holding) error {
	for code, h := range holdings {
		l, err := genuineLink(h.Whole, f.ID.Balai(), []ed25519.PublicKey{f.ID.PublicKey()})
		if err != nil || was.storeHolds(f, l.position()) {
			continue
		}
		if err := noteBehind(ctx, f, code, l); err != nil {
			return err
		}
	}
	return nil
}
