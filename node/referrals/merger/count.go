package merger

import (
	"maps"
	"time"

	"serasi/node/domain"
)

// recountEvery bounds how long an erasure, which changes no counter, stays unnoticed.
const recountEvery = time.Minute

// A recount is the result of CountCases, with the node's counters at that time.
type recount struct {
	counters, cases map[domain.State]int
	at              time.Time
}

// CountCases reads every case. The node's counters are quicker, but they include erased cases, which can never move.
func (s *Service) CountCases() (map[domain.State]int, error) {
	states := map[domain.State]int{}
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		return domain.CasesTable.All(tx, func(_, _ string, c domain.Case) error {
			states[c.State]++
			return nil
		})
	})
	return states, err
}

// casesLeft is exact while nothing moves, which is when the merger may be over.
func (s *Service) casesLeft(isMoving bool) (map[domain.State]int, error) {
	counters, err := s.cfg.CountCases()
	if err != nil || isMoving {
		return counters, err
	}
	if maps.Equal(counters, s.counted.counters) && time.Since(s.counted.at) < recountEvery {
		return s.counted.cases, nil
	}
	cases, err := s.CountCases()
	if err != nil {
		return nil, err
	}
	s.counted = recount{counters: counters, cases: cases, at: time.Now()}
	return cases, nil
}
