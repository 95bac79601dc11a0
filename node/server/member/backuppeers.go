package member

import (
	"context"
	"time"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// keepingTopic is the topic under which members state whose copies they keep.
const keepingTopic = "keeping"

// smallBackup is the size in bytes up to which a request to a backup peer does not give way. A revocation or a few
// saves fill no buffer, and are not worth a second connection.
const smallBackup = 8 << 10

// AskBackupPeer carries a request to a balai that keeps this one.
func (m *Member) AskBackupPeer(ctx context.Context, peer domain.BalaiCode, request []byte) ([]byte, error) {
	c := m.Connection()
	if c == nil {
		return nil, errNotAdmitted
	}
	if len(request) > smallBackup {
		ctx = link.WithBulk(ctx)
	}
	answer, err := c.client.AskBackupPeer(ctx, string(peer), request)
	return answer, fromPeer(err)
}

// StateKeeping signs what this node says as a backup peer, and spreads it.
func (m *Member) StateKeeping(body []byte) error {
	c := m.Connection()
	if c == nil {
		return errNotAdmitted
	}
	return c.gossip.Load().State(keepingTopic, body)
}

// KeepingStatements returns what the members say as backup peers.
func (m *Member) KeepingStatements() map[domain.BalaiCode][]byte {
	all := map[domain.BalaiCode][]byte{}
	if c := m.Connection(); c != nil {
		for _, e := range c.gossip.Load().Statements(keepingTopic) {
			all[domain.BalaiCode(e.Owner)] = e.Body
		}
	}
	return all
}

// Admission returns the event by which the officers admitted the present keys of a balai, or those that it
// has replaced by itself since. It is 0 for a founder.
func (m *Member) Admission(code domain.BalaiCode) (event uint64) {
	_ = m.view(func(_ *FederationRuntime, v ledger.View) error { // without a ledger nobody is admitted
		balai, _ := v.Member(ledger.NodeID(code))
		for _, key := range balai.Sign {
			if e, found := v.Event(key.From); found && e.Act == ledger.Activate {
				event = e.N
			}
		}
		return nil
	})
	return event
}

// HasLeft reports whether a balai has left. One that was revoked may still return, and a merged one may still hold cases.
func (m *Member) HasLeft(code domain.BalaiCode) (left bool) {
	_ = m.view(func(_ *FederationRuntime, v ledger.View) error { // without a ledger nobody has left
		balai, _ := v.Member(ledger.NodeID(code))
		left = balai.Standing == ledger.Left
		return nil
	})
	return left
}

// excludedAfter leaves an IT admin time to repair a key that the others refuse by mistake.
const excludedAfter = 7 * 24 * time.Hour

// IsExcluded reports whether this node has heard no ledger for a week, and was revoked or has its key refused by
// most members. A revoked node is usually cut off before the event reaches it.
func (m *Member) IsExcluded() bool {
	c := m.Connection()
	if c == nil || domain.Since(m.clock(), c.ledger.Status().Time.Time()) < excludedAfter {
		return false
	}
	others, refusing := 0, 0
	for _, balai := range c.members() {
		if balai.Code == c.id.Code && balai.Standing.Out() {
			return true
		}
		if balai.Code != c.id.Code && balai.Standing == ledger.Active {
			others++
			if c.endpoint.RejectsOurKey(string(balai.Code)) {
				refusing++
			}
		}
	}
	return 2*refusing > others
}

// IsSuspended reports whether the officers have suspended a balai.
func (m *Member) IsSuspended(code domain.BalaiCode) (suspended bool) {
	_ = m.view(func(_ *FederationRuntime, v ledger.View) error { // without a ledger nobody is
		balai, _ := v.Member(ledger.NodeID(code))
		suspended = balai.Standing == ledger.Suspended
		return nil
	})
	return suspended
}
