package privacyui

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (v *pageRequest) renewalPage() error { return v.showRenewal(v.Form()) }

func (v *pageRequest) showRenewal(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	due, err := v.Cases.Renewal(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if len(due.Consents) == 0 || !f.TakesConsent() {
		page := ui.PageProps{Title: v.T("consent.title"), Lead: v.T("consent.renew.none")}
		return v.Show(page, ui.More(v.CasePath(paths.ConsentPlace), v.T("tab.privacy")))
	}
	page := ui.PageProps{Title: v.T("errand.ask adult"), Form: form}
	page.Lead = v.T("consent.renew.adult", "date", i18n.Date(v.Ctx, due.GraceEnd))
	if due.IsChild {
		page.Title, page.Lead = v.T("errand.ask guardian"), v.T("consent.renew.child")
	}
	return v.Show(page, renewalBody(v, form, due))
}

// renew records a new consent for each matter that was ticked.
func (v *pageRequest) renew() error {
	form := v.Form()
	due, err := v.Cases.Renewal(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	ticked := slices.DeleteFunc(due.Consents, func(c domain.Consent) bool {
		return !slices.Contains(form.Values["consents"], string(c.ID))
	})
	if len(ticked) == 0 {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "consents", Words: "is missing"})
	}
	var added domain.Consent
	for _, old := range ticked {
		c := ui.Read[domain.Consent](form, "how", "givenBy", "name", "witness")
		c.Scope, c.Recipient, c.Partner = old.Scope, old.Recipient, old.Partner
		c.Purpose, c.Until, c.Text = old.Purpose, old.Until, consentparts.Text
		added, err = v.Cases.AddConsent(v.Ctx, v.By, v.CaseID(), c)
		if err != nil {
			break
		}
	}
	return v.Finish(form, err, v.showRenewal, v.CasePath(), consentparts.Added(v.PageRequest, added))
}

func (v *pageRequest) renewalOptions(due caseload.Renewal) []ui.Option {
	return sliceutil.Map(due.Consents, func(c domain.Consent) ui.Option {
		return ui.Option{Value: string(c.ID), Label: i18n.Dotted(consentparts.Title(v.PageRequest, v.Partners, c), c.Purpose)}
	})
}
