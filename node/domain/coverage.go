package domain

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/table"
)

// Covered returns the cases of e.Cases.
func (e AuditEntry) Covered() (ids []CaseID) {
	for id := range strings.FieldsSeq(e.Cases) {
		ids = append(ids, CaseID(id))
	}
	return ids
}

// Shows puts cases under the audit line, because the answer tells more of them than their cards. It opens none.
//
// The GuardedTx does this by itself for each listed case whose file is read. Call it for content that comes from an
// index or from the Case itself, and for a list whose filter or order tells something.
func (g *GuardedTx) Shows(ids ...CaseID) {
	if g.shown == nil {
		g.shown = map[CaseID]bool{}
	}
	for _, id := range ids {
		g.shown[id] = true
	}
}

// noteRead counts a row of a listed case as shown. What the balai notes about access and custody is no content.
func (g *GuardedTx) noteRead(t *table.Table, owner string) {
	if t == nil || t.Holds != table.TheCase || t.OnCard || !g.listed[owner] {
		return
	}
	switch t.Name {
	case table.Teams, table.BreakGlass, table.Limits, table.Holds, table.Decisions, table.CaseHandoffs, table.AuditByCase:
	default:
		g.Shows(CaseID(owner))
	}
}

// Shown returns, for AuditEntry.Cases, the cases that were shown and have no line of their own. Within an auditbatch.Batch
// it leaves out those that an earlier call has returned, so the caller must record them.
func (g *GuardedTx) Shown(ctx context.Context) string {
	var ids []string
	for id := range g.shown {
		hasLine := id == g.Line.Case || slices.ContainsFunc(g.further, func(l AuditEntry) bool { return l.Case == id })
		if id != "" && !hasLine && g.isFirstRead(ctx, id) {
			ids = append(ids, string(id))
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

func (g *GuardedTx) isFirstRead(ctx context.Context, id CaseID) bool {
	return auditbatch.IsFirst(ctx, string(g.by.User)+string(id))
}
