package journeys

import (
	"errors"
	"flag"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/api/staffapi"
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
	length   = flag.Int("length", 3, "play every order of up to this many events")
	oneOrder = flag.String("order", "", "play only this order, such as 'departs cancel agree'")
)

func TestMain(m *testing.M) { wait.Main(m) }

const (
	nurse = "nurse"
	lead  = "worker"
	head  = "head"

	day = 24 * time.Hour

	// mostPeople keeps the lists of one federation short.
	mostPeople = 120
)

// firstMorning is fixed. The dose of 08:00 is then due in the time zones of both balai.
var firstMorning = time.Date(2026, 12, 1, 7, 20, 0, 0, time.FixedZone("WIB", 7*3600))

type object = map[string]any

// A run is one federation in which each order has its own person.
type run struct {
	name   string
	orders []order
	isHeld bool
	finish func(*world) // what happens after the last event; may be nil
}

func runs() []run {
	inTouch, held := model{}, model{isHeld: true}
	if *oneOrder != "" {
		o := []order{parseOrder(*oneOrder)}
		return []run{{name: "in touch", orders: possible(inTouch, o)}, {name: "held back", orders: possible(held, o), isHeld: true}}
	}
	some := possible(inTouch, mingled(trueJourneys[1], endings[0])[:6], secondJourneys[:7])
	if *length > 3 {
		some = possible(inTouch, journeysWithEndings(), secondJourneys[:9])
	}
	chosen := slices.Concat(journeysWithEndings(), secondJourneys)
	return []run{
		{name: "in touch", orders: possible(inTouch, everyOrder(inTouch, nil, *length), chosen, withAbsences, mistakenDeaths)},
		{name: "held back", orders: possible(held, everyOrder(held, nil, *length), journeysWithEndings(), secondJourneys), isHeld: true},
		{name: "sender restored", orders: some, finish: (*world).restoreSender},
		{name: "destination restored", orders: some, finish: (*world).restoreDestination},
		{name: "officers decide", orders: possible(inTouch, beforeOfficers), finish: (*world).giveCasesToDestination},
	}
}

func TestOnlyARecordedMoveChangesWhereAPersonIs(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	for _, r := range runs() {
		for orders := range slices.Chunk(r.orders, mostPeople) {
			t.Run(r.name, func(t *testing.T) {
				virtual.TestAt(t, firstMorning, func(t *testing.T) { newWorld(t, r, orders).play() })
			})
		}
	}
}

// A world is a sender and a destination with their residents. A third balai leads the ledger, which therefore works
// whatever happens between the two.
type world struct {
	*testing.T
	run
	cluster             *nodetest.Cluster
	sender, destination *balai
	people              []*person
	offset              atomic.Int64 // of all clocks
	today               int
	events              int             // how many the longest order has had
	compared            map[string]bool // the histories whose pages were compared
}

type balai struct {
	*nodetest.Balai
	house  care.Dormitory
	backup nodetest.Saved
}

type person struct {
	model
	number   int
	order    order
	done     order
	transfer domain.HandoffID
	cases    map[*balai]domain.CaseID
	hasBed   bool // at the destination
	isWrong  bool // a breach was reported, which later checks would only repeat
}

func (p *person) path(b *balai, rest string) string { return "/cases/" + string(p.cases[b]) + rest }

func newWorld(t *testing.T, r run, orders []order) *world {
	w := &world{T: t, run: r, compared: map[string]bool{}}
	w.cluster = nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(w.offset.Load()) }
		cfg.NoCarry = true
	}, "MGL", "TMG", "GWA")
	w.sender, w.destination = setUp(w.cluster.Of("TMG"), len(orders)), setUp(w.cluster.Of("GWA"), len(orders))
	for number, o := range orders {
		p := &person{model: model{isHeld: r.isHeld}, number: number, order: o}
		w.people = append(w.people, p)
		w.register(p)
		w.offer(p)
	}
	for _, p := range w.people {
		w.accept(p)
	}
	for _, p := range w.people {
		w.awaitFile(p)
	}
	return w
}

func setUp(running *nodetest.Balai, people int) *balai {
	b := &balai{Balai: running}
	beds := make([]care.Bed, 2*people) // each has a spare one
	for i := range beds {
		beds[i].Name = strconv.Itoa(i + 1)
	}
	b.Must(head, http.MethodPost, "/houses", object{"name": "Melati", "beds": beds}, &b.house)
	staff := []access.Assignee{{User: b.Hire(nurse, staffing.Nurse, "read", "write"), As: staffing.Nurse}}
	b.Must(head, http.MethodPost, "/workplaces/"+string(b.house.ID)+"/staff", access.NewAssignments{Staff: staff}, nil)
	return b
}

