package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// An earlier release did not record that a retraction was a move. It kept the content for an undo, and let an entry
// move into a less confidential case. The audit trail tells which retractions were moves, even if the target is erased.

// How a move by an earlier release may have exposed an entry. The words are stored.
const (
	exposedByMove = "loosened" // it went into a less confidential case
	exposedByUndo = "restored" // an undo put it back into the file that it did not belong to
)

// An Exposure is a possible leak through a move by an earlier release.
type Exposure struct {
	How     string        `json:"how" enum:"loosened,restored" doc:"It went into a less confidential case, or an undo brought it back"`
	Case    domain.CaseID `json:"case,omitempty" doc:"The less confidential case, if you may find it"`
	Checked bool          `json:"checked,omitempty" doc:"Somebody has looked into it"`
}

// IsExposureOpen reports whether the lead of the case still has to look into a possible leak.
func (row RetractionRow) IsExposureOpen() bool { return row.Exposure != nil && !row.Exposure.Checked }

// ClearEarlierMoves destroys what earlier moves left behind, and notes the possible leaks.
func ClearEarlierMoves(ctx context.Context, cs *Cases) error {
	rows, err := stored.In(cs.cfg.Store.View, func(tx domain.Tx) ([]RetractionRow, error) {
		return RetractionsTable.Where(tx, func(row RetractionRow) bool {
			return !row.MoveKnown && row.Balai == cs.cfg.Balai && len(row.Rows) > 0 && isMovableKind(row.Rows[0].Table)
		})
	})
	if len(rows) == 0 {
		return err
	}
	for _, row := range rows {
		// A case that fails does not hold up the others.
		moveErr := cs.cfg.Store.Update(ctx, func(tx domain.Tx) error { return noteEarlierMove(tx, row.Case, row.ID) })
		err = errors.Join(err, moveErr)
	}
	sweepErr := cs.SweepRetracted(ctx)
	return errors.Join(err, sweepErr)
}

func isMovableKind(t table.Name) bool { return t == table.Notes || t == table.Documents }

func noteEarlierMove(tx domain.Tx, id domain.CaseID, retraction string) error {
	row, err := RetractionsTable.Row(tx, id, retraction)
	if row.ID == "" { // erased since
		return err
	}
	target, err := moveTargetInTrail(tx, row)
	if err != nil {
		return err
	}
	row.MoveKnown = true
	if target == "" {
		return row.put(tx)
	}
	from, err1 := domain.CaseOf(tx, id)
	to, err2 := domain.CasesTable.Row(tx, target, target)
	row.Moved, row.UndoAsked = row.InForce(), ""
	if row.Moved && !row.ToReview {
		row.Why = ""
	}
	switch {
	case to.ID != "" && !copyrules.MayMove(from, to):
		row.Exposure = &Exposure{How: exposedByMove, Case: target}
	case !row.InForce():
		row.Exposure = &Exposure{How: exposedByUndo}
	}
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	return row.put(tx)
}

// moveTargetInTrail returns the case to which the transaction of a retraction added an entry, or "". The
// lines of that transaction are those from the time of the retraction up to its own line.
func moveTargetInTrail(tx domain.Tx, row RetractionRow) (domain.CaseID, error) {
	own, err := retractionLine(tx, row)
	for seq := own.Seq; seq > 1; seq-- {
		line, err := access.LineAt(tx, seq-1)
		if err != nil || line.At.Before(row.At) || line.User == row.By && line.Case == row.Case {
			return "", err
		}
		isAddition := line.Act == string(domain.AddToCase) && slices.Contains([]string{ofNotes, ofDocuments}, line.What)
		if isAddition && line.User == row.By && line.Outcome == domain.Done {
			return line.Case, nil
		}
	}
	return "", err
}

// retractionLine returns the audit line of a retraction, or the zero line.
func retractionLine(tx domain.Tx, row RetractionRow) (found domain.AuditEntry, _ error) {
	numbers, err := access.LinesOfCase(tx, row.Case)
	for _, seq := range slices.Backward(numbers) {
		line, err := access.LineOfCase(tx, row.Case, seq)
		if err != nil || line.At.Before(row.At) {
			return found, err
		}
		isWrite := line.Outcome == domain.Done && line.Act != string(domain.ReadCase)
		if isWrite && line.User == row.By && line.What == ofRetraction && line.At.Before(row.At.Add(time.Minute)) {
			found = line
		}
	}
	return found, err
}

func (u entryUser) answersForCase() bool { return u.supervises || u.by == u.c.Lead }

// exposure is for the lead and the supervisors. It does not name a case that has become confidential to them.
func (u entryUser) exposure(row RetractionRow) *Exposure {
	if row.Exposure == nil || !u.answersForCase() {
		return nil
	}
	shown := *row.Exposure
	if shown.Case != "" {
		other, err := domain.UnopenedCase(u.tx, shown.Case)
		if err != nil || other.May(u.tx, u.authorizer, u.actor, domain.Find) != nil {
			shown.Case = ""
		}
	}
	return &shown
}

func (u entryUser) checkExposure(row *RetractionRow) error {
	if u.exposure(*row) == nil {
		return errNoEntry
	}
	row.Exposure.Checked = true
	return row.put(u.tx)
}
