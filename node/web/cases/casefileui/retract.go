package casefileui

import (
	"strconv"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func retractionRoutes(r router) {
	r.Page("GET /kasus/{id}/salah-input", web.Unfilled((*pageRequest).showRetractions), "listEntries listRetractions",
		domain.ReadCase, domain.FollowUp, access.Assist)
	r.Page("POST /kasus/{id}/salah-input", (*pageRequest).retract, "previewMove retractEntry", domain.AddToCase, domain.Assign, access.Assist)
	r.Page("POST /kasus/{id}/salah-input/{row}", (*pageRequest).reviewRetraction, "reviewRetraction",
		domain.Assign, domain.AddToCase, access.Assist)
}

func (v *pageRequest) retractPath(entry string) string {
	return v.CasePath("salah-input") + "?entri=" + entry
}

// retractLinks lead from an entry to the one form that retracts it, for its author and for supervisors.
func (v *pageRequest) retractLinks(f web.CaseFile, entry string, author domain.UserID) []ui.NavItem {
	if author != v.By.User && !f.Can(domain.Assign) {
		return nil
	}
	return []ui.NavItem{{Href: v.retractPath(entry), Label: v.T("undo.do")}}
}

func (v *pageRequest) retractClaim(f web.CaseFile, c domain.IdentityDetail) ui.Act {
	links := v.retractLinks(f, revocation.RefOfClaim(c).Key, c.By)
	if links == nil {
		return ui.Act{}
	}
	return ui.GoTo(links[0].Href, links[0].Label).About(v.Code("claim", string(c.Kind)))
}

// entriesOfTabs are the kinds of entry that each tab of a case shows.
var entriesOfTabs = map[string][]table.Name{
	"ringkasan": {table.Notes, table.Dangers, table.Protections, table.Steps, table.Tasks, table.Discharges},
	"rencana":   {table.Plans, table.Conferences, table.Tasks, table.FormSheets, table.FormAnswers, table.Discharges, table.Visits},
	"layanan": {
		table.Services, table.Stays, table.Provisions, table.Programmes, table.Medicines, table.Rounds, table.Allergies,
		table.ReportedFacts, table.CareIncidents, table.Dangers, table.Notes,
	},
	"orang":   {table.Circle, table.Members, table.TracingWishes, table.Consents},
	"privasi": {table.Consents, table.Circle},
	"asrama":  {table.Stays},
}

func (v *pageRequest) entryQuery() caseload.EntryQuery {
	query := caseload.EntryQuery{ID: v.Query("entri"), Cursor: v.Query("dari"), Limit: web.PerPage, About: entriesOfTabs[v.Query("bagian")]}
	if since, err := strconv.ParseInt(v.Query("sejak"), 10, 64); err == nil {
		query.Since = time.Unix(0, since)
	}
	return query
}

// justWritten picks what a form has written from the entries since then. A change takes what it made along, and
// signs of danger, tasks and remarks go with the entry that caused them.
func (v *pageRequest) justWritten(since []caseload.FileEntry) (caseload.FileEntry, bool) {
	isChange := func(e caseload.FileEntry) bool { return e.Change != "" }
	isCause := func(e caseload.FileEntry) bool {
		return e.Kind != table.Dangers && e.Kind != table.Tasks && e.Kind != table.Steps
	}
	own := sliceutil.Filter(since, func(e caseload.FileEntry) bool { return e.By == v.By.User || e.By == "" && isChange(e) })
	for _, candidates := range [][]caseload.FileEntry{sliceutil.Filter(own, isChange), sliceutil.Filter(own, isCause), own} {
		if len(candidates) > 0 {
			return candidates[0], len(candidates) == 1
		}
	}
	return caseload.FileEntry{}, false
}

// showRetractions shows the form for one entry, one retraction to review, or else both lists.
func (v *pageRequest) showRetractions(form *ui.Form) error {
	query := v.entryQuery()
	entries, err := v.Cases.Entries(v.Ctx, v.By, v.CaseID(), query)
	if err != nil {
		return err
	}
	if e, isOne := v.justWritten(entries.Items); isOne && !query.Since.IsZero() {
		return v.Redirect(v.retractPath(e.ID))
	}
	v.PageRequest.NamePerson(v.CaseID())
	page := ui.PageProps{Title: v.T("undo.entry"), Form: form}
	if query.ID != "" && len(entries.Items) > 0 {
		form.Action = v.retractPath(query.ID)
		dropOutdatedConfirmation(form, entries.Items[0])
		return v.Show(page, retractBody(v, form, entries.Items[0]))
	}
	if query.About != nil || !query.Since.IsZero() {
		return v.Show(page, retractionsBody(v, nil, entries))
	}
	marked, err := v.Cases.Retractions(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if id := v.Query("tinjau"); id != "" {
		marked = sliceutil.Filter(marked, func(r caseload.Retraction) bool { return r.ID == id })
		entries = domain.Page[caseload.FileEntry]{}
	}
	return v.Show(page, retractionsBody(v, marked, entries))
}

func (v *pageRequest) retract() error {
	form := v.Form()
	form.RequireChoice(v.Ctx, "reason")
	if form.Bad() {
		return v.showRetractions(form)
	}
	in := caseload.NewRetraction{Entry: v.Query("entri"), Reason: form.Value("reason"), Why: form.Trim("why"), MoveTo: form.Trim("moveTo")}
	in.Doses = confirmedDoses(form)
	if in.MoveTo != "" {
		target, err := v.Cases.PreviewMove(v.Ctx, v.By, v.CaseID(), in)
		if err != nil {
			return v.ShowFaults(form, err, v.showRetractions)
		}
		if form.Value("target") != string(target.Case) {
			form.Action = v.retractPath(in.Entry)
			return v.Show(ui.PageProps{Title: v.T("undo.entry"), Form: form}, confirmMoveBody(v, form, target))
		}
	}
	r, err := v.Cases.Retract(v.Ctx, v.By, v.CaseID(), in)
	said := v.T("retract.done")
	switch {
	case in.MoveTo != "":
		said = v.T("retract.moved")
	case r.State == "asked":
		said = v.T("retract.state.asked")
	case r.Change != "":
		said = v.T("retract.done.change")
	}
	return v.Finish(form, err, v.showRetractions, v.CasePath("salah-input"), said)
}

func (v *pageRequest) reviewRetraction() error {
	in := caseload.RetractionReview{Undo: v.Form().Value("undo") != "", Checked: v.Form().Value("checked") != ""}
	r, err := v.Cases.ReviewRetraction(v.Ctx, v.By, v.CaseID(), v.Part("row"), in)
	return v.Pressed(err, v.CasePath("salah-input"), v.retractionState(r))
}

func (v *pageRequest) retractionState(r caseload.Retraction) string {
	return i18n.Sentences(v.WordsIf(r.Moved, "move.state"), v.Code("retract.state", r.State))
}

// quotingLinks lead to the signed letters that quote a retracted entry.
func (v *pageRequest) quotingLinks(r caseload.Retraction) []ui.NavItem {
	return sliceutil.Map(r.Letters, func(l caseload.QuotingLetter) ui.NavItem {
		label := v.T("quote.replaced", "number", l.Number)
		if l.Valid {
			label = v.T("quote.valid", "number", l.Number)
		}
		return ui.NavItem{Href: "/surat/" + string(l.ID), Label: label}
	})
}

func (v *pageRequest) entryTitle(kind table.Name, claim domain.DetailKind, change caseload.ChangeKind) string {
	if change != "" {
		return v.Code("retract.change", string(change))
	}
	return parts.EntryKind(v.PageRequest, kind, claim)
}

// retractLead says what marking an entry does.
func (v *pageRequest) retractLead(e caseload.FileEntry) string {
	switch {
	case e.NeedsSecond:
		return v.T("retract.lead.second")
	case e.Change == caseload.ChangeDeath:
		return v.T("death.undo.lead")
	case e.Change != "":
		return v.T("retract.lead.change")
	}
	return v.T("retract.lead")
}

// retractCaution warns of what goes or stays beyond the slip, or is "".
func (v *pageRequest) retractCaution(e caseload.FileEntry) string {
	switch {
	case e.Changed && e.EarlierUnknown:
		return v.T("retract.whole.unknown")
	case e.Changed:
		return v.T("retract.whole")
	}
	return v.WordsIf(e.EarlierUnknown, "retract.unknown")
}

func (v *pageRequest) declineForm(e caseload.FileEntry) *ui.Form {
	return v.reviewForm(caseload.Retraction{ID: e.ID})
}

func (v *pageRequest) entryLine(e caseload.FileEntry, act ui.Act) ui.LineProps {
	when := i18n.Time(v.Ctx, e.LastWritten())
	return ui.LineProps{What: v.entryText(e), When: when, WhenNote: v.Author(e.By, e.Balai, e.Written), Act: act}
}

func (v *pageRequest) retractionLine(r caseload.Retraction) ui.LineProps {
	return ui.LineProps{
		Note:     v.T("retract.written", "day", i18n.ShortDate(v.Ctx, r.Written)),
		What:     i18n.Sentences(v.Code("retract.reason", r.Reason), r.Why),
		When:     i18n.Time(v.Ctx, r.At),
		WhenNote: v.Author(r.By, r.Balai, r.At),
	}
}

// reviewActs are the buttons of a retraction, the expected one first.
func (v *pageRequest) reviewActs(r caseload.Retraction) (acts []ui.Act) {
	if r.MayUndo && r.UndoAsked != "" {
		acts = append(acts, ui.Press("undo", "1", v.T("retract.undo.confirm")))
	}
	if r.MayAgree {
		acts = append(acts, ui.Press("", "", v.T("retract.agree")))
	}
	if r.MayUndo && r.UndoAsked == "" {
		acts = append(acts, ui.Press("undo", "1", v.T("retract.undo.ask")))
	}
	if r.MayAgree {
		acts[0] = acts[0].Filled()
	}
	return acts
}

func (v *pageRequest) reviewForm(r caseload.Retraction) *ui.Form {
	form := ui.NewForm(nil)
	form.Action = v.CasePath("salah-input", r.ID)
	return form
}
