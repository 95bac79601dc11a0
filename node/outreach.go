package node

import (
	"serasi/node/folder"
	"serasi/node/outreach"
)

func (n *Node) openOutreach() (err error) {
	f := n.folder
	n.outreach, err = outreach.New(outreach.Config{
		Self:    f.ID.Balai(),
		Store:   f.DB,
		Gate:    f.Gate(),
		Trail:   f.Trail(),
		Cases:   n.cases,
		Courier: n.courier,
		Members: n.member.Codes,
		Shred:   f.DB.Shred,
		Clock:   f.Clock,
		Zone:    f.Zone,
		NewID:   folder.NewID,
	})
	return inRoom("outreach", err)
}
