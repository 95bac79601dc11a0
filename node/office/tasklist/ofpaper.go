package tasklist

import (
	"net/url"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/importexport"
	"serasi/node/office/registers"
	"serasi/node/referrals/directory"
)

// ofLetter returns for whom a letter waits on its way through the office. What is signed
// of a handoff has gone with it: nobody files it or brings it there.
func ofLetter(l letter.Card, self domain.BalaiCode, c *domain.Case, staff Staff) []AssignedTask {
	if l.Balai != self || l.Revoked || l.Replaced || l.Handoff != "" && l.State.Final() {
		return nil
	}
	e := TaskItem{
		Kind:   LetterWaits + string(l.State),
		Number: l.CaseNumber,
		Case:   l.Case,
		Since:  l.Changed,
		Path:   "/surat/" + string(l.ID),
	}
	if c != nil {
		e.Urgency = pressing(*c)
	}
	reads := domain.ReadCase
	if c == nil {
		reads = domain.PrepareAnswer
	}
	var who Assignees
	switch l.State {
	case letter.Draft, letter.Signed, letter.Archived: // to be finished, filed, handed over
		who = staff.firstActiveOrChiefs(reads, l.By)
	case letter.Checking:
		who = Assignees{Roles: chiefs, Not: l.By, May: reads}
	case letter.Initials:
		who = Assignees{Roles: chiefs, May: reads}
	case letter.Signing:
		who = Assignees{Roles: []domain.Role{domain.Head, Deputy}, May: reads}
	default:
		return nil
	}
	return []AssignedTask{{TaskItem: e, For: who}}
}

// ofLateLetter returns who brings a letter to a partner that was signed after its referral
// was made. That waits until the letter is marked as delivered, or the partner answers.
func ofLateLetter(l letter.Card, o referral.PartnerReferral, c domain.Case, staff Staff) []AssignedTask {
	if !o.SignedLater || o.State != referral.OutsideSent || l.State == letter.Delivered || l.Revoked || l.Replaced {
		return nil
	}
	e := TaskItem{Kind: ToBring, Case: c.ID, Number: c.Number, Words: o.Name, Since: l.Changed}
	e.Path, e.Urgency = "/surat/"+string(l.ID), pressing(c)
	return []AssignedTask{{TaskItem: e, For: staff.firstActiveOrChiefs(domain.ReadCase, c.Lead, l.By)}}
}

// ofOutside returns for whom a referral to a partner waits. Until the day on which
// the partner should have answered it waits for the partner.
func ofOutside(o referral.PartnerReferral, c *domain.Case, zone *time.Location, staff Staff) []AssignedTask {
	e := TaskItem{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
	who := staff.firstActiveOrChiefs(domain.ReadCase, o.By)
	if c != nil {
		who = staff.firstActiveOrChiefs(domain.ReadCase, c.Lead, o.By)
	}
	switch o.State {
	case referral.OutsideSent:
		e.Kind, e.Due = PartnerSilent, o.Due.Plus(1).In(zone).Add(-time.Minute)
		return []AssignedTask{{TaskItem: e, For: who, From: e.Due}}
	case referral.OutsideAnswered:
		e.Kind = PartnerAnswered
		if o.Reply != nil {
			e.Since = o.Reply.At
		}
		return []AssignedTask{{TaskItem: e, For: who}}
	}
	return nil
}

// ofHeard returns for whom the question of another balai waits.
func ofHeard(q directory.HeardInquiry) []AssignedTask {
	if !q.Waits() {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{
			Kind:    ToAnswerAround,
			Balai:   q.From,
			Urgency: urgent(q.Question.Urgency),
			Path:    "/pertanyaan/" + q.ID,
			Since:   q.At,
		},
		For: Assignees{Roles: workers, May: domain.PrepareAnswer},
	}}
}

// An Echo says who answered a question of this balai since the person who asked last
// looked.
type Echo struct {
	Case   domain.CaseID      `json:"case"`
	By     domain.UserID      `json:"by"`
	Unread []domain.BalaiCode `json:"unread"`
}

// ofEcho returns for whom the answers to a question wait.
func ofEcho(q Echo, c *domain.Case, staff Staff) []AssignedTask {
	if len(q.Unread) == 0 || c == nil {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{
			Kind:   AnsweredAround,
			Case:   q.Case,
			Number: c.Number,
			Balai:  q.Unread[0],
			Path:   "/kasus/" + string(q.Case) + "/tanya",
		},
		For: staff.firstActiveOrChiefs(domain.ReadCase, q.By),
	}}
}

// ofComplaint returns for whom a complaint waits.
func ofComplaint(c registers.Complaint, staff Staff) []AssignedTask {
	if !c.Answered.IsZero() {
		return nil
	}
	e := TaskItem{Kind: ToHear, Path: "/pengaduan/" + c.ID, Since: c.At}
	return staff.escalate(e, domain.WriteReport, domain.Supervisor, chiefs, c.At.Add(week))
}

// ofUpload returns for whom a table waits that is to become cases.
func ofUpload(u importexport.Upload, staff Staff) []AssignedTask {
	if u.State != importexport.ImportMapping && u.State != importexport.ImportChecked {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{Kind: ToImport, Path: "/impor/" + string(u.ID), Since: u.Changed},
		For:      staff.firstActiveOrChiefs(domain.PrepareImport, u.By),
	}}
}

// ofDraft returns for whom a form waits that was begun and not sent. The words stay
// their writer's, whoever has the case now.
func ofDraft(d caseload.Draft, c *domain.Case) []AssignedTask {
	if c == nil || d.Form == "" || d.Form[0] == '_' {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{
			Kind:   HalfTyped,
			Case:   c.ID,
			Number: c.Number,
			Path:   "/draf?" + url.Values{"nama": {d.Form}, "kasus": {string(c.ID)}}.Encode(),
			Since:  d.At,
		},
		For: Assignees{Users: []domain.UserID{d.By}, May: domain.ReadCase, Still: true},
	}}
}
