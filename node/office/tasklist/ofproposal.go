package tasklist

import (
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// aboutProposal makes the task of a prepared step lead to the page of its handoff, which shows the proposal.
// The head has no other task for that step, so it also gets the urgency and the deadline of the handoff.
func aboutProposal(e todo.TaskItem, h referral.Handoff) todo.TaskItem {
	if h.ID == "" {
		return e
	}
	e.Path = "/rujukan/" + string(h.ID)
	if s := h.Summary; s != nil && e.Case == "" {
		e.Name, e.Number, e.Urgency, e.Dangers = s.Initials, s.Number, todo.Urgent(s.Urgency), s.Dangers
	}
	isDueEarlier := !h.Deadline.IsZero() && h.Deadline.Before(e.Due)
	if isDueEarlier {
		e.Due = h.Deadline
	}
	return e
}