func nameOf(n int) string {
	first := []string{"Sumiati", "Nurhaliza", "Wartini", "Ketut", "Yohana", "Rosmala", "Fatimah", "Endang", "Maria", "Halimah", "Dewi"}
	last := []string{"Lestari", "Daeng", "Prawiro", "Ayu", "Wenda", "Harahap", "Siregar", "Kusuma", "Tanjung", "Mandagi", "Bulan", "Nasution"}
	return first[n%len(first)] + " " + last[n%len(last)]
}

func (w *world) register(p *person) {
	b := w.sender
	p.cases = map[*balai]domain.CaseID{b: b.Open(nameOf(p.number), nil).ID}
	w.giveBed(p, b)
	insulin := object{"name": "Insulin", "dose": "10 unit", "prescriber": "dr. Laksmi", "times": []string{"08:00"}}
	b.Must(lead, http.MethodPost, p.path(b, "/medicines"), insulin, nil)
}

func (w *world) giveBed(p *person, b *balai) {
	b.Must(lead, http.MethodPost, p.path(b, "/stays"), care.Admission{Bed: b.house.Beds[p.number].ID, From: w.date()}, nil)
}

func (w *world) date() domain.Day { return domain.DayOf(firstMorning).Plus(w.today) }

// eventDays are the days of an order's events, after the acceptance on day 0. The ledger counts the term for the handover anew
// from the first departure. The early events lie further and further apart, so that one term outlasts the wait for that
// departure, and still ends before the next event.
var eventDays = []int{0, 1, 3, 7, 15, 16, 17, 18, 19, 20}

// termOf ends in the night before the order's lapse. Without one, it outlasts the order.
func termOf(o order) time.Duration {
	lapses := slices.Index(o, lapse)
	if lapses < 0 {
		return 25 * day
	}
	begins := 0
	if first := slices.Index(o[:lapses], departs); first >= 0 && !slices.Contains(o[:first], isBack) {
		begins = eventDays[first+1]
	}
	return time.Duration(eventDays[lapses+1]-begins)*day - day/2
}

func (w *world) offer(p *person) {
	term := termOf(p.order[len(p.done):])
	terms := object{"residential": true, "arriveIn": int(term.Seconds())}
	p.transfer = w.sender.Offer(p.cases[w.sender], w.destination.Code, terms).ID
}

func (w *world) accept(p *person) {
	w.destination.WaitStage(p.transfer, "offered")
	w.destination.Act(p.transfer, "accept", object{"worker": w.destination.Worker()})
}

func (w *world) awaitFile(p *person) {
	w.destination.WaitPacket(p.transfer)
	w.sender.WaitStage(p.transfer, "accepted")
	p.cases[w.destination] = w.destination.Handoff(p.transfer).Case
}

func (w *world) play() {
	w.Log(len(w.people), "orders")
	w.settle()
	if w.isHeld {
		w.cluster.CutOneWay(w.sender.Code, w.destination.Code)
		w.cluster.CutOneWay(w.destination.Code, w.sender.Code)
	}
	for w.playDay() {
		w.check()
		if w.finish != nil && w.events == eventsInBackup {
			w.sender.backup, w.destination.backup = w.sender.Backup(), w.destination.Backup()
		}
	}
	if w.isHeld {
		w.deliverMessages()
		w.check()
	}
	if w.finish != nil {
		w.finish(w)
		return
	}
	w.letMonthsPass()
	w.check()
	w.cluster.Check()
}

// letMonthsPass lets the open transfers lapse, and the ledger forget the words of all, which it does after 90 days.
func (w *world) letMonthsPass() {
	for range 2 {
		w.goToDay(w.today + 50)
		for _, b := range w.cluster.Balai {
			b.RenewTokens()
		}
		w.sender.SignInAgain(nurse, "read", "write")
		w.destination.SignInAgain(nurse, "read", "write")
		morning := firstMorning.AddDate(0, 0, w.today)
		w.awaitStatus("a ledger of today", func(s staffapi.Status) bool { return !s.Ledger.Time.Before(morning) })
		w.settle()
	}
	for _, p := range w.people {
		if p.isOpen() {
			p.model = p.after(lapse)
		}
	}
}

