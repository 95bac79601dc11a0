package health

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"serasi/node/domain"
)

// A Reading is what a node tells Prometheus at one moment.
type Reading struct {
	Checkup  Checkup
	Watch    ClusterHealth
	Values   map[Metric]float64
	Cases    map[string]int      // state of a case -> how many
	Handoffs map[HandoffPart]int // open ones of this balai
	Bytes    []Traffic
	Refused  map[string]uint64 // handshakes refused, by reason

	AllHandoffs *AllHandoffs // nil before admission
}

// HandoffPart tells open handoffs apart.
type HandoffPart struct{ Box, Stage string }

// Traffic is what went over the port between balai, by protocol.
type Traffic struct {
	Protocol  string
	Direction string // in or out
	Bytes     uint64
}

// Metric names one figure of a node. What ends in _total only grows.
type Metric string

// The figures. Their help texts also make up deploy/guide/reference/metrics.md.
const (
	Ready          Metric = "serasi_ready"
	AloneDays      Metric = "serasi_alone_days"
	AloneSeconds   Metric = "serasi_alone_seconds"
	LedgerEvent    Metric = "serasi_ledger_event"
	LedgerLag      Metric = "serasi_ledger_lag_entries"
	LedgerUnread   Metric = "serasi_ledger_unread_events"
	LedgerHalted   Metric = "serasi_ledger_halted"
	LedgerDiverged Metric = "serasi_ledger_diverged"
	LedgerMembers  Metric = "serasi_ledger_members"
	CommitP99      Metric = "serasi_ledger_commit_p99_seconds"
	CustodyCases   Metric = "serasi_custody_cases"
	RaftLeader     Metric = "serasi_raft_leader"
	RaftHasLeader  Metric = "serasi_raft_has_leader"
	RaftTerm       Metric = "serasi_raft_term"
	RaftApplied    Metric = "serasi_raft_applied_index"
	RaftCommit     Metric = "serasi_raft_commit_index"
	RaftSnapshot   Metric = "serasi_raft_snapshot_index"
	RaftContact    Metric = "serasi_raft_last_contact_seconds"
	RaftVoters     Metric = "serasi_raft_voters"
	RaftReachable  Metric = "serasi_raft_voters_reachable"
	RaftQuorum     Metric = "serasi_raft_quorum"
	RaftElections  Metric = "serasi_raft_elections_last_hour"
	FsyncP99       Metric = "serasi_raft_log_append_p99_seconds"
	GossipAlive    Metric = "serasi_gossip_members_alive"
	OutboxPending  Metric = "serasi_outbox_pending"
	OutboxAge      Metric = "serasi_outbox_oldest_seconds"
	OutboxHeld     Metric = "serasi_outbox_undecided"
	CourierAge     Metric = "serasi_courier_oldest_seconds"
	AnswersOverdue Metric = "serasi_answers_overdue"
	Packets        Metric = "serasi_packets_fetching"
	PacketAge      Metric = "serasi_packets_oldest_seconds"
	SealKeyAge     Metric = "serasi_sealing_key_age_seconds"
	Approvals      Metric = "serasi_approvals_pending"
	BackupAge      Metric = "serasi_backup_age_seconds"
	BackupProven   Metric = "serasi_backup_tested_age_seconds"
	StoreBytes     Metric = "serasi_store_bytes"
	StoreFree      Metric = "serasi_store_free_bytes"
	StoreCommits   Metric = "serasi_store_commits_total"
	StoreUpdates   Metric = "serasi_store_updates_total"
	StoreCompacted Metric = "serasi_store_compactions_total"
	StoreCommitP99 Metric = "serasi_store_commit_p99_seconds"
	StoreStopped   Metric = "serasi_store_stopped"
	StoreDamaged   Metric = "serasi_store_damaged_places"
	KeyEpoch       Metric = "serasi_store_key_epoch"
	DiskFree       Metric = "serasi_disk_free_bytes"
	DiskTotal      Metric = "serasi_disk_total_bytes"
	DiskWritten    Metric = "serasi_disk_written_bytes_total"
	ClockOffset    Metric = "serasi_clock_offset_seconds"
	Starts         Metric = "serasi_starts_last_hour"
	AuditLines     Metric = "serasi_audit_lines_total"
	Indexed        Metric = "serasi_search_indexed_cases"
)

