package tasklist_test

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

// Cases change, deadlines begin and end, and the clock jumps both ways. All pages of each filter
// must equal what sorting all lines gives.
func TestTheListOfCasesStaysInOrder(t *testing.T) {
	b, dice, cases := newBalai(t), rand.New(rand.NewPCG(1, 2)), map[domain.CaseID]domain.Case{}
	oneOf := func(words ...string) string { return words[dice.IntN(len(words))] }
	someDay := func() time.Time { return now.AddDate(0, 0, dice.IntN(9)-4) }
	for step := range 400 {
		id := fmt.Sprint("c", dice.IntN(60))
		if step%3 == 0 {
			o := referral.PartnerReferral{Case: domain.CaseID(id), Due: domain.DayOf(someDay()), State: referral.OutsideSent}
			if dice.IntN(3) == 0 {
				o.State = referral.OutsideRecalled
			}
			b.put(table.Outsides, id, "o", o)
		} else {
			b.open(id, func(c *domain.Case) {
				c.State = []domain.State{domain.Open, domain.Open, domain.OnOffer, domain.Closed}[dice.IntN(4)]
				c.Lead = domain.UserID(oneOf(string(c.Lead), string(c.Lead), ""))
				c.Urgency = domain.Urgency(oneOf("normal", "normal", "normal", "24h", "3d"))
				c.Cluster, c.Opened, c.Changed = oneOf("anak", "lansia"), someDay(), someDay()
				cases[c.ID] = *c
			})
		}
		if step == 300 {
			b.Stale()
		}
		if step%25 == 24 {
			b.now = someDay()
			b.checkWorklist(domain.Head, cases)
			b.checkWorklist(domain.FrontDesk, cases)
		}
	}
}

func (b *balai) checkWorklist(role domain.Role, cases map[domain.CaseID]domain.Case) {
	b.t.Helper()
	by := domain.Actor{User: user(role), Roles: []domain.Role{role}, Unit: "anak"}
	lines, err := b.Lines(b.t.Context(), by, cardsOf(slices.Sorted(maps.Keys(cases))))
	if err != nil {
		b.t.Fatal(err)
	}
	due := func(l tasklist.CaseLine) int64 {
		if l.Next == nil {
			return math.MaxInt64
		}
		return l.Next.Due.Unix()
	}
	slices.SortStableFunc(lines, func(p, q tasklist.CaseLine) int {
		newer := cases[q.Card.ID].Changed.Compare(cases[p.Card.ID].Changed)
		return cmp.Or(p.Urgency.Rank()-q.Urgency.Rank(), cmp.Compare(due(p), due(q)), newer)
	})
	want := map[string][]domain.CaseID{}
	for _, l := range lines {
		c := cases[l.Card.ID]
		for filter, passes := range map[string]bool{
			"all":        true,
			"urgent":     l.Urgency != "",
			"unassigned": c.Lead == "",
			"late":       due(l) < b.now.Unix(),
			"offered":    c.State == domain.OnOffer,
			"children":   role == domain.Head && c.Cluster == "anak",
		} {
			if passes && c.State != domain.Closed {
				want[filter] = append(want[filter], c.ID)
			}
		}
	}
	for _, filter := range []string{"all", "urgent", "unassigned", "late", "offered", "children"} {
		var got []domain.CaseID
		for q, more := (tasklist.WorklistQuery{Filter: filter}), true; more; more = q.Cursor != "" {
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

func cardsOf(ids []domain.CaseID) (cards []domain.Card) {
	for _, id := range ids {
		cards = append(cards, domain.Card{ID: id})
	}
	return cards
}

func TestEveryRestingCaseIsNamed(t *testing.T) {
	b := newBalai(t)
	for i := range 150 {
		b.open(fmt.Sprint("c", i), func(c *domain.Case) { c.Changed = now.AddDate(0, 0, -15-i) })
	}
	resting := slices.DeleteFunc(b.asks(domain.Worker), func(e todo.TaskItem) bool { return e.Kind != tasklist.Resting })
	if len(resting) != 150 {
		t.Errorf("%d of 150 resting cases are named", len(resting))
	}
}
