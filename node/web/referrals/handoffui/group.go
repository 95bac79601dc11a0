package handoffui

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// groupPhases have a page each. The page of the departure also plans it.
var groupPhases = []referral.Phase{referral.PhaseAnswer, referral.PhaseDeparture, referral.PhaseArrival}

var phaseSlugs = map[referral.Phase]string{
	referral.PhaseAnswer: "jawab", referral.PhaseDeparture: "berangkat", referral.PhaseArrival: "tiba",
}

func groupPath(id string, phase referral.Phase) string {
	return "/rujukan/kelompok/" + id + "/" + phaseSlugs[phase]
}

func groupRoutes(r router) {
	add := func(phase referral.Phase, calls string, right domain.Action) {
		at := groupPath("{group}", phase)
		show := func(v *pageRequest) error { return v.showGroup(v.Form(), phase) }
		r.Page("GET "+at, show, "getGroup", domain.PrepareAnswer)
		r.Page("POST "+at, func(v *pageRequest) error { return v.saveGroup(phase) }, calls, right)
	}
	add(referral.PhaseAnswer, "answerGroup", domain.Answer)
	add(referral.PhaseDeparture, "departGroup planGroup", domain.PrepareOffer)
	add(referral.PhaseArrival, "receiveGroup", domain.Arrive)
}

// A groupView is a group on the page of one phase.
type groupView struct {
	referral.HandoffGroup
	phase   referral.Phase
	rows    []groupRow // for whom the reader can take the step
	others  []groupRow
	own     directory.Profile
	workers []ui.Option
}

// A groupRow is one person of a group.
type groupRow struct {
	referral.Handoff
	who      string
	proposed bool // the button above the rows ticks the usual answer
}

func (r groupRow) field(name string) string { return referral.PersonField(r.ID) + "." + name }

func (r groupRow) isOpenFor(phase referral.Phase) bool {
	may := slices.ContainsFunc(phase.Acts(), func(act string) bool { return slices.Contains(r.Actions, act) })
	plans := phase == referral.PhaseDeparture && slices.Contains(r.MayNote, referral.NotePlanned) && r.Stopped.IsZero()
	return r.Awaits(phase) && (may || plans)
}

// collectiveOf is "" for a family whose members were referred one by one.
func collectiveOf(g referral.HandoffGroup) string {
	if g.Handoffs[0].Group == g.ID {
		return g.ID
	}
	return ""
}

// overviewPath is the page that shows how far everybody in g has come.
func overviewPath(g referral.HandoffGroup) string {
	if collectiveOf(g) != "" {
		return "/rujukan/kelompok/" + g.ID
	}
	return "/rujukan/" + g.ID
}

// pageAfterGroup leads on to the beds once residents have arrived, if the reader gives beds.
func (v *pageRequest) pageAfterGroup(phase referral.Phase, g referral.HandoffGroup) string {
	hasResidents := slices.ContainsFunc(g.Handoffs, func(h referral.Handoff) bool { return h.Residential })
	if phase == referral.PhaseArrival && hasResidents && v.May(domain.AddToCase) {
		return tasklist.ArrivalPath(tasklist.ArrivalBedsPath, collectiveOf(g))
	}
	return overviewPath(g)
}

// nameInGroup is the person's name and case number, or their initials while the case is not here.
func (v *pageRequest) nameInGroup(h referral.Handoff) string {
	if h.Case == "" || !h.Ended.IsZero() {
		return v.HandoffSubject(h)
	}
	return cmp.Or(v.nameAndNumber(h.Case), v.HandoffSubject(h))
}

// nameAndNumber is empty if the reader may not read the case.
func (v *pageRequest) nameAndNumber(id domain.CaseID) string {
	o, err := v.Cases.Get(v.Ctx, v.By, id)
	if err != nil {
		return ""
	}
	return format.JoinNonEmpty(cmp.Or(o.Initials, o.Person.Name()), o.Case.Number)
}

// showGroup keeps no draft of its form: that would hold several people's data outside their cases.
func (v *pageRequest) showGroup(f *ui.Form, phase referral.Phase) error {
	g := groupView{phase: phase}
	if err := v.ReadTogether(func() error { return v.readGroup(f, &g) }); err != nil {
		return err
	}
	placeGroupFaults(f, g)
	first := g.Handoffs[0]
	v.MenuPath = listOf(first)
	lead := i18n.Dotted(v.direction(first), v.N("classes.count", len(g.Handoffs)))
	return v.Show(ui.PageProps{Title: v.T("group.title." + string(phase)), Lead: lead, Form: f}, groupBody(v, f, g))
}

