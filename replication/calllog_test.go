package replication_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// A callLog watches the calls between the nodes of one test. It fails the test if a follower keeps refusing an honest
// leader. After any failure it saves the steps of the test with the calls and answers between them, because a seed
// repeats neither Raft's timers nor Go's scheduler.
type callLog struct {
	t testing.TB

	mu        sync.Mutex
	lines     []logLine
	refusals  map[refusedCalls]*refusalRun
	isExcused func(follower ledger.NodeID) bool // may be nil
}

// A logLine is formatted only after a failure.
type logLine struct {
	at     time.Time
	format string
	args   []any
}

type refusedCalls struct {
	leader, follower ledger.NodeID
	areHeartbeats    bool
}

type refusalRun struct {
	first, last time.Time
	isReported  bool
}

// In heartbeat time-outs: how long a follower may refuse a leader while it learns of new members, and the pause after
// which a refusal counts as a new one.
const (
	refusalsMayLast = 18
	refusalsApart   = 6
)

// failuresDir outlasts the test, and git ignores it.
const failuresDir = "../bin/failures"

func newCallLog(t testing.TB) *callLog {
	l := &callLog{t: t, refusals: map[refusedCalls]*refusalRun{}}
	t.Cleanup(func() {
		if t.Failed() {
			l.save()
		}
	})
	return l
}

func (l *callLog) note(format string, args ...any) {
	if _, isBenchmark := l.t.(*testing.B); isBenchmark {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = append(l.lines, logLine{time.Now(), format, args})
}

// step notes what the test itself does.
func (l *callLog) step(format string, args ...any) {
	l.t.Helper()
	l.t.Logf(time.Now().UTC().Format("15:04:05.000 ")+format, args...)
	l.note("== "+format, args...)
}

// hook returns the observer of one node's Raft calls. isHonest says whether that node has the right to lead now.
func (l *callLog) hook(from ledger.NodeID, timeout time.Duration, isHonest func() bool) func(ledger.NodeID, any, any, error) {
	return func(to ledger.NodeID, request, answer any, err error) {
		calls := refusedCalls{leader: from, follower: to}
		switch req := request.(type) {
		case *raft.RequestPreVoteRequest:
			l.note("%s > %s pre-vote in term %d, log to %d/%d: granted %v, %v", from, to, req.Term, req.LastLogTerm, req.LastLogIndex,
				answer.(*raft.RequestPreVoteResponse).Granted, err)
			return
		case *raft.RequestVoteRequest:
			l.note("%s > %s vote in term %d, log to %d/%d: granted %v, %v", from, to, req.Term, req.LastLogTerm, req.LastLogIndex,
				answer.(*raft.RequestVoteResponse).Granted, err)
			return
		case *raft.InstallSnapshotRequest:
			l.note("%s > %s snapshot in term %d, to %d/%d: success %v, %v", from, to, req.Term, req.LastLogTerm, req.LastLogIndex,
				answer.(*raft.InstallSnapshotResponse).Success, err)
		case *raft.AppendEntriesRequest:
			resp := answer.(*raft.AppendEntriesResponse)
			calls.areHeartbeats = req.PrevLogEntry == 0 && len(req.Entries) == 0
			if isIdle := len(req.Entries) == 0 && resp.Success; !isIdle {
				l.note("%s > %s append in term %d, %d entries after %d/%d, commit %d: success %v, term %d, log to %d, %v", from, to,
					req.Term, len(req.Entries), req.PrevLogTerm, req.PrevLogEntry, req.LeaderCommitIndex, resp.Success, resp.Term, resp.LastLog, err)
			}
			if err == nil && !resp.Success { // Raft's own rejection, after which the leader goes back or sends a snapshot
				return
			}
		}
		if err == nil || isMistrust(err) && isHonest() {
			l.noteOutcome(calls, timeout, err)
		}
	}
}

// isMistrust reports whether a follower has found fault with a call. It has not if it abstains, and a disagreement
// between clocks is settled by setting them.
func isMistrust(err error) bool {
	text := err.Error()
	isExcused := strings.Contains(text, "this node takes no part") || strings.Contains(text, "its time has not come")
	return strings.Contains(text, "refused: ") && !isExcused
}

// excuse lets some followers refuse, because they run a release with that fault.
func (l *callLog) excuse(isExcused func(follower ledger.NodeID) bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isExcused = isExcused
}

func (l *callLog) noteOutcome(calls refusedCalls, timeout time.Duration, refusal error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isExcused := l.isExcused != nil && l.isExcused(calls.follower)
	if refusal == nil || isExcused {
		delete(l.refusals, calls)
		return
	}
	run, now := l.refusals[calls], time.Now()
	if run == nil || now.Sub(run.last) > refusalsApart*timeout {
		run = &refusalRun{first: now}
		l.refusals[calls] = run
	}
	run.last = now
	if now.Sub(run.first) > refusalsMayLast*timeout && !run.isReported {
		run.isReported = true
		l.t.Errorf("%s has refused the honest leader %s for %v: %v", calls.follower, calls.leader, now.Sub(run.first), refusal)
	}
}

func (l *callLog) save() {
	l.mu.Lock()
	defer l.mu.Unlock()
	var text strings.Builder
	for _, line := range l.lines {
		fmt.Fprintf(&text, line.at.UTC().Format("15:04:05.000 ")+line.format+"\n", line.args...)
	}
	name := regexp.MustCompile(`\W+`).ReplaceAllString(l.t.Name(), "-")
	path, _ := filepath.Abs(filepath.Join(failuresDir, name+".txt")) // it fails only without a working directory
	if err := os.MkdirAll(failuresDir, 0o700); err != nil {
		l.t.Logf("the calls are not saved: %v", err)
		return
	}
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		l.t.Logf("the calls are not saved: %v", err)
		return
	}
	l.t.Logf("the steps, calls and answers are in %s", path)
}
