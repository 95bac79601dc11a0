package health

import (
	"regexp"
	"strings"
	"sync"

	metrics "github.com/hashicorp/go-metrics"
	"github.com/prometheus/client_golang/prometheus"
)

// libraries are the figures of raft and of the gossip that are worth having,
// under the names of those libraries with underscores. Times are milliseconds,
// as they come. Each is also shown under its conventional name.
// Everything else that the libraries tell is dropped, and with it
// every label, for those name peers.
var libraries = []struct {
	name string
	kind tallyKind
	help string
}{
	{"raft_apply", growing, "Entries that this node proposed as leader."},
	{"raft_barrier", growing, "Waits of the leader until all before is applied."},
	{"raft_candidate_electSelf", sampled, "Milliseconds to ask for votes."},
	{"raft_commitTime", sampled, "Milliseconds from an entry's dispatch by the leader to its commit."},
	{"raft_fsm_apply", sampled, "Milliseconds to apply an entry."},
	{"raft_fsm_enqueue", sampled, "Milliseconds until the state machine takes entries; it is behind if this grows."},
	{"raft_leader_dispatchLog", sampled, "Milliseconds in which the leader writes entries to its disk."},
	{"raft_leader_lastContact", sampled, "Milliseconds since the leader last reached a majority, as it checks its lease."},
	{"raft_leader_oldestLogAge", standing, "Milliseconds since the oldest entry of the log: a node away for longer needs a snapshot."},
	{"raft_restore", growing, "Snapshots taken from others."},
	{"raft_rpc_appendEntries", sampled, "Milliseconds to take entries from the leader."},
	{"raft_rpc_appendEntries_storeLogs", sampled, "Of these, to write them to the disk."},
	{"raft_rpc_installSnapshot", sampled, "Milliseconds to take a snapshot from the leader."},
	{"raft_snapshot_persist", sampled, "Milliseconds to write a snapshot."},
	{"raft_state_candidate", growing, "Times this node stood for election."},
	{"raft_state_follower", growing, "Times this node began to follow."},
	{"raft_state_leader", growing, "Times this node began to lead."},
	{"raft_transition_heartbeat_timeout", growing, "Times the leader was not heard for too long."},
	{"raft_transition_leader_lease_timeout", growing, "Times this node stopped to lead because it reached no majority."},
	{"memberlist_degraded_probe", growing, "Probes made while this node took itself for slow."},
	{"memberlist_gossip", sampled, "Milliseconds of a round of gossip."},
	{"memberlist_health_score", standing, "0 if this node finds itself quick; grows while its own probes come late."},
	{"memberlist_msg_alive", growing, "Reports that a node is there, as told to this one."},
	{"memberlist_msg_dead", growing, "Reports that a node is gone."},
	{"memberlist_msg_suspect", growing, "Reports that a node may be gone."},
	{"memberlist_probeNode", sampled, "Milliseconds of a probe of another node."},
	{"memberlist_pushPullNode", sampled, "Milliseconds of a full exchange with another node."},
}

type tallyKind int

const (
	growing  tallyKind = iota // a counter
	standing                  // a gauge
	sampled                   // a summary without quantiles
)

// A tally is one figure of a library.
type tally struct {
	desc *prometheus.Desc
	kind tallyKind

	conventional *prometheus.Desc
	scale        float64 // from the unit of desc to that of conventional

	mu    sync.Mutex // guards what follows
	sum   float64
	count uint64
}

// librarySink receives the metrics of the libraries. They allow one listener a process, so
// nodes that share a process share their figures.
type librarySink map[string]*tally

// processSink is the listener of this process, from the first meter on.
var processSink = sync.OnceValue(func() librarySink {
	l := librarySink{}
	for _, x := range libraries {
		name, scale := conventional(x.name, x.kind, x.help)
		l[x.name] = &tally{
			kind:         x.kind,
			desc:         prometheus.NewDesc(x.name, x.help, nil, nil),
			conventional: prometheus.NewDesc(name, strings.Replace(x.help, "Milliseconds", "Seconds", 1), nil, nil),
			scale:        scale,
		}
	}
	conf := metrics.DefaultConfig("")
	conf.EnableHostname, conf.EnableRuntimeMetrics, conf.EnableHostnameLabel = false, false, false
	if _, err := metrics.NewGlobal(conf, l); err != nil {
		panic(err) // fails on a bad filter only, and there is none
	}
	return l
})

var capitalLetter = regexp.MustCompile(`[A-Z]`)

// conventional names a figure as Prometheus wants it: in lower case, with _total or its base unit.
func conventional(name string, kind tallyKind, help string) (_ string, scale float64) {
	name = "serasi_" + strings.ToLower(capitalLetter.ReplaceAllString(name, "_$0"))
	switch {
	case kind == growing:
		return name + "_total", 1
	case kind == sampled, strings.HasPrefix(help, "Milliseconds"):
		return name + "_seconds", 1e-3
	}
	return name, 1
}

func (l librarySink) hear(kind tallyKind, key []string, v float32) {
	t := l[strings.Join(key, "_")]
	if t == nil || t.kind != kind {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if kind == standing {
		t.sum = 0
	}
	t.sum += float64(v)
	t.count++
}

// SetGauge and what follows implement metrics.MetricSink.
func (l librarySink) SetGauge(key []string, v float32)    { l.hear(standing, key, v) }
func (l librarySink) IncrCounter(key []string, v float32) { l.hear(growing, key, v) }
func (l librarySink) AddSample(key []string, v float32)   { l.hear(sampled, key, v) }

// EmitKey drops what is neither counter, gauge nor sample.
func (librarySink) EmitKey([]string, float32) {}

// SetGaugeWithLabels is SetGauge; figures with labels that tell them apart are
// not among those listened to.
func (l librarySink) SetGaugeWithLabels(key []string, v float32, _ []metrics.Label) {
	l.SetGauge(key, v)
}

// IncrCounterWithLabels is IncrCounter.
func (l librarySink) IncrCounterWithLabels(key []string, v float32, _ []metrics.Label) {
	l.IncrCounter(key, v)
}

// AddSampleWithLabels is AddSample.
func (l librarySink) AddSampleWithLabels(key []string, v float32, _ []metrics.Label) {
	l.AddSample(key, v)
}

// Describe implements prometheus.Collector.
func (l librarySink) Describe(out chan<- *prometheus.Desc) {
	for _, t := range l {
		out <- t.desc
		out <- t.conventional
	}
}

// Collect implements prometheus.Collector.
func (l librarySink) Collect(out chan<- prometheus.Metric) {
	for _, t := range l {
		t.mu.Lock()
		sum, count := t.sum, t.count
		t.mu.Unlock()
		out <- t.kind.metric(t.desc, sum, count)
		out <- t.kind.metric(t.conventional, sum*t.scale, count)
	}
}

func (kind tallyKind) metric(desc *prometheus.Desc, sum float64, count uint64) prometheus.Metric {
	switch kind {
	case growing:
		return prometheus.MustNewConstMetric(desc, prometheus.CounterValue, sum)
	case standing:
		return prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, sum)
	}
	return prometheus.MustNewConstSummary(desc, count, sum, nil)
}
