package features_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart/chartcheck"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

// The two ends of a transfer.
const (
	atSender = iota
	atDestination
)

// A traveller is one person, and the test's own record of what was done for them.
type traveller struct {
	player // its resident is the end that acts
	c      *country
	random *rand.Rand
	number int
	ends   [2]resident
	seen   [2]observation // the latest of each end

	entries []entry
	story   []string
	handoff domain.HandoffID
	consent string

	departed, arrived time.Time
	back              time.Time // when the sender said so
	hasLeftAgain      bool
	isAccepted        bool
	isSigned          bool // the handover
	isCancelled       bool
	isSentBack        bool // the destination has confirmed the cancellation
	isWithdrawn       bool // the consent
	isDepartureKnown  bool // for certain, at the destination
	hasBed            bool
	wasSharing        bool // before this round
	hasFailed         bool
}

// An entry is an event, with who wrote it and exactly when.
type entry struct {
	chartcheck.Event
	end     int
	written time.Time
	died    domain.Day
}

func (c *country) newTraveller(number int, from, to resident, random *rand.Rand) *traveller {
	from.id, to.id = from.Open(fmt.Sprintf("Musafir %c Contoh", 'A'+number), nil).ID, ""
	p := &traveller{c: c, random: random, number: number, ends: [2]resident{from, to}}
	p.history = chartcheck.History{Begin: c.now, Offset: zoneOffset[from.Code]}
	sharing := client.ConsentInput{Scope: "sharing", Recipient: to.Code, Purpose: "rujukan", How: "written", GivenBy: "person"}
	var consent client.Consent
	from.post("/consents", sharing, &consent)
	p.consent = consent.ID
	if !p.oneIn(4) {
		from.setAllergies(object{})
	}
	p.prescribe(atSender)
	p.prescribe(atSender)
	p.observe(atSender)
	return p
}

func (p *traveller) oneIn(n int) bool  { return p.random.IntN(n) == 0 }
func (p *traveller) isOn(end int) bool { return !slices.Contains(p.c.off, p.ends[end].Code) }
func (p *traveller) hasLeft() bool     { return !p.departed.IsZero() || !p.arrived.IsZero() }
func (p *traveller) isSharing() bool   { return p.seen[atDestination].hasFile }

// isBack reports whether the transfer is cancelled, and the person is at the sender. The cancellation alone moves nobody.
func (p *traveller) isBack() bool {
	isAway := p.hasLeft() && p.back.IsZero()
	return p.seen[atSender].handoff.Stage == "cancelled" && !isAway
}

func (p *traveller) isUnderWay() bool {
	hasEndedInDeath := p.has(chartcheck.Death) && p.seen[atSender].handoff.Stage == "cancelled"
	hasEnded := p.isBack() || hasEndedInDeath || p.seen[atDestination].handoff.Stage == "received"
	return !p.hasFailed && !hasEnded
}

// isAt reports where the person is. On the road that is neither end.
func (p *traveller) isAt(end int) bool {
	if end == atSender {
		return !p.hasLeft() || p.isBack()
	}
	return !p.arrived.IsZero() && !p.hasLeftAgain
}

func (p *traveller) has(kind chartcheck.Kind) bool {
	return slices.ContainsFunc(p.entries, func(e entry) bool { return e.Kind == kind })
}

func (p *traveller) tell(end int, what string) {
	p.c.tally[strings.Fields(what)[0]]++
	p.story = append(p.story, fmt.Sprintf("%s UTC, %s, off %v: %s", time.Now().UTC().Format("15:04:05"), p.ends[end].Code, p.c.off, what))
}

// A move does something at one end, and reports whether that was possible.
type move func(p *traveller, end int) bool

var (
	transferMoves = []move{
		(*traveller).offer, (*traveller).accept, (*traveller).depart, (*traveller).arrive, (*traveller).receive, (*traveller).confirmCancel,
		(*traveller).leaveAgain, (*traveller).comeBack,
	}
	careMoves = []move{
		(*traveller).prescribe, (*traveller).stop, (*traveller).allergy, (*traveller).give, (*traveller).give, (*traveller).give,
		(*traveller).note, (*traveller).incident, (*traveller).admit, (*traveller).compare, (*traveller).compare, (*traveller).compare,
		(*traveller).cancel, (*traveller).die, (*traveller).withdraw,
	}
)

