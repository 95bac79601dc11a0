package integration_test

import (
	"cmp"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// One federation serves all figures for 41 balai, because founding it costs most of the time. MEMBERS chooses another size.
// The times are simulated, with the shipped timers and a network without delay.
func TestFortyOneBalai(t *testing.T) {
	long.ProofOnly(t)
	size, _ := strconv.Atoi(cmp.Or(os.Getenv("MEMBERS"), "41"))
	var codes []string
	for i := range size {
		codes = append(codes, fmt.Sprintf("B%02d", i))
	}
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, codes[:5]...)
		for _, code := range codes[5:] {
			c.Join(code)
		}
		askAllAndTime(t, c)
		mendOneAndTime(t, c)
		recoverAllAndTime(t, c)
	})
}

// idleBytes returns what all nodes send in each of seven minutes, the least first. The first minutes after work still carry
// its news.
func idleBytes(c *nodetest.Cluster) (perMinute []uint64) {
	for range 7 {
		before := c.BytesSent()
		virtual.Sleep(time.Minute)
		perMinute = append(perMinute, c.BytesSent()-before)
	}
	slices.Sort(perMinute)
	return perMinute
}

func askAllAndTime(t *testing.T, c *nodetest.Cluster) {
	for i, b := range c.Balai {
		admitInJanuary(b, 5+i%9)
	}
	withoutQuestion := idleBytes(c)
	id := c.Balai[0].Ask("PM menurut usia", "by=age-group&by=sex", "week")
	for _, b := range c.Balai {
		b.Agree(id)
	}
	agreed := time.Now()
	for _, b := range c.Balai {
		c.WaitFor("the sum at "+b.Code, func() bool {
			var result client.QuestionResult
			b.Must("head", http.MethodGet, "/questions/"+id, nil, &result)
			return result.Answered == len(c.Balai)
		})
	}
	t.Logf("figure: every node has the sum %v after the last agreement", time.Since(agreed))
	t.Logf("figure: idle minutes cost %d bytes without a question, and %d with all answers", withoutQuestion, idleBytes(c))
}

func mendOneAndTime(t *testing.T, c *nodetest.Cluster) {
	watcher, ill := c.Balai[1], c.Balai[len(c.Balai)-1]
	t.Logf("figure: a mended balai stays critical for %v", timeUntilWell(c, watcher, ill))
}

func recoverAllAndTime(t *testing.T, c *nodetest.Cluster) {
	virtual.Sleep(10 * time.Second)
	var voters, others []*nodetest.Balai
	for _, b := range c.Balai {
		if c.Balai[0].Member(b.Code).Voter {
			voters = append(voters, b)
		} else {
			others = append(others, b)
		}
	}
	c.Kill(voters[0].Code, voters[1].Code, voters[2].Code)
	virtual.Sleep(time.Minute)
	survivor := voters[3]
	survivor.Stop()
	survivor.Recover()
	survivor.Start()
	recovered := time.Now()
	others = append(others, voters[4:]...)
	reviveUntilLevel(c, survivor, others...)
	t.Logf("figure: %d members follow %v after the recovery", len(others), time.Since(recovered))
}
