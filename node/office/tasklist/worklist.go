package tasklist

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sort"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/todo"
)

// A WorklistQuery asks for a page of the open cases.
type WorklistQuery struct {
	Filter string // the name of a FilterCount; "": all
	Cursor string // Next of the page before
}

// A Worklist is a page of the open cases: people at risk first, then the urgent ones, then by their next deadline.
type Worklist struct {
	Items   []CaseLine    `json:"items"`
	Filters []FilterCount `json:"filters"`
	Total   int           `json:"total" doc:"How many cases pass the filter"`
	Before  int           `json:"before,omitempty" doc:"How many of them stand on earlier pages"`
	Next    string        `json:"next,omitempty" doc:"Cursor of the next page"`
	Partial bool          `json:"partial,omitempty" doc:"A part of what is stored could not be read"`
}

// A FilterCount says how many cases a filter shows to whoever asks.
type FilterCount struct {
	Name  string `json:"name"`
	Count int    `json:"count"`
}

// A CaseLine is a case in a list. All but card and urgency is for those whose role reads the case.
type CaseLine struct {
	Card    domain.Card    `json:"card"`
	Urgency domain.Urgency `json:"urgency,omitempty" doc:"24h or 3d, while the person waits for first help"`
	Need    string         `json:"need,omitempty" doc:"Never of a secret case: others may see the screen"`
	Next    *todo.TaskItem `json:"next,omitempty" doc:"What is due first"`
	Version uint64         `json:"version,omitempty" doc:"Of the case, if you may give it to somebody"`
	Dangers []danger.Kind  `json:"dangers,omitempty" doc:"What is feared for the person"`
}

const worklistLines = 25

const dangerFilter = "danger"

// caseFilters are in the order of the page. A filter that asks what a card does not show passes
// only cases that the reader may read.
var caseFilters = []struct {
	name   string
	passes func(sighting) bool
}{
	{"all", func(sighting) bool { return true }},
	{"mine", func(s sighting) bool { return s.mine }},
	{dangerFilter, func(s sighting) bool { return s.marked }},
	{"urgent", func(s sighting) bool { return s.urgency != "" }},
	{"unassigned", func(s sighting) bool { return s.unassigned }},
	{"late", func(s sighting) bool { return s.late }},
	{"offered", func(s sighting) bool { return s.offered }},
	{"resident", func(s sighting) bool { return s.reads && s.resident }},
	{"children", func(s sighting) bool { return s.reads && s.child }},
	{"elderly", func(s sighting) bool { return s.reads && s.elderly }},
}

// A sighting is what one reader sees of open cases that all filters treat alike.
type sighting struct {
	caseTraits
	reads, mine, unassigned, late bool

	marked bool // these cases have other sightings too, and pass only dangerFilter
}

// A listPlace is where a case stands in a Worklist.
type listPlace struct {
	rank    int
	next    deadline
	changed int64
	id      domain.CaseID
}

// sortKey has the order of compare, which is quicker.
func (p listPlace) sortKey() paging.Key {
	return paging.By.Least(int64(p.rank)).Least(p.next.due).Least(p.next.at).Least(-p.changed).Text(string(p.id))
}

func (p listPlace) compare(q listPlace) int {
	switch {
	case p.rank != q.rank:
		return cmp.Compare(p.rank, q.rank)
	case p.next != q.next:
		return p.next.compare(q.next)
	case p.changed != q.changed:
		return cmp.Compare(q.changed, p.changed)
	}
	return strings.Compare(string(p.id), string(q.id))
}

// Worklist returns a page of the open cases that by may find. A case that by may not find is in no
// count, and the deadline of a case that by may not read does not move it in the list.
//
// The error is Forbidden, or Invalid for an unknown filter or cursor.
func (x *Index) Worklist(ctx context.Context, by domain.Actor, q WorklistQuery) (Worklist, error) {
	var list Worklist
	for _, f := range caseFilters {
		list.Filters = append(list.Filters, FilterCount{Name: f.name})
	}
	chosen := slices.Index(list.Filters, FilterCount{Name: cmp.Or(q.Filter, "all")})
	if chosen < 0 {
		return Worklist{}, domain.JoinFieldErrors(domain.FieldError{Field: "filter", Words: "is not one that a page before gave"})
	}
	after, err := paging.KeyIn(q.Cursor)
	if err != nil {
		return Worklist{}, err
	}
	if err := x.Refresh(ctx); err != nil {
		return Worklist{}, err
	}
	var marks map[domain.CaseID][]danger.Kind
	if err := x.cfg.ViewImpersonal(func(tx domain.Tx) error { marks = x.markedFor(tx, by); return nil }); err != nil {
		return Worklist{}, err
	}
	var page []listPlace
	x.eachSighting(by, marks, func(s sighting, order caseOrder) {
		passes := func(i int) bool { return caseFilters[i].passes(s) && s.marked == (caseFilters[i].name == dangerFilter) }
		for i := range caseFilters {
			if passes(i) {
				list.Filters[i].Count += len(order.cases)
			}
		}
		if !passes(chosen) {
			return
		}
		before := sort.Search(len(order.cases), func(i int) bool { return after == paging.By || order.place(order.cases[i]).sortKey() > after })
		list.Before += before
		for _, k := range order.cases[before:] {
			at := order.place(k)
			if len(page) == worklistLines && at.compare(page[worklistLines-1]) > 0 {
				break
			}
			i, _ := slices.BinarySearchFunc(page, at, listPlace.compare)
			page = slices.Insert(page[:min(len(page), worklistLines-1)], i, at)
		}
	})
	if list.Total = list.Filters[chosen].Count; list.Before+len(page) < list.Total {
		list.Next = page[len(page)-1].sortKey().Cursor()
	}
	ids := make([]domain.CaseID, len(page))
	for i, at := range page {
		ids[i] = at.id
	}
	cards, err := x.cfg.Cards(ctx, by, ids)
	if err != nil {
		return Worklist{}, err
	}
	list.Partial = x.lostRows()
	list.Items, err = x.Lines(ctx, by, cards)
	return list, err
}

