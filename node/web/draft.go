package web

import (
	"net/http"
	"net/url"

	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) draftRoutes() {
	s.page("GET /draf", (*visit).draftPage, onlyDraft, noRight)
	s.page("POST /draf", (*visit).saveDraft, onlyDraft, noRight)
	s.page("POST /draf/buang", (*visit).dropDraft, onlyDraft, noRight)
}

// fieldPage is the field of a draft with the page that it was typed on.
const fieldPage = "_halaman"

// fieldBoxes names the check boxes of a form. A browser sends nothing for an unticked box, so
// the draft notes it as empty; otherwise the page would fill in the stored tick again.
const fieldBoxes = "_kotak"

// saveDraft keeps what stands in a form while it is being typed.
func (v *visit) saveDraft() error {
	if err := v.keepDraft(v.r.PostForm, v.back()); err != nil {
		return err
	}
	v.w.WriteHeader(http.StatusNoContent)
	return nil
}

// keepDraft stores sent fields as the draft that they name, typed on a page.
func (v *visit) keepDraft(sent url.Values, page string) error {
	fields := map[string][]string{}
	for _, name := range sent[fieldBoxes] {
		fields[name] = []string{""}
	}
	for name, values := range sent {
		if name != fieldBoxes && name != "_draf" && name != "_kasus" && name != fieldNumber {
			fields[name] = values
		}
	}
	if sent.Get("_draf") == "" {
		return casework.Invalid.Because("this is no form that keeps drafts")
	}
	if page != "/" {
		fields[fieldPage] = []string{page}
	}
	return v.cfg.Cases.SaveDraft(v.ctx, v.by, sent.Get("_draf"), casework.CaseID(sent.Get("_kasus")), fields)
}

// draftPath is the page of one draft.
func draftPath(name string, id casework.CaseID) string {
	return "/draf?" + url.Values{"nama": {name}, "kasus": {string(id)}}.Encode()
}

// draftPage shows what somebody typed, also if they may no longer send it: the words
// stay theirs, to copy or to pass on.
func (v *visit) draftPage() error {
	f := v.plain()
	f.Action = "/draf/buang"
	f.Set("_draf", v.query("nama"))
	f.Set("_kasus", v.query("kasus"))
	d, err := v.cfg.Cases.Draft(v.ctx, v.by, f.Value("_draf"), casework.CaseID(f.Value("_kasus")))
	if err != nil {
		return err
	}
	page := url.Values(d.Fields).Get(fieldPage)
	return v.show(ui.PageProps{Title: v.t("draft.title")}, draftBody(f, d, v.writtenIn(d.Form, d.Fields), page))
}

func (v *visit) dropDraft() error {
	err := v.cfg.Cases.DropDraft(v.ctx, v.by, v.r.PostForm.Get("_draf"), casework.CaseID(v.r.PostForm.Get("_kasus")))
	return v.pressed(err, "/", v.t("draft.dropped"))
}
