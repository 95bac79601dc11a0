package handoffui

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/handoff/handoffstatus"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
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
	status  handoffstatus.Status
	stamp   string // of the parts that renew themselves
}

func (h handoffView) path() string { return "/rujukan/" + string(h.ID) }

func (h handoffView) step(slug string) (stepLink, bool) {
	return domain.First(h.steps, func(s stepLink) bool { return s.Slug == slug })
}

func (h handoffView) can(slug string) bool {
	_, can := h.step(slug)
	return can
}

func (h handoffView) awaitsAnswer() bool { return h.can("terima") || h.can("tolak") }

func (v *pageRequest) handoffPage() error {
	watch, open := web.NewStamper(v.PageRequest), v.openHandoff
	if v.IsRefresh() { // nobody may be looking, so the other balai gets no read receipt
		open = v.Handoffs.Get
	}
	read, err := open(v.Ctx, v.By, domain.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	return v.showHandoff(v.Form(), read, v.Query("jawab"), watch)
}

// openHandoff reads a handoff for its page, and tells the other balai so. If the disk has no room for that receipt,
// the page opens without it, and a later visit sends it.
func (v *pageRequest) openHandoff(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error) {
	h, err := v.Handoffs.Read(ctx, by, id)
	if errors.Is(err, domain.Unavailable) {
		return v.Handoffs.Get(ctx, by, id)
	}
	return h, err
}

// showHandoff shows a handoff, and of an offer the answer open that the step begun belongs to.
func (v *pageRequest) showHandoff(f *ui.Form, read referral.Handoff, begun string, watch web.Stamper) (err error) {
	h := handoffView{Handoff: read, steps: stepsOf(read), begun: begun}
	h.status = handoffstatus.Of(read, handoffstatus.Reader{MayRefer: v.May(domain.PrepareOffer)})
	v.MenuPath = listOf(read)
	if h.awaitsAnswer() && h.Summary != nil {
		if h.own, err = v.Directory.Profile(v.Ctx, v.By); err != nil {
			return err
		}
		h.counted, _ = v.Directory.CountsBeds() // it only adds a hint
	}
	if h.chart, err = v.currentChart(read); err != nil {
		return err
	}
	isUnderWay := h.Ended.IsZero() || !journey.IsOver(read)
	if h.Case != "" && isUnderWay { // the destination has the case, and so the name, from the acceptance on
		v.AboutCase(h.Case)
	}
	h.stamp = v.stampOf(h, watch)
	page := ui.PageProps{Title: v.T("handoff.kind." + string(h.Kind)), OwnHead: true, Form: f}
	if v.Subject == "" {
		page.About = v.HandoffSubject(read)
	}
	if h.chart != nil {
		v.ListsMedicines(doseparts.RecordedAllergies(v.PageRequest, h.chart.Allergies))
	} else {
		v.ListsMedicines(offeredAllergies(read))
	}
	return v.Show(page, handoffBody(v, f, h))
}

// offeredAllergies is what the shown part of an offer's letter says of allergies.
func offeredAllergies(h referral.Handoff) string {
	if h.Summary == nil {
		return ""
	}
	return caseload.AllergiesIn(letterHealth(h))
}

// printedOffer heads an offer in a print of several.
func (v *pageRequest) printedOffer(h referral.Handoff) string {
	return i18n.Dotted(v.HandoffSubject(h), web.RepeatedAllergies(offeredAllergies(h)))
}

// recheckAfter is how often the page is read again while the node compares itself with the ledger, whose end writes no row.
const recheckAfter = time.Minute

// stampOf ends when the handoff, the chart that the page shows, or the connection to the other balai changes.
func (v *pageRequest) stampOf(h handoffView, watch web.Stamper) string {
	var cases []domain.CaseID
	if h.chart != nil {
		cases = append(cases, h.Case)
	}
	directory, other := v.Directory, otherBalai(h.Handoff) // the stamp must not keep the request or the handoff in memory
	cause := cmp.Or(h.Outage.Cause, directory.Outage(other).Cause)
	var until time.Time
	if h.Checking && cause == "" {
		until = v.Now().Add(recheckAfter)
	}
	return watch.StampHandoff(h.Handoff, cases, until, func() bool { return directory.Outage(other).Cause == cause })
}

// handoffHead names a handoff by its kind and the other balai, and nobody by name or initials.
func (v *pageRequest) handoffHead(h referral.Handoff) string {
	return v.T("status.head."+string(h.Kind)+"."+string(h.Box), "balai", v.BalaiName(otherBalai(h)))
}

// answerForm is the form of one answer to an offer. Its draft goes into f, from which the page draws all fields.
func (v *pageRequest) answerForm(f *ui.Form, h handoffView, slug string) (form *ui.Form, begun bool) {
	form = v.stepForm(h.Handoff, slug)
	form.Action = h.path() + "/" + slug
	maps.Copy(f.Values, form.Values)
	return form, form.Found || answerOf[h.begun] == slug
}

func (v *pageRequest) sexAndBand(s referral.Summary) string {
	if s.Sex == domain.NotYet {
		s.Sex = ""
	}
	return format.JoinNonEmpty(v.Code("sex", s.Sex), v.OfferedAge(s.AgeBand, s.AgeEstimate))
}

// handoffLead is the line below the heading of a handoff.
func (v *pageRequest) handoffLead(h referral.Handoff) string {
	if v.Subject != "" { // the line above says who it is
		return v.bedWords(h)
	}
	return i18n.Dotted(v.HandoffSubject(h), v.bedWords(h))
}

// placeFor says whether this balai has a bed for the person of an offer, and how sure that is.
func (v *pageRequest) placeFor(h handoffView) (sentence, doubt string) {
	if h.Kind == referral.Transfer && len(h.own.Places) > 0 {
		sentence, doubt = v.freeBedsFor(h)
	}
	if h.Kind == referral.Transfer && !h.Residential {
		return v.T("answer.nobed"), i18n.Dotted(sentence, doubt)
	}
	return cmp.Or(sentence, v.T("answer.question")), doubt
}

func (v *pageRequest) freeBedsFor(h handoffView) (sentence, doubt string) {
	free, sure := h.own.FreeForBand(h.Summary.Sex, h.Summary.AgeBand)
	who := cmp.Or(v.sexAndBand(*h.Summary), v.T("answer.somebody"))
	switch doubt = referralparts.StaleWords(v.PageRequest, h.own); {
	case free == 0:
		return v.T("answer.full", "who", who), doubt
	case !sure:
		return v.N("answer.free.maybe", free), i18n.Dotted(cmp.Or(v.WordsIf(h.Summary.AgeBand == "", "answer.free.noage"), v.T("answer.free.check")), doubt)
	}
	return v.N("answer.free", free, "who", who), doubt
}

func (v *pageRequest) stepLabel(s stepLink) string {
	if s.Prepare {
		return v.T("handoff.propose." + s.Slug)
	}
	return v.T("handoff.step." + s.Slug)
}

// nextAct is the filled button of the state box. It is zero unless it is the reader's turn.
func (v *pageRequest) nextAct(h handoffView) ui.Act {
	switch action := h.status.Action; {
	case action == "":
		return ui.Act{}
	case action == journey.Refer:
		return ui.GoTo(paths.Case(h.Case, "rujuk"), v.referAgainLabel(h)).Filled()
	case action == "accept": // its form has the filled button, below the summary
		return ui.GoTo("#"+answersID, v.T("status.answer.go"))
	case h.mayNote(referral.NoteKind(action)):
		return v.noteAct(h, referral.NoteKind(action)).Filled()
	}
	s, _ := domain.First(h.steps, func(s stepLink) bool { return s.Act == string(h.status.Action) })
	if s.Plain {
		return ui.PostTo(h.path(), v.stepLabel(s), "langkah", s.Slug).Filled()
	}
	return ui.GoTo(h.path()+"/"+s.Slug, v.stepLabel(s)).Filled()
}

// answersID names the forms that answer an offer.
const answersID = "jawaban"

func (v *pageRequest) referAgainLabel(h handoffView) string {
	switch {
	case h.CareContinues(), !h.ArrivedBefore.IsZero(): // the person lives at the destination, so no third balai can be chosen
		return v.T("today.act.offer again")
	case h.Redirect != "":
		return v.T("handoff.again", "balai", v.BalaiName(h.Redirect))
	}
	return v.T("handoff.other")
}

// otherActs are all that the reader can do beside the next step and the answers to an offer. What gives up comes last.
func (v *pageRequest) otherActs(h handoffView) []ui.NavItem {
	var links, last []ui.NavItem
	for _, s := range h.steps {
		link := ui.NavItem{Href: h.path() + "/" + s.Slug, Label: v.stepLabel(s)}
		switch {
		case answerOf[s.Slug] != "" || s.Act == string(h.status.Action):
		case s.givesUp():
			last = append(last, link)
		default:
			links = append(links, link)
		}
	}
	return slices.Concat(v.pageLinks(h), links, v.noteLinks(h), v.onwardLinks(h), last)
}

// pageLinks lead to the case and to the papers of a handoff.
func (v *pageRequest) pageLinks(h handoffView) (links []ui.NavItem) {
	add := func(href, label string) { links = append(links, ui.NavItem{Href: href, Label: label}) }
	if h.Case != "" && h.status.File != handoffstatus.FileNotTaken {
		add("/kasus/"+string(h.Case), v.T("handoff.case.open"))
	}
	if needsDriver(h.Handoff) && v.May(domain.ReadCase) {
		add("/rujukan/pengantar/"+string(h.ID), v.T("driver.title"))
	}
	if path := travelSheetPath(h.Handoff); path != "" {
		add(path, v.T("travel.title"))
	}
	add("/surat?rujukan="+string(h.ID), v.T("letter.ofhandoff.all"))
	return links
}

func (v *pageRequest) noteLinks(h handoffView) (links []ui.NavItem) {
	for _, kind := range h.MayNote {
		hasOtherWay := kind == referral.NotePlanned && h.can(departSlug) || string(kind) == string(h.status.Action)
		isInBox := kind == referral.NoteStillHere && h.status.State == journey.AskStillHere
		isInDetails := kind == referral.NoteDiffers
		standsElsewhere := hasOtherWay || isInBox || isInDetails
		if slug := noteSlugs[kind]; slug != "" && !standsElsewhere {
			links = append(links, ui.NavItem{Href: h.path() + "/" + slug, Label: v.stepTitle(h.Handoff, slug)})
		}
	}
	return links
}

func (v *pageRequest) onwardLinks(h handoffView) []ui.NavItem {
	if !h.MayGoOn() || h.Case == "" || !v.May(domain.PrepareAnswer) {
		return nil
	}
	return []ui.NavItem{
		{Href: onwardPath(h.Handoff, sendsBack), Label: v.T("handoff.step.kembalikan")},
		{Href: onwardPath(h.Handoff, sendsOn), Label: v.T("handoff.step.teruskan")},
	}
}
