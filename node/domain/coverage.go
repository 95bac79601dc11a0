package domain

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/table"
)

// Covered returns the cases of l.Cases.
func (l Line) Covered() (ids []CaseID) {
	for id := range strings.FieldsSeq(l.Cases) {
		ids = append(ids, CaseID(id))
	}
	return ids
}

// Shows puts cases under the audit line, because the answer tells more of them than their cards. It opens none.
//
// The Reader does this by itself for each listed case whose file is read. Call it for content that comes from an
// index or from the Case itself, and for a list whose filter or order tells something.
func (r *Reader) Shows(ids ...CaseID) {
	if r.shown == nil {
		r.shown = map[CaseID]bool{}
	}
	for _, id := range ids {
		r.shown[id] = true
	}
}

// noteRead counts a row of a listed case as shown. What the balai notes about access and custody is no content.
func (r *Reader) noteRead(t *table.Table, owner string) {
	if t == nil || t.Holds != table.TheCase || t.OnCard || !r.listed[owner] {
		return
	}
	switch t.Name {
	case table.Teams, table.BreakGlass, table.Limits, table.Holds, table.Decisions, table.CaseHandoffs, table.AuditByCase:
	default:
		r.Shows(CaseID(owner))
	}
}

// Shown returns, for Line.Cases, the cases that were shown and have no line of their own. Within an auditbatch.Batch
// it leaves out those that an earlier call has returned, so the caller must record them.
func (r *Reader) Shown(ctx context.Context) string {
	var ids []string
	for id := range r.shown {
		hasLine := id == r.Line.Case || slices.ContainsFunc(r.further, func(l Line) bool { return l.Case == id })
		if id != "" && !hasLine && r.isFirstRead(ctx, id) {
			ids = append(ids, string(id))
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

func (r *Reader) isFirstRead(ctx context.Context, id CaseID) bool {
	return auditbatch.IsFirst(ctx, string(r.by.User)+string(id))
}
