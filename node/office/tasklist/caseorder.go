package tasklist

import (
	"slices"
	"sort"
	"sync"
	"time"

	"serasi/node/domain"
)

// caseTraits are what the filters of a Worklist ask of a case, apart from its kind and its deadline.
type caseTraits struct {
	urgency                           domain.Urgency
	offered, resident, child, elderly bool
}

func (k *kept) traits() caseTraits {
	c := k.shared.Value()
	return caseTraits{
		urgency:  c.urgency,
		offered:  c.state == domain.OnOffer,
		resident: k.more().bed != "",
		child:    c.cluster == "anak" || k.age.child,
		elderly:  c.cluster == "lansia" || k.age.elderly,
	}
}

// A caseGroup holds the open cases of one kind with the same traits. A filter passes all of them,
// none, or the late ones, which come first. So a list costs a few searches in each group, however
// many cases the group has.
type caseGroup struct {
	forReaders caseOrder
	forOthers  caseOrder // without deadlines, which a card does not show
}

func (g *caseGroup) orders() [2]*caseOrder { return [2]*caseOrder{&g.forReaders, &g.forOthers} }

// A caseOrder is a list of cases, sorted by their place.
type caseOrder struct {
	cases      []*kept
	byDeadline bool
	atRisk     bool // the reader sees a risk mark in all of them
}

func (o caseOrder) place(t *kept) listPlace {
	at := listPlace{rank: t.shared.Value().urgency.Rank(), next: noDeadline, changed: t.changed / int64(time.Second), id: t.id}
	if !o.atRisk {
		at.rank += domain.NotUrgent.Rank() + 1
	}
	if o.byDeadline {
		at.next = t.nextDue
	}
	return at
}

// splitAtRisk takes the cases of marked out of o. It returns them, and then the runs between them, so it copies no long list.
func (o caseOrder) splitAtRisk(marked []*kept) []caseOrder {
	var places []int
	for _, k := range marked {
		if i := o.countUpTo(o.place(k)) - 1; i >= 0 && o.cases[i] == k {
			places = append(places, i)
		}
	}
	slices.Sort(places)
	orders := []caseOrder{{byDeadline: o.byDeadline, atRisk: true}}
	from := 0
	for _, i := range places {
		orders[0].cases = append(orders[0].cases, o.cases[i])
		orders = append(orders, caseOrder{cases: o.cases[from:i], byDeadline: o.byDeadline})
		from = i + 1
	}
	return append(orders, caseOrder{cases: o.cases[from:], byDeadline: o.byDeadline})
}

// countUpTo returns how many cases stand at or before a place.
func (o caseOrder) countUpTo(at listPlace) int {
	return sort.Search(len(o.cases), func(i int) bool { return o.place(o.cases[i]).compare(at) > 0 })
}

func (o caseOrder) countLate(now time.Time) int {
	return sort.Search(len(o.cases), func(i int) bool { return o.place(o.cases[i]).next.due >= now.Unix() })
}

func (o *caseOrder) insert(t *kept) { o.cases = slices.Insert(o.cases, o.countUpTo(o.place(t)), t) }

func (o *caseOrder) remove(t *kept) {
	n := o.countUpTo(o.place(t))
	o.cases = slices.Delete(o.cases, n-1, n)
}

// sort works out each place once, because that follows pointers all over the memory.
func (o *caseOrder) sort() {
	type placed struct {
		at listPlace
		k  *kept
	}
	list := make([]placed, len(o.cases))
	for i, k := range o.cases {
		list[i] = placed{o.place(k), k}
	}
	slices.SortFunc(list, func(a, b placed) int { return a.at.compare(b.at) })
	for i := range list {
		o.cases[i] = list[i].k
	}
}

// sortCases ends the loading of the tally. The caller holds x.mu, here and in the methods below.
func (x *Index) sortCases() {
	var sorting sync.WaitGroup
	for _, groups := range x.tally.cases {
		for _, g := range groups {
			for _, o := range g.orders() {
				sorting.Go(o.sort)
			}
		}
	}
	sorting.Wait()
	x.tally.sorted = true
}

// nextDueOf returns the first deadline of a case and of all that waits about it, at tally.asOf.
func (x *Index) nextDueOf(t *kept) deadline {
	next := t.firstDue
	for r := range x.about[t.id] {
		list := x.things.others[r].allTasks()
		next = firstDeadline(next, list, x.tally.asOf)
		for _, w := range list {
			if w.From.After(x.tally.asOf) && (x.tally.until.IsZero() || w.From.Before(x.tally.until)) {
				x.tally.until = w.From
			}
		}
	}
	return next
}

// reorderCase moves an open case to its place after something about it has changed.
func (x *Index) reorderCase(id domain.CaseID) {
	t := x.things.cases[id]
	if t == nil || !t.isOpenCase() {
		return
	}
	switch next := x.nextDueOf(t); {
	case !x.tally.sorted:
		t.nextDue = next
	case next != t.nextDue:
		order := &x.tally.groupOf(t).forReaders
		order.remove(t)
		t.nextDue = next
		order.insert(t)
	}
}

// reorderAt corrects the order if a task has begun since it was made, or if the clock was set back.
func (x *Index) reorderAt(now time.Time) {
	if !now.Before(x.tally.asOf) && (x.tally.until.IsZero() || now.Before(x.tally.until)) {
		return
	}
	x.tally.asOf, x.tally.until = now.Round(0), time.Time{} // a monotonic reading would hide a clock set back
	for id := range x.about {
		x.reorderCase(id)
	}
}
