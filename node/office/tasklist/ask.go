package tasklist

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

const (
	usualPage = 200
	// restsAfter is how long a case lies untouched before it is a task.
	restsAfter = 14 * 24 * time.Hour
)

// candidate is a thing that waits for somebody who asks.
type candidate struct {
	todo.Task
	on  subject
	due *care.Due // of a task

	house   *access.Workplace // of a dose; see foldRounds
	isGroup bool              // it stands for several people of a collective referral; see foldGroups

	arrivedWith string // the collective referral of somebody who has just come; see foldArrivals

	watch  *watch        // of a marked case; shown makes the task
	inCase bool          // it is asked what the mark waits for, and not what it asks of the reader
	signs  []danger.Sign // those that the reader sees

	veiled bool   // by may know the initials and no more
	at     string // where it stands in the list; see place

	part  Part   // see assignRows
	group string // the row that it may fold into; "": none
}

// TaskItems returns a page of what waits for by, the most urgent first. Without its grant, a secret
// task shows only to whoever may give the grant, and only as waiting. Tasks records the read
// before it answers.
//
// The error is Invalid if the cursor was not given out here.
func (x *Index) TaskItems(ctx context.Context, by domain.Actor, q TaskQuery) (page TaskItems, err error) {
	limit := cmp.Or(q.Limit, usualPage)
	if limit < 1 || limit > usualPage {
		return page, domain.JoinFieldErrors(domain.FieldError{Field: "limit", Words: "must be 1 to 200"})
	}
	if err := x.Refresh(ctx); err != nil {
		return page, err
	}
	err = x.lookAtPeople(ctx, by, func(tx *domain.GuardedTx) (bool, error) {
		list, partial, err := x.selected(tx, by, q)
		if err != nil {
			return false, err
		}
		page.Partial, page.Total = partial, len(list)
		if q.From != "" {
			from := slices.IndexFunc(list, func(f candidate) bool { return f.key() == q.From })
			list = list[max(from, 0):]
		}
		cut, err := paging.Cut(list, candidate.sortKey, q.Cursor, limit)
		if err != nil {
			return false, err
		}
		if page.Next = cut.Next; cut.Next != "" {
			last := cut.Items[len(cut.Items)-1].at
			page.More = len(list) - slices.IndexFunc(list, func(f candidate) bool { return f.at > last })
		}
		page.Items, err = x.withPersons(tx, by, cut.Items)
		return slices.ContainsFunc(cut.Items, candidate.isPrivate), err
	})
	if err != nil {
		return TaskItems{}, fmt.Errorf("what waits: %w", err)
	}
	page.Partial = page.Partial || x.lostRows()
	return page, nil
}

// selected returns, in order, all that q asks for and by may know of.
func (x *Index) selected(tx *domain.GuardedTx, by domain.Actor, q TaskQuery) (list []candidate, partial bool, err error) {
	if q.Group == GroupNews {
		list, err = x.shownNews(tx, by)
		return list, false, err
	}
	if list, err = x.candidates(tx, by, q); err != nil {
		return nil, false, err
	}
	if list, partial, err = x.shownToToken(tx, by, list); err != nil {
		return nil, false, err
	}
	if q.Case == "" {
		x.markRisks(tx, by, list)
	}
	if q.Kind == "" {
		if list, err = x.foldGroups(tx, by, list); err != nil {
			return nil, false, err
		}
	}
	sortByPlace(list)
	now := x.cfg.Clock().In(x.cfg.Zone)
	if q.Group != "" {
		assignRows(list, by, now)
	}
	return slices.DeleteFunc(list, func(f candidate) bool {
		return q.Kind != "" && f.Kind != q.Kind || // a mark has its kind only now
			q.Section != "" && sectionOf(f.TaskItem, by, now) != q.Section ||
			f.group != q.Group
	}), partial, nil
}

func (f candidate) sortKey() paging.Key { return paging.By.Text(f.at) }

func sortByPlace(list []candidate) {
	paging.Sort(list, func(f *candidate) string {
		f.at = f.place()
		return f.at
	})
}

// lostRows reports whether some rows could not be read.
func (x *Index) lostRows() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.lost > 0
}

// candidates returns what q asks for, as far as names and roles tell.
func (x *Index) candidates(tx *domain.GuardedTx, by domain.Actor, q TaskQuery) (list []candidate, err error) {
	switch {
	case q.Case != "":
		_, refused := tx.Case(domain.ReadCase, q.Case)
		if refused != nil {
			if _, entrusts, err := tx.Listed(domain.Entrust, q.Case); !entrusts {
				return nil, cmp.Or(err, refused)
			}
		}
		duty, err := access.DutyOf(tx)
		if err != nil {
			return nil, err
		}
		if list = x.inCase(q.Case, duty); refused != nil {
			list = slices.DeleteFunc(list, func(f candidate) bool { return !lacksWorker(f.Kind) })
		}
	case q.Kind == ToClass:
		list = x.eachUnclassed()
	default:
		list = slices.DeleteFunc(x.forWhom(by), func(f candidate) bool { return x.isUnsignable(tx, f) })
	}
	if q.Kind != "" && q.Kind != InboundEmergency { // shown gives that kind
		list = slices.DeleteFunc(list, func(f candidate) bool { return f.Kind != q.Kind && f.watch == nil })
	}
	return list, nil
}

