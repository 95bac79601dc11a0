package tasklist

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

var (
	reviewers = []domain.Role{domain.Supervisor, domain.DPO}
	erasers   = []domain.Role{domain.Head, domain.DPO}
)

// ofGlass returns who judges a case that was opened in an emergency. The errand names nobody.
func ofGlass(g access.Glass) []Wait {
	if g.Verdict != "" {
		return nil
	}
	e := Errand{Kind: ToJudge, Number: g.Number, Path: "/privasi/darurat/" + string(g.Case) + "/" + g.ID, Due: g.Due, Since: g.At}
	return append(overdue(e), Wait{Errand: e, For: For{Roles: reviewers, Not: g.User, May: domain.Review}})
}

// overdue tells the auditor of a duty of data protection from its deadline on. The auditor
// cannot do it, but asks why nobody did.
func overdue(e Errand) []Wait {
	if e.Due.IsZero() {
		return nil
	}
	e.Kind, e.Path = Overdue+e.Kind, "/privasi"
	return []Wait{{Errand: e, For: For{Roles: []domain.Role{domain.Auditor}, May: domain.Oversee}, From: e.Due}}
}

// ofErasure returns who is the second person of an erasure.
func ofErasure(e privacy.Erasure) []Wait {
	if !e.Open() {
		return nil
	}
	return []Wait{{
		Errand: Errand{Kind: ToConfirm, Path: "/privasi/hapus/" + e.ID, Due: e.Due, Since: e.Asked},
		For:    For{Roles: erasers, Not: e.AskedBy, May: domain.KeepPrivacy},
	}}
}

// ofBreach returns who tells of data that got out.
func ofBreach(b privacy.Breach, staff Staff) []Wait {
	if !b.Closed.IsZero() {
		return nil
	}
	e := Errand{Kind: ToTell, Path: "/privasi/insiden/" + b.ID, Since: b.Known}
	if !b.Told() {
		e.Due = b.Due
	}
	return staff.privacyWaits(e)
}

// privacyWaits is for the data protection officer, and on the last day for all who may.
func (s Staff) privacyWaits(e Errand) []Wait {
	last := e.Due.Add(-within)
	if e.Due.IsZero() {
		last = e.Since.Add(week)
	}
	return append(overdue(e), s.escalate(e, domain.KeepPrivacy, domain.DPO, guards, last)...)
}

// ofAccount returns who helps a colleague who has yet to set up their account.
func ofAccount(u domain.User) []Wait {
	if !u.Unclaimed || u.Disabled {
		return nil
	}
	return []Wait{{
		Errand: Errand{Kind: ToSetUp, Words: u.Name, Path: "/pengguna/" + string(u.ID)},
		For:    For{Roles: []domain.Role{domain.AdminIT}, May: domain.ManageUsers},
	}}
}

// seconds are who may be the second person of an admin IT.
var seconds = []domain.Role{domain.Head, domain.AdminIT, domain.DPO}

// ofSecond returns who confirms what an admin IT asked for, and then whoever asked. If
// nobody is there who could confirm it, all who work here see it.
func ofSecond(s access.Second, staff Staff) []Wait {
	if !s.Confirmed.IsZero() {
		until := s.Confirmed.Add(access.SecondFor)
		if s.Link.Code != "" && s.AskedBy != "" {
			until = s.Link.Expires // it is carried out, and the link has to reach its owner
		} else if !s.Used.IsZero() || s.Act == access.SecondKeyInUse {
			return nil
		}
		return []Wait{{
			Errand: Errand{Kind: Seconded, Words: s.Name, Path: "/penegasan", Since: s.Confirmed},
			For:    For{Users: []domain.UserID{s.AskedBy}}, Until: until,
		}}
	}
	if !s.Refused.IsZero() {
		return nil
	}
	w := Wait{
		Errand: Errand{Kind: ToSecond, Words: s.Asker, Path: "/penegasan", Since: s.Asked},
		For:    For{Roles: seconds, Not: s.AskedBy},
	}
	if s.Act != access.SecondKeyInUse {
		w.Until = s.Asked.Add(access.SecondFor)
	}
	list := []Wait{w}
	if s.AskedBy != "" && !staff.confirms(s) {
		w.Acknowledge = true // they can only know of it
		w.Path, w.For.Roles = "/", slices.DeleteFunc(slices.Clone(staffing.Roles),
			func(r domain.Role) bool { return slices.Contains(seconds, r) })
		list = append(list, w)
	}
	return list
}

// confirms reports whether somebody could be the second person of s.
func (s Staff) confirms(ask access.Second) bool {
	for id, a := range s {
		able := !a.Disabled && a.SignsIn && id != ask.AskedBy && !strings.HasPrefix(ask.About, string(id))
		if able && slices.ContainsFunc(a.Roles, func(r domain.Role) bool { return slices.Contains(seconds, r) }) {
			return true
		}
	}
	return false
}

// atCounter is how long somebody sits at the counter before it is too long.
const atCounter = time.Hour

// ofNotice returns whom a notice is for. It skips whoever has an errand about the same matter.
func ofNotice(n access.Notice, staff Staff) []Wait {
	asked := map[string][]domain.Role{
		access.NoticeGlass:    reviewers,
		access.NoticeErasure:  erasers,
		access.NoticeRequest:  guards,
		access.NoticeIncident: {domain.DPO},
		access.NoticeMerger:   {domain.Head},
	}
	if slices.ContainsFunc(staff[n.To].Roles, func(r domain.Role) bool { return slices.Contains(asked[n.Kind], r) }) {
		return nil
	}
	e := Errand{Kind: ToKnow + n.Kind, Number: n.Number, Words: n.By, Path: "/", Since: n.At}
	if n.Day != "" {
		e.Due = n.Day.In(time.UTC) // the morning of that day, anywhere in Indonesia
	}
	if n.Kind == access.NoticeHere {
		e.Due, e.Urgency = n.At.Add(atCounter), urgent(n.Urgency)
	}
	return []Wait{{Errand: e, For: For{Users: []domain.UserID{n.To}}, Notice: &n, visitOf: n.Case}}
}
