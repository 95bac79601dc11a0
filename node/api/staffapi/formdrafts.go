package staffapi

import (
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
)

// FormDraftCalls returns the calls of the form editor.
func FormDraftCalls(editor *formedit.Service) Calls {
	return func(a *API) {
		r := a.chapter("forms")
		version := etag(func(d formedit.FormDraft) uint64 { return d.Version })
		r.get("/form-drafts", "listFormDrafts", domain.SetUp).does("The forms that are being edited", passActor(editor.List))
		r.post("/form-drafts", "createFormDraft", domain.SetUp, created, version).does(
			"Draft a new form from pasted questions", passBody(editor.Create))
		r.get("/form-drafts/{form}", "getFormDraft", domain.SetUp, version).does(
			"The draft of a form, or else the form in use, and what publishing would change",
			noInput(func(c call) (formedit.FormDraft, error) { return editor.Get(c, c.by, c.param("form")) }))
		r.put("/form-drafts/{form}", "saveFormDraft", domain.SetUp, ifMatch, version).does(
			"Replace the draft of a form; an empty English text becomes the Indonesian",
			withBody(func(c call, b forms.Form) (formedit.FormDraft, error) {
				return editor.Edit(c, c.by, c.param("form"), c.version, func(f *forms.Form) error {
					*f = b
					return nil
				})
			}))
		r.post("/form-drafts/{form}/publish", "publishFormDraft", domain.SetUp, ifMatch, version).does(
			"Put a draft into use. If it needs the head and you are none, the head is asked and the draft stays",
			noInput(func(c call) (formedit.FormDraft, error) { return editor.Publish(c, c.by, c.param("form"), c.version) }))
		r.delete("/form-drafts/{form}", "discardFormDraft", domain.SetUp, ifMatch).does("Discard a draft",
			noInput(func(c call) (noContent, error) {
				return done(editor.Discard(c, c.by, c.param("form"), c.version))
			}))
	}
}
