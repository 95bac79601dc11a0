package integration_test

import (
	"errors"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
	"serasi/testdata/sourcefiles"
)

// parts are the roles that nodes have in a handoff, with the points at which the test kills
// each. The leader is whoever leads, and a voter is any node that has a vote.
var parts = map[string][]string{
	"sender": {
		"offer.packed", "offer.queued", "outbox.before-store", "outbox.stored", "outbox.before-send", "outbox.after-send",
		"act.queued", "pull.before", "pull.after", "wal.append", "fsm.before-flush", "fsm.after-flush", "document.sealed",
		"changes.sealed",
	},
	"receiver": {
		"document.unpacked", "document.stored", "changes.stored",
		"fetch.received", "fetch.committed", "fetch.unpacked", "fetch.adopted", "outbox.before-store", "outbox.stored",
		"outbox.before-send", "outbox.after-send", "act.queued", "pull.before", "pull.after", "fsm.before-flush", "fsm.after-flush",
	},
	"leader": {
		"leader.before-append", "leader.after-commit", "leader.before-change", "wal.append", "wal.delete",
		"fsm.before-flush", "fsm.after-flush", "snapshot.written",
	},
	"voter": {"wal.stable"},
	"bystander": {
		"pull.before", "pull.after", "wal.append", "wal.delete", "fsm.before-flush", "fsm.after-flush",
		"snapshot.written", "snapshot.sync", "snapshot.before-rename",
	},
}

// shifts are the federations under test, each with the parts that are killed in it. The test
// kills voters in the federation that holds elections.
var shifts = [][]string{{"leader", "voter"}, {"sender"}, {"receiver"}, {"bystander"}}

// isPoint finds the names of points in the code.
var isPoint = regexp.MustCompile(`(?:[pP]oint\(|w\.write\("[a-z ]+", )"([a-z]+\.[a-z-]+)"`)

// No transfer passes these points. The tests of webhooks and of package batch kill a node there.
var pointsWithOwnTests = []string{"webhook.due", "webhook.posted", "batch.case"}

// Every point that the code names is in the table, every name in the table is in
// the code, and every part has its shift.
func TestEveryPointIsCrashed(t *testing.T) {
	inCode := map[string]bool{}
	for _, path := range sourcefiles.WithoutTests(t, "../../**/*.go", "../../../replication/**/*.go") {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range isPoint.FindAllSubmatch(text, -1) {
			inCode[string(m[1])] = true
		}
	}
	if len(inCode) < 20 {
		t.Fatalf("only %d points found in the code", len(inCode))
	}
	for _, point := range pointsWithOwnTests {
		if !inCode[point] {
			t.Errorf("%s is passed nowhere", point)
		}
		delete(inCode, point)
	}
	for _, fault := range uncovered(inCode) {
		t.Error(fault)
	}
	delete(inCode, "pull.before")
	inCode["desk.new"] = true
	if faults := uncovered(inCode); len(faults) != 2 {
		t.Errorf("a point that is gone and a new one show as %q", faults)
	}
}

// uncovered compares the points of the code with the table.
func uncovered(inCode map[string]bool) (faults []string) {
	inTable := map[string]bool{}
	for _, point := range slices.Concat(slices.Collect(maps.Values(parts))...) {
		if !inCode[point] && !inTable[point] {
			faults = append(faults, point+" is passed nowhere")
		}
		inTable[point] = true
	}
	for point := range inCode {
		if !inTable[point] {
			faults = append(faults, "nobody is killed at "+point)
		}
	}
	for part := range parts {
		if !slices.Contains(slices.Concat(shifts...), part) {
			faults = append(faults, part+" never dies")
		}
	}
	return faults
}

// A shift is people at work in a federation whose nodes are killed all the time.
type shift struct {
	*nodetest.Cluster
	t                *testing.T
	sender, receiver *nodetest.Balai
	jobs             []*job
	rounds           int
	happened         int                            // deaths, and steps of jobs
	leader           atomic.Pointer[nodetest.Balai] // the last known leader, unless it was killed
}

// A job is one handoff from the sender to the receiver.
type job struct {
	ends    string // the stage at which it should end
	opened  bool
	id      domain.CaseID
	handoff domain.HandoffID
	stages  [2]string // where it stood at both ends when last asked
	done    bool
}

// ends are the ways in which handoffs end here, in turn.
var ends = []string{"received", "declined", "received", "closed", "withdrawn"}

// smallLog makes nodes trim their logs whenever a snapshot is due. They must keep more
// entries than a leader sends at once: raft cannot go on with a follower that has trimmed
// entries before the leader knows that they arrived.
func smallLog(c *datadir.Config) {
	c.Tuning.SnapshotAfter, c.Tuning.TrailingLogs, c.Tuning.WALSegment = 12, 32, 16<<10
}

// eager makes them pass the points of a snapshot in each round.
func eager(c *datadir.Config) {
	smallLog(c)
	c.Tuning.Raft.Snapshot = 2 * time.Second
}

