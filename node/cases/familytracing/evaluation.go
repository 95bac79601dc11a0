package familytracing

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
)

// The asker fetches each evaluation over the connection that has brought its blinded keys. If the holder
// sent it, that would take a second connection, whose handshake costs more bytes than the whole question.
const (
	fetchPatience = 30 * time.Second
	maxMissed     = 5
)

// Give returns to a balai the evaluation of its own question.
func (s *Service) Give(_ context.Context, from peer.Caller, id string) (content []byte, err error) {
	if !domain.IsID(id) {
		return nil, peer.ErrNotFound
	}
	var h heardRow
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		_, err := tracingHeardTable.Get(tx, domain.NodeOwner, heardID(from.Balai, id), &h)
		return err
	})
	if err == nil && h.Evaluated == nil {
		err = errNoTrackingRecord
	}
	return h.Evaluated, err
}

// Fetch gets the evaluations that are ready, and queues the seal for each. Run calls it; it must not be called concurrently.
func (s *Service) Fetch(ctx context.Context) error {
	ready := map[domain.BalaiCode][]string{}
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		open, err := trackingRecords(tx, func(m TrackingRecord) bool { return m.Kind == aQuestion && !m.Ended })
		for _, m := range open {
			var q questionRow
			_, failed := tracingQuestionsTable.Get(tx, m.Case, m.ID, &q)
			for code := range q.Ready {
				ready[code] = append(ready[code], m.ID)
			}
			err = errors.Join(err, failed)
		}
		return err
	})
	var all sync.WaitGroup
	failed := make([]error, len(ready))
	for i, code := range slices.Sorted(maps.Keys(ready)) {
		all.Go(func() {
			for _, id := range ready[code] {
				evaluated := s.fetchOne(ctx, code, id)
				// An answer that fails does not hold up the others.
				takeErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.takeEvaluation(tx, code, id, evaluated) })
				failed[i] = errors.Join(failed[i], takeErr)
			}
		})
	}
	all.Wait()
	return errors.Join(err, errors.Join(failed...))
}

// fetchOne returns nil if the line is down, or the holder has forgotten the question.
func (s *Service) fetchOne(ctx context.Context, from domain.BalaiCode, id string) []byte {
	ctx, cancel := context.WithTimeout(ctx, fetchPatience)
	defer cancel()
	evaluated, err := s.cfg.Peers.Fetch(ctx, from, peer.TracingEvaluation, id, 0)
	if err != nil {
		s.cfg.Log.Info("the evaluation of a question did not come", "balai", from, "err", err)
		return nil
	}
	return evaluated
}

// takeEvaluation leaves the waiting for a line to the courier: if none has come, the blinded keys go again.
func (s *Service) takeEvaluation(tx domain.Tx, from domain.BalaiCode, id string, evaluated []byte) error {
	m, q, open, err := openQuestion(tx, id, from)
	if err != nil {
		return err
	}
	if !open || !q.Ready[from] {
		return nil
	}
	delete(q.Ready, from)
	switch {
	case q.Reach[from] != Sending:
	case evaluated != nil:
		err = s.seal(tx, m, &q, from, evaluated)
		if err != nil {
			return err
		}
	case q.Missed[from] < maxMissed:
		q.Missed = with(q.Missed, from, q.Missed[from]+1)
		err = s.sendBlinded(tx, m, &q, from)
		if err != nil {
			return err
		}
	default:
		q.Reach[from] = Unreached
	}
	return tracingQuestionsTable.Put(tx, m.Case, id, q)
}
