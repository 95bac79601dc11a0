package caseload

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// careParts says what is read with each part.
var careParts = map[string][]func(tx casework.Tx, id casework.CaseID, into *care.Care) error{
	care.PartPlan:       {readPlans, readConferences},
	care.PartServices:   {readPlans, readServices, readProvisions},
	care.PartConference: {readConferences},
	care.PartTasks:      {readTasks},
	care.PartStay:       {readStays},
	care.PartMembers:    {readMembers},
	care.PartEnding:     {readPlans, readDischarges, readVisits},
	care.PartWelfare:    {readIncidents, readCivil, readProgrammes},
}

// recordReader reads the records of one table into where they belong.
func recordReader[T any](t table.Name, where func(*care.Care) *[]care.Record[T]) func(casework.Tx, casework.CaseID, *care.Care) error {
	return func(tx casework.Tx, id casework.CaseID, into *care.Care) (err error) {
		*where(into), err = records[T](tx, t, id)
		return err
	}
}

var (
	readConferences = recordReader(table.Conferences, func(c *care.Care) *[]care.Record[care.Conference] { return &c.Conferences })
	readPlans       = recordReader(table.Plans, func(c *care.Care) *[]care.Record[care.Plan] { return &c.Plans })
	readServices    = recordReader(table.Services, func(c *care.Care) *[]care.Record[care.Service] { return &c.Services })
	readProvisions  = recordReader(table.Provisions, func(c *care.Care) *[]care.Record[care.Provision] { return &c.Provisions })
	readTasks       = recordReader(table.Tasks, func(c *care.Care) *[]care.Record[care.Task] { return &c.Tasks })
	readStays       = recordReader(table.Stays, func(c *care.Care) *[]care.Record[care.Stay] { return &c.Stays })
	readDischarges  = recordReader(table.Discharges, func(c *care.Care) *[]care.Record[care.Discharge] { return &c.Discharges })
	readVisits      = recordReader(table.Visits, func(c *care.Care) *[]care.Record[care.Visit] { return &c.Visits })
	readIncidents   = recordReader(table.CareIncidents, func(c *care.Care) *[]care.Record[care.Incident] { return &c.Incidents })
	readCivil       = recordReader(table.CivilPapers, func(c *care.Care) *[]care.Record[care.CivilPaper] { return &c.Civil })
	readProgrammes  = recordReader(table.Programmes, func(c *care.Care) *[]care.Record[care.Programme] { return &c.Programmes })
)

// careOf returns all records of care of a case, oldest first. It is for rooms
// that have asked the gate: packets, letters, the monthly report.
func careOf(tx casework.Tx, id casework.CaseID) (care.Care, error) {
	var c care.Care
	for _, read := range []func(casework.Tx, casework.CaseID, *care.Care) error{
		readConferences, readPlans, readServices, readProvisions, readTasks, readStays, readDischarges, readVisits, readIncidents, readCivil, readProgrammes,
		readMembers,
	} {
		if err := read(tx, id, &c); err != nil {
			return c, fmt.Errorf("read the care of case %s: %w", id, err)
		}
	}
	return c, nil
}

// File returns one part of the care of a case, as its page shows it. The error
// is NotFound or Forbidden, or Invalid if there is no such part.
func (k *Care) File(ctx context.Context, by casework.Actor, id casework.CaseID, name string) (care.File, error) {
	var out care.File
	reads, ok := careParts[name]
	if !ok {
		return out, casework.Invalid.Because("there is no such part of a case; there are: %s", casework.Joined(slices.Sorted(maps.Keys(careParts))))
	}
	err := k.cs.cfg.ReadCase(ctx, by, casework.ReadCase, name, id, func(tx *casework.Reader, c casework.Case) (err error) {
		out.Case, out.Today, out.Here = c, k.cs.cfg.Today(), k.cs.cfg.Balai
		if out.Person, err = casework.PersonFor(tx, k.cs.gate, by, c); err != nil {
			return err
		}
		for _, read := range reads {
			if err := read(tx, id, &out.Care); err != nil {
				return err
			}
		}
		out.Plan = care.PlanOf(out.Care.Plans)
		out.Write = k.writable(tx, by, c, name)
		out.Decide = errors.Join(k.cs.gate.Check(tx, by, casework.Assign, &c), k.cs.editable(c))
		if name == care.PartTasks {
			out.Dues, err = k.duesOf(tx, by, c)
		}
		return err
	})
	return zeroOnError(out, err)
}

// writable returns why by cannot change a part of c now, or nil.
func (k *Care) writable(tx casework.Tx, by casework.Actor, c casework.Case, name string) error {
	act, open := casework.AddToCase, k.cs.checkInCare
	switch name {
	case care.PartPlan:
		act, open = casework.WriteCase, k.cs.editable
	case care.PartConference:
		act = casework.WriteCase
	case care.PartEnding:
		open = k.cs.checkInCareOrClosed
	case care.PartTasks:
		open = tasksOpen
	}
	if err := k.cs.gate.Check(tx, by, act, &c); err != nil {
		return err
	}
	return open(c)
}