func newShift(t *testing.T) *shift {
	t.Helper()
	c := nodetest.StartOnDisk(t, eager, "SRK", "MGL", "GWA", "BTR")
	s := &shift{Cluster: c, t: t, sender: c.Of("MGL"), receiver: c.Of("GWA")}
	s.leader.Store(c.Of("SRK"))
	return s
}

// passes says on which visits to a point the test kills the node.
func passes(part, point string) []int {
	if long.InSample(part+" "+point, 4) {
		return []int{1, 2, 5}
	}
	return []int{1}
}

// trap sets the traps of one part.
func (s *shift) trap(part string) (set []*nodetest.Trap) {
	who, when := []*nodetest.Balai{s.Of("BTR")}, func(*nodetest.Balai) bool { return true }
	switch part {
	case "sender":
		who[0] = s.sender
	case "receiver":
		who[0] = s.receiver
	case "voter":
		who = s.Balai
	case "leader":
		who, when = s.Balai, func(b *nodetest.Balai) bool { return b == s.leader.Load() }
	}
	for _, point := range parts[part] {
		only := when
		if strings.HasPrefix(point, "leader.") { // only a leader passes it
			only = nil
		}
		set = append(set, s.CrashAt(point, passes(part, point), only, who...))
	}
	return set
}

// mostRounds is how many rounds of handoffs pass every point often enough, with a margin.
const mostRounds = 40

// work lets people work and nodes die until all traps have sprung and all that
// was begun has ended. between is called once a round.
func (s *shift) work(traps []*nodetest.Trap, between func()) {
	s.t.Helper()
	sprung := func() bool { return !slices.ContainsFunc(traps, func(t *nodetest.Trap) bool { return !t.Sprung() }) }
	for s.rounds = 1; ; s.rounds++ {
		for range ends {
			s.jobs = append(s.jobs, &job{ends: ends[len(s.jobs)%len(ends)]})
		}
		s.finish()
		if sprung() {
			break
		}
		if s.rounds == mostRounds {
			s.t.Fatalf("after %d rounds of handoffs these live: %v", s.rounds, slices.DeleteFunc(traps, (*nodetest.Trap).Sprung))
		}
		between()
	}
	s.WaitFor("the last of the dead to be back", func() bool { return s.Revive() == 0 })
	s.Check()
	s.counted()
	for point := range s.Passed() {
		if !slices.Contains(slices.Concat(slices.Collect(maps.Values(parts))...), point) {
			s.t.Errorf("nobody is killed at %s, which was passed", point)
		}
	}
}

// finish works until every job is done. It gives up only when no node is killed and no job
// advances any more.
func (s *shift) finish() {
	s.t.Helper()
	for all := false; !all; {
		before := s.happened
		s.WaitFor("a death, or a step of a handoff", func() bool {
			all = s.step()
			return all || s.happened > before
		})
	}
}

// step lets everybody do what they can do now, and reports whether all is done.
func (s *shift) step() bool {
	s.t.Helper()
	s.look()
	all := true
	for _, j := range s.jobs {
		s.revive()
		if !j.done {
			j.done = s.advance(j)
			all = all && j.done
		}
	}
	return all
}

// revive restarts the killed nodes; none of them leads afterwards.
func (s *shift) revive() {
	s.t.Helper()
	if l := s.leader.Load(); l != nil && !l.Alive() {
		s.leader.Store(nil)
	}
	s.happened += s.Revive()
}

// look finds out who leads.
func (s *shift) look() {
	s.t.Helper()
	for _, b := range append([]*nodetest.Balai{s.leader.Load()}, s.Balai...) {
		if b == nil {
			continue
		}
		if st, err := b.Status(); err == nil && st.Raft.Role == "leader" {
			s.leader.Store(b)
			return
		}
	}
}

// advance takes the next step of a job at both ends, as people do who look again
// when the screen did not answer. It reports whether both ends saw it end.
func (s *shift) advance(j *job) bool {
	s.t.Helper()
	switch {
	case !j.opened:
		var out struct{ Case domain.Case }
		err := s.sender.Do("worker", http.MethodPost, "/cases", map[string]any{
			"urgency": "normal", "basis": "vital interest", "claims": []map[string]string{{"kind": "name", "value": "Uji", "standing": "stated"}},
		}, &out)
		j.id, j.opened = out.Case.ID, err == nil
		if j.opened && j.ends == "received" {
			_ = s.sender.TryDocument(j.id, out.Case.Handle, "surat "+string(j.id)) // Check looks for those that were stored
		}
		return false
	case j.handoff == "":
		j.handoff = s.offered(j.id)
		if j.handoff == "" {
			s.offer(j)
		}
		return false
	}
	from, to := s.sender.Handoff(j.handoff), s.receiver.Handoff(j.handoff)
	if now := [2]string{from.Stage, to.Stage}; now != j.stages {
		j.stages = now
		s.happened++
	}
	if from.Stage == j.ends && (to.Stage == j.ends || j.ends == "withdrawn" && to.ID == "") {
		return true
	}
	if j.ends == "withdrawn" {
		s.try(s.sender, from, "withdraw", map[string]any{"reason": "salah kirim"})
		return false
	}
	s.try(s.sender, from, "close", nil)
	for _, act := range map[string][]string{"received": {"accept", "receive"}, "declined": {"decline"}, "closed": {"accept", "start", "report"}}[j.ends] {
		in := map[string]any{}
		switch act {
		case "decline":
			in["reason"] = "penuh"
		case "report":
			in["reason"], in["text"] = "selesai", "dilayani"
		}
		s.try(s.receiver, to, act, in)
	}
	return false
}

