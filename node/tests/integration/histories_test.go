package integration_test

import (
	"fmt"
	"iter"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var historyBalai = []string{"SRK", "MGL", "GWA", "BTR", "BKS"}

// A history is one run of a plan: people at five balai work, while their nodes suffer one fault after another.
type history struct {
	*nodetest.Cluster
	t         *testing.T
	seed      uint64
	dice      *rand.Rand // of the current step
	voters    int
	partTime  []*nodetest.Balai // have declared hours
	computers map[string]*computer
	begun     time.Time
	skipped   time.Duration // while all nodes were off

	people []*colleague
	post   *postman
	goHome func()       // returns when nobody works any more
	done   atomic.Int64 // acts that were acknowledged

	unlucky             *nodetest.Balai  // the only one whose disk is ever lost
	backups             []nodetest.Saved // of the unlucky one, oldest first
	images              []nodetest.Image
	toErase, toRestrict domain.Case

	open     []func()          // ends the faults that still last
	troubled []*nodetest.Balai // by a fault that still lasts
	wanted   []func() []string // each lists what of an action has not come true yet
	warnings nodetest.Diary
	lamps    lamps
}

// TestHistories runs a whole history and a short one. SEED="7 8" runs other whole ones, HISTORY=1h new ones for that long, and
// REPLAY=FILE the plan that a failed one has printed. REPAIRS="7 8" runs only the repairs of whole ones.
func TestHistories(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	t.Parallel()
	var acts, faults, simulated atomic.Int64
	run := func(p plan) {
		virtual.Run(t, fmt.Sprint("SEED=", p.seed), func(t *testing.T) {
			t.Logf("save these lines to replay them with REPLAY=FILE:\n%v", p)
			h := newHistory(t, p.seed)
			h.run(p)
			acts.Add(h.done.Load())
			faults.Add(int64(p.faults()))
			simulated.Add(int64(h.elapsed()))
		})
	}
	var running sync.WaitGroup
	cores := make(chan struct{}, runtime.GOMAXPROCS(0))
	for p := range chosenPlans(t) {
		cores <- struct{}{}
		running.Go(func() { run(p); <-cores })
	}
	running.Wait()
	t.Logf("%d acts and %d faults in %.1f simulated hours with running nodes", acts.Load(), faults.Load(), time.Duration(simulated.Load()).Hours())
}

func chosenPlans(t *testing.T) iter.Seq[plan] {
	var named []plan
	if file := os.Getenv("REPLAY"); file != "" {
		text := okOf[[]byte](t)(os.ReadFile(file))
		named = append(named, okOf[plan](t)(parsePlan(string(text))))
	}
	for seed := range strings.FieldsSeq(os.Getenv("SEED")) {
		named = append(named, newPlan(okOf[uint64](t)(strconv.ParseUint(seed, 10, 64)), true))
	}
	for seed := range strings.FieldsSeq(os.Getenv("REPAIRS")) {
		named = append(named, newRepairPlan(okOf[uint64](t)(strconv.ParseUint(seed, 10, 64))))
	}
	if named != nil {
		return slices.Values(named)
	}
	if os.Getenv("HISTORY") == "" {
		return slices.Values([]plan{newPlan(980024787, true), newPlan(3, false)})
	}
	end := time.Now().Add(okOf[time.Duration](t)(time.ParseDuration(os.Getenv("HISTORY"))))
	return func(yield func(plan) bool) {
		for time.Now().Before(end) && yield(newPlan(rand.Uint64N(1e9), true)) {
		}
	}
}

func newHistory(t *testing.T, seed uint64) *history {
	t.Helper()
	h := &history{t: t, begun: time.Now(), seed: seed, dice: rand.New(rand.NewPCG(seed, 0)), computers: map[string]*computer{}}
	h.voters = votersOf(seed)
	h.Cluster = nodetest.StartWithSeats(t, h.voters, func(c *datadir.Config) {
		smallLog(c)
		behindRouters("BKS")(c)
		nodetest.WithBackupPeers(c)
		c.Log = slog.New(slog.NewTextHandler(&h.warnings, &slog.HandlerOptions{Level: slog.LevelWarn})).With("at", filepath.Base(c.Dir))
		own := &computer{free: 50e9, disk: 100e9, available: 4e9, plugged: true, goroutines: 100}
		h.computers[filepath.Base(c.Dir)], c.Tuning.System = own, own.system()
		c.Tuning.Patience = 30 * time.Second // faults are short here, and a report that stays green must still be caught
	}, historyBalai...)
	h.unlucky = h.dispensable()
	h.logf("%d of the five vote, nobody can dial BKS, and only the disk of %s is ever lost", h.voters, h.unlucky.Code)
	for i, b := range h.Balai {
		h.people = append(h.people, &colleague{h: h, at: b, dice: rand.New(rand.NewPCG(seed, uint64(i+1)))})
	}
	h.post = newPostman(h)
	h.toErase, h.toRestrict = h.unlucky.Open("Zqdihapus", nil), h.unlucky.Open("Zqdibatasi", nil)
	for _, b := range h.Balai {
		if saved := b.Backup(); b == h.unlucky {
			h.backups = append(h.backups, saved)
		}
	}
	return h
}

func (h *history) run(p plan) {
	h.goToWork()
	defer func() {
		h.goHome()
		if h.t.Failed() {
			h.complaints()
			h.tell()
		}
	}()
	for _, s := range p.steps {
		h.logf("%s", s.action)
		h.dice = rand.New(rand.NewPCG(h.seed, s.seed))
		a, _ := s.find()
		if end := a.do(h); end != nil {
			h.open = append(h.open, end)
		}
		if h.t.Failed() {
			return
		}
		h.work(s.work)
	}
}

func (h *history) elapsed() time.Duration { return time.Since(h.begun) - h.skipped }

func (h *history) logf(format string, args ...any) {
	h.t.Helper()
	h.t.Logf("%s %s", time.Now().UTC().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

func (h *history) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *history) neighbour(b *nodetest.Balai) *nodetest.Balai {
	return h.Balai[(slices.Index(h.Balai, b)+1)%len(h.Balai)]
}

// any chooses a random balai for the next failure.
func (h *history) any() *nodetest.Balai {
	for {
		if b := h.Balai[h.dice.IntN(len(h.Balai))]; !slices.Contains(h.troubled, b) {
			h.logf("  at %s", b.Code)
			h.troubled = append(h.troubled, b)
			return b
		}
	}
}

// dispensable chooses a balai that may lose its ledger, if possible a voter. The only voter may not: then the
// officers recover the federation, which other tests do.
func (h *history) dispensable() *nodetest.Balai {
	if h.voters == 1 {
		return h.Balai[1+h.dice.IntN(len(h.Balai)-1)]
	}
	h.WaitFor("all seats to be taken", func() bool { return status(h.t, h.Leader()).Raft.Voters == h.voters })
	for {
		if b := h.Balai[h.dice.IntN(len(h.Balai))]; b.Member(b.Code).Voter {
			return b
		}
	}
}

func (h *history) goToWork() {
	stop := make(chan struct{})
	var working sync.WaitGroup
	for _, p := range h.people {
		working.Go(func() { p.work(stop) })
	}
	if post := h.post; post != nil {
		working.Go(func() { post.work(stop) })
	}
	h.goHome = sync.OnceFunc(func() { close(stop); working.Wait() })
}

// work lets time pass. The operator looks at the nodes every five seconds.
func (h *history) work(d time.Duration) {
	h.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); {
		virtual.Sleep(min(time.Until(end), 5*time.Second))
		h.operate()
	}
}

// endFaults ends the newest first.
func (h *history) endFaults() {
	h.t.Helper()
	for _, end := range slices.Backward(h.open) {
		end()
	}
	h.open, h.troubled = nil, nil
	h.Revive()
}

// checkAll has people finish what they began, and then checks the promises.
func (h *history) checkAll() func() {
	h.endFaults()
	h.goHome()
	quiet := time.Now()
	for _, left := range slices.Concat(h.wanted, []func() []string{h.unfinished, h.post.undelivered, h.Missing, h.waitingMessages}) {
		h.awaitNone(quiet, h.unrecovered)
		h.awaitNone(quiet, left)
	}
	h.logf("  all had finished after %v", time.Since(quiet).Round(time.Second))
	h.Check()
	h.checkLampsAndTime()
	h.goToWork()
	return nil
}

// waitingMessages lists the balai whose courier still tries to deliver something.
func (h *history) waitingMessages() (left []string) {
	for _, b := range h.Balai {
		waited := courierWaited(b)
		left = append(left, unless(waited == 0, fmt.Sprintf("a message of %s, which has waited for %v", b.Code, waited))...)
	}
	return left
}

func (h *history) unfinished() (left []string) {
	for _, p := range h.people {
		left = append(left, p.finish()...)
	}
	return append(left, h.unrecovered()...)
}

// tell shows what became of the cases that left their balai, for whoever looks for the
// cause of a loss.
func (h *history) tell() {
	h.t.Helper()
	for _, b := range h.Balai {
		for _, card := range b.Cases() {
			over, err := b.Case(card.ID)
			h.t.Logf("%s: case %s is %s since %s, %v", b.Code, over.Case.Handle, over.Case.State, over.Case.Changed.Format("15:04:05"), err)
		}
		for _, x := range append(b.Handoffs(referral.In, ""), b.Handoffs(referral.Out, "")...) {
			h.t.Logf("%s: handoff of %s, %s to %s, is %s, packet %s, event %d; %s", b.Code, x.Handle, x.From, x.To, x.Stage, x.Packet, x.Event, x.Trouble)
		}
	}
}

// complaints shows what the nodes say of themselves, and the end of what they logged.
func (h *history) complaints() {
	h.t.Helper()
	for _, b := range h.Balai {
		if !b.Alive() {
			continue
		}
		s, err := b.Status()
		h.t.Logf("%s: %+v, %+v, %v\n%+v", b.Code, s.Raft, s.Outbox, err, b.Checkup().Findings)
	}
	logged := h.warnings.Text()
	h.t.Logf("the last warnings:\n%s", logged[max(0, len(logged)-30_000):])
}
