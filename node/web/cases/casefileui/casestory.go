package casefileui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// historyPage shows what happened in a case: a page of it, or all of it for printing.
func (v *pageRequest) historyPage(f web.CaseFile) error {
	kind := v.Query("jenis")
	page, err := v.Cases.History(v.Ctx, v.By, v.CaseID(), kind, v.Query("dari"), web.PerPage)
	for err == nil && page.Next != "" && v.Query("semua") != "" {
		var more domain.Page[caseload.TimelineEntry]
		more, err = v.Cases.History(v.Ctx, v.By, v.CaseID(), kind, page.Next, 100)
		page.Items, page.Next = append(page.Items, more.Items...), more.Next
	}
	if err != nil {
		return err
	}
	if slices.ContainsFunc(page.Items, func(m caseload.TimelineEntry) bool { return m.Step != nil && m.Step.What == domain.FormSigned }) {
		sheets, err := v.Cases.History(v.Ctx, v.By, v.CaseID(), "form", "", 100) // they have the titles
		if f.Moments = sheets.Items; err != nil {
			return err
		}
	}
	return v.Show(ui.PageProps{Title: v.T("casefile.history")}, historyBody(v, f, page))
}

func (v *pageRequest) historyPath(kind string) string { return v.CasePath() + "?jenis=" + kind }

func (v *pageRequest) historyFilters() []ui.NavItem {
	return sliceutil.Map(web.WithBlank(v.T("front.everything"), v.Options("casefile.kind", caseload.TimelineKinds...)),
		func(o ui.Option) ui.NavItem {
			return ui.NavItem{Href: v.historyPath(o.Value), Label: o.Label, Current: o.Value == v.Query("jenis")}
		})
}

func (v *pageRequest) notesSummary(notes []*noteindex.Outline) string {
	balai := map[domain.BalaiCode]bool{}
	for _, n := range notes {
		balai[n.Balai] = true
	}
	switch len(balai) {
	case 0:
		return ""
	case 1:
		return v.N("casefile.notes", len(notes))
	}
	return v.T("front.notes.from", "notes", len(notes), "balai", len(balai))
}

// A storyEvent is a moment other than a note, in words.
type storyEvent struct{ title, href, text, who string }

func (v *pageRequest) storyEventOf(f web.CaseFile, m caseload.TimelineEntry) (e storyEvent) {
	switch {
	case m.Step != nil:
		e.title, e.who = v.stepTitle(f, *m.Step), v.Author(m.Step.By, m.Step.Balai, cmp.Or(m.Step.Written, m.Step.At))
		e.title = cmp.Or(i18n.Sentences(parts.Codes(v.PageRequest, "story.changed", m.Changed())...), e.title)
		if m.Step.What != domain.FormSigned {
			e.text = i18n.Stored(v.Ctx, v.Say(m.Step.Words))
		}
	case m.Document != nil:
		e.title, e.who = v.T("story.document", "title", m.Document.Title), v.Author(m.Document.By, m.Document.Balai, m.At)
		e.href = v.CasePath("dokumen", string(m.Document.ID))
	case m.Consent != nil:
		e.title, e.who = v.consentTitle(*m.Consent), v.Author(m.Consent.By, m.Consent.Balai, m.At)
		e.text = consentparts.Words(v.PageRequest, v.Partners, *m.Consent)
	case m.Handoff != nil:
		e = v.handoffEvent(*m.Handoff, m.Offer())
	case m.Move != nil:
		e = v.moveEvent(*m.Move)
	case m.Sheet != nil:
		e.title, e.who = m.Sheet.Title.In(v.Lang), v.Author(m.Sheet.Sheet.By, m.Sheet.Sheet.Balai, m.Sheet.Sheet.At)
		e.href = v.CasePath("formulir", string(m.Sheet.Sheet.ID))
	case m.Letter != nil:
		e.title = v.T("story.letter."+string(m.Letter.Kind), "number", m.Letter.Number)
		e.href, e.who = paths.Letter(m.Letter.ID), v.Author(m.Letter.By, m.Letter.Balai, m.At)
	case m.Outside != nil:
		e.title, e.who = v.outsideTitle(*m.Outside), v.Author(m.Outside.By, "", m.At)
		e.href, e.text = "/rujukan/luar/"+string(m.Outside.ID), v.Code("reply.answer", m.Outside.Answer)
	case m.Care != nil:
		e.title, e.who = v.Code("care.moment", m.Care.What), v.Author(m.Care.By, m.Care.Balai, cmp.Or(m.Care.Written, m.At))
		e.text = i18n.Dotted(v.Code("care."+careLists[m.Care.What], m.Care.State), m.Care.Words)
	}
	return e
}

