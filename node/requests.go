package node

import "serasi/node/request"

// openRequests builds the requests from the public, and the port by which they come.
func (n *Node) openRequests() (err error) {
	f := n.folder
	n.requests, err = request.New(request.Config{
		Store:   f.DB,
		Gate:    f.Gate(),
		Trail:   f.Trail(),
		Port:    n.public,
		Self:    f.ID.Balai(),
		Cases:   n.cases,
		Courier: n.courier,
		Balai:   n.directory.All,
		Shred:   f.DB.Shred,
		Clock:   f.Clock,
		Zone:    f.Zone,
		Log:     f.Log,
		Poll:    2 * f.Config.Tuning.GossipInterval,

		ClockHolds: n.member.LedgerBearsClockOut,
	})
	return inRoom("requests", err)
}
