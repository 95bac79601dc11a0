package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
)

// The operator of a history knows nothing of its faults, and does only what an error or doctor advises.

// start starts nodes, unless they run by now.
func (h *history) start(some ...*nodetest.Balai) {
	for _, b := range some {
		if !b.Alive() {
			b.Start()
		}
	}
}

// operate restarts what has ended, as systemd does, and follows doctor's advice.
func (h *history) operate() {
	h.t.Helper()
	h.Revive()
	h.watchLamps()
	if len(h.open) > 0 { // most remedies need the other balai
		return
	}
	for _, b := range h.Balai {
		if !b.Alive() {
			continue
		}
		for _, finding := range b.Checkup().Findings {
			if h.follow(b, finding) {
				h.logf("  %s follows the advice of %s", b.Code, finding.Code)
				break
			}
		}
	}
}

// endByRejoin are the findings for which serasi restore rejoins the node.
var endByRejoin = []string{"member.out", "ledger.superseded", "ledger.reverted", "ledger.failing"}

// follow reports whether a finding advises something that the operator or the head does.
func (h *history) follow(b *nodetest.Balai, finding health.Finding) bool {
	advice := finding.Step + " " + finding.Command
	switch {
	case strings.Contains(advice, "return with a new invitation"):
		b.Stop()
		b.Readmit(h.neighbour(b))
	case finding.Command == "serasi restore" && slices.Contains(endByRejoin, finding.Code):
		b.Stop()
		b.Rejoin()
		b.Start()
	case strings.Contains(advice, "serasi time confirm"):
		b.ConfirmTime()
	case strings.Contains(advice, "the head gives that copy up"):
		return b.Do("head", http.MethodPost, "/keepers/give-up", nil, nil) == nil
	case finding.Code == "outbox.undecided":
		for _, row := range b.Outbox("undecided") {
			_ = b.Do("head", http.MethodPost, "/outbox/"+row.ID+"/decide", map[string]any{"send": true}, nil) // else doctor asks again
		}
	default:
		return false
	}
	return true
}

// recoveryLimit is how long after the last fault all that waits must have finished.
const recoveryLimit = 20 * time.Minute

// awaitNone lets time pass until nothing is left, and fails if that takes longer than recoveryLimit from since.
func (h *history) awaitNone(since time.Time, left func() []string) {
	h.t.Helper()
	for begun := time.Now(); ; h.work(max(2*time.Second, time.Since(begun)/4)) {
		all := left()
		if len(all) == 0 {
			return
		}
		if time.Since(since) > recoveryLimit {
			h.t.Fatalf("doctor's advice was followed, and after %v without a fault the test still waits for:\n%s",
				recoveryLimit, strings.Join(all, "\n"))
		}
	}
}

func (h *history) await(what string, yes func() bool) {
	h.t.Helper()
	h.awaitNone(time.Now(), func() []string { return unless(yes(), what) })
}

func unless(done bool, what string) []string {
	if done {
		return nil
	}
	return []string{what}
}

func (h *history) awaitRecovery() {
	h.t.Helper()
	h.awaitNone(time.Now(), h.unrecovered)
}

// awaitVoters comes before a ledger is lost. A second loss while a seat is empty could take the majority, and
// then the officers have to recover the federation, which other tests do.
func (h *history) awaitVoters() {
	h.t.Helper()
	h.await("all seats to be taken", func() bool { return len(h.unrecovered()) == 0 && status(h.t, h.leader()).Raft.Voters == h.voters })
}

// unrecovered lists the running nodes that do not follow the ledger, or cannot write to it.
func (h *history) unrecovered() (left []string) {
	heads := map[string]bool{}
	for _, b := range h.Balai {
		if b.Alive() {
			s, err := b.Status()
			heads[s.Ledger.Hash] = true
			well := err == nil && s.Ready && s.Raft.Leader != "" && s.Outbox.Pending == 0 && !slices.Contains(s.Codes, "outbox.undecided")
			left = append(left, unless(h.isLevelWithPeers(b), b.Code+" to lack nothing that its backup peers have")...)
			left = append(left, unless(well, b.Code+" to be ready, with an empty outbox")...)
		}
	}
	return append(left, unless(len(heads) == 1, "the same ledger everywhere")...)
}

// isLevelWithPeers is true during a fault, because the operator follows no advice then.
func (h *history) isLevelWithPeers(b *nodetest.Balai) bool {
	if len(h.open) > 0 {
		return true
	}
	found := b.Checkup()
	oneIsOff := slices.ContainsFunc(h.Balai, func(other *nodetest.Balai) bool { return !other.Alive() })
	awaitsAnswer := found.AwaitsBackupPeers && !oneIsOff
	return !awaitsAnswer && !found.Has("keeper.newer")
}

func (h *history) leader() (leader *nodetest.Balai) {
	h.t.Helper()
	h.await("a leader", func() (found bool) {
		leader, found = domain.First(h.Balai, func(b *nodetest.Balai) bool {
			s, err := b.Status()
			return err == nil && s.Raft.Role == "leader"
		})
		return found
	})
	return leader
}
