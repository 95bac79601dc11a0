package continuity

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"serasi/node/domain/todo"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/tasktest"
)

const (
	lostCare = "has lost care that was entered since the last copy"

	noticeTakes  = time.Minute     // until the others know that a balai is gone
	catchUpTakes = 2 * time.Minute // until they have tried again all that failed meanwhile
)

// An outage takes one balai or two off the network. There is one at a time.
type outage struct {
	out     []*balai
	ends    int // in the morning of that day, or in the afternoon of the first
	touched *person
	event   string // see person.unchecked

	losesDisk bool
	copied    nodetest.Mark
	unsaved   []func() // what staff will enter again, in its order
}

// reaches reports whether the ledger and the other balai hear of b.
func (w *world) reaches(b *balai) bool {
	o := w.outage
	return o == nil || len(o.out) == 1 && o.out[0] != b
}

func (w *world) inTouch(x *transfer) bool { return w.reaches(x.from) && w.reaches(x.to) }

// losesDisk reports whether a restore will undo what staff save at b now.
func (w *world) losesDisk(b *balai) bool {
	o := w.outage
	return o != nil && o.losesDisk && o.out[0] == b
}

// mayLose notes how staff would enter again what they have just saved at b.
func (w *world) mayLose(b *balai, again func()) {
	if w.losesDisk(b) {
		w.outage.unsaved = append(w.outage.unsaved, again)
	}
}

func (w *world) beginOutage(fault string, p *person, event string) {
	b := p.responsible
	if p.transfer != nil && w.chance(60) {
		b = p.transfer.to
	}
	o := &outage{out: []*balai{b}, ends: w.inDays(0, 1, 1, 2, 3), touched: p, event: event, losesDisk: fault == lostDisk}
	if fault == noMajority {
		o.out = append(o.out, w.otherThan(b))
	}
	if o.losesDisk {
		w.waitForCopy(o)
	}
	isOff := fault == powerCut || fault == noMajority && w.chance(50)
	for _, one := range o.out {
		if isOff {
			w.cluster.Kill(one.Code)
			one.isOff = true
		} else {
			w.cluster.Cut(one.Code)
		}
		w.recordAt(one, fmt.Sprintf("%s until day %d (off: %t)", fault, o.ends, isOff))
	}
	w.outage = o
	virtual.Sleep(noticeTakes)
}

func (w *world) waitForCopy(o *outage) {
	o.out[0].WaitKeptUntil(time.Now().Add(time.Duration(w.offset.Load())))
	o.copied = w.cluster.Mark()
	for _, p := range w.people {
		p.copied = maps.Clone(p.shown)
	}
}

// recordAt adds to the history of everybody who has a case at b.
func (w *world) recordAt(b *balai, event string) {
	for _, p := range w.people {
		if _, hasCase := p.cases[b]; hasCase {
			p.note(w.day, b, event)
		}
	}
}

func (w *world) endOutageIfDue() {
	o := w.outage
	if o == nil || w.day < o.ends {
		return
	}
	for _, b := range o.out {
		switch {
		case o.losesDisk:
			w.restore(b, o)
		case b.isOff:
			b.Start()
			b.isOff = false
		default:
			w.cluster.Heal(b.Code)
		}
	}
	for _, b := range o.out {
		b.WaitLevel()
		w.recordAt(b, "is back on the network")
	}
	w.outage, w.lastOutage = nil, w.day
	virtual.Sleep(catchUpTakes)
	if o.losesDisk {
		w.enterAgain(o)
	}
	o.touched.unchecked = append(o.touched.unchecked, o.event)
}

func (w *world) restore(b *balai, o *outage) {
	w.cluster.Kill(b.Code)
	w.cluster.Heal(b.Code)
	if _, err := b.ComeBack(nodetest.Comeback{Key: b.sheet, Inviter: w.otherThan(b).Balai, Kept: o.copied}); err != nil {
		w.Fatalf("day %d: restore %s: %v", w.day, b.Code, err)
	}
	b.Start()
}

// enterAgain repeats the steps of transfers and the deaths. Nobody enters doses, orders, dangers and bans again.
func (w *world) enterAgain(o *outage) {
	b := o.out[0]
	isWarned := b.isWarnedOfRestore(nurse) && b.isWarnedOfRestore(lead)
	if len(o.unsaved) > 0 && !isWarned {
		w.Errorf("day %d: %s has lost a departure, an arrival or a death, and nurse and lead are not told", w.day, b.Code)
	}
	for _, again := range o.unsaved {
		again()
		w.settle()
	}
	for _, p := range w.people {
		if p.responsible != b && p.sleepsAt != b {
			continue
		}
		p.prescriber = nil
		for was := range p.shown {
			if !p.copied[was] {
				p.uncopied[was] = isWarned
			}
		}
	}
	for _, p := range slices.Concat(w.people, w.gone) {
		if p.isErasedAt[b] && b.Do(head, http.MethodGet, p.path(b, ""), nil, nil) == nil {
			w.breach(p, "the restore has brought her erased case back to %s", b.Code)
		}
	}
}

// isWarnedOfRestore reports whether a user has a new task that leads to the times whose work may be lost.
func (b *balai) isWarnedOfRestore(login string) bool {
	return slices.ContainsFunc(b.tasksOf(login), func(e todo.TaskItem) bool {
		return e.Path == "/server-lama" && tasktest.KindOf(e.Kind).Harm == todo.HarmSafety && !b.today.hasKey(login, e.Key)
	})
}

// canNote reports whether staff at b can record the journey while the two balai are out of touch.
func (w *world) canNote(b *balai, x *transfer) bool {
	return w.inTouch(x) || !b.isOff && b.Handoff(x.id).Ended.IsZero()
}

// travelInOutage takes the departure and the arrival, which need no ledger. All other steps wait.
func (w *world) travelInOutage(p *person) {
	x, b := p.transfer, p.transfer.from
	if x.departed != 0 {
		b = x.to
	}
	isDue := x.isAccepted && x.arrived == 0 && w.day >= x.due
	if isDue && w.canNote(b, x) {
		x.next(p)
		virtual.Sleep(2 * noticeTakes) // then the node asks staff to phone
	}
}

func (w *world) departAgain(p *person) {
	x := p.transfer
	switch {
	case x.arrived != 0:
	case x.from.Handoff(x.id).Ended.IsZero():
		x.from.Act(x.id, "depart", nil)
		x.waitStage("departed")
		x.departed = w.day
	default: // it has lapsed, so she is fetched back
		x.departed, p.sleepsAt, p.isRecorded = 0, x.from, true
	}
}

func (w *world) arriveAgain(p *person) {
	x := p.transfer
	if x.to.Handoff(x.id).Ended.IsZero() {
		w.noteArrival(p)
		w.giveBed(p)
		return
	}
	x.arrived, p.sleepsAt = 0, nil // it has lapsed, so she is sent back
	if x.departed == 0 {
		p.sleepsAt = x.from
	}
}
