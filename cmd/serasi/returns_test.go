package main

import (
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/release"
	"serasi/testdata/long"
)

// lastThatTakesACancellationForAReturn is release 0.9.
const lastThatTakesACancellationForAReturn = "b30fa25f"

func TestReturnsAndCancellationsBesideRelease09(t *testing.T) {
	long.Test(t)
	t.Parallel()
	const commit = lastThatTakesACancellationForAReturn
	f := startBeside(t, commit, release.Program(t, commit), "MGL")
	today, older, ctx := f.staffOf("SRK"), f.staffOf("MGL"), t.Context()
	today.awaitReady()
	older.awaitReady()

	fromOlder := arrive(older, today, "Wartini Prawiro", time.Hour)
	today.ok(today.worker.AddHandoffNote(ctx, fromOlder.handoff, client.NewHandoffNote{Kind: "returned"}))
	today.awaitTask(fromOlder.handoff, tasklist.NoteUnheard)
	today.ok(today.worker.AddHandoffNote(ctx, fromOlder.handoff, client.NewHandoffNote{Kind: "arrived", Text: "datang lagi"}))
	heard := older.awaitHandoff(fromOlder.handoff, "the second arrival", func(h referral.Handoff) bool {
		return h.LastNote(referral.NoteArrived).Text == "datang lagi"
	})
	if !heard.Returned.IsZero() || len(heard.Notes) != 2 {
		t.Errorf("the earlier release has got the return: %+v", heard.Notes)
	}
	fromOlder.cancel()
	today.awaitTask(fromOlder.handoff, tasklist.CancelledHere)
	today.awaitTask(fromOlder.handoff, tasklist.NoteUnheard)
	if chart := today.chartOf(fromOlder.there); !chart.Gives || len(chart.List) != 1 {
		t.Errorf("she has lost her chart: %+v", chart)
	}

	toOlder := arrive(today, older, "Rosmala Harahap", time.Hour)
	today.awaitHandoff(toOlder.handoff, "the arrival", func(h referral.Handoff) bool { return !h.Arrived.IsZero() })
	toOlder.cancel()
	today.awaitTask(toOlder.handoff, tasklist.ToBringBack)
	today.awaitTask(toOlder.handoff, tasklist.ChartClosedThere)

	// The upgrade makes nobody away whose transfer has ended, and reopens no chart.
	f.must(f.StopAll())
	program, err := os.Executable()
	f.must(err)
	f.UseProgram(func(string) string { return program })
	for _, n := range f.State.Nodes {
		f.must(f.Start(ctx, n))
	}
	older.awaitReady()
	if away := older.chartOf(fromOlder.here).Journey; away != nil {
		t.Errorf("after the upgrade she is %s", away.Place)
	}
	_, err = older.worker.GetMedicines(ctx, toOlder.there, client.GetMedicinesQuery{})
	if err == nil || !strings.Contains(err.Error(), "handed over to another balai") {
		t.Errorf("the chart that the earlier release has closed answers %v", err)
	}
}

func (x lapsingTransfer) cancel() {
	ctx := x.from.t.Context()
	x.from.ok(x.from.head.ActOnHandoff(ctx, x.handoff, "cancel", client.Said{Reason: "rencana berubah"}))
	x.to.awaitStage(x.handoff, "cancelling")
	x.to.ok(x.to.head.ActOnHandoff(ctx, x.handoff, "confirm-cancel", client.Said{}))
	x.from.awaitStage(x.handoff, "cancelled")
	x.to.awaitStage(x.handoff, "cancelled")
}
