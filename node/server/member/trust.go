package member

import (
	"crypto/ed25519"
	"errors"
	"slices"
	"time"

	"serasi/federation/link"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// followMembers keeps the registry of the port in step with the ledger. The port cuts
// a revoked member off as soon as this node applies the revocation.
func (rt *FederationRuntime) followMembers() error {
	if err := rt.trustMembers(); err != nil {
		return err
	}
	wake, cancel := rt.ledger.Subscribe()
	rt.workers.Go(func() {
		defer cancel()
		for {
			select {
			case <-rt.done.Done():
				return
			case <-wake:
				rt.folder.RingChange()
			case <-time.After(rt.paceWhileUnsettled(time.Second)): // a lost ring costs seconds, not a revocation
			case <-rt.endpoint.Strangers(): // perhaps a member that was admitted while this node was away
				rt.ledger.Learn()
			}
			if err := rt.trustMembers(); err != nil && rt.done.Err() == nil {
				rt.log.Error("the registry does not follow the ledger", "err", err)
			}
		}
	})
	return nil
}

// trustMembers gives the keys of the members to the port and the gossip. Until the
// ledger here lists this incarnation, the node also trusts the members it was
// introduced to: it learns the history in parts, perhaps from one that joined late.
func (rt *FederationRuntime) trustMembers() error {
	t := &rt.trusted
	if serial := rt.ledger.PresentSerial(); serial != t.serial {
		t.serial, t.members = serial, rt.members()
		rt.loadCharter()
		t.peers = rt.takeKeys(t.members)
		rt.noteListed(t.peers)
	}
	if t.members == nil {
		return nil
	}
	// The keys are adopted even if one of the peers is refused.
	peersErr := rt.endpoint.Registry().Set(t.peers)
	keysErr := rt.adoptKeys(t.members)
	return errors.Join(peersErr, keysErr)
}

// noteListed notes the time for the active peers that the registry is about to get.
func (rt *FederationRuntime) noteListed(peers []link.Peer) {
	for _, p := range peers {
		if _, isListed := rt.endpoint.Registry().Find(p.ID); p.Active && !isListed {
			rt.listed.Store(p.ID, time.Now())
		}
	}
}

// listedFor is for how long this run has known a member. It is never 0.
func (rt *FederationRuntime) listedFor(code string) time.Duration {
	since := rt.since
	if at, isNoted := rt.listed.Load(code); isNoted {
		since = at.(time.Time)
	}
	return max(time.Since(since), 1)
}

// trustedMembers is what trustMembers last read from the ledger.
type trustedMembers struct {
	serial  uint64
	members []ledger.Member
	peers   []link.Peer
}

// takeKeys keeps the signing keys of members for gossip, and returns the lines for the registry.
func (rt *FederationRuntime) takeKeys(members []ledger.Member) (all []link.Peer) {
	if members == nil {
		return nil
	}
	keys := map[string]ed25519.PublicKey{}
	for _, m := range members {
		if p, known := peerOf(m); known {
			all = append(all, p)
			if key := m.CurrentKey(); key != nil {
				keys[string(m.Code)] = key
			}
		}
	}
	rt.keys.Store(&keys)
	if !rt.isAmong(members) {
		all = withIntroduced(all, linkPeers(rt.id.Introduced))
	}
	return all
}

// members returns the current members as far as this node can prove them, or nil
// while no history that it has includes itself.
func (rt *FederationRuntime) members() (all []ledger.Member) {
	rt.ledger.Present(func(v ledger.View) { all = v.Members() })
	return all
}

// isAmong reports whether members include this incarnation.
func (rt *FederationRuntime) isAmong(members []ledger.Member) bool {
	return slices.ContainsFunc(members, func(m ledger.Member) bool { return m.Raft == rt.id.Raft })
}

// withIntroduced adds the introduced members, with the keys they had then, to those
// that the ledger lists. It leaves out an incarnation that is no longer active there.
func withIntroduced(listed, introduced []link.Peer) []link.Peer {
	for _, i := range introduced {
		at := slices.IndexFunc(listed, func(p link.Peer) bool { return p.ID == i.ID })
		switch {
		case at < 0:
			listed = append(listed, i)
		case listed[at].Active || listed[at].RaftID != i.RaftID:
			i.Certs = append(slices.Clone(i.Certs), listed[at].Certs...)
			listed[at] = i
		}
	}
	return listed
}

// verify checks a signature of another node's signing key. It is called under a
// lock of memberlist, so it only looks things up.
func (rt *FederationRuntime) verify(node string, msg, sig []byte) bool {
	key := rt.signingKey(node)
	return key != nil && ed25519.Verify(key, msg, sig)
}

// signingKey is nil until this node has read the member's key in the ledger.
func (rt *FederationRuntime) signingKey(node string) ed25519.PublicKey {
	keys := rt.keys.Load()
	if keys == nil {
		return nil
	}
	return (*keys)[node]
}

// peerOf is a member as the port knows it. A balai that was only invited has no
// key and is left out.
func peerOf(m ledger.Member) (link.Peer, bool) {
	return link.Peer{
		ID:     string(m.Code),
		Certs:  m.TLS,
		Addr:   m.Addr,
		Active: m.Standing.MayAct(),
		Voter:  m.Voter,
		RaftID: m.Raft.String(),
	}, len(m.TLS) > 0
}

// activePeers returns the members that the port talks to.
func activePeers(members []ledger.Member) (all []link.Peer) {
	for _, m := range members {
		if p, known := peerOf(m); known && p.Active {
			all = append(all, p)
		}
	}
	return all
}

func storedPeers(list []link.Peer) (all []datadir.Peer) {
	for _, p := range list {
		all = append(all, datadir.Peer{Code: p.ID, Certs: p.Certs, Addr: p.Addr, Voter: p.Voter, Raft: p.RaftID})
	}
	return all
}

func linkPeers(list []datadir.Peer) (all []link.Peer) {
	for _, i := range list {
		all = append(all, link.Peer{
			ID:     i.Code,
			Certs:  i.Certs,
			Addr:   i.Addr,
			Active: true,
			Voter:  i.Voter,
			RaftID: i.Raft,
		})
	}
	return all
}
