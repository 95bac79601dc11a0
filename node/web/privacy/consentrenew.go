package privacy

import (
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/internal/consentparts"
	"serasi/node/web/internal/paths"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) renewalPage() error { return v.showRenewal(v.Form()) }

func (v *visit) showRenewal(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	due, err := v.cases.Renewal(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if len(due.Consents) == 0 || !f.TakesConsent() {
		page := ui.PageProps{Title: v.T("consent.title"), Lead: v.T("consent.renew.none")}
		return v.Show(page, ui.More(v.CasePath(paths.ConsentPlace), v.T("tab.privacy")))
	}
	page := ui.PageProps{Title: v.T("errand.ask adult"), Form: form}
	page.Lead = v.T("consent.renew.adult", "date", words.Date(v.Ctx, due.GraceEnd))
	if due.IsChild {
		page.Title, page.Lead = v.T("errand.ask guardian"), v.T("consent.renew.child")
	}
	return v.Show(page, renewalBody(v, form, due))
}

// renew records a new consent for each matter that was ticked.
func (v *visit) renew() error {
	form := v.Form()
	due, err := v.cases.Renewal(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	ticked := slices.DeleteFunc(due.Consents, func(c casework.Consent) bool {
		return !slices.Contains(form.Values["consents"], string(c.ID))
	})
	if len(ticked) == 0 {
		err = casework.Faulty(casework.Fault{Field: "consents", Words: "is missing"})
	}
	var added casework.Consent
	for _, old := range ticked {
		c := ui.Read[casework.Consent](form, "how", "givenBy", "name", "witness")
		c.Scope, c.Recipient, c.Partner = old.Scope, old.Recipient, old.Partner
		c.Purpose, c.Until, c.Text = old.Purpose, old.Until, consentparts.Text
		added, err = v.cases.AddConsent(v.Ctx, v.By, v.CaseID(), c)
		if err != nil {
			break
		}
	}
	return v.Finish(form, err, v.showRenewal, v.CasePath(), consentparts.Added(v.Visit, added))
}

func (v *visit) renewalOptions(due caseload.Renewal) []ui.Option {
	return sliceutil.Map(due.Consents, func(c casework.Consent) ui.Option {
		return ui.Option{Value: string(c.ID), Label: words.Dotted(consentparts.Title(v.Visit, v.partners, c), c.Purpose)}
	})
}
