package frontdesk

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
)

// A TicketFile is a ticket with what its reader may know of the person. Once the visit has a case,
// that is only the way to the case, and only for those who may read it. So a secret case looks like
// any other that is closed to the reader.
type TicketFile struct {
	Ticket
	Visitor *Visitor         `json:"visitor,omitempty" doc:"Until the visit has a case"`
	Case    domain.CaseID    `json:"case,omitempty" doc:"If you may read it"`
	Earlier domain.CaseID    `json:"earlier,omitempty" doc:"An ended case of the same person"`
	Request publicrequest.ID `json:"request,omitempty" doc:"The unanswered request that booked the appointment"`
	Answer  string           `json:"answer,omitempty"`
	To      string           `json:"to,omitempty"`
}

func (svc *Service) fileFor(tx *domain.GuardedTx, by domain.Actor, t Ticket) (TicketFile, error) {
	f := TicketFile{Ticket: t}
	row, err := loadVisitor(tx, t.ID)
	if err != nil {
		return f, err
	}
	asked, err := svc.requestOf(tx, by, t, row)
	if err != nil {
		return f, err
	}
	if f.Request = asked.ID; asked.ID != "" && asked.Case == "" {
		row.Visitor = Visitor{Name: asked.Said.PersonName(), Need: asked.Said.Need}
	}
	if row.Need != "" {
		f.Visitor = &row.Visitor
	}
	if f.Case, err = caseIfAllowed(tx, domain.ReadCase, row.Case); err != nil {
		return f, err
	}
	if row.Request == "" && f.Case == row.Case || row.EndedBy == by.User {
		f.Answer, f.To = row.Answer, row.To
	}
	f.Earlier, err = caseIfAllowed(tx, domain.Find, row.Earlier)
	return f, err
}

// caseIfAllowed returns id if act may be done to that case, and otherwise "".
func caseIfAllowed(tx *domain.GuardedTx, act domain.Action, id domain.CaseID) (domain.CaseID, error) {
	if id == "" {
		return "", nil
	}
	c, _, err := tx.Listed(act, id)
	return c.ID, err
}

// Ticket returns one visit.
func (svc *Service) Ticket(ctx context.Context, by domain.Actor, id TicketID) (f TicketFile, err error) {
	err = svc.cfg.ForReading().Read(ctx, by, access.ServeCounter, "read "+id.auditWords(), func(tx *domain.GuardedTx) error {
		t, err := loadTicket(tx, id)
		if err == nil {
			f, err = svc.fileFor(tx, by, t)
		}
		return err
	})
	return stored.ZeroOnError(f, err)
}

// A Query asks for the visits of a day or a month, in the order of their numbers.
type Query struct {
	Day    domain.Day // empty: today
	Month  string     // such as 2026-11, in place of Day
	Desk   string     // empty: all
	State  State      // empty: all
	Cursor string     // Next of the page before
	Limit  int        // 0: 50
}

// matching returns the tickets that q asks for, and how many each state has at that day and desk.
func (svc *Service) matching(tx domain.Tx, q Query) (list []Ticket, counts map[State]int, err error) {
	var f domain.Checker
	f.Day("day", q.Day)
	if q.Month != "" && !domain.Day(q.Month+"-01").Valid() {
		f.Addf("month", "is not a month such as 2026-11")
	}
	f.OneOfOrEmpty("state", string(q.State), domain.StringsOf(States...)...)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return nil, nil, err
	}
	list, err = ticketsTable.WithPrefix(tx, domain.NodeOwner, cmp.Or(q.Month, string(q.Day), string(svc.cfg.Today())))
	list = slices.DeleteFunc(list, func(t Ticket) bool { return q.Desk != "" && t.Desk != q.Desk })
	counts = map[State]int{}
	for _, t := range list {
		counts[t.State]++
	}
	unwanted := func(t Ticket) bool { return q.State != "" && t.State != q.State }
	return slices.DeleteFunc(list, unwanted), counts, err
}

// Tickets returns a page of visits, and how many visits of that day and desk are in each state.
func (svc *Service) Tickets(ctx context.Context, by domain.Actor, q Query) (page domain.Page[TicketFile], counts map[State]int, err error) {
	err = svc.cfg.ForReading().Read(ctx, by, access.ServeCounter, "read tickets", func(tx *domain.GuardedTx) error {
		var list []Ticket
		if list, counts, err = svc.matching(tx, q); err != nil {
			return err
		}
		cut, err := paging.Cut(list, func(t Ticket) paging.Key { return paging.By.Text(string(t.ID)) }, q.Cursor, cmp.Or(max(q.Limit, 0), 50))
		if err == nil {
			page, err = paging.Map(cut, func(t Ticket) (TicketFile, error) { return svc.fileFor(tx, by, t) })
		}
		return err
	})
	if err != nil {
		return domain.Page[TicketFile]{}, nil, err
	}
	return page, counts, nil
}

var indonesianStates = map[State]string{
	Waiting:    "menunggu",
	Called:     "dipanggil",
	Informed:   "diberi informasi",
	Served:     "dilayani di sini",
	Referred:   "dirujuk",
	Registered: "didaftarkan",
	Left:       "tidak hadir",
}

// TicketTable is all pages of Tickets to take away, without anything that visitors said.
func (svc *Service) TicketTable(ctx context.Context, by domain.Actor, q Query, lang domain.Language) (paging.Table, error) {
	out := paging.New("antrean", lang, "Tanggal|Nomor|Layanan|Keadaan|Datang|Dipanggil|Selesai", "Day|Number|Desk|State|Came|Called|Ended")
	clock := func(at time.Time) string {
		if at.IsZero() {
			return ""
		}
		return at.In(svc.cfg.Zone).Format("15:04")
	}
	err := svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		desks, err := loadDesks(tx)
		if err != nil {
			return err
		}
		list, _, err := svc.matching(tx, q)
		for _, t := range list {
			desk, _ := desks.Desk(t.Desk)
			state := indonesianStates[t.State]
			if lang == domain.English {
				state = string(t.State)
			}
			out.Rows = append(out.Rows, []string{string(t.Day), t.Number, desk.Name, state, clock(t.Came), clock(t.Called), clock(t.Ended)})
		}
		return err
	})
	return out, err
}
