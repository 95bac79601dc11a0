package continuity

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var (
	years     = flag.Uint("years", 0, "how many times to play thirteen months, each with its own seed; 0: two short samples")
	firstSeed = flag.Uint64("first-seed", 1, "the seed of the first year")
	days      = flag.Int("days", 396, "the length of such a year")
)

const (
	peopleCount = 6
	doseTime    = "08:00"

	nurse = "nurse"
	lead  = "worker"
	head  = "head"
	dpo   = "dpo"
)

// firstMorning is fixed, so that a seed means the same on any day. The dose is then due in both time zones.
var firstMorning = time.Date(2026, 12, 1, 7, 20, 0, 0, time.FixedZone("WIB", 7*3600))

type object = map[string]any

func TestMain(m *testing.M) { wait.Main(m) }

// A run is one federation, from its founding to the last day.
type run struct {
	seed      uint64
	days      int
	hasFaults bool
	meets     []string // events without which it shows little
	endsEarly bool     // once it has met them all
}

var (
	everyday = []string{
		lapsedInCare, cancelledInCare, orderTakenBack, hiddenByGrant, pagesCompared,
		goesToHospital, goesOnLeave, movesWhileAway, carePagesRead, listsRead,
	}

	ofFaults = []string{
		checked(dies, afterArrival), checked(mistakenDead, onTheRoad), checked(mistakenDead, lapsedThere), deathUndone,
		checked(asksErasure, onTheRoad), erasedEverywhere,
		checked(powerCut, onTheRoad), checked(networkCut, afterArrival), checked(noMajority, afterArrival),
		checked(lostDisk, onTheRoad), checked(lostDisk, lapsedThere), lostCare,
	}

	samples = map[string]run{
		"slips":  {seed: 1, days: 90, meets: everyday},
		"faults": {seed: 1, days: 120, hasFaults: true, meets: ofFaults, endsEarly: true},
	}
)

func TestNobodyDropsOutOfCare(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	runs := samples
	if *years > 0 {
		runs = map[string]run{}
	}
	for n := range uint64(*years) {
		meets := slices.Concat(everyday, ofFaults)
		runs[strconv.FormatUint(*firstSeed+n, 10)] = run{seed: *firstSeed + n, days: *days, hasFaults: true, meets: meets}
	}
	for _, name := range slices.Sorted(maps.Keys(runs)) {
		t.Run(name, func(t *testing.T) {
			virtual.TestAt(t, firstMorning, func(t *testing.T) { play(t, runs[name]) })
		})
	}
}

func play(t *testing.T, r run) {
	w := newWorld(t, r)
	defer w.report()
	for w.day = 1; !w.isOver() || w.outage != nil; w.day++ {
		w.playDay()
	}
	w.cluster.Check()
	for _, event := range w.unmet() {
		t.Errorf("the run shows little, because this never happened: %s", event)
	}
}

// report adds everybody's last steps if the run has stopped early, because a wait that gives up names nobody.
func (w *world) report() {
	w.Log(w.day-1, "days:", w.counts)
	if w.isOver() {
		return
	}
	for _, p := range w.people {
		w.Logf("%s\n%s", p.name, p.lastSteps())
	}
}

func (w *world) unmet() []string {
	return slices.DeleteFunc(slices.Clone(w.meets), func(event string) bool { return w.counts[event] > 0 })
}

func (w *world) isOver() bool { return w.day > w.days || w.endsEarly && len(w.unmet()) == 0 }

func (w *world) playDay() {
	w.beginDay()
	for _, b := range w.balai {
		w.seeToGrants(b)
	}
	for _, p := range w.gone {
		w.followErasure(p)
	}
	if w.hasFaults && !w.isOver() {
		w.drawFault()
	}
	for _, p := range w.people {
		w.moveOn(p)
		w.makeSlip(p)
		w.followAbsence(p)
	}
	w.check()
	for _, p := range w.people {
		w.giveDoses(p)
	}
	if w.outage != nil && w.outage.ends == w.day {
		w.offset.Add(int64(6 * time.Hour))
		w.endOutageIfDue()
	}
}

