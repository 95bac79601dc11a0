package tasklist

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// UrgentMarks returns a mark for each urgent thing on the page of by, apart from their own drafts.
// A mark says nothing about a case, so no read is recorded.
func (x *Index) UrgentMarks(ctx context.Context, by domain.Actor) (marks []string, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	list := slices.DeleteFunc(x.forWhom(by), func(f candidate) bool { return f.Urgency == "" && f.watch == nil || f.Kind == Unfinished })
	for i, f := range list {
		list[i].at = f.urgentMark() // before shown strips what tells secret cases apart
	}
	err = x.cfg.ViewImpersonal(func(tx domain.Tx) error {
		list, err = x.shown(tx, by, list)
		return err
	})
	for _, f := range list {
		if f.Kind == ClosedAtRisk {
			f.at = f.urgentMark()
		} else if f.watch != nil { // each new sign calls once
			f.at = candidate{Task: todo.Task{TaskItem: todo.TaskItem{Kind: InDanger, Path: f.signs[0].ID}}, on: f.on}.urgentMark()
		}
		if f.Urgency != "" {
			marks = append(marks, f.at)
		}
	}
	return marks, err
}

// urgentMark stays the same while a thing waits with the same urgency, also if its deadline moves.
// Marks are stored: a change here alerts everybody once more.
func (f candidate) urgentMark() string {
	text := fmt.Appendf(nil, "%q %q %q %q %q", f.Kind, f.Urgency, f.on.id, f.Handoff, f.Path)
	if strings.HasPrefix(f.Kind, ToKnow) { // all notices share one page
		text = fmt.Appendf(text, " %q %d", f.Number, f.Since.Unix())
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}
