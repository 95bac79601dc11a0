package caseparts

import (
	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// The fields with which a form asks for the person's sex, and notes that it has asked.
const (
	sexField      = "pm.sex"
	sexAskedField = "_pm.sex"
)

// LacksSex reports whether nobody has recorded the person's sex, and the reader can.
func LacksSex(f web.CaseFile) bool {
	return f.MayEdit() && !f.Person.Unborn && f.Person.Value(domain.DetailSex) == ""
}

// SexQuestion asks for the sex inside a form that needs it.
func SexQuestion(v *web.PageRequest, form *ui.Form) templ.Component {
	return templ.Join(ui.Hidden(sexAskedField, "1"), ui.Picks(form, sexField, v.T("claim.sex"), parts.SexOptions(v), ui.FieldProps{}))
}

// SexFieldErrors refuses a SexQuestion that was left open. "Not known yet" is an answer.
func SexFieldErrors(form *ui.Form) []domain.FieldError {
	if form.Value(sexAskedField) != "" && form.Value(sexField) == "" {
		return []domain.FieldError{{Field: sexField, Words: "is missing"}}
	}
	return nil
}

// SaveSex records the answer to a SexQuestion, unless the case has one by now.
func SaveSex(v *web.PageRequest, cases *caseload.Cases, form *ui.Form) error {
	sex := form.Value(sexField)
	if sex != "L" && sex != "P" {
		return nil
	}
	f, err := v.CaseFile()
	if err == nil && LacksSex(f) {
		_, _, err = cases.AddClaims(v.Ctx, v.By, v.CaseID(), []domain.IdentityDetail{{Kind: domain.DetailSex, Value: sex}})
	}
	return err
}
