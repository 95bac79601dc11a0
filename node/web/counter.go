package web

import (
	"errors"
	"slices"
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/request"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) counterRoutes() {
	s.page("GET /loket", (*visit).counterPage, "listQueues", access.ServeCounter)
	s.page("POST /loket", (*visit).admitVisitor, "giveTicket searchCases register", access.ServeCounter)
	s.page("POST /loket/panggil", (*visit).callNextVisitor, "callNext", access.ServeCounter)
	s.page("POST /loket/janji", (*visit).admitExpectedVisitor, "listExpectedVisitors giveAppointmentTicket", access.ServeCounter)
	s.page("GET /loket/nomor", (*visit).ticketsPage, "listTickets ticketTable", access.ServeCounter)
	s.page("GET /loket/nomor/{tiket}", unfilled((*visit).showTicket), "getTicket", access.ServeCounter)
	s.page("POST /loket/nomor/{tiket}", (*visit).ticketAct, "callTicket moveTicket endTicket", access.ServeCounter)
	s.page("GET /loket/bulan", (*visit).counterMonthPage, "getCounterMonth counterMonthTable", casework.ReadReport, access.ServeCounter)
	s.page("GET /loket/meja", (*visit).counterDesksPage, "listDesks", casework.SetUp, access.ServeCounter)
	s.page("GET /loket/meja/{huruf}", (*visit).counterDeskPage, "listDesks", casework.SetUp)
	s.page("POST /loket/meja/{huruf}", (*visit).saveCounterDesk, "setDesk", casework.SetUp)
	s.open("POST /layar", (*visit).becomeScreen, "endLogin listAnnouncements")
	s.withoutSession("GET /layar", (*visit).screenPage, "listAnnouncements")
	s.withoutSession("GET /layar/berikut", (*visit).nextScreen, "listAnnouncements")
	s.withoutSession("GET /layar/suara/{kata}", (*visit).screenSound, onlyAsset)
	s.setting("/loket/meja", (*visit).desksState)
}

// A counterView is what the page of the counter shows around its form.
type counterView struct {
	queues []counter.DeskQueue
	mine   counter.DeskQueue // of the desk at which the reader sits
	known  []casework.Card   // who the visitor may be
	mode   casework.Mode

	expected []counter.ExpectedVisitor
}

// The form of the counter keeps no draft: the next visitor must not find the words of the last.
func (v *visit) counterPage() error { return v.showCounter(v.plain()) }

func (v *visit) showCounter(f *ui.Form) (err error) {
	var c counterView
	if c.queues, err = v.cfg.Counter.Queues(v.ctx, v.by); err != nil {
		return err
	}
	if c.expected, err = v.cfg.Counter.Expected(v.ctx, v.by); err != nil {
		return err
	}
	if c.mode, err = v.cfg.Cases.BalaiMode(); err != nil {
		return err
	}
	if name := f.Trim("name"); name != "" && f.Value("cari")+f.Value("case") != "" {
		found, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: name, Limit: 5})
		if err != nil && !errors.Is(err, casework.Invalid) {
			return err
		}
		c.known = found.Items
	}
	letter := v.ownDesk()
	c.mine = c.queues[max(0, slices.IndexFunc(c.queues, func(q counter.DeskQueue) bool { return q.Desk.Letter == letter }))]
	f.Set("desk", c.mine.Desk.Letter)
	f.Set("urgency", string(casework.NotUrgent))
	f.Set("case", "")
	return v.show(ui.PageProps{Title: v.t("counter.title"), OwnHead: true, Form: f}, counterBody(v, f, c))
}

func (v *visit) counterLead() string {
	if v.atCounter() {
		return v.t("counter.intro")
	}
	return v.t("intake.intro")
}

// ownDesk is the letter of the desk that was last chosen in this browser.
func (v *visit) ownDesk() string {
	name := v.cookieName() + "-loket"
	if letter := v.query("meja"); len(letter) == 1 && letter >= "A" && letter <= "Z" {
		v.sendCookie(name, letter)
		return letter
	}
	if c, err := v.r.Cookie(name); err == nil {
		return c.Value
	}
	return ""
}

