package publicrequest

import (
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of tasks about requests from the public.
const (
	RequestWaits     = "home request"
	RequestWithdrawn = "home withdrawn"
	RequestPassed    = "home passed" // the other balai has not answered it
	RequestComplains = "home complaint"
	RequestCancelled = "home cancelled" // its day or hour was closed: somebody rings the asker up
	ManyRequests     = "home many"      // Words holds their number
)

var taskKinds = map[string]todo.Kind{
	RequestWaits:     {Harm: todo.HarmCare, Inbox: access.AnswerRequests, Folds: true},
	RequestWithdrawn: {Harm: todo.HarmCare, Inbox: access.AnswerRequests, Folds: true},
	RequestPassed:    {Harm: todo.HarmCare, Acknowledged: true, ReturnsAfter: todo.Within, Inbox: access.AnswerRequests},
	RequestComplains: {Harm: todo.HarmCare, Inbox: domain.WriteReport, Folds: true},
	RequestCancelled: {Harm: todo.HarmCare, Inbox: access.AnswerRequests},
	ManyRequests:     {Harm: todo.HarmCare},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds:    taskKinds,
		Sources:  []todo.Source{todo.Rows(plainCardsTable, ofCard, todo.OutlivesDeath)},
		Fold:     foldRequests,
		Bookings: bookedAskers,
	}
}

func ofCard(r *todo.Reader, q Card) ([]todo.Task, error) {
	if !q.Answered.IsZero() {
		return nil, nil
	}
	c, err := r.About(q.Case)
	if q.Doubted.IsZero() || q.To != "" {
		return ofUnanswered(q, c, r.Staff), err
	}
	q.WaitsFrom, q.Due = time.Time{}, q.Doubted // also for the chiefs at once, and before its appointment
	list := ofUnanswered(q, c, r.Staff)
	for i := range list {
		list[i].Due = time.Time{}
		list[i].TaskItem = list[i].Doubting(q.Doubted, r.Zone)
	}
	return list, err
}

// TaskOf is the task of a request without an answer.
func TaskOf(q Card) todo.TaskItem {
	e := todo.TaskItem{Kind: RequestWaits, Words: q.ID.Number(), Path: "/permintaan/" + string(q.ID), Since: q.At, Due: q.Due}
	switch {
	case q.Complaint:
		e.Kind = RequestComplains
	case q.ToCall:
		e.Kind = RequestCancelled
	case q.To != "":
		e.Kind, e.Balai = RequestPassed, q.To
	case q.Withdrawn:
		e.Kind = RequestWithdrawn
	}
	e.Traits = new(taskKinds[e.Kind])
	return e
}

// ofUnanswered lets a request wait for the front desk, and once it is due for the head too. It is
// never urgent, because a stranger could then make telephones ring at night.
func ofUnanswered(q Card, c *domain.Case, staff todo.Staff) (list []todo.Task) {
	e := TaskOf(q)
	switch {
	case q.Complaint:
		list = staff.Escalate(e, domain.WriteReport, domain.Supervisor, todo.Chiefs, q.Due)
	case c != nil:
		e.Case = c.ID
		lead := staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead)
		list = []todo.Task{
			{TaskItem: e, For: lead, Until: q.Due},
			{TaskItem: e, For: todo.Assignees{Users: lead.Users, Roles: todo.Chiefs, May: domain.ReadCase}, From: q.Due},
		}
	default:
		all := append([]domain.Role{domain.FrontDesk}, todo.Chiefs...)
		list = staff.Escalate(e, access.AnswerRequests, domain.FrontDesk, all, q.Due)
	}
	list[0].From = q.WaitsFrom
	return list
}

// requestsShownSingly keeps a flood of requests from burying the other work of a day.
const requestsShownSingly = 3

// foldRequests replaces many requests by one line with the earliest deadline.
func foldRequests(list []todo.Task) (_ todo.Task, folds bool) {
	many := todo.TaskItem{Kind: ManyRequests, Words: strconv.Itoa(len(list)), Path: "/kotak"}
	for i, t := range list {
		many.Doubt = many.Doubt || t.Doubt
		if i == 0 || t.Due.Before(many.Due) {
			many.Due = t.Due
		}
	}
	return todo.Task{TaskItem: many, For: todo.Assignees{May: access.AnswerRequests}}, len(list) > requestsShownSingly
}

// bookedAskers reads the cards, because an answered request keeps its appointment and waits for nobody.
func bookedAskers(tx *domain.GuardedTx, days []domain.Day, at time.Time) (list []care.Booking, err error) {
	if tx.May(access.AnswerRequests, nil) != nil {
		return nil, nil
	}
	cards, err := Cards(tx)
	now := at.Format("2006-01-02 15:04")
	for _, q := range cards {
		a := q.Appointment
		if !slices.Contains(days, a.Day) || a.Key() <= now {
			continue
		}
		if q.Case != "" {
			if _, reads, err := tx.Listed(domain.ReadCase, q.Case); err != nil {
				return nil, err
			} else if !reads {
				continue
			}
		}
		list = append(list, care.Booking{Kind: "request", Day: a.Day, Time: a.Time, Number: q.ID.Number(), Path: "/permintaan/" + string(q.ID)})
	}
	return list, err
}
