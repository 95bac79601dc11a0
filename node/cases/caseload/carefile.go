package caseload

import (
	"context"
	"errors"
	"maps"
	"slices"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// careParts says what is read with each part.
var careParts = map[string][]table.Name{
	care.PartPlan:       {table.Plans, table.Conferences},
	care.PartServices:   {table.Plans, table.Services, table.Provisions, table.Stays, table.Programmes, table.CareIncidents},
	care.PartConference: {table.Conferences},
	care.PartTasks:      {table.Tasks},
	care.PartStay:       {table.Stays, table.Members},
	care.PartMembers:    {table.Members},
	care.PartEnding:     {table.Plans, table.Discharges, table.Visits, table.Tasks, table.Provisions, table.CivilPapers, table.Programmes},
	care.PartWelfare:    {table.CareIncidents, table.CivilPapers, table.Programmes},
}

// careOf returns the records of a case that have a field of Care, oldest first.
func careOf(tx domain.Tx, id domain.CaseID) (care.Care, error) {
	return care.Read(tx, id, care.Fields()...)
}

// File returns one part of the care of a case, as its page shows it. The error
// is NotFound or Forbidden, or Invalid if there is no such part.
func (k *Care) File(ctx context.Context, by domain.Actor, id domain.CaseID, name string) (care.File, error) {
	var out care.File
	tables, ok := careParts[name]
	if !ok {
		return out, domain.Invalid.Because("there is no such part of a case; there are: %s",
			domain.JoinCodes(slices.Sorted(maps.Keys(careParts))))
	}
	if name == care.PartStay && k.cs.Assistance().ReplacesFile(by, id) {
		return k.bedInPlaceOfFile(ctx, by, id)
	}
	err := k.cs.cfg.ReadCase(ctx, by, domain.ReadCase, name, id, func(tx *domain.GuardedTx, c domain.Case) (err error) {
		out.Case, out.Today, out.Here = c, k.cs.cfg.Today(), k.cs.cfg.Balai
		if out.Person, err = domain.PersonFor(tx, k.cs.authorizer, by, c); err != nil {
			return err
		}
		if out.Care, err = care.Read(tx, id, tables...); err != nil {
			return err
		}
		showsBed := name == care.PartStay || name == care.PartServices
		if showsBed && c.InCare() && c.Died == "" {
			out.Away, err = journey.Away(tx, c, care.LatestStay(out.Care.Stays, out.Here).Data, k.cs.cfg.Zone)
		}
		if err != nil {
			return err
		}
		out.Plan = care.PlanOf(out.Care.Plans)
		out.Write = k.writable(tx, by, c, name)
		out.Decide = errors.Join(k.cs.authorizer.Check(tx, by, domain.Assign, &c), k.cs.editable(c))
		if name == care.PartPlan && out.Write == nil {
			out.Proposed, err = k.proposedGoals(tx, by, c, out.Plan)
		}
		if name == care.PartTasks {
			out.Dues, err = k.duesOf(tx, by, c)
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

// writable returns why by cannot change a part of c now, or nil.
func (k *Care) writable(tx domain.Tx, by domain.Actor, c domain.Case, name string) error {
	act, open := domain.AddToCase, k.cs.takesRecords
	switch name {
	case care.PartPlan:
		act, open = domain.WriteCase, k.cs.editable
	case care.PartConference:
		act = domain.WriteCase
	case care.PartStay:
		open = checkInCare
	case care.PartTasks:
		open = tasksOpen
	}
	if err := k.cs.authorizer.Check(tx, by, act, &c); err != nil {
		return err
	}
	return open(c)
}
