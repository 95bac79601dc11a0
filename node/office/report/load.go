package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
	"serasi/node/platform/memindex"
)

// A Loader takes the digests of all cases from a pass of package memindex. Reports are right without
// it, but the first one would have to read all cases.
type Loader struct {
	svc    *Service
	loaded *memory
	room   slabs
	words  map[string]string
	err    error // of NewLoader
	failed bool  // the digests are incomplete
}

// A caseSummary is what the checkpoint holds of one owner.
type caseSummary struct {
	digest *digest // it may reach further back than today's horizon
	tables uint64  // a bit for each of careTables in which the owner has rows
	isOld  bool    // the case was over at the horizon, and has no digest
}

// NewLoader must be called before the pass begins.
func (svc *Service) NewLoader(tx domain.Tx) *Loader {
	m := svc.newMemory()
	m.forget()
	calendar, err := svc.cfg.Calendar(tx) // whoever asks for a report is told the error
	m.moment, m.horizon, m.calendar = rowcache.MomentOf(tx), svc.usualHorizon(), calendar
	if err == nil {
		m.assessment, err = forms.HistoryOf(tx, forms.Assessment)
	}
	erased, erasedErr := erasedCountsTable.Row(tx, domain.NodeOwner, firstEntryRow)
	for _, t := range erased.Tables { // the pass sees only the records that are left
		m.keeps[t] = true
	}
	m.follower.Begin(tx)
	for _, t := range careTables {
		m.moment.Written(tx, t, func(_, _ string) {}) // the store remembers writes from here on
	}
	return &Loader{svc: svc, loaded: m, words: map[string]string{}, err: cmp.Or(err, erasedErr)}
}

// Part returns the report's share of the pass.
func (l *Loader) Part() *memindex.Part {
	m := l.loaded
	return memindex.Source[caseSummary]{
		Inputs: []any{m.balai, m.calendar, m.assessment},
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*caseSummary, error), error) {
			return func(o memindex.Owner) (*caseSummary, error) { return m.summaryOf(tx, o) }, l.err
		},
		Follower: m.follower,
		Add:      l.add,
		Failed:   func(string, error) { l.failed = true },
	}.Part()
}

func (m *memory) summaryOf(tx domain.Tx, o memindex.Owner) (s *caseSummary, err error) {
	s = new(caseSummary)
	for i, t := range careTables {
		found, err := stored.HasRows(tx, t, o.ID)
		if err != nil {
			return nil, err
		}
		if found {
			s.tables |= 1 << i
		}
	}
	if o.Case == nil {
		return s, nil
	}
	s.isOld, err = m.wasOverAtHorizon(tx, *o.Case)
	if err != nil || s.isOld {
		return s, err
	}
	s.digest, err = m.digestOf(tx, *o.Case)
	return s, err
}

func (l *Loader) add(_ string, s *caseSummary) {
	m, d := l.loaded, s.digest
	for i, t := range careTables {
		if s.tables&(1<<i) != 0 {
			m.keeps[t] = true
		}
	}
	m.hasOlderCases = m.hasOlderCases || s.isOld
	if d == nil || l.failed {
		return
	}
	if len(m.cases) == prepareUpTo {
		m.cases, l.failed = nil, true
		return
	}
	for i := range d.marks {
		l.share(&d.marks[i].code, &d.marks[i].about)
	}
	if served := d.served; served != nil {
		for i := range served.groups {
			l.share(&served.groups[i])
		}
		for i := range served.spans {
			l.share(&served.spans[i].how, &served.spans[i].why)
		}
	}
	m.cases = append(m.cases, l.room.copy(*d))
}

// share makes equal words use the same memory.
func (l *Loader) share(words ...*string) {
	for _, word := range words {
		if known, ok := l.words[*word]; ok {
			*word = known
		} else {
			l.words[*word] = *word
		}
	}
}

// Finish gives the digests of a complete pass to the service, unless that has read the cases by itself
// meanwhile. It rereads the cases that were written or erased since NewLoader.
func (l *Loader) Finish(tx domain.Tx) {
	m, loaded := l.svc.memory, l.loaded
	m.mu.Lock()
	defer m.mu.Unlock()
	if l.failed || l.err != nil || m.moment != 0 {
		return
	}
	slices.SortFunc(loaded.cases, func(a, b *digest) int { return cmp.Compare(a.id, b.id) })
	m.forget()
	m.moment, m.horizon, m.calendar, m.assessment = loaded.moment, loaded.horizon, loaded.calendar, loaded.assessment
	m.keeps, m.cases, m.hasOlderCases, m.follower = loaded.keeps, loaded.cases, loaded.hasOlderCases, loaded.follower
	if stale, all := m.follower.Stale(tx, time.Time{}); all || m.readChanged(tx, stale) != nil {
		m.forget()
	}
}
