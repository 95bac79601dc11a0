package tasklist

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// key identifies a task while it waits. It hashes only what the reader is shown.
func (f candidate) key() string {
	switch {
	case f.due != nil && !f.Secret:
		return KeyOfDue(*f.due)
	case f.Notice != nil:
		return KeyOfNotice(f.Notice.ID)
	case f.isAcknowledged(): // a new cause must not count as acknowledged
		return hashKey(f.Kind, f.Page(), f.Number, f.Balai, f.Words, f.Since.UnixNano(), f.Due.Unix())
	case f.isGroup: // its handoff is that of the most pressing person, who changes while the form is open
		return hashKey(f.Kind, f.Page(), f.Balai)
	case f.Kind == LeftOver:
		return hashKey(f.Kind, f.Page(), f.Words, f.Due.Unix())
	}
	return hashKey(f.Kind, f.Page(), f.Handoff, f.Balai, f.Words, f.At.Unix())
}

// KeyOfDue returns the TaskItem.Key of d.
func KeyOfDue(d care.Due) string { return hashKey(d.Case, d.ID, d.Step) }

// KeyOfNotice returns the TaskItem.Key of the notice with an id.
func KeyOfNotice(id string) string { return hashKey(ToKnow, id) }

func hashKey(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, parts...))
	return hex.EncodeToString(sum[:16])
}

func (f candidate) isAcknowledged() bool {
	return !f.Secret && (f.Acknowledge || kindOf(&f.TaskItem).Acknowledged)
}

// acknowledgements is a user's row of table.Acknowledgements: until when each task is hidden, by its key.
type acknowledgements map[string]time.Time

var acknowledgementsTable = stored.Table[acknowledgements]{Name: table.Acknowledgements}

// keptAcknowledged bounds the row. Nearly all acknowledged tasks lapse sooner by themselves.
const keptAcknowledged = 30 * 24 * time.Hour

func acknowledgementsOf(tx domain.Tx, user domain.UserID) (acknowledgements, error) {
	all := acknowledgements{}
	_, err := acknowledgementsTable.Get(tx, domain.NodeOwner, user, &all)
	return all, err
}

// Acknowledge takes a task or a piece of news off the list of by alone. A key that is not on that list
// changes nothing. The error is Conflict for a task that only its form can end.
func (x *Index) Acknowledge(ctx context.Context, by domain.Actor, key string) error {
	if err := x.Refresh(ctx); err != nil {
		return err
	}
	task, found, err := x.find(ctx, by, key, append(x.forWhom(by), x.newsFor(by)...))
	if err != nil || !found {
		return err
	}
	if !task.isAcknowledged() {
		return domain.Conflict.Because("this task ends when its form is saved; open it from your task list")
	}
	now, hiddenFor := x.cfg.Clock().UTC(), kindOf(&task.TaskItem).ReturnsAfter
	if hiddenFor == 0 {
		hiddenFor = keptAcknowledged
	}
	return x.cfg.UpdateOwn(ctx, by, func(tx domain.Tx) error {
		if task.Notice != nil {
			return access.Notice{ID: task.Notice.ID, To: task.Notice.To}.Drop(tx)
		}
		all, err := acknowledgementsOf(tx, by.User)
		if err != nil {
			return err
		}
		maps.DeleteFunc(all, func(_ string, until time.Time) bool { return !until.After(now) })
		all[key] = now.Add(hiddenFor)
		return acknowledgementsTable.Put(tx, domain.NodeOwner, by.User, all)
	})
}

// IsOpen reports whether the task with a key waits for by, or is due in a case that they may read. The
// case may be empty. It shows nothing of the task, so it records no read.
func (x *Index) IsOpen(ctx context.Context, by domain.Actor, key string, in domain.CaseID) (bool, error) {
	if err := x.Refresh(ctx); err != nil {
		return false, err
	}
	_, found, err := x.find(ctx, by, key, append(x.forWhom(by), x.duesIn(in)...))
	return found, err
}