var help = map[Metric]string{
	Ready:          "1 if the node serves staff and, if it is a member, follows the ledger.",
	AloneDays:      "Days that this node can work without any other member.",
	AloneSeconds:   "The same as serasi_alone_days, in seconds.",
	LedgerEvent:    "Number of the last event of the ledger on disk here.",
	LedgerLag:      "Entries known to be committed and not yet applied here.",
	LedgerUnread:   "Events of the ledger whose effects are not yet in node.db.",
	LedgerHalted:   "1 if the ledger is no longer followed here.",
	LedgerDiverged: "1 if most voters have another history than this node.",
	LedgerMembers:  "Active members of the federation by the ledger.",
	CommitP99:      "Time from a proposal to its answer at the leader, as the recent 99th percentile.",
	CustodyCases:   "Cases for which this balai is responsible by the ledger.",
	RaftLeader:     "1 if this node leads.",
	RaftHasLeader:  "1 if this node knows who leads.",
	RaftTerm:       "The Raft term that this node knows.",
	RaftApplied:    "Last entry of the replicated log applied here.",
	RaftCommit:     "Last entry known to be committed.",
	RaftSnapshot:   "Last entry in the newest snapshot here.",
	RaftContact:    "Time since the leader was heard; 0 at the leader, -1 if never.",
	RaftVoters:     "Voters of the ledger.",
	RaftReachable:  "Voters heard lately, this node included.",
	RaftQuorum:     "1 if a majority of the voters was heard lately.",
	RaftElections:  "Changes of the term within the last hour.",
	FsyncP99:       "Time to append to the Raft log on disk, as the recent 99th percentile.",
	GossipAlive:    "Other members that are alive according to gossip.",
	OutboxPending:  "Commands of this node that the ledger has not answered.",
	OutboxAge:      "Age of the oldest command that the ledger has not answered.",
	OutboxHeld:     "Commands from before a restore that a person must decide about.",
	CourierAge:     "How long the oldest order, request, list or note for another balai has waited.",
	AnswersOverdue: "Offers to this balai, unanswered for two working days.",
	Packets:        "Case files on their way to this node.",
	PacketAge:      "Time since the acceptance of the oldest transfer whose case file is still on its way.",
	SealKeyAge:     "Age of the sealing key in force.",
	Approvals:      "Balai that asked to join and are not answered.",
	BackupAge:      "Age of the newest backup; -1 if there is none.",
	BackupProven:   "Time since a backup was last restored for a test; -1 if never.",
	StoreBytes:     "Size of node.db.",
	StoreFree:      "Unused bytes in node.db.",
	StoreCommits:   "Commits of node.db since the start.",
	StoreUpdates:   "Transactions in the commits of node.db since the start.",
	StoreCompacted: "Times node.db was rewritten since the start.",
	StoreCommitP99: "Time to commit to node.db, as the recent 99th percentile.",
	StoreStopped:   "1 if node.db stopped after a failed write.",
	StoreDamaged:   "Places in node.db that cannot be read.",
	KeyEpoch:       "Epoch of the key that encrypts all data keys.",
	DiskFree:       "Bytes free on the disk of the data folder.",
	DiskTotal:      "Size of the disk of the data folder.",
	DiskWritten:    "Bytes that this process caused to be written.",
	ClockOffset:    "Seconds this clock is ahead of the voters' median.",
	Starts:         "Starts of the node within the last hour, this one included. Runs that were stopped on purpose do not count.",
	AuditLines:     "Lines of the audit trail.",
	Indexed:        "Cases in the search index, apart from confidential ones.",
}