func (v *pageRequest) readGroup(f *ui.Form, g *groupView) (err error) {
	if g.HandoffGroup, err = v.Handoffs.Group(v.Ctx, v.By, v.Part("group")); err != nil {
		return err
	}
	for _, h := range g.Handoffs {
		if row := (groupRow{Handoff: h, who: v.nameInGroup(h)}); row.isOpenFor(g.phase) {
			g.rows = append(g.rows, row)
		} else {
			g.others = append(g.others, row)
		}
	}
	return v.fillGroup(f, g)
}

// bedsForGroup compares the beds that the unanswered offers ask for with the free ones.
func (v *pageRequest) bedsForGroup(own directory.Profile, offers ...referral.Handoff) (sentence string, lacking int) {
	var people []referral.Summary
	for _, h := range offers {
		if h.Awaits(referral.PhaseAnswer) && h.BedsNeeded() > 0 {
			people = append(people, cmp.Or(h.Summary, &referral.Summary{}).People()...)
		}
	}
	if len(people) == 0 {
		return "", 0
	}
	sentence = v.N("group.beds.needed", len(people))
	if len(own.Places) == 0 {
		return sentence, 0
	}
	free, lacking := own.Fit(people)
	sentence = i18n.Sentences(sentence, v.N("care.board.free", free))
	if lacking > 0 {
		sentence = i18n.Sentences(sentence, v.N("group.beds.lacking", lacking))
	}
	return sentence, lacking
}

// groupActs are the buttons of the form.
func (v *pageRequest) groupActs(g groupView) []ui.Act {
	switch g.phase {
	case referral.PhaseAnswer:
		return []ui.Act{ui.Press("", "", v.T("group.answer.send")).Filled()}
	case referral.PhaseArrival:
		return []ui.Act{ui.Press("", "", v.T("handoff.step.serah-terima")).Filled()}
	}
	plan := ui.Press("jadwal", "1", v.T("handoff.step.jadwalkan"))
	if !slices.ContainsFunc(g.rows, func(r groupRow) bool { return slices.Contains(r.Actions, "depart") }) {
		return []ui.Act{plan.Filled()}
	}
	return []ui.Act{ui.Press("jadwal", "0", v.T("handoff.step.berangkat")).Filled(), plan}
}

func isProposed(row groupRow) bool { return row.proposed }

// lacksBelongings reports whether the sender has listed no belongings of somebody.
func lacksBelongings(row groupRow) bool { return listed(row.Handoff, "belongings") == "" }

// groupChoices are what can be said of one person. The last leaves them as they are.
func (v *pageRequest) groupChoices(phase referral.Phase, row groupRow) (options []ui.Option) {
	for _, act := range phase.Acts() {
		if act != "redirect" && (act == "depart" || slices.Contains(row.Actions, act)) {
			isUsual := act == phase.Acts()[0]
			options = append(options, ui.Option{Value: act, Label: v.T("group.choice." + act), Proposed: isUsual && row.proposed})
		}
	}
	return append(options, ui.Option{Value: notNow, Label: v.T("group.later." + string(phase))})
}

// whyNoRow says why the form has no row for somebody, and what to do about it.
func (v *pageRequest) whyNoRow(phase referral.Phase, row groupRow) string {
	switch {
	case row.Secret:
		return v.T("errand.secret")
	case row.Died:
		return v.T("death.handoff")
	case !row.Stopped.IsZero() && row.Ended.IsZero():
		return i18n.Sentences(v.T("handoff.stopped"), v.T("handoff.stopped.more"))
	case row.Pending != "":
		return v.T("handoff.pending", "balai", v.BalaiName(otherBalai(row.Handoff)))
	case waitingProposal(row.Handoff) != nil:
		return v.T("prepared.state.waiting")
	case row.Awaits(phase):
		return v.T("group.notyours")
	}
	return v.standing(row.Handoff)
}

// sharedFacts are the lines of the letter that all rows have in common. The page shows them once.
func (v *pageRequest) sharedFacts(g groupView) (shared []ui.Fact) {
	for i, row := range g.rows {
		own := v.factsBeside(row, nil)
		if i == 0 {
			shared = own
		}
		shared = slices.DeleteFunc(shared, func(x ui.Fact) bool { return !hasFact(own, x) })
	}
	return shared
}

func (v *pageRequest) factsBeside(row groupRow, shared []ui.Fact) []ui.Fact {
	if row.Summary == nil {
		return nil
	}
	return slices.DeleteFunc(v.summaryFacts(row.Handoff), func(x ui.Fact) bool { return hasFact(shared, x) })
}

func hasFact(list []ui.Fact, x ui.Fact) bool {
	return slices.ContainsFunc(list, func(y ui.Fact) bool { return x.Label == y.Label && x.Value == y.Value })
}
