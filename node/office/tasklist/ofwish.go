package tasklist

import (
	"time"

	"serasi/node/cases/datarights"
	"serasi/node/domain"
)

// The kinds of errand about a wish that travels.
const (
	WishToDecide = "wish decide" // another balai asks to change or erase a record
	WishToSee    = "wish heard"  // it has taken effect here by itself
	WishToWrite  = "wish letter" // a holder can be told only by letter
	WishLate     = "wish late"   // a holder has not answered in time
)

func (r *reader) ofWish(t *entry, w datarights.Wish) (list []Wait, err error) {
	if !w.IsOpen() {
		return nil, nil
	}
	c, err := r.about(t, w.Case)
	e := Errand{Number: w.Number, Path: "/privasi/terusan/" + w.ID, Since: w.At}
	secret := c != nil && c.NeedsGrant() || c == nil && w.Secret
	add := func(e Errand, from time.Time) {
		if secret && c != nil { // the data protection officer may lack the grant
			e.Balai, e.Words = "", ""
		}
		for _, wait := range r.staff.wishWaits(e, secret, c != nil) {
			if wait.From.Before(from) {
				wait.From = from
			}
			list = append(list, wait)
		}
	}
	if own := e; w.State == datarights.Waiting {
		own.Kind, own.Balai, own.Due = WishToDecide, w.From, w.Due
		add(own, time.Time{})
	} else if w.Unseen {
		own.Kind, own.Balai = WishToSee, w.From
		list = append(list, Wait{Errand: own, For: headAbout(c != nil)})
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
func headAbout(hasCase bool) For {
	if hasCase {
		return For{Roles: []domain.Role{domain.Head}, May: domain.FollowUp}
	}
	return For{Roles: []domain.Role{domain.Head}, May: domain.KeepPrivacy}
}

// wishWaits are for the data protection officer, and on the last day for all who may. Of a secret case that is only the head.
func (s Staff) wishWaits(e Errand, secret, hasCase bool) []Wait {
	if secret {
		return []Wait{{Errand: e, For: For{Roles: []domain.Role{domain.DPO}, May: domain.KeepPrivacy}}, {Errand: e, For: headAbout(hasCase)}}
	}
	return s.escalate(e, domain.KeepPrivacy, domain.DPO, guards, e.Due.Add(-within))
}
