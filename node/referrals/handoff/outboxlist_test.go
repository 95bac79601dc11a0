package handoff_test

import (
	"fmt"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
)

var outboxStates = []string{handoff.Pending, handoff.Committed, handoff.Undecided, handoff.Rejected}

// fillOutbox stores rows of each state in turn, and returns their ids by filter, newest first.
func (b *balai) fillOutbox(rows int) map[string][]string {
	b.pause()
	ids := map[string][]string{}
	for n := rows; n > 0; n-- {
		row := referral.Queued{ID: fmt.Sprintf("%016x", n), State: outboxStates[n%len(outboxStates)]}
		owner := domain.NodeOwner
		if row.State == handoff.Committed || row.State == handoff.Rejected {
			owner = "sent"
		}
		b.putRow(table.Outbox, owner, row.ID, row)
		ids[""] = append(ids[""], row.ID)
		ids[row.State] = append(ids[row.State], row.ID)
	}
	b.putRow(table.Settings, domain.NodeOwner, "outbox counter", rows)
	return ids
}

func TestTheOutboxPagesGiveEachRowOnce(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 33, "MGL", "SRK", "GWA").balai["MGL"]
		for state, want := range mgl.fillOutbox(26) {
			cursor := ""
			for wantPage := range slices.Chunk(want, 3) {
				page, err := mgl.service.Outbox(t.Context(), head, state, cursor, 3)
				same := slices.EqualFunc(page.Items, wantPage, func(q referral.Queued, id string) bool { return q.ID == id })
				if err != nil || !same || page.Total != len(want) {
					t.Fatalf("filter %q: %+v, %v; want %v of %d", state, page, err, wantPage, len(want))
				}
				cursor = page.Next
			}
			if cursor != "" {
				t.Errorf("filter %q: the last page leads to another", state)
			}
		}
	})
}

func TestAnOutboxPageDoesNotReadOlderEndedRows(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 33, "MGL", "SRK", "GWA").balai["MGL"]
		ids := mgl.fillOutbox(26)
		mgl.putRow(table.Outbox, "sent", slices.Min(ids[handoff.Committed]), "reading this row fails")
		for _, state := range []string{"", handoff.Pending, handoff.Undecided} {
			page, err := mgl.service.Outbox(t.Context(), head, state, "", 10)
			if err != nil || page.Total != len(ids[state]) {
				t.Errorf("filter %q: %d rows, %v; want %d", state, page.Total, err, len(ids[state]))
			}
		}
	})
}
