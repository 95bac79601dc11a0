package tasklist

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// The pages that do the work after an arrival for many people at once.
const (
	ArrivalBedsPath      = "/kedatangan/tempat-tidur"
	ArrivalMedicinesPath = "/kedatangan/obat"

	// ArrivalGroupQuery limits these pages to one collective referral.
	ArrivalGroupQuery = "rombongan"
)

// ArrivalPath is one of these pages for a collective referral, or for all arrivals if group is "".
func ArrivalPath(page, group string) string {
	if group == "" {
		return page
	}
	return page + "?" + ArrivalGroupQuery + "=" + group
}

// Arrivals are the people who have come from another balai, and still need a bed or the comparison of their travel sheet.
type Arrivals struct {
	People []ArrivedPerson `json:"people" doc:"Those whom you help, lead or supervise. A collective referral stands together"`
	Others ArrivalCounts   `json:"others" doc:"Those whom colleagues must see to. No confidential case or medicine is counted"`
}

// ArrivalCounts count the arrivals for whom the reader cannot do the work.
type ArrivalCounts struct {
	NeedBed            int `json:"needBed" doc:"You may not give them a bed"`
	NeedComparison     int `json:"needComparison" doc:"You may not compare their travel sheet"`
	MedicinesWithNoBed int `json:"medicinesWithNoBed" doc:"They are on no round, and people does not show their medicines"`
}

// An ArrivedPerson is one of those people.
type ArrivedPerson struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Name   string        `json:"name"`
	Sex    string        `json:"sex,omitempty"`
	Age    string        `json:"age,omitempty" doc:"In years, or from and to: 34, 9-11"`
	Group  string        `json:"group,omitempty" doc:"Of their collective referral"`

	NeedsBed     bool `json:"needsBed,omitempty"`
	ReadsFile    bool `json:"readsFile,omitempty" doc:"You may open the whole case, and give a bed with admit"`
	Family       int  `json:"family,omitempty" doc:"With readsFile: how many other members of their family are in this case"`
	HasMedicines bool `json:"hasMedicines,omitempty" doc:"Only if you give their doses"`
	Compare      bool `json:"compare,omitempty" doc:"Their travel sheet waits for your checkReturn"`
}

// An arrival is what the index keeps of a person who has come, until they have a bed and their sheet is compared.
type arrival struct {
	group      string
	since      time.Time
	needsBed   bool
	needsGrant bool
	rounds     *rounds         // nil: the case has no medicines
	ordinary   *medchart.Chart // without the medicines that need a grant; nil if rounds is
}

// arrivalOf returns nil unless the case waits for a bed or for the comparison.
func arrivalOf(f caseFile, medicines *rounds, now time.Time) *arrival {
	a := &arrival{since: f.Since, needsBed: f.needsBed(), needsGrant: f.Case.NeedsGrant(), rounds: medicines}
	if !a.needsBed && (medicines == nil || !awaitsSheet(medicines.chart, now)) {
		return nil
	}
	if medicines != nil {
		a.ordinary = medicines.chart.Without(func(domain.ConfidentialityGroup) bool { return true })
	}
	var newest time.Time
	for _, h := range f.Handoffs {
		if h.Box == referral.In && h.Kind == referral.Transfer && !h.Created.Before(newest) {
			a.group, newest = h.Group, h.Created
		}
	}
	return a
}

// collective returns the id of the collective referral that brought the person, or "". a may be nil.
func (a *arrival) collective() string {
	if a == nil {
		return ""
	}
	return a.group
}

func awaitsSheet(chart *medchart.Chart, now time.Time) bool {
	return chart != nil && chart.SheetState(now) == medchart.SheetAwaited
}

func takesMedicines(chart *medchart.Chart, now time.Time) bool {
	return chart != nil && slices.ContainsFunc(chart.Lines(), func(line *medchart.Line) bool { return len(line.Orders(now)) > 0 })
}

// chartFor returns nil unless the user gives the person's doses.
func (a *arrival) chartFor(user domain.UserID, now time.Time) *medchart.Chart {
	switch r := a.rounds; {
	case r == nil:
		return nil
	case user == r.lead, r.isNurse(user, now):
		return r.chart
	case r.isGivingCarer(user, now):
		return r.forCarers
	}
	return nil
}

type arrivingCase struct {
	id domain.CaseID
	*arrival
}

