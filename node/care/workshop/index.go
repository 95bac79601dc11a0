package workshop

import (
	"cmp"
	"maps"
	"sync"
	"sync/atomic"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// keepDays is how long a device that is done stays on the list, and an order of another
// balai on this node.
var keepDays = table.WorkOrders.Days()

// deviceIndex knows which cases to read for the list, so that a page does not read all
// that was ever made. It holds IDs only.
type deviceIndex struct {
	loaded atomic.Bool

	mu     sync.Mutex // guards those below
	cases  map[care.ID]domain.CaseID
	owners map[domain.CaseID]bool   // the values of cases
	listed map[domain.CaseID]uint64 // may have something on the list; the number of its last change
}

// Wrote says that a row was written or removed.
func (s *Service) Wrote(t table.Name, owner, id string) {
	switch t {
	case table.WorkshopPromises, table.WorkOrders, table.Courses, table.Enrolments:
		s.changes.Add(1)
	case table.Provisions, table.Cases, table.FormAnswers:
		x, c := &s.index, domain.CaseID(owner)
		x.mu.Lock()
		defer x.mu.Unlock()
		if t == table.Provisions {
			x.cases[care.ID(id)], x.owners[c] = c, true
		}
		if x.owners[c] {
			x.listed[c] = s.changes.Add(1)
		}
	}
}

// loadIndex finds the provisions that were written before the node started. It passes every case,
// so a use case that writes calls it in a view first.
func (s *Service) loadIndex(tx domain.Tx) error {
	if s.index.loaded.Load() {
		return nil
	}
	err := domain.UnguardedTx(tx).All(table.Provisions, func(owner, id string, _ func(any) error) (bool, error) {
		s.Wrote(table.Provisions, owner, id)
		return true, nil
	})
	s.index.loaded.Store(err == nil)
	return err
}

func (x *deviceIndex) caseOf(id care.ID) domain.CaseID {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.cases[id]
}

func (x *deviceIndex) listedCases() map[domain.CaseID]uint64 {
	x.mu.Lock()
	defer x.mu.Unlock()
	return maps.Clone(x.listed)
}

// unlist stops reading a case, unless it has changed since the reader's view began.
func (x *deviceIndex) unlist(id domain.CaseID, seen uint64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.listed[id] <= seen {
		delete(x.listed, id)
	}
}

// A job is one device: of a case here, or of an order from another balai.
type job struct {
	provision
	of    *domain.Case // nil for an order
	order Order
}

// jobs returns the devices that are awaited or were done lately. seen is s.changes before
// tx began.
func (s *Service) jobs(tx domain.Tx, seen uint64, wanted caseFilter) (list []job, err error) {
	if err := s.loadIndex(tx); err != nil {
		return nil, err
	}
	oldest := s.cfg.Today().Plus(-keepDays)
	for id := range s.index.listedCases() {
		if ok, err := wanted(id); err != nil {
			return nil, err
		} else if !ok {
			continue
		}
		c, all, err := provisionsOf(tx, id)
		if err != nil {
			return nil, err
		}
		before := len(list)
		for _, r := range all {
			if r.Data.IsAwaited() || r.Data.Kind == care.ProvisionAid && r.Balai == s.cfg.Balai && r.Data.Since >= oldest {
				list = append(list, s.jobOfCase(c, r))
			}
		}
		if len(list) == before {
			s.index.unlist(id, seen)
		}
	}
	err = eachOrder(tx, func(o Order) { list = append(list, o.job()) })
	return list, err
}

func (s *Service) jobOfCase(c domain.Case, r provision) job {
	r.Data.Order = OrderOf(r, s.cfg.Balai)
	return job{provision: r, of: &c}
}

// findJob answers for a case that is secret to the reader as for a device that does not exist.
func (s *Service) findJob(tx *domain.GuardedTx, id care.ID) (job, error) {
	if !domain.IsID(string(id)) {
		return job{}, errNoRecord
	}
	if o, found, err := loadOrder(tx, id); err != nil || found {
		return o.job(), err
	}
	if err := s.loadIndex(tx); err != nil {
		return job{}, err
	}
	owner := s.index.caseOf(id)
	if owner == "" {
		return job{}, errNoRecord
	}
	if _, ok, err := tx.Listed(access.RunWorkshop, owner); !ok {
		return job{}, cmp.Or(err, errNoRecord)
	}
	c, r, err := provisionOf(tx, owner, id)
	if err == nil && r.Data.Kind != care.ProvisionAid {
		err = errNoRecord
	}
	return s.jobOfCase(c, r), err
}
