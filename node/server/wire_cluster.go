package server

import (
	"cmp"
	"encoding/hex"
	"fmt"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/peerqueue"
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// clusterServices are those of node/cluster.
type clusterServices struct {
	peerQueue *peerqueue.Courier
	alerts    []*alert.Sender
	releases  *upgrade.Service
}

func (n *Node) serveCluster() {
	n.serve(staffapi.ReleaseCalls(n.releases))
}

// openCluster opens the queue of messages to other balai, which most features use.
func (n *Node) openCluster() (err error) {
	f := n.folder
	n.peerQueue, err = peerqueue.New(peerqueue.Config{
		Self:         f.ID.Balai(),
		Store:        f.DB,
		Members:      n.member.Codes,
		Incarnations: n.member.Incarnations,
		Life:         peerqueue.Life{Incarnation: hex.EncodeToString(f.ID.Raft[:]), Disk: f.DiskID()},
		Returned:     f.ID.Incarnation > 1,
		Send:         n.member.Tell,
		Releases:     n.member.SupportOf,
		NewID:        datadir.NewID,
		Clock:        f.Clock,
		Log:          f.Log,
		Poll:         5 * f.Config.Tuning.GossipInterval,
		Stall:        5 * f.Config.Tuning.GossipInterval,
		Changes:      f.Changes,
	})
	if err != nil {
		return err
	}
	n.register(n.peerQueue)
	return nil
}

// openAlerts opens the senders of mail and phone alerts.
func (n *Node) openAlerts() (err error) {
	f := n.folder
	n.alerts, err = alert.Senders(alert.Config{
		Roots:            f.Config.Roots,
		Settings:         f.Config.Alerts,
		Dial:             f.Config.DialWeb,
		AddressChanges:   n.accounts.AlertAddressBell,
		Store:            f.DB,
		Recipients:       n.accounts.AlertRecipients,
		UrgentMarks:      n.tasks.UrgentMarks,
		HasEmergency:     n.tasks.EmergencyWaits,
		WatchedBalai:     func(by domain.Actor) ([]alert.Ward, error) { return n.monitor.Wards(by) }, // The monitor is opened later.
		RecordFailures:   n.accounts.NoteFailingAlerts,
		RecordDeliveries: n.accounts.NoteDeliveries,
		Clock:            f.Clock,
		Log:              f.Log,
		Every:            f.Config.Tuning.AlertEvery,
	})
	if err != nil {
		return fmt.Errorf("alerts: %w", err)
	}
	return nil
}

// openReleases opens the service that fetches new versions of the program.
func (n *Node) openReleases() error {
	f := n.folder
	n.releases = upgrade.New(upgrade.Config{
		Dir:        f.Config.Dir,
		Self:       f.ID.Balai(),
		Version:    f.Config.Version,
		Made:       f.Config.Made,
		Members:    n.member,
		Node:       f,
		SpareBytes: f.Spare,
		Sittings:   n.member.Sittings,
		Every:      f.Config.Tuning.GossipInterval,
		Log:        f.Log,
		Night: upgrade.Night{
			Choice:   f.Config.NightChoice,
			Pace:     cmp.Or(f.Config.Tuning.UpgradePace, upgrade.RealPace),
			Now:      f.LocalTime,
			Voters:   n.member.RaftVoters,
			CanSpare: func() bool { return n.monitor.CanSpareThisNode() }, // The monitor is opened later.
		},
	})
	return nil
}
