package casefileui

import (
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

func protectionRoutes(r router) {
	r.Page("GET /kasus/{id}/peringatan", web.Unfilled((*pageRequest).showWarnings), "getCase", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/peringatan", (*pageRequest).endWarning, "endWarning", domain.WriteCase)
}

func (v *pageRequest) showWarnings(form *ui.Form) error {
	f, err := v.CaseFile()
	if err == nil && !f.Can(domain.WriteCase) && !form.Bad() {
		return v.Redirect(v.CasePath())
	}
	var options []ui.Option
	for _, w := range f.InheritedWarnings() {
		options = append(options, ui.Option{Value: w.ID, Label: w.Text, Hint: w.Source})
	}
	return v.Present(err, ui.PageProps{Title: v.T("protection.warnings"), Form: form}, warningsBody(v, form, options))
}

func (v *pageRequest) endWarning() error {
	form := v.Form()
	if form.Value("warning") == "" {
		form.FieldErrors = []domain.FieldError{{Field: "warning", Words: v.T("ui.chooseone")}}
		return v.showWarnings(form)
	}
	err := v.Cases.EndWarning(v.Ctx, v.By, v.CaseID(), form.Value("warning"), form.Trim("why"))
	return v.Finish(form, err, v.showWarnings, v.CasePath(), v.T("protection.warning.ended"))
}

// followUpField holds the signs in the form about a closed case, and tells it from the form that lowers them.
const followUpField = "tindaklanjut"

func (v *pageRequest) followUpDanger(form *ui.Form) error {
	in := caseload.RiskFollowUp{Signs: strings.Fields(form.Value(followUpField)), Words: parts.LongText(form, "words")}
	err := v.Cases.FollowUpDanger(v.Ctx, v.By, v.CaseID(), in)
	return v.Finish(form, err, v.showDanger, v.CasePath("bahaya"), v.T("care.saved"))
}
