package nodetest

import (
	"net/http"

	"serasi/node/cluster/membership"
)

// LedgerTime is the ledger's time beside the clocks, as the node tells it.
func (b *Balai) LedgerTime() (t membership.LedgerTime) {
	b.c.T.Helper()
	b.Must("admin", http.MethodGet, "/ledger/time", nil, &t)
	return t
}

// ConfirmTime answers the question of the only voter with what its clock shows. Where
// nobody is asked it changes nothing.
func (b *Balai) ConfirmTime() {
	b.c.T.Helper()
	b.Must("admin", http.MethodPost, "/ledger/time/confirm", map[string]any{"now": b.LedgerTime().Clock}, nil)
}

// DecideMatter has the officer decide a matter of the federation, such as a switch of the
// version or setting the time back.
func (c *Cluster) DecideMatter(through *Balai, m membership.Matter) {
	c.T.Helper()
	var motion membership.Motion
	through.Must("admin", http.MethodPost, "/motions", m, &motion)
	c.ordered(m.Act, func() error {
		decision, err := c.sendSignature(through, m, motion)
		if err == nil && !decision.Done {
			c.T.Fatalf("%s is not carried out: it has %d of %d signatures", m.Act, decision.Have, decision.Need)
		}
		return err
	})
}

// SignMatter sends the officer's signature once, and returns the node's answer.
func (c *Cluster) SignMatter(through *Balai, m membership.Matter) (membership.Decision, error) {
	c.T.Helper()
	var motion membership.Motion
	through.Must("admin", http.MethodPost, "/motions", m, &motion)
	return c.sendSignature(through, m, motion)
}

func (c *Cluster) sendSignature(through *Balai, m membership.Matter, motion membership.Motion) (d membership.Decision, err error) {
	signed := through.merge(m, map[string]any{"signature": c.signature(motion)})
	err = through.Do("admin", http.MethodPost, "/motions/signatures", signed, &d)
	return d, err
}
