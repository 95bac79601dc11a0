package simyear

import (
	"slices"

	"serasi/node/server/bench/simyear/truth"
)

const shortestStay = 12 // days; long enough for a transfer

var usualExits = []truth.Exit{
	truth.GoalReached, truth.GoalReached, truth.GoalReached, truth.GoalReached, truth.GoalReached, truth.GoalReached,
	truth.Reunified, truth.Reunified, truth.Reunified, truth.Reunified, truth.Reunified, truth.Reunified,
	truth.Withdrew, truth.Withdrew, truth.MovedHouse, truth.Absconded, truth.Died,
}

func (g *generator) newEpisode(p *truth.Person, b *truth.Balai, how truth.Arrival, came truth.Day) *truth.Episode {
	size := g.sizes[b]
	e := &truth.Episode{
		Person: p, Balai: b, Worker: len(b.Episodes) % b.Workers, Arrival: how, Source: pick(g.random, sources...),
		Came: came, Admitted: came, Left: truth.Never, Resident: p.Members == 0 && g.IntN(size.Clients) < size.Residents,
	}
	if how == truth.FirstTime || how == truth.Readmitted {
		e.ResponseHours = 1 + g.IntN(6)
		e.Admitted += g.between(0, 2)
	}
	if b.Careless {
		e.Source = ""
	}
	if b.Careless && len(p.Episodes) == 0 {
		forgetOptionalFields(p)
	}
	p.Episodes = append(p.Episodes, e)
	b.Episodes = append(b.Episodes, e)
	return e
}

// fillRegister invents the clients whom a balai has on the first day, and some former ones. The first of them stays for
// good, so that the clerk always has a wrong case at hand.
func (g *generator) fillRegister(b *truth.Balai) {
	size := g.sizes[b]
	for i := range size.Clients + 1 + size.Clients/20 {
		came := g.First - g.between(30, 700)
		e := g.newEpisode(g.newPerson(pick(g.random, usualGroups...), came), b, truth.InRegister, came)
		e.Resident = i < size.Residents
		switch {
		case i == 0:
			g.lifelong[b] = e
			g.completeFile(e, g.Last)
			g.addServices(e)
		case i < size.Clients:
			g.live(e)
		default:
			e.Left = g.between(came+1, g.First-1)
			e.Exit = truth.Reunified
			g.addAftercare(e)
		}
	}
}

// admit invents somebody who comes for the first time.
func (g *generator) admit(b *truth.Balai, day truth.Day) *truth.Episode {
	group := pick(g.random, usualGroups...)
	if g.oneIn(15) {
		group = pick(g.random, families, drugUsers)
	}
	p := g.newPerson(group, day)
	if g.oneIn(8) {
		p.NIKSince = truth.Never
	}
	return g.newEpisode(p, b, truth.FirstTime, day)
}

// start is the first day of an episode that lies in the year.
func (g *generator) start(e *truth.Episode) truth.Day { return max(e.Admitted, g.First) }

// live decides the rest of an episode, and the episodes that follow from it.
func (g *generator) live(e *truth.Episode) {
	size := g.sizes[e.Balai]
	meanStay := 365 * size.Clients / max(size.Admissions, 1)
	end := g.start(e) + shortestStay + truth.Day(g.ExpFloat64()*float64(max(meanStay-shortestStay, 1)))
	if len(g.Balai) > 1 && !size.Careless && end < g.Last && e.Person.Category != truth.ConfidentialCategory && g.oneIn(25) {
		g.liveUntilOffer(e, end)
		return
	}
	g.addCare(e, end)
	g.leave(e, end, pick(g.random, usualExits...))
	if g.oneIn(6) {
		g.Mistakes[e] = pick(g.random, possibleMistakes(e)...)
	}
	if size.Diligent && g.Mistakes[e] == DeadByMistake { // it leaves a task, which the clerk never does
		g.Mistakes[e] = ClosedByMistake
	}
	if back := end + g.between(35, 200); e.Exit != truth.Died && back < g.Last && g.oneIn(12) {
		g.readmit(e, back)
	}
}

func (g *generator) liveUntilOffer(e *truth.Episode, offered truth.Day) {
	others := slices.DeleteFunc(slices.Clone(g.Balai), func(b *truth.Balai) bool { return b == e.Balai })
	outcome := pick(g.random, truth.Arrived, truth.Arrived, truth.Arrived, truth.Cancelled, truth.Declined, truth.Withdrawn)
	g.addCare(e, offered)
	t := g.transfer(e, pick(g.random, others...), offered, outcome)
	if t.Next != nil {
		g.live(t.Next)
		return
	}
	g.leave(e, t.Ended+g.between(5, 60), truth.Reunified)
}

func (g *generator) readmit(e *truth.Episode, day truth.Day) {
	e.Events = slices.DeleteFunc(e.Events, func(visit truth.Event) bool { return visit.Day >= day })
	next := g.newEpisode(e.Person, e.Balai, truth.Readmitted, day)
	if e.Person.Category == truth.ConfidentialCategory { // no other worker could find the earlier case
		next.Worker = e.Worker
	}
	g.live(next)
}

func (g *generator) leave(e *truth.Episode, day truth.Day, why truth.Exit) {
	e.Left = day
	e.Exit = why
	g.addServices(e)
	g.addAftercare(e)
}

// transfer takes at most eight days. If the person arrives, it ends e and begins the next episode.
func (g *generator) transfer(e *truth.Episode, to *truth.Balai, offered truth.Day, outcome truth.Outcome) *truth.Transfer {
	t := &truth.Transfer{From: e, To: to, Field: pick(g.random, truth.Fields...), Offered: offered, Outcome: outcome}
	t.Answered = offered + g.between(1, 3)
	t.Ended = t.Answered + g.between(3, 5)
	switch outcome {
	case truth.Declined:
		t.Ended = t.Answered
	case truth.Withdrawn:
		t.Answered = truth.Never
		t.Ended = offered + 2
	case truth.Arrived:
		g.leave(e, t.Ended, truth.Transferred)
		t.Next = g.newEpisode(e.Person, to, truth.ByTransfer, t.Ended)
		t.Next.Source = "rujukan balai"
		t.Next.Resident = e.Resident
	case truth.Cancelled:
	}
	g.Transfers = append(g.Transfers, t)
	return t
}
