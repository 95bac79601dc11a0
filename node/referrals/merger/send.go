package merger

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

const (
	// maxUnderWay bounds how many cases are frozen if the other server goes off.
	maxUnderWay = 20
	retryEvery  = 10 * time.Minute
)

// send offers the next cases to the successor.
func (s *Service) send(ctx context.Context, r *record) error {
	open, moved, transfersErr := s.cfg.Handoffs.MergerTransfers(r.To)
	states, err := s.casesLeft(len(open)+len(s.queue) > 0)
	if err := errors.Join(transfersErr, err); err != nil {
		return err
	}
	p := progress{underWay: len(open), moved: moved, closed: states[domain.Closed]}
	p.open = max(0, states[domain.Open]+states[domain.Arriving]+states[domain.OnOffer]-p.underWay)
	s.setProgress(r.From, p)
	r.Done = r.Done || p.open+p.closed+p.underWay == 0
	mayMove := !r.Approved.IsZero() && s.cfg.Releases.Of(r.To) == peer.Supported
	if r.Done || !mayMove {
		return nil
	}
	if err := s.refill(); err != nil {
		return err
	}
	free := maxUnderWay - p.underWay
	if moved == 0 { // the other head may not have approved yet, and staff go on working meanwhile
		free = 1 - p.underWay
	}
	return s.offerNext(ctx, r.To, free)
}

func (s *Service) offerNext(ctx context.Context, to domain.BalaiCode, free int) error {
	if free <= 0 || len(s.queue) == 0 {
		return nil
	}
	backlog, err := s.cfg.TableHooks().Backlog(s.cfg.Store)
	if err != nil {
		return err
	}
	for ; free > 0 && len(s.queue) > 0 && ctx.Err() == nil; free-- {
		id := s.queue[0]
		s.queue = s.queue[1:]
		s.noteOutcome(id, s.offer(ctx, id, to, backlog.Cases[id]))
	}
	return nil
}

func (s *Service) noteOutcome(id domain.CaseID, err error) {
	if err == nil || errors.Is(err, domain.NotFound) { // erased meanwhile
		return
	}
	s.cfg.Log.Warn("a case cannot move to the successor yet", "case", id, "err", err)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.blocked[id] = err
}

// refill lists the cases again once all have had their turn: some were blocked, or their offer has expired.
func (s *Service) refill() (err error) {
	s.mu.Lock()
	due := len(s.queue) == 0 && time.Since(s.listedAt) >= retryEvery
	if due {
		s.listedAt, s.blocked = time.Now(), map[domain.CaseID]error{}
	}
	s.mu.Unlock()
	if due {
		s.queue, err = stored.In(s.cfg.Store.View, casesToMove)
	}
	return err
}

// casesToMove puts open cases before the archive, which may take days. The very first is a closed one,
// because it stays frozen until the other head approves.
func casesToMove(tx domain.Tx) ([]domain.CaseID, error) {
	var open, closed []domain.CaseID
	err := domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
		var c domain.Case
		err := decode(&c)
		if c.State == domain.Open {
			open = append(open, c.ID)
		}
		if c.State == domain.Closed {
			closed = append(closed, c.ID)
		}
		return true, err
	})
	first := min(1, len(closed))
	return slices.Concat(closed[:first], open, closed[first:]), err
}

// offer keeps a case here while the person waits for something that does not move with it.
func (s *Service) offer(ctx context.Context, id domain.CaseID, to domain.BalaiCode, waitsFor table.Work) error {
	switch waitsFor {
	case "":
		return s.cfg.Handoffs.OfferToSuccessor(ctx, id, s.holdersFor(to))
	case table.PrivacyWork:
		return domain.Conflict.Because("a data subject request or an erasure is still open; finish it first")
	case table.EntryWork:
		return domain.Conflict.Because("an entry from the field waits for a decision; file or discard it first")
	case table.OutsideWork:
		return domain.Conflict.Because("a referral to a partner is still open; close or recall it first")
	default:
		return domain.Conflict.Because("work on this case is still open; finish it first")
	}
}
