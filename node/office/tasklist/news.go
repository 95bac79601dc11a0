package tasklist

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// The kinds of news. News has the shape of a TaskItem but asks nothing of its reader, and Since
// is when it happened. The words stand in the catalogue of the pages as "news.<kind>".
const (
	NewsAccepted     = "accepted"      // the other balai accepted our offer
	NewsWaitlisted   = "waitlisted"    // or put the person on its waiting list
	NewsArrivedThere = "arrived there" // the person reached the other balai
	NewsArrivedHere  = "arrived here"  // or came from there
	NewsPlan         = "plan approved"
	NewsNote         = "note"       // a colleague wrote in a case; Words is the colleague's name
	NewsRegistered   = "registered" // for the counter, which registered the person; Words is the worker's name
)

// newsLasts is how long something is news: over a weekend.
const newsLasts = 3 * 24 * time.Hour

func isRecent(t, now time.Time) bool { return t.Add(newsLasts).After(now) }

// newsOfHandoff returns the good news of a handoff. Bad news is a task.
func newsOfHandoff(r *todo.Reader, h referral.Handoff) ([]todo.Task, error) {
	e := todo.TaskItem{Handoff: h.ID, Balai: h.To, Since: h.Ticks.Answered}
	for _, said := range h.Talk { // the tick is of the first answer, which may have been a question
		if said.Act == "accept" || said.Act == "wait" {
			e.Since = said.At
		}
	}
	switch {
	case h.Stage == "received" && h.Box == referral.In:
		e.Kind, e.Balai, e.Since = NewsArrivedHere, h.From, h.Ended
	case h.Box == referral.In:
	case h.Stage == "received":
		e.Kind, e.Since = NewsArrivedThere, h.Ended
	case h.Stage == "waitlisted":
		e.Kind = NewsWaitlisted
	case h.Stage == "accepted" || h.Stage == "departed" || h.Stage == "in-service":
		e.Kind = NewsAccepted
	}
	if e.Kind == "" || !isRecent(e.Since, r.Clock()) {
		return nil, nil
	}
	c, err := r.About(h.Case)
	if c == nil || err != nil {
		return nil, err
	}
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Users: r.Staff.Active(c.Lead), Roles: todo.Chiefs, May: domain.ReadCase}}}, nil
}

// newsOfCase returns what others did lately in an open case.
func (r *reader) newsOfCase(f caseFile) (list []todo.Task, err error) {
	c := f.Case
	if !isRecent(c.Changed, r.cfg.Clock()) {
		return nil, nil
	}
	leadSince, err := caseload.LeadSince(r.tx, c.ID)
	if err != nil {
		return nil, err
	}
	tell := func(user domain.UserID, may domain.Action, e todo.TaskItem) {
		// Whoever takes over many cases would otherwise get the news of each.
		isBeforeLead := e.Kind != NewsRegistered && e.Since.Before(leadSince)
		if e.Case = c.ID; user != "" && isRecent(e.Since, r.cfg.Clock()) && !isBeforeLead {
			list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Users: []domain.UserID{user}, May: may}})
		}
	}
	if slices.Contains(r.staff[c.By].Roles, domain.FrontDesk) {
		tell(c.By, domain.Find, todo.TaskItem{Kind: NewsRegistered, Words: r.staff[c.Lead].Name, Since: c.Opened})
	}
	if p := care.PlanOf(f.Plans).Current; p != nil && p.Data.ApprovedBy != c.Lead {
		path := "/kasus/" + string(c.ID) + "/rencana"
		tell(c.Lead, domain.ReadCase, todo.TaskItem{Kind: NewsPlan, Path: path, Since: p.Data.Approved})
	}
	notes, err := noteindex.Of(r.tx, c.ID)
	if err != nil {
		return nil, err
	}
	last := todo.TaskItem{Kind: NewsNote}
	for _, n := range notes.All {
		if author, here := r.staff[n.By]; here && n.By != c.Lead && !n.Confidential && n.Written.After(last.Since) {
			last.Words, last.Since = author.Name, n.Written
		}
	}
	tell(c.Lead, domain.ReadCase, last)
	return list, nil
}

// newsFor returns the news for by, newest first, as far as their name and their roles tell.
func (x *Index) newsFor(by domain.Actor) (list []candidate) {
	asked := addresseesOf(by)
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.whom.of(asked...) {
		for _, w := range k.more().news {
			if isRecent(w.Since, x.cfg.Clock()) && k.addresses(w.For, asked) {
				list = append(list, candidate{Task: w, on: k.on(), veiled: true})
			}
		}
	}
	slices.SortFunc(list, func(a, b candidate) int {
		return cmp.Or(b.Since.Compare(a.Since), cmp.Compare(a.on.id, b.on.id), cmp.Compare(a.Kind, b.Kind))
	})
	return list
}

// shownNews returns the news that by may know of, newest first. Unlike a task, news of a secret case
// leaves no trace for the head.
func (x *Index) shownNews(tx *domain.GuardedTx, by domain.Actor) (shown []candidate, err error) {
	list, err := x.withoutDone(tx, by, x.newsFor(by))
	if err != nil {
		return nil, err
	}
	for _, f := range list {
		if err := x.may(tx, by, f); err == nil {
			f.at = string(paging.By.Newest(f.Since).Text(string(f.on.id)).Text(f.Kind))
			shown = append(shown, f)
		} else if !errors.Is(err, domain.Forbidden) {
			return nil, err
		}
	}
	return shown, nil
}
