package frontdesk

import (
	"context"
	"fmt"
	"regexp"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/registers"
	"serasi/node/platform/access"
)

// A TicketID is the day and the number of a ticket: 2026-11-23-A014.
type TicketID string

// TicketPattern is the regular expression of a TicketID.
const TicketPattern = `^[0-9]{4}-[0-9]{2}-[0-9]{2}-[A-Z][0-9]{3}$`

var ticketShape = regexp.MustCompile(TicketPattern)

// State says how far a visit is. The words are stored.
type State string

// The states. All but the first two are ends.
const (
	Waiting    State = "waiting"
	Called     State = "called"
	Informed   State = "informed"
	Served     State = "served"
	Referred   State = "referred"
	Registered State = "registered" // the help goes on in a case
	Left       State = "left"       // did not come when called
)

// States lists all states, and Ends those in which a visit is over.
var (
	States = []State{Waiting, Called, Informed, Served, Referred, Registered, Left}
	Ends   = States[2:]
)

// A Ticket is a place in the queue. It holds no name, no need and no case.
type Ticket struct {
	ID          TicketID       `json:"id"`
	Day         domain.Day     `json:"day"`
	Number      string         `json:"number" doc:"As printed and called: A 14"`
	Desk        string         `json:"desk" doc:"Letter of the desk where it is now"`
	State       State          `json:"state" doc:"waiting, called, informed, served, referred, registered or left"`
	Urgency     domain.Urgency `json:"urgency"`
	Priority    bool           `json:"priority,omitempty" doc:"An older or disabled person"`
	HasCase     bool           `json:"hasCase,omitempty" doc:"What the visitor said is in a case"`
	Appointment time.Time      `json:"appointment,omitzero"`
	Came        time.Time      `json:"came"`
	Queued      time.Time      `json:"queued,omitzero" doc:"Start of the wait at this desk; left out if the visitor did not queue"`
	Due         time.Time      `json:"due,omitzero" doc:"By when the service standard wants it called"`
	Called      time.Time      `json:"called,omitzero"`
	CalledBy    domain.UserID  `json:"calledBy,omitempty"`
	Ended       time.Time      `json:"ended,omitzero"`
	FollowUp    bool           `json:"followUp,omitempty" doc:"It was urgent and missed its call. End it again to say what was done"`
}

var openTicketsTable = stored.Table[Ticket]{Name: table.OpenTickets}

var ticketsTable = stored.Table[Ticket]{Name: table.Tickets}

// Open reports whether the visit is not over yet.
func (t Ticket) Open() bool { return t.State == Waiting || t.State == Called }

// isUnsettled reports whether somebody has yet to do something about t.
func (t Ticket) isUnsettled() bool { return t.Open() || t.FollowUp }

// Overlong is when t has waited twice as long as the standard allows.
func (t Ticket) Overlong() time.Time { return t.Due.Add(domain.Since(t.Due, t.Queued)) }

// enqueue lets t wait at a desk. Coming early to an appointment does not count as waiting.
func (t *Ticket) enqueue(d Desk, now time.Time) {
	t.Desk, t.State, t.Queued, t.Called, t.CalledBy = d.Letter, Waiting, now, time.Time{}, ""
	if t.Appointment.After(now) {
		t.Queued = t.Appointment
	}
	t.Due = t.Queued.Add(time.Duration(d.WaitMinutes) * time.Minute)
}

func loadTicket(tx domain.Tx, id TicketID) (t Ticket, err error) {
	found := false
	if ticketShape.MatchString(string(id)) {
		found, err = ticketsTable.Get(tx, domain.NodeOwner, id, &t)
	}
	if err == nil && !found {
		err = domain.NotFound.Because("there is no such queue number")
	}
	return t, err
}

// saveTicket keeps a copy of unsettled tickets in a table of their own, so that the queue reads no history.
func saveTicket(tx domain.Tx, t Ticket) error {
	if err := ticketsTable.Put(tx, domain.NodeOwner, t.ID, t); err != nil {
		return err
	}
	if t.isUnsettled() {
		return openTicketsTable.Put(tx, domain.NodeOwner, t.ID, t)
	}
	return tx.Delete(table.OpenTickets, domain.NodeOwner, string(t.ID))
}

// auditWords name a ticket in the audit trail. Anything else that came as an id stays out of it.
func (id TicketID) auditWords() string { return "ticket " + ticketShape.FindString(string(id)) }

