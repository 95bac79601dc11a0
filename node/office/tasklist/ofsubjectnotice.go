package tasklist

import (
	"time"

	"serasi/node/cases/datarights"
	"serasi/node/domain"
)

// The kinds of task about a wish that travels.
const (
	WishToDecide = "wish decide" // another balai asks to change or erase a record
	WishToSee    = "wish heard"  // it has taken effect here by itself
	WishToWrite  = "wish letter" // a holder can be told only by letter
	WishLate     = "wish late"   // a holder has not answered in time
)

func (r *reader) ofNotice(t *entry, w datarights.SubjectNotice) (list []AssignedTask, err error) {
	if !w.IsOpen() {
		return nil, nil
	}
	c, err := r.about(t, w.Case)
	e := TaskItem{Number: w.Number, Path: "/privasi/terusan/" + w.ID, Since: w.At}
	secret := c != nil && c.NeedsGrant() || c == nil && w.Secret
	add := func(e TaskItem, from time.Time) {
		if secret && c != nil { // the data protection officer may lack the grant
			e.Balai, e.Words = "", ""
		}
		for _, task := range r.staff.noticeTasks(e, secret, c != nil) {
			if task.From.Before(from) {
				task.From = from
			}
			list = append(list, task)
		}
	}
	if own := e; w.State == datarights.Waiting {
		own.Kind, own.Balai, own.Due = WishToDecide, w.From, w.Due
		add(own, time.Time{})
	} else if w.Unseen {
		own.Kind, own.Balai = WishToSee, w.From
		list = append(list, AssignedTask{TaskItem: own, For: headAbout(c != nil)})
	}
	for _, l := range w.Lines {
		if e.Due, e.Words, e.Balai = l.Due, l.Name, ""; !l.IsPartner {
			e.Balai = l.Holder
		}
		e.Form, e.Acknowledge = "", !l.IsPartner && l.State != datarights.ToWrite // a balai can only be called
		if !e.Acknowledge && !secret {
			e.Form = e.Path + "/surat/" + string(l.Holder)
		}
		if e.Kind = WishLate; l.State == datarights.ToWrite {
			e.Kind = WishToWrite
			add(e, time.Time{})
		} else if l.IsOpen() {
			add(e, l.Due)
		}
	}
	return list, err
}

// headAbout lets a head without the grant learn only that something waits.
func headAbout(hasCase bool) Assignees {
	if hasCase {
		return Assignees{Roles: []domain.Role{domain.Head}, May: domain.FollowUp}
	}
	return Assignees{Roles: []domain.Role{domain.Head}, May: domain.KeepPrivacy}
}

// noticeTasks are for the data protection officer, and on the last day for all who may. Of a secret case that is only the head.
func (s Staff) noticeTasks(e TaskItem, secret, hasCase bool) []AssignedTask {
	if secret {
		return []AssignedTask{
			{TaskItem: e, For: Assignees{Roles: []domain.Role{domain.DPO}, May: domain.KeepPrivacy}}, {TaskItem: e, For: headAbout(hasCase)},
		}
	}
	return s.escalate(e, domain.KeepPrivacy, domain.DPO, guards, e.Due.Add(-within))
}
