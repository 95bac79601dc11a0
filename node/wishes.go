package node

import (
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/partner"
	"serasi/node/room"
	"serasi/node/web/onward"
	"serasi/node/wishes"
)

// openWishes builds the room that tells a person's wishes to whoever the other rooms have given something.
func (n *Node) openWishes() (err error) {
	n.wishes, err = wishes.New(wishes.Config{
		Base:       n.folder.Base(),
		Cases:      n.cases,
		Courier:    n.courier,
		Sharers:    []room.Sharer{n.handoffs, n.partners, n.proposals, n.workshop, n.requests, n.tracing},
		Keepers:    func() room.Keepers { return n.keepers },
		AskErasure: n.privacy.AskErasure,
		Office:     n.letters,
		PartnerName: func(tx casework.Tx, code casework.BalaiCode) string {
			p, _ := partner.Load(tx, code) // one that was added after the backup has no name
			return p.Name
		},
		Poll: 5 * n.folder.Config.Tuning.GossipInterval,
	})
	n.doors.add(api.WishCalls(n.wishes), onward.Pages(n.wishes))
	return inRoom("wishes", err)
}