func (v *visit) admitVisitor() error {
	f := v.plain()
	if f.Value("cari") != "" {
		return v.showCounter(f)
	}
	toIntake := f.Value("lengkap")+f.Value("daftar") != ""
	if err := tidyAge(f); err != nil && toIntake { // else Arrive names it, with all other faults
		return v.showFaults(f, err, v.showCounter)
	}
	a := ui.Read[counter.Arrival](f, "name", "sex", "broughtBy", "disabled", "alert", "desk", "urgency", "secrecy", "case", "state")
	a.Need = longText(f, "need")
	if f.Trim("age") != "" {
		a.Age = new(numberOrInvalid(f, "age"))
	}
	if toIntake {
		return v.intakeOfArrival(f, a)
	}
	asked := v.now()
	t, err := v.cfg.Counter.Arrive(v.ctx, v.by, a)
	if err != nil {
		return v.showFaults(f, err, v.showCounter)
	}
	told := ""
	if t.HasCase {
		told = v.t("counter.incase.told")
	}
	if t.Came.Before(asked) {
		told = words.Sentences(v.t("counter.held", "number", t.Number), told)
	}
	if !t.Open() {
		return v.done(nil, "/loket", v.endedWords(t)+" "+told)
	}
	return v.done(nil, ticketPath(t), told)
}

func (v *visit) admitExpectedVisitor() error {
	t, err := v.cfg.Counter.ArriveByAppointment(v.ctx, v.by, request.ID(v.plain().Value("request")))
	return v.pressed(err, ticketPath(t), "")
}

// numberOrInvalid is -1 for a field that holds no number, so that the use case names the fault.
func numberOrInvalid(f *ui.Form, name string) int {
	n, err := strconv.Atoi(f.Trim(name))
	if err != nil {
		return -1
	}
	return n
}

func (v *visit) callNextVisitor() error {
	t, err := v.cfg.Counter.CallNext(v.ctx, v.by, v.plain().Value("desk"))
	if errors.Is(err, casework.Conflict) { // a colleague was quicker
		return v.done(nil, "/loket", v.t("counter.nobody"))
	}
	return v.pressed(err, ticketPath(t), "")
}

// callNextAct is offered for an empty queue too: somebody may have come since the page was drawn.
func (v *visit) callNextAct(q counter.DeskQueue) ui.Act {
	if len(q.Waiting) == 0 {
		return ui.PostTo("/loket/panggil", v.t("counter.call.next"), "desk", q.Desk.Letter)
	}
	return ui.PostTo("/loket/panggil", v.t("counter.call", "number", q.Waiting[0].Number), "desk", q.Desk.Letter).Filled()
}

func numberAtDesk(q counter.DeskQueue) string {
	if len(q.Called) == 0 {
		return "–"
	}
	return q.Called[0].Number
}

// allWaiting lists who waits at any desk, the longest wait first.
func allWaiting(queues []counter.DeskQueue) (all []counter.Ticket) {
	for _, q := range queues {
		all = append(all, q.Waiting...)
	}
	slices.SortFunc(all, func(a, b counter.Ticket) int { return a.Queued.Compare(b.Queued) })
	return all
}

func (v *visit) minutesWaited(t counter.Ticket) string {
	return v.n("counter.minutes", int(casework.Since(v.now(), t.Queued).Minutes()))
}

func counterDeskName(d counter.Desk) string { return words.Dotted(d.Letter, d.Name) }

func deskOption(d counter.Desk) ui.Option {
	return ui.Option{Value: d.Letter, Label: counterDeskName(d)}
}

func openDeskOptions(queues []counter.DeskQueue) (options []ui.Option) {
	for _, q := range queues {
		if !q.Desk.Closed {
			options = append(options, deskOption(q.Desk))
		}
	}
	return options
}

func (v *visit) knownVisitorOptions(cards []casework.Card) (options []ui.Option) {
	for _, c := range cards {
		hint := words.Dotted(v.ageAndSex(c), v.comesFrom(c), c.Number)
		options = append(options, ui.Option{Value: string(c.ID), Label: cardName(c), Hint: hint})
	}
	return append(options, ui.Option{Label: v.t("counter.known.none")})
}

// counterLinks lead to the other pages of the counter.
func (v *visit) counterLinks() []ui.NavItem {
	return []ui.NavItem{
		{Href: "/loket/bulan", Label: v.t("counter.month")},
		{Href: "/loket/meja", Label: v.t("counter.desks")},
	}
}
