package web

import (
	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/web/ui"
)

// agreedPurpose is what the consent to be served is for. The file is Indonesian.
const agreedPurpose = "Layanan rehabilitasi sosial"

func (v *visit) agreementInPlace() (templ.Component, error) {
	form := v.plain()
	form.Action = v.casePath("kesepakatan")
	return agreementForm(v, form), nil
}

func (v *visit) saveAgreement() error {
	form := v.plain()
	c := ui.Read[casework.Consent](form, "how", "givenBy", "name", "witness")
	c.Scope, c.Purpose, c.Text = casework.ForProcessing, agreedPurpose, consentText
	var err error
	if c.At, err = v.moment(form, "at"); err == nil {
		_, err = v.cfg.Cases.AddConsent(v.ctx, v.by, v.caseID(), c)
	}
	if v.markFaults(form, err) {
		return v.show(ui.PageProps{Title: v.t("front.do.agreement"), Form: form}, agreementForm(v, form))
	}
	return v.pressed(err, v.casePath(), v.t("consent.added"))
}
