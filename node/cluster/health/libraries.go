package health

import (
	"strings"
	"sync"

	metrics "github.com/hashicorp/go-metrics"
	"github.com/prometheus/client_golang/prometheus"
)

// libraries lists what a node exports of the metrics of Raft and memberlist. All others are dropped, and so are all
// labels, because they name peers. Six keep the library's name and its milliseconds, because installed dashboards use them.
var libraries = []struct {
	key  string // the library's own name, with underscores
	name string
	kind tallyKind
	help string
}{
	{"raft_apply", "serasi_raft_apply_total", growing, "Entries that this node proposed as leader."},
	{"raft_barrier", "serasi_raft_barrier_total", growing, "Times this node, as leader, waited until all earlier entries were applied."},
	{"raft_candidate_electSelf", "serasi_raft_candidate_elect_self_seconds", sampled, "Time to ask for votes."},
	{"raft_commitTime", "raft_commitTime", sampled, "Milliseconds from an entry's dispatch by the leader to its commit."},
	{"raft_fsm_apply", "serasi_raft_fsm_apply_seconds", sampled, "Time to apply an entry."},
	{"raft_fsm_enqueue", "serasi_raft_fsm_enqueue_seconds", sampled,
		"Time until the state machine takes entries. If this grows, it is behind."},
	{"raft_leader_dispatchLog", "serasi_raft_leader_dispatch_log_seconds", sampled, "Time in which the leader writes entries to its disk."},
	{"raft_leader_lastContact", "serasi_raft_leader_last_contact_seconds", sampled,
		"Time since the leader last reached a voter, as it checks its lease."},
	{"raft_leader_oldestLogAge", "serasi_raft_leader_oldest_log_age_seconds", standing,
		"Age of the oldest entry of the Raft log. A node that was away for longer needs a snapshot."},
	{"raft_restore", "serasi_raft_restore_total", growing, "Snapshots that this node was told to restore from outside Raft."},
	{"raft_rpc_appendEntries", "serasi_raft_rpc_append_entries_seconds", sampled, "Time to take entries from the leader."},
	{"raft_rpc_appendEntries_storeLogs", "raft_rpc_appendEntries_storeLogs", sampled,
		"Milliseconds to write the leader's entries to this node's disk."},
	{"raft_rpc_installSnapshot", "serasi_raft_rpc_install_snapshot_seconds", sampled, "Time to take a snapshot from the leader."},
	{"raft_snapshot_persist", "serasi_raft_snapshot_persist_seconds", sampled, "Time to write a snapshot."},
	{"raft_state_candidate", "serasi_raft_state_candidate_total", growing, "Times this node stood for election."},
	{"raft_state_follower", "serasi_raft_state_follower_total", growing, "Times this node began to follow."},
	{"raft_state_leader", "serasi_raft_state_leader_total", growing, "Times this node began to lead."},
	{"raft_transition_heartbeat_timeout", "raft_transition_heartbeat_timeout", growing, "Times the leader was not heard for too long."},
	{"raft_transition_leader_lease_timeout", "raft_transition_leader_lease_timeout", growing,
		"Times this node stopped leading because it reached no majority."},
	{"memberlist_degraded_probe", "serasi_memberlist_degraded_probe_total", growing,
		"Probes that this node made while it considered itself slow."},
	{"memberlist_gossip", "serasi_memberlist_gossip_seconds", sampled, "Time of a round of gossip."},
	{"memberlist_health_score", "memberlist_health_score", standing,
		"0 if this node's probes are answered in time. It grows while they are late."},
	{"memberlist_msg_alive", "serasi_memberlist_msg_alive_total", growing, "Reports to this node that a member is alive."},
	{"memberlist_msg_dead", "serasi_memberlist_msg_dead_total", growing, "Reports to this node that a member is gone."},
	{"memberlist_msg_suspect", "memberlist_msg_suspect", growing, "Reports to this node that a member may be gone."},
	{"memberlist_probeNode", "serasi_memberlist_probe_node_seconds", sampled, "Time of a probe of another node."},
	{"memberlist_pushPullNode", "serasi_memberlist_push_pull_node_seconds", sampled,
		"Time of a full exchange of gossip with another node."},
}

type tallyKind int

const (
	growing  tallyKind = iota // a counter
	standing                  // a gauge
	sampled                   // a summary without quantiles
)

// A tally is one figure of a library.
type tally struct {
	desc  *prometheus.Desc
	kind  tallyKind
	scale float64 // from the library's unit to the exported one

	mu    sync.Mutex // guards what follows
	sum   float64
	count uint64
}

// librarySink receives the metrics of the libraries. They allow one listener a process, so
// nodes that share a process share their figures.
type librarySink map[string]*tally

func newLibrarySink() librarySink {
	l := librarySink{}
	for _, x := range libraries {
		scale := 1.0
		if strings.HasSuffix(x.name, "_seconds") {
			scale = 1e-3 // the libraries report milliseconds
		}
		l[x.key] = &tally{desc: prometheus.NewDesc(x.name, x.help, nil, nil), kind: x.kind, scale: scale}
	}
	return l
}

// processSink is the listener of this process, from the first meter on.
var processSink = sync.OnceValue(func() librarySink {
	l := newLibrarySink()
	conf := metrics.DefaultConfig("")
	conf.EnableHostname, conf.EnableRuntimeMetrics, conf.EnableHostnameLabel = false, false, false
	if _, err := metrics.NewGlobal(conf, l); err != nil {
		panic(err) // fails on a bad filter only, and there is none
	}
	return l
})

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
	}
}

// Collect implements prometheus.Collector.
func (l librarySink) Collect(out chan<- prometheus.Metric) {
	for _, t := range l {
		t.mu.Lock()
		sum, count := t.sum, t.count
		t.mu.Unlock()
		out <- t.kind.metric(t.desc, sum*t.scale, count)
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
