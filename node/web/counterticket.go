package web

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func ticketPath(t counter.Ticket) string { return "/loket/nomor/" + string(t.ID) }

func (v *visit) ticketID() counter.TicketID { return counter.TicketID(v.part("tiket")) }

// A ticketView is one visit, and what can be done with it.
type ticketView struct {
	counter.TicketFile
	desk    counter.Desk
	queues  []counter.DeskQueue
	targets []ui.Option
	mode    casework.Mode
}

// openDesk is the letter of the visitor's desk, or "" for the first open one if that has closed.
func (t ticketView) openDesk() string {
	if t.desk.Closed {
		return ""
	}
	return t.Desk
}

func (v *visit) showTicket(f *ui.Form) (err error) {
	var t ticketView
	if t.TicketFile, err = v.cfg.Counter.Ticket(v.ctx, v.by, v.ticketID()); err != nil {
		return err
	}
	desks, err := v.cfg.Counter.Desks(v.ctx, v.by)
	if err != nil {
		return err
	}
	t.desk, _ = desks.Desk(t.Desk)
	if t.queues, err = v.cfg.Counter.Queues(v.ctx, v.by); err != nil {
		return err
	}
	if t.mode, err = v.cfg.Cases.BalaiMode(); err != nil {
		return err
	}
	if t.targets, err = v.deskTargets(t.desk); err != nil {
		return err
	}
	f.Set("desk", t.Desk)
	return v.show(ui.PageProps{Title: v.t("ticket.title", "number", t.Number), OwnHead: true, Form: f}, ticketBody(v, f, t))
}

// deskTargets are the offices that a desk refers to, and the partners in its field of the ministry or in none.
func (v *visit) deskTargets(d counter.Desk) ([]ui.Option, error) {
	partners, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	names := slices.Clone(d.Targets)
	for _, p := range partners {
		if !p.Ended && (p.Bidang == "" || p.Bidang == d.Bidang) {
			names = append(names, excerpt(joinNonEmpty(p.Name, p.Address), frontNeedLetters))
		}
	}
	return withBlank(v.t("outside.choose"), namedOptions(names, strings.TrimSpace)), err
}

func (v *visit) ratingOptions() []ui.Option {
	return withBlank(v.t("ticket.rating.none"), []ui.Option{
		{Value: "4", Label: v.t("ticket.rating.best")},
		{Value: "3", Label: v.t("ticket.rating.good")},
		{Value: "2", Label: v.t("ticket.rating.poor")},
		{Value: "1", Label: v.t("ticket.rating.worst")},
	})
}

func (v *visit) ticketAct() (err error) {
	f := v.plain()
	var t counter.Ticket
	switch state := counter.State(f.Value("state")); state {
	case counter.Called:
		t, err = v.cfg.Counter.Call(v.ctx, v.by, v.ticketID())
	case counter.Waiting:
		t, err = v.cfg.Counter.Move(v.ctx, v.by, v.ticketID(), f.Value("desk"))
	default:
		end := counter.TicketEnd{State: state, Answer: longText(f, "answer"), To: cmp.Or(f.Trim("elsewhere"), f.Value("to"))}
		if end.Rating, err = strconv.Atoi(cmp.Or(f.Value("rating"), "0")); err != nil {
			end.Rating = -1 // End refuses it, together with any other fault
		}
		t, err = v.cfg.Counter.End(v.ctx, v.by, v.ticketID(), end)
	}
	switch {
	case err != nil:
		return v.showFaults(f, err, v.showTicket)
	case t.Open(), t.FollowUp, t.State == counter.Referred: // the slip now says where to go
		return v.to(ticketPath(t))
	}
	return v.done(nil, "/loket", v.endedWords(t))
}

func (v *visit) ticketState(s counter.State) string { return v.code("ticket.state", string(s)) }

func (v *visit) endedWords(t counter.Ticket) string {
	return v.t("ticket.ended", "number", t.Number, "how", v.ticketState(t.State))
}

// placeInQueue says how many will be called before a waiting visitor.
func (v *visit) placeInQueue(t ticketView) string {
	for _, q := range t.queues {
		if ahead := slices.IndexFunc(q.Waiting, func(w counter.Ticket) bool { return w.ID == t.ID }); ahead > 0 {
			return v.n("ticket.ahead", ahead)
		}
	}
	return v.t("ticket.next")
}

