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
func (c *Connection) followMembers() error {
	if err := c.trustMembers(); err != nil {
		return err
	}
	wake, cancel := c.ledger.Subscribe()
	c.workers.Go(func() {
		defer cancel()
		for {
			select {
			case <-c.done.Done():
				return
			case <-wake:
				c.folder.RingChange()
			case <-time.After(c.paceWhileUnsettled(time.Second)): // a lost ring costs seconds, not a revocation
			case <-c.port.Strangers(): // perhaps a member that was admitted while this node was away
				c.ledger.Learn()
			}
			if err := c.trustMembers(); err != nil && c.done.Err() == nil {
				c.log.Error("the registry does not follow the ledger", "err", err)
			}
		}
	})
	return nil
}

// trustMembers gives the keys of the members to the port and the gossip. Until the
// ledger here lists this incarnation, the node also trusts the members it was
// introduced to: it learns the history in parts, perhaps from one that joined late.
func (c *Connection) trustMembers() error {
	t := &c.trusted
	if serial := c.ledger.PresentSerial(); serial != t.serial {
		t.serial, t.members = serial, c.members()
		c.loadCharter()
		t.peers = c.takeKeys(t.members)
	}
	if t.members == nil {
		return nil
	}
	// The keys are adopted even if one of the peers is refused.
	peersErr := c.port.Registry().Set(t.peers)
	keysErr := c.adoptKeys(t.members)
	return errors.Join(peersErr, keysErr)
}

// trustedMembers is what trustMembers last read from the ledger.
type trustedMembers struct {
	serial  uint64
	members []ledger.Member
	peers   []link.Peer
}

// takeKeys keeps the signing keys of members for gossip, and returns the lines for the registry.
func (c *Connection) takeKeys(members []ledger.Member) (all []link.Peer) {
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
	c.keys.Store(&keys)
	if !c.isAmong(members) {
		all = withIntroduced(all, linkPeers(c.id.Introduced))
	}
	return all
}

// members returns the current members as far as this node can prove them, or nil
// while no history that it has includes itself.
func (c *Connection) members() (all []ledger.Member) {
	c.ledger.Present(func(v ledger.View) { all = v.Members() })
	return all
}

// isAmong reports whether members include this incarnation.
func (c *Connection) isAmong(members []ledger.Member) bool {
	return slices.ContainsFunc(members, func(m ledger.Member) bool { return m.Raft == c.id.Raft })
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
func (c *Connection) verify(node string, msg, sig []byte) bool {
	keys := c.keys.Load()
	if keys == nil {
		return false
	}
	key, ok := (*keys)[node]
	return ok && ed25519.Verify(key, msg, sig)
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