func (p *traveller) anyStep() {
	if p.oneIn(3) && p.take(transferMoves) || p.handoff == "" && p.take(transferMoves) {
		return
	}
	p.take(careMoves)
}

func (p *traveller) closingStep() {
	// No file leaves after a death, so a destination that has none yet can never sign the handover.
	hasNoWayOn := p.has(chartcheck.Death) && !p.isSharing()
	if !hasNoWayOn || p.isCancelled {
		p.take(transferMoves)
		return
	}
	p.resident = p.ends[atSender]
	p.isCancelled = p.act(atSender, "cancel", client.Said{Reason: "lainnya", Text: "meninggal dunia"})
}

// take makes one of the possible moves. It looks at the destination at once, while a change may still be on its way.
func (p *traveller) take(moves []move) bool {
	for _, i := range p.random.Perm(2 * len(moves)) {
		end := i % 2
		p.resident = p.ends[end]
		if !p.isOn(end) || !moves[i/2](p, end) {
			continue
		}
		if end == atSender && p.isSharing() && p.isOn(atDestination) {
			p.checkCopy(p.observe(atDestination))
		}
		return true
	}
	return false
}

// act takes a step of the transfer, unless the one before still waits for the ledger.
func (p *traveller) act(end int, act string, in any) bool {
	err := p.TryAct(p.handoff, act, in)
	if err != nil && !strings.Contains(err.Error(), "wait for its answer") {
		p.fail("%s is refused: %v", act, err)
	}
	if err == nil {
		p.tell(end, act)
	}
	return err == nil
}

func (p *traveller) stageIs(end int, stages ...string) bool {
	return p.handoff != "" && slices.Contains(stages, p.Handoff(p.handoff).Stage) && p.isOn(end)
}

func (p *traveller) offer(end int) bool {
	if end != atSender || p.handoff != "" {
		return false
	}
	p.handoff = p.Offer(p.id, p.ends[atDestination].Code, object{"residential": true, "basis": "consent", "basisWhy": ""}).ID
	p.tell(end, "offer")
	return true
}

func (p *traveller) accept(end int) bool {
	if end != atDestination || p.isAccepted || !p.stageIs(end, "offered") {
		return false
	}
	p.isAccepted = p.act(end, "accept", object{"worker": p.Worker()})
	return p.isAccepted
}

func (p *traveller) depart(end int) bool {
	if end != atSender || p.hasLeft() || p.isCancelled || !p.stageIs(end, "accepted") || !p.act(end, "depart", nil) {
		return false
	}
	p.departed = time.Now()
	return true
}

// mayArrive lets a few come whose departure nobody has recorded.
func (p *traveller) mayArrive(end int) bool {
	return end == atDestination && p.isSharing() && !p.isCancelled && (p.hasLeft() || p.oneIn(6))
}

func (p *traveller) arrive(end int) bool {
	if !p.arrived.IsZero() || !p.mayArrive(end) {
		return false
	}
	note := referral.NewHandoffNote{Kind: referral.NoteArrived, Text: "lelah"}
	p.Must("worker", http.MethodPost, "/handoffs/"+string(p.handoff)+"/notes", note, nil)
	p.arrived = time.Now()
	p.tell(end, "arrive")
	return true
}

func (p *traveller) receive(end int) bool {
	if p.isSigned || !p.mayArrive(end) || !p.act(end, "receive", object{"form": nodetest.Record}) {
		return false
	}
	p.isSigned = true
	if p.arrived.IsZero() {
		p.arrived = time.Now()
	}
	return true
}

func (p *traveller) cancel(end int) bool {
	if end != atSender || p.isCancelled || p.isSigned || p.has(chartcheck.Death) || !p.oneIn(8) || !p.stageIs(end, "accepted", "departed") {
		return false
	}
	p.isCancelled = p.act(end, "cancel", client.Said{Reason: "gagal berangkat"})
	return p.isCancelled
}

