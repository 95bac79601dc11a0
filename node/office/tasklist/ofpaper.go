package tasklist

import (
	"net/url"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// ofLetter returns for whom a letter waits on its way through the office. What is signed
// of a handoff has gone with it: nobody files it or brings it there.
func ofLetter(l letter.Filing, self domain.BalaiCode, c *domain.Case, staff todo.Staff) []todo.Task {
	if l.Balai != self || l.Handoff != "" && l.State.Final() {
		return nil
	}
	e := todo.TaskItem{
		Kind:   LetterWaits + string(l.State),
		Number: l.CaseNumber,
		Case:   l.Case,
		Since:  l.Changed,
		Path:   "/surat/" + string(l.ID),
	}
	if c != nil {
		e.Urgency = todo.Pressing(*c)
	}
	reads := domain.ReadCase
	if c == nil {
		reads = domain.PrepareAnswer
	}
	var who todo.Assignees
	switch l.State {
	case letter.Draft, letter.Signed, letter.Archived: // to be finished, filed, handed over
		who = staff.FirstActiveOrChiefs(reads, l.By)
	case letter.Checking:
		who = todo.Assignees{Roles: todo.Chiefs, Not: l.By, May: reads}
	case letter.Initials:
		who = todo.Assignees{Roles: todo.Chiefs, May: reads}
	case letter.Signing:
		who = todo.Assignees{Roles: []domain.Role{domain.Head, todo.Deputy}, May: reads}
	default:
		return nil
	}
	return []todo.Task{{TaskItem: e, For: who}}
}

// ofLateLetter returns who brings a letter to a partner that was signed after its referral
// was made. That waits until the letter is marked as delivered, or the partner answers.
func ofLateLetter(l letter.Filing, o referral.PartnerReferral, c domain.Case, staff todo.Staff) []todo.Task {
	if !o.SignedLater || o.State != referral.OutsideSent {
		return nil
	}
	e := todo.TaskItem{Kind: ToBring, Case: c.ID, Number: c.Number, Words: o.Name, Since: l.Changed}
	e.Path, e.Urgency = "/surat/"+string(l.ID), todo.Pressing(c)
	return []todo.Task{{TaskItem: e, For: staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead, l.By)}}
}

// ofOutside returns for whom a referral to a partner waits. Until the day on which
// the partner should have answered it waits for the partner.
func ofOutside(o referral.PartnerReferral, c *domain.Case, zone *time.Location, staff todo.Staff) []todo.Task {
	e := todo.TaskItem{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
	who := staff.FirstActiveOrChiefs(domain.ReadCase, o.By)
	if c != nil {
		who = staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead, o.By)
	}
	switch o.State {
	case referral.OutsideSent:
		e.Kind, e.Due = PartnerSilent, o.Due.Plus(1).In(zone).Add(-time.Minute)
		return []todo.Task{{TaskItem: e, For: who, From: e.Due}}
	case referral.OutsideAnswered:
		e.Kind = PartnerAnswered
		if o.Reply != nil {
			e.Since = o.Reply.At
		}
		return []todo.Task{{TaskItem: e, For: who}}
	}
	return nil
}

// ofDraft returns for whom a form waits that was begun and not sent. The words stay
// their writer's, whoever has the case now.
func ofDraft(d caseload.Draft, c *domain.Case) []todo.Task {
	if c == nil || d.Form == "" || d.Form[0] == '_' {
		return nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{
			Kind:   HalfTyped,
			Case:   c.ID,
			Number: c.Number,
			Path:   "/draf?" + url.Values{"nama": {d.Form}, "kasus": {string(c.ID)}}.Encode(),
			Since:  d.At,
		},
		For: todo.Assignees{Users: []domain.UserID{d.By}, May: domain.ReadCase, Still: true},
	}}
}
