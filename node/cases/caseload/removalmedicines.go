package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

type (
	medicineRecord = care.Record[care.Medicine]
	roundRecord    = care.Record[care.Round]
)

// beginsLine reports whether no step comes before step. That is a later one if another balai has retracted the first.
func beginsLine(step medicineRecord, all []medicineRecord) bool {
	return !slices.ContainsFunc(all, func(other medicineRecord) bool {
		return other.Data.Line == step.Data.Line && other.Data.Step < step.Data.Step
	})
}

// medicine takes out one step. The first step takes its line and the doses along, except for those of another balai.
func (r *removal) medicine(id string) error {
	steps, err := care.RecordsOf(r.tx, care.MedicinesTable, r.c.ID)
	if err != nil {
		return err
	}
	if err := r.remove(table.Medicines, id); err != nil {
		return err
	}
	step, found := domain.First(steps, func(s medicineRecord) bool { return string(s.ID) == id })
	switch {
	case !found: // rows of its line may have come since
		step.Data.Line = care.ID(id)
	case id != r.of.Rows[0].Key || !beginsLine(step, steps):
		return r.findWorkAfter(step, steps)
	}
	steps = slices.DeleteFunc(steps, func(s medicineRecord) bool { return s.ID == step.ID })
	goesOn, err := r.stepsOfLine(step.Data.Line, steps)
	if err != nil {
		return err
	}
	spared, err := r.dosesOfLine(step.Data.Line, goesOn)
	if err != nil || goesOn {
		return err
	}
	if !found || spared.ID == "" {
		return nil
	}
	return r.leaveStop(step, spared, steps)
}

// findWorkAfter notes the other balai that have written a step or a dose since step.
func (r *removal) findWorkAfter(step medicineRecord, steps []medicineRecord) error {
	for _, next := range steps {
		if next.Data.Line == step.Data.Line && next.Data.Step > step.Data.Step {
			r.spares(revocation.RefOf(table.Medicines, string(next.ID)), next.Balai)
		}
	}
	isLater := func(d care.Dose) bool { return d.Medicine == step.Data.Line && d.At.After(step.Written) }
	rounds, err := care.RecordsOf(r.tx, care.RoundsTable, r.c.ID)
	for _, round := range rounds {
		if slices.ContainsFunc(round.Data.Doses, isLater) {
			r.spares(revocation.RefOf(table.Rounds, string(round.ID)), round.Balai)
		}
	}
	return err
}

// stepsOfLine reports whether a step stays. So does one that was written after the retraction: the line has gone on
// under another balai's order, and may be in the author's care again.
func (r *removal) stepsOfLine(line care.ID, steps []medicineRecord) (goesOn bool, _ error) {
	for _, step := range steps {
		if step.Data.Line != line {
			continue
		}
		ref := revocation.RefOf(table.Medicines, string(step.ID))
		isLater := step.Written.After(r.of.At) && !r.of.Names(ref)
		followsRetraction := isLater || ref.Key == idOfLeftStop(r.of)
		if followsRetraction || r.spares(ref, step.Balai) {
			goesOn = true
			continue
		}
		if err := r.remove(table.Medicines, ref.Key); err != nil {
			return false, err
		}
	}
	return goesOn, nil
}

// dosesOfLine returns a round of another balai that has a dose of the line, if there is one.
func (r *removal) dosesOfLine(line care.ID, goesOn bool) (spared roundRecord, _ error) {
	rounds, err := care.RecordsOf(r.tx, care.RoundsTable, r.c.ID)
	if err != nil {
		return spared, err
	}
	goes := func(d care.Dose) bool {
		isLater := goesOn && d.At.After(r.of.At)
		return d.Medicine == line && !isLater
	}
	for _, round := range rounds {
		if !slices.ContainsFunc(round.Data.Doses, goes) {
			continue
		}
		if r.spares(revocation.RefOf(table.Rounds, string(round.ID)), round.Balai) {
			spared = round
		} else if err := r.doses(round, goes); err != nil {
			return spared, err
		}
	}
	return spared, nil
}

func (r *removal) doses(round roundRecord, goes func(care.Dose) bool) error {
	taken, kept := round, round
	taken.Data.Doses = slices.DeleteFunc(slices.Clone(round.Data.Doses), func(d care.Dose) bool { return !goes(d) })
	kept.Data.Doses = slices.DeleteFunc(slices.Clone(round.Data.Doses), goes)
	if len(kept.Data.Doses) == 0 {
		return r.remove(table.Rounds, string(round.ID))
	}
	return r.replace(care.RoundsTable, string(round.ID), taken, kept)
}

func idOfLeftStop(of revocation.Retraction) string { return signID("stop", of.ID) }

// leaveStop puts a stop in the place of an order of which only another balai's doses stay. Without any step, the chart
// would neither show them nor keep its distance from them, and they would lose their confidentiality.
func (r *removal) leaveStop(order medicineRecord, given roundRecord, steps []medicineRecord) error {
	stop := medicineRecord{
		ID: care.ID(idOfLeftStop(r.of)), Case: r.c.ID, Balai: given.Balai, Written: r.of.At, Handoff: given.Handoff, Version: 1,
		Data: order.Data,
	}
	stop.Data.Stopped, stop.Data.StoppedAt, stop.Data.Confirms = retractedLabel, r.of.At, false
	for _, other := range steps { // it must not hold back a true line of the same substance
		stop.Data.Alongside = union(stop.Data.Alongside, []care.ID{other.Data.Line})
	}
	return put(r.tx, care.MedicinesTable, r.c.ID, string(stop.ID), stop)
}

// dropLeftStop is for a retraction that was undone.
func (f *caseTx) dropLeftStop(of revocation.Retraction) error {
	return (&removal{caseTx: f, of: of}).remove(table.Medicines, idOfLeftStop(of))
}
