package continuity

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/nodetest"
	"serasi/node/nodetest/virtual"
	"serasi/node/nodetest/wait"
	"serasi/testdata/long"
)

var (
	years     = flag.Int("years", 0, "how many times to play thirteen months, each with its own seed; 0: three months")
	firstSeed = flag.Uint64("first-seed", 1, "the seed of the first year")
)

const (
	shortDays      = 90
	thirteenMonths = 396
	peopleCount    = 6
	doseTime       = "08:00"

	nurse = "nurse"
	lead  = "worker"
	head  = "head"
)

// firstMorning is fixed, so that a seed means the same on any day. The dose is then due in both time zones.
var firstMorning = time.Date(2026, 12, 1, 7, 20, 0, 0, time.FixedZone("WIB", 7*3600))

type object = map[string]any

func TestMain(m *testing.M) { wait.Main(m) }

func TestNobodyDropsOutOfCare(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	days := thirteenMonths
	if *years == 0 {
		days = shortDays
	}
	for n := range max(*years, 1) {
		seed := *firstSeed + uint64(n)
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			virtual.TestAt(t, firstMorning, func(t *testing.T) { play(t, seed, days) })
		})
	}
}

func play(t *testing.T, seed uint64, days int) {
	w := newWorld(t, seed)
	for w.day = 1; w.day <= days; w.day++ {
		w.beginDay()
		for _, b := range w.balai {
			w.seeToGrants(b)
		}
		for _, p := range w.people {
			w.moveOn(p)
			w.makeSlip(p)
		}
		w.check()
		for _, p := range w.people {
			w.giveDoses(p)
		}
	}
	w.cluster.Check()
	t.Log(w.counts)
	for _, event := range []string{lapsedInCare, orderTakenBack, hiddenByGrant, pagesCompared} {
		if w.counts[event] == 0 {
			t.Errorf("the run shows little, because this never happened: %s", event)
		}
	}
}

// A world is three balai with their residents, and the test's own record of them.
type world struct {
	*testing.T
	cluster *nodetest.Cluster
	random  *rand.Rand
	offset  atomic.Int64 // of all clocks
	day     int
	balai   []*balai
	people  []*person
	counts  map[string]int // of events
}

type balai struct {
	*nodetest.Balai
	house     care.House
	nurse     casework.UserID
	grantEnds int // the first day on which the nurse has no grant
	lastDose  int // the day on which she last recorded one

	today, yesterday pages
}

type person struct {
	number       int
	name         string
	confidential bool
	cases        map[*balai]casework.CaseID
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
}

func (p *person) path(b *balai, rest string) string { return "/cases/" + string(p.cases[b]) + rest }

func newWorld(t *testing.T, seed uint64) *world {
	w := &world{T: t, random: rand.New(rand.NewPCG(seed, 0)), counts: map[string]int{}}
	w.cluster = nodetest.Start(t, func(cfg *node.Config) {
		cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(w.offset.Load()) }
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
	b := &balai{Balai: running, nurse: running.Hire(nurse, access.Nurse, "read", "write")}
	beds := make([]care.Bed, peopleCount)
	for i := range beds {
		beds[i].Name = strconv.Itoa(i + 1)
	}
	b.Must(head, http.MethodPost, "/houses", object{"name": "Melati", "beds": beds}, &b.house)
	staff := access.NewAssignments{Staff: []access.Assignee{{User: b.nurse, As: access.Nurse}}}
	b.Must(head, http.MethodPost, "/workplaces/"+string(b.house.ID)+"/staff", staff, nil)
	w.grantToHead(b)
	w.grantToNurse(b)
	return b
}

func (w *world) register(number int, b *balai) *person {
	names := [peopleCount]string{"Sumiati Lestari", "Nurhaliza Daeng", "Wartini Prawiro", "Ketut Ayu", "Yohana Wenda", "Rosmala Harahap"}
	p := &person{number: number, name: names[number], confidential: number%2 == 1, responsible: b, sleepsAt: b, isRecorded: true}
	intake := object{}
	if p.confidential {
		intake["secrecy"] = []string{group}
	}
	p.cases = map[*balai]casework.CaseID{b: b.Open(p.name, intake).ID}
	p.decided, p.built = map[item]bool{}, map[item]bool{}
	w.giveBed(p)
	b.Must(lead, http.MethodPut, p.path(b, "/allergies"), nodetest.At{Body: object{"to": "udang"}}, nil)
	w.prescribe(p, b)
	return p
}

func morningOf(day int) time.Time   { return firstMorning.AddDate(0, 0, day) }
func (w *world) date() casework.Day { return casework.DayOf(morningOf(w.day)) }

// beginDay skips the night, and renews what the test itself needs.
func (w *world) beginDay() {
	w.offset.Store(int64(time.Until(morningOf(w.day))))
	w.settle()
	for _, b := range w.balai {
		if w.day%7 == 0 { // or the nodes would take the skipped nights for an outage
			w.cluster.WaitFor("the ledger's time", func() bool { return b.LedgerTime().Ledger.After(morningOf(w.day - 7)) })
		}
		if w.day%60 == 0 {
			b.RenewTokens()
			b.SignInAgain(nurse, "read", "write")
			w.grantToHead(b)
		}
		if w.day == 200 { // before the node does it by itself, and stops in the middle of a step
			b.Must("admin", http.MethodPost, "/membership/keys", object{"use": "tls"}, nil)
			w.cluster.WaitFor(b.Code+" to stop for its new key", b.Gone)
			b.Start()
			b.WaitLevel()
		}
	}
}

// settle gives the nodes the few seconds of virtual time in which an entry reaches the other balai.
func (w *world) settle() { virtual.Sleep(4 * time.Second) }

func (w *world) chance(percent int) bool { return w.random.IntN(100) < percent }

// inDays draws one of these delays, and returns its day.
func (w *world) inDays(delays ...int) int { return w.day + delays[w.random.IntN(len(delays))] }

func (w *world) record(p *person, b *balai, event string) {
	w.counts[event]++
	p.history = append(p.history, fmt.Sprintf("day %d, %s: %s", w.day, b.Code, event))
}
