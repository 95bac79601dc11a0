package caseload_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

// missVisit gives the worker 30 people with an overdue task each, and a later one for the person of the ward.
func (w *ward) missVisit() {
	today := domain.DayOf(w.now().In(wib))
	for i := range 30 {
		c := w.open(w.lead, domain.Intake{Claims: []domain.IdentityDetail{named(fmt.Sprint("Warga ", i))}})
		surely(w.Care().AddTask(ctx, w.lead, c.ID, care.Task{What: "Lengkapi berkas", Due: today.Plus(-9)}))
	}
	surely(w.Care().AddTask(ctx, w.lead, w.c.ID, care.Task{What: "Kunjungan rumah", Due: today.Plus(-1)}))
}

func (w *ward) planSafety() {
	w.assess("rencana")
	w.answer(forms.SafetyPlan, "rencana", "teman", "Joko")
	for _, by := range []domain.Actor{w.lead, w.chief, w.head} {
		ok(w.t, w.KnowDanger(ctx, by, w.c.ID, w.signs(by)))
	}
}

func (w *ward) worklist(by domain.Actor, filter string) (ids []domain.CaseID) {
	for q := (tasklist.WorklistQuery{Filter: filter}); ; {
		page := surely(w.taskIndex.Worklist(ctx, by, q))
		for _, line := range page.Items {
			ids = append(ids, line.Card.ID)
		}
		if page.Next == "" {
			return ids
		}
		q.Cursor = page.Next
	}
}

func (w *ward) missedContacts(by domain.Actor) []todo.TaskItem {
	return surely(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{Kind: tasklist.MissedContact})).Items
}

func TestAPersonAtRiskComesFirstInEveryList(t *testing.T) {
	w := newWard(t, "TMG")
	w.planSafety()
	w.missVisit()
	w.at(w.now().AddDate(0, 0, 20))

	tasks := surely(w.taskIndex.TaskItems(ctx, w.lead, tasklist.TaskQuery{})).Items
	own := slices.IndexFunc(tasks, func(e todo.TaskItem) bool { return e.Case != w.c.ID })
	for i, e := range tasks {
		if e.AtRisk != (e.Case == w.c.ID) || e.AtRisk != (i < own) || e.Missed != (i == 0) {
			t.Errorf("task %d is %+v", i, e)
		}
	}
	rows := surely(w.taskIndex.Day(ctx, w.lead)).Rows
	if own < 2 || len(rows[0].Tasks) != own || rows[0].Group != "" || rows[0].Tasks[0].Words != "Kunjungan rumah" {
		t.Errorf("the row of %d tasks is %+v", own, rows[0])
	}
	if first := surely(w.Care().Tasks(ctx, w.lead, care.TaskQuery{})).Items[0]; first.Case != w.c.ID || !first.AtRisk {
		t.Errorf("all tasks begin with %+v", first)
	}
	for _, filter := range []string{"all", "mine", "late"} {
		ids := w.worklist(w.lead, filter)
		if len(ids) != 31 || ids[0] != w.c.ID || slices.Contains(ids[1:], w.c.ID) {
			t.Errorf("%s has %d cases, and the one at risk at %d", filter, len(ids), slices.Index(ids, w.c.ID))
		}
	}
	w.assess("tidak")
	ok(t, w.lower(w.chief, danger.Reassessed))
	if w.worklist(w.lead, "all")[0] == w.c.ID || surely(w.taskIndex.Day(ctx, w.lead)).Rows[0].Tasks[0].AtRisk {
		t.Error("a mark that was taken off still ranks")
	}
}

func TestASupervisorSeesBacklogsAndMissedContacts(t *testing.T) {
	w := newWard(t, "TMG")
	w.missVisit()
	if len(w.missedContacts(w.chief)) != 0 {
		t.Error("ordinary lateness reaches the supervisor as a task")
	}
	w.planSafety()
	day := surely(w.taskIndex.Day(ctx, w.chief))
	missed := day.Rows[0].Tasks[0]
	if missed.Kind != tasklist.MissedContact || !slices.Equal(missed.Users, []domain.UserID{w.lead.User}) {
		t.Fatalf("the supervisor's first task is %+v", missed)
	}
	worker, _ := domain.First(day.Workers, func(c tasklist.Carer) bool { return c.ID == w.lead.User })
	listed := surely(w.Care().Tasks(ctx, w.chief, care.TaskQuery{For: w.lead.User, Late: true}))
	if worker.Late != 31 || listed.Total != 31 {
		t.Errorf("the backlog is %d and its list has %d, want 31", worker.Late, listed.Total)
	}
	ok(t, w.taskIndex.Acknowledge(ctx, w.chief, missed.Key))
	if len(w.missedContacts(w.chief)) != 0 || len(w.missedContacts(w.head)) != 1 {
		t.Error("acknowledging must hide it for the supervisor alone")
	}
	w.at(w.now().Add(25 * time.Hour))
	if len(w.missedContacts(w.chief)) != 1 {
		t.Error("it does not return the next day")
	}
	surely(w.Care().FinishTask(ctx, w.lead, w.c.ID, listed.Items[0].ID, "bertemu"))
	if len(w.missedContacts(w.chief)) != 0 {
		t.Error("it outlives the visit")
	}
}

func TestARankTellsNothingToWhoeverMayNotSeeTheMark(t *testing.T) {
	w := newWard(t, "TMG")
	w.planSafety()
	w.at(w.now().Add(time.Hour))
	w.missVisit()
	w.edit(w.c.ID, func(c *domain.Case) { c.Changed = c.Opened })
	for _, by := range []domain.Actor{w.other, w.duty} {
		if at := slices.Index(w.worklist(by, "all"), w.c.ID); at != 30 || len(w.missedContacts(by)) != 0 {
			t.Errorf("%s, who reads no case, has the oldest at %d", by.Name, at)
		}
	}
	w.edit(w.c.ID, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	for _, by := range []domain.Actor{w.chief, w.head} {
		worker, _ := domain.First(surely(w.taskIndex.Day(ctx, by)).Workers, func(c tasklist.Carer) bool { return c.ID == w.lead.User })
		if missed := w.missedContacts(by); len(missed) != 0 || worker.Late != 30 {
			t.Errorf("%s, without a grant, counts %d and gets %+v", by.Name, worker.Late, missed)
		}
	}
}

func TestTheLooksAtACaseAreCounted(t *testing.T) {
	w := newWard(t, "TMG")
	for range 2 {
		if page := surely(w.WhoLooked(ctx, w.head, w.c.ID, "", 100)); page.Total != len(page.Items) {
			t.Errorf("%d lines are counted as %d", len(page.Items), page.Total)
		}
	}
}
