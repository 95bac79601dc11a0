package peerbackup

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/server/datadir"
)

// lagRow holds a savedLag. Without it a restart would hide for how long a backup peer has lacked something.
var lagRow = stored.Setting[savedLag]{ID: datadir.NotKeptRow + "lag"}

type savedLag struct {
	Raft  string                   `json:"raft"` // the incarnation that saw it; a backup file has that of an earlier one
	Peers map[domain.BalaiCode]lag `json:"peers"`
}

// A lag is how far one backup peer is behind. The fields are those of health.BackupPeer.
type lag struct {
	Until          time.Time `json:"until,omitzero"`
	LacksSince     time.Time `json:"lacksSince,omitzero"`
	Documents      int       `json:"documents,omitempty"`
	DocumentsSince time.Time `json:"documentsSince,omitzero"`
}

func (l lag) equal(other lag) bool {
	return l.Until.Equal(other.Until) && l.LacksSince.Equal(other.LacksSince) &&
		l.Documents == other.Documents && l.DocumentsSince.Equal(other.DocumentsSince)
}

func (s *Service) savedLags() map[domain.BalaiCode]lag {
	var saved savedLag
	_ = s.folder.Setting(lagRow, &saved) // an unreadable store has a check of its own
	if saved.Raft != s.folder.ID.Raft.String() {
		return nil
	}
	return saved.Peers
}

// saveLags writes the row if it has changed, and reports whether it had.
func (s *Service) saveLags(ctx context.Context) bool {
	peers := map[domain.BalaiCode]lag{}
	for _, k := range s.backupPeers(s.settings()) {
		peers[k.Balai] = lag{k.Until, k.LacksSince, k.Documents, k.DocumentsSince}
	}
	if maps.EqualFunc(peers, s.savedLags(), lag.equal) {
		return false
	}
	if err := s.folder.SaveSetting(ctx, lagRow, savedLag{s.folder.ID.Raft.String(), peers}); err != nil {
		s.folder.Log.Debug("the lag of the backup peers is not saved", "err", err)
	}
	return true
}

// backupPeers describes the backup peers in force, and any other that has newer work than this node.
func (s *Service) backupPeers(c settings) (all []health.BackupPeer) {
	states := map[domain.BalaiCode]laneState{}
	for _, code := range c.InForce {
		states[code] = laneState{}
	}
	for _, l := range s.allLanes() {
		if state := l.state(); state.newer || slices.Contains(c.InForce, l.peer) {
			states[l.peer] = state
		}
	}
	var ahead map[domain.BalaiCode]time.Time // they may be silent now
	if b := behindOf(s.folder); b.IsOpen() {
		ahead = b.Peers
	}
	for code := range ahead {
		state := states[code]
		state.newer = true
		states[code] = state
	}
	o, saved, now := s.offer.Load(), s.savedLags(), s.folder.Clock().UTC()
	for _, code := range slices.Sorted(maps.Keys(states)) {
		state := states[code]
		behind := saved[code].updated(state, o, now)
		k := health.BackupPeer{
			Balai: code, Proven: s.provenAt(code), Trouble: state.trouble,
			Until: behind.Until, LacksSince: behind.LacksSince, Documents: behind.Documents, DocumentsSince: behind.DocumentsSince,
		}
		if state.newer {
			k.Trouble, k.LacksSince, k.Until = health.KeeperNewer, time.Time{}, cmp.Or(ahead[code], k.Until)
		}
		all = append(all, k)
	}
	return all
}

// updated returns the lag of today. Until the peer has answered in this run, its saved state counts. o may be nil.
func (l lag) updated(state laneState, o *offer, now time.Time) lag {
	next := lag{Until: l.Until, Documents: l.Documents}
	switch {
	case state.heard.IsZero():
		next.LacksSince = cmp.Or(l.LacksSince, o.firstAfter(l.Until))
	case state.whole.signed == nil:
		next = lag{Documents: state.documents}
	default:
		next = lag{Until: state.whole.made(), Documents: state.documents, LacksSince: o.firstBeyond(state.whole)}
	}
	if next.Until.IsZero() {
		next.LacksSince = now
	}
	// A new base does not make the gap of a peer that stands still any younger.
	if next.Until.Equal(l.Until) && !l.LacksSince.IsZero() && l.LacksSince.Before(next.LacksSince) {
		next.LacksSince = l.LacksSince
	}
	if next.Documents > 0 {
		next.DocumentsSince = cmp.Or(l.DocumentsSince, now)
	}
	return next
}

// firstBeyond returns when the oldest link was made that a peer with the link last lacks, or zero if it lacks none.
func (o *offer) firstBeyond(last link) time.Time {
	p := last.position()
	if o == nil || p == o.position {
		return time.Time{}
	}
	if next, found := o.batch(p.N + 1); found && p.Chain == o.Chain {
		return next.made()
	}
	return cmp.Or(o.firstAfter(last.made()), o.Begun) // an inherited base is older than what the peer lacks
}

// firstAfter is firstBeyond for a peer of which only the time of its last link is known.
func (o *offer) firstAfter(until time.Time) time.Time {
	if o == nil {
		return time.Time{}
	}
	if o.base.made().After(until) {
		return o.base.made()
	}
	for _, batch := range o.batches {
		if batch.made().After(until) {
			return batch.made()
		}
	}
	return time.Time{}
}
