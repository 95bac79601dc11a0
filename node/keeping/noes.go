package keeping

import (
	"context"
	"sync"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// noes notices the writes that must not wait for the next fixed time: what ends, restricts or hides.
// It goes by tables, so that no use case can forget it, and a "yes" in the same table hurries too.
type noes struct {
	bell chan struct{}

	mu    sync.Mutex // guards what follows
	said  bool
	cases map[string]bool // written since the last look
}

var tablesOfNoes = map[table.Name]bool{
	table.Erasures: true, table.Consents: true, table.Limits: true,
	table.Users: true, table.Tokens: true, table.Grants: true, table.Teams: true, table.PartnerUsers: true,
}

// wrote runs on the store's writer.
func (n *noes) wrote(t table.Name, owner, _ string) {
	if t != table.Cases && !tablesOfNoes[t] {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.cases == nil {
		n.cases = map[string]bool{}
	}
	if t == table.Cases {
		n.cases[owner] = true
	} else {
		n.said = true
	}
	ring(n.bell)
}

func (n *noes) take() (said bool, cases map[string]bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	said, cases = n.said, n.cases
	n.said, n.cases = false, nil
	return said, cases
}

// noesApart bounds how often a batch goes out of turn.
const noesApart = 2 * time.Second

func (s *Service) watchNoes(ctx context.Context) {
	groups := map[string]int{} // of the secret cases that were written in this run
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.noes.bell:
		}
		said, cases := s.noes.take()
		if s.offer.Load() != nil && (s.grewSecret(cases, groups) || said) {
			ring(s.bell)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(min(noesApart, s.every)):
		}
	}
}

// grewSecret reports whether one of the cases is in more secrecy groups than when it was last seen.
func (s *Service) grewSecret(cases map[string]bool, groups map[string]int) (grew bool) {
	_ = s.folder.DB.View(func(tx casework.Tx) error { // what cannot be read goes at the fixed time
		for id := range cases {
			c, _ := casework.CaseOf(tx, casework.CaseID(id))
			if n := len(c.Groups()); n != groups[id] {
				grew, groups[id] = grew || n > groups[id], n
			}
		}
		return nil
	})
	return grew
}
