package simyear

import "serasi/node/server/bench/simyear/truth"

type activity struct{ component, name string }

var goods = []struct {
	item   string
	rupiah int64
}{{"kursi roda", 1_850_000}, {"sembako", 300_000}, {"kasur", 650_000}}

var (
	clothes    = activity{"K1", "sandang"}
	activities = []activity{
		clothes, {"K1", "permakanan"}, {"K2", "perawatan diri (ADL)"}, {"K3", truth.FamilyTracing}, {"K3", "kunjungan rumah"},
		{"K4a", "fisioterapi"}, {"K4b", "konseling"}, {"K4c", "bimbingan keagamaan"}, {"K5", "menjahit"},
		{"K6", "bantuan barang"}, {"K7", "tongkat"},
	}
	basesAtHome = []string{"keluarga", "komunitas", "harian"}
)

func (g *generator) service(e *truth.Episode, day truth.Day, a activity) truth.Event {
	base := "residensial"
	if !e.Resident {
		base = pick(g.random, basesAtHome...)
	}
	event := truth.Event{Kind: truth.Service, Day: day, Component: a.component, Activity: a.name, Base: base}
	if a.component == "K6" {
		given := goods[int(day)%len(goods)]
		event.Item, event.Rupiah = given.item, given.rupiah
	}
	return event
}

func (g *generator) addServices(e *truth.Episode) {
	gap := truth.Day(g.sizes[e.Balai].ServiceGap)
	for day := g.start(e) + g.between(0, gap); day < e.Left && day <= g.Last; day += g.between(0, 2*gap) {
		e.Events = append(e.Events, g.service(e, day, pick(g.random, activities...)))
	}
}

func addEvent(e *truth.Episode, kind truth.EventKind, day truth.Day) {
	e.Events = append(e.Events, truth.Event{Kind: kind, Day: day})
}

// addCare decides what is done for a person before the day end, apart from services.
func (g *generator) addCare(e *truth.Episode, end truth.Day) {
	first, last := g.start(e)+1, end-1
	switch diligent := g.sizes[e.Balai].Diligent; {
	case e.Person.Category == truth.ConfidentialCategory: // the supervisor would need a grant to approve the plan
	case diligent && e.Arrival == truth.InRegister:
		if last > g.First+backlogDays { // the others leave before their turn
			g.completeFile(e, last)
		}
	case diligent:
		g.addAssessments(e, e.Admitted+g.between(3, 12), last)
	case e.ResponseHours > 0 && !g.oneIn(3):
		g.addAssessments(e, e.Admitted+g.between(3, 26), last)
	case e.Arrival == truth.InRegister && g.oneIn(8):
		g.completeFile(e, last)
	}
	if g.oneIn(10) {
		addEvent(e, pick(g.random, truth.Illness, truth.Illness, truth.Conference), g.between(first, last))
	}
	if e.Person.NIKSince == truth.Never && g.oneIn(2) {
		g.addNIK(e, last)
	}
	if len(e.Person.Episodes) == 1 && g.oneIn(10) {
		g.addProgramme(e, last)
	}
	if len(e.Person.Disabilities) > 0 && g.oneIn(6) {
		g.addDevice(e, last)
	}
	if age := e.Person.AgeOn(first); age >= 18 && age < 60 && g.oneIn(10) {
		g.addTraining(e, last)
	}
}

// threeDays returns rising days between the start of an episode and the day last.
func (g *generator) threeDays(e *truth.Episode, last truth.Day) (first, second, third truth.Day) {
	const longestStep = 45
	first = g.between(g.start(e)+1, last-4)
	second = g.between(first+2, min(first+longestStep, last-2))
	return first, second, g.between(second+1, min(second+longestStep, last))
}

// backlogDays is how long a balai takes to complete the files from its register.
const backlogDays = 180

// completeFile gives a client from the register the consent, assessment and plan that the register lacks.
func (g *generator) completeFile(e *truth.Episode, last truth.Day) {
	day := g.between(g.First+1, min(last, g.First+backlogDays))
	addEvent(e, truth.LateConsent, day)
	g.addAssessments(e, day+1, last)
}

func (g *generator) addAssessments(e *truth.Episode, day, last truth.Day) {
	if day+4 > last {
		return
	}
	e.Events = append(e.Events, truth.Event{Kind: truth.Assessment, Day: day, Score: 2})
	adult := truth.DayOf(e.Person.Born.At(0).AddDate(18, 0, 1))
	if g.sizes[e.Balai].Diligent && adult > g.start(e) && adult <= last { // the guardian's consent ends
		addEvent(e, truth.LateConsent, adult)
	}
	if e.Arrival != truth.InRegister { // for the others it was held before SERASI
		addEvent(e, truth.Conference, day)
	}
	addEvent(e, truth.PlanApproval, day+g.between(1, 4))
	if g.sizes[e.Balai].Diligent && !g.oneIn(10) { // no reassessment falls due, and each takes long to enter
		return
	}
	for range 2 {
		day += g.between(60, 120)
		if day <= last {
			e.Events = append(e.Events, truth.Event{Kind: truth.Reassessment, Day: day, Score: pick(g.random, 1, 2, 3, 3)})
		}
	}
}

func (g *generator) addNIK(e *truth.Episode, last truth.Day) {
	_, recorded, issued := g.threeDays(e, last)
	addEvent(e, truth.NIKRecording, recorded)
	addEvent(e, truth.NIKIssue, issued)
	e.Person.NIKSince = issued
}

func (g *generator) addProgramme(e *truth.Episode, last truth.Day) {
	proposed, granted, _ := g.threeDays(e, last)
	addEvent(e, truth.ProgrammeProposal, proposed)
	addEvent(e, truth.ProgrammeGrant, granted)
}

func (g *generator) addDevice(e *truth.Episode, last truth.Day) {
	asked, made, delivered := g.threeDays(e, last)
	e.Device = &truth.Device{Asked: asked, Made: made, Delivered: delivered}
}

func (g *generator) addTraining(e *truth.Episode, last truth.Day) {
	began, passed, employed := g.threeDays(e, last)
	e.Training = &truth.Training{Began: began, Passed: passed, Employed: pick(g.random, employed, truth.Never), OwnBusiness: g.oneIn(2)}
}

func (g *generator) addAftercare(e *truth.Episode) {
	for _, months := range []int{3, 6} {
		day := e.Left + truth.Day(30*months) + g.between(0, 10)
		if g.sizes[e.Balai].Diligent {
			day -= 17 // before it is due, also if it is entered late
		}
		if e.Exit.HasAftercare() && day > g.First && (g.sizes[e.Balai].Diligent || !g.oneIn(10)) {
			e.Events = append(e.Events, truth.Event{Kind: truth.AftercareVisit, Day: day, AfterMonths: months})
		}
	}
}
