package main

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var (
	lossCount = flag.Int("losses", len(lossKinds), "how many losses TestDrawnLosses draws")
	firstLoss = flag.Int("first-loss", 0, "the seed of the first")
)

// A loss is what has happened, and the state in which it finds the federation.
type loss struct {
	kind    string
	members int
	victim  int // index of the balai

	hasFile     bool // somebody brings a backup file
	hasPeers    bool // the balai keep each other's copies
	rotated     bool // the keys were replaced after that file was made
	othersOff   bool // the others have no power, until the second phone call
	scripted    bool // somebody has given the file to a script first
	interruptAt int  // the line of output at which the admin presses Ctrl-C; 0: never

	connected   bool          // a reverted machine has its network, against the advice of the guide
	unnoticed   time.Duration // for so long staff work on it, if it has started
	nights      int           // after each of which they do so again
	headGoesOn  bool          // and allows all work, when a registration is refused
	headGivesUp bool          // what the backup peers have

	faults    []fault       // strike the balai, one after the other, shortly before it loses its disk
	isLoaded  bool          // many people save meanwhile
	recovered time.Duration // lies between each fault and whatever comes next
}

var lossKinds = []struct {
	name    string
	members []int
	strike  func(*disaster)
}{
	{"new disk", []int{2, 3, 5}, (*disaster).loseDisk},
	{"damaged file", []int{1, 3}, (*disaster).damageFile},
	{"lost root key", []int{1, 3}, (*disaster).loseRootKey},
	{"reverted machine", []int{1, 2, 3, 5}, (*disaster).revert},
	{"lone balai", []int{1}, (*disaster).loseDisk},
	{"joined since", []int{3}, (*disaster).loseDisk},
	{"lost majority", []int{3, 5}, (*disaster).loseMajority},
	{"all lost", []int{2, 3}, (*disaster).loseAll},
	{"unnoticed revert", []int{3, 3, 5}, (*disaster).revert},
	{"damaged ledger", []int{1}, (*disaster).damageLedger},
}

func drawLoss(seed int) (loss, func(*disaster)) {
	dice := rand.New(rand.NewPCG(uint64(seed), 91))
	kind := lossKinds[seed%len(lossKinds)]
	l := loss{kind: kind.name, members: kind.members[dice.IntN(len(kind.members))]}
	l.victim, l.hasPeers = dice.IntN(l.members), l.members > 1 && dice.IntN(4) > 0
	l.hasFile = !l.hasPeers || l.kind == "all lost" || dice.IntN(2) == 0
	l.rotated, l.othersOff = dice.IntN(4) == 0, l.members > 1 && dice.IntN(3) == 0
	l.scripted = l.hasFile && dice.IntN(4) == 0
	if dice.IntN(2) == 0 {
		l.interruptAt = 1 + dice.IntN(25)
	}
	if l.kind == "joined since" {
		l.victim, l.hasFile = 0, true
	}
	l.connected = l.members > 2 && dice.IntN(2) == 0
	l.unnoticed = time.Duration(1+dice.IntN(10)) * time.Minute
	l.headGoesOn, l.headGivesUp = dice.IntN(2) == 0, dice.IntN(6) == 0
	if l.kind == "unnoticed revert" {
		l.hasPeers, l.scripted = true, true
	}
	if seed%30 >= 20 {
		l.nights = 2
	}
	isInSample := seed < len(lossKinds) // the required checks run these, and faults would make them slower
	if l.kind == "new disk" && !isInSample {
		l.drawFaults(dice)
	}
	return l, kind.strike
}

// Whatever is lost, an admin without the guide types serasi restore, does what it prints, and staff work again.
// They also work between any two steps. losses_rule_test.go says what must become of those saves.
func TestDrawnLosses(t *testing.T) {
	long.Test(t)
	turns := make(chan struct{}, 3) // each holds up to five nodes
	for seed := *firstLoss; seed < *firstLoss+*lossCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			turns <- struct{}{}
			defer func() { <-turns }()
			virtual.Run(t, "loss", func(t *testing.T) {
				l, strike := drawLoss(seed)
				playLoss(t, l, strike)
			})
		})
	}
}

// The drawn losses have their servers off at night. Here the daily jobs run on a node that is behind its peers.
func TestARevertedNodeStaysOnForADay(t *testing.T) {
	long.ProofOnly(t)
	l := loss{kind: "unnoticed revert", members: 3, victim: 1, hasPeers: true, scripted: true, connected: true, unnoticed: 26 * time.Hour}
	virtual.Test(t, func(t *testing.T) { playLoss(t, l, (*disaster).revert) })
}