func (x *Index) duesIn(id domain.CaseID) (list []candidate) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if k := x.things.get(rowOf(id)); k != nil {
		for _, d := range k.duesWhere(anyDue) {
			list = append(list, candidate{Task: x.task(d), on: k.on(), due: &d})
		}
	}
	return list
}

func (x *Index) find(ctx context.Context, by domain.Actor, key string, list []candidate) (task candidate, found bool, err error) {
	err = x.look(ctx, by, func(tx *domain.GuardedTx) error {
		shown, _, err := x.shownToToken(tx, by, list)
		if err != nil {
			return err
		}
		folded, err := x.foldGroups(tx, by, slices.Clone(shown))
		task, found = domain.First(append(shown, folded...), func(f candidate) bool { return f.key() == key })
		return err
	})
	return task, found, err
}

// withoutDone leaves out the tasks in which by has done their part, although the cause is still stored.
func (x *Index) withoutDone(tx domain.Tx, by domain.Actor, list []candidate) ([]candidate, error) {
	if slices.ContainsFunc(list, candidate.isAcknowledged) {
		hidden, err := acknowledgementsOf(tx, by.User)
		if err != nil {
			return nil, err
		}
		now := x.cfg.Clock()
		isHidden := func(f candidate) bool { return f.isAcknowledged() && hidden[f.key()].After(now) }
		for i, f := range list {
			if f.Kind == BedAhead && isHidden(f) {
				list[i] = f.awaitingArrival()
			}
		}
		list = slices.DeleteFunc(list, isHidden)
	}
	if !slices.ContainsFunc(list, candidate.isHandoffStep) {
		return list, nil
	}
	taken, err := x.stepsUnderWay(tx)
	if err != nil {
		return nil, err
	}
	err = addCommittedSteps(tx, list, taken)
	return slices.DeleteFunc(list, func(f candidate) bool { return f.isHandoffStep() && taken[f.Handoff] }), err
}

// awaitingArrival follows a bed that is ready: the person stays on the list, even if the sender records no departure.
func (f candidate) awaitingArrival() candidate {
	f.Kind = Travels
	if f.Count > 0 {
		f.Path += groupPages[Travels]
		f.Form = f.Path
	} else {
		f.Path = handoverPath(f.Handoff)
	}
	return f
}

// addCommittedSteps adds the steps that have left the outbox since the index was refreshed. Their tasks
// would otherwise seem open for a moment, just when the user has saved the form.
func addCommittedSteps(tx domain.Tx, list []candidate, taken map[domain.HandoffID]bool) error {
	for _, f := range list {
		if !f.isHandoffStep() {
			continue
		}
		var current referral.Stored
		if _, err := referral.StoredHandoffsTable.Get(tx, domain.NodeOwner, f.Handoff, &current); err != nil {
			return err
		}
		next := ordinaryKind(current.Shown(), journey.Of(current.Shown()))
		if awaitsArrival := next == BedAhead && f.Kind == Travels; next != f.Kind && !awaitsArrival {
			taken[f.Handoff] = true
		}
	}
	return nil
}

var handoffSteps = []string{ToAnswer, ToAgreeToCancel, Answered, Travels, Serves, ToArrange, JourneyOut, JourneyIn, ToHandOver}

func (f candidate) isHandoffStep() bool {
	return f.Handoff != "" && slices.Contains(handoffSteps, f.Kind)
}

// receipts are the acts that a node sends by itself.
var receipts = []string{"deliver", "read"}

// stepsUnderWay returns the handoffs whose next step is on its way to the ledger, or waits for the head, whose
// one task is then to sign it. If a step is stuck in the outbox, its task returns, and its page says why.
func (x *Index) stepsUnderWay(tx domain.Tx) (map[domain.HandoffID]bool, error) {
	queued, err := referral.QueuedTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	taken := map[domain.HandoffID]bool{}
	for _, step := range queued {
		if !slices.Contains(receipts, step.Act) && step.Created.Add(telephoneAfter).After(x.cfg.Clock()) {
			taken[step.Handoff] = true
		}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, k := range x.things.others {
		if k.hasTask(ToSign) {
			taken[k.allTasks()[0].Prepares] = true
		}
	}
	return taken, nil
}