// arrivingCases returns those of a collective referral, or all for "". The oldest referral comes first.
func (x *Index) arrivingCases(group string) (list []arrivingCase) {
	x.mu.Lock()
	defer x.mu.Unlock()
	first := map[string]time.Time{}
	for k := range x.arriving {
		a := k.more().arrival
		if group != "" && a.group != group {
			continue
		}
		list = append(list, arrivingCase{k.id, a})
		if since, known := first[a.group]; !known || a.since.Before(since) {
			first[a.group] = a.since
		}
	}
	slices.SortFunc(list, func(a, b arrivingCase) int {
		byGroup := cmp.Or(first[a.group].Compare(first[b.group]), cmp.Compare(a.group, b.group))
		return cmp.Or(byGroup, a.since.Compare(b.since), cmp.Compare(a.id, b.id))
	})
	return list
}

// Arrivals returns who has come with a collective referral, or with any transfer if group is "", and is not yet on a
// round. The error is Forbidden for a role that helps with no case.
func (x *Index) Arrivals(ctx context.Context, by domain.Actor, group string) (Arrivals, error) {
	if err := x.Refresh(ctx); err != nil {
		return Arrivals{}, err
	}
	by.ForCare = true
	out := Arrivals{People: []ArrivedPerson{}}
	err := x.cfg.ForReading().ReadVia(ctx, by, access.Assist, ofTasks, func(tx *domain.GuardedTx) error {
		if err := tx.May(access.Assist, &domain.Case{Lead: by.User}); err != nil {
			return err
		}
		now := x.Now()
		for _, a := range x.arrivingCases(group) {
			person, err := x.showArrival(tx, by, a, now)
			if err != nil {
				return err
			}
			if person.NeedsBed || person.Compare {
				out.People = append(out.People, person)
			}
			out.Others.add(a.arrival, person, now)
		}
		return nil
	})
	return stored.ZeroOnError(out, err)
}

// showArrival returns the zero ArrivedPerson if by may not help with the case.
func (x *Index) showArrival(tx *domain.GuardedTx, by domain.Actor, a arrivingCase, now time.Time) (ArrivedPerson, error) {
	c, helps, err := tx.Listed(access.Assist, a.id)
	if !helps {
		return ArrivedPerson{}, err
	}
	tx.Shows(c.ID)
	p, err := caseload.PersonForTeam(tx, access.Authorizer{Clock: x.cfg.Clock}, by, c)
	if err != nil {
		return ArrivedPerson{}, err
	}
	chart := a.chartFor(by.User, now)
	person := ArrivedPerson{
		Case: c.ID, Number: c.Number, Name: p.Name(), Sex: p.Value(domain.DetailSex), Age: domain.Card{}.Known(p, now).Age, Group: a.group,
		NeedsBed: a.needsBed, HasMedicines: takesMedicines(chart, now), Compare: awaitsSheet(chart, now),
	}
	if _, person.ReadsFile, err = tx.Listed(domain.AddToCase, c.ID); !person.ReadsFile {
		return person, err
	}
	members, err := care.MembersTable.Rows(tx, c.ID)
	person.Family = len(care.OthersInFamily(domain.DayOf(now), p, members, referral.MaxHousehold))
	return person, err
}

// add counts what is left of an arrival beside what the reader is shown of it.
func (n *ArrivalCounts) add(a *arrival, shown ArrivedPerson, now time.Time) {
	if a.needsGrant {
		return
	}
	if a.needsBed && !shown.ReadsFile {
		n.NeedBed++
	}
	if !takesMedicines(a.ordinary, now) {
		return
	}
	if a.needsBed && !shown.HasMedicines {
		n.MedicinesWithNoBed++
	}
	if awaitsSheet(a.ordinary, now) && !shown.Compare {
		n.NeedComparison++
	}
}

// pageOfGroup returns the page that ends f for the person's whole collective referral, or "".
func (f candidate) pageOfGroup() string {
	switch {
	case f.arrivedWith == "" || f.Secret:
		return ""
	case f.Kind == NoBed:
		return ArrivalPath(ArrivalBedsPath, f.arrivedWith)
	case f.Kind == ToCheckMedicines && f.Form != "": // it has a form only until the first comparison
		return ArrivalPath(ArrivalMedicinesPath, f.arrivedWith)
	}
	return ""
}

// foldArrivals makes one task of the beds of a collective referral, and one of its travel sheets. The list has passed the
// access check.
func foldArrivals(list []candidate) []candidate {
	pages := map[string][]candidate{}
	out := list[:0]
	for _, f := range list {
		if page := f.pageOfGroup(); page != "" {
			pages[page] = append(pages[page], f)
		} else {
			out = append(out, f)
		}
	}
	for page, tasks := range pages {
		out = append(out, groupTask(page, tasks))
	}
	return out
}
