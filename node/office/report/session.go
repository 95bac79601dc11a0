package report

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
)

// A session counts months for one request, while it holds the lock of the memory.
type session struct {
	*memory
	svc       *Service
	tx        *rowcache.Tracker
	registers *dataset // read when the first month is counted
}

// reports returns n months up to last as people see them, the newest first.
func (svc *Service) reports(ctx context.Context, tx domain.Tx, last Month, n int) (list []Report, err error) {
	for len(last.Add(1-n).CheckPeriod()) > 0 && n > 1 {
		n--
	}
	err = svc.counting(ctx, tx, last.Add(1-n), func(s *session) error {
		for back := range n {
			r, err := s.report(last.Add(-back))
			if err != nil {
				return err
			}
			list = append(list, r)
		}
		return nil
	})
	return list, err
}

// A monthRange is the first and the last month of a period.
type monthRange struct{ first, last monthNumber }

func (p period) months() monthRange { return monthRange{p.first, p.last} }

func (s *session) period(month Month) period {
	from, until := month.Bounds(s.zone)
	first, last := numberOfMonth(from), numberOfMonth(until)-1
	today := domain.DayOf(s.svc.now().In(s.zone))
	return period{month: month, first: first, last: last, from: from, until: until, zone: s.zone, today: today}
}

// report counts a month only if something that it rests on was written since it was counted last.
func (s *session) report(month Month) (Report, error) {
	p := s.period(month)
	kept, found := s.reports[p.months()]
	isOfToday := kept.report.Over || kept.counted == p.today
	if !found || !isOfToday || kept.firstEntry != s.firstEntry() || !kept.basis.Holds(s.tx) {
		now, err := s.sum(month)
		if err != nil {
			return Report{}, err
		}
		was, err := s.snapshot(month)
		if err != nil {
			return Report{}, err
		}
		if len(s.reports) > keptMonths {
			clear(s.reports)
		}
		basis := s.tx.Basis()
		kept = keptReport{report: signedOrLive(now, was), basis: basis, firstEntry: s.firstEntry(), counted: p.today}
		s.reports[p.months()] = kept
	}
	r := kept.report.clone()
	r.Computed = s.svc.now()
	r.Over = !r.Computed.Before(p.until)
	if count := s.damaged(); count > 0 {
		r.Warnings = slices.Insert(r.Warnings, 0, FigureCheck{Code: checkDamaged, Count: count})
	}
	return r, nil
}

func (r Report) clone() Report {
	r.Figures, r.Corrections, r.Clusters = slices.Clone(r.Figures), slices.Clone(r.Corrections), slices.Clone(r.Clusters)
	r.Earlier, r.Warnings = slices.Clone(r.Earlier), slices.Clone(r.Warnings)
	r.Breakdowns = slices.Clone(r.Breakdowns)
	for i, b := range r.Breakdowns {
		r.Breakdowns[i].Rows = slices.Clone(b.Rows)
	}
	if r.Signed != nil {
		r.Signed = new(*r.Signed)
	}
	return r
}

// snapshot returns what was signed of a month, or nil. The caller must not change it.
func (s *session) snapshot(month Month) (*snapshot, error) {
	if kept := s.signed[month]; kept.basis.Holds(s.tx) {
		s.tx.Include(kept.basis)
		return kept.snapshot, nil
	}
	delete(s.signed, month)
	tx := rowcache.Track(s.tx)
	was, err := snapshotOf(tx, month)
	if was == nil {
		return nil, err
	}
	if len(s.signed) > keptMonths {
		clear(s.signed)
	}
	was.shareStrings()
	s.signed[month] = keptSnapshot{was, tx.Basis()}
	return was, nil
}

// shareStrings shrinks a snapshot in memory: the same ids and groups stand in it many times.
func (s *snapshot) shareStrings() {
	groups := map[string][]string{}
	for i := range s.Movers {
		m := &s.Movers[i]
		key := strings.Join(m.Start, "\x00")
		if groups[key] == nil {
			groups[key] = m.Start
		}
		m.Case, m.Start = domain.CaseID(interned(string(m.Case))), groups[key]
	}
	for _, ids := range s.Cases {
		for i, id := range ids {
			ids[i] = domain.CaseID(interned(string(id)))
		}
	}
}
