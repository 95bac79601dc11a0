package workshop

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// keepDays is how long a device that is done stays on the list, and an order of another
// balai on this node.
var keepDays = table.WorkOrders.Days()

// deviceIndex knows which cases to read for the list, so that a page does not read all
// that was ever made. It holds IDs only.
type deviceIndex struct {
	follower rowcache.Follower

	mu      sync.Mutex // guards those below
	cases   map[care.ID]domain.CaseID
	listed  map[domain.CaseID]bool // has something on the list
	changes uint64                 // counts what may have changed the description
}

// descriptionKey is that of what Describe keeps.
var descriptionKey = rowcache.Key{ID: "description"}

// catchUp makes the index as new as tx. It may pass every case, so a use case that writes calls it in a view first.
func (s *Service) catchUp(tx domain.Tx) error {
	x := &s.index
	tx = domain.UnguardedTx(tx)
	x.mu.Lock()
	defer x.mu.Unlock()
	stale, all := x.follower.Stale(tx, s.cfg.Now())
	if all {
		x.cases, x.listed = map[care.ID]domain.CaseID{}, map[domain.CaseID]bool{}
		x.changes++
		err := stored.AllIDs(tx, table.Provisions, func(owner, _ string) (bool, error) {
			stale = append(stale, rowcache.Key{Owner: owner})
			return true, nil
		})
		if err != nil {
			x.follower.Reset()
			return err
		}
	}
	tracker := rowcache.Track(tx)
	for _, key := range slices.Compact(stale) {
		id := domain.CaseID(key.Owner)
		if key != descriptionKey && x.follower.Derive(tracker, key, func() error { return s.indexCase(tracker, id) }) != nil {
			x.listed[id] = true // whoever may read the case is told the error
		}
		if key == descriptionKey || x.listed[id] {
			x.changes++
		}
	}
	return nil
}

// indexCase needs the lock of the index.
func (s *Service) indexCase(tx domain.Tx, id domain.CaseID) error {
	delete(s.index.listed, id)
	if has, err := stored.HasRows(tx, table.Provisions, string(id)); !has {
		return err
	}
	_, all, err := provisionsOf(tx, id)
	for _, r := range all {
		s.index.cases[r.ID] = id
		if s.isListed(r) {
			s.index.listed[id] = true
			rowcache.Expires(tx, s.cfg.Now().AddDate(0, 0, 1))
		}
	}
	return err
}

func (s *Service) isListed(r provision) bool {
	isOwnDevice := r.Data.Kind == care.ProvisionAid && r.Balai == s.cfg.Balai
	return r.Data.IsAwaited() || isOwnDevice && r.Data.Since >= s.cfg.Today().Plus(-keepDays)
}

func (x *deviceIndex) caseOf(id care.ID) domain.CaseID {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.cases[id]
}

func (x *deviceIndex) listedCases() (ids []domain.CaseID, changes uint64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	return slices.Collect(maps.Keys(x.listed)), x.changes
}

// A job is one device: of a case here, or of an order from another balai.
type job struct {
	provision
	of    *domain.Case // nil for an order
	order Order
}

// jobs returns the devices that are awaited or were done lately. The caller has called catchUp.
func (s *Service) jobs(tx domain.Tx, wanted caseFilter) (list []job, err error) {
	ids, _ := s.index.listedCases()
	for _, id := range ids {
		if ok, err := wanted(id); err != nil {
			return nil, err
		} else if !ok {
			continue
		}
		c, all, err := provisionsOf(tx, id)
		if err != nil {
			return nil, err
		}
		for _, r := range all {
			if s.isListed(r) {
				list = append(list, s.jobOfCase(c, r))
			}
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
// The caller has called catchUp.
func (s *Service) findJob(tx *domain.GuardedTx, id care.ID) (job, error) {
	if !domain.IsID(string(id)) {
		return job{}, errNoRecord
	}
	if o, found, err := loadOrder(tx, id); err != nil || found {
		return o.job(), err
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