func (p *traveller) confirmCancel(end int) bool {
	if end != atDestination || !p.isCancelled || p.isSentBack || !p.stageIs(end, "cancelling") {
		return false
	}
	p.isSentBack = p.act(end, "confirm-cancel", nil)
	return p.isSentBack
}

func (p *traveller) leaveAgain(end int) bool {
	livesThere := end == atDestination && p.isAt(end)
	if !livesThere || !p.stageIs(end, "cancelled") {
		return false
	}
	p.noteReturn(end, "leave again")
	p.hasLeftAgain = true
	return true
}

func (p *traveller) comeBack(end int) bool {
	isOnTheRoad := !p.isAt(atSender) && !p.isAt(atDestination)
	hasEnded := end == atSender && p.seen[end].handoff.Stage == "cancelled"
	canComeBack := isOnTheRoad && !p.has(chartcheck.Death)
	if !canComeBack || !hasEnded {
		return false
	}
	p.noteReturn(end, "come back")
	p.back = time.Now()
	return true
}

func (p *traveller) noteReturn(end int, what string) {
	p.Must("worker", http.MethodPost, "/handoffs/"+string(p.handoff)+"/notes", referral.NewHandoffNote{Kind: referral.NoteReturned}, nil)
	p.tell(end, what)
}

func (p *traveller) withdraw(end int) bool {
	if end != atSender || p.departed.IsZero() || !p.isSharing() || p.isWithdrawn || p.isCancelled || !p.mayWrite(end) || p.oneIn(2) {
		return false
	}
	p.post("/consents/"+p.consent+"/withdraw", nil, nil)
	p.isWithdrawn = true
	p.tell(end, "withdraw the consent")
	return true
}

// mayWrite includes a sender whom a doctor or the escort phones after the departure.
func (p *traveller) mayWrite(end int) bool {
	isAlive := !p.has(chartcheck.Death)
	return isAlive && (p.isAt(end) || end == atSender && p.stageIs(end, "accepted", "departed", "cancelling"))
}

func (p *traveller) mayCare(end int) bool { return p.isAt(end) && !p.has(chartcheck.Death) }

// record notes an event that was just written, or that is about to be sent.
func (p *traveller) record(end int, e chartcheck.Event) chartcheck.Event {
	e.ID, e.Written, e.Site = len(p.entries), p.c.now, end
	if e.At == 0 {
		e.At = p.c.now
	}
	if end == atSender && p.isBack() {
		e.Site = siteAfterCancellation
	}
	p.entries = append(p.entries, entry{Event: e, end: end, written: time.Now()})
	p.tell(end, fmt.Sprintf("%s %d: line %d %s %v %s", e.Kind, e.ID, e.Line, clockOf(e.Clock), e.Times, e.Substance))
	return e
}

// write sends an event to the chart. A refusal ends the test, because everything real can be recorded.
func (p *traveller) write(end int, e chartcheck.Event) bool {
	p.resident = p.ends[end]
	e = p.record(end, e)
	p.send(e)
	p.entries[e.ID].written = time.Now()
	return true
}

func (p *traveller) prescribe(end int) bool {
	line := len(p.lines)
	if !p.mayCare(end) || line == len(substances) {
		return false
	}
	p.history.Lines = append(p.history.Lines, chartcheck.Line{Name: substances[line], Substance: substances[line]})
	local := p.c.now + zoneOffset[p.ends[end].Code]
	e := chartcheck.Event{Kind: chartcheck.Order, DoseID: chartcheck.DoseID{Line: line}, Step: 1}
	e.FirstDay = local / chartcheck.Day * chartcheck.Day
	for i := range p.random.IntN(5) { // the first is due soon, and the others within the hours that are skipped
		ahead := chartcheck.Minute(10 + 240*i + p.random.IntN(150))
		e.Times = append(e.Times, (local+ahead)/10*10%chartcheck.Day)
	}
	slices.Sort(e.Times)
	if len(p.entries) > 1 {
		for _, known := range p.observe(end).known {
			if known.Kind == chartcheck.Allergy {
				e.Seen = append(e.Seen, known.ID)
			}
		}
	}
	return p.write(end, e)
}

