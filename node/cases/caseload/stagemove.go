package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// MoveStage takes a case to another of the seven stages. What a stage must have before it is left
// is in domain.Missing. why is kept with the step; it stands in for what can be impossible, such as
// the agreement of somebody who cannot be reached. It happened on day; "" is today.
//
// A case that stands at that stage, or that the caller's own work has taken beyond it, stays where it
// is, and the move that it made gets why and day: the caller may not know that it has moved. From
// where anything else has taken it, it goes back. See MoveBack.
//
// The errors are those of Edit; Conflict also if the stages do not follow one
// another, or with what is missing (see forms.LacksOf).
func (cs *Cases) MoveStage(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, to domain.Stage, why string, day domain.Day) (domain.Case, error) {
	return cs.changeStage(ctx, by, id, version, why, day, func(f *caseTx, rows []stepRow) error {
		byWork := slices.DeleteFunc(slices.Clone(rows), func(r stepRow) bool { return !r.ByWork })
		if to <= f.c.Stage && f.Timeline().OwnWorkLedOn(byWork, to) {
			return f.Timeline().ConfirmMoves(byWork, to, why, f.at)
		}
		return f.moveByHand(to, why)
	})
}

// MoveBack is MoveStage for a caller who knows where the case stands and wants it at an earlier
// stage. From there only new work takes it on.
func (cs *Cases) MoveBack(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, to domain.Stage, why string, day domain.Day) (domain.Case, error) {
	return cs.changeStage(ctx, by, id, version, why, day, func(f *caseTx, _ []stepRow) error {
		if to > f.c.Stage && to.Valid() {
			return domain.JoinFieldErrors(domain.FieldError{Field: "stage", Words: "is not an earlier stage"})
		}
		return f.moveByHand(to, why)
	})
}

func (cs *Cases) changeStage(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, why string, day domain.Day, move func(*caseTx, []stepRow) error,
) (domain.Case, error) {
	if err := checkWords("reason", why); err != nil {
		return domain.Case{}, err
	}
	return cs.change(ctx, by, ofStage, id, version, cs.editable, func(f *caseTx) error {
		rows, err := f.Timeline().DatedSteps()
		if err != nil {
			return err
		}
		if err := f.setEventDay(day); err != nil {
			return err
		}
		return move(f, rows)
	})
}

func (f *caseTx) moveByHand(to domain.Stage, why string) error {
	next, err := f.c.Advance(to)
	if err != nil || to == f.c.Stage {
		return err
	}
	w, err := f.StageWork().All()
	if err != nil {
		return err
	}
	if err := forms.Unready(domain.Missing(f.c, to, w.Has), why); err != nil {
		return err
	}
	f.c = next
	if err := f.Step(domain.HistoryEntry{What: domain.WasMoved, Words: why}); err != nil {
		return err
	}
	return f.Timeline().TakeAsKnown(domain.Termination, "")
}

// Beneficiary reports whether steps, those of a case at whatever balai, say that the person is or
// was a beneficiary (PM), and no longer only a prospective one: the case has been at a stage that
// rests on an agreement. The month's report counts beneficiaries.
func Beneficiary(steps []domain.HistoryEntry) bool {
	return slices.ContainsFunc(steps, func(s domain.HistoryEntry) bool { return s.Dated() && s.Stage.NeedsAgreement() })
}
