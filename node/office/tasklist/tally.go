package tasklist

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A tally counts and sorts the open cases as they change, so that no page passes all of them.
type tally struct {
	cases map[caseKind]map[caseTraits]*caseGroup
	beds  map[care.ID]int

	sorted      bool      // false while all cases are being loaded
	asOf, until time.Time // when the order holds; a zero until: no wait has yet to begin

	agedOn domain.Day // when the age groups were last looked at
}

// A caseKind holds all that the roles and grants of a reader are compared with. The authorizer gives one
// answer for all cases of a kind.
type caseKind struct {
	lead, by        domain.UserID
	unit            string
	confidentiality string // the groups, joined by spaces
}

func (s subject) kind() caseKind {
	return common{lead: s.lead, by: s.by, unit: s.unit, confidentiality: joined(s.confidentiality)}.kind()
}

func (c common) kind() caseKind {
	k := caseKind{lead: c.lead, unit: c.unit, confidentiality: c.confidentiality}
	if c.confidentiality != "" {
		k.by = c.by
	}
	return k
}

// allows reports whether the roles and grants of by allow act on all cases of a kind. It ignores
// teams and emergencies, which hold for one case, and tokens, which the caller checks.
func (x *Index) allows(by domain.Actor, act domain.Action, k caseKind) bool {
	c := domain.Case{Lead: k.lead, By: k.by, Unit: k.unit, Confidentiality: groupsIn(k.confidentiality), State: domain.Open}
	by.Token = ""
	return x.cfg.Authorizer.Check(nil, by, act, &c) == nil
}

func (t *tally) groupOf(e *kept) *caseGroup {
	kind, traits := e.shared.Value().kind(), e.traits()
	if t.cases[kind] == nil {
		t.cases[kind] = map[caseTraits]*caseGroup{}
	}
	groups := t.cases[kind]
	if groups[traits] == nil {
		groups[traits] = &caseGroup{forReaders: caseOrder{byDeadline: true}}
	}
	return groups[traits]
}

func (t *tally) add(e *kept) {
	for _, o := range t.groupOf(e).orders() {
		if t.sorted {
			o.insert(e)
		} else {
			o.cases = append(o.cases, e)
		}
	}
	t.beds[e.more().bed]++
}

func (t *tally) remove(e *kept) {
	for _, o := range t.groupOf(e).orders() {
		o.remove(e)
	}
	t.beds[e.more().bed]--
}

func (k *kept) isOpenCase() bool {
	c := k.shared.Value()
	return c.isCase && c.state != domain.Closed && c.state != domain.HandedOver
}

// casesByLead counts only the open cases that by may find: a higher figure would betray the
// secret ones. The caller holds x.mu.
func (x *Index) casesByLead(by domain.Actor) map[domain.UserID]int {
	led := map[domain.UserID]int{}
	for k, groups := range x.tally.cases {
		if x.allows(by, domain.Find, k) {
			for _, g := range groups {
				led[k.lead] += len(g.forReaders.cases)
			}
		}
	}
	return led
}

// workloads returns the social workers who can take a case, whoever has the fewest first. A
// supervisor gets those of their unit.
func (x *Index) workloads(by domain.Actor) (list []Carer) {
	x.mu.Lock()
	defer x.mu.Unlock()
	led := x.casesByLead(by)
	for id, a := range x.staff {
		near := a.Unit == by.Unit || slices.Contains(by.Roles, domain.Head)
		if near && a.SignsIn && !a.Disabled && slices.Contains(a.Roles, domain.Worker) {
			list = append(list, Carer{ID: id, Name: a.Name, Unit: a.Unit, Cases: led[id]})
		}
	}
	slices.SortFunc(list, func(a, b Carer) int {
		return cmp.Or(a.Cases-b.Cases, cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return list
}

// A BedCount says how full the houses of the balai are.
type BedCount struct {
	Taken int `json:"taken"`
	Free  int `json:"free"`
}

func (x *Index) countBeds(tx domain.Tx) (n BedCount, err error) {
	taken, err := caseload.TakenBeds(tx) // the index does not know the further beds of a family
	if err != nil {
		return n, err
	}
	dormitories, err := care.HousesTable.Rows(tx, domain.NodeOwner)
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, h := range dormitories {
		for _, b := range h.Beds {
			if x.tally.beds[b.ID] > 0 || taken[b.ID] {
				n.Taken++
			} else if !b.Closed {
				n.Free++
			}
		}
	}
	return n, err
}
