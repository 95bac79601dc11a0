package integration_test

import (
	"net/http"
	"runtime/debug"
	"slices"
	"testing"

	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // dozens of nodes in one process, which has the memory and needs the processor
	wait.Main(m, wait.WatchTempFolder())
}

// A case opened at one balai is offered, accepted, travels and is received at
// another, and every node agrees who is responsible. Where the person is known
// already, somebody is asked to look.
func TestATransferFromKnockToReceipt(t *testing.T) { virtual.Test(t, testATransferFromKnockToReceipt) }

func testATransferFromKnockToReceipt(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	from, to := c.Of("MGL"), c.Of("SRK")
	known := map[string]any{"claims": []map[string]string{
		{"kind": "name", "value": "Ngatimin Dikenal", "standing": "stated"}, {"kind": "nik", "value": "3307041708650001", "standing": "stated"},
	}}
	to.Open("Ngatimin Dikenal", known)
	opened := from.Open("Ngatimin Dikenal", known)
	from.Must("worker", http.MethodPost, "/cases/"+string(opened.ID)+"/notes", map[string]any{"kind": "progress", "text": "Datang bersama nenek."}, nil)
	h := from.Offer(opened.ID, "SRK", map[string]any{"residential": true})
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", nil)
	from.WaitStage(h.ID, "accepted")
	from.Act(h.ID, "depart", nil)
	to.WaitStage(h.ID, "departed")
	c.WaitFor("the packet at the destination", func() bool { return to.Handoff(h.ID).Packet == "here" })
	to.Act(h.ID, "receive", map[string]any{"form": nodetest.Record})
	to.WaitStage(h.ID, "received")
	from.WaitStage(h.ID, "received")
	var due struct{ Items []care.Due }
	to.Must("head", http.MethodGet, "/tasks?whose=balai&kind=double", nil, &due)
	there := to.Handoff(h.ID).Case
	toLookAt := slices.ContainsFunc(due.Items, func(d care.Due) bool { return d.Case == there })
	if o, err := to.Case(there); err != nil || o.Likely != 1 || !toLookAt {
		t.Errorf("of somebody known here the case says %d (%v) and the tasks %+v", o.Likely, err, due.Items)
	}
	c.Check()
}
