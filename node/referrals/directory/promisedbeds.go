package directory

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

// bedHeldFor is how long a bed stays promised after the person has arrived. Whoever has none by
// then lives elsewhere, and older transfers need not be read.
const bedHeldFor = 30 * 24 * time.Hour

// A bedPromise is a residential transfer that this balai has accepted.
type bedPromise struct {
	handoff          domain.HandoffID
	held             string
	caseID           domain.CaseID
	offered, arrived time.Time
}

// promiseOf is nil for every other handoff.
func promiseOf(h referral.Stored) *bedPromise {
	accepted := slices.Contains([]string{"accepted", "departed", "cancelling", "received"}, h.Stage)
	if !accepted || h.Box != referral.In || h.Kind != referral.Transfer || !h.Residential || !h.Aside.IsZero() {
		return nil
	}
	return &bedPromise{handoff: h.ID, held: h.Held, caseID: h.Case, offered: h.Created, arrived: h.Ended}
}

// awaited are the people for whom a bed is kept.
type awaited struct {
	people    []referral.Summary
	transfers []domain.HandoffID
}

// awaitedResidents returns those who were promised a bed and have none yet, and those for whom
// a yes holds one, always in the same order.
func (d *Directory) awaitedResidents(tx domain.Tx) (all awaited, err error) {
	oldest := d.now().Add(-bedHeldFor)
	promises, err := d.promises.Select(tx, referral.StoredHandoffsTable, promiseOf, func(p *bedPromise) bool {
		return p != nil && (p.arrived.IsZero() || p.arrived.After(oldest))
	})
	slices.SortFunc(promises, func(a, b *bedPromise) int { return cmp.Compare(a.handoff, b.handoff) })
	for _, p := range promises {
		needed, err := d.needsBed(tx, p)
		if err == nil && needed {
			var offer referral.Told
			_, err = referral.ToldTable.Get(tx, p.held, p.handoff, &offer)
			all.people = append(all.people, cmp.Or(offer.Summary, &referral.Summary{}).People()...)
			all.transfers = append(all.transfers, p.handoff)
		}
		if err != nil {
			return awaited{}, err
		}
	}
	held, heldErr := d.heldPlaces(tx)
	all.people = append(all.people, held...)
	return all, cmp.Or(err, heldErr)
}

type awaitedReader func(domain.Tx) (awaited, error)

// awaitedBeforeUpdate reads now what an update could only learn from all handoffs. A promise that is made
// in between is not lost, because each reading of the profile counts the free places anew.
func (d *Directory) awaitedBeforeUpdate() awaitedReader {
	var people awaited
	err := d.cfg.Store.View(func(tx domain.Tx) (err error) {
		people, err = d.awaitedResidents(tx)
		return err
	})
	return func(domain.Tx) (awaited, error) { return people, err }
}

func (d *Directory) needsBed(tx domain.Tx, p *bedPromise) (bool, error) {
	onTheWay := p.arrived.IsZero()
	if p.caseID == "" {
		return onTheWay, nil
	}
	c, err := domain.CaseOf(tx, p.caseID)
	if errors.Is(err, domain.NotFound) || c.State == domain.Closed || c.State == domain.HandedOver {
		return onTheWay, nil
	}
	stays, staysErr := care.StaysTable.Rows(tx, p.caseID)
	housed := slices.ContainsFunc(stays, func(s care.Record[care.Stay]) bool {
		return s.Balai == d.cfg.Balai && (s.Data.Until == "" || !s.Written.Before(p.offered))
	})
	return !housed, cmp.Or(err, staysErr)
}

// agesOfBand are the youngest and the oldest age in each band of an offer.
var agesOfBand = map[string][2]int{"0-5": {0, 5}, "6-17": {6, 17}, "18-59": {18, 59}, "60+": {60, 150}}

// housesFor returns the houses with a free bed that a person may get, as far as the offer tells.
func housesFor(places []Places, who referral.Summary) (houses []*Places) {
	ages, known := agesOfBand[who.AgeBand]
	for i, p := range places {
		wrongSex := p.Sex != "" && p.Sex != who.Sex && (who.Sex == "L" || who.Sex == "P")
		wrongAge := known && (ages[1] < p.AgeMin || p.AgeMax > 0 && ages[0] > p.AgeMax)
		if p.Free > 0 && !wrongSex && !wrongAge {
			houses = append(houses, &places[i])
		}
	}
	return houses
}

// holdBeds takes one free bed for each person, in the emptiest house that fits. Whoever fits into
// the fewest houses comes first. It returns how many people get none.
func holdBeds(places []Places, people []referral.Summary) (lacking int) {
	slices.SortStableFunc(people, func(a, b referral.Summary) int {
		return len(housesFor(places, a)) - len(housesFor(places, b))
	})
	for _, who := range people {
		if houses := housesFor(places, who); len(houses) > 0 {
			slices.MaxFunc(houses, func(a, b *Places) int { return a.Free - b.Free }).Free--
		} else {
			lacking++
		}
	}
	return lacking
}
