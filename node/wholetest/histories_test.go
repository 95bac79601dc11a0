package wholetest_test

import (
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/casework/referral"
	"serasi/node/nodetest"
	"serasi/node/nodetest/wait"
)

// A history is one random run: people at five balai work all the time, while their nodes
// suffer one failure after another.
type history struct {
	*nodetest.Cluster
	t         *testing.T
	seed      uint64
	dice      *rand.Rand // chooses the failures
	computers map[string]*computer
	people    []*colleague
	begun     time.Time
	done      atomic.Int64 // acts that were acknowledged
	resting   atomic.Bool  // people do nothing for now
	unlucky   *nodetest.Balai
	backups   []nodetest.Saved // of the unlucky one, oldest first
	images    []nodetest.Image
	open      []func()          // ends the failures that still last
	troubled  []*nodetest.Balai // by a failure that still lasts
	putBack   bool              // the last disk of the unlucky one is an image, which nothing tells from the real one
	voters    int
	lamps     lamps
}

// TestHistories checks after a random history that every acknowledged write is there, and that
// each case had one custodian at every index. SEED repeats one, or several side by side; HISTORY=1h
// runs one after another for that long, as make histories does.
func TestHistories(t *testing.T) {
	t.Parallel()
	next, misfortunes := uint64(3), 4 // make test must be repeatable, and has no time for lost disks
	long, err := time.ParseDuration(os.Getenv("HISTORY"))
	if err == nil {
		next, misfortunes = uint64(time.Now().UnixNano())%1e9, len(fates)
	}
	var acts, happened atomic.Int64
	run := func(t *testing.T, name string) {
		seed, err := strconv.ParseUint(strings.TrimPrefix(name, "SEED="), 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		h := newHistory(t, seed, misfortunes == len(fates))
		defer func() { acts.Add(h.done.Load()); happened.Add(int64(misfortunes)) }()
		h.unfold(misfortunes)
	}
	var names []string
	for seed := range strings.FieldsSeq(os.Getenv("SEED")) {
		names = append(names, "SEED="+seed)
	}
	begun := time.Now()
	wait.SideBySide(t, names, run)
	for first := len(names) == 0; (first || time.Since(begun) < long) && !t.Failed(); first, next = false, next+1 {
		wait.SideBySide(t, []string{"SEED=" + strconv.FormatUint(next, 10)}, run)
	}
	t.Logf("%d acts acknowledged, %d misfortunes", acts.Load(), happened.Load())
}

func newHistory(t *testing.T, seed uint64, losesDisks bool) *history {
	t.Helper()
	h := &history{t: t, begun: time.Now(), seed: seed, dice: rand.New(rand.NewPCG(seed, 0)), computers: map[string]*computer{}}
	h.voters = []int{5, 3, 1}[seed%3]
	t.Logf("%d of the five vote, and nobody can dial BKS", h.voters)
	h.Cluster = nodetest.StartWithSeats(t, h.voters, func(c *node.Config) {
		eager(c)
		behindRouters("BKS")(c)
		if losesDisks {
			nodetest.Keeping(historyTick)(c)
		}
		c.Tuning.Patience = 5 * time.Second
		own := &computer{free: 50e9, disk: 100e9, available: 4e9, plugged: true, goroutines: 100}
		h.computers[filepath.Base(c.Dir)], c.Tuning.System = own, own.system()
	}, "SRK", "MGL", "GWA", "BTR", "BKS")
	h.unlucky = h.dispensable()
	for i, b := range h.Balai {
		h.people = append(h.people, &colleague{h: h, at: b, dice: rand.New(rand.NewPCG(seed, uint64(i+1)))})
	}
	return h
}

// any chooses a random balai for the next failure.
func (h *history) any() *nodetest.Balai {
	for {
		if b := h.Balai[h.dice.IntN(len(h.Balai))]; !slices.Contains(h.troubled, b) {
			h.troubled = append(h.troubled, b)
			return b
		}
	}
}

// dispensable chooses a balai that may lose its ledger. The only voter may not: then the
// officers recover the federation, which other tests do.
func (h *history) dispensable() *nodetest.Balai {
	if h.voters == 1 {
		return h.Balai[1+h.dice.IntN(len(h.Balai)-1)]
	}
	return h.Balai[h.dice.IntN(len(h.Balai))]
}

// unfold causes n failures while people work, and then ends them all.
func (h *history) unfold(n int) {
	h.t.Helper()
	stop := make(chan struct{})
	var working sync.WaitGroup
	for _, p := range h.people {
		working.Go(func() { p.work(stop) })
	}
	post := newPostman(h)
	working.Go(func() { post.work(stop) })
	end := sync.OnceFunc(func() { close(stop); working.Wait() })
	defer end()
	h.t.Logf("only the disk of %s is ever lost", h.unlucky.Code)
	h.meanwhile(40)
	crowded, all := false, n == len(fates)
	for _, i := range h.dice.Perm(len(fates)) {
		f := fates[i]
		if n == 0 || f.disk && !all {
			continue
		}
		n--
		if f.alone || crowded || h.dice.IntN(2) == 0 {
			h.mend()
		}
		crowded = f.alone || len(h.open) > 0
		h.keepCopies()
		h.t.Logf("%s, after %d acts and %.0f s", f.name, h.done.Load(), time.Since(h.begun).Seconds())
		h.open = append(h.open, f.happens(h))
		h.meanwhile(10 + h.dice.Int64N(60))
	}
	if h.mend(); all {
		h.burn()
	}
	h.meanwhile(20)
	end()
	quiet := time.Now()
	h.settle()
	settled := time.Now()
	post.check()
	h.WaitLate()
	h.t.Logf("handoffs ended after %.1f s, late words arrived after %.1f s", settled.Sub(quiet).Seconds(), time.Since(quiet).Seconds())
	h.Check()
	h.checkLampsAndTime()
	if h.t.Failed() {
		h.tell()
	}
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

// readmit follows the advice of a node whose disk was set back: it returns as a new
// incarnation, or the officers admit it again if the disk is older than its signing key.
func (h *history) readmit() {
	h.t.Helper()
	for i, b := range h.Balai {
		ails := b.Checkup()
		if ails.Has("ledger.replaced") {
			h.t.Logf("%s hears that it has begun anew since, and rejoins", b.Code)
			b.Stop()
			b.Rejoin()
			b.Start()
		} else if ails.Has("member.out") {
			h.t.Logf("%s has lost its signing key and is admitted anew", b.Code)
			b.Stop()
			b.Readmit(h.Balai[(i+1)%len(h.Balai)])
		}
	}
}

// complaints shows what the nodes say of themselves, and the end of what they logged.
func (h *history) complaints() {
	h.t.Helper()
	for _, b := range h.Balai {
		s, err := b.Status()
		h.t.Logf("%s: %+v, %v\n%+v", b.Code, s.Raft, err, b.Checkup())
		var log struct{ Lines []any }
		_ = b.Do("admin", http.MethodGet, "/node/log", nil, &log)
		for _, line := range log.Lines[max(0, len(log.Lines)-40):] {
			h.t.Logf("%s logged %v", b.Code, line)
		}
	}
}

// keepCopies makes a backup and an image of the unlucky balai now and then.
func (h *history) keepCopies() {
	h.t.Helper()
	b := h.unlucky
	if len(h.open) > 0 || h.dice.IntN(3) > 0 && len(h.backups) > 0 {
		return
	}
	h.Revive()
	h.backups = append(h.backups, b.Backup())
	b.Stop()
	h.images = append(h.images, b.Image())
	b.Start()
}

// mend ends all failures, the newest first.
func (h *history) mend() {
	h.t.Helper()
	for _, over := range slices.Backward(h.open) {
		if over != nil {
			over()
		}
	}
	h.open, h.troubled = nil, nil
	h.Revive()
}

// meanwhile lets people work until that many more writes are acknowledged, or none has been
// for a while. It restarts each node that asks to be opened again.
func (h *history) meanwhile(acts int64) {
	h.t.Helper()
	until, last, since := h.done.Load()+acts, int64(-1), time.Now()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for now := h.done.Load(); now < until && time.Since(since) < 2*time.Second; now = h.done.Load() {
		if now != last {
			last, since = now, time.Now()
		}
		<-tick.C
		h.Revive()
		h.watchLamps()
	}
}

// settle lets people finish what they began, now that all is well.
func (h *history) settle() {
	h.t.Helper()
	for last, patience := "", wait.Patience(time.Minute); ; {
		asked := time.Now()
		h.Revive()
		h.readmit()
		h.watchLamps()
		var all []string
		for _, p := range h.people {
			all = append(all, p.finish()...)
		}
		if len(all) == 0 {
			return
		}
		left := strings.Join(all, "\n")
		if left != last { // something moves
			last, patience = left, wait.Patience(time.Minute)
		}
		if !patience.Rest(time.Since(asked), 100*time.Millisecond) {
			h.complaints()
			h.t.Fatalf("all is well, and this does not end:\n%s", left)
		}
	}
}

// decide confirms all that a restored balai asks about.
func decide(b *nodetest.Balai) (left []string) {
	var page struct{ Items []struct{ ID string } }
	if b.Do("head", http.MethodGet, "/outbox?state=undecided&limit=100", nil, &page) != nil {
		return []string{b.Code + " does not answer"}
	}
	for _, row := range page.Items {
		_ = b.Do("head", http.MethodPost, "/outbox/"+row.ID+"/decide", map[string]any{"send": true}, nil)
		left = append(left, b.Code+" asks about "+row.ID)
	}
	return left
}
