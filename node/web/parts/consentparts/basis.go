package consentparts

import (
	"cmp"
	"context"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/referrals/partner"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Words is a consent in one line.
func Words(v *web.PageRequest, partners *partner.Register, c domain.Consent) string {
	parts := []string{Title(v, partners, c)}
	if _, news := caseload.ProgressRecipient(c); !news { // its title says the purpose
		parts = append(parts, c.Purpose)
	}
	parts = append(parts, v.Code("consent.way", copyrules.ConsentWay(c)))
	if c.Refused || c.IsVoid() { // its purpose says so
		return strings.Join(parts, " · ")
	}
	if !c.Withdrawn.IsZero() {
		parts = append(parts, v.T("consent.withdrawn", "date", i18n.Date(v.Ctx, c.Withdrawn)))
	} else if c.NeedsGuardian {
		parts = append(parts, v.T("consent.is.child"))
	} else if !c.Valid(v.Now()) {
		parts = append(parts, v.T("consent.over"))
	}
	return strings.Join(parts, " · ")
}

// GroundOptions are the bases that need words instead of a consent, behind the choice of none.
func GroundOptions(ctx context.Context, none string) []ui.Option {
	return web.WithBlank(none, sliceutil.Map([]domain.Basis{domain.ByLegalDuty, domain.ByVitalInterest, domain.ByPublicTask}, func(b domain.Basis) ui.Option {
		return ui.Option{Value: string(b), Label: i18n.Code(ctx, "refer.ground", string(b))}
	}))
}

// Text is the version of the text that people are read out or sign.
const Text = "UU 27/2022, naskah 1"

func Title(v *web.PageRequest, partners *partner.Register, c domain.Consent) string {
	if name, ok := caseload.ProgressRecipient(c); ok {
		return v.T("consent.hears."+caseload.HeardUnder(c), "name", name)
	}
	to := cmp.Or(referralparts.PartnerName(v, partners, partner.ConsentAt(v.Balai, c).Recipient), v.SpokenBalai(c.Recipient), c.Partner)
	if to != "" && c.Scope == domain.ForSharing {
		return v.T("consent.shared", "to", to)
	}
	return i18n.Dotted(v.Code("consent.scope", c.Scope), to)
}

// GivesConsent reports whether f says that consent is given now.
func GivesConsent(f *ui.Form) bool {
	return f.Value("givenBy") != "" || f.Value("how") != ""
}

// Record stores the consent that was ticked on a form, in place.
func Record(v *web.PageRequest, cases *caseload.Cases, f *ui.Form, id domain.CaseID, to domain.BalaiCode, purpose string) error {
	return cases.ConsentOnce(v.Ctx, v.By, id, domain.Consent{
		Scope: domain.ForSharing, Recipient: to, Purpose: purpose,
		How: f.Value("how"), GivenBy: f.Value("givenBy"), Witness: f.Trim("witness"), At: v.Now(),
	})
}