// Meter counts what happens at the people's port, and serves all metrics.
type Meter struct {
	registry *prometheus.Registry
	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	bytes    *prometheus.CounterVec
	signIns  *prometheus.CounterVec
	served   atomic.Uint64
}

// Served is how many bytes were answered, before they were packed.
func (m *Meter) Served() uint64 { return m.served.Load() }

// NewMeter returns a meter that stands at zero.
func NewMeter() *Meter {
	m := &Meter{
		registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "serasi_requests_total",
			Help: "Answers to people and programs, by interface (pages, api or public) and class of status.",
		}, []string{"door", "status"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "serasi_request_seconds",
			Help:    "Time to answer, without streams.",
			Buckets: []float64{.005, .02, .05, .1, .25, .5, 1, 2.5, 10},
		}, []string{"door"}),
		bytes: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "serasi_served_bytes_total", Help: "Bytes of answers before compression.",
		}, []string{"door"}),
		signIns: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "serasi_sign_ins_total", Help: "Tries to sign in, by outcome: good, refused or throttled.",
		}, []string{"outcome"}),
	}
	m.registry.MustRegister(m.requests, m.seconds, m.bytes, m.signIns, processSink(), collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	for _, port := range []string{"pages", "api"} {
		for _, class := range classes {
			m.requests.WithLabelValues(port, class)
		}
		m.seconds.WithLabelValues(port)
		m.bytes.WithLabelValues(port)
	}
	for _, outcome := range []string{SignedIn, SignInRefused, SignInThrottled} {
		m.signIns.WithLabelValues(outcome)
	}
	return m
}

// Outcomes of a try to sign in.
const (
	SignedIn        = "good"
	SignInRefused   = "refused"
	SignInThrottled = "throttled"
)

// SignIn counts a try to sign in.
func (m *Meter) SignIn(outcome string) { m.signIns.WithLabelValues(outcome).Inc() }

// Handler serves readings as Prometheus text, together with what the meter
// counted and those of the Go runtime and the process.
func (m *Meter) Handler(read func() Reading) http.Handler {
	now := prometheus.NewRegistry()
	now.MustRegister(reader(read))
	return promhttp.HandlerFor(prometheus.Gatherers{m.registry, now}, promhttp.HandlerOpts{})
}

// reader collects one reading a scrape.
type reader func() Reading

// A declaration describes a metric that a scrape has only if the reading has a value for it.
type declaration struct {
	name, help string
	labels     []string
}

// declarations lets the guide's page of metrics list those too that a new or idle node does not export yet.
var declarations []declaration

// declare is for the initializers of package variables only.
func declare(name, help string, labels ...string) *prometheus.Desc {
	declarations = append(declarations, declaration{name, help, labels})
	return prometheus.NewDesc(name, help, labels, nil)
}

var (
	build    = declare("serasi_build_info", "Version of the program.", "version")
	faulty   = declare("serasi_health_check", "1 if this node now has a finding with that code and severity.", "code", "severity")
	prepared = declare("serasi_readiness_item", "1 for the state of each item of the readiness list.", "item", "state")
	state    = declare("serasi_health_state", "1 for this node's own state of health.", "state")
	peerAge  = declare("serasi_peer_heard_seconds", "Time since a balai was last heard; -1 if never.", "balai", "voter")
	peerLamp = declare("serasi_peer_state", "1 for a balai's state of health as this node sees it.", "balai", "state")
	peerTrip = declare("serasi_peer_round_trip_seconds", "Round-trip time to a balai's node; absent while unknown.", "balai")
	peerSays = declare("serasi_peer_finding", "1 for each check by which a balai reports a critical fault; 0, without a code, if it reports none.", "balai", "code")
	carried  = declare("serasi_carried_bytes_total",
		"Bytes that this node passed on to and from a balai as a relay.", "balai")
	relays   = declare("serasi_carriers", "Members that relay for this node; 0 if it is dialled, or nobody does.")
	cases    = declare("serasi_cases", "Cases by state, apart from confidential ones.", "state")
	handoffs = declare("serasi_handoffs_open", "Open referrals of this balai, by box (in or out) and stage.", "box", "stage")
	bytes    = declare("serasi_port_bytes_total", "Bytes on the port between balai.", "protocol", "direction")
	refusals = declare("serasi_port_refused_total", "Handshakes that the port between balai has refused.", "reason")
)

