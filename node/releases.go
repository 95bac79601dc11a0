package node

import (
	"serasi/node/api"
	"serasi/node/upgrade"
	"serasi/replication"
)

// openReleases builds what brings new versions of the program.
func (n *Node) openReleases() error {
	cfg := n.folder.Config
	n.releases = upgrade.New(upgrade.Config{
		Dir:     cfg.Dir,
		Self:    n.folder.ID.Balai(),
		Version: cfg.Version,
		Made:    cfg.Made,
		Members: n.member,
		Node:    n.folder,
		Spare:   n.folder.Spare,
		Every:   cfg.Tuning.GossipInterval,
		Hurry:   cfg.Profile == replication.LAN,
		Log:     n.folder.Log,
	})
	n.doors.calls = append(n.doors.calls, api.ReleaseCalls(n.releases))
	return nil
}
