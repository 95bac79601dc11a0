package casefileui

import (
	"serasi/node/domain"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/nextstep"
	"serasi/node/web/ui"
)

// agreedPurpose is what the consent to be served is for. The file is Indonesian.
const agreedPurpose = "Layanan rehabilitasi sosial"

func (v *pageRequest) saveAgreement() error {
	form := v.Form()
	c := ui.Read[domain.Consent](form, "how", "givenBy", "name", "witness")
	c.Scope, c.Purpose, c.Text = domain.ForProcessing, agreedPurpose, consentparts.Text
	var err error
	if c.At, err = v.Moment(form, "at"); err == nil {
		c, err = v.Cases.AddConsent(v.Ctx, v.By, v.CaseID(), c)
	}
	if v.MarkFaults(form, err) {
		return v.Show(ui.PageProps{Title: v.T("front.do.agreement"), Form: form}, nextstep.AgreementForm(v.PageRequest, form))
	}
	return v.Pressed(err, v.CasePath(), consentparts.Added(v.PageRequest, c))
}