// eachUnclassed are the cases whose secrecy the head has yet to decide about.
func (x *Index) eachUnclassed() (list []candidate) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.unclassed {
		list = append(list, candidate{Task: ofClass(k.on()), on: k.on()})
	}
	return list
}

// ofClass is one of the cases that ofClasses counts.
func ofClass(on subject) todo.Task {
	w := ofClasses(0)
	w.Case, w.Path, w.Since = on.id, "/kasus/"+string(on.id)+"/rahasia", on.changed
	return w
}

// lacksWorker reports whether a task is that nobody looks after a case.
func lacksWorker(kind string) bool { return kind == NoWorker || kind == WorkerLeft }

// Dues returns the tasks of a user in all cases, or of everybody if of is empty.
func (x *Index) Dues(ctx context.Context, of domain.UserID) (list []care.Due, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if of == "" {
		for k := range x.things.all {
			list = append(list, k.duesWhere(anyDue)...)
		}
		return list, nil
	}
	for k := range x.whom.of(addressee{user: of}) {
		list = append(list, k.duesWhere(func(d care.Due) bool { return d.For == of })...)
	}
	return list, nil
}

// Drafts returns the rows of the drafts about cases that a user has not sent: the case
// that owns each, and its id.
func (x *Index) Drafts(ctx context.Context, of domain.UserID) (rows [][2]string, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.whom.of(addressee{user: of}) {
		if at := k.more().at; at.table == table.Drafts {
			rows = append(rows, [2]string{at.owner, at.id})
		}
	}
	return rows, nil
}

// addresseesOf returns by as a person, and then in each role of the account.
func addresseesOf(by domain.Actor) []addressee {
	asked := []addressee{{user: by.User}}
	for _, r := range by.Roles {
		asked = append(asked, addressee{role: r})
		if r == domain.Supervisor {
			asked = append(asked, addressee{role: r, unit: "unit " + by.Unit}, addressee{role: anySupervisor})
		}
	}
	return asked
}