// A world is three balai with their residents, and the test's own record of them.
type world struct {
	*testing.T
	run
	cluster  *nodetest.Cluster
	random   *rand.Rand
	absences *rand.Rand   // apart from random, so that a change to them leaves the transfers of a seed alone
	offset   atomic.Int64 // of all clocks
	day      int
	balai    []*balai
	people   []*person
	gone     []*person       // whose cases have ended
	counts   map[string]int  // of events
	reported map[string]bool // breaches
	renewed  int             // the last day of renew

	outage     *outage
	lastOutage int // the day on which it ended
}

type balai struct {
	*nodetest.Balai
	house     care.Dormitory
	nurse     domain.UserID
	grantEnds int            // the first day on which the nurse has no grant
	lastDose  int            // the day on which she last recorded one
	sheet     nodetest.Saved // has the recovery key
	isOff     bool

	today, yesterday pages
}

type person struct {
	number       int
	name         string
	confidential bool
	cases        map[*balai]domain.CaseID
	responsible  *balai
	sleepsAt     *balai // nil on the road
	isRecorded   bool   // staff there have recorded that she has come
	transfer     *transfer
	prescriber   *balai // which began her present order

	shown   map[item]bool // when she was last on a nurse's pages
	shownAt *balai
	decided map[item]bool // what staff removed since, at the balai that had her
	built   map[item]bool // what that balai wrote on an entry that the other has taken back since
	history []string
	isLost  bool // a breach was reported, after which staff could not go on with her

	stoppedFromAfar map[item]*balai // who stopped an order while she was at the other balai, until it leaves her pages

	isAbsentFrom map[*balai]bool // in hospital or on leave, by the records of that balai
	stepsRead    int             // how much of history had happened when her pages were last read

	lastTransfer *transfer // which stays in the lists after its end
	lastRound    round
	death        *death
	wantsErasure bool
	isErasedAt   map[*balai]bool
	awaited      map[item]bool // what an outage keeps from the destination
	copied       map[item]bool // what was shown when the backup peers last had everything
	uncopied     map[item]bool // what a restore may have lost since, and whether staff were warned
	unchecked    []string      // events to count once her pages have been checked
}

// isInCare reports whether she sleeps at a balai that has recorded that.
func (p *person) isInCare() bool { return p.sleepsAt != nil && p.isRecorded }

func (p *person) path(b *balai, rest string) string { return "/cases/" + string(p.cases[b]) + rest }

func newWorld(t *testing.T, r run) *world {
	w := &world{T: t, random: rand.New(rand.NewPCG(r.seed, 0)), counts: map[string]int{}, run: r}
	w.reported, w.absences = map[string]bool{}, rand.New(rand.NewPCG(r.seed, 1))
	w.cluster = nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(w.offset.Load()) }
		if r.hasFaults {
			nodetest.WithBackupPeers(cfg)
		}
	}, "TMG", "GWA", "MGL")
	for _, running := range w.cluster.Balai {
		w.balai = append(w.balai, w.setUp(running))
	}
	for n := range peopleCount {
		w.people = append(w.people, w.register(n, w.balai[n%len(w.balai)]))
	}
	return w
}

func (w *world) setUp(running *nodetest.Balai) *balai {
	b := &balai{Balai: running, nurse: running.Hire(nurse, staffing.Nurse, "read", "write")}
	beds := make([]care.Bed, 2*peopleCount)
	for i := range beds {
		beds[i].Room, beds[i].Name = strconv.Itoa(i/peopleCount+1), strconv.Itoa(i%peopleCount+1)
	}
	b.Must(head, http.MethodPost, "/houses", object{"name": "Melati", "beds": beds}, &b.house)
	staff := access.NewAssignments{Staff: []access.Assignee{{User: b.nurse, As: staffing.Nurse}}}
	b.Must(head, http.MethodPost, "/workplaces/"+string(b.house.ID)+"/staff", staff, nil)
	w.grantToHead(b)
	w.grantToNurse(b)
	if w.hasFaults {
		b.sheet = b.Backup()
	}
	return b
}

