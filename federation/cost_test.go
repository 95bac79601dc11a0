package federation_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/tests/nodetest/wait"
)

// bytesMoved returns what each node has sent and received so far, with TLS, once none has anything left to pass on.
func (g group) bytesMoved(t testing.TB) (sent, received []uint64) {
	t.Helper()
	var last []uint64
	var since time.Time
	wait.For(t, "all to fall silent", func() bool {
		sent, received = make([]uint64, len(g)), make([]uint64, len(g))
		for i, n := range g {
			stats := n.endpoint.Stats()
			for protocol := range stats.Out {
				sent[i], received[i] = sent[i]+stats.Out[protocol], received[i]+stats.In[protocol]
			}
		}
		if !slices.Equal(sent, last) || slices.ContainsFunc(g, func(n *node) bool { return n.gossip.Rumours() > 0 }) {
			last, since = sent, time.Now()
		}
		return time.Since(since) > 200*time.Millisecond
	})
	return sent, received
}

// Forty-one nodes say nothing but statements. Each states one, alone, so that no two share a packet; then each
// compares once. A day is eight statements of health of each, twice what a quiet node makes, two as a backup peer, which
// makes one only at a start or a change, and the comparisons of the profile.
func BenchmarkStatementsOfADay(t *testing.B) {
	const statementsADay, goal = 8, 1e6
	body, err := os.ReadFile("../node/cluster/health/testdata/statement-1.json") // with every field, and two findings
	if err != nil {
		t.Fatal(err)
	}
	body = bytes.Replace(body, []byte("-.mG"), bytes.Repeat([]byte("..m......G"), 9), 1)
	var codes []string
	for i := range 41 {
		codes = append(codes, fmt.Sprint("B", 10+i))
	}
	all, silent := ports(t, codes...), shipped
	silent.Probe, silent.PushPull, silent.Beat, silent.Spread, silent.Idle = time.Hour, time.Hour, time.Hour, time.Hour, time.Hour
	silent.Rejoin, silent.RejoinMin, silent.RejoinMax, silent.Gossip = 2*time.Second, time.Second, 2*time.Second, 50*time.Millisecond
	topics := []string{federation.WayTopic, "health", "releases", "keeping"}
	for _, n := range all {
		c := n.config()
		c.Profile, c.Timing, c.Statements = federation.WAN, &silent,
			map[string][]federation.Statement{"health": nil, "releases": nil, "keeping": nil}
		n.open(t, c)
	}
	wait.For(t, "all to know all", func() bool {
		return !slices.ContainsFunc(all, func(n *node) bool { return len(n.gossip.Names()) < len(all) })
	})
	for _, n := range all { // this fills the digests, and opens the connections that probes would keep open
		for _, topic := range topics {
			err = errors.Join(err, n.gossip.State(topic, []byte("\x01\x00\x00")))
		}
		if err = errors.Join(err, n.gossip.Publish([]byte("a profile"))); err != nil {
			t.Fatal(err)
		}
		all.bytesMoved(t)
	}
	for range 2 {
		for i, n := range all {
			n.gossip.CompareWith(codes[(i+1)%len(all)])
		}
	}

	sent, received := make([]float64, len(all)), make([]float64, len(all))
	measure := func(what string, times float64, do func(i int, n *node)) {
		out, in := all.bytesMoved(t)
		for i, n := range all {
			do(i, n)
			all.bytesMoved(t)
		}
		nowOut, nowIn := all.bytesMoved(t)
		for i := range all {
			sent[i], received[i] = sent[i]+times*float64(nowOut[i]-out[i]), received[i]+times*float64(nowIn[i]-in[i])
		}
		t.Logf("%s, %.0f times a day: the first node sends %d bytes each time", what, times, nowOut[0]-out[0])
	}
	state := func(topic string, times float64, body []byte) {
		measure(fmt.Sprintf("each states %d bytes of %s", len(body), topic), times, func(_ int, n *node) {
			if err := n.gossip.State(topic, body); err != nil {
				t.Fatal(err)
			}
			wait.For(t, "all to have it", func() bool {
				return !slices.ContainsFunc(all, func(m *node) bool {
					return !slices.ContainsFunc(m.gossip.Statements(topic), func(e federation.Statement) bool {
						return e.Owner == n.id && len(e.Body) == len(body)
					})
				})
			})
		})
	}
	state("health", statementsADay, body)
	state("keeping", 2, []byte(`{"keeps":["B11","B12","B13"],"handed":[{"balai":"B11","at":"2026-01-01T00:00:00Z","admitted":123456}]}`))
	measure("each compares", float64(24*time.Hour/federation.CompareEvery(federation.WAN, len(all))), func(i int, n *node) {
		n.gossip.CompareWith(codes[(i+7)%len(all)])
	})
	t.ReportMetric(slices.Max(sent), "sent/day")
	t.ReportMetric(slices.Max(received), "received/day")
	if max(slices.Max(sent), slices.Max(received)) > goal {
		t.Error("statements cost more than 1 MB a day")
	}
}