// forWhom returns what waits for by now, as far as their name and their roles tell.
func (x *Index) forWhom(by domain.Actor) (list []candidate) {
	now := x.cfg.Clock()
	soon := domain.DayOf(now.In(x.cfg.Zone)).Plus(todo.DaysAhead)
	asked := addresseesOf(by)
	for _, r := range x.temporaryRoles(by, now) {
		asked = append(asked, addressee{role: r})
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if w := ofClasses(len(x.unclassed)); w.Count > 0 && slices.ContainsFunc(w.For.Roles, func(r domain.Role) bool { return slices.Contains(by.Roles, r) }) {
		list = append(list, candidate{Task: w})
	}
	if slices.Contains(by.Roles, domain.Head) {
		list = append(list, x.ofDormitoriesWithoutGiver(now)...)
		for _, w := range x.ofMonths(now) {
			list = append(list, candidate{Task: w})
		}
	}
	list = append(list, x.ofDecree(by, now)...)
	for k := range x.whom.of(asked...) {
		on, more := k.on(), k.more()
		group := more.arrival.collective()
		if more.watch != nil && k.addresses(more.watch.who, asked) {
			list = append(list, candidate{on: on, watch: more.watch})
			list = append(list, x.ofMissedContacts(k, by, now)...)
		}
		for _, w := range k.allTasks() {
			if w.IsShownAt(now) && (w.For.Not != by.User || by.User == "") && k.addresses(w.For, asked) {
				list = append(list, candidate{Task: w, on: on, arrivedWith: group})
			}
		}
		for _, w := range more.rounds.tasksFor(by.User, now) {
			list = append(list, candidate{Task: w, on: on, house: more.rounds.foldsInto(w, now), arrivedWith: group})
		}
		for _, d := range k.duesWhere(func(d care.Due) bool { return d.For == by.User && d.Due <= soon }) {
			list = append(list, candidate{Task: x.task(d), on: on, due: &d})
		}
		if on.lead == by.User && k.rests(now) {
			resting := todo.TaskItem{Kind: Resting, Case: on.id, Since: on.changed}
			list = append(list, candidate{Task: todo.Task{TaskItem: resting, For: todo.Assignees{May: domain.Find}}, on: on})
		}
	}
	return foldGrants(x.foldByProviders(list))
}

// rests reports whether an open case has lain untouched for long. An imported file waits for its turn in the backlog instead,
// and a case with a plan for its review, unless the person is at risk.
func (k *kept) rests(now time.Time) bool {
	on := k.on()
	isOpen := k.shared.Value().isCase && on.state == domain.Open && !on.died
	if !isOpen || domain.Since(now, on.changed) <= restsAfter {
		return false
	}
	watch := k.more().watch
	isAtRisk := watch != nil && len(watch.file.Travelling()) > 0
	return len(k.duesWhere(func(d care.Due) bool { return d.Backlog || d.Kind == care.DueReview && !isAtRisk })) == 0
}

// inCase returns what waits in a case now, with who is waited for. What somebody is typing
// is nobody else's business.
func (x *Index) inCase(id domain.CaseID, duty access.Duty) (list []candidate) {
	now := x.cfg.Clock()
	soon := domain.DayOf(now.In(x.cfg.Zone)).Plus(todo.DaysAhead)
	x.mu.Lock()
	defer x.mu.Unlock()
	rows := slices.AppendSeq([]row{rowOf(id)}, maps.Keys(x.about[id]))
	for _, r := range rows {
		k := x.things.get(r)
		if k == nil || r.table == table.Drafts {
			continue
		}
		on, tasks := k.on(), k.allTasks()
		if watch := k.more().watch; watch != nil {
			list = append(list, candidate{on: on, watch: watch, inCase: true})
		}
		if k.shared.Value().unclassed {
			tasks = append(tasks, ofClass(on))
		}
		for _, w := range tasks {
			if w.IsShownAt(now) && !isOversight(w) {
				w.Users = w.For.Users
				w.Roles = slices.DeleteFunc(slices.Clone(w.For.Roles), func(r domain.Role) bool { return r == todo.Deputy || r == todo.OnDuty })
				if slices.Contains(w.For.Roles, todo.OnDuty) {
					w.Users = x.staff.Active(append(slices.Clone(w.Users), duty.Users...)...)
				}
				w.For.May = domain.ReadCase
				list = append(list, candidate{Task: w, on: on})
			}
		}
		for _, d := range k.duesWhere(func(d care.Due) bool { return d.Due <= soon }) {
			w := x.task(d)
			if d.For != "" {
				w.Users = []domain.UserID{d.For}
			}
			list = append(list, candidate{Task: w, on: on, due: &d})
		}
	}
	return list
}

// temporaryRoles returns what by is now beside the roles of the account: whoever signs letters in
// place of the head, and whoever is on duty.
func (x *Index) temporaryRoles(by domain.Actor, now time.Time) (roles []domain.Role) {
	x.mu.Lock()
	letters, cases := x.whom.has(addressee{role: todo.Deputy}), x.whom.has(addressee{role: todo.OnDuty})
	x.mu.Unlock()
	if !letters && !cases {
		return nil
	}
	var s letter.Settings
	var d access.Duty
	err := x.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if _, err = letter.SettingsRow.Get(tx, &s); err == nil {
			d, err = access.DutyOf(tx)
		}
		return err
	})
	if err != nil {
		x.cfg.Log("who signs letters and who is on duty is not known", "err", err)
	}
	day := string(domain.DayOf(now.In(x.cfg.Zone)))
	if slices.ContainsFunc(s.Delegations, func(d letter.Delegation) bool { return d.User == by.User && d.Holds(day) }) {
		roles = append(roles, todo.Deputy)
	}
	if slices.Contains(d.Users, by.User) {
		roles = append(roles, todo.OnDuty)
	}
	return roles
}

// task is a task as a task. A task that the node made has no text: its kind describes it.
func (x *Index) task(d care.Due) todo.Task {
	e := todo.TaskItem{
		Kind: IsDue, Words: d.What, Case: d.Case, Number: d.Number, Path: "/kasus/" + string(d.Case) + "/tugas",
		Due:   d.Due.Plus(1).In(x.cfg.Zone).Add(-time.Minute), // it may be done until the day is over
		Doubt: isDoubt(d),
	}
	if e.Where = d.Place; d.At != "" {
		e.At, _ = time.ParseInLocation(time.DateOnly+" 15:04", string(d.Due)+" "+d.At, x.cfg.Zone) // else it has no time
	}
	if d.Kind == care.DueStage {
		e.Stage = domain.Stage(d.Step)
	}
	if d.Kind != care.DueTask {
		e.Kind += " " + d.Kind
	}
	if d.Kind == care.DueStage && d.Step == int(domain.Access) {
		e.Urgency = todo.Urgent(d.Urgency)
	}
	if caseload.AsksAboutOrdinaryDouble(d.What) {
		e.Urgency = domain.Within3d
	}
	return todo.Task{TaskItem: e, For: todo.Assignees{May: domain.ReadCase}}
}

// place is where f stands in the list. It names nobody.
func (f *candidate) place() string {
	h := fnv.New64a()
	h.Write([]byte(f.Kind + "\x00" + string(f.on.id) + "\x00" + string(f.Handoff) + "\x00" + f.Path + "\x00" + f.Words))
	if f.due != nil {
		h.Write([]byte(f.due.ID))
	}
	return string(hex.AppendEncode(appendPlace(&f.TaskItem, make([]byte, 0, 64)), h.Sum(nil)))
}
