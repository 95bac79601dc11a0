package web

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/inputlimit"
	"serasi/node/web/ui"
)

// FormTo is an empty form that is sent to another page.
func FormTo(action string) *ui.Form {
	f := ui.NewForm(nil)
	f.Action = action
	return f
}

// Version is what a form was made from: its hidden field "_versi".
func (v *PageRequest) Version() uint64 {
	n, err := strconv.ParseUint(v.Request.PostForm.Get("_versi"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// FormVersion is the version that a form is made from. A draft keeps the version that it
// began with, so that its writer sees later changes before overwriting them.
func (v *PageRequest) FormVersion(f *ui.Form, now uint64) string {
	if f.Found && f.Value("_versi") != "" {
		return f.Value("_versi")
	}
	return strconv.FormatUint(now, 10)
}

// DraftForm returns the form of this page: what was sent, else the draft that is
// kept under name, else nothing. id is the case it is about, if it is known.
func (v *PageRequest) DraftForm(name string, id domain.CaseID) *ui.Form {
	f := v.Form()
	f.Draft, f.Case = name, id
	if v.Request.Method == http.MethodPost || !v.SignedIn() {
		return f
	}
	d, err := v.site.cfg.Cases.Drafts().Get(v.Ctx, v.By, name, id)
	if err != nil && !errors.Is(err, domain.NotFound) && !errors.Is(err, domain.Forbidden) {
		v.Log.Warn("a draft could not be read", "request", v.RequestID, "err", err)
	}
	v.WarnIf(v.addHealths(name, d.Fields), "the health texts of a draft could not be read")
	for field, values := range d.Fields {
		// What the page itself decides, by its address or its state, was decided
		// after the draft.
		if !strings.HasPrefix(field, "_") || field == "_versi" {
			f.Values[field], f.Found = values, true
		}
	}
	return f
}

// Form is a form that names no draft. If it has a text area, it gets one when it is drawn.
func (v *PageRequest) Form() *ui.Form {
	f := ui.NewForm(nil)
	if v.Request.Method == http.MethodPost {
		f.Values = v.Request.PostForm
	}
	f.Action = v.Request.URL.Path
	return f
}

// fieldErrors are the fields that err names. For a choice it does not list the allowed codes:
// they mean nothing to people, and the page shows the options.
func (v *PageRequest) fieldErrors(err error) []domain.FieldError {
	said := domain.SayFieldErrors(v.Lang, err)
	for i, f := range domain.FieldErrors(err) {
		said[i].Words = v.forReader(said[i].Words)
		if f.OneOf() {
			said[i].Words = v.T("ui.chooseone")
		}
	}
	return said
}

// MarkFaults reports whether err is about what was typed, and puts it at the fields.
// The page is then shown again.
func (v *PageRequest) MarkFaults(f *ui.Form, err error) bool {
	if !errors.Is(err, domain.Invalid) {
		return false
	}
	f.FieldErrors = v.fieldErrors(err)
	for i, fault := range domain.FieldErrors(err) {
		hasThreeBoxes := f.Values.Has(fault.Field + ".y")
		hasExample := strings.HasPrefix(fault.Words, "is not a date such as") || strings.HasPrefix(fault.Words, "is not a day such as")
		if hasThreeBoxes && hasExample { // its example does not fit them
			f.FieldErrors[i].Words = v.T("typed.nodate")
		}
		if f.HasImplausibleYear(fault.Field) { // the use case saw only that it is no date
			f.FieldErrors[i].Words = v.Lang.Words(inputlimit.YearsFault())
		}
	}
	if len(f.FieldErrors) == 0 {
		f.Words = v.ErrorText(err)
	}
	return f.Bad()
}

// ShowFaults shows a form again if err is about what was typed, and otherwise returns err.
func (v *PageRequest) ShowFaults(f *ui.Form, err error, show func(*ui.Form) error) error {
	if v.MarkFaults(f, err) {
		return show(f)
	}
	return err
}

// Finish ends the handler of a form: it shows the form again with its faults, or is done.
func (v *PageRequest) Finish(f *ui.Form, err error, show func(*ui.Form) error, path, told string) error {
	if err != nil {
		return v.ShowFaults(f, err, show)
	}
	return v.FormDone(f, path, told)
}

// Pressed is finish for a button, which has no fields to mend.
func (v *PageRequest) Pressed(err error, path, told string) error {
	if err != nil {
		return err
	}
	return v.Done(path, told)
}

// Unfilled is the handler of a page whose form starts empty.
func Unfilled[V interface{ Form() *ui.Form }](show func(V, *ui.Form) error) func(V) error {
	return func(v V) error { return show(v, v.Form()) }
}

// FormDone drops the draft of a form and leads on to a page, which tells once what
// was done. f may be nil.
func (v *PageRequest) FormDone(f *ui.Form, path, told string) error {
	if f != nil && f.Draft != "" && v.SignedIn() {
		v.FormStored = !f.Values.Has("_versi") // else a stale edit is noticed
		v.WarnIf(v.dropWithHealths(cmp.Or(v.lastCommit, v.Ctx), f.Draft, f.Case), "a draft could not be dropped")
	}
	return v.Done(path, told)
}

// Done leads on to a page, which tells once what was done.
func (v *PageRequest) Done(path, told string) error {
	v.flashWithOutcome(told)
	return v.Redirect(path)
}
