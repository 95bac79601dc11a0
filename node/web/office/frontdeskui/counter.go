package frontdeskui

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func counterRoutes(r router) {
	r.Page("GET /loket", (*pageRequest).counterPage, "listQueues", access.ServeCounter)
	r.Page("POST /loket", (*pageRequest).admitVisitor, "giveTicket searchCases register", access.ServeCounter)
	r.Page("POST /loket/panggil", (*pageRequest).callNextVisitor, "callNext", access.ServeCounter)
	r.Page("POST /loket/janji", (*pageRequest).admitExpectedVisitor, "listExpectedVisitors giveAppointmentTicket", access.ServeCounter)
	r.Page("GET /loket/nomor", (*pageRequest).ticketsPage, "listTickets ticketTable", access.ServeCounter)
	r.Page("GET /loket/nomor/{tiket}", web.Unfilled((*pageRequest).showTicket), "getTicket", access.ServeCounter)
	r.Page("POST /loket/nomor/{tiket}", (*pageRequest).ticketAct, "callTicket moveTicket endTicket", access.ServeCounter)
	r.Page("GET /loket/bulan", (*pageRequest).counterMonthPage, "getCounterMonth counterMonthTable", domain.ReadReport, access.ServeCounter)
	r.Page("GET /loket/meja", (*pageRequest).counterDesksPage, "listDesks", domain.SetUp, access.ServeCounter)
	r.Page("GET /loket/meja/{huruf}", (*pageRequest).counterDeskPage, "listDesks", domain.SetUp)
	r.Page("POST /loket/meja/{huruf}", (*pageRequest).saveCounterDesk, "setDesk", domain.SetUp)
	r.Open("POST /layar", (*pageRequest).becomeScreen, "endLogin listAnnouncements")
	r.WithoutSession("GET /layar", (*pageRequest).screenPage, "listAnnouncements")
	r.WithoutSession("GET /layar/berikut", (*pageRequest).nextScreen, "listAnnouncements")
	r.WithoutSession("GET /layar/suara/{kata}", (*pageRequest).screenSound, web.OnlyAsset)
	r.Setting("/loket/meja", (*pageRequest).desksState)
}

// A counterView is what the page of the counter shows around its form.
type counterView struct {
	matches int // how many the search found, of which known are shown
	queues  []frontdesk.DeskQueue
	mine    frontdesk.DeskQueue // of the desk at which the reader sits
	known   []domain.Card       // who the visitor may be
	mode    domain.Mode

	expected []frontdesk.ExpectedVisitor
	drafts   []ui.NavItem
}

func (v *pageRequest) counterPage() error {
	f := v.counterForm()
	f.Values.Del("case") // a draft does not say for which name the person was chosen
	return v.showCounter(f)
}

// counterForm has no draft of a name that was only looked up.
func (v *pageRequest) counterForm() *ui.Form {
	f := v.DraftForm(v.intakeDraftName(), "")
	f.DraftNeedsProse = true
	f.Values.Set(web.FieldDraftPage, paths.WithQuery("/loket", draftQuery(f)))
	return f
}

func (v *pageRequest) showCounter(f *ui.Form) (err error) {
	var c counterView
	if c.drafts, err = v.unfinishedIntakes(f.Draft); err != nil {
		return err
	}
	if c.queues, err = v.FrontDesk.Queues(v.Ctx, v.By); err != nil {
		return err
	}
	if c.expected, err = v.FrontDesk.Expected(v.Ctx, v.By); err != nil {
		return err
	}
	if c.mode, err = v.Cases.BalaiMode(); err != nil {
		return err
	}
	if c.known, err = v.namesakes(f); err != nil {
		return err
	}
	c.matches = len(c.known)
	if f.Value("cari") == "1" || f.Value("cari")+f.Value("case") == "" { // else the chosen person must stay in the list
		c.known = sliceutil.Take(c.known, caseparts.FirstMatches)
	}
	letter := v.ownDesk()
	c.mine = c.queues[max(0, slices.IndexFunc(c.queues, func(q frontdesk.DeskQueue) bool { return q.Desk.Letter == letter }))]
	f.Set("desk", c.mine.Desk.Letter)
	f.Set("urgency", string(domain.NotUrgent))
	f.Set("case", "")
	return v.Show(ui.PageProps{Title: v.T("counter.title"), OwnHead: true, Form: f}, counterBody(v, f, c))
}

// fieldLookedUp holds the name whose namesakes the form has shown, so that nobody is asked twice.
const fieldLookedUp = "_dicari"

// namesakes are the known people who may be the visitor.
func (v *pageRequest) namesakes(f *ui.Form) ([]domain.Card, error) {
	if f.Trim("name") == "" {
		return nil, nil
	}
	found, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: f.Trim("name"), Limit: caseparts.MostMatches})
	if errors.Is(err, domain.Invalid) {
		return nil, nil
	}
	return found.Items, err
}

// hasUnseenNamesakes reports whether the visitor may be somebody known, and the form has not asked about that.
func (v *pageRequest) hasUnseenNamesakes(f *ui.Form) (bool, error) {
	if f.Value("case") != "" || f.Value(fieldLookedUp) == f.Trim("name") {
		return false, nil
	}
	known, err := v.namesakes(f)
	return len(known) > 0, err
}

// dropChoiceOfOtherName drops the chosen person if the name was changed after the choice, and reports whether it did.
// Otherwise what this visitor says would go into the file of the person who was chosen.
func dropChoiceOfOtherName(f *ui.Form) bool {
	isOtherName := f.Values.Has(fieldLookedUp) && f.Value(fieldLookedUp) != f.Trim("name")
	if f.Value("case") == "" || !isOtherName {
		return false
	}
	f.Values.Del("case")
	return true
}

