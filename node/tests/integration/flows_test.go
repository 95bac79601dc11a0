package integration_test

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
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
	offered := time.Now()

	var open client.Page[client.OpenFlow]
	c.WaitFor("the monitor to see the offer", func() bool {
		gwa.Must("pemantau", http.MethodGet, "/flows/open", nil, &open)
		return len(open.Items) == 1
	})
	t.Logf("figure: a third balai lists the offer after %v, although a voter has just died", time.Since(offered))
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

// countingTransport counts the requests of one program.
type countingTransport struct {
	http.RoundTripper
	requests atomic.Int64
}

func (c *countingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	c.requests.Add(1)
	return c.RoundTripper.RoundTrip(r)
}

func TestAFollowingProgramAsksOnceForEachChangeOrWait(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "MGL", "SRK")
		srk, mgl := c.Of("SRK"), c.Of("MGL")
		program := srk.As("head")
		counter := &countingTransport{RoundTripper: program.HTTP.Transport}
		program.HTTP.Transport = counter
		ctx, stop := context.WithCancel(t.Context())
		var batches int64
		var following sync.WaitGroup
		following.Go(func() {
			for _, err := range program.FollowHandoffs(ctx, "") {
				if err == nil {
					batches++
				}
			}
		})
		const pause, shortestWait = time.Minute, 20 * time.Second
		began := time.Now()
		for range 4 {
			given(c, mgl, srk, mgl.Open("Paimin", nil).ID)
			virtual.Sleep(pause)
		}
		stop()
		following.Wait()
		idleWaits := int64(time.Since(began)/shortestWait) + 1
		t.Logf("figure: %d requests for %d batches of changes in %v", counter.requests.Load(), batches, time.Since(began))
		if requests := counter.requests.Load(); batches < 4 || requests > 1+batches+idleWaits {
			t.Errorf("%d requests for %d batches and at most %d idle waits", requests, batches, idleWaits)
		}
	})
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