func playLoss(t *testing.T, l loss, strike func(*disaster)) {
	t.Logf("%+v", l)
	d := prepareDisaster(t, l)
	strike(d)
	d.bringAllBack()
	d.checkSaves()
	d.checkStaffWork()
}

func TestAnOlderCommandNamesTheWayBackForAnotherLoss(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		d := prepareDisaster(t, loss{members: 1})
		d.damageFile()
		desk := d.desks[0]
		for _, command := range []string{"rejoin", "recover"} {
			desk.run(true, command, desk.settings())
			if !strings.Contains(desk.screen, "The database is damaged.\nThis command is not for that case.") {
				t.Errorf("%s says: %s", command, desk.screen)
			}
			if desk.run(false, command, desk.settings()); strings.Contains(desk.screen, "not for that case") {
				t.Errorf("%s asks a script: %s", command, desk.screen)
			}
		}
	})
}

// A disaster is a federation, and the truth about its loss.
type disaster struct {
	*nodetest.Cluster
	loss
	t     *testing.T
	desks []*desk
	calls int // to balai without power

	newcomers int // that were invited only to make the ledger write

	decisions map[string]string // the answers that the officers have given, by words of the question
}

func prepareDisaster(t *testing.T, l loss) *disaster {
	tune := nodetest.Keeping(-1)
	if l.hasPeers {
		tune = nodetest.WithBackupPeers
	}
	codes := []string{"TMG", "KPG", "PLU", "SRK", "MGL"}[:l.members]
	founders := codes
	if l.kind == "joined since" {
		founders = codes[:1]
	}
	d := &disaster{Cluster: nodetest.Start(t, tune, founders...), loss: l, t: t}
	for i, code := range codes {
		if i >= len(founders) {
			d.Join(code)
		}
		d.desks = append(d.desks, d.newDesk(d.Of(code)))
	}
	d.WaitFor("all seats to be taken", func() bool {
		s, err := d.Balai[0].Status()
		return err == nil && s.Raft.Voters == l.members-(l.members+1)%2
	})
	if l.rotated {
		victim := d.Balai[l.victim]
		victim.Must("admin", http.MethodPost, "/membership/keys", map[string]string{"use": "sign"}, nil)
		victim.WaitReopened()
		victim.WaitLevel()
	}
	for _, desk := range d.desks {
		desk.later = desk.Open("Sesudah Cadangan", nil).ID
		desk.work()
		if len(desk.saves) != 3 {
			t.Fatalf("%s refuses work before the loss", desk.Code)
		}
		if l.hasPeers {
			desk.WaitKept()
		}
	}
	return d
}

func (d *disaster) cutOthers() {
	for _, desk := range d.desks {
		if d.othersOff && desk.Alive() && desk != d.desks[d.victim] {
			d.Kill(desk.Code)
			d.Silence(desk.Code)
			desk.isOff = true
		}
	}
}

func (d *disaster) loseDisk() {
	d.desks[d.victim].sufferFaults()
	d.desks[d.victim].lose()
	d.cutOthers()
}

func (d *disaster) damageFile() {
	desk := d.desks[d.victim]
	d.WaitFor("a daily backup", func() bool {
		kept, _ := filepath.Glob(filepath.Join(desk.Dir, "backups", desk.Code+"-*.age"))
		return len(kept) > 0
	})
	desk.workLastSeconds()
	d.Kill(desk.Code)
	d.must(os.WriteFile(filepath.Join(desk.Dir, "node.db"), make([]byte, 64<<10), 0o600))
	desk.needsRestore, desk.mayLackLater = true, !d.hasPeers
	d.cutOthers()
}

func (d *disaster) loseRootKey() {
	desk := d.desks[d.victim]
	d.Kill(desk.Code)
	d.must(os.Remove(desk.Config().Key[len("file:"):]))
	desk.needsRestore = true
	d.cutOthers()
}

func (d *disaster) revert() {
	desk := d.desks[d.victim]
	desk.Stop()
	snapshot := desk.Image()
	inSnapshot := len(desk.saves)
	desk.snapshotAt = time.Now()
	desk.Start()
	desk.WaitLevel()
	desk.work()
	if d.hasPeers {
		desk.WaitKept()
	} else {
		desk.moveTo(maybeNowhere, inSnapshot, len(desk.saves))
	}
	desk.workLastSeconds()
	d.Kill(desk.Code)
	desk.PutBack(snapshot)
	desk.needsRestore, desk.isReverted = true, true
	if !d.connected {
		d.Cut(desk.Code)
	}
	if d.scripted { // as the package does at boot
		desk.Start()
		desk.workFor(d.unnoticed)
		for range d.nights {
			d.passNight()
			desk.workFor(d.unnoticed)
		}
	}
	d.cutOthers()
}

