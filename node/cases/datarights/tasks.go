package datarights

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// The kinds of task about a wish that travels.
const (
	WishToDecide = "wish decide" // another balai asks to change or erase a record
	WishToSee    = "wish heard"  // it has taken effect here by itself
	WishToWrite  = "wish letter" // a holder can be told only by letter
	WishLate     = "wish late"   // a holder has not answered in time
)

var taskKinds = map[string]todo.Kind{
	WishToDecide: {Harm: todo.HarmRights},
	WishToSee:    {Harm: todo.HarmRights},
	WishToWrite:  {Harm: todo.HarmRights},
	WishLate:     {Harm: todo.HarmRights, ReturnsAfter: todo.Week},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(wishesTable.ReadOnly, ofNotice, todo.OutlivesDeath)}}
}

func ofNotice(r *todo.Reader, w row) (list []todo.Task, err error) {
	if !w.IsOpen() {
		return nil, nil
	}
	c, err := r.About(w.Case)
	e := todo.TaskItem{Number: w.Number, Path: "/privasi/terusan/" + w.ID, Since: w.At}
	secret := c != nil && c.NeedsGrant() || c == nil && w.Secret
	add := func(e todo.TaskItem, from time.Time) {
		if secret && c != nil { // the data protection officer may lack the grant
			e.Balai, e.Words = "", ""
		}
		for _, task := range noticeTasks(r.Staff, e, secret, c != nil) {
			if task.From.Before(from) {
				task.From = from
			}
			list = append(list, task)
		}
	}
	if own := e; w.State == Waiting {
		own.Kind, own.Balai, own.Due = WishToDecide, w.From, w.Due
		add(own, time.Time{})
	} else if w.Unseen {
		own.Kind, own.Balai = WishToSee, w.From
		list = append(list, todo.Task{TaskItem: own, For: headAbout(c != nil)})
	}
	for _, l := range w.Lines {
		if e.Due, e.Words, e.Balai = l.Due, l.Name, ""; !l.IsPartner {
			e.Balai = l.Holder
		}
		e.Form, e.Acknowledge = "", !l.IsPartner && l.State != ToWrite // a balai can only be called
		if !e.Acknowledge && !secret {
			e.Form = e.Path + "/surat/" + string(l.Holder)
		}
		if e.Kind = WishLate; l.State == ToWrite {
			e.Kind = WishToWrite
			add(e, time.Time{})
		} else if l.IsOpen() {
			add(e, l.Due)
		}
	}
	return list, err
}

// headAbout lets a head without the grant learn only that something waits.
func headAbout(hasCase bool) todo.Assignees {
	if hasCase {
		return todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.FollowUp}
	}
	return todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.KeepPrivacy}
}

// noticeTasks are for the data protection officer, and on the last day for all who may. Of a secret case that is only the head.
func noticeTasks(s todo.Staff, e todo.TaskItem, secret, hasCase bool) []todo.Task {
	if secret {
		return []todo.Task{
			{TaskItem: e, For: todo.Assignees{Roles: []domain.Role{domain.DPO}, May: domain.KeepPrivacy}}, {TaskItem: e, For: headAbout(hasCase)},
		}
	}
	return s.Escalate(e, domain.KeepPrivacy, domain.DPO, todo.Guards, e.Due.Add(-todo.Within))
}
