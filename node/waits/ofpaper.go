package waits

import (
	"net/url"
	"time"

	"serasi/node/casework"
)

// OfLetter returns for whom a letter waits on its way through the office. What is signed
// of a handoff has gone with it: nobody files it or brings it there.
func OfLetter(l casework.LetterCard, self casework.BalaiCode, c *casework.Case, staff Staff) []Wait {
	if l.Balai != self || l.Revoked || l.Replaced || l.Handoff != "" && l.State.Final() {
		return nil
	}
	e := casework.Errand{Kind: casework.LetterWaits + string(l.State), Number: l.CaseNumber, Case: l.Case, Since: l.Changed, Path: "/surat/" + string(l.ID)}
	if c != nil {
		e.Urgency = pressing(*c)
	}
	reads := casework.ReadCase
	if c == nil {
		reads = casework.PrepareAnswer
	}
	var who For
	switch l.State {
	case casework.LetterDraft, casework.LetterSigned, casework.LetterArchived: // to be finished, filed, handed over
		who = staff.or(reads, l.By)
	case casework.LetterChecking:
		who = For{Roles: chiefs, Not: l.By, May: reads}
	case casework.LetterInitials:
		who = For{Roles: chiefs, May: reads}
	case casework.LetterSigning:
		who = For{Roles: []casework.Role{casework.Head, Deputy}, May: reads}
	default:
		return nil
	}
	return []Wait{{Errand: e, For: who}}
}

// ofLateLetter returns who brings a letter to a partner that was signed after its referral
// was made. That waits until the letter is marked as delivered, or the partner answers.
func ofLateLetter(l casework.LetterCard, o casework.Outside, c casework.Case, staff Staff) []Wait {
	if !o.SignedLater || o.State != casework.OutsideSent || l.State == casework.LetterDelivered || l.Revoked || l.Replaced {
		return nil
	}
	e := casework.Errand{Kind: casework.ToBring, Case: c.ID, Number: c.Number, Words: o.Name, Since: l.Changed}
	e.Path, e.Urgency = "/surat/"+string(l.ID), pressing(c)
	return []Wait{{Errand: e, For: staff.or(casework.ReadCase, c.Lead, l.By)}}
}

// OfOutside returns for whom a referral to a partner waits. Until the day on which
// the partner should have answered it waits for the partner.
func OfOutside(o casework.Outside, c *casework.Case, zone *time.Location, staff Staff) []Wait {
	e := casework.Errand{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
	who := staff.or(casework.ReadCase, o.By)
	if c != nil {
		who = staff.or(casework.ReadCase, c.Lead, o.By)
	}
	switch o.State {
	case casework.OutsideSent:
		e.Kind, e.Due = casework.PartnerSilent, o.Due.Plus(1).In(zone).Add(-time.Minute)
		return []Wait{{Errand: e, For: who, From: e.Due}}
	case casework.OutsideAnswered:
		e.Kind = casework.PartnerAnswered
		if o.Reply != nil {
			e.Since = o.Reply.At
		}
		return []Wait{{Errand: e, For: who}}
	}
	return nil
}

// OfHeard returns for whom the question of another balai waits.
func OfHeard(q casework.HeardInquiry) []Wait {
	if q.Answer != nil {
		return nil
	}
	return []Wait{{
		Errand: casework.Errand{Kind: casework.ToAnswerAround, Balai: q.From, Urgency: urgent(q.Question.Urgency), Path: "/pertanyaan/" + q.ID, Since: q.At},
		For:    For{Roles: workers, May: casework.PrepareAnswer},
	}}
}

// An Echo says who answered a question of this balai since the person who asked last
// looked.
type Echo struct {
	Case   casework.CaseID      `json:"case"`
	By     casework.UserID      `json:"by"`
	Unread []casework.BalaiCode `json:"unread"`
}

// OfEcho returns for whom the answers to a question wait.
func OfEcho(q Echo, c *casework.Case, staff Staff) []Wait {
	if len(q.Unread) == 0 || c == nil {
		return nil
	}
	return []Wait{{
		Errand: casework.Errand{Kind: casework.AnsweredAround, Case: q.Case, Number: c.Number, Balai: q.Unread[0], Path: "/kasus/" + string(q.Case) + "/tanya"},
		For:    staff.or(casework.ReadCase, q.By),
	}}
}

// OfComplaint returns for whom a complaint waits.
func OfComplaint(c casework.Complaint, staff Staff) []Wait {
	if !c.Answered.IsZero() {
		return nil
	}
	e := casework.Errand{Kind: casework.ToHear, Path: "/pengaduan/" + c.ID, Since: c.At}
	return staff.rises(e, casework.WriteReport, casework.Supervisor, chiefs, c.At.Add(week))
}

// OfUpload returns for whom a table waits that is to become cases.
func OfUpload(u casework.Upload, staff Staff) []Wait {
	if u.State != casework.ImportMapping && u.State != casework.ImportChecked {
		return nil
	}
	return []Wait{{
		Errand: casework.Errand{Kind: casework.ToImport, Path: "/impor/" + string(u.ID), Since: u.Changed},
		For:    staff.or(casework.PrepareImport, u.By),
	}}
}

// OfDraft returns for whom a form waits that was begun and not sent. The words stay
// their writer's, whoever has the case now.
func OfDraft(d casework.Draft, c *casework.Case) []Wait {
	if c == nil || d.Form == "" || d.Form[0] == '_' {
		return nil
	}
	return []Wait{{
		Errand: casework.Errand{
			Kind: casework.HalfTyped, Case: c.ID, Number: c.Number, Path: "/draf?" + url.Values{"nama": {d.Form}, "kasus": {string(c.ID)}}.Encode(), Since: d.At,
		},
		For: For{Users: []casework.UserID{d.By}, May: casework.ReadCase, Still: true},
	}}
}
