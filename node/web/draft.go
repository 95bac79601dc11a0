package web

import (
	"maps"
	"net/http"
	"net/url"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/ui"
)

const saveDraftRoute = "POST /draf"

func draftRoutes(r router) {
	r.Page("GET /draf", (*Visit).draftPage, onlyDraft, NoRight)
	r.Page(saveDraftRoute, (*Visit).saveDraft, onlyDraft, NoRight)
	r.Page("POST /draf/buang", (*Visit).dropDraft, onlyDraft, NoRight)
}

// fieldPage is the field of a draft with the page that it was typed on.
const fieldPage = "_halaman"

// fieldBoxes names the check boxes of a form. A browser sends nothing for an unticked box, so
// the draft notes it as empty; otherwise the page would fill in the stored tick again.
const fieldBoxes = "_kotak"

// saveDraft keeps what stands in a form while it is being typed.
func (v *Visit) saveDraft() error {
	if err := v.KeepDraft(v.Request.PostForm, v.back()); err != nil {
		return err
	}
	v.Response.WriteHeader(http.StatusNoContent)
	return nil
}

// KeepDraft stores sent fields as the draft that they name, typed on a page.
func (v *Visit) KeepDraft(sent url.Values, page string) error {
	fields := map[string][]string{}
	for _, name := range sent[fieldBoxes] {
		fields[name] = []string{""}
	}
	for name, values := range sent {
		if name != fieldBoxes && name != "_draf" && name != "_kasus" && name != FieldNumber && name != fieldTask {
			fields[name] = values
		}
	}
	// The draft of a collective offer lies under no case, so it would outlive an erasure or a new confidentiality.
	maps.DeleteFunc(fields, func(name string, _ []string) bool { return strings.Contains(name, referral.HealthField("")) })
	if sent.Get("_draf") == "" {
		return domain.Invalid.Because("this is no form that keeps drafts")
	}
	if page != "/" {
		fields[fieldPage] = []string{page}
	}
	return v.site.cfg.Cases.Drafts().Save(v.Ctx, v.By, sent.Get("_draf"), domain.CaseID(sent.Get("_kasus")), fields)
}

// DraftPath is the page of one draft.
func DraftPath(name string, id domain.CaseID) string {
	return "/draf?" + url.Values{"nama": {name}, "kasus": {string(id)}}.Encode()
}

// draftPage shows what somebody typed, also if they may no longer send it: the words
// stay theirs, to copy or to pass on.
func (v *Visit) draftPage() error {
	f := v.Form()
	f.Action = "/draf/buang"
	f.Set("_draf", v.Query("nama"))
	f.Set("_kasus", v.Query("kasus"))
	d, err := v.site.cfg.Cases.Drafts().Get(v.Ctx, v.By, f.Value("_draf"), domain.CaseID(f.Value("_kasus")))
	if err != nil {
		return err
	}
	page := url.Values(d.Fields).Get(fieldPage)
	return v.Show(ui.PageProps{Title: v.T("draft.title")}, draftBody(f, d, v.writtenIn(d.Form, d.Fields), page))
}

func (v *Visit) dropDraft() error {
	err := v.site.cfg.Cases.Drafts().Drop(v.Ctx, v.By, v.Request.PostForm.Get("_draf"), domain.CaseID(v.Request.PostForm.Get("_kasus")))
	return v.Pressed(err, "/", v.T("draft.dropped"))
}
