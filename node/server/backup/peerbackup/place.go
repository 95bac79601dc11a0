package peerbackup

import (
	"cmp"
	"slices"
	"sync"

	"serasi/node/domain"
)

// A placement keeps a balai and both its copies out of one earthquake.
type placement struct {
	federation Federation
	island     string // of this balai; empty if it is not known
	said       func() map[domain.BalaiCode]statement
}

func placeOf(s *Service) placement {
	return placement{s.federation, s.federation.Presence(s.folder.ID.Balai()).Island, sync.OnceValue(s.statements)}
}

// inGoodStanding leaves out those that have left or are suspended.
func (p placement) inGoodStanding(codes []domain.BalaiCode) []domain.BalaiCode {
	members := p.federation.Incarnations()
	return slices.DeleteFunc(slices.Clone(codes), func(code domain.BalaiCode) bool {
		hasLeft := members != nil && members[code] == ""
		return hasLeft || p.federation.IsSuspended(code)
	})
}

func (p placement) isFar(code domain.BalaiCode) bool {
	island := p.federation.Presence(code).Island
	return p.island != "" && island != "" && island != p.island
}

// canBegin reports whether a member could take a first copy now.
func (p placement) canBegin(code domain.BalaiCode) bool {
	return p.federation.Presence(code).Alive && !p.said()[code].Full
}

// farPeer returns the best backup peer on another island, unless the head has chosen one. The best can mail this
// balai's admin, and stays on. Among equals the order of candidates decides, which has those in force first.
func (p placement) farPeer(chosen, candidates, inForce []domain.BalaiCode) []domain.BalaiCode {
	if slices.ContainsFunc(chosen, p.isFar) {
		return nil
	}
	far := slices.DeleteFunc(slices.Clone(candidates), func(code domain.BalaiCode) bool {
		isPossible := slices.Contains(inForce, code) || p.canBegin(code)
		return !p.isFar(code) || !isPossible
	})
	slices.SortStableFunc(far, func(a, b domain.BalaiCode) int {
		return cmp.Or(
			cmp.Compare(flag(!p.said()[a].Mails), flag(!p.said()[b].Mails)),
			cmp.Compare(flag(p.federation.Presence(a).PartTime), flag(p.federation.Presence(b).PartTime)))
	})
	return far[:min(len(far), 1)]
}

// lacksFarPeer reports whether no backup peer is on another island, although a member there could be one.
func (p placement) lacksFarPeer(inForce []domain.BalaiCode) bool {
	if len(inForce) < backupPeersWanted || slices.ContainsFunc(inForce, p.isFar) {
		return false
	}
	for code, said := range p.said() {
		if p.isFar(code) && !said.Full && len(p.inGoodStanding([]domain.BalaiCode{code})) > 0 {
			return true
		}
	}
	return false
}