// Describe implements prometheus.Collector. It sends nothing, which makes the
// collector an unchecked one: what there is depends on the reading.
func (reader) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (r reader) Collect(out chan<- prometheus.Metric) {
	now := r()
	put := func(d *prometheus.Desc, kind prometheus.ValueType, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, kind, v, labels...)
	}
	gauge := func(d *prometheus.Desc, v float64, labels ...string) { put(d, prometheus.GaugeValue, v, labels...) }
	count := func(d *prometheus.Desc, v float64, labels ...string) { put(d, prometheus.CounterValue, v, labels...) }
	gauge(build, 1, now.Checkup.Version)
	for name, v := range now.Values {
		d := prometheus.NewDesc(string(name), help[name], nil, nil)
		if strings.HasSuffix(string(name), "_total") {
			count(d, v)
		} else {
			gauge(d, v)
		}
	}
	collectHealth(now.Checkup, gauge)
	collectClusterHealth(now.Watch, gauge)
	collectCarrying(now.Checkup, gauge, count)
	for state, n := range now.Cases {
		gauge(cases, float64(n), state)
	}
	for part, n := range now.Handoffs {
		gauge(handoffs, float64(n), part.Box, part.Stage)
	}
	if now.AllHandoffs != nil {
		now.AllHandoffs.collect(gauge, count)
	}
	for _, t := range now.Bytes {
		count(bytes, float64(t.Bytes), t.Protocol, t.Direction)
	}
	for reason, n := range now.Refused {
		count(refusals, float64(n), reason)
	}
}

func collectHealth(c Checkup, gauge func(*prometheus.Desc, float64, ...string)) {
	for _, code := range Codes() {
		for _, s := range []Severity{Mild, Grave} {
			told := slices.ContainsFunc(c.Findings, func(a Finding) bool { return a.Code == code && a.Severity == s })
			gauge(faulty, flag(told), code, string(s))
		}
	}
	for _, item := range c.Readiness {
		for _, s := range itemStates {
			gauge(prepared, flag(item.State == s), string(item.ID), string(s))
		}
	}
	for _, l := range lamps {
		gauge(state, flag(c.Lamp == l), string(l))
	}
	for _, p := range c.Balais {
		age := -1.0
		if !p.Heard.IsZero() {
			age = domain.Since(c.At, p.Heard).Seconds()
		}
		gauge(peerAge, age, string(p.Balai), map[bool]string{true: "yes", false: "no"}[p.Voter])
		for _, l := range lamps {
			gauge(peerLamp, flag(p.Lamp == l), string(p.Balai), string(l))
		}
		for code, v := range reportedCodes(p.Said) {
			gauge(peerSays, v, string(p.Balai), code)
		}
		if p.RoundTrip > 0 {
			gauge(peerTrip, p.RoundTrip, string(p.Balai))
		}
	}
}

// reportedCodes has each code once: a check may find something about several balai.
func reportedCodes(s *Statement) map[string]float64 {
	if s == nil || len(s.Grave) == 0 {
		return map[string]float64{"": 0}
	}
	codes := map[string]float64{}
	for _, g := range s.Grave {
		codes[g.Code] = 1
	}
	return codes
}

func collectCarrying(c Checkup, gauge, count func(*prometheus.Desc, float64, ...string)) {
	if c.WayIn != nil {
		gauge(relays, float64(len(c.WayIn.Relays)))
	}
	moved := map[domain.BalaiCode]uint64{}
	for _, x := range c.Carried {
		moved[x.Balai] = x.Bytes
	}
	for _, p := range c.Balais {
		count(carried, float64(moved[p.Balai]), string(p.Balai))
	}
}

var lamps = []Lamp{Healthy, Unsure, CutOff}

func flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
