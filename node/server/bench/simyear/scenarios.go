package simyear

import (
	"serasi/node/server/bench/simyear/truth"
)

// addScenarios adds what every year must contain, whatever the seed: each mistake, each end of a transfer, and something
// for each figure. Most lie at the end of a month, where a wrong day changes a report.
func (g *generator) addScenarios() {
	g.addMistakeScenarios()
	g.addRareClients()
	g.addThoroughCare(false)
	g.addThoroughCare(true)
	if len(g.Balai) > 1 {
		g.addTransferScenarios()
	}
}

// anyMonth leaves room for a stay before it, and for what follows.
func (g *generator) anyMonth() truth.Period { return g.First.Month(2 + g.IntN(5)) }

// residentIn admits somebody to the first balai before a month, who gets clothes on its second day.
func (g *generator) residentIn(month truth.Period) *truth.Episode {
	came := month.First - g.between(10, 40)
	e := g.newEpisode(g.newPerson(disabledAdults, came), g.Balai[0], truth.FirstTime, came)
	e.Resident = true
	e.Events = []truth.Event{g.service(e, month.First+1, clothes)}
	return e
}

func (g *generator) addMistakeScenarios() {
	for mistake := range mistakeKinds {
		month := g.anyMonth()
		e := g.residentIn(month)
		g.Mistakes[e] = mistake
		g.leave(e, month.Last-2, truth.Reunified)
	}
	for _, exit := range []truth.Exit{truth.Died, truth.GoalReached, truth.Withdrew, truth.MovedHouse, truth.Absconded} {
		month := g.anyMonth()
		e := g.residentIn(month)
		g.leave(e, month.Last-2, exit)
		if exit == truth.Absconded {
			g.readmit(e, e.Left+40)
		}
	}
	month := g.anyMonth()
	e := g.residentIn(month)
	e.Events[0].ForgottenUntil = month.Last + 25 // after the report was signed
	g.assessIfDiligent(e)
}

// assessIfDiligent is for somebody who stays beyond the year.
func (g *generator) assessIfDiligent(e *truth.Episode) {
	if g.sizes[e.Balai].Diligent && e.Person.Category != truth.ConfidentialCategory {
		g.addAssessments(e, e.Admitted+5, g.Last)
	}
}

func (g *generator) addRareClients() {
	b := g.Balai[0]
	for _, group := range []clientGroup{families, communities, drugUsers} {
		day := g.anyMonth().First
		e := g.newEpisode(g.newPerson(group, day), b, truth.FirstTime, day)
		g.addServices(e)
		g.assessIfDiligent(e)
	}
	for _, age := range []int{18, 60} {
		month := g.anyMonth()
		birthday := pick(g.random, month.First, month.Last)
		e := g.residentIn(month)
		g.setBirth(e.Person, truth.DayOf(birthday.At(0).AddDate(-age, 0, 0)))
		g.assessIfDiligent(e)
	}
	passerBy := g.admit(b, g.anyDay())
	passerBy.Resident = false
	passerBy.Admitted = truth.Never
	passerBy.Left = passerBy.Came
	passerBy.Exit = truth.Settled
}

// addThoroughCare adds somebody who gets every kind of help, and is then transferred with all those records.
func (g *generator) addThoroughCare(ownBusiness bool) {
	month := g.anyMonth()
	e := g.residentIn(month)
	e.Resident = false
	last := month.Last + 130
	for i, a := range activities {
		s := g.service(e, g.between(month.First, last), a)
		s.Base = basesAtHome[i%len(basesAtHome)]
		e.Events = append(e.Events, s)
	}
	g.addAssessments(e, e.Admitted+5, last)
	g.addNIK(e, last)
	g.addProgramme(e, last)
	if !g.sizes[e.Balai].Diligent { // the clerk makes no safety plan, and diligent staff would
		addEvent(e, truth.Violence, last)
	}
	e.Device = &truth.Device{Asked: month.First, Made: month.Last + 5, Delivered: last}
	e.Training = &truth.Training{Began: month.First, Passed: month.Last + 20, Employed: last, OwnBusiness: ownBusiness}
	if len(g.Balai) > 1 {
		g.live(g.transfer(e, g.Balai[len(g.Balai)-1], last+1, truth.Arrived).Next)
	}
}

func (g *generator) addTransferScenarios() {
	home, other := g.Balai[0], g.Balai[1]
	for _, outcome := range []truth.Outcome{truth.Declined, truth.Withdrawn} {
		month := g.anyMonth()
		g.transfer(g.residentIn(month), other, month.Last, outcome)
	}
	month := g.anyMonth()
	g.transfer(g.residentIn(month), other, month.Last-3, truth.Cancelled)

	// The national totals hide counts below five, so five move in one month, and five others come.
	var moved []*truth.Episode
	for range 5 {
		there := g.transfer(g.residentIn(month), other, month.First+5, truth.Arrived).Next
		there.Events = append(there.Events, g.service(there, there.Admitted+1, activity{"K4b", "konseling"}))
		moved = append(moved, there)
		g.live(g.admit(home, month.First+g.between(0, 20)))
	}
	g.live(g.transfer(moved[0], home, month.Last+20, truth.Arrived).Next)
}
