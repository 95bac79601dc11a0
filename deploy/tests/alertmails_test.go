package tests_test

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// A scrapedNode is what the node of Surakarta shows at /metrics, as values by series. It is one of five voters.
type scrapedNode map[string]float64

func healthyNode() scrapedNode {
	return scrapedNode{
		"serasi_ready": 1, "serasi_raft_has_leader": 1, "serasi_raft_last_contact_seconds": 0,
		"serasi_raft_voters": 5, "serasi_raft_voters_reachable": 5, "serasi_raft_voters_off": 0, "serasi_gossip_members_alive": 4,
		"serasi_disk_free_bytes": 50, "serasi_disk_total_bytes": 100,
	}
}

// finds adds a finding of the node's own checks.
func (n scrapedNode) finds(code, severity string) {
	n[fmt.Sprintf("serasi_health_check{code=%q,severity=%q}", code, severity)] = 1
}

// shows adds a fault that the page Health shows at a balai.
func (n scrapedNode) shows(balai, code, severity string) {
	n[fmt.Sprintf("serasi_incident_member{balai=%[1]q,member=%[1]q,code=%q,severity=%q}", balai, code, severity)] = 1
}

func (n scrapedNode) losesVoters(count float64) {
	n["serasi_raft_voters_reachable"] -= count
	n["serasi_gossip_members_alive"] -= count
	if n["serasi_raft_voters_reachable"] < 3 {
		n["serasi_ready"], n["serasi_raft_has_leader"], n["serasi_raft_last_contact_seconds"] = 0, 0, 60
	}
}

func (n scrapedNode) losesBackupPeer() {
	n.finds("keeper.behind", "warning")
	n.shows("SRK", "keeper.behind", "warning")
	n[`serasi_readiness_item{item="backup-peers",state="ok"}`] = 0
	n[`serasi_balai_readiness{balai="SRK"}`] = 0
}

func (n scrapedNode) losesMagelang() {
	n.losesVoters(1)
	n.finds("voter.silent", "warning")
	n.shows("MGL", "peer.silent", "critical")
}

func (n scrapedNode) losesMajority() {
	n.losesVoters(3)
	n.finds("quorum.lost", "critical")
	for _, balai := range []string{"MGL", "PLU", "TMG"} {
		n.shows(balai, "peer.silent", "critical")
	}
}

func (n scrapedNode) losesConnection() {
	n.losesVoters(4)
	n.losesBackupPeer()
	n.finds("wan.cut", "critical")
	n.shows("SRK", "wan.cut", "critical")
}

func (n scrapedNode) runsLowOnDisk() {
	n["serasi_disk_free_bytes"] = 15
	n.finds("disk.low", "warning")
	n.shows("SRK", "disk.low", "warning")
}

// An alertStory is what a node shows minute by minute, with the mails that must come of it.
type alertStory struct {
	at       func(minute int, n scrapedNode) // a node without series does not answer
	restarts map[int][]string                // of programs, by minute
	subjects []string                        // a pattern for each mail, in any order
	minutes  int                             // 0: storyMinutes
}

const storyMinutes = 115

func between(minute, from, until int) bool { return from <= minute && minute < until }

var alertStories = map[string]alertStory{
	"lost majority": {
		at: func(minute int, n scrapedNode) {
			if between(minute, 2, 80) {
				n.losesMajority()
				n.losesBackupPeer()
			}
		},
		subjects: []string{"FIRING.*quorum.lost.*MGL.*PLU.*TMG", "FIRING.*backup-peers", "RESOLVED.*quorum.lost", "RESOLVED.*backup-peers"},
	},
	"own connection": {
		at: func(minute int, n scrapedNode) {
			if between(minute, 2, 80) {
				n.losesConnection()
			}
		},
		subjects: []string{"FIRING.*wan.cut", "RESOLVED.*wan.cut"},
	},
	"unrelated faults during an outage": {
		at: func(minute int, n scrapedNode) {
			n.losesMajority()
			if minute >= 20 {
				n.runsLowOnDisk()
				n.shows("GWA", "store.damaged", "critical")
			}
		},
		subjects: []string{"FIRING.*quorum.lost", "FIRING.*disk.low", "FIRING.*store.damaged, at GWA"},
	},
	"faults that can no longer be seen": {
		at: func(minute int, n scrapedNode) {
			switch {
			case minute < 40:
				n.shows("MGL", "backup.old", "warning")
			case between(minute, 70, 95):
				n.losesConnection()
			default:
				n.losesMagelang()
			}
		},
		subjects: []string{"FIRING.*backup.old, at MGL", "FIRING.*peer.silent, at MGL", "FIRING.*wan.cut"},
	},
	"a second outage after a muted end": {
		at: func(minute int, n scrapedNode) {
			switch {
			case minute < 25, minute >= 150:
				n.losesMagelang()
			case minute < 85:
				n.losesConnection()
			}
		},
		// Prometheus repeats the end of an alert for 15 minutes of real time, which no setting shortens. A restart ends that.
		restarts: map[int][]string{60: {prometheus}},
		minutes:  280,
		subjects: []string{"FIRING.*peer.silent, at MGL", "FIRING.*wan.cut", "RESOLVED.*wan.cut", "FIRING.*peer.silent, at MGL"},
	},
	"restarts of the node": {
		at: func(minute int, n scrapedNode) {
			n.losesMagelang()
			n.shows("GWA", "backup.old", "warning")
			if between(minute, 40, 43) || between(minute, 55, 75) {
				clear(n)
			}
		},
		subjects: []string{"FIRING.*at MGL", "FIRING.*at GWA", "FIRING.*The node does not answer", "RESOLVED.*The node does not answer"},
	},
	"restarts of the monitoring": {
		at: func(_ int, n scrapedNode) {
			n.losesMagelang()
			n.shows("GWA", "backup.old", "warning")
		},
		restarts: map[int][]string{45: {prometheus}, 58: {prometheus}, 71: {prometheus}, 84: {prometheus, alertmanager}},
		subjects: []string{"FIRING.*at MGL", "FIRING.*at GWA"},
	},
}

