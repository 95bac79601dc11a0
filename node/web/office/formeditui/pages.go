// Package formeditui serves the pages on which a balai edits, tries, prints and publishes its forms.
package formeditui

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const root = "/susun-formulir"

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps

	// What the address names.
	draft   formedit.FormDraft
	section forms.Section
	field   forms.Field

	pasted *formedit.Questionnaire // set while a page shows how a text was read
}

// Deps are what these pages need.
type Deps struct {
	Editor *formedit.Service
	Forms  *caseload.Forms
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+root, (*pageRequest).showList, "listFormDrafts", domain.SetUp)
	r.Page("GET "+root+"/baru", web.Unfilled((*pageRequest).showNew), "createFormDraft", domain.SetUp)
	r.Page("POST "+root+"/baru", (*pageRequest).create, "createFormDraft", domain.SetUp)
	edits := func(below string, show, save func(*pageRequest, *ui.Form) error) {
		r.Page("GET "+root+"/{form}"+below, withDraft(show), "getFormDraft", domain.SetUp)
		r.Page("POST "+root+"/{form}"+below, withDraft(save), "saveFormDraft", domain.SetUp)
	}
	edits("", (*pageRequest).showDraft, (*pageRequest).rename)
	edits("/bagian", (*pageRequest).showNewSection, (*pageRequest).addSection)
	edits("/bagian/{section}", (*pageRequest).showSection, (*pageRequest).saveSection)
	edits("/bagian/{section}/pertanyaan", (*pageRequest).showNewQuestions, (*pageRequest).addQuestions)
	edits("/bagian/{section}/pertanyaan/{question}", (*pageRequest).showQuestion, (*pageRequest).saveQuestion)
	edits("/bagian/{section}/coba", (*pageRequest).showPreview, (*pageRequest).showPreview)
	edits("/skor/{score}", (*pageRequest).showScore, (*pageRequest).saveScore)
	r.Page("POST "+root+"/{form}/terbitkan", (*pageRequest).publish, "publishFormDraft", domain.SetUp)
	r.Page("POST "+root+"/{form}/buang", (*pageRequest).discard, "discardFormDraft", domain.SetUp)
	r.Page("GET /formulir-kosong/{form}", (*pageRequest).showBlank, "listForms", domain.ReadStatus)
	r.Setting(root, func(v *pageRequest) (ui.Setting, error) {
		drafts, err := v.Editor.List(v.Ctx, v.By)
		return ui.Setting{State: v.T("editor.drafts", "n", len(drafts))}, err
	})
	return r.Section()
}

// withDraft reads what the address names before it calls a handler.
func withDraft(handler func(*pageRequest, *ui.Form) error) func(*pageRequest) error {
	return func(v *pageRequest) (err error) {
		if v.draft, err = v.Editor.Get(v.Ctx, v.By, v.Part("form")); err != nil {
			return err
		}
		v.section, _ = v.draft.Form.Section(v.Part("section"))
		v.field, _ = v.section.Field(v.Part("question"))
		if v.section.Key != v.Part("section") || v.field.Key != v.Part("question") {
			return web.ErrNoPage
		}
		return handler(v, v.Form())
	}
}

func (v *pageRequest) formPath(below ...string) string {
	return path.Join(root, v.Part("form"), path.Join(below...))
}

func (v *pageRequest) sectionPath(below ...string) string {
	return v.formPath("bagian", v.section.Key, path.Join(below...))
}

func (v *pageRequest) place() formedit.Place {
	return formedit.Place{Section: v.section.Key, Field: v.field.Key}
}

func isUnsent(form *ui.Form) bool { return len(form.Values) == 0 }

// page shows a form that edits the draft as it is now.
func (v *pageRequest) page(title string, form *ui.Form, body templ.Component) error {
	form.Values.Del("_versi")
	form.SetVersion(v.draft.Version)
	lead := i18n.Dotted(v.draft.Form.Title.In(v.Lang), v.section.Title.In(v.Lang))
	return v.Show(ui.PageProps{Title: title, Lead: lead, Form: form}, body)
}

