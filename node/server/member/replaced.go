package member

import (
	"context"
	"slices"
	"time"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// A machine whose balai was restored elsewhere must stop. What a member answers is only a hint, or one liar
// could stop a healthy node. The proof is the signed act that began the next incarnation, applied to this
// node's own ledger under all its rules.

// Replaced returns a channel that is closed once this machine knows that it was replaced.
func (m *Member) Replaced() <-chan struct{} { return m.replaced }

// IsReplaced reports whether it does.
func (m *Member) IsReplaced() bool {
	select {
	case <-m.replaced:
		return true
	default:
		return false
	}
}

// storedReplacement reports whether the folder's incarnation, or an earlier one in it, has seen that proof.
func storedReplacement(f *datadir.Folder) (own, earlier bool, err error) {
	var row access.Replacement
	err = f.Setting(access.ReplacementRow, &row)
	own = row.Incarnation == f.ID.Raft.String()
	return own, !own && row.Incarnation != "", err
}

// recallReplacement keeps a replaced machine stopped after a restart, also without a network.
func (m *Member) recallReplacement() error {
	own, earlier, err := storedReplacement(m.folder)
	if own {
		m.folder.SetReadOnly()
		close(m.replaced)
	}
	if !earlier {
		return err
	}
	return m.folder.DB.Update(context.Background(), func(tx domain.Tx) error {
		return access.ReplacementRow.Delete(tx)
	})
}

// watchReplacement looks for the proof whenever there is a hint, and stops the node when it has it.
// The same questions bring a revoked node the proof of its revocation.
func (m *Member) watchReplacement(c *FederationRuntime) {
	news, cancel := c.ledger.Subscribe()
	defer cancel()
	tick := time.NewTicker(max(4*c.retryInterval(), time.Second))
	defer tick.Stop()
	for {
		if since, replaced := c.ledger.Replaced(); replaced {
			m.retire(c, since)
			return
		}
		m.keepProvenDeparture(c)
		select {
		case <-c.done.Done():
			return
		case <-news:
		case <-c.client.ToldReplaced():
			c.ledger.Learn()
		case <-tick.C:
			if c.isShunned() {
				c.ledger.Learn()
			}
		}
	}
}

// isShunned reports whether no leader speaks to this node, or a member refuses its key.
func (rt *FederationRuntime) isShunned() bool {
	refuses := func(p link.Peer) bool { return rt.endpoint.RejectsOurKey(p.ID) }
	return rt.ledger.Status().Leader == "" || slices.ContainsFunc(rt.endpoint.Registry().Peers(), refuses)
}

func (m *Member) retire(c *FederationRuntime, since time.Time) {
	m.log.Error("this machine was replaced by a restore of its balai; it saves and sends nothing any more", "since", since)
	m.folder.SetReadOnly()
	c.endpoint.Registry().DistrustAll() // or its gossip and relay connections would displace those of the new machine
	row := access.Replacement{Incarnation: c.id.Raft.String(), At: since.UTC()}
	if err := m.folder.SaveSetting(context.WithoutCancel(c.done), access.ReplacementRow, row); err != nil {
		m.log.Error("after a restart this machine must learn again that it was replaced", "err", err)
	}
	close(m.replaced)
}
