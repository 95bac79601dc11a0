package node

import (
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/internal/batch"
	"serasi/node/internal/carers"
	"serasi/node/internal/fieldwork"
	"serasi/node/internal/medicines"
	"serasi/node/internal/merger"
	"serasi/node/internal/setaside"
	"serasi/node/internal/shift"
	"serasi/node/room"
	"serasi/node/web"
	"serasi/node/web/batches"
	"serasi/node/web/field"
	"serasi/node/web/houses"
	"serasi/node/web/mergers"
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
	n.doors.add(api.BatchCalls(n.batches), batches.Pages(n.batches, n.cases.Care(), n.partners, n.proposals, n.workshop, n.reports))

	n.medicines = new(medicines.Over(n.cases))
	n.doors.add(api.TravelSheetCalls(n.cases, &n.folder.Names))
	n.carers = carers.New(n.folder.Base(), n.cases, n.courier, n.member.CustodianOf, 2*n.folder.Config.Tuning.GossipInterval)
	n.setAside = setaside.New(n.folder.Base())
	n.changes = web.NewChanges()
	n.folder.DB.Watch(n.changes.Wrote)
	n.shifts = shift.New(n.folder.Base(), n.cases, n.handoffs.DisputeArrival)
	n.doors.add(api.ShiftCalls(n.shifts, n.cases, n.accounts), houses.Pages(n.shifts, n.cases, n.accounts))

	n.fieldwork = fieldwork.New(fieldwork.Config{Base: n.folder.Base(), Cases: n.cases, Forward: n.handoffs.ForwardEntry})
	n.doors.add(api.FieldCalls(n.fieldwork), field.Pages(n.fieldwork, n.cases, n.lists))

	n.mergers = merger.New(merger.Config{
		Base:       n.folder.Base(),
		Members:    n.member.Successors,
		Subscribe:  n.member.Ledger().Subscribe,
		Handoffs:   n.handoffs,
		CaseStates: n.cases.States,
		BalaiName:  n.BalaiName,
		IsUpgraded: n.member.MaySucceed,
		Tell:       n.accounts.Tell,
		Keepers:    func() room.Keepers { return n.keepers },
		Holders:    func(tx casework.Tx, c casework.Case) ([]room.Holding, error) { return n.wishes.AllHolders(tx, c) },
	})
	n.doors.add(api.MergerCalls(n.mergers), mergers.Pages(n.mergers))
	return nil
}
