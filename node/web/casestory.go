package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// historyPage shows what happened in a case: a page of it, or all of it for printing.
func (v *visit) historyPage(f caseFile) error {
	kind := v.query("jenis")
	page, err := v.cfg.Cases.History(v.ctx, v.by, v.caseID(), kind, v.query("dari"), perPage)
	for err == nil && page.Next != "" && v.query("semua") != "" {
		var more casework.Page[caseload.Moment]
		more, err = v.cfg.Cases.History(v.ctx, v.by, v.caseID(), kind, page.Next, 100)
		page.Items, page.Next = append(page.Items, more.Items...), more.Next
	}
	if err != nil {
		return err
	}
	if slices.ContainsFunc(page.Items, func(m caseload.Moment) bool { return m.Step != nil && m.Step.What == casework.FormSigned }) {
		sheets, err := v.cfg.Cases.History(v.ctx, v.by, v.caseID(), "form", "", 100) // they have the titles
		if f.Moments = sheets.Items; err != nil {
			return err
		}
	}
	return v.show(ui.PageProps{Title: v.t("casefile.history")}, historyBody(v, f, page))
}

func (v *visit) historyPath(kind string) string { return v.casePath() + "?jenis=" + kind }

func (v *visit) historyFilters() []ui.NavItem {
	return mapped(withBlank(v.t("front.everything"), v.options("casefile.kind", caseload.MomentKinds...)), func(o ui.Option) ui.NavItem {
		return ui.NavItem{Href: v.historyPath(o.Value), Label: o.Label, Current: o.Value == v.query("jenis")}
	})
}

func (f caseFile) momentsOf(kind string) []caseload.Moment {
	return where(f.Moments, func(m caseload.Moment) bool { return m.Kind() == kind })
}

func (v *visit) notesSummary(notes []caseload.Moment) string {
	balai := map[casework.BalaiCode]bool{}
	for _, m := range notes {
		balai[m.Note.Balai] = true
	}
	switch len(balai) {
	case 0:
		return ""
	case 1:
		return v.n("casefile.notes", len(notes))
	}
	return v.t("front.notes.from", "notes", len(notes), "balai", len(balai))
}

// A storyEvent is a moment other than a note, in words.
type storyEvent struct{ title, href, text, who string }

func (v *visit) storyEventOf(f caseFile, m caseload.Moment) (e storyEvent) {
	switch {
	case m.Step != nil:
		e.title, e.who = v.stepTitle(f, *m.Step), v.author(f, m.Step.By, m.Step.Balai)
		e.title = cmp.Or(words.Sentences(v.codes("story.changed", m.Changed())...), e.title)
		if m.Step.What != casework.FormSigned {
			e.text = words.Stored(v.ctx, v.display.Lang.Words(m.Step.Words))
		}
	case m.Document != nil:
		e.title, e.who = v.t("story.document", "title", m.Document.Title), v.author(f, m.Document.By, m.Document.Balai)
		e.href = v.casePath("dokumen", string(m.Document.ID))
	case m.Consent != nil:
		e.title, e.who = v.t("story.consent"), v.author(f, m.Consent.By, m.Consent.Balai)
		e.text = v.consentWords(*m.Consent)
	case m.Handoff != nil:
		h := m.Handoff
		e.title = v.t("story.handoff."+string(h.Kind), "from", spokenBalai(h.From), "to", spokenBalai(h.To))
		e.text = words.Dotted(v.t("handoff.stage."+h.Stage), words.Reason(v.ctx, h.Reason))
		e.href = "/rujukan/" + string(h.ID)
	case m.Sheet != nil:
		e.title, e.who = m.Sheet.Title.In(v.display.Lang), v.author(f, m.Sheet.Sheet.By, m.Sheet.Sheet.Balai)
		e.href = v.casePath("formulir", string(m.Sheet.Sheet.ID))
	case m.Letter != nil:
		e.title = v.t("story.letter."+string(m.Letter.Kind), "number", m.Letter.Number)
		e.href, e.who = letterPath(m.Letter.ID), v.author(f, m.Letter.By, m.Letter.Balai)
	case m.Outside != nil:
		e.title, e.who = v.outsideTitle(*m.Outside), v.author(f, m.Outside.By, "")
		e.href, e.text = "/rujukan/luar/"+string(m.Outside.ID), v.code("reply.answer", m.Outside.Answer)
	case m.Care != nil:
		e.title, e.who = v.code("care.moment", m.Care.What), v.author(f, m.Care.By, m.Care.Balai)
		e.text = words.Dotted(v.code("care."+careLists[m.Care.What], m.Care.State), m.Care.Words)
	}
	return e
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
func (v *visit) stepTitle(f caseFile, s casework.Step) string {
	switch s.What {
	case casework.WasMoved:
		return v.t("story.stage", "stage", v.shortStageName(s.Stage))
	case casework.FormSigned:
		for _, m := range f.Moments {
			if m.Sheet != nil && strings.HasPrefix(string(m.Sheet.Sheet.Form), s.Words+"/") {
				return v.t("story.signed", "form", m.Sheet.Title.In(v.display.Lang))
			}
		}
	}
	if id := "story.with." + s.What; s.Other != "" && words.Has(v.ctx, id) {
		return v.t(id, "here", spokenBalai(s.Balai), "other", spokenBalai(s.Other))
	}
	return words.Code(v.ctx, "step", s.What)
}

// turns reports whether a moment changes the story so much that it stands among the notes.
func turns(m caseload.Moment) bool {
	if m.Step != nil {
		return slices.Contains([]string{casework.WasReceived, casework.WentAway, casework.WentBack, casework.WasClosed, casework.WasReopened}, m.Step.What)
	}
	return m.Care != nil && m.Care.What == care.MomentIncident
}

// latestStory is the newest notes with the turns between them, and apart from these all else that happened.
func (f caseFile) latestStory() (story, rest []caseload.Moment) {
	notes, others := 0, 0
	for _, m := range f.Moments {
		switch {
		case m.Note != nil:
			if notes++; notes <= frontNotes {
				story = append(story, m)
			}
		case turns(m) && notes < frontNotes && others < frontNotes:
			story, others = append(story, m), others+1
		default:
			rest = append(rest, m)
		}
	}
	return story, rest
}

func (v *visit) noteByline(f caseFile, n casework.Note) string {
	author := joinNonEmpty(v.author(f, n.By, n.Balai), v.code("staff.profession", n.Profession))
	return words.Dotted(author, v.code("note", n.Kind), n.Place, words.Of(v.ctx).Clock(n.At))
}

// noteLinks are what the reader can do with a note: correct their own, or answer one for them.
func (v *visit) noteLinks(f caseFile, n casework.Note) []ui.NavItem {
	switch {
	case !f.mayAdd() || n.Balai != v.cfg.Balai || n.Corrected != "":
	case n.By == v.by.User:
		return []ui.NavItem{{Href: v.casePath("catatan") + "?perbaiki=" + string(n.ID), Label: v.t("note.correct")}}
	case n.For == v.by.User:
		return []ui.NavItem{{Href: v.messagePath(n.By), Label: v.t("front.reply")}}
	}
	return nil
}

func (v *visit) messagePath(to casework.UserID) string {
	return v.casePath("catatan") + "?untuk=" + string(to)
}
