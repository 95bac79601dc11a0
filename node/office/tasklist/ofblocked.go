package tasklist

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// Unsendable is the kind of task for a referral that waits for the head, and could no longer be signed.
const Unsendable = "unsendable"

// ofBlocked gives the writer the task that they would have if the head had sent the referral back.
func ofBlocked(p referral.Draft, c *domain.Case, staff todo.Staff) []todo.Task {
	if !p.Blocked || p.State != referral.PreparedWaiting {
		return nil
	}
	p.State = referral.PreparedReturned
	list := ofPrepared(p, c, staff)
	for i := range list {
		list[i].Kind = Unsendable
	}
	return list
}
