package casefile

import (
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/revocation"
	"serasi/node/casework/table"
	"serasi/node/web"
	"serasi/node/web/internal/caseparts"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func retractionRoutes(r router) {
	r.Page("GET /kasus/{id}/salah-input", web.Unfilled((*visit).showRetractions), "listEntries listRetractions",
		casework.ReadCase, casework.FollowUp, access.Assist)
	r.Page("POST /kasus/{id}/salah-input", (*visit).retract, "previewMove retractEntry", casework.AddToCase, casework.Assign, access.Assist)
	r.Page("POST /kasus/{id}/salah-input/{row}", (*visit).reviewRetraction, "reviewRetraction",
		casework.Assign, casework.AddToCase, access.Assist)
}

func (v *visit) retractPath(entry string) string {
	return v.CasePath("salah-input") + "?entri=" + entry
}

// retractLinks lead from an entry to the one form that retracts it, for its author and for supervisors.
func (v *visit) retractLinks(f web.CaseFile, entry string, author casework.UserID) []ui.NavItem {
	if author != v.By.User && !f.Can(casework.Assign) {
		return nil
	}
	return []ui.NavItem{{Href: v.retractPath(entry), Label: v.T("retract.title")}}
}

func (v *visit) retractClaim(f web.CaseFile, c casework.Claim) ui.Act {
	links := v.retractLinks(f, revocation.RefOfClaim(c).Key, c.By)
	if links == nil {
		return ui.Act{}
	}
	return ui.GoTo(links[0].Href, links[0].Label).About(v.Code("claim", string(c.Kind)))
}

// showRetractions shows the form for one entry, one retraction to review, or else both lists.
func (v *visit) showRetractions(form *ui.Form) error {
	query := caseload.EntryQuery{ID: v.Query("entri"), Cursor: v.Query("dari"), Limit: web.PerPage}
	entries, err := v.cases.Entries(v.Ctx, v.By, v.CaseID(), query)
	if err != nil {
		return err
	}
	var f web.CaseFile // a colleague of another profession cannot read the case
	f.Names, _ = v.ColleaguesByID()
	page := ui.PageProps{Title: v.T("retract.title"), Form: form}
	if query.ID != "" && len(entries.Items) > 0 {
		form.Action = v.retractPath(query.ID)
		return v.Show(page, retractBody(v, form, f, entries.Items[0]))
	}
	marked, err := v.cases.Retractions(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if id := v.Query("tinjau"); id != "" {
		marked = sliceutil.Filter(marked, func(r caseload.Retraction) bool { return r.ID == id })
		entries = casework.Page[caseload.FileEntry]{}
	}
	return v.Show(page, retractionsBody(v, f, marked, entries))
}

func (v *visit) retract() error {
	form := v.Form()
	in := caseload.NewRetraction{Entry: v.Query("entri"), Reason: form.Value("reason"), Why: form.Trim("why"), MoveTo: form.Trim("moveTo")}
	if in.MoveTo != "" {
		target, err := v.cases.PreviewMove(v.Ctx, v.By, v.CaseID(), in)
		if err != nil {
			return v.ShowFaults(form, err, v.showRetractions)
		}
		if form.Value("target") != string(target.Case) {
			form.Action = v.retractPath(in.Entry)
			return v.Show(ui.PageProps{Title: v.T("retract.title"), Form: form}, confirmMoveBody(v, form, target))
		}
	}
	_, err := v.cases.Retract(v.Ctx, v.By, v.CaseID(), in)
	said := v.T("retract.done")
	if in.MoveTo != "" {
		said = v.T("retract.moved")
	}
	return v.Finish(form, err, v.showRetractions, v.CasePath("salah-input"), said)
}

func (v *visit) reviewRetraction() error {
	in := caseload.RetractionReview{Undo: v.Form().Value("undo") != "", Checked: v.Form().Value("checked") != ""}
	r, err := v.cases.ReviewRetraction(v.Ctx, v.By, v.CaseID(), v.Part("row"), in)
	return v.Pressed(err, v.CasePath("salah-input"), v.retractionState(r))
}

func (v *visit) retractionState(r caseload.Retraction) string {
	return words.Sentences(v.WordsIf(r.Moved, "move.state"), v.Code("retract.state", r.State))
}

// quotingLinks lead to the signed letters that quote a retracted entry.
func (v *visit) quotingLinks(r caseload.Retraction) []ui.NavItem {
	return sliceutil.Map(r.Letters, func(l caseload.QuotingLetter) ui.NavItem {
		label := v.T("quote.replaced", "number", l.Number)
		if l.Valid {
			label = v.T("quote.valid", "number", l.Number)
		}
		return ui.NavItem{Href: "/surat/" + string(l.ID), Label: label}
	})
}

func (v *visit) entryTitle(kind table.Name, claim casework.ClaimKind) string {
	return parts.EntryKind(v.Visit, kind, claim)
}

func (v *visit) entryLine(f web.CaseFile, e caseload.FileEntry, act ui.Act) ui.LineProps {
	if i := strings.LastIndex(e.Text, ", "); e.Kind == table.Consents && i >= 0 { // it ends with the recipient
		e.Text = e.Text[:i] + v.WithBalaiNames(e.Text[i:])
	}
	return ui.LineProps{What: e.Text, When: words.Time(v.Ctx, e.Written), WhenNote: caseparts.Author(v.Visit, f, e.By, e.Balai), Act: act}
}

func (v *visit) retractionLine(f web.CaseFile, r caseload.Retraction) ui.LineProps {
	return ui.LineProps{
		Note:     v.T("retract.written", "day", words.ShortDate(v.Ctx, r.Written)),
		What:     words.Sentences(v.Code("retract.reason", r.Reason), r.Why),
		When:     words.Time(v.Ctx, r.At),
		WhenNote: caseparts.Author(v.Visit, f, r.By, r.Balai),
	}
}

// reviewActs are the buttons of a retraction, the expected one first.
func (v *visit) reviewActs(r caseload.Retraction) (acts []ui.Act) {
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

func (v *visit) reviewForm(r caseload.Retraction) *ui.Form {
	form := ui.NewForm(nil)
	form.Action = v.CasePath("salah-input", r.ID)
	return form
}
