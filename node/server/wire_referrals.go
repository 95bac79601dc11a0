package server

import (
	"fmt"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/referrals/custody"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/flows"
	"serasi/node/referrals/handoff"
	"serasi/node/referrals/merger"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/referrals/programme"
	"serasi/node/server/datadir"
	"serasi/node/web/referrals/custodyui"
	"serasi/node/web/referrals/directoryui"
	"serasi/node/web/referrals/flowsui"
	"serasi/node/web/referrals/handoffui"
	"serasi/node/web/referrals/mergerui"
	"serasi/node/web/referrals/partnerappui"
	"serasi/node/web/referrals/partnerui"
	"serasi/node/web/referrals/webhookui"
)

// referralServices are those of node/referrals.
type referralServices struct {
	handoffs   *handoff.Service
	programmes *programme.Service
	directory  *directory.Directory
	partners   *partner.Register
	intake     *partnerintake.StaffService
	custody    *custody.Service
	mergers    *merger.Service
	apps       *partnerapp.Service
	flowIndex  *flows.Index
	flows      *flows.Service
}

// openReferrals opens the features of the folder that no earlier step needs.
func (n *Node) openReferrals() error {
	return runSteps(n.openMergers, n.openPartnerApps, n.openFlows)
}

// openFlows opens the view of the handoffs between all balai.
func (n *Node) openFlows() error {
	n.flowIndex = flows.NewIndex(n.member.Ledger())
	n.flows = flows.New(flows.Config{
		Base:        n.folder.Base(),
		Index:       n.flowIndex,
		SinceLeader: n.member.SinceLeader,
		Silent:      func() map[domain.BalaiCode]time.Time { return n.monitor.Silent() }, // The monitor is opened later.
	})
	n.register(n.flows)
	return nil
}

func (n *Node) serveReferrals() {
	handoffDeps := handoffui.Deps{
		Cases: n.cases, Care: n.cases.Care(), Tasks: n.tasks, Handoffs: n.handoffs, Directory: n.directory,
		Partners: n.partners, Letters: n.letters, OpenHandoffs: n.handoffs,
	}
	n.serve(staffapi.HandoffCalls(n.handoffs, n.tasks), handoffui.Pages(handoffDeps))
	n.serve(staffapi.OpenHandoffCalls(n.handoffs), handoffui.AdminPages(handoffDeps))
	n.serve(staffapi.HandoffChangeCalls(n.handoffs))
	n.serve(staffapi.FlowCalls(n.flows), flowsui.Pages(flowsui.Deps{Flows: n.flows}))
	n.serve(staffapi.DirectoryCalls(n.directory), directoryui.Pages(directoryui.Deps{Directory: n.directory, Requests: n.requests}))
	n.serve(staffapi.PartnerCalls(n.partners, n.intake), partnerui.Pages(partnerui.Deps{
		Cases: n.cases, Directory: n.directory, Partners: n.partners, Intake: n.intake, Requests: n.requests, Imports: n.imports,
	}))
	n.serve(staffapi.CustodyCalls(n.custody), custodyui.Pages(custodyui.Deps{Custody: n.custody}))
	n.serve(staffapi.MergerCalls(n.mergers), mergerui.Pages(mergerui.Deps{Mergers: n.mergers}))
	n.serve(staffapi.AppCalls(n.apps), partnerappui.Pages(partnerappui.Deps{
		Apps: n.apps, PublicURL: n.publicPort.URL, Parts: []partnerappui.Part{webhookui.Part(n.webhooks)},
	}))
}

// openHandoffs opens the transfers between balai. Their outbox and inbox work before the node is admitted, too.
func (n *Node) openHandoffs() (err error) {
	f := n.folder
	n.handoffs, err = handoff.Open(handoff.Config{
		Jobs:         n.folder.Jobs,
		Base:         f.Base(),
		Federation:   f.ID.Federation,
		Ledger:       n.member.Ledger(),
		Cases:        n.cases,
		TrailHead:    f.Trail().Head,
		Files:        packetFiles{f.DB},
		Peers:        n.member,
		HoldsNoCases: n.member.HoldsNoCases,
		DropsHolds:   n.member.DropsHolds,
		Releases:     n.member.SupportOf,
		Courier:      n.peerQueue,
		Outage:       n.outage,
		BalaiName:    n.BalaiName,
		DutyPhone:    func(code domain.BalaiCode) string { return f.Names.Of(code).Phone },
		Sign:         f.ID.SignCommand,
		NewTimedID:   datadir.NewTimedID,
		Notify:       n.accounts.Tell,
		Letters:      func() handoff.Letters { return n.letters },   // The letters are opened later.
		Partners:     func() handoff.Partners { return n.partners }, // The partners are opened later.
		TestHooks:    handoff.TestHooks{FailPoint: f.Config.Point},
		TraceStep:    func(id domain.HandoffID, name string) func(error) { return n.tracer.Step(string(id), name) },
		Timing:       handoff.Timing{MaxBackoff: f.Config.Tuning.RetryAtMost},

		Incarnation:    f.ID.Raft,
		OwnStanding:    n.member.OwnStanding,
		EndStay:        n.cases.EndStay,
		MedicineAccess: n.cases.Assistance().MedicineAccess,
		Preconnect:     n.member.Preconnect,
		Relayed:        n.member.IsRelayed,
	})
	if err != nil {
		return fmt.Errorf("handoffs: %w", err)
	}
	n.register(n.handoffs)
	return nil
}