func (s *shift) try(b *nodetest.Balai, h referral.Handoff, act string, in map[string]any) {
	s.t.Helper()
	if slices.Contains(h.Actions, act) {
		s.tolerate(b.TryAct(h.ID, act, in))
	}
}

// tolerate accepts the errors that come of a killed node or of a repeated step.
func (s *shift) tolerate(err error) {
	s.t.Helper()
	if p := (*nodetest.Problem)(nil); errors.As(err, &p) && p.Status != http.StatusConflict && p.Status != http.StatusServiceUnavailable && p.Status != http.StatusLocked {
		s.t.Fatalf("the door says %v", err)
	}
}

// offered finds the handoff of a case, whose offer may have gone through though
// nobody was told.
func (s *shift) offered(id domain.CaseID) domain.HandoffID {
	for cursor := ""; ; {
		var page domain.Page[referral.Handoff]
		if s.sender.Do("head", http.MethodGet, "/handoffs?box=out&limit=100&cursor="+cursor, nil, &page) != nil {
			return ""
		}
		for _, h := range page.Items {
			if h.Case == id {
				return h.ID
			}
		}
		if cursor = page.Next; cursor == "" {
			return ""
		}
	}
}

func (s *shift) offer(j *job) {
	s.t.Helper()
	var err error
	if j.ends != "closed" {
		_, err = s.sender.TryOffer(j.id, s.receiver.Code, nil)
	} else {
		in := map[string]any{"to": s.receiver.Code, "reason": "uji", "wanted": "fisioterapi", "basis": "vital interest", "basisWhy": "darurat"}
		err = s.sender.Do("head", http.MethodPost, "/cases/"+string(j.id)+"/referrals", in, nil)
	}
	s.tolerate(err)
}

// counted checks that each handoff took each step once.
func (s *shift) counted() {
	s.t.Helper()
	took := map[string]int{}
	for _, e := range s.sender.Events() {
		if e.Kind == "handoff" && e.Stage != "" && e.Act != "deliver" && e.Act != "read" && e.Act != "fade" {
			took[e.Subject+" "+e.Act]++
		}
	}
	for step, n := range took {
		if n != 1 {
			s.t.Errorf("step %s was taken %d times", step, n)
		}
	}
	for _, j := range s.jobs {
		if j.ends == "received" && took[string(j.handoff)+" receive"] != 1 {
			s.t.Errorf("custody of %s moved %d times", j.id, took[string(j.handoff)+" receive"])
		}
	}
}

// A node may be killed at any named point: each handoff goes on, and takes no step twice. The
// test kills at the first pass of each point. At a sample of the points it also kills at the second and the fifth.
func TestCrashAtEachPoint(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	t.Parallel()
	var names []string
	for _, dying := range shifts {
		names = append(names, strings.Join(dying, "+"))
	}
	virtual.Each(t, names, func(t *testing.T, name string) {
		dying := strings.Split(name, "+")
		s := newShift(t)
		var traps []*nodetest.Trap
		for _, part := range dying {
			traps = append(traps, s.trap(part)...)
		}
		s.work(traps, func() { s.stir(dying[0]) })
		t.Logf("%d rounds of handoffs; passed %v", s.rounds, s.Passed())
	})
}

// stir causes what a quiet federation never does: the leader changes the group, and the
// bystander misses so much that it needs a snapshot.
func (s *shift) stir(part string) {
	s.t.Helper()
	by := s.Of("BTR")
	switch part {
	case "leader":
		s.revive() // a killed node that is only stopped stays cut off
		by.Stop()
		by.Rejoin()
		by.Start()
		// A round can be shorter than a rejoin, and the next one would begin it again.
		s.WaitFor("the leader to add the new incarnation", func() bool {
			s.revive()
			st, err := by.Status()
			return err == nil && st.Raft.Leader != ""
		})
	case "bystander":
		s.Cut(by.Code)
		for range 18 { // three entries each: more than eager keeps behind and after a snapshot
			s.jobs = append(s.jobs, &job{ends: "received"})
		}
		s.finish()
		s.Heal(by.Code)
		// A leader waits longer after each failed call. Without this wait the next round
		// could cut the line again before it has sent the snapshot.
		s.WaitFor("the bystander to catch up", func() bool {
			s.revive()
			own, err1 := by.Status()
			theirs, err2 := s.sender.Status()
			return err1 == nil && err2 == nil && own.Ledger.Hash == theirs.Ledger.Hash
		})
	}
}