// save edits the draft. If a colleague was quicker, the page keeps what was typed, and it can be sent again.
func (v *pageRequest) save(form *ui.Form, show func(*ui.Form) error, next string, edit func(*forms.Form) error) error {
	_, err := v.Editor.Edit(v.Ctx, v.By, v.Part("form"), v.Version(), edit)
	if errors.Is(err, domain.Conflict) {
		form.Words = v.T("editor.stale")
		return show(form)
	}
	return v.Finish(form, err, show, next, v.T("editor.saved"))
}

// A listedForm is a form in use, or its draft.
type listedForm struct {
	forms.Form
	isDraft bool
}

func (v *pageRequest) showList() error {
	drafts, draftsErr := v.Editor.List(v.Ctx, v.By)
	all, err := v.Forms.Library(v.Ctx, v.By)
	list := sliceutil.Map(drafts, func(d formedit.FormDraft) listedForm { return listedForm{d.Form, true} })
	for _, f := range all {
		current, inUse := forms.Current(all, f.Code, v.Now().In(v.Zone))
		if inUse && !slices.ContainsFunc(list, func(l listedForm) bool { return l.Code == f.Code }) {
			list = append(list, listedForm{Form: current})
		}
	}
	return v.Present(cmp.Or(draftsErr, err), ui.PageProps{Title: v.T("editor.title"), Lead: v.T("form.library.intro")}, listBody(v, list))
}

func (v *pageRequest) draftTag(f listedForm) string {
	if f.isDraft {
		return v.T("editor.draft")
	}
	return ""
}

func (v *pageRequest) showNew(form *ui.Form) error {
	_, err := v.Editor.List(v.Ctx, v.By) // refuses those who could not save the form
	return v.Present(err, ui.PageProps{Title: v.T("editor.new"), Form: form}, v.pasteStep(form, v.T("editor.form.title")))
}

func (v *pageRequest) create() error {
	form := v.Form()
	paste := formedit.Read(pasted(form))
	if !v.isConfirmed(form, paste, func() error { return paste.AddSection(&forms.Form{}) }) {
		return v.showNew(form)
	}
	d, err := v.Editor.Create(v.Ctx, v.By, pasted(form))
	return v.Finish(form, err, v.showNew, root+"/"+d.Form.Code, v.T("editor.saved"))
}

func (v *pageRequest) kindOptions() []ui.Option {
	return append([]ui.Option{{Label: v.T("editor.kind.auto")}}, v.WordOptions("editor.kind.", domain.StringsOf(formedit.Kinds...))...)
}

func (v *pageRequest) showDraft(form *ui.Form) error {
	if isUnsent(form) {
		fillWording(form, v.draft.Form.Title, v.draft.Form.Hint)
	}
	return v.page(v.T("editor.form"), form, draftBody(v, form))
}

func fillWording(form *ui.Form, text, hint domain.Label) {
	form.Set("text", text.ID)
	form.Set("hint", hint.ID)
}

func wording(form *ui.Form) formedit.Wording {
	return formedit.Wording{Text: form.Trim("text"), Hint: form.Trim("hint")}
}

func (v *pageRequest) rename(form *ui.Form) error {
	return v.save(form, v.showDraft, v.formPath(), func(f *forms.Form) error { return formedit.Rename(f, wording(form)) })
}

func (v *pageRequest) effectsOn(topic string) []formedit.FormEffect {
	return sliceutil.Filter(v.draft.Effects, func(e formedit.FormEffect) bool { return strings.HasPrefix(string(e.Kind), topic+".") })
}

func (v *pageRequest) button(action, label string) ui.Act {
	return ui.PostTo(v.formPath(action), label, "_versi", strconv.FormatUint(v.draft.Version, 10))
}

func (v *pageRequest) publish() error {
	d, err := v.Editor.Publish(v.Ctx, v.By, v.Part("form"), v.Version())
	if d.NeedsHead {
		return v.Pressed(err, v.formPath(), v.T("editor.asked"))
	}
	return v.Pressed(err, v.formPath(), v.T("editor.published"))
}

func (v *pageRequest) discard() error {
	return v.Pressed(v.Editor.Discard(v.Ctx, v.By, v.Part("form"), v.Version()), root, v.T("editor.discarded"))
}
