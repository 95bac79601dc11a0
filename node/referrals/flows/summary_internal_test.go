package flows

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/replication/ledger"
)

// A played history gets its steps without a ledger, which would have to check a signature for each.
type played struct {
	history
	handoffs uint64
}

func (p *played) offer(from, to ledger.NodeID, at time.Time) (take func(act ledger.Act, after time.Duration, reason uint8)) {
	p.handoffs++
	var id ledger.ID
	binary.BigEndian.PutUint64(id[:], p.handoffs)
	subject := ledger.Subject{Kind: ledger.OfHandoff, Name: string(id[:])}
	offer := ledger.Event{Act: ledger.Offer, Actor: from, Subject: subject, Time: ledger.At(at)}
	p.count(offer, &ledger.OfferBody{Kind: ledger.Transfer, To: to})
	return func(act ledger.Act, after time.Duration, reason uint8) {
		p.count(ledger.Event{Act: act, Subject: subject, Time: ledger.At(at.Add(after))}, &ledger.StepBody{Reason: reason})
		if act != ledger.Accept {
			delete(p.open, id)
		}
	}
}

func TestAStepCountsInTheWeekInWhichItWasTaken(t *testing.T) {
	p := played{history: newHistory()}
	sunday := time.Date(2027, 1, 3, 23, 30, 0, 0, westernZone)
	accepted := p.offer("MGL", "SRK", sunday)
	accepted(ledger.Accept, time.Hour, 0)
	accepted(ledger.Receive, 50*time.Hour, 0)
	p.offer("MGL", "GWA", sunday.Add(time.Hour))(ledger.Redirect, 3*time.Hour, 1)

	sum := p.summarize(Query{By: ByWeek, Until: "2027-01-10", Periods: 2}, precision{isExact: true})
	var got []string
	for _, week := range sum.Periods {
		got = append(got, fmt.Sprint(week.From, " ", week.Offered, week.Accepted, week.Declined, week.HandedOver))
	}
	if want := []string{"2026-12-28 1 0 0 0", "2027-01-04 1 1 1 1"}; !slices.Equal(got, want) {
		t.Errorf("the weeks are %q, want %q", got, want)
	}
	if want := (Times{Median: 2 * 3600, Longest: 3 * 3600}); *sum.Total.ToAnswer != want {
		t.Errorf("the times to an answer are %+v", *sum.Total.ToAnswer)
	}
	if want := []Reason{{"decline", "penuh", band.Exact(1)}}; !slices.Equal(sum.Reasons, want) {
		t.Errorf("the reasons are %+v", sum.Reasons)
	}
}

func TestWeeksBeforeTheFederationAreLeftOut(t *testing.T) {
	h := newHistory()
	if err := h.take(ledger.Event{N: 1, Time: ledger.At(time.Date(2027, 1, 3, 23, 30, 0, 0, westernZone))}); err != nil {
		t.Fatal(err)
	}
	sum := h.summarize(Query{By: ByWeek, Until: "2027-01-10", Periods: UsualPeriods}, precision{isExact: true})
	if len(sum.Periods) != 2 || sum.From != "2026-12-28" {
		t.Errorf("%d weeks from %s, want the two from 2026-12-28", len(sum.Periods), sum.From)
	}
}

func TestMonthsBeginOnTheFirstWhateverTheLastDayIs(t *testing.T) {
	var got []domain.Day
	for _, d := range (Query{By: ByMonth, Until: "2027-03-31", Periods: 3}).bounds() {
		got = append(got, d.text())
	}
	if want := []domain.Day{"2027-01-01", "2027-02-01", "2027-03-01", "2027-04-01"}; !slices.Equal(got, want) {
		t.Errorf("the bounds are %v", got)
	}
}

func TestTheMinistryCannotTellNoneFromFourOnARoute(t *testing.T) {
	monday := time.Date(2027, 1, 4, 9, 0, 0, 0, westernZone)
	seen := map[string]bool{}
	for few := range band.Width {
		p := played{history: newHistory()}
		for range 10 {
			p.offer("MGL", "SRK", monday)(ledger.Accept, time.Hour, 0)
		}
		for range few {
			p.offer("MGL", "GWA", monday)(ledger.Decline, time.Hour, 1)
		}
		sum := p.summarize(Query{By: ByWeek, Until: "2027-01-04", Periods: 1}, precision{})
		seen[fmt.Sprint(sum.Open, sum.Table(domain.English))] = true
	}
	if len(seen) != 1 {
		t.Errorf("the ministry sees %d different summaries: %v", len(seen), seen)
	}
}

// BenchmarkSummary counts a year with 100,000 handoffs among 41 balai.
func BenchmarkSummary(b *testing.B) {
	p, random := played{history: newHistory()}, rand.New(rand.NewPCG(1, 2))
	balai := func() ledger.NodeID { return ledger.NodeID(fmt.Sprintf("B%02d", random.IntN(41))) }
	for range 100_000 {
		take := p.offer(balai(), balai(), time.Date(2026, 1, 1, random.IntN(350*24), 0, 0, 0, westernZone))
		take(ledger.Accept, time.Duration(random.IntN(100_000))*time.Second, 0)
		take(ledger.Receive, time.Duration(100_000+random.IntN(500_000))*time.Second, 0)
	}
	for b.Loop() {
		p.summarize(Query{By: ByMonth, Until: "2026-12-31", Periods: UsualPeriods}, precision{isExact: true})
	}
}
