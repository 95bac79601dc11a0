package waits_test

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

// Cases change, deadlines begin and end, and the clock jumps both ways. All pages of each filter
// must equal what sorting all lines gives.
func TestTheListOfCasesStaysInOrder(t *testing.T) {
	b, dice, cases := newBalai(t), rand.New(rand.NewPCG(1, 2)), map[casework.CaseID]casework.Case{}
	oneOf := func(words ...string) string { return words[dice.IntN(len(words))] }
	someDay := func() time.Time { return now.AddDate(0, 0, dice.IntN(9)-4) }
	for step := range 400 {
		id := fmt.Sprint("c", dice.IntN(60))
		if step%3 == 0 {
			o := referral.Outside{Case: casework.CaseID(id), Due: casework.DayOf(someDay()), State: referral.OutsideSent}
			if dice.IntN(3) == 0 {
				o.State = referral.OutsideRecalled
			}
			b.put(table.Outsides, id, "o", o)
		} else {
			b.open(id, func(c *casework.Case) {
				c.State = []casework.State{casework.Open, casework.Open, casework.OnOffer, casework.Closed}[dice.IntN(4)]
				c.Lead = casework.UserID(oneOf(string(c.Lead), string(c.Lead), ""))
				c.Urgency = casework.Urgency(oneOf("normal", "normal", "normal", "24h", "3d"))
				c.Cluster, c.Opened, c.Changed = oneOf("anak", "lansia"), someDay(), someDay()
				cases[c.ID] = *c
			})
		}
		if step == 300 {
			b.Stale()
		}
		if step%25 == 24 {
			b.now = someDay()
			b.checkWorklist(casework.Head, cases)
			b.checkWorklist(casework.FrontDesk, cases)
		}
	}
}

func (b *balai) checkWorklist(role casework.Role, cases map[casework.CaseID]casework.Case) {
	b.t.Helper()
	by := casework.Actor{User: user(role), Roles: []casework.Role{role}, Unit: "anak"}
	lines, err := b.Lines(b.t.Context(), by, cardsOf(slices.Sorted(maps.Keys(cases))))
	if err != nil {
		b.t.Fatal(err)
	}
	due := func(l waits.CaseLine) int64 {
		if l.Next == nil {
			return math.MaxInt64
		}
		return l.Next.Due.Unix()
	}
	slices.SortStableFunc(lines, func(p, q waits.CaseLine) int {
		newer := cases[q.Card.ID].Changed.Compare(cases[p.Card.ID].Changed)
		return cmp.Or(p.Urgency.Rank()-q.Urgency.Rank(), cmp.Compare(due(p), due(q)), newer)
	})
	want := map[string][]casework.CaseID{}
	for _, l := range lines {
		c := cases[l.Card.ID]
		for filter, passes := range map[string]bool{
			"all":        true,
			"urgent":     l.Urgency != "",
			"unassigned": c.Lead == "",
			"late":       due(l) < b.now.Unix(),
			"offered":    c.State == casework.OnOffer,
			"children":   role == casework.Head && c.Cluster == "anak",
		} {
			if passes && c.State != casework.Closed {
				want[filter] = append(want[filter], c.ID)
			}
		}
	}
	for _, filter := range []string{"all", "urgent", "unassigned", "late", "offered", "children"} {
		var got []casework.CaseID
		for q, more := (waits.WorklistQuery{Filter: filter}), true; more; more = q.Cursor != "" {
			page, err := b.Worklist(b.t.Context(), by, q)
			if err != nil || page.Before != len(got) || page.Total != len(want[filter]) {
				b.t.Fatalf("%s, %s: %d of %d before, want %d of %d; %v",
					role, filter, page.Before, page.Total, len(got), len(want[filter]), err)
			}
			for _, l := range page.Items {
				got = append(got, l.Card.ID)
			}
			q.Cursor = page.Next
		}
		if !slices.Equal(got, want[filter]) {
			b.t.Fatalf("%s, %s:\ngot  %v\nwant %v", role, filter, got, want[filter])
		}
	}
}

func cardsOf(ids []casework.CaseID) (cards []casework.Card) {
	for _, id := range ids {
		cards = append(cards, casework.Card{ID: id})
	}
	return cards
}

func TestEveryRestingCaseIsNamed(t *testing.T) {
	b := newBalai(t)
	for i := range 150 {
		b.open(fmt.Sprint("c", i), func(c *casework.Case) { c.Changed = now.AddDate(0, 0, -15-i) })
	}
	resting := slices.DeleteFunc(b.asks(casework.Worker), func(e waits.Errand) bool { return e.Kind != waits.Resting })
	if len(resting) != 150 {
		t.Errorf("%d of 150 resting cases are named", len(resting))
	}
}
