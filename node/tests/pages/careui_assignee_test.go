package pages_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

func TestATaskIsOnlyForAColleagueWhoMayOpenTheCase(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	clerk, helper := webtest.Actor(0xb1, "Eni Loket", domain.FrontDesk), webtest.Actor(0xb2, "Budi Rekan", domain.Worker)
	for _, a := range []domain.Actor{clerk, helper} {
		w.Put(table.Users, domain.NodeOwner, string(a.User), domain.User{ID: a.User, Name: a.Name, Roles: a.Roles})
	}
	member := access.TeamMember{User: helper.User, As: "pekerja sosial"}
	w.Put(table.Teams, string(w.C.ID), string(helper.User), member)

	offered, err := w.Cases.Assignees(t.Context(), webtest.Ani, w.C.ID)
	w.OK(err)
	if slices.Contains(offered, clerk.User) || !slices.Contains(offered, helper.User) {
		t.Errorf("the form offers %v", offered)
	}
	task := care.Task{What: "Telepon keluarga", Due: "2026-11-22", For: clerk.User}
	if _, err := w.Cases.Care().AddTask(t.Context(), webtest.Ani, w.C.ID, task); !errors.Is(err, domain.Invalid) {
		t.Errorf("a task for the counter: %v", err)
	}

	head := webtest.Actor(0xb3, "Kepala", domain.Head)
	w.Put(table.Users, domain.NodeOwner, string(head.User), domain.User{ID: head.User, Name: head.Name, Roles: head.Roles})
	w.AddTask(w.C, care.Task{What: "Bicarakan antrean", Due: "2026-11-22", For: head.User})

	task.For = helper.User
	w.AddTask(w.C, task)
	isListed := func(by domain.Actor) bool {
		page, err := w.Cases.Care().Tasks(t.Context(), by, care.TaskQuery{})
		w.OK(err)
		return slices.ContainsFunc(page.Items, func(d care.Due) bool { return d.What == task.What })
	}
	if !isListed(helper) || isListed(webtest.Ani) {
		t.Error("the task is not the colleague's alone")
	}
	for _, closed := range []bool{true, false} {
		w.Put(table.Users, domain.NodeOwner, string(helper.User), domain.User{ID: helper.User, Roles: helper.Roles, Disabled: closed})
		if isListed(webtest.Ani) != closed {
			t.Errorf("the account is closed: %t, but the lead has the task: %t", closed, !closed)
		}
	}
	member.Until = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	w.Put(table.Teams, string(w.C.ID), string(helper.User), member)
	if !isListed(webtest.Ani) {
		t.Error("the task of a colleague without access does not reach the lead")
	}
	w.See(w.Ask("/"), "Tugas seorang rekan beralih kepada Anda")
}