func (w *world) register(number int, b *balai) *person {
	name := nameOf(len(w.people) + len(w.gone))
	p := &person{number: number, name: name, confidential: number%2 == 1, responsible: b, sleepsAt: b, isRecorded: true}
	intake := object{}
	if p.confidential {
		intake["secrecy"] = []string{group}
	}
	p.cases = map[*balai]domain.CaseID{b: b.Open(p.name, intake).ID}
	p.decided, p.built, p.awaited, p.uncopied = map[item]bool{}, map[item]bool{}, map[item]bool{}, map[item]bool{}
	p.stoppedFromAfar = map[item]*balai{}
	p.isErasedAt, p.isAbsentFrom = map[*balai]bool{}, map[*balai]bool{}
	w.giveBed(p)
	b.Must(lead, http.MethodPut, p.path(b, "/allergies"), nodetest.At{Body: object{"to": "udang"}}, nil)
	w.prescribe(p, b)
	return p
}

// nameOf gives the first 132 people different names.
func nameOf(n int) string {
	first := []string{"Sumiati", "Nurhaliza", "Wartini", "Ketut", "Yohana", "Rosmala", "Fatimah", "Endang", "Maria", "Halimah", "Dewi"}
	last := []string{"Lestari", "Daeng", "Prawiro", "Ayu", "Wenda", "Harahap", "Siregar", "Kusuma", "Tanjung", "Mandagi", "Bulan", "Nasution"}
	return first[n%len(first)] + " " + last[n%len(last)]
}

// replace gives the bed of somebody whose case has ended to a newcomer.
func (w *world) replace(p *person) {
	p.transfer, p.sleepsAt = nil, nil
	w.people[p.number] = w.register(p.number, p.responsible)
	w.gone = append(w.gone, p)
}

func morningOf(day int) time.Time { return firstMorning.AddDate(0, 0, day) }
func (w *world) date() domain.Day { return domain.DayOf(morningOf(w.day)) }

// beginDay skips the night.
func (w *world) beginDay() {
	w.offset.Store(int64(time.Until(morningOf(w.day))))
	w.settle()
	w.endOutageIfDue()
	if w.outage == nil {
		w.renew()
	}
}

// renew sees to what the test itself needs, also if that fell due during an outage.
func (w *world) renew() {
	hasBegun := func(period int) bool { return w.day/period > w.renewed/period }
	for _, b := range w.balai {
		if hasBegun(7) { // or the nodes would take the skipped nights for an outage
			w.cluster.WaitFor("the ledger's time", func() bool { return b.LedgerTime().Ledger.After(morningOf(w.day - 7)) })
		}
		if hasBegun(60) {
			b.RenewTokens()
			b.SignInAgain(nurse, "read", "write")
			w.grantToHead(b)
		}
		if hasBegun(200) { // before the node does it by itself, and stops in the middle of a step
			b.Must("admin", http.MethodPost, "/membership/keys", object{"use": "tls"}, nil)
			w.cluster.WaitFor(b.Code+" to stop for its new key", b.Gone)
			b.Start()
			b.WaitLevel()
		}
	}
	w.renewed = w.day
}

// running are the balai whose staff can open their pages.
func (w *world) running() []*balai {
	return slices.DeleteFunc(slices.Clone(w.balai), func(b *balai) bool { return b.isOff })
}

func (w *world) otherThan(b *balai) *balai {
	others := slices.DeleteFunc(slices.Clone(w.balai), func(other *balai) bool { return other == b })
	return others[w.random.IntN(len(others))]
}

func at(version uint64, body any) nodetest.At { return nodetest.At{Version: version, Body: body} }

// settle gives the nodes the few seconds of virtual time in which an entry reaches the other balai.
func (w *world) settle() { virtual.Sleep(4 * time.Second) }

func (w *world) chance(percent int) bool { return w.random.IntN(100) < percent }

// inDays draws one of these delays, and returns its day.
func (w *world) inDays(delays ...int) int { return w.day + delays[w.random.IntN(len(delays))] }

func (w *world) record(p *person, b *balai, event string) {
	w.counts[event]++
	p.note(w.day, b, event)
}

func (p *person) lastSteps() string { return strings.Join(p.history[max(0, len(p.history)-12):], "\n") }

func (p *person) note(day int, b *balai, event string) {
	p.history = append(p.history, fmt.Sprintf("day %d, %s: %s", day, b.Code, event))
}
