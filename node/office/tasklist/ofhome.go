package tasklist

import (
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/office/publicrequest"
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

func (r *reader) ofPublicRequest(t *entry, q publicrequest.Card) ([]AssignedTask, error) {
	if !q.Answered.IsZero() {
		return nil, nil
	}
	c, err := r.about(t, q.Case)
	if q.Doubted.IsZero() || q.To != "" {
		return ofPublicRequest(q, c, r.staff), err
	}
	q.WaitsFrom, q.Due = time.Time{}, q.Doubted // also for the chiefs at once, and before its appointment
	list := ofPublicRequest(q, c, r.staff)
	for i := range list {
		list[i].Due = time.Time{}
		list[i].TaskItem = list[i].doubting(q.Doubted, r.cfg.Zone)
	}
	return list, err
}

// OfRequest is the task of a request without an answer.
func OfRequest(q publicrequest.Card) TaskItem {
	e := TaskItem{Kind: RequestWaits, Words: q.ID.Number(), Path: "/permintaan/" + string(q.ID), Since: q.At, Due: q.Due}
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
	return e
}

// ofPublicRequest lets a request wait for the front desk, and once it is due for the head too. It is
// never urgent, because a stranger could then make telephones ring at night.
func ofPublicRequest(q publicrequest.Card, c *domain.Case, staff Staff) (list []AssignedTask) {
	e := OfRequest(q)
	switch {
	case q.Complaint:
		list = staff.escalate(e, domain.WriteReport, domain.Supervisor, chiefs, q.Due)
	case c != nil:
		e.Case = c.ID
		lead := staff.firstActiveOrChiefs(domain.ReadCase, c.Lead)
		list = []AssignedTask{
			{TaskItem: e, For: lead, Until: q.Due},
			{TaskItem: e, For: Assignees{Users: lead.Users, Roles: chiefs, May: domain.ReadCase}, From: q.Due},
		}
	default:
		all := append([]domain.Role{domain.FrontDesk}, chiefs...)
		list = staff.escalate(e, access.AnswerRequests, domain.FrontDesk, all, q.Due)
	}
	list[0].From = q.WaitsFrom
	return list
}

// requestsShownSingly keeps a flood of requests from burying the other work of a day.
const requestsShownSingly = 3

// foldRequests replaces many requests by one line with the earliest deadline. Those that belong to a
// case stay, because the authorizer has yet to see them.
func foldRequests(list []candidate) []candidate {
	kinds := []string{RequestWaits, RequestWithdrawn, RequestComplains}
	folds := func(f candidate) bool { return f.on.id == "" && slices.Contains(kinds, f.Kind) }
	n, many := 0, TaskItem{Kind: ManyRequests, Path: "/kotak"}
	for _, f := range list {
		if folds(f) {
			many.Doubt = many.Doubt || f.Doubt
			if n++; n == 1 || f.Due.Before(many.Due) {
				many.Due = f.Due
			}
		}
	}
	if n <= requestsShownSingly {
		return list
	}
	many.Words = strconv.Itoa(n)
	return append(slices.DeleteFunc(list, folds),
		candidate{AssignedTask: AssignedTask{TaskItem: many, For: Assignees{May: access.AnswerRequests}}})
}
