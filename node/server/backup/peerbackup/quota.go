package peerbackup

import "serasi/node/domain"

const (
	gigabyte = 1e9

	// copiesABalai is how many full copies one balai may have in the whole federation: two at its backup
	// peers, and two more while it changes them.
	copiesABalai = 2 * backupPeersWanted
	// Whatever others state, a balai gets one part in leastShare of the limit.
	leastShare = 100
)

// limitFor returns how many bytes a balai may store here. What it has at other members counts, so that it
// cannot take the full limit at every node. No member's statement counts for more than one copy.
func (s *Service) limitFor(balai domain.BalaiCode) int64 {
	limit := s.settings().limit()
	left := copiesABalai * limit
	for code, said := range s.statements() {
		if code != balai && code != s.folder.ID.Balai() {
			left -= min(int64(said.Gigabytes[balai])*gigabyte, limit)
		}
	}
	return min(limit, max(left, limit/leastShare))
}

// gigabytesKept rounds down, so that the statement seldom changes.
func (s *Service) gigabytesKept() map[domain.BalaiCode]uint32 {
	all := map[domain.BalaiCode]uint32{}
	for _, w := range s.allWards() {
		w.mu.Lock()
		if w.used >= gigabyte {
			all[w.code] = uint32(w.used / gigabyte)
		}
		w.mu.Unlock()
	}
	return all
}
