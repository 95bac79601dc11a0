package integration_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestAThirdBalaiSeesAllHandoffsAndNoCase(t *testing.T) {
	virtual.Test(t, testAThirdBalaiSeesAllHandoffsAndNoCase)
}

func testAThirdBalaiSeesAllHandoffsAndNoCase(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	gwa.Hire("pemantau", staffing.Watcher, "read")
	gwa.Hire("menteri", staffing.Ministry, "read")
	moved := mgl.Open("Paimin", nil).ID
	decline(c, mgl, srk, moved)
	given(c, mgl, srk, moved)
	c.Kill("SRK")
	waiting := mgl.Offer(mgl.Open("Sukinah", nil).ID, "SRK", nil)

	var open client.Page[client.OpenFlow]
	c.WaitFor("the monitor to see the offer wait for a silent server", func() bool {
		gwa.Must("pemantau", http.MethodGet, "/flows/open", nil, &open)
		return len(open.Items) == 1 && open.Items[0].Silent
	})
	if o := open.Items[0]; o.From+" "+o.WaitsFor+" "+o.Awaited != "MGL SRK delivery" {
		t.Errorf("the open handoff is %+v", o)
	}
	c.WaitFor("the metrics to count it", func() bool {
		return strings.Contains(string(gwa.Metrics()), `serasi_balai_handoffs_waiting{balai="SRK"} 1`)
	})
	file, err := client.ReadAll(gwa.As("pemantau").DownloadOpenFlows(t.Context()))
	if err != nil {
		t.Fatal(err)
	}
	if found := nodetest.Leaks(file, "Sukinah", string(waiting.ID)[:8]); found != nil {
		t.Errorf("the list has %v", found)
	}

	inLog := map[string]int{}
	for _, e := range gwa.Events() {
		inLog[e.Act]++
	}
	var sum client.FlowSummary
	gwa.Must("pemantau", http.MethodGet, "/flows", nil, &sum)
	for act, shown := range map[string]client.CountRange{
		"offer": sum.Total.Offered, "accept": sum.Total.Accepted, "decline": sum.Total.Declined, "receive": sum.Total.HandedOver,
	} {
		if want := (client.CountRange{Low: inLog[act], High: inLog[act]}); shown != want || inLog[act] == 0 {
			t.Errorf("%s: shows %v, and the ledger has %d", act, shown, inLog[act])
		}
	}

	var banded client.FlowSummary
	gwa.Must("menteri", http.MethodGet, "/flows", nil, &banded)
	if banded.Total.Offered != (client.CountRange{High: 4}) || len(banded.Routes) > 0 {
		t.Errorf("the ministry reads %+v", banded)
	}
	if err := gwa.Do("menteri", http.MethodGet, "/flows/open", nil, nil); !client.IsStatus(err, http.StatusForbidden) {
		t.Errorf("the ministry asks for single handoffs: %v", err)
	}
}

func TestAProgramFollowsHandoffsThroughARestartButNotARestore(t *testing.T) {
	virtual.Test(t, testAProgramFollowsHandoffsThroughARestartButNotARestore)
}

func testAProgramFollowsHandoffsThroughARestartButNotARestore(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "MGL", "SRK")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	saved := srk.Backup()
	first := mgl.Offer(mgl.Open("Paimin", nil).ID, "SRK", nil).ID
	cursor := followUntil(t, srk, "", first, "offered")

	srk.Stop()
	srk.Start()
	srk.WaitLevel()
	second := mgl.Offer(mgl.Open("Sukinah", nil).ID, "SRK", nil).ID
	cursor = followUntil(t, srk, cursor, second, "offered")
	srk.Act(first, "decline", map[string]any{"reason": "penuh"})
	cursor = followUntil(t, srk, cursor, first, "declined")

	c.WaitFor("a wait without any change", func() bool {
		changes, err := srk.As("head").ListHandoffChanges(t.Context(), client.ListHandoffChangesQuery{After: cursor, Wait: new(1)})
		if err != nil {
			t.Fatal(err)
		}
		cursor = changes.Cursor
		return len(changes.Items) == 0
	})

	srk.Stop()
	srk.Restore(saved)
	srk.Start()
	srk.WaitLevel()
	_, err := srk.As("head").ListHandoffChanges(t.Context(), client.ListHandoffChangesQuery{After: cursor})
	if !client.IsStatus(err, http.StatusConflict) {
		t.Errorf("a cursor from before the restore: %v", err)
	}
}

// followUntil returns the cursor of the first batch that has a handoff in a stage.
func followUntil(t *testing.T, b *nodetest.Balai, cursor string, id domain.HandoffID, stage string) string {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	for changes, err := range b.As("head").FollowHandoffs(ctx, cursor) {
		if err != nil {
			t.Fatalf("waiting for the stage %s: %v", stage, err)
		}
		for _, h := range changes.Items {
			if h.ID == string(id) && h.Stage == stage {
				return changes.Cursor
			}
		}
	}
	return ""
}
