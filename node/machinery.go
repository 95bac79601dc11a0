package node

import (
	"context"
	"slices"

	"serasi/node/access"
	"serasi/node/alert"
	"serasi/node/api"
	"serasi/node/backup"
	"serasi/node/casework"
	"serasi/node/casework/revocation"
	"serasi/node/casework/table"
	"serasi/node/health"
	"serasi/node/housekeeping"
	"serasi/node/keeping"
	"serasi/node/member"
	"serasi/node/monitor"
	"serasi/node/peer"
	"serasi/node/trace"
	"serasi/node/web/keepers"
	"serasi/node/web/replaced"
)

// The wiring of what keeps a node running, and does no casework.

func (n *Node) openTracer() (err error) {
	f := n.folder
	n.tracer, err = trace.New(trace.Config{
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
		Wards:      func(by casework.Actor) ([]alert.Ward, error) { return n.monitor.Wards(by) }, // which is built next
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
		Accounts: n.accounts, Handoffs: n.handoffs,
		Indexes: housekeeping.Indexes{
			Checkpoint: housekeeping.NewCheckpoint(n.folder), Cases: n.cases, Names: n.index, Tasks: n.waits, Reports: n.reports,
			Lists: n.lists,
		},
	}
	n.backups = backup.NewKeeper(n.folder, n.member, n.accounts, n.handoffs)
	repeat := func(ctx context.Context, e revocation.Effect) error { return n.privacy.Repeat(ctx, e, n.cases) }
	rules := slices.Concat(access.RevocationRules(repeat), n.cases.RevocationRules(), n.wishes.RevocationRules())
	if err := rules.Check(table.All()); err != nil {
		return err
	}
	n.keeping = keeping.New(n.folder, n.member, n.backups.Recipient, rules)
	atPeers := keeping.PeerCopies{Service: n.keeping}
	n.house.Copies, n.house.CopyBegun = []housekeeping.DocumentSource{n.backups, atPeers}, atPeers.Begun
	n.keeping.OnGiveUp = n.courier.NoteReverted
	n.doors.add(api.KeeperCalls(n.keeping), keepers.Pages(n.keeping))
	n.doors.add(api.ReplacedCalls(n.privacy))
	n.doors.add(api.MissingWorkCalls(n.setAside, n.keeping.GoOn), replaced.PagesWith(n.privacy, n.setAside, n.keeping.GoOn))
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
	}
	n.doors.add(api.UptimeCalls(n.monitor))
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
		Relay:        n.doors.gate.Hear,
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
