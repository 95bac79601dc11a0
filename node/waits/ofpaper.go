package waits

import (
	"net/url"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/exchange"
	"serasi/node/letter"
	"serasi/node/report"
)

// ofLetter returns for whom a letter waits on its way through the office. What is signed
// of a handoff has gone with it: nobody files it or brings it there.
func ofLetter(l letter.Card, self casework.BalaiCode, c *casework.Case, staff Staff) []Wait {
	if l.Balai != self || l.Revoked || l.Replaced || l.Handoff != "" && l.State.Final() {
		return nil
	}
	e := Errand{
		Kind:   LetterWaits + string(l.State),
		Number: l.CaseNumber,
		Case:   l.Case,
		Since:  l.Changed,
		Path:   "/surat/" + string(l.ID),
	}
	if c != nil {
		e.Urgency = pressing(*c)
	}
	reads := casework.ReadCase
	if c == nil {
		reads = casework.PrepareAnswer
	}
	var who For
	switch l.State {
	case letter.Draft, letter.Signed, letter.Archived: // to be finished, filed, handed over
		who = staff.firstActiveOrChiefs(reads, l.By)
	case letter.Checking:
		who = For{Roles: chiefs, Not: l.By, May: reads}
	case letter.Initials:
		who = For{Roles: chiefs, May: reads}
	case letter.Signing:
		who = For{Roles: []casework.Role{casework.Head, Deputy}, May: reads}
	default:
		return nil
	}
	return []Wait{{Errand: e, For: who}}
}

// ofLateLetter returns who brings a letter to a partner that was signed after its referral
// was made. That waits until the letter is marked as delivered, or the partner answers.
func ofLateLetter(l letter.Card, o referral.Outside, c casework.Case, staff Staff) []Wait {
	if !o.SignedLater || o.State != referral.OutsideSent || l.State == letter.Delivered || l.Revoked || l.Replaced {
		return nil
	}
	e := Errand{Kind: ToBring, Case: c.ID, Number: c.Number, Words: o.Name, Since: l.Changed}
	e.Path, e.Urgency = "/surat/"+string(l.ID), pressing(c)
	return []Wait{{Errand: e, For: staff.firstActiveOrChiefs(casework.ReadCase, c.Lead, l.By)}}
}

// ofOutside returns for whom a referral to a partner waits. Until the day on which
// the partner should have answered it waits for the partner.
func ofOutside(o referral.Outside, c *casework.Case, zone *time.Location, staff Staff) []Wait {
	e := Errand{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
	who := staff.firstActiveOrChiefs(casework.ReadCase, o.By)
	if c != nil {
		who = staff.firstActiveOrChiefs(casework.ReadCase, c.Lead, o.By)
	}
	switch o.State {
	case referral.OutsideSent:
		e.Kind, e.Due = PartnerSilent, o.Due.Plus(1).In(zone).Add(-time.Minute)
		return []Wait{{Errand: e, For: who, From: e.Due}}
	case referral.OutsideAnswered:
		e.Kind = PartnerAnswered
		if o.Reply != nil {
			e.Since = o.Reply.At
		}
		return []Wait{{Errand: e, For: who}}
	}
	return nil
}

// ofHeard returns for whom the question of another balai waits.
func ofHeard(q directory.HeardInquiry) []Wait {
	if !q.Waits() {
		return nil
	}
	return []Wait{{
		Errand: Errand{
			Kind:    ToAnswerAround,
			Balai:   q.From,
			Urgency: urgent(q.Question.Urgency),
			Path:    "/pertanyaan/" + q.ID,
			Since:   q.At,
		},
		For: For{Roles: workers, May: casework.PrepareAnswer},
	}}
}

// An Echo says who answered a question of this balai since the person who asked last
// looked.
type Echo struct {
	Case   casework.CaseID      `json:"case"`
	By     casework.UserID      `json:"by"`
	Unread []casework.BalaiCode `json:"unread"`
}

// ofEcho returns for whom the answers to a question wait.
func ofEcho(q Echo, c *casework.Case, staff Staff) []Wait {
	if len(q.Unread) == 0 || c == nil {
		return nil
	}
	return []Wait{{
		Errand: Errand{
			Kind:   AnsweredAround,
			Case:   q.Case,
			Number: c.Number,
			Balai:  q.Unread[0],
			Path:   "/kasus/" + string(q.Case) + "/tanya",
		},
		For: staff.firstActiveOrChiefs(casework.ReadCase, q.By),
	}}
}

// ofComplaint returns for whom a complaint waits.
func ofComplaint(c report.Complaint, staff Staff) []Wait {
	if !c.Answered.IsZero() {
		return nil
	}
	e := Errand{Kind: ToHear, Path: "/pengaduan/" + c.ID, Since: c.At}
	return staff.escalate(e, casework.WriteReport, casework.Supervisor, chiefs, c.At.Add(week))
}

// ofUpload returns for whom a table waits that is to become cases.
func ofUpload(u exchange.Upload, staff Staff) []Wait {
	if u.State != exchange.ImportMapping && u.State != exchange.ImportChecked {
		return nil
	}
	return []Wait{{
		Errand: Errand{Kind: ToImport, Path: "/impor/" + string(u.ID), Since: u.Changed},
		For:    staff.firstActiveOrChiefs(casework.PrepareImport, u.By),
	}}
}

// ofDraft returns for whom a form waits that was begun and not sent. The words stay
// their writer's, whoever has the case now.
func ofDraft(d caseload.Draft, c *casework.Case) []Wait {
	if c == nil || d.Form == "" || d.Form[0] == '_' {
		return nil
	}
	return []Wait{{
		Errand: Errand{
			Kind:   HalfTyped,
			Case:   c.ID,
			Number: c.Number,
			Path:   "/draf?" + url.Values{"nama": {d.Form}, "kasus": {string(c.ID)}}.Encode(),
			Since:  d.At,
		},
		For: For{Users: []casework.UserID{d.By}, May: casework.ReadCase, Still: true},
	}}
}