// outage says why a balai cannot be reached. It is a callback for the features that are opened before the monitor.
func (n *Node) outage(code domain.BalaiCode) referral.Outage { return n.monitor.Outage(code) }

// packetFiles adapts the store to package handoff, which must not import it.
type packetFiles struct{ *store.DB }

func (f packetFiles) Partial(name string) (handoff.Partial, error) { return f.DB.Partial(name) }

func (n *Node) openProgrammes() (err error) {
	n.programmes, err = programme.New(programme.Config{Base: n.folder.Base(), Cases: n.cases, Letters: n.letters})
	if err != nil {
		return fmt.Errorf("programmes: %w", err)
	}
	n.register(n.programmes)
	return nil
}

// openDirectory opens the profiles and free places of all balai.
func (n *Node) openDirectory() (err error) {
	f := n.folder
	conf := directory.Config{
		Base:             f.Base(),
		Files:            n.cases,
		Names:            &f.Names,
		Gossip:           n.member.Gossip,
		Members:          n.member.Codes,
		Releases:         n.member.SupportOf,
		SilentBalai:      func() map[domain.BalaiCode]time.Time { return n.monitor.Silent() }, // The monitor is opened later.
		Courier:          n.peerQueue,
		Outage:           n.outage,
		FirstDayOfUse:    n.reports.Beginning,
		NotifyPlaceFreed: n.notifyPlaceFreed,
		Obstacles:        n.handoffs.CaseObstacles,
		OnZoneCorrected:  n.reopenInNewZone,
	}
	if every := f.Config.Tuning.GossipInterval; every > 0 {
		conf.Poll = 5 * every
	}
	n.directory, err = directory.Open(conf)
	if err != nil {
		return fmt.Errorf("directory: %w", err)
	}
	n.register(n.directory)
	return nil
}

// notifyPlaceFreed tells the user who answered another balai's inquiry that the place is no longer needed.
func (n *Node) notifyPlaceFreed(tx domain.Tx, q directory.HeardInquiry) error {
	return n.accounts.Tell(tx, access.Notice{Kind: access.NoticeFreed, About: q.ID, By: n.BalaiName(q.From)}, q.By)
}

// openPartners opens the register of the partners, which run no node.
func (n *Node) openPartners() (err error) {
	f := n.folder
	n.partners, err = partner.Open(partner.Config{Base: f.Base(), Cases: n.cases, Letters: n.letters, Blobs: f.DB})
	if err != nil {
		return fmt.Errorf("partners: %w", err)
	}
	n.register(n.partners)
	return nil
}

// openPartnerIntake opens the referrals that partners send, and adds this balai's welfare institutions (LKS) to the directory.
func (n *Node) openPartnerIntake() (err error) {
	n.directory.AddSource(n.listInstitutions)
	n.intake, err = partnerintake.Open(partnerintake.Config{
		Base:     n.folder.Base(),
		Accounts: n.accounts,
		Cases:    n.cases,
		Partners: n.partners,
		Blobs:    n.folder.DB,
	})
	if err != nil {
		return fmt.Errorf("district: %w", err)
	}
	n.register(n.intake)
	return nil
}

// listInstitutions adds the partner institutions to this balai's profile. All balai read the profile, so it leaves out
// the contact persons.
func (n *Node) listInstitutions(r *directory.Registers) error {
	list, err := n.partners.Institutions()
	for _, p := range list { // The directory logs an error and shows the rows that could be read.
		r.Institutions = append(r.Institutions, directory.Institution{
			Name:       p.Name,
			Region:     p.Region,
			Services:   p.Services,
			Grade:      p.Grade,
			GradeUntil: p.GradeUntil,
			Total:      p.Places.Total,
			Free:       p.Places.Free,
			Counted:    p.Places.Day,
		})
	}
	return err
}

// openCustody opens the proofs, for a court, of which balai was responsible for a case.
func (n *Node) openCustody() error {
	f := n.folder
	n.custody = custody.New(custody.Config{Base: f.Base(), Ledger: n.member.Ledger(), Key: f.ID, Peers: n.member})
	n.register(n.custody)
	return nil
}

func (n *Node) openMergers() error {
	// The data rights are opened later, so the closure reads the field only when a merger runs.
	holders := func(tx domain.Tx, c domain.Case) ([]feature.Holding, error) { return n.dataRights.AllHolders(tx, c) }
	n.mergers = merger.New(merger.Config{
		Base:       n.folder.Base(),
		Members:    n.member.Successors,
		Subscribe:  n.member.Ledger().Subscribe,
		Handoffs:   n.handoffs,
		CountCases: n.cases.States,
		BalaiName:  n.BalaiName,
		Releases:   n.member.SupportOf,
		Notify:     n.accounts.Tell,
		TableHooks: n.tableHooks,
		Holders:    holders,
	})
	n.register(n.mergers)
	return nil
}

// openPartnerApps opens the register of the partners' API clients and their tokens.
func (n *Node) openPartnerApps() (err error) {
	n.apps, err = partnerapp.New(partnerapp.Config{Base: n.folder.Base(), Desk: n.intake.Desk()})
	if err != nil {
		return fmt.Errorf("apps: %w", err)
	}
	n.register(n.apps)
	return nil
}