// changeOpenTicket runs f on a ticket that has not ended, and saves it. A missed call is no end yet
// for somebody who comes back on the same day, or whose matter was urgent.
func (svc *Service) changeOpenTicket(
	ctx context.Context, by domain.Actor, id TicketID, f func(*domain.GuardedTx, *Ticket) error,
) (t Ticket, err error) {
	err = svc.cfg.Write(ctx, by, access.ServeCounter, id.auditWords(), func(tx *domain.GuardedTx) error {
		if t, err = loadTicket(tx, id); err != nil {
			return err
		}
		if !t.isUnsettled() && (t.State != Left || t.Day != svc.cfg.Today()) {
			return domain.Conflict.Because("the visit of number %s has ended already", t.Number)
		}
		if err := f(tx, &t); err != nil {
			return err
		}
		return saveTicket(tx, t)
	})
	return t, err
}

// A TicketEnd says how a visit ended.
type TicketEnd struct {
	State  State  `json:"state" doc:"informed, served, referred or left"`
	Answer string `json:"answer,omitempty" doc:"What the visitor was told or given"`
	To     string `json:"to,omitempty" doc:"Where the visitor was referred"`
	Rating int    `json:"rating,omitempty" doc:"The visitor's satisfaction, 1 to 4 (best), if asked; only the month's sum is kept"`
}

func (e TicketEnd) check() (f domain.Checker) {
	f.OneOf("state", string(e.State), domain.StringsOf(Informed, Served, Referred, Left)...)
	f.Text("answer", e.Answer, MaxNeed)
	if e.State == Referred {
		f.Need("to", e.To, domain.MaxValue)
	} else if e.To != "" {
		f.Addf("to", "is only for somebody who is referred")
	}
	if e.Rating < 0 || e.Rating > registers.BestRating {
		f.Addf("rating", "must be a rating from 1 to %d", registers.BestRating)
	} else if e.Rating > 0 && e.State == Left {
		f.Addf("rating", "is only for somebody who came to the desk")
	}
	return f
}

// End ends a visit and counts it in the month in which the visitor came. An urgent visitor who missed
// the call stays on the pages of the day until the visit is ended once more, with what was done.
func (svc *Service) End(ctx context.Context, by domain.Actor, id TicketID, e TicketEnd) (Ticket, error) {
	if err := domain.JoinFieldErrors(e.check()...); err != nil {
		return Ticket{}, err
	}
	return svc.changeOpenTicket(ctx, by, id, func(tx *domain.GuardedTx, t *Ticket) error {
		row, err := loadVisitor(tx, id)
		if err != nil {
			return err
		}
		again := t.State == Left
		if again && e.State == Left && domain.Visible(e.Answer) == "" {
			return domain.JoinFieldErrors(domain.FieldError{Field: "answer", Words: "is missing"})
		}
		row.Answer, row.To, row.EndedBy = e.Answer, e.To, by.User
		if err := undoMiss(tx, t); err != nil {
			return err
		}
		if err := svc.finish(tx, t, e.State); err != nil {
			return err
		}
		t.FollowUp = e.State == Left && !again && t.Urgency != domain.NotUrgent
		if e.Rating > 0 {
			if err := registers.CountRating(tx, t.Day, e.Rating); err != nil {
				return err
			}
		}
		if err := svc.noteInCase(tx, by, row); err != nil {
			return err
		}
		if err := svc.answerRequest(tx, by, *t, row); err != nil {
			return err
		}
		return saveVisitor(tx, id, row)
	})
}

func (svc *Service) finish(tx domain.Tx, t *Ticket, end State) error {
	t.State, t.Ended = end, svc.now()
	if err := countEnd(tx, *t, 1); err != nil {
		return fmt.Errorf("count ticket %s: %w", t.ID, err)
	}
	return nil
}

// undoMiss takes back the end of a visitor who missed the call, so that the visit counts once.
func undoMiss(tx domain.Tx, t *Ticket) error {
	if t.State != Left {
		return nil
	}
	err := countEnd(tx, *t, -1)
	t.State, t.Ended, t.FollowUp = Waiting, time.Time{}, false
	return err
}

// Move lets a visitor wait at another desk, or again at the same one, also after a missed call. The
// visitor keeps the number, and the place that the time of arrival gives.
func (svc *Service) Move(ctx context.Context, by domain.Actor, id TicketID, desk string) (Ticket, error) {
	return svc.changeOpenTicket(ctx, by, id, func(tx *domain.GuardedTx, t *Ticket) error {
		d, err := openDesk(tx, desk)
		if err != nil {
			return err
		}
		if err := undoMiss(tx, t); err != nil {
			return err
		}
		t.enqueue(d, svc.now())
		return svc.checkIsOfToday(*t)
	})
}

// checkIsOfToday keeps an old ticket out of the queue: somebody else holds its number today.
func (svc *Service) checkIsOfToday(t Ticket) error {
	if t.Day != svc.cfg.Today() {
		return domain.Conflict.Because("number %s is of another day; end it and give a new one", t.Number)
	}
	return nil
}
