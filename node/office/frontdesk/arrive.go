package frontdesk

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// maxNumber is the highest number of a desk in one day, and the highest that the screen can say.
const maxNumber = 999

// An Arrival is somebody who has come to the counter.
type Arrival struct {
	Visitor
	Desk            string                        `json:"desk,omitempty" doc:"Its letter; without it: the first open desk"`
	Urgency         domain.Urgency                `json:"urgency,omitempty" doc:"normal (if left out), 3d, or 24h, which opens a case at once"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"Opens a secret case at once; the counter keeps nothing of what was said"`
	Case            domain.CaseID                 `json:"case,omitempty" doc:"A case of this person. If it goes on, its worker is told"`
	Appointment     time.Time                     `json:"appointment,omitzero" doc:"Today; from then on the visitor goes ahead"`
	State           State                         `json:"state,omitempty" doc:"waiting (if left out); or without queueing: called, informed, served"`
}

// checkArrival also gives a the age that follows from its birth date.
func (svc *Service) checkArrival(a *Arrival) error {
	f := a.takeAgeFromBirth(svc.now().In(svc.cfg.Zone))
	f = append(f, a.check()...)
	f.OneOf("urgency", string(a.Urgency), domain.StringsOf(domain.Within24h, domain.Within3d, domain.NotUrgent)...)
	f.OneOf("state", string(a.State), domain.StringsOf(Waiting, Called, Informed, Served)...)
	f.Codes("secrecy", domain.StringsOf(a.Confidentiality...), func(s string) bool {
		return slices.Contains(domain.ConfidentialityGroups, domain.ConfidentialityGroup(s))
	})
	f.ID("case", string(a.Case))
	if !a.Appointment.IsZero() && domain.DayOf(a.Appointment.In(svc.cfg.Zone)) != svc.cfg.Today() {
		f.Addf("appointment", "is not today")
	}
	return domain.JoinFieldErrors(f...)
}

// Arrive gives a visitor a number. An emergency also opens a case, so that it reaches whoever is on
// duty and outlives the visit. So does a secret matter, because only a case can keep it secret.
// Somebody of a known case who has a number today keeps it.
//
// The error is Invalid with the fields, Forbidden, NotFound for a.Case, or Conflict if the desk has
// no number left.
func (svc *Service) Arrive(ctx context.Context, by domain.Actor, a Arrival) (t Ticket, err error) {
	a.Urgency, a.State = cmp.Or(a.Urgency, domain.NotUrgent), cmp.Or(a.State, Waiting)
	if err := svc.checkArrival(&a); err != nil {
		return t, err
	}
	var known domain.Card
	var desk Desk
	var goesOn bool
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) (err error) {
		if desk, err = openDesk(tx, a.Desk); err == nil && a.Case != "" {
			known, goesOn, err = svc.knownCase(tx, by, a)
		}
		return err
	})
	if err != nil {
		return t, err
	}
	t = Ticket{
		Day:         svc.cfg.Today(),
		Desk:        desk.Letter,
		State:       a.State,
		Urgency:     a.Urgency,
		Priority:    a.Disabled || isOlder(cmp.Or(a.Years(), known.Age)),
		Appointment: a.Appointment.UTC(),
		Came:        svc.now(),
	}
	row := visitorRow{Visitor: a.Visitor, Earlier: a.Case}
	if !goesOn && (a.Urgency == domain.Within24h || len(a.Confidentiality) > 0) {
		_, err = svc.openCase(ctx, by, t, row, a.Confidentiality, func(tx domain.Tx, opened domain.CaseID) error {
			inCase, err := svc.moveIntoCase(tx, by, row, opened)
			if err != nil {
				return err
			}
			return svc.issueWithLine(tx, by, &t, desk, inCase)
		})
		return t, err
	}
	err = svc.cfg.Write(ctx, by, access.ServeCounter, "ticket", func(tx *domain.GuardedTx) error {
		if goesOn {
			if _, err := svc.tellWorker(tx, by, a.Case, row.noteText(), a.Urgency); err != nil {
				return err
			}
			row = visitorRow{Case: a.Case}
		}
		err := svc.issueOnce(tx, by, &t, desk, row)
		tx.Line.What = t.ID.auditWords()
		return err
	})
	return t, err
}

