package referrals

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/internal/medicines"
	"serasi/node/waits"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/referralparts"
	"serasi/node/web/internal/taskparts"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// maxCarerPicks is how many choices stand beside each other; more become a list.
const maxCarerPicks = 4

// A handoffView is a handoff with what its reader can do.
type handoffView struct {
	referral.Handoff
	steps   []stepLink
	begun   string                   // the slug of an answer
	own     directory.Profile        // of this balai, while it has to answer
	counted bool                     // its free places come from the beds
	chart   *medicines.MedicineChart // may be nil
}

func (h handoffView) path() string { return "/rujukan/" + string(h.ID) }

func (h handoffView) step(slug string) (stepLink, bool) {
	return casework.First(h.steps, func(s stepLink) bool { return s.Slug == slug })
}

func (h handoffView) can(slug string) bool {
	_, can := h.step(slug)
	return can
}

func (h handoffView) awaitsAnswer() bool { return h.can("terima") || h.can("tolak") }

func (v *visit) handoffPage() error {
	read, err := v.handoffs.Read(v.Ctx, v.By, casework.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	return v.showHandoff(v.Form(), read, v.Query("jawab"))
}

// showHandoff shows a handoff, and of an offer the answer open that the step begun belongs to.
func (v *visit) showHandoff(f *ui.Form, read referral.Handoff, begun string) (err error) {
	h := handoffView{Handoff: read, steps: stepsOf(read), begun: begun}
	heading := v.handoffHead(read)
	v.MenuPath = listOf(read)
	if h.awaitsAnswer() && h.Summary != nil {
		if h.own, err = v.directory.Profile(v.Ctx, v.By); err != nil {
			return err
		}
		h.counted, _ = v.directory.CountsBeds() // it only adds a hint
		heading = v.T("answer.heading", "balai", v.BalaiName(h.From))
	}
	if h.chart, err = v.currentChart(read); err != nil {
		return err
	}
	isUnderWay := h.Ended.IsZero() || h.CareContinues()
	if h.Case != "" && isUnderWay { // the destination has the case, and so the name, from the acceptance on
		v.AboutCase(h.Case)
	}
	return v.Show(ui.PageProps{Title: v.T("handoff.one"), OwnHead: true, Form: f}, handoffBody(v, f, heading, h))
}

// handoffHead names a handoff for its reader: by initials, never by a name.
func (v *visit) handoffHead(h referral.Handoff) string {
	initials := cmp.Or(h.Summary, &referral.Summary{}).Initials
	id := map[bool]string{true: "handoff.head.in", false: "handoff.head.out"}[h.Box == referral.In]
	return strings.Join(strings.Fields(v.T(id, "initials", initials, "balai", v.BalaiName(otherBalai(h)))), " ")
}

// answerForm is the form of one answer to an offer. Its draft goes into f, from which the page draws all fields.
func (v *visit) answerForm(f *ui.Form, h handoffView, slug string) (form *ui.Form, begun bool) {
	form = v.stepForm(h.Handoff, slug)
	form.Action = h.path() + "/" + slug
	maps.Copy(f.Values, form.Values)
	return form, form.Found || answerOf[h.begun] == slug
}

func (v *visit) sexAndBand(s referral.Summary) string {
	if s.Sex == casework.NotYet {
		s.Sex = ""
	}
	return format.JoinNonEmpty(v.Code("sex", s.Sex), v.BandWords(s.AgeBand))
}

// handoffLead is the line below the heading of a handoff.
func (v *visit) handoffLead(h referral.Handoff) string {
	lead := words.Dotted(v.T("handoff.kind."+string(h.Kind)), v.bedWords(h))
	if v.Subject != "" { // the line above says who it is
		return lead
	}
	return words.Dotted(v.HandoffSubject(h), lead)
}

// answerTitle says by when an offer must be answered.
func (v *visit) answerTitle(h handoffView) string {
	if h.Deadline.IsZero() {
		return v.T("handoff.next")
	}
	left, _ := taskparts.ErrandWhen(v.Visit, waits.Errand{Due: h.Deadline})
	return words.Dotted(v.T("answer.until", "time", words.Time(v.Ctx, h.Deadline)), left)
}

// placeFor says whether this balai has a bed for the person of an offer, and how sure that is.
func (v *visit) placeFor(h handoffView) (sentence, doubt string) {
	if h.Kind == referral.Transfer && len(h.own.Places) > 0 {
		sentence, doubt = v.freeBedsFor(h)
	}
	if h.Kind == referral.Transfer && !h.Residential {
		return v.T("answer.nobed"), words.Dotted(sentence, doubt)
	}
	return cmp.Or(sentence, v.T("answer.question")), doubt
}

func (v *visit) freeBedsFor(h handoffView) (sentence, doubt string) {
	free, sure := h.own.FreeForBand(h.Summary.Sex, h.Summary.AgeBand)
	who := cmp.Or(v.sexAndBand(*h.Summary), v.T("answer.somebody"))
	switch doubt = referralparts.StaleWords(v.Visit, h.own); {
	case free == 0:
		return v.T("answer.full", "who", who), doubt
	case !sure:
		return v.N("answer.free.maybe", free), words.Dotted(cmp.Or(v.WordsIf(h.Summary.AgeBand == "", "answer.free.noage"), v.T("answer.free.check")), doubt)
	}
	return v.N("answer.free", free, "who", who), doubt
}

func (v *visit) stepLabel(s stepLink) string {
	if s.Prepare {
		return v.T("handoff.propose." + s.Slug)
	}
	return v.T("handoff.step." + s.Slug)
}

// stepAct does a step that needs no words, and leads to the form of any other.
func (v *visit) stepAct(h handoffView, s stepLink) ui.Act {
	act := ui.GoTo(h.path()+"/"+s.Slug, v.stepLabel(s))
	if s.Plain {
		act = ui.PostTo(h.path(), v.stepLabel(s), "langkah", s.Slug)
	}
	if s.givesUp() {
		return act.Dangerous()
	}
	return act
}

// handoffActs returns the one act that helps the person on, which may be zero, and the others.
func (v *visit) handoffActs(h handoffView) (next ui.Act, others []ui.Act) {
	steps, casePath := h.steps, "/kasus/"+string(h.Case)
	received := h.Box == referral.In && h.Stage == "received" && h.Case != ""
	mayOfferAgain := h.CareContinues() && h.Box == referral.Out && v.May(casework.PrepareOffer)
	switch {
	case mayOfferAgain:
		next = ui.GoTo(casePath+"/rujuk", v.T("today.act.offer again"))
	case h.CareContinues():
		next = ui.GoTo(casePath, v.T("handoff.case.open"))
	case h.CameToNothing() && h.Aside.IsZero() && h.Case != "" && v.May(casework.PrepareOffer):
		next = ui.GoTo(casePath+"/rujuk", v.T("handoff.other"))
		if h.Redirect != "" {
			next = ui.GoTo(casePath+"/rujuk", v.T("handoff.again", "balai", v.BalaiName(h.Redirect)))
		}
	case len(steps) > 0 && !steps[0].givesUp():
		next, steps = v.stepAct(h, steps[0]), steps[1:]
	case h.Case != "" && (h.Box == referral.Out || received):
		next = ui.GoTo(casePath, v.T("handoff.case.open"))
	}
	if h.mayNote(referral.NotePlanned) && !h.can(departSlug) { // both lead to one form
		others = append(others, v.noteAct(h, referral.NotePlanned))
	}
	if needsDriver(h.Handoff) && v.May(casework.ReadCase) {
		others = append(others, ui.GoTo("/rujukan/pengantar/"+string(h.ID), v.T("driver.title")))
	}
	if path := travelSheetPath(h.Handoff); path != "" {
		others = append(others, ui.GoTo(path, v.T("travel.title")))
	}
	if received && v.May(casework.PrepareAnswer) {
		steps = slices.Concat(steps, []stepLink{{Slug: "kembalikan"}, {Slug: "teruskan"}})
	}
	for _, s := range steps {
		others = append(others, v.stepAct(h, s))
	}
	return next, append(others, v.takeBackActs(h)...)
}

// standing says in one sentence how a handoff stands.
func (v *visit) standing(h referral.Handoff) string {
	switch over := "handoff.over." + shownStage(h); {
	case h.Box == referral.In && v.HasText(over):
		return v.T(over)
	case h.Undelivered() && h.Outage.Cause != "":
		return v.T("delay.unaware", "balai", v.BalaiName(h.To))
	case h.Box == referral.Out && h.Stage == "offered":
		return v.T("handoff.awaited", "balai", v.BalaiName(h.To))
	case h.Conditional && shownStage(h) == "accepted":
		return v.T("handoff.fact.conditional")
	}
	return v.T("handoff.stage." + shownStage(h))
}

// standingFacts are what the reader needs beside standing.
func (v *visit) standingFacts(h referral.Handoff) (f parts.Facts) {
	if h.Reason != "" {
		f.Add(v.T("handoff.why"), words.Reason(v.Ctx, h.Reason))
	}
	f.Add(v.T("handoff.fact.redirect"), v.BalaiName(h.Redirect))
	f.At(v.T("handoff.fact.expected"), h.Expected)
	if state := h.JourneyState(); state != "" {
		f.At(v.T("handoff.note.when."+string(state)), cmp.Or(h.Arrived, h.Planned))
	}
	f.At(v.T("handoff.fact.deadline"), h.Deadline)
	if h.Box == referral.In {
		f.Add(v.T("handoff.fact.packet"), v.packetWords(h))
	}
	f.At(v.T("handoff.fact.ended"), h.Ended)
	return f
}

// handoffStops returns the steps that have happened, and while h is open those to come.
func (v *visit) handoffStops(h referral.Handoff) (stops []referralparts.RouteStop) {
	next := ui.Now
	add := func(title string, at time.Time, happened bool) {
		if happened || !at.IsZero() {
			stops = append(stops, referralparts.RouteStop{Progress: ui.Done, At: at, Title: title, Note: words.Time(v.Ctx, at)})
		} else if h.Turn() != referral.Nobody {
			stops, next = append(stops, referralparts.RouteStop{Progress: next, At: at, Title: title, Note: v.T("handoff.way.awaited")}), ui.Later
		}
	}
	// An answer shows that the offer came and was read, even if no receipt says so.
	read := !h.Ticks.Read.IsZero() || !h.Ticks.Answered.IsZero() || h.Box == referral.In
	add(v.T("handoff.way.made", "balai", v.BalaiName(h.From)), h.Created, true)
	add(v.T("handoff.way.delivered", "balai", v.BalaiName(h.To)), h.Ticks.Delivered, read)
	add(v.T("handoff.way.read"), h.Ticks.Read, read)
	add(v.T("handoff.way.answered"), h.Ticks.Answered, false)
	if !h.Planned.IsZero() {
		add(v.T("handoff.note.kind.planned"), h.Planned, true)
	}
	if !h.Arrived.IsZero() {
		add(v.T("handoff.note.kind.arrived"), h.Arrived, true)
	}
	if h.Stage == "received" {
		add(v.T("handoff.act.receive"), h.Ended, true)
	} else if h.Kind == referral.Transfer {
		add(v.T("handoff.act.receive"), time.Time{}, false)
	}
	return stops
}
