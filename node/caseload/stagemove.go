package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// MoveStage takes a case to another of the seven stages. What a stage must have before it is left
// is in casework.Missing. why is kept with the step; it stands in for what can be impossible, such as
// the agreement of somebody who cannot be reached. It happened on day; "" is today.
//
// A case that stands at that stage, or that the caller's own work has taken beyond it, stays where it
// is, and the move that it made gets why and day: the caller may not know that it has moved. From
// where anything else has taken it, it goes back. See MoveBack.
//
// The errors are those of Edit; Conflict also if the stages do not follow one
// another, or with what is missing (see forms.LacksOf).
func (cs *Cases) MoveStage(ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, to casework.Stage, why string, day casework.Day) (casework.Case, error) {
	return cs.changeStage(ctx, by, id, version, why, day, func(f *caseTx, rows []stepRow) error {
		byWork := slices.DeleteFunc(slices.Clone(rows), func(r stepRow) bool { return !r.ByWork })
		if to <= f.c.Stage && f.ownWorkLedOn(byWork, to) {
			return f.confirmMoves(byWork, to, why)
		}
		return f.moveByHand(to, why)
	})
}

// ownWorkLedOn reports whether each move from a stage to that of the case followed the work of the caller.
func (f *caseTx) ownWorkLedOn(byWork []stepRow, from casework.Stage) bool {
	for stage := f.c.Stage; stage > from; stage-- {
		if !slices.ContainsFunc(byWork, func(r stepRow) bool { return r.Stage == stage && r.By == f.by }) {
			return false
		}
	}
	return true
}

// MoveBack is MoveStage for a caller who knows where the case stands and wants it at an earlier
// stage. From there only new work takes it on.
func (cs *Cases) MoveBack(ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, to casework.Stage, why string, day casework.Day) (casework.Case, error) {
	return cs.changeStage(ctx, by, id, version, why, day, func(f *caseTx, _ []stepRow) error {
		if to > f.c.Stage && to.Valid() {
			return casework.Faulty(casework.Fault{Field: "stage", Words: "is not an earlier stage"})
		}
		return f.moveByHand(to, why)
	})
}

func (cs *Cases) changeStage(
	ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, why string, day casework.Day, move func(*caseTx, []stepRow) error,
) (casework.Case, error) {
	if err := checkWords("reason", why); err != nil {
		return casework.Case{}, err
	}
	return cs.change(ctx, by, ofStage, id, version, cs.editable, func(f *caseTx) error {
		rows, err := f.datedSteps()
		if err := cmp.Or(err, f.setEventDay(day)); err != nil {
			return err
		}
		return move(f, rows)
	})
}

func (f *caseTx) moveByHand(to casework.Stage, why string) error {
	next, err := f.c.Advance(to)
	if err != nil || to == f.c.Stage {
		return err
	}
	w, err := f.work()
	if err != nil {
		return err
	}
	if err := casework.Unready(casework.Missing(f.c, to, w.has), why); err != nil {
		return err
	}
	f.c = next
	if err := f.step(casework.Step{What: casework.WasMoved, Words: why}); err != nil {
		return err
	}
	return f.takeAsKnown(casework.Termination, "")
}

// confirmMoves answers a caller who asks for a move that is among those which followed the work.
func (f *caseTx) confirmMoves(byWork []stepRow, to casework.Stage, why string) error {
	i := slices.IndexFunc(byWork, func(r stepRow) bool { return r.Stage == to })
	if i < 0 { // the stage that the caller had set: a repetition
		return nil
	}
	if !f.at.IsZero() {
		if err := cmp.Or(f.giveWay(byWork[:i], f.at, byWork[i+1:]), f.moveStep(byWork[i].Step, f.at)); err != nil {
			return err
		}
	}
	f.c.Revision++ // its history has changed, and so it gets a new version as with any move
	return f.takeAsKnown(to, why)
}

// takeAsKnown notes that people know of the moves up to a stage, so that asking for one of these
// stages again means going back. The last of these moves gets the reason.
func (f *caseTx) takeAsKnown(upTo casework.Stage, why string) error {
	rows, err := f.datedSteps()
	if err != nil {
		return err
	}
	for _, r := range rows {
		if !r.ByWork || r.Stage > upTo {
			continue
		}
		if r.ByWork = false; r.Stage == upTo {
			r.Words = why
		}
		if err := put(f.tx, table.Steps, f.c.ID, r.ID, r); err != nil {
			return err
		}
	}
	return nil
}
