package domaintest

import "serasi/node/domain/data/table"

// KeepHistory makes later views tell which rows were written, as those of a real store do. Without it, a cache that
// follows the store reads everything at each request.
func (s *Store) KeepHistory() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keepsHistory = true
}

// noteWrites needs s.mu.
func (s *Store) noteWrites(keys ...Key) {
	if s.keepsHistory {
		s.writes = append(s.writes, keys...)
	}
}

// A viewWithHistory is a rowcache.History. Its moments count the written rows, from 1.
type viewWithHistory struct{ *tx }

func (v viewWithHistory) Moment() uint64 { return uint64(len(v.writes)) + 1 }

func (v viewWithHistory) WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool {
	if moment == 0 {
		return false
	}
	for _, k := range v.writes[min(moment, v.Moment())-1:] {
		if k.Table == t {
			f(k.Owner, k.ID)
		}
	}
	return true
}

func (v viewWithHistory) UnchangedSince(t table.Name, moment uint64) bool {
	isUnchanged := true
	isKnown := v.WrittenSince(t, moment, func(_, _ string) { isUnchanged = false })
	return isKnown && isUnchanged
}

func (viewWithHistory) Version(table.Name, string) (_ [2]uint64, isKnown bool) {
	return [2]uint64{}, false
}
