package server

import (
	"context"
	"slices"

	"serasi/node/api/staffapi"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/health"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/server/admin"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/housekeeping"
	"serasi/node/server/monitor"
	"serasi/node/server/rowupgrade"
	"serasi/node/web/admin/clusterui"
	"serasi/node/web/admin/peerbackupui"
)

// serverServices are those of the packages under node/server. They keep the node running, and do no casework.
type serverServices struct {
	housekeeper *housekeeping.Housekeeper
	backups     *backup.Service
	peerBackups *peerbackup.Service
	monitor     *monitor.Monitor
	admin       *admin.Service
}

func (n *Node) serveServer() {
	n.serve(staffapi.MemberCalls(n.admin, n.admin, n.admin), clusterui.Pages(clusterui.Deps{
		Accounts: n.accounts, Admin: n.admin, OpenHandoffs: n.handoffs,
	}))
	n.serve(staffapi.UptimeCalls(n.admin))
	n.serve(staffapi.BackupPeerCalls(n.peerBackups), peerbackupui.Pages(peerbackupui.Deps{PeerBackups: n.peerBackups}))
	n.serve(staffapi.CertificateCalls(n.staffPort.Certificates))
	n.serve(staffapi.RecoveryKeyCalls(n.backups))
}

func (n *Node) openHousekeeping() error {
	n.housekeeper = &housekeeping.Housekeeper{
		Folder:     n.folder,
		Member:     n.member,
		Cases:      n.cases,
		TableHooks: n.allTableHooks,
		Privacy:    n.privacy,
		Accounts:   n.accounts,
		Handoffs:   n.handoffs,
		Agreements: n.partners,
		Referrals:  n.intake,
		Upgrades: rowupgrade.Node{
			Store: n.folder.DB, Balai: n.folder.ID.Balai(), Cases: n.cases, Accounts: n.accounts, Letters: n.letters, Privacy: n.privacy,
			Medicines: n.medicines, Outreach: n.outreach, Imports: n.imports, Reports: n.reports, Intake: n.intake,
		},
		Indexes: housekeeping.Indexes{
			Checkpoint: housekeeping.NewCheckpoint(n.folder),
			Cases:      n.cases,
			Names:      n.index,
			Tasks:      n.tasks,
			Reports:    n.reports,
			Lists:      n.lists,
		},
	}
	return nil
}

// openBackups opens the backup files on this machine, and the continuous backup at two other balai.
func (n *Node) openBackups() error {
	n.backups = backup.New(n.folder, n.member, n.accounts, n.handoffs)
	rules := n.revocationRules()
	if err := rules.Check(table.All()); err != nil {
		return err
	}
	n.peerBackups = peerbackup.New(n.folder, n.member, n.backups.Recipient, rules)
	n.peerBackups.OnGiveUp = n.peerQueue.NoteReverted

	// If the file of a document is lost, the housekeeper looks for a copy in these places.
	atPeers := peerbackup.PeerCopies{Service: n.peerBackups}
	inFormerFolders := datadir.FormerDocuments{Dir: n.folder.Config.Dir}
	n.housekeeper.Copies = []housekeeping.DocumentSource{n.backups, inFormerFolders, atPeers}
	n.housekeeper.CopyBegun = atPeers.Begun
	return nil
}

// revocationRules returns the rules by which a restored node reapplies the erasures, withdrawn consents and ended
// access that its backup lacks. The node does not start if a table is declared with revokes and has no rule here.
func (n *Node) revocationRules() revocation.Rules {
	reapply := func(ctx context.Context, e revocation.Effect) error { return n.privacy.Repeat(ctx, e, n.cases) }
	return slices.Concat(
		privacy.RevocationRules(reapply),
		n.accounts.PasswordRules(),
		n.accounts.StaffRules(),
		n.cases.RevocationRules(),
		n.dataRights.RevocationRules(),
		n.apps.RevocationRules(),
		n.handoffs.RevocationRules(reapply),
	)
}

// reapplyRevocations carries out the revocations that a restore has brought, before any port answers.
// One that fails does not stop the start: it is tried again while the node runs.
func (n *Node) reapplyRevocations() error {
	n.peerBackups.RepeatRevocations(context.Background())
	return nil
}

func (n *Node) openMonitor() error {
	n.monitor = &monitor.Monitor{
		Folder:             n.folder,
		Member:             n.member,
		Index:              n.index,
		Handoffs:           n.handoffs,
		Flows:              n.flowIndex,
		Courier:            n.peerQueue,
		Alerts:             n.alerts,
		Tracer:             n.tracer,
		Staff:              n.staffPort,
		Public:             n.publicPort,
		BackupService:      n.backups,
		AddPeerBackupFacts: n.peerBackups.AddFacts,
		ReleaseProgress:    n.releases.Progress,
		Meter:              health.NewMeter(),
		Accounts:           n.accounts,
		Names:              n.directory,
		Indexed:            n.housekeeper.Started.Load,
		Started:            n.housekeeper.Started.Load,
		CountLostDocuments: n.housekeeper.LostDocuments.Load,
		StopNode:           n.fail,

		LostPartnerFiles: n.housekeeper.LostOfPartners,
	}
	return nil
}

func (n *Node) openAdmin() error {
	n.admin = admin.New(admin.Config{
		Allow:       n.folder.Allow,
		Monitor:     n.monitor,
		Federation:  n.member,
		Trail:       admin.StoredTrail{Folder: n.folder, Anchors: n.member.AuditAnchors},
		LogTail:     n.logTail.Tail,
		WriteBackup: n.backups.Backup,

		ClusterHealth: n.monitor,
		Uptime:        n.monitor,
		Backups:       n.backups,
		Membership:    n.member,
	})
	return nil
}
