package server

import (
	"context"
	"slices"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/telemetry"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/housekeeping"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/node/web/admin/peerbackupui"
	"serasi/node/web/cases/restorereviewui"
)

// The wiring of what keeps a node running, and does no casework.

func (n *Node) openTracer() (err error) {
	f := n.folder
	n.tracer, err = telemetry.New(telemetry.Config{
		Roots:    f.Config.Roots,
		Endpoint: f.Config.Traces,
		Balai:    string(f.ID.Code),
		Version:  f.Config.Version,
		Log:      f.Log,
	})
	return err
}

func (n *Node) openAlerts() (err error) {
	n.alerts, err = alert.Senders(alert.Config{
		Roots:      n.folder.Config.Roots,
		Settings:   n.folder.Config.Alerts,
		Dial:       n.folder.Config.DialWeb,
		Bell:       n.accounts.AlertAddressBell,
		Store:      n.folder.DB,
		Recipients: n.accounts.AlertRecipients,
		Urgent:     n.waits.UrgentMarks,
		Emergency:  n.waits.EmergencyWaits,
		Wards:      func(by domain.Actor) ([]alert.Ward, error) { return n.monitor.Wards(by) }, // which is built next
		Failing:    n.accounts.NoteFailingAlerts,
		Delivered:  n.accounts.NoteDeliveries,
		Clock:      n.folder.Clock,
		Log:        n.folder.Log,
		Every:      n.folder.Config.Tuning.AlertEvery,
	})
	return inRoom("alerts", err)
}

// openMonitor builds the housekeeper and the backups, and the monitor that watches them with all else.
func (n *Node) openMonitor() error {
	n.house = &housekeeping.Housekeeper{
		Folder: n.folder, Member: n.member, Cases: n.cases, Keepers: n.keepers, Privacy: n.privacy,
		Accounts: n.accounts, Handoffs: n.handoffs, Agreements: n.partners, Referrals: n.district,
		Indexes: housekeeping.Indexes{
			Checkpoint: housekeeping.NewCheckpoint(n.folder), Cases: n.cases, Names: n.index, Tasks: n.waits, Reports: n.reports,
			Lists: n.lists,
		},
	}
	n.backups = backup.NewKeeper(n.folder, n.member, n.accounts, n.handoffs)
	repeat := func(ctx context.Context, e revocation.Effect) error { return n.privacy.Repeat(ctx, e, n.cases) }
	rules := slices.Concat(access.RevocationRules(repeat), n.accounts.PasswordRules(),
		n.cases.RevocationRules(), n.wishes.RevocationRules(), n.apps.RevocationRules(), n.handoffs.RevocationRules(repeat))
	if err := rules.Check(table.All()); err != nil {
		return err
	}
	n.keeping = peerbackup.New(n.folder, n.member, n.backups.Recipient, rules)
	atPeers := peerbackup.PeerCopies{Service: n.keeping}
	inFormerFolders := datadir.FormerDocuments{Dir: n.folder.Config.Dir}
	n.house.Copies, n.house.CopyBegun = []housekeeping.DocumentSource{n.backups, inFormerFolders, atPeers}, atPeers.Begun
	n.keeping.OnGiveUp = n.courier.NoteReverted
	n.doors.add(staffapi.KeeperCalls(n.keeping), peerbackupui.Pages(n.keeping))
	n.doors.add(staffapi.ReplacedCalls(n.privacy))
	n.doors.add(staffapi.MissingWorkCalls(n.setAside, n.keeping.GoOn), restorereviewui.Pages(n.privacy, n.setAside, n.keeping.GoOn))
	n.monitor = &monitor.Monitor{
		Folder:   n.folder,
		Member:   n.member,
		Index:    n.index,
		Handoffs: n.handoffs,
		Courier:  n.courier,
		Alerts:   n.alerts,
		Tracer:   n.tracer,
		Staff:    n.people,
		Public:   n.public,
		Keeper:   n.backups,
		Kept:     n.keeping.AddFacts,
		Release:  n.releases.Progress,
		Meter:    health.NewMeter(),
		Accounts: n.accounts,
		Names:    n.directory,
		Indexed:  n.house.Started.Load,
		Started:  n.house.Started.Load,
		Lost:     n.house.LostDocuments.Load,
		Fail:     n.fail,

		LostOfPartners: n.house.LostOfPartners,
	}
	n.doors.add(staffapi.UptimeCalls(n.monitor))
	return nil
}

func (n *Node) openMember() error {
	return n.member.Open(member.Rooms{
		Handoffs:     n.handoffs,
		Directory:    n.directory,
		Courier:      n.courier,
		Tracer:       n.tracer,
		CaseStates:   n.mergers.CountCases,
		Unfinished:   n.mergers.Unfinished,
		Keep:         n.keeping.Answer,
		Relay:        n.relayAfterPeers,
		Plan:         n.monitor.CurrentPlan,
		Majority:     monitor.Majority(n.monitor),
		CannotStore:  n.monitor.CannotStore,
		LedgerFailed: n.monitor.LedgerFailed,
		Fail:         n.fail,
		Fetchable: []member.Fetchable{
			{Call: peer.CustodyWitness, Give: n.custody.Give},
			{Call: peer.TracingEvaluation, Give: n.tracing.Give},
			{Call: peer.Months, Give: n.national.Give},
			{Call: peer.Circulars, Give: n.circulars.Give},
			{Call: peer.Releases, Give: n.releases.Give},
		},
	})
}

func (n *Node) noteStart() error { return n.monitor.NoteStart() }
