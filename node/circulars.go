package node

import (
	"serasi/node/api"
	"serasi/node/circular"
	"serasi/node/web/circulars"
)

// openCirculars builds what the officers say once for all balai.
func (n *Node) openCirculars() error {
	n.circulars = circular.New(circular.Config{
		Base:    n.folder.Base(),
		Members: n.member,
		Care:    n.cases,
		Tell:    n.accounts.Tell,
		Fresh:   n.member.Ledger().Fresh,
		Every:   n.folder.Config.Tuning.GossipInterval,
	})
	n.doors.add(api.CircularCalls(n.circulars), circulars.Pages(n.circulars))
	return nil
}