// eachSighting calls f, with x.mu held, for sorted lists that together hold the open cases that by may find.
func (x *Index) eachSighting(by domain.Actor, marks map[domain.CaseID][]danger.Kind, f func(sighting, caseOrder)) {
	now := x.cfg.Clock()
	x.mu.Lock()
	defer x.mu.Unlock()
	x.reorderAt(now)
	x.regroupByAge(now)
	marked := x.markedOrder(marks)
	f(sighting{marked: true}, marked)
	markedIn := map[*caseGroup][]*kept{}
	for _, k := range marked.cases {
		g := x.tally.groupOf(k)
		markedIn[g] = append(markedIn[g], k)
	}
	riskFirst := func(s sighting, g *caseGroup, order caseOrder) {
		for _, run := range order.splitAtRisk(markedIn[g]) {
			f(s, run)
		}
	}
	for k, groups := range x.tally.cases {
		if !x.allows(by, domain.Find, k) {
			continue
		}
		s := sighting{reads: x.allows(by, domain.ReadCase, k), mine: k.lead == by.User, unassigned: !x.staff.Works(k.lead)}
		for traits, g := range groups {
			s.caseTraits, s.late = traits, false
			if !s.reads {
				riskFirst(s, g, g.forOthers)
				continue
			}
			late := g.forReaders.countLate(now)
			riskFirst(s, g, caseOrder{cases: g.forReaders.cases[late:], byDeadline: true})
			s.late = true
			riskFirst(s, g, caseOrder{cases: g.forReaders.cases[:late], byDeadline: true})
		}
	}
}

// listedUrgency is the urgency of a case while its person waits for a first look or for a place.
// A case keeps its urgency for good, and a list with old emergencies on top would hide the new one.
func listedUrgency(c domain.Case) domain.Urgency {
	switch c.State {
	case domain.Open:
		return todo.Pressing(c)
	case domain.OnOffer, domain.Arriving:
		return todo.Urgent(c.Urgency)
	}
	return ""
}

// A deadline is in Unix seconds. Tasks of one day are due together, and at orders them.
type deadline struct{ due, at int64 }

var noDeadline = deadline{math.MaxInt64, math.MaxInt64}

func (d deadline) compare(other deadline) int {
	return cmp.Or(cmp.Compare(d.due, other.due), cmp.Compare(d.at, other.at))
}

// deadlineOf is noDeadline as long as t does not wait yet.
func deadlineOf(t todo.Task, now time.Time) deadline {
	switch {
	case t.Due.IsZero() || t.From.After(now):
		return noDeadline
	case t.At.IsZero():
		return deadline{t.Due.Unix(), t.Due.Unix()}
	}
	return deadline{t.Due.Unix(), t.At.Unix()}
}

// firstDeadline is the earliest of first and the deadlines in list.
func firstDeadline(first deadline, list []todo.Task, now time.Time) deadline {
	for _, w := range list {
		if d := deadlineOf(w, now); d.compare(first) < 0 {
			first = d
		}
	}
	return first
}

// listedTasks are the assigned and the planned tasks of an entry that a list may name. The task to compare a
// double is left out: it could betray a secret case.
func (x *Index) listedTasks(tasks []todo.Task, dues []care.Due) []todo.Task {
	list := slices.Clone(tasks)
	for _, d := range dues {
		if d.Kind != care.DueDouble {
			list = append(list, x.task(d))
		}
	}
	return list
}

// Lines adds the need and the next step to cards that by was just given.
func (x *Index) Lines(ctx context.Context, by domain.Actor, cards []domain.Card) ([]CaseLine, error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	lines := make([]CaseLine, 0, len(cards))
	err := x.look(ctx, by, func(tx *domain.GuardedTx) error {
		marks := x.markedFor(tx, by)
		for _, card := range cards {
			c, listed, err := tx.Listed(domain.Find, card.ID)
			if err != nil {
				return err
			}
			if !listed { // erased or made secret a moment ago
				continue
			}
			line := CaseLine{Card: card, Urgency: listedUrgency(c), Dangers: marks[c.ID]}
			if len(line.Dangers) > 0 {
				tx.Shows(c.ID)
			}
			if !card.Initials && x.allows(by, domain.ReadCase, subjectOf(c).kind()) {
				tx.Shows(c.ID)
				if line.Next = x.nextIn(c.ID); !disclosure.Secret(tx, c) {
					line.Need = c.Need
				} else if line.Next != nil { // a task may tell the secret, too
					line.Next.Words, line.Next.Where = "", ""
				}
				if c.State != domain.Closed && tx.May(domain.Assign, &c) == nil {
					line.Version = c.Version
				}
			}
			lines = append(lines, line)
		}
		return nil
	})
	return lines, err
}

// nextIn returns what is due first in a case, or nil if nothing has a deadline.
func (x *Index) nextIn(id domain.CaseID) *todo.TaskItem {
	now := x.cfg.Clock()
	x.mu.Lock()
	defer x.mu.Unlock()
	k := x.things.cases[id]
	if k == nil {
		return nil
	}
	list := x.listedTasks(k.allTasks(), k.duesWhere(anyDue))
	for r := range x.about[id] {
		list = append(list, x.things.others[r].allTasks()...)
	}
	first := firstDeadline(noDeadline, list, now)
	if first == noDeadline {
		return nil
	}
	return &list[slices.IndexFunc(list, func(w todo.Task) bool { return deadlineOf(w, now) == first })].TaskItem
}
