package main

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

func TestNotesOnAHandoffBetweenRealNodes(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	mgl, srk := c.Of("MGL"), c.Of("SRK")
	tokens := map[*nodetest.Balai]string{mgl: tokenOf(t, mgl, "head"), srk: tokenOf(t, srk, "head")}
	until := func(b *nodetest.Balai, line, want string) string {
		t.Helper()
		var out bytes.Buffer
		args := append([]string{"--lang", "en", "--url", b.URL(), "--token-file", tokens[b]}, strings.Fields(line)...)
		c.WaitFor(line+" to print "+want, func() bool {
			if out.Reset(); run(t.Context(), args, strings.NewReader(""), &out, &out) != exit.OK {
				t.Fatalf("%s: %s", line, &out)
			}
			return strings.Contains(out.String(), want)
		})
		return out.String()
	}
	id := mgl.Offer(mgl.Open("Rizal", nil).ID, "SRK", map[string]any{"residential": true}).ID
	srk.WaitStage(id, "offered")
	srk.Act(id, "accept", nil)
	mgl.WaitStage(id, "accepted")
	note := "handoff note " + string(id) + " --kind "

	until(mgl, note+"planned --escort Sri --when "+time.Now().Add(time.Hour).Format(time.RFC3339), "")
	until(mgl, "today", "Due to leave")
	until(srk, "today", "Due to travel to this balai")
	until(srk, note+"arrived --text memar", "")
	until(srk, "today", "write the handover record")
	until(mgl, "handoff show "+string(id), "memar")
	srk.Act(id, "receive", client.Said{Form: nodetest.Record})
	mgl.WaitStage(id, "received")

	if out := until(mgl, note+"differs --text koper", ""); strings.Contains(out, "memar") || !strings.Contains(out, "koper") {
		t.Errorf("after the handover the sender reads:\n%s", out)
	}
	for _, b := range []*nodetest.Balai{srk, mgl} {
		until(b, "today", "Reconcile a referral")
		until(b, "handoff list --state unreconciled", "needs reconciling")
		reconciled := referral.NewHandoffNote{Kind: referral.NoteReconciled, Text: "ada"}
		if b.Do("worker", "POST", "/handoffs/"+string(id)+"/notes", reconciled, nil) == nil {
			t.Error("a worker reconciled in place of the head")
		}
		until(b, note+"reconciled --text ada", "")
		if out := until(b, "today", ""); strings.Contains(out, "reconciling") {
			t.Errorf("it still waits:\n%s", out)
		}
	}
}