// playDay gives each person their next event, and reports whether anybody had one.
func (w *world) playDay() bool {
	playing := slices.DeleteFunc(slices.Clone(w.people), func(p *person) bool { return p.isWrong || len(p.done) == len(p.order) })
	if len(playing) == 0 {
		return false
	}
	w.events++
	w.goToDay(eventDays[w.events])
	for _, p := range playing {
		e := p.order[len(p.done)]
		p.done = append(p.done, e)
		if err := w.record(p, e); err != nil {
			w.breach(p, "it is refused: %v", err)
		}
		p.model = p.after(e)
	}
	for _, p := range playing {
		w.awaitLedger(p)
	}
	w.awaitEmptyOutboxes()
	w.settle()
	return true
}

// awaitEmptyOutboxes keeps each step on its day. After the clocks were moved, the leader takes no command until it
// has asked another voter for the time. A departure that it took on the next day would begin its term too late.
func (w *world) awaitEmptyOutboxes() {
	w.awaitStatus("an empty outbox", func(s staffapi.Status) bool { return s.Outbox.Pending == 0 })
}

func (w *world) awaitStatus(what string, yes func(staffapi.Status) bool) {
	for _, b := range []*balai{w.sender, w.destination} {
		w.cluster.WaitFor(what+" at "+b.Code, func() bool {
			status, err := b.Status()
			return err == nil && yes(status)
		})
	}
}

func (w *world) goToDay(n int) {
	w.today = n
	w.offset.Store(int64(time.Until(firstMorning.AddDate(0, 0, n))))
	w.settle()
}

// settle gives the nodes the few seconds of virtual time in which a message reaches the other balai.
func (w *world) settle() { virtual.Sleep(8 * time.Second) }

func (w *world) record(p *person, e event) error {
	from, to := w.sender, w.destination
	switch e {
	case departs:
		return from.TryAct(p.transfer, "depart", nil)
	case isBack:
		return w.sayBack(p)
	case arrives:
		return w.withBed(p, to.note(lead, p.transfer, object{"kind": "arrived", "text": "lelah"}))
	case leaves:
		p.hasBed = false
		return to.note(lead, p.transfer, object{"kind": "returned"})
	case cancel:
		return from.TryAct(p.transfer, "cancel", object{"reason": "lainnya", "text": "rencana berubah"})
	case agree:
		return to.TryAct(p.transfer, "confirm-cancel", nil)
	case handover:
		return w.withBed(p, to.TryAct(p.transfer, "receive", object{"form": nodetest.Record}))
	case dies:
		if p.destination == arrives {
			return to.Do(lead, http.MethodPost, p.path(to, "/death"), object{"day": w.date()}, nil)
		}
		return from.Do(lead, http.MethodPost, p.path(from, "/death"), object{"day": w.date()}, nil)
	case lives:
		b := from
		if p.destination == arrives {
			b = to
		}
		return b.Do(lead, http.MethodPost, p.path(b, "/death/take-back"), object{"why": "keliru orang"}, nil)
	case hospital, onLeave, returns, movesBed, endsStay, newBed:
		return w.recordInStay(p, e)
	case again:
		w.offer(p)
		w.accept(p)
		w.awaitFile(p)
	default: // the deadline has passed in the night
	}
	return nil
}

func (b *balai) note(login string, id domain.HandoffID, note object) error {
	return b.Do(login, http.MethodPost, "/handoffs/"+string(id)+"/notes", note, nil)
}

// sayBack is the nurse's, who knows of the transfer only what her list of medicines says.
func (w *world) sayBack(p *person) error {
	var chart struct {
		Journey struct{ Handoff domain.HandoffID }
	}
	if err := w.sender.Do(nurse, http.MethodGet, p.path(w.sender, "/medicines"), nil, &chart); err != nil {
		return err
	}
	if chart.Journey.Handoff == "" {
		return errors.New("the list of medicines names no transfer")
	}
	return w.sender.note(nurse, chart.Journey.Handoff, object{"kind": "returned"})
}

func (w *world) withBed(p *person, arrivalErr error) error {
	if arrivalErr == nil && !p.hasBed {
		w.giveBed(p, w.destination)
		p.hasBed = true
	}
	return arrivalErr
}

var stagesAfter = map[event]string{cancel: "cancelling", agree: "cancelled", lapse: "lapsed", handover: "received"}

func (w *world) awaitLedger(p *person) {
	if stage := stagesAfter[p.done[len(p.done)-1]]; stage != "" && !p.isWrong {
		w.sender.WaitStage(p.transfer, stage)
		w.destination.WaitStage(p.transfer, stage)
	}
}

// deliverMessages lets the two balai hear each other again.
func (w *world) deliverMessages() {
	w.cluster.Heal(w.sender.Code)
	w.goToDay(w.today + 1)
	w.awaitNotes()
	for _, p := range w.people {
		p.isHeld = false
		p.model = p.upToDate()
	}
}
