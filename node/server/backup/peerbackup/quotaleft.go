package peerbackup

import (
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// quotaStepMB is coarse, so that the statement seldom changes.
const quotaStepMB = 20

// quotasLeft returns how many more megabytes each balai may store here.
func (s *Service) quotasLeft() map[domain.BalaiCode]uint32 {
	limit, left := s.settings().limit(), map[domain.BalaiCode]uint32{}
	for _, w := range s.allWards() {
		w.mu.Lock()
		left[w.code] = uint32(max(0, limit-w.used) / 1e6 / quotaStepMB * quotaStepMB)
		w.mu.Unlock()
	}
	return left
}

// ownQuotasLeft returns how many more bytes the backup peers say that this balai may store.
func (s *Service) ownQuotasLeft(peers []health.BackupPeer) map[domain.BalaiCode]uint64 {
	said, left := s.statements(), map[domain.BalaiCode]uint64{}
	for _, peer := range peers {
		if megabytes, stated := said[peer.Balai].QuotaLeftMB[s.folder.ID.Balai()]; stated {
			left[peer.Balai] = uint64(megabytes) * 1e6
		}
	}
	return left
}
