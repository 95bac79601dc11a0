package member

import (
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// A node with release 1.1 or earlier edits its transferred cases for 14 days after the last event that it has received. The
// ledger does not know when that was, so a reassignment also waits from when any member last saw that node.

// sightingsRow is the row of Settings that holds when each such node was last seen. Gossip forgets a member that is suspended
// or revoked, and the officers may do either before they reassign its cases.
var sightingsRow = stored.Setting[map[ledger.NodeID]time.Time]{ID: datadir.NotKeptRow + "members last seen"}

const (
	lookAtMembersEvery = 10 * time.Minute
	// sightingPrecision limits the writes. It and the six hours between two statements of health fit into the spare day of the lease.
	sightingPrecision = time.Hour
)

// sightings adds what gossip shows now to the stored sightings. It returns only members that do not say that they renew their lease.
func (rt *FederationRuntime) sightings() (all map[ledger.NodeID]time.Time, isChanged bool, err error) {
	stored := map[ledger.NodeID]time.Time{}
	if err := rt.folder.Setting(sightingsRow, &stored); err != nil {
		return nil, false, err
	}
	all = maps.Clone(stored)
	gossip, said, now := rt.gossip.Load(), rt.healthOfOthers(), rt.clock()
	for _, p := range rt.peers() {
		code := ledger.NodeID(p.ID)
		if way, _ := gossip.ReachabilityOf(p.ID); way.RenewsLease {
			delete(all, code)
			continue
		}
		// Members pass on what another has signed, so these times also cover contacts that this node had no part in.
		signs := []time.Time{p.LastHeard, p.Signed}
		if statement := said[p.ID].Statement; statement != nil {
			signs = append(signs, statement.At)
		}
		seen := slices.MaxFunc(signs, time.Time.Compare)
		if seen.After(now) {
			seen = now
		}
		if domain.Since(seen, all[code]) >= sightingPrecision {
			all[code] = seen.UTC()
		}
	}
	return all, !maps.EqualFunc(all, stored, time.Time.Equal), nil
}

// lastSeenWithOldLease returns when a member was last seen. It is zero if the member renews its lease, or was never seen.
func (rt *FederationRuntime) lastSeenWithOldLease(code ledger.NodeID) (time.Time, error) {
	all, _, err := rt.sightings()
	return all[code], err
}

// keepSightings stores the sightings until the node stops.
func (rt *FederationRuntime) keepSightings() {
	for loop.Pause(rt.done, lookAtMembersEvery, nil) {
		all, isChanged, err := rt.sightings()
		if err == nil && isChanged {
			err = rt.folder.SaveSetting(rt.done, sightingsRow, all)
		}
		if err != nil && rt.done.Err() == nil {
			rt.log.Warn("this node could not note when it last saw the members", "err", err)
		}
	}
}