// slipLines hold no name and no need: slips are left lying about.
func (v *visit) slipLines(t ticketView) []string {
	where := t.desk.Place
	if t.To != "" {
		where = v.t("ticket.to") + ": " + t.To
	}
	return []string{where, words.Time(v.ctx, t.Came)}
}

func (v *visit) visitorAgeAndSex(who counter.Visitor) string {
	return v.ageAndSex(casework.Card{Age: who.Years(), Sex: who.Sex})
}

func (v *visit) ticketFacts(t ticketView) (f facts) {
	if who := t.Visitor; who != nil {
		f.add(v.t("ticket.who"), joinNonEmpty(who.Name, v.visitorAgeAndSex(*who)))
		f.prose(v.t("field.need"), who.Need)
		f.add(v.t("ticket.brought"), who.BroughtBy)
	}
	if t.Case != "" {
		f.link(v.t("ticket.who"), v.t("handoff.case.open"), "/kasus/"+string(t.Case))
	} else if t.HasCase {
		f.add(v.t("ticket.who"), v.t("ticket.incase"))
	}
	f.add(v.t("ticket.times"), v.ticketTimes(t.Ticket))
	f.prose(v.t("ticket.answer"), t.Answer)
	f.add(v.t("ticket.to"), t.To)
	return f
}

func (v *visit) ticketTimes(t counter.Ticket) string {
	times := []string{v.t("ticket.came", "at", v.hourAndMinute(t.Came))}
	if !t.Called.IsZero() {
		times = append(times, v.t("ticket.called", "at", v.hourAndMinute(t.Called)))
	}
	if !t.Ended.IsZero() {
		times = append(times, v.t("ticket.over", "at", v.hourAndMinute(t.Ended)))
	}
	return joinNonEmpty(times...)
}

func (v *visit) ticketsPage() error {
	f := v.filterForm("meja", "day.d", "day.m", "day.y")
	if f.Date("day") == "" {
		f = v.filterForm("meja")
		f.SetDate("day", string(v.thisDay()))
	}
	q := counter.Query{
		Day:    casework.Day(f.Date("day")),
		Desk:   f.Value("meja"),
		State:  counter.State(v.query("keadaan")),
		Cursor: v.query("dari"),
		Limit:  perPage,
	}
	if v.wantsTable() {
		return v.takeAway(v.cfg.Counter.TicketTable(v.ctx, v.by, q, v.display.Lang))
	}
	page, counts, err := v.cfg.Counter.Tickets(v.ctx, v.by, q)
	if err != nil && !v.markFaults(f, err) {
		return err
	}
	desks, err := v.cfg.Counter.Desks(v.ctx, v.by)
	options := withBlank(v.t("counter.all"), mapped(desks.Desks, deskOption))
	return v.present(err, ui.PageProps{Title: v.t("counter.list"), Form: f}, ticketsBody(v, f, q, page, v.ticketChips(q, counts), options))
}

func (v *visit) ticketChips(q counter.Query, counts map[counter.State]int) []ui.NavItem {
	states := slices.DeleteFunc(slices.Clone(counter.States), func(s counter.State) bool { return counts[s] == 0 && s != q.State })
	return chipsOf(v, "keadaan", v.t("counter.all"), states, counts, v.ticketState)
}

func (v *visit) ticketLine(t counter.TicketFile) ui.LineProps {
	line := ui.LineProps{Href: ticketPath(t.Ticket), When: v.ticketState(t.State), WhenNote: v.hourAndMinute(cmp.Or(t.Ended, t.Called))}
	if who := t.Visitor; who != nil {
		line.Note, line.What = joinNonEmpty(who.Name, v.visitorAgeAndSex(*who)), excerpt(who.Need, frontNeedLetters)
	} else if t.HasCase {
		line.What = v.t("ticket.incase")
	}
	if t.State == counter.Waiting {
		line.WhenNote = v.minutesWaited(t.Ticket)
		if line.Late = v.now().After(t.Due); line.Late {
			line.When = v.t("ticket.late")
		}
	}
	return line
}