// isOlder reads an age such as 74 or 58-62.
func isOlder(age string) bool {
	youngest, _, _ := strings.Cut(age, "-")
	years, _ := strconv.Atoi(youngest) // 0 if nobody knows
	return years >= olderFrom
}

// tellWorker leaves a note in a case that goes on, and tells its worker that the person is here.
func (svc *Service) tellWorker(
	tx *domain.GuardedTx, by domain.Actor, id domain.CaseID, text string, urgency domain.Urgency,
) (domain.Card, error) {
	if _, err := findCase(tx, id); err != nil {
		return domain.Card{}, err
	}
	return svc.cfg.Cases.TellWorkerIn(tx, by, id, caseload.Message{Text: text, Urgency: urgency, Confidential: true})
}

// knownCase reports whether a visit can go on in a.Case. That case must be in each secrecy group of
// the visit, because colleagues read its notes, confidential ones too, without a further grant.
func (svc *Service) knownCase(tx *domain.GuardedTx, by domain.Actor, a Arrival) (card domain.Card, goesOn bool, err error) {
	c, err := findCase(tx, a.Case)
	if err != nil {
		return card, false, err
	}
	card, err = svc.cfg.Cases.FindCard(tx, by, a.Case)
	lacksGroup := slices.ContainsFunc(a.Confidentiality, func(g domain.ConfidentialityGroup) bool {
		return !slices.Contains(c.Confidentiality, g)
	})
	return card, !lacksGroup && c.State != domain.Closed && c.State != domain.HandedOver, err
}

// issueWithLine is issue inside a use case whose own line is about something else.
func (svc *Service) issueWithLine(tx domain.Tx, by domain.Actor, t *Ticket, desk Desk, row visitorRow) error {
	if err := svc.cfg.Authorizer.Check(tx, by, access.ServeCounter, nil); err != nil {
		return err
	}
	if err := svc.issueOnce(tx, by, t, desk, row); err != nil {
		return err
	}
	return svc.cfg.Record(tx, by.Did(access.ServeCounter, t.ID.auditWords()))
}

// issue gives t the next number of a desk, and writes and counts it.
func (svc *Service) issue(tx domain.Tx, by domain.Actor, t *Ticket, desk Desk, row visitorRow) error {
	prefix := string(t.Day) + "-" + desk.Letter
	n, err := nextNumber(tx, prefix)
	if err != nil {
		return err
	}
	t.ID, t.Number = TicketID(fmt.Sprintf("%s%03d", prefix, n)), fmt.Sprintf("%s %02d", desk.Letter, n)
	t.HasCase = row.Case != ""
	switch t.State {
	case Waiting:
		t.enqueue(desk, t.Came)
	case Called:
		t.Called, t.CalledBy = t.Came, by.User
	default:
		err = svc.finish(tx, t, t.State)
		if err != nil {
			return err
		}
	}
	figures := []string{visitsFigure}
	if row.Request == "" { // a request from home is counted by its own feature
		figures = append(figures, desk.Bidang.AskedFigure())
	}
	if err := saveTicket(tx, *t); err != nil {
		return err
	}
	if err := saveVisitor(tx, t.ID, row); err != nil {
		return err
	}
	return care.CountInMonth(tx, t.Day, 1, figures...)
}

// nextNumber follows the stored tickets, so a clock that is set back a day repeats no number.
func nextNumber(tx domain.Tx, prefix string) (int, error) {
	last := 0
	err := stored.EachID(tx, table.Tickets, domain.NodeOwner, prefix, func(id string) (more bool, err error) {
		digits, more := strings.CutPrefix(id, prefix)
		if more {
			last, err = strconv.Atoi(digits)
		}
		return more, err
	})
	if err == nil && last >= maxNumber {
		err = domain.Conflict.Because("this desk has given out all its numbers for today; choose another desk")
	}
	return last + 1, err
}
