package tasklist

import (
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

func cameIn(t *todo.Task) bool { return kindOf(&t.TaskItem).Inbox != "" }

// OfHandoff returns the next step of this balai in h, and whether that stands in the inbox. While it is
// the turn of the other balai, the task has only a deadline and an urgency.
func OfHandoff(h referral.Handoff) (e todo.TaskItem, inInbox bool) {
	j := journey.Of(h)
	if journey.HasEnded(h) {
		return e, false
	}
	kind := ordinaryKind(h, j)
	for _, w := range ofHandoff(h, nil, nil) {
		if w.Kind == kind {
			return w.TaskItem, cameIn(&w)
		}
	}
	if j.Turn() == journey.Ours {
		e.Kind = kindsOfOtherSteps[j.Next().State]
	}
	if e.Due = h.Deadline; h.Summary != nil && !h.Died {
		e.Urgency = todo.Urgent(h.Summary.Urgency)
	}
	return e, false
}

// kindsOfOtherSteps name the steps of an open handoff that are not on the ordinary way, for the lists of the inbox.
var kindsOfOtherSteps = map[journey.State]string{
	journey.Locate: ToLocate, journey.ConfirmReturn: ToConfirmReturn, journey.AskStillHere: NoDeparture,
	journey.Died: todo.ToTellOfDeath, journey.Stopped: todo.ToStop, journey.Trouble: Troubled, journey.Reconcile: ToReconcile,
}

// Now is the moment from which deadlines count, in the zone of the balai.
func (x *Index) Now() time.Time { return x.cfg.Clock().In(x.cfg.Zone) }

// arrivals returns what came in and waits now, for whomever. Every page asks, so what is about no case
// and no secret is only counted: the authorizer says the same of all that have one right.
func (x *Index) arrivals() (list []candidate, open map[domain.Action]int) {
	now, open := x.cfg.Clock(), map[domain.Action]int{}
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.cameIn {
		i := slices.IndexFunc(k.tasks, func(w keptTask) bool { return cameIn(w.like) })
		like := k.tasks[i].like
		if like.From.After(now) && !kindOf(&like.TaskItem).InInboxAtOnce {
			continue
		}
		if k.id == "" && k.shared.Value().confidentiality == "" && !like.Secret {
			open[kindOf(&like.TaskItem).Inbox]++
			continue
		}
		w := k.allTasks()[i]
		if w.For = (todo.Assignees{May: kindOf(&w.TaskItem).Inbox}); k.id != "" {
			w.For.May = domain.ReadCase
		}
		list = append(list, candidate{Task: w, on: k.on()})
	}
	return list, open
}

// inbox returns how much came in and waits, as far as by may know of it, and those of them that by
// knows only as secret. Unlike the page of the day it does not ask whose turn it is among the staff.
func (x *Index) inbox(ctx context.Context, by domain.Actor) (n int, secret []todo.TaskItem, err error) {
	if err := x.Refresh(ctx); err != nil {
		return 0, nil, err
	}
	list, open := x.arrivals()
	list = slices.DeleteFunc(list, func(f candidate) bool { return !access.Authorizer{}.Ever(by, kindOf(&f.TaskItem).Inbox) })
	maps.DeleteFunc(open, func(right domain.Action, _ int) bool { return !access.Authorizer{}.Ever(by, right) })
	if len(list)+len(open) == 0 {
		return 0, nil, nil
	}
	err = x.cfg.ViewImpersonal(func(tx domain.Tx) error {
		for right, count := range open {
			one, err := x.shown(tx, by, []candidate{{Task: todo.Task{For: todo.Assignees{May: right}}}})
			if err != nil {
				return err
			}
			n += len(one) * count
		}
		for _, f := range list {
			one, err := x.shown(tx, by, []candidate{f})
			if err != nil {
				return err
			}
			if len(one) == 0 || one[0].Secret && f.on.id != "" { // what has a case has a worker with the grant
				continue
			}
			if one[0].Kind == InboundEmergency { // the inbox has no line for it
				continue
			}
			if n++; one[0].Secret {
				secret = append(secret, one[0].TaskItem)
			}
		}
		return nil
	})
	return n, secret, err
}

// Inbox returns how many things that came in wait for an answer, as far as by may know of them.
func (x *Index) Inbox(ctx context.Context, by domain.Actor) (int, error) {
	n, _, err := x.inbox(ctx, by)
	return n, err
}

// AwaitingGrant returns those of them that are secret, and that by cannot read but may give the grant for.
func (x *Index) AwaitingGrant(ctx context.Context, by domain.Actor) (secret []todo.TaskItem, err error) {
	_, secret, err = x.inbox(ctx, by)
	return secret, err
}
