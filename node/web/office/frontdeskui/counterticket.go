package frontdeskui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func ticketPath(t frontdesk.Ticket) string { return "/loket/nomor/" + string(t.ID) }

func (v *pageRequest) ticketID() frontdesk.TicketID { return frontdesk.TicketID(v.Part("tiket")) }

// A ticketView is one visit, and what can be done with it.
type ticketView struct {
	frontdesk.TicketFile
	desk    frontdesk.Desk
	queues  []frontdesk.DeskQueue
	targets []ui.Option
	mode    domain.Mode
}

// openDesk is the letter of the visitor's desk, or "" for the first open one if that has closed.
func (t ticketView) openDesk() string {
	if t.desk.Closed {
		return ""
	}
	return t.Desk
}

func (v *pageRequest) showTicket(f *ui.Form) (err error) {
	var t ticketView
	if t.TicketFile, err = v.FrontDesk.Ticket(v.Ctx, v.By, v.ticketID()); err != nil {
		return err
	}
	desks, err := v.FrontDesk.Desks(v.Ctx, v.By)
	if err != nil {
		return err
	}
	t.desk, _ = desks.Desk(t.Desk)
	if t.queues, err = v.FrontDesk.Queues(v.Ctx, v.By); err != nil {
		return err
	}
	if t.mode, err = v.Cases.BalaiMode(); err != nil {
		return err
	}
	if t.targets, err = v.deskTargets(t.desk); err != nil {
		return err
	}
	f.Set("desk", t.Desk)
	return v.Show(ui.PageProps{Title: v.T("ticket.title", "number", t.Number), OwnHead: true, Form: f}, ticketBody(v, f, t))
}

// deskTargets are the offices that a desk refers to, and the partners in its field of the ministry or in none.
func (v *pageRequest) deskTargets(d frontdesk.Desk) ([]ui.Option, error) {
	partners, err := v.Partners.Partners(v.Ctx, v.By, "")
	names := slices.Clone(d.Targets)
	for _, p := range partners {
		if !p.Ended && (p.Bidang == "" || p.Bidang == d.Bidang) {
			names = append(names, format.Excerpt(format.JoinNonEmpty(p.Name, p.Address), web.FrontNeedLetters))
		}
	}
	return web.WithBlank(v.T("outside.choose"), web.NamedOptions(names, strings.TrimSpace)), err
}

func (v *pageRequest) ratingOptions() []ui.Option {
	return web.WithBlank(v.T("ticket.rating.none"), []ui.Option{
		{Value: "4", Label: v.T("ticket.rating.best")},
		{Value: "3", Label: v.T("ticket.rating.good")},
		{Value: "2", Label: v.T("ticket.rating.poor")},
		{Value: "1", Label: v.T("ticket.rating.worst")},
	})
}

func (v *pageRequest) ticketAct() (err error) {
	f := v.Form()
	var t frontdesk.Ticket
	switch state := frontdesk.State(f.Value("state")); state {
	case frontdesk.Called:
		t, err = v.FrontDesk.Call(v.Ctx, v.By, v.ticketID())
	case frontdesk.Waiting:
		t, err = v.FrontDesk.Move(v.Ctx, v.By, v.ticketID(), f.Value("desk"))
	default:
		end := frontdesk.TicketEnd{State: state, Answer: parts.LongText(f, "answer"), To: cmp.Or(f.Trim("elsewhere"), f.Value("to"))}
		if end.Rating, err = strconv.Atoi(cmp.Or(f.Value("rating"), "0")); err != nil {
			end.Rating = -1 // End refuses it, together with any other fault
		}
		t, err = v.FrontDesk.End(v.Ctx, v.By, v.ticketID(), end)
	}
	switch {
	case err != nil:
		return v.ShowFaults(f, err, v.showTicket)
	case t.Open(), t.FollowUp, t.State == frontdesk.Referred: // the slip now says where to go
		return v.Redirect(ticketPath(t))
	}
	return v.Done("/loket", v.endedWords(t))
}

func (v *pageRequest) ticketState(s frontdesk.State) string { return v.Code("ticket.state", string(s)) }

func (v *pageRequest) endedWords(t frontdesk.Ticket) string {
	return v.T("ticket.ended", "number", t.Number, "how", v.ticketState(t.State))
}

// placeInQueue says how many will be called before a waiting visitor.
func (v *pageRequest) placeInQueue(t ticketView) string {
	for _, q := range t.queues {
		if ahead := slices.IndexFunc(q.Waiting, func(w frontdesk.Ticket) bool { return w.ID == t.ID }); ahead > 0 {
			return v.N("ticket.ahead", ahead)
		}
	}
	return v.T("ticket.next")
}

// slipLines hold no name and no need: slips are left lying about.
func (v *pageRequest) slipLines(t ticketView) []string {
	where := t.desk.Place
	if t.To != "" {
		where = v.T("ticket.to") + ": " + t.To
	}
	return []string{where, i18n.Time(v.Ctx, t.Came)}
}

