package health

import (
	"math"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"serasi/node/domain"
)

func ofBalai(name, help string, labels ...string) *prometheus.Desc {
	return declare("serasi_balai_"+name, help, append([]string{"balai"}, labels...)...)
}

// Every node gives these for all balai, so that one Prometheus beside any node sees the federation.
var (
	balaiInfo = ofBalai("info", "Name and program of a balai, and the newest signed release that it has fetched.", "name",
		"version", "fetched")
	balaiCondition     = ofBalai("condition", "1 for the condition of a balai: critical, warning, unknown, unstated, off or well.", "condition")
	balaiFinding       = ofBalai("finding", "1 for each check that reports a fault at a balai; 0, without a code, if none does.", "code", "severity")
	balaiReady         = ofBalai("readiness", "1 if the whole readiness list of a balai holds, 0 if not; absent if that is not known.")
	balaiEvent         = ofBalai("ledger_event", "Last event of the ledger that a balai is known to have.")
	balaiLate          = ofBalai("handoffs_late", "Referrals to a balai that are late by the ledger.")
	balaiStated        = ofBalai("statement_age_seconds", "Age of a balai's signed health statement. Its figures are absent while the balai is not heard.")
	balaiBackup        = ofBalai("backup_age_seconds", "Age of the newest backup of a balai; -1 if there is none.")
	balaiProven        = ofBalai("backup_tested_age_seconds", "Time since a balai last restored a backup for a test; -1 if never.")
	balaiBackupPeers   = ofBalai("keepers", "Backup peers that have a whole copy of a balai.")
	balaiBackupPeerLag = ofBalai("keeper_lag_seconds", "How long the backup peer that is furthest behind lacks what a balai wrote; 0 below a quarter of an hour.")
	balaiDisk          = ofBalai("disk_used_ratio", "Share of the disk of a balai that is used; 1 while nothing is written.")
	balaiClock         = ofBalai("clock_offset_seconds", "Seconds that the clock of a balai is ahead of the voters' median; 0 if not known.")
	balaiQueue         = ofBalai("queue_oldest_seconds", "How long a balai's oldest ledger command (outbox) or message (courier) has waited; 0 below a quarter of an hour.", "queue")
	balaiCertificate   = ofBalai("certificate_left_seconds", "Time until a balai's first certificate expires that somebody must renew; +Inf if there is none.")
)

var balaiWaiting = ofBalai("handoffs_waiting", "Open referrals between all balai in which the next step is that balai's.")

var (
	allOpen   = declare("serasi_federation_handoffs_open", "Open referrals between all balai, by kind and stage.", "kind", "stage")
	allOldest = declare("serasi_federation_handoff_oldest_seconds",
		"Age of the oldest open referral between any two balai; 0 if none is open.")
	allSteps = declare("serasi_federation_handoff_steps_total", "Steps of all balai in the ledger, such as offer and receive.", "step")
)

// AllHandoffs counts the handoffs between all balai.
type AllHandoffs struct {
	Open   map[KindAndStage]int
	Oldest time.Duration
	Steps  map[string]int // by the name of the act
}

// KindAndStage tells open handoffs apart.
type KindAndStage struct{ Kind, Stage string }

func (h AllHandoffs) collect(gauge, count func(*prometheus.Desc, float64, ...string)) {
	for part, n := range h.Open {
		gauge(allOpen, float64(n), part.Kind, part.Stage)
	}
	gauge(allOldest, h.Oldest.Seconds())
	for step, n := range h.Steps {
		count(allSteps, float64(n), step)
	}
}

var votersOff = declare("serasi_raft_voters_off", "Voters that are off as their balai have declared.")

var incidentMember = declare("serasi_incident_member",
	"1 for each balai (member) of each cause. The label balai is its code, or several; 0, without labels, if there is no fault.",
	"balai", "member", "code", "severity", "shared")

func collectIncidents(all []HealthIncident, gauge func(*prometheus.Desc, float64, ...string)) {
	if len(all) == 0 {
		gauge(incidentMember, 0, "", "", "", "", "")
	}
	for _, x := range all {
		who := "several"
		if len(x.Balais) == 1 {
			who = string(x.Balais[0])
		}
		for _, member := range x.Balais {
			gauge(incidentMember, 1, who, string(member), x.Code, string(x.Severity), strings.Join(x.Shared, ", "))
		}
	}
}

func collectClusterHealth(w ClusterHealth, gauge func(*prometheus.Desc, float64, ...string)) {
	collectIncidents(w.Incidents, gauge)
	gauge(votersOff, float64(len(ClusterHealth{Balais: w.Those(Off)}.Voters())))
	for _, b := range w.Balais {
		code, fetched := string(b.Balai), ""
		if b.Vitals != nil && b.Vitals.Release != nil {
			fetched = b.Vitals.Release.Fetched
		}
		gauge(balaiInfo, 1, code, plain(b.Name), plain(b.Version), fetched)
		for _, c := range conditions {
			gauge(balaiCondition, flag(b.Condition == c), code, string(c))
		}
		told := map[string]bool{}
		for _, a := range b.Findings {
			if !told[a.Code] {
				gauge(balaiFinding, 1, code, a.Code, string(a.Severity))
			}
			told[a.Code] = true
		}
		if len(told) == 0 {
			gauge(balaiFinding, 0, code, "", "")
		}
		if b.Ready != nil {
			gauge(balaiReady, flag(*b.Ready), code)
		}
		gauge(balaiEvent, float64(b.Event), code)
		gauge(balaiLate, float64(b.Late), code)
		gauge(balaiWaiting, float64(b.Waiting), code)
		if b.Vitals != nil && !b.Silent {
			collectVitals(b, w.At, func(d *prometheus.Desc, v float64, labels ...string) {
				gauge(d, v, append([]string{code}, labels...)...)
			})
		}
	}
}

func collectVitals(b MemberHealth, now time.Time, gauge func(*prometheus.Desc, float64, ...string)) {
	v := b.Vitals
	age := func(t time.Time, never float64) float64 {
		if t.IsZero() {
			return never
		}
		return domain.Since(now, t).Seconds()
	}
	gauge(balaiStated, age(b.Stated, -1))
	gauge(balaiDisk, float64(v.Disk)/100)
	gauge(balaiClock, v.ahead().Seconds())
	gauge(balaiQueue, age(v.Outbox, 0), "outbox")
	gauge(balaiQueue, age(v.Courier, 0), "courier")
	left := math.Inf(1)
	for _, end := range []time.Time{v.Certificate, v.PublicCertificate, v.Authority} {
		if !end.IsZero() {
			left = min(left, domain.Left(now, end).Seconds())
		}
	}
	gauge(balaiCertificate, left)
	if v.Backup == nil {
		return
	}
	gauge(balaiBackup, age(v.Backup.Made, -1))
	gauge(balaiProven, age(v.Backup.Proven, -1))
	lag := 0.0
	for _, k := range v.Backup.BackupPeers {
		lag = max(lag, age(k.Lacks, 0))
	}
	gauge(balaiBackupPeers, float64(len(v.Backup.Whole())))
	gauge(balaiBackupPeerLag, lag)
}