func (v *pageRequest) consentTitle(c domain.Consent) string {
	if c.Refused {
		return v.T("story.consent.refused")
	}
	return v.T("story.consent")
}

// handoffEvent links only to a handoff that this balai took part in. offer may be nil.
func (v *pageRequest) handoffEvent(h referral.Handoff, offer *domain.HistoryEntry) storyEvent {
	e := storyEvent{title: v.T("story.handoff."+string(h.Kind), "from", v.SpokenBalai(h.From), "to", v.SpokenBalai(h.To))}
	e.text = i18n.Dotted(v.Code("handoff.stage", h.StageInFull()), i18n.Reason(v.Ctx, h.Reason))
	if h.Box != "" {
		e.href = "/rujukan/" + string(h.ID)
	}
	if offer != nil {
		e.who = v.Author(offer.By, offer.Balai, offer.At)
	}
	return e
}

func (v *pageRequest) moveEvent(m caseload.TransferMove) storyEvent {
	id := "story.move." + string(m.Kind)
	if !v.HasText(id) { // a move of a later release
		id = "story.move.other"
	}
	return storyEvent{title: v.T(id, "from", v.SpokenBalai(m.From), "to", v.SpokenBalai(m.To)), who: i18n.Time(v.Ctx, m.At)}
}

// careLists are the lists from which the state of a moment of care is a word.
var careLists = map[string]string{
	care.MomentService:   "component",
	care.MomentProvision: "provision.state",
	care.MomentLeft:      "left",
	care.MomentIncident:  "incident",
	care.MomentCivil:     "civil.state",
	care.MomentVisit:     "way",
	care.MomentEnded:     "reason",
}

// stepTitle tells a step so that it reads the same at every balai.
func (v *pageRequest) stepTitle(f web.CaseFile, s domain.HistoryEntry) string {
	switch s.What {
	case domain.WasMoved:
		return v.T("story.stage", "stage", parts.ShortStageName(v.PageRequest, s.Stage))
	case domain.FormSigned:
		for _, m := range f.Moments {
			if m.Sheet != nil && strings.HasPrefix(string(m.Sheet.Sheet.Form), s.Words+"/") {
				return v.T("story.signed", "form", m.Sheet.Title.In(v.Lang))
			}
		}
	}
	if s.Cancelled && s.What == domain.WasClosed {
		return v.T("mistake.cancelled")
	}
	if id := "story.with." + s.What; s.Other != "" && i18n.Has(v.Ctx, id) {
		return v.T(id, "here", v.SpokenBalai(s.Balai), "other", v.SpokenBalai(s.Other))
	}
	return i18n.Code(v.Ctx, "step", s.What)
}

func (v *pageRequest) noteByline(n domain.Note) string {
	author := format.JoinNonEmpty(v.Author(n.By, n.Balai, n.Written), v.Code("staff.profession", n.Profession))
	return i18n.Dotted(author, v.Code("note", n.Kind), n.Place, i18n.Of(v.Ctx).Clock(n.At))
}

// noteLinks are what the reader can do with a note: correct their own, or answer one for them.
func (v *pageRequest) noteLinks(f web.CaseFile, n domain.Note) []ui.NavItem {
	switch {
	case !f.MayAdd() && !f.MayAddLate() || n.Balai != v.Balai || n.Corrected != "":
	case n.By == v.By.User:
		return []ui.NavItem{{Href: v.CasePath("catatan") + "?perbaiki=" + string(n.ID), Label: v.T("note.correct")}}
	case n.For == v.By.User:
		return []ui.NavItem{{Href: caseparts.MessagePath(v.PageRequest, n.By), Label: v.T("front.reply")}}
	}
	return nil
}

// outsideTitle is what the timeline of a case calls a letter to a partner, or its
// answer.
func (v *pageRequest) outsideTitle(m referral.PartnerReferralMoment) string {
	if m.Answer != "" {
		return v.T("casefile.partner.answered", "name", m.Name)
	}
	return v.T("casefile.partner.sent", "name", m.Name)
}