// TestOneCauseIsOneMail runs the shipped files in Prometheus and Alertmanager, with the arguments of the guide.
func TestOneCauseIsOneMail(t *testing.T) {
	long.ProofOnly(t)
	hosts.Need(t, prometheus, alertmanager, "unshare")
	hosts.NewNamespace(t) // skips the test without root, which unshare needs too
	wait.SideBySide(t, slices.Sorted(maps.Keys(alertStories)), func(t *testing.T, name string) {
		story := alertStories[name]
		mails := story.play(t)
		for _, subject := range story.subjects {
			i := slices.IndexFunc(mails, regexp.MustCompile(subject).MatchString)
			if i < 0 {
				t.Errorf("no mail says %s", subject)
				continue
			}
			mails = slices.Delete(mails, i, i+1)
		}
		if len(mails) > 0 {
			t.Errorf("%d mails too many: %q", len(mails), mails)
		}
	})
}

// play returns the subjects of the mails.
func (s alertStory) play(t *testing.T) (subjects []string) {
	var minute atomic.Int64
	var isScraped atomic.Bool
	node := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+metricsToken {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		isScraped.Store(true)
		n := healthyNode()
		s.at(int(minute.Load()), n)
		if len(n) == 0 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		for series, value := range n {
			fmt.Fprintln(w, series, value)
		}
	}))
	t.Cleanup(node.Close)
	m := startMonitoring(t, node.Listener.Addr().String())
	wait.For(t, "the first scrape", isScraped.Load)
	for tick := time.Tick(storyMinute); int(minute.Load()) < cmp.Or(s.minutes, storyMinutes); {
		select {
		case subject := <-m.subjects:
			t.Logf("minute %d: %s", minute.Load(), subject)
			subjects = append(subjects, subject)
		case <-tick:
			m.restart(s.restarts[int(minute.Add(1))]...)
		}
	}
	return subjects
}

// A pattern that matches nothing mutes nothing, and Alertmanager does not complain.
func TestAlertmanagerNamesWhatExists(t *testing.T) {
	exists := map[string][]string{"code": health.Codes()}
	for _, r := range rules(t) {
		exists["alertname"] = append(exists["alertname"], r.Alert)
	}
	matcher := regexp.MustCompile(`(alertname|code)(?:=~|!=|=)"(\w*)\(?([^")]*)\)?"`)
	matchers := matcher.FindAllStringSubmatch(string(read(t, "monitoring/alertmanager.yml")), -1)
	if len(matchers) == 0 {
		t.Fatal("alertmanager.yml has no matchers")
	}
	for _, m := range matchers {
		label, prefix, choices := m[1], m[2], m[3]
		if !strings.Contains(m[0], "(") {
			prefix, choices = "", prefix+choices
		}
		for choice := range strings.FieldsFuncSeq(choices, func(r rune) bool { return r == '|' }) {
			if !slices.ContainsFunc(exists[label], regexp.MustCompile("^"+prefix+choice+"$").MatchString) {
				t.Errorf("there is no %s %s%s", label, prefix, choice)
			}
		}
	}
}

func TestEveryAlertOutlastsARestart(t *testing.T) {
	for _, r := range rules(t) {
		if r.Alert != "" && r.KeepFiringFor < 10*time.Minute {
			t.Errorf("%s keeps firing for %v", r.Alert, r.KeepFiringFor)
		}
	}
}

// Neither program asks for a password.
func TestTheMonitoringRecipeListensOnLoopback(t *testing.T) {
	for _, page := range []string{"health.md", "health.id.md"} {
		for program, want := range map[string][]string{
			prometheus:   {"--web.listen-address=" + prometheusAddress},
			alertmanager: {"--web.listen-address=" + alertmanagerAddress, "--cluster.listen-address="},
		} {
			args := strings.Fields(recipeArguments(t, page, program))
			for _, arg := range want {
				if !slices.Contains(args, arg) {
					t.Errorf("%s starts %s without %s", page, program, arg)
				}
			}
		}
	}
}
