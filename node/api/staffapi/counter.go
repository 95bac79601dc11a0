package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/platform/access"
)

var ticketSchema = matching(frontdesk.TicketPattern, "a day and a number, such as 2026-11-23-A014")

// CounterCalls returns the calls about the counter.
func CounterCalls(counter *frontdesk.Service) Calls {
	return func(a *API) { counterCalls{a, counter}.counterRoutes() }
}

type counterCalls struct {
	*API
	counter *frontdesk.Service
}

func (a counterCalls) counterRoutes() {
	r, desks := a.chapter("counter"), a.counter
	desksETag := etag(func(l frontdesk.DeskList) uint64 { return l.Version })
	r.get("/counter/desks", "listDesks", domain.SetUp, or(access.ServeCounter), desksETag).does("The desks and their service standards", passActor(desks.Desks))
	r.post("/counter/desks", "setDesk", domain.SetUp, ifMatch, desksETag).does("Add a desk, or replace the one with its letter",
		withBody(func(c call, d frontdesk.Desk) (frontdesk.DeskList, error) {
			return desks.SetDesk(c, c.by, c.version, d)
		}))
	r.get("/counter/queues", "listQueues", access.ServeCounter).does("Who is at each desk today, and who waits", passActor(desks.Queues))
	r.post("/counter/calls", "callNext", access.ServeCounter).does("Call whoever is first at a desk",
		withBody(func(c call, b deskChoice) (frontdesk.Ticket, error) { return desks.CallNext(c, c.by, b.Desk) }))
	r.get("/counter/calls", "listAnnouncements", domain.ReadStatus).does("What the call screen shows: numbers and places",
		passActor(desks.ListAnnouncements))
	r.get("/counter/months/{month}", "getCounterMonth", domain.ReadReport, or(access.ServeCounter)).does("Visits and times of each desk against its standard",
		passID(desks.Month))
	r.get("/counter/months/{month}/table", "counterMonthTable", domain.ReadReport, or(access.ServeCounter), streams).does("The same as CSV",
		withParams(func(c call, _ AcceptLanguage) (download, error) {
			return c.takeAway(desks.MonthTable(c, c.by, c.id(), c.lang))
		}))

	ticketURL := location(func(t frontdesk.Ticket) string { return "/tickets/" + string(t.ID) })
	r.post("/tickets", "giveTicket", access.ServeCounter, created, ticketURL).does("Give a visitor a number; only the need is required",
		passBody(desks.Arrive))
	r.get("/counter/appointments", "listExpectedVisitors", access.ServeCounter).does("Today's appointments that have no number yet",
		passActor(desks.Expected))
	r.post("/counter/appointments/{id}/ticket", "giveAppointmentTicket", access.ServeCounter, created, ticketURL).does(
		"Whoever booked with this request has come", passID(desks.ArriveByAppointment))
	r.get("/tickets", "listTickets", access.ServeCounter).does("The visits of a day",
		withParams(func(c call, q ticketsQuery) (domain.Page[frontdesk.TicketFile], error) {
			page, _, err := desks.Tickets(c, c.by, into[frontdesk.Query](q))
			return page, err
		}))
	r.get("/tickets.csv", "ticketTable", access.ServeCounter, streams).does("The same as CSV, without names and needs",
		withParams(func(c call, q TicketFilters) (download, error) {
			return c.takeAway(desks.TicketTable(c, c.by, into[frontdesk.Query](q), c.lang))
		}))
	r.get("/tickets/{ticket}", "getTicket", access.ServeCounter).does("One visit, with what the visitor said", passID(desks.Ticket))
	r.post("/tickets/{ticket}/call", "callTicket", access.ServeCounter).does("Call a number out of turn, once more, or after a missed call", passID(desks.Call))
	r.post("/tickets/{ticket}/move", "moveTicket", access.ServeCounter).does("Let the visitor wait at another desk, or again after a missed call",
		withBody(func(c call, b deskChoice) (frontdesk.Ticket, error) { return desks.Move(c, c.by, c.ticketID(), b.Desk) }))
	r.post("/tickets/{ticket}/end", "endTicket", access.ServeCounter).does("Say how the visit ended", passIDBody(desks.End))
	r.post("/tickets/{ticket}/register", "registerVisitor", access.ServeCounter, created).does("Open a case from all that the visitor said",
		withBody(func(c call, b visitorSecrecy) (openedCase, error) {
			opened, err := desks.Register(c, c.by, c.ticketID(), b.Confidentiality)
			return openedCase(opened), err
		}))
	r.post("/tickets/{ticket}/attach", "attachVisitor", access.ServeCounter).does("The visitor has a case already: tell its worker",
		withBody(func(c call, b visitorCase) (domain.Card, error) {
			return desks.Attach(c, c.by, c.ticketID(), domain.CaseID(b.Case), "")
		}))
}

func (c call) ticketID() frontdesk.TicketID { return frontdesk.TicketID(c.id()) }

type deskChoice struct {
	Desk string `json:"desk" pattern:"^[A-Z]$" patternDescription:"the letter of a desk"`
}

type visitorSecrecy struct {
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"Groups of the new case: ABH, NAPZA, HIV, TPPO"`
}

type visitorCase struct {
	Case hexID `json:"case"`
}

// TicketFilters narrow the list of visits.
type TicketFilters struct {
	Day   string `query:"day" maxLength:"10" doc:"2006-01-02; without it: today"`
	Desk  string `query:"desk" pattern:"^[A-Z]$" patternDescription:"the letter of a desk"`
	State string `query:"state" enum:"waiting,called,informed,served,referred,registered,left"`
}

type ticketsQuery struct {
	TicketFilters
	Paging
}
