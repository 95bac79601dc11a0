package node

import (
	"runtime"

	"serasi/node/api"
	"serasi/node/folder"
	"serasi/node/health"
	"serasi/node/store"
	"serasi/node/upgrade"
	"serasi/replication"
)

// openReleases builds what brings new versions of the program.
func (n *Node) openReleases() error {
	cfg := n.folder.Config
	n.releases = upgrade.New(upgrade.Config{
		Dir:      cfg.Dir,
		Self:     n.folder.ID.Balai(),
		Version:  cfg.Version,
		Made:     cfg.Made,
		Platform: runtime.GOOS + "/" + runtime.GOARCH,
		Members:  n.member,
		Node:     n.folder,
		Room: func(bytes int64) bool {
			free, _, err := folder.SystemOf(cfg).Room(cfg.Dir)
			return err != nil || free > store.Reserve(cfg.Tuning.MinFree)+2*uint64(bytes)
		},
		Every: cfg.Tuning.GossipInterval,
		Hurry: cfg.Profile == replication.LAN,
		Log:   n.folder.Log,
	})
	n.doors.calls = append(n.doors.calls, api.ReleaseCalls(n.releases))
	return nil
}

// releaseFacts is what the check-up says of releases.
func (n *Node) releaseFacts() *health.Release {
	p := n.releases.Progress()
	if p == (upgrade.Progress{}) {
		return nil
	}
	return &health.Release{Fetched: p.Fetched, Running: p.Running, Waits: p.Waits, Withdrawn: p.Withdrawn}
}