func (p *traveller) stop(end int) bool {
	line := p.random.IntN(len(p.lines))
	isStop := func(e entry) bool { return e.Kind == chartcheck.Stop && e.Line == line }
	isOrder := func(e entry) bool { return e.Kind == chartcheck.Order && e.Line == line }
	if slices.ContainsFunc(p.entries, isStop) || !slices.ContainsFunc(p.seen[end].known, isOrder) || p.oneIn(2) || !p.mayWrite(end) {
		return false
	}
	return p.write(end, chartcheck.Event{Kind: chartcheck.Stop, DoseID: chartcheck.DoseID{Line: line}, Step: 2})
}

// allergy writes at most one, because the checker knows no lists that two balai change at once.
func (p *traveller) allergy(end int) bool {
	if p.has(chartcheck.Allergy) || p.oneIn(2) || !p.mayWrite(end) {
		return false
	}
	return p.write(end, chartcheck.Event{Kind: chartcheck.Allergy, Substance: substances[p.random.IntN(3)]})
}

// give answers an open dose, whether or not it is offered.
func (p *traveller) give(end int) bool {
	if !p.mayCare(end) {
		return false
	}
	open := p.chart("").OpenDoses
	if len(open) == 0 {
		return false
	}
	e := chartcheck.Event{Kind: chartcheck.Entry, Outcome: chartcheck.Given, Step: 1}
	e.DoseID = p.shown(open)[p.random.IntN(min(len(open), 3))].DoseID
	if p.oneIn(5) {
		e.Outcome = chartcheck.Refused
	}
	return p.write(end, e)
}

func marker(e chartcheck.Event) string { return fmt.Sprintf("Tanda %d.", e.ID) }

func (p *traveller) note(end int) bool {
	if !p.mayWrite(end) {
		return false
	}
	text := marker(p.record(end, chartcheck.Event{Kind: noteEntry}))
	p.post("/notes", client.NoteInput{Kind: "progress", Text: text, Addendum: true}, nil)
	return true
}

func (p *traveller) incident(end int) bool {
	if !p.mayCare(end) || p.oneIn(2) {
		return false
	}
	text := marker(p.record(end, chartcheck.Event{Kind: incidentEntry}))
	p.post("/incident-reports", object{"event": "sakit", "account": text}, nil)
	return true
}

func (p *traveller) today(end int) domain.Day { return dayOf(p.c.now + zoneOffset[p.ends[end].Code]) }

func (p *traveller) admit(end int) bool {
	if end != atDestination || p.hasBed || !p.mayCare(end) {
		return false
	}
	p.post("/stays", care.Admission{Bed: p.house.Beds[1+p.number/2].ID, From: p.today(end)}, nil)
	p.hasBed = true
	p.tell(end, "admit")
	return true
}

// compare finds most lines the same as on the travel sheet.
func (p *traveller) compare(end int) bool {
	if !p.mayCare(end) || !p.hasLeft() {
		return false
	}
	seen := p.observe(end)
	status, report := seen.chart.Status, medicines.ReturnReport{Changed: medicines.Unchanged, Basis: seen.chart.Basis}
	if status.Sheet == "" && status.BackAt.IsZero() {
		return false
	}
	for _, e := range seen.known {
		if e.Kind == chartcheck.Order && status.Sheet != "" && !p.oneIn(5) {
			report.Matching = append(report.Matching, p.lines[e.Line])
			p.record(end, chartcheck.Event{Kind: chartcheck.Confirmation, DoseID: e.DoseID, Step: 2, Seen: []int{e.ID}})
		}
	}
	p.record(end, chartcheck.Event{Kind: chartcheck.ReturnCheck})
	p.post("/doses/return", report, nil)
	return true
}

func (p *traveller) die(end int) bool {
	if !p.hasLeft() || p.isCancelled || !p.oneIn(5) || !p.mayWrite(end) {
		return false
	}
	p.post("/death", object{"day": p.today(end)}, nil)
	e := p.record(end, chartcheck.Event{Kind: chartcheck.Death})
	p.entries[e.ID].died = p.today(end)
	return true
}
