package web

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

const saveDraftRoute = "POST /draf"

func draftRoutes(r router) {
	r.Page("GET /draf", (*PageRequest).draftPage, onlyDraft, NoRight)
	r.Page(saveDraftRoute, (*PageRequest).saveDraft, onlyDraft, NoRight)
	r.Page("POST /draf/buang", (*PageRequest).dropDraft, onlyDraft, NoRight)
}

// FieldDraftPage is the field of a draft with the page that it was typed on. A form sends it if another address opens its draft.
const FieldDraftPage = "_halaman"

// fieldBoxes names the check boxes of a form. A browser sends nothing for an unticked box, so
// the draft notes it as empty; otherwise the page would fill in the stored tick again.
const fieldBoxes = "_kotak"

// saveDraft keeps what stands in a form while it is being typed, or what the browser has kept of it during an outage.
func (v *PageRequest) saveDraft() error {
	save := v.saveTypedDraft
	if v.Request.PostForm.Has(fieldDraftAge) {
		save = v.saveLateDraft
	}
	err := save()
	if errors.Is(err, caseload.ErrTooManyDrafts) { // the script shows these words below the form
		http.Error(v.Response, v.T("draft.toomany"), http.StatusTooManyRequests)
		return nil
	}
	return err
}

func (v *PageRequest) saveTypedDraft() error {
	if err := v.KeepDraft(v.Request.PostForm, v.back()); err != nil {
		return err
	}
	v.Response.WriteHeader(http.StatusNoContent)
	return nil
}

// KeepDraft stores sent fields as the draft that they name, typed on a page.
func (v *PageRequest) KeepDraft(sent url.Values, page string) error {
	d, err := draftOf(sent, page)
	if err != nil {
		return err
	}
	v.isUnfinished = true
	return v.saveWithHealths(d)
}

// draftOf reads the fields of a form that was typed on a page.
func draftOf(sent url.Values, page string) (caseload.Draft, error) {
	fields := url.Values{}
	d := caseload.Draft{Form: sent.Get("_draf"), Case: domain.CaseID(sent.Get("_kasus")), Fields: fields}
	if d.Form == "" || !d.IsTyped() {
		return d, domain.Invalid.Because("this is no form that keeps drafts")
	}
	for _, name := range sent[fieldBoxes] {
		fields.Set(name, "")
	}
	for name, values := range sent {
		if !slices.Contains(notInDrafts, name) {
			fields[name] = values
		}
	}
	if sent.Has(FieldDraftPage) {
		page = paths.Local(sent.Get(FieldDraftPage))
	}
	if page != "/" {
		fields.Set(FieldDraftPage, page)
	}
	return d, nil
}

var notInDrafts = []string{fieldBoxes, "_draf", "_kasus", FieldNumber, fieldTask, FieldDraftPage, fieldDraftAge, "password"}

// DraftPath is the page of one draft.
func DraftPath(name string, id domain.CaseID) string {
	return "/draf?" + url.Values{"nama": {name}, "kasus": {string(id)}}.Encode()
}

// draftPage shows what somebody typed, also if they may no longer send it: the words
// stay theirs, to copy or to pass on.
func (v *PageRequest) draftPage() error {
	if v.Query("nama") == "" {
		return v.draftsPage()
	}
	f := v.Form()
	f.Action = "/draf/buang"
	f.Set("_draf", v.Query("nama"))
	f.Set("_kasus", v.Query("kasus"))
	d, err := v.site.cfg.Cases.Drafts().Get(v.Ctx, v.By, f.Value("_draf"), domain.CaseID(f.Value("_kasus")))
	if err != nil {
		return err
	}
	page := url.Values(d.Fields).Get(FieldDraftPage)
	return v.Show(ui.PageProps{Title: v.T("draft.title")}, draftBody(f, d, v.writtenIn(d.Form, d.Fields), page))
}

// draftsPage lists all drafts of the visitor, so that somebody at the limit can discard some.
func (v *PageRequest) draftsPage() error {
	mine, err := v.site.cfg.Cases.Drafts().List(v.Ctx, v.By)
	if err != nil {
		return err
	}
	var links []ui.NavItem
	for _, d := range mine {
		if d.IsTyped() { // an unfiled visit is the only copy, and has its own page
			links = append(links, ui.NavItem{Href: DraftPath(d.Form, d.Case), Label: i18n.Time(v.Ctx, d.At)})
		}
	}
	return v.Show(ui.PageProps{Title: v.T("draft.all")}, draftsBody(links))
}

func (v *PageRequest) dropDraft() error {
	err := v.dropWithHealths(v.Ctx, v.Request.PostForm.Get("_draf"), domain.CaseID(v.Request.PostForm.Get("_kasus")))
	return v.Pressed(err, "/", v.T("draft.dropped"))
}