// passNight has the servers off, because a day of running nodes costs minutes of processor time.
func (d *disaster) passNight() {
	d.Revive()
	for _, desk := range d.desks {
		desk.Stop()
	}
	virtual.Sleep(20 * time.Hour)
	for _, desk := range d.desks {
		desk.Start()
		if !desk.Checkup().Has("access.suspended") { // such a node makes no token, and its staff sign in
			desk.RenewTokens()
		}
	}
}

func (d *disaster) damageLedger() {
	desk := d.desks[d.victim]
	desk.Stop()
	segments, _ := filepath.Glob(filepath.Join(desk.Dir, "raft", "*", "*.wal"))
	if len(segments) == 0 {
		d.t.Fatal("the Raft log is elsewhere")
	}
	d.must(os.WriteFile(segments[0], bytes.Repeat([]byte("rusak"), 1000), 0o600))
	desk.needsRestore = true
}

func (d *disaster) loseMajority() {
	for i := range d.members/2 + 1 {
		desk := d.desks[(d.victim+i)%d.members]
		desk.hasFile = true // its backup peers may be among the lost
		desk.lose()
		desk.mayLackLater = true
	}
	d.cutOthers()
}

func (d *disaster) loseAll() {
	for _, desk := range d.desks {
		desk.lose()
		desk.mayLackLater = true
	}
}

func (d *disaster) bringAllBack() {
	for i := range d.desks {
		if desk := d.desks[(d.victim+i)%d.members]; desk.needsRestore {
			desk.restore()
		}
	}
	d.powerOn()
	virtual.Sleep(2 * time.Minute)
	for _, desk := range d.desks {
		d.Revive()
		if !desk.Checkup().Has("keeper.newer") {
			continue
		}
		if desk.struck == 0 {
			d.t.Errorf("%s has lost nothing, and thinks that it is behind", desk.Code)
		}
		desk.restore() // its backup peers were off, and doctor now advises this
	}
}

func (d *disaster) checkSaves() {
	for _, desk := range d.desks {
		if d.nights > 0 || d.unnoticed > time.Hour { // the last tokens may be in a folder that was set aside
			desk.RenewTokens()
		}
		desk.checkSaves()
		canFetchAtOnce := d.members > 2 && !d.othersOff && d.interruptAt == 0
		if !desk.snapshotAt.IsZero() && canFetchAtOnce && desk.reviews != 1 {
			d.t.Errorf("a revert took %d reviews of access", desk.reviews)
		}
	}
}

// checkStaffWork edits a case from before the loss at each balai, and offers it to the next.
func (d *disaster) checkStaffWork() {
	for i, desk := range d.desks {
		if _, err := desk.Case(desk.later); err != nil && !desk.mayLackLater {
			d.t.Errorf("%s has lost work that a backup peer had: %v", desk.Code, err)
		}
		desk.Open("Sesudah Pulih", nil)
		desk.Note(desk.earlier, "progress", "sesudah pemulihan")
		d.WaitFor(desk.Code+" to edit an old case", func() bool {
			was, err := desk.Case(desk.earlier)
			return err == nil && desk.TryEdit(was.Case, domain.Patch{}) == nil
		})
		if d.members == 1 {
			d.Join("GWA")
		}
		next := d.Balai[(i+1)%len(d.Balai)]
		d.WaitFor(desk.Code+" to know "+next.Code, func() bool { return desk.Member(next.Code).Standing == "active" })
		next.WaitStage(desk.Offer(desk.earlier, next.Code, nil).ID, "offered")
	}
}

// phone brings the power back at the second call.
func (d *disaster) phone() {
	d.calls++
	if d.calls > 1 {
		d.powerOn()
	}
}

func (d *disaster) powerOn() {
	if !slices.ContainsFunc(d.desks, func(desk *desk) bool { return desk.isOff }) {
		return
	}
	for _, desk := range d.desks {
		if desk.isOff {
			desk.connect()
			desk.Start()
			desk.isOff = false
		}
	}
	virtual.Sleep(time.Minute)
}

func (d *disaster) must(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}