func (v *pageRequest) visitorAgeAndSex(who frontdesk.Visitor) string {
	return v.AgeAndSex(domain.Card{Age: who.Years(), Sex: who.Sex})
}

func (v *pageRequest) ticketFacts(t ticketView) (f parts.Facts) {
	if who := t.Visitor; who != nil {
		f.Add(v.T("ticket.who"), format.JoinNonEmpty(who.Name, v.visitorAgeAndSex(*who)))
		f.Prose(v.T("field.need"), who.Need)
		f.Add(v.T("ticket.brought"), who.BroughtBy)
	}
	if t.Case != "" {
		f.Link(v.T("ticket.who"), v.T("handoff.case.open"), "/kasus/"+string(t.Case))
	} else if t.HasCase {
		f.Add(v.T("ticket.who"), v.T("ticket.incase"))
	}
	f.Add(v.T("ticket.times"), v.ticketTimes(t.Ticket))
	f.Prose(v.T("ticket.answer"), t.Answer)
	f.Add(v.T("ticket.to"), t.To)
	return f
}

func (v *pageRequest) ticketTimes(t frontdesk.Ticket) string {
	times := []string{v.T("ticket.came", "at", v.HourAndMinute(t.Came))}
	if !t.Called.IsZero() {
		times = append(times, v.T("ticket.called", "at", v.HourAndMinute(t.Called)))
	}
	if !t.Ended.IsZero() {
		times = append(times, v.T("ticket.over", "at", v.HourAndMinute(t.Ended)))
	}
	return format.JoinNonEmpty(times...)
}

func (v *pageRequest) ticketsPage() error {
	f := v.FilterForm("meja", "day.d", "day.m", "day.y")
	if f.Date("day") == "" {
		f = v.FilterForm("meja")
		f.SetDate("day", string(v.Today()))
	}
	q := frontdesk.Query{
		Day:    domain.Day(f.Date("day")),
		Month:  v.Query("bulan"),
		Desk:   f.Value("meja"),
		State:  frontdesk.State(v.Query("keadaan")),
		Cursor: v.Query("dari"),
		Limit:  web.PerPage,
	}
	if q.Month != "" && len(report.Month(q.Month).Check()) > 0 {
		return web.ErrNoPage
	}
	if v.WantsTable() {
		return v.TakeAway(v.FrontDesk.TicketTable(v.Ctx, v.By, q, v.Lang))
	}
	page, counts, err := v.FrontDesk.Tickets(v.Ctx, v.By, q)
	if err != nil && !v.MarkFaults(f, err) {
		return err
	}
	desks, err := v.FrontDesk.Desks(v.Ctx, v.By)
	options := web.WithBlank(v.T("counter.all"), sliceutil.Map(desks.Desks, deskOption))
	return v.Present(err, ui.PageProps{Title: v.T("counter.list"), Form: f}, ticketsBody(v, f, q, page, v.ticketChips(q, counts), options))
}

func (v *pageRequest) ticketsHeading(q frontdesk.Query) string {
	if q.Month != "" {
		return reportparts.MonthName(v.Ctx, report.Month(q.Month))
	}
	return i18n.Day(v.Ctx, q.Day.In(v.Zone))
}

// ticketTitle names the day in the list of a month, because the numbers begin anew each day.
func (v *pageRequest) ticketTitle(q frontdesk.Query, t frontdesk.Ticket) string {
	if q.Month != "" {
		return i18n.Dotted(t.Number, i18n.Day(v.Ctx, t.Day.In(v.Zone)))
	}
	return t.Number
}

func (v *pageRequest) ticketChips(q frontdesk.Query, counts map[frontdesk.State]int) []ui.NavItem {
	states := slices.DeleteFunc(slices.Clone(frontdesk.States), func(s frontdesk.State) bool { return counts[s] == 0 && s != q.State })
	return parts.ChipsOf(v.PageRequest, "keadaan", v.T("counter.all"), states, counts, v.ticketState)
}

func (v *pageRequest) ticketLine(t frontdesk.TicketFile) ui.LineProps {
	line := ui.LineProps{Href: ticketPath(t.Ticket), When: v.ticketState(t.State), WhenNote: v.HourAndMinute(cmp.Or(t.Ended, t.Called))}
	if who := t.Visitor; who != nil {
		line.Note, line.What = format.JoinNonEmpty(who.Name, v.visitorAgeAndSex(*who)), format.Excerpt(who.Need, web.FrontNeedLetters)
	} else if t.HasCase {
		line.What = v.T("ticket.incase")
	}
	if t.State == frontdesk.Waiting {
		line.WhenNote = v.minutesWaited(t.Ticket)
		if line.Late = v.Now().After(t.Due); line.Late {
			line.When = v.T("ticket.late")
		}
	}
	return line
}