func (v *pageRequest) counterLead() string {
	if parts.AtCounter(v.PageRequest) {
		return v.T("counter.intro")
	}
	return v.T("intake.intro")
}

// ownDesk is the letter of the desk that was last chosen in this browser.
func (v *pageRequest) ownDesk() string {
	name := v.CookieName() + "-loket"
	if letter := v.Query("meja"); len(letter) == 1 && letter >= "A" && letter <= "Z" {
		v.SendCookie(name, letter)
		return letter
	}
	if c, err := v.Request.Cookie(name); err == nil {
		return c.Value
	}
	return ""
}

func (v *pageRequest) admitVisitor() error {
	f := v.counterForm()
	if dropChoiceOfOtherName(f) && f.Value("cari") == "" {
		f.Words = v.T("counter.known.dropped")
		return v.showCounter(f)
	}
	if f.Value("cari") != "" {
		return v.showCounter(f)
	}
	toIntake := f.Value("lengkap")+f.Value("daftar") != ""
	a := ui.Read[frontdesk.Arrival](f, "name", "sex", "broughtBy", "disabled", "alert", "desk", "urgency", "secrecy", "case", "state")
	a.Need = parts.LongText(f, "need")
	if err := v.readVisitorAge(f, &a.Visitor); err != nil && toIntake { // else Arrive names it, with all other faults
		return v.ShowFaults(f, err, v.showCounter)
	}
	if toIntake {
		return v.intakeOfArrival(f, a)
	}
	unseen, err := v.hasUnseenNamesakes(f)
	if err != nil {
		return err
	}
	if unseen {
		f.Words = v.T("counter.known.ask")
		return v.showCounter(f)
	}
	asked := v.Now()
	t, err := v.FrontDesk.Arrive(v.Ctx, v.By, a)
	if err != nil {
		return v.ShowFaults(f, web.FaultsAt(err, "age", "born"), v.showCounter)
	}
	told := ""
	if t.HasCase {
		told = v.T("counter.incase.told")
	}
	if t.Came.Before(asked) {
		told = i18n.Sentences(v.T("counter.held", "number", t.Number), told)
	}
	if !t.Open() {
		return v.FormDone(f, "/loket", v.endedWords(t)+" "+told)
	}
	return v.FormDone(f, ticketPath(t), told)
}

func (v *pageRequest) admitExpectedVisitor() error {
	t, err := v.FrontDesk.ArriveByAppointment(v.Ctx, v.By, publicrequest.ID(v.Form().Value("request")))
	return v.Pressed(err, ticketPath(t), "")
}

func (v *pageRequest) callNextVisitor() error {
	t, err := v.FrontDesk.CallNext(v.Ctx, v.By, v.Form().Value("desk"))
	if errors.Is(err, domain.Conflict) { // a colleague was quicker
		return v.Done("/loket", v.T("counter.nobody"))
	}
	return v.Pressed(err, ticketPath(t), "")
}

// callNextAct is offered for an empty queue too: somebody may have come since the page was drawn.
func (v *pageRequest) callNextAct(q frontdesk.DeskQueue) ui.Act {
	if len(q.Waiting) == 0 {
		return ui.PostTo("/loket/panggil", v.T("counter.call.next"), "desk", q.Desk.Letter)
	}
	return ui.PostTo("/loket/panggil", v.T("counter.call", "number", q.Waiting[0].Number), "desk", q.Desk.Letter).Filled()
}

func numberAtDesk(q frontdesk.DeskQueue) string {
	if len(q.Called) == 0 {
		return "–"
	}
	return q.Called[0].Number
}

// allWaiting lists who waits at any desk, the longest wait first.
func allWaiting(queues []frontdesk.DeskQueue) (all []frontdesk.Ticket) {
	for _, q := range queues {
		all = append(all, q.Waiting...)
	}
	slices.SortFunc(all, func(a, b frontdesk.Ticket) int { return a.Queued.Compare(b.Queued) })
	return all
}

func (v *pageRequest) minutesWaited(t frontdesk.Ticket) string {
	return v.N("counter.minutes", int(domain.Since(v.Now(), t.Queued).Minutes()))
}

func counterDeskName(d frontdesk.Desk) string { return i18n.Dotted(d.Letter, d.Name) }

func deskOption(d frontdesk.Desk) ui.Option {
	return ui.Option{Value: d.Letter, Label: counterDeskName(d)}
}

func openDeskOptions(queues []frontdesk.DeskQueue) (options []ui.Option) {
	for _, q := range queues {
		if !q.Desk.Closed {
			options = append(options, deskOption(q.Desk))
		}
	}
	return options
}

func (v *pageRequest) knownVisitorOptions(cards []domain.Card) (options []ui.Option) {
	for _, c := range cards {
		hint := i18n.Dotted(v.AgeAndSex(c), caseparts.ComesFrom(v.PageRequest, c), c.Number)
		options = append(options, ui.Option{Value: string(c.ID), Label: caseparts.CardName(c), Hint: hint})
	}
	return append(options, ui.Option{Label: v.T("counter.known.none")})
}

// counterLinks lead to the other pages of the counter.
func (v *pageRequest) counterLinks() []ui.NavItem {
	return []ui.NavItem{
		{Href: "/loket/bulan", Label: v.T("counter.month")},
		{Href: "/loket/meja", Label: v.T("counter.desks")},
	}
}
