package server

import (
	"serasi/node/api/staffapi"
	"serasi/node/care/fieldwork"
	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/cases/carers"
	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/platform/feature"
	"serasi/node/referrals/merger"
	"serasi/node/web"
	"serasi/node/web/care/fieldworkui"
	"serasi/node/web/care/shiftui"
	"serasi/node/web/office/batchui"
	"serasi/node/web/referrals/mergerui"
)

// openFeatures builds the features that no other one calls.
func (n *Node) openFeatures() error {
	n.batches = batch.New(batch.Config{
		Base:              n.folder.Base(),
		Cases:             n.cases,
		Proposals:         n.proposals,
		Courses:           n.workshop,
		Matches:           n.lists.Matches,
		ReferralObstacles: n.handoffs.CaseObstacles,
		Actor:             n.accounts.Actor,
		CrashPoint:        n.folder.Config.Point,
	})
	n.doors.add(staffapi.BatchCalls(n.batches), batchui.Pages(n.batches, n.cases.Care(), n.partners, n.proposals, n.workshop, n.reports))

	n.medicines = new(medicines.Over(n.cases))
	n.doors.add(staffapi.TravelSheetCalls(n.cases, &n.folder.Names))
	n.carers = carers.New(n.folder.Base(), n.cases, n.courier, n.member.CustodianOf, 2*n.folder.Config.Tuning.GossipInterval)
	n.setAside = restorereview.New(n.folder.Base(), n.folder.TidyFormerFolders)
	n.changes = web.NewChanges()
	n.folder.DB.Watch(n.changes.Wrote)
	n.shifts = shift.New(n.folder.Base(), n.cases, n.handoffs.DisputeArrival)
	n.doors.add(staffapi.ShiftCalls(n.shifts, n.cases, n.accounts), shiftui.Pages(n.shifts, n.cases, n.accounts))

	n.fieldwork = fieldwork.New(fieldwork.Config{Base: n.folder.Base(), Cases: n.cases, Forward: n.handoffs.ForwardEntry})
	n.doors.add(staffapi.FieldCalls(n.fieldwork), fieldworkui.Pages(n.fieldwork, n.cases, n.lists))

	n.mergers = merger.New(merger.Config{
		Base:       n.folder.Base(),
		Members:    n.member.Successors,
		Subscribe:  n.member.Ledger().Subscribe,
		Handoffs:   n.handoffs,
		CaseStates: n.cases.States,
		BalaiName:  n.BalaiName,
		Releases:   n.member.SupportOf,
		Tell:       n.accounts.Tell,
		Keepers:    func() feature.Keepers { return n.keepers },
		Holders:    func(tx domain.Tx, c domain.Case) ([]feature.Holding, error) { return n.wishes.AllHolders(tx, c) },
	})
	n.doors.add(staffapi.MergerCalls(n.mergers), mergerui.Pages(n.mergers))
	return nil
}
