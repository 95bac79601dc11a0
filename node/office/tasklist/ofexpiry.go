package tasklist

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/todo"
	"serasi/node/office/renewal"
	"serasi/node/platform/expiry"
)

// The kinds of task about what ends at a partner.
const (
	AccreditationEnds = "accreditation" // of a partner
	AgreementEnds     = "agreement"     // with a partner, and no later one follows it
)

// GrantEnded tells its holder that a grant has run out, whether or not it hides anybody. Words is the group.
const GrantEnded = "grant ended"

// expiryRow stands for all expiries of one kind. It is no stored row.
func expiryRow(s renewal.Source) row { return row{id: "expiry " + string(s.Kind)} }

// ofExpiries returns the reminders of an expiryRow.
func (r *reader) ofExpiries(at row) (*entry, error) {
	source, _ := domain.First(renewal.Sources, func(s renewal.Source) bool { return expiryRow(s) == at })
	list, err := source.Read(r.tx, r.cfg.Zone)
	t := &entry{}
	for _, e := range list {
		if !e.Planned {
			t.tasks = append(t.tasks, r.ofRenewal(source, e)...)
		}
		if e.Kind == expiry.Grant {
			t.tasks = append(t.tasks, ofEndedGrant(e))
		}
	}
	return t, err
}

// ofRenewal reminds whoever can renew e. What supervisors renew also goes to the head in its last week.
func (r *reader) ofRenewal(source renewal.Source, e expiry.Expiry) (list []todo.Task) {
	task := todo.TaskItem{Kind: string(e.Kind), Words: e.Name, Path: e.Path, Due: e.Ends.Add(-time.Nanosecond).Truncate(time.Minute)}
	if e.Detail != "" && e.Kind != expiry.Agreement { // whose words are released
		task.Words += ", " + e.Detail
	}
	switch source.Role {
	case "":
		list = []todo.Task{{TaskItem: task, For: todo.Assignees{Users: []domain.UserID{e.Holder}}}}
	case domain.Supervisor:
		list = r.staff.Escalate(task, source.Right, source.Role, todo.Chiefs, task.Due.Add(-todo.Week))
	default:
		list = []todo.Task{{TaskItem: task, For: todo.Assignees{Roles: []domain.Role{source.Role}, May: source.Right}}}
	}
	for i, w := range list {
		list[i].From = cmp.Or(w.From, e.RemindFrom(r.cfg.Zone))
		list[i].Until = cmp.Or(w.Until, e.ListedUntil())
	}
	return list
}

// addCaseExpiries reminds the lead, once for each kind and last day, which is in Words. A deadline would make the case late.
func (r *reader) addCaseExpiries(t *entry, c domain.Case) error {
	if !c.InCare() || !r.staff.Works(c.Lead) {
		return nil
	}
	list, err := expiry.OfCase(r.tx, c.ID, r.cfg.Zone)
	for _, e := range list {
		task := todo.TaskItem{Kind: string(e.Kind), Case: c.ID, Number: c.Number, Words: string(e.LastDay), Path: e.Path}
		if e.Planned || slices.ContainsFunc(t.tasks, func(w todo.Task) bool { return w.Kind == task.Kind && w.Words == task.Words }) {
			continue
		}
		lead := todo.Assignees{Users: []domain.UserID{c.Lead}, May: domain.ReadCase}
		t.tasks = append(t.tasks, todo.Task{TaskItem: task, For: lead, From: e.RemindFrom(r.cfg.Zone), Until: e.ListedUntil()})
	}
	return err
}

func ofEndedGrant(e expiry.Expiry) todo.Task {
	return todo.Task{
		TaskItem: todo.TaskItem{Kind: GrantEnded, Words: e.Detail, Path: "/akun", Since: e.Ends},
		For:      todo.Assignees{Users: []domain.UserID{e.Holder}},
		From:     e.Ends,
		Until:    e.Ends.AddDate(0, 0, expiry.NoticeDays),
	}
}

// foldGrants makes one task of all grants to renew, with the earliest deadline.
func foldGrants(list []candidate) []candidate {
	var task candidate
	out := list[:0]
	for _, f := range list {
		if f.Kind != string(expiry.Grant) {
			out = append(out, f)
			continue
		}
		count := task.Count + 1
		if count == 1 || f.Due.Before(task.Due) {
			task = f
		}
		task.Count, task.Words = count, ""
	}
	if task.Count == 0 {
		return out
	}
	return append(out, task)
}

// Expiries returns all that ends on a date and that by can renew, the earliest first. It names no client.
func (x *Index) Expiries(ctx context.Context, by domain.Actor) ([]expiry.Expiry, error) {
	all, guard := []expiry.Expiry{}, x.cfg.ForReading()
	err := guard.Authorize(ctx, by, domain.ReadStatus, "", func(tx domain.Tx) error {
		for _, source := range renewal.Sources {
			err := guard.Authorizer.Check(tx, by, cmp.Or(source.Right, domain.ReadStatus), nil)
			if errors.Is(err, domain.Forbidden) {
				continue
			}
			if err != nil {
				return err
			}
			list, err := source.Read(tx, x.cfg.Zone)
			if err != nil {
				return err
			}
			all = append(all, slices.DeleteFunc(list, func(e expiry.Expiry) bool {
				isOfAnother := source.Right == "" && e.Holder != by.User
				return isOfAnother || !e.IsListed(x.cfg.Clock())
			})...)
		}
		return nil
	})
	slices.SortStableFunc(all, func(a, b expiry.Expiry) int {
		return cmp.Or(cmp.Compare(a.LastDay, b.LastDay), cmp.Compare(a.Name, b.Name))
	})
	return stored.ZeroOnError(all, err)
}
