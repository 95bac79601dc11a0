package web

import (
	"errors"
	"maps"
	"net/url"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/partner"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// outsideDraft is the name that a letter to a partner is kept under while it is written.
const outsideDraft = "rujuk-mitra"

// toOutside leads from the form for a balai to that for a partner, with what was typed
// there: what only the file said stands there by itself.
func (v *visit) toOutside(f *ui.Form) error {
	advice, err := v.cfg.Directory.Suggest(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	d, err := v.cfg.Cases.Draft(v.ctx, v.by, outsideDraft, v.caseID())
	if err != nil && !errors.Is(err, casework.NotFound) {
		return err
	}
	fields, known := map[string][]string{}, ui.NewForm(url.Values{"bidang": {string(referral.Rehabilitation)}})
	ui.Fill(known, advice, "reason", "wanted", "given")
	maps.Copy(fields, d.Fields)
	typed := false
	for _, name := range letterFields {
		if text := longText(f, name); text != "" && text != known.Trim(name) {
			fields[name], typed = []string{text}, true
		}
	}
	if typed {
		if err := v.cfg.Cases.SaveDraft(v.ctx, v.by, outsideDraft, v.caseID(), fields); err != nil {
			return err
		}
	}
	return v.done(f, "/kasus/"+string(v.caseID())+"/rujuk/mitra", "")
}

// newOutsidePage begins a letter to a partner with what the file says, or with what
// waits for the head.
func (v *visit) newOutsidePage() error {
	advice, err := v.cfg.Directory.Suggest(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	f := v.form(outsideDraft, v.caseID())
	if id := v.query("siapan"); id != "" {
		p, err := v.cfg.Handoffs.Prepared(v.ctx, v.by, id)
		if err != nil {
			return err
		}
		if o := p.What.Outside; o != nil {
			restorePrepared(f, p, *o, append([]string{"partner", "basis", "basisWhy"}, letterFields...)...)
			f.SetDate("answerBy", string(o.AnswerBy))
		}
	}
	ui.Fill(f, advice, "reason", "wanted", "given")
	return v.showOutsideForm(f)
}

func (v *visit) showOutsideForm(f *ui.Form) error {
	all, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(p partner.Partner) bool { return p.Ended })
	if len(all) == 1 {
		f.Set("partner", string(all[0].Code))
	}
	return v.show(ui.PageProps{Title: v.t("outside.new"), Form: f}, outsideFormBody(v, f, all))
}

// mostPartners is how many partners stand on the page; of more one chooses from a list.
const mostPartners = 12

// partnerOptions are the partners to choose from, with what speaks against each.
func (v *visit) partnerOptions(all []partner.Partner) (out []ui.Option) {
	if len(all) > mostPartners {
		out = append(out, ui.Option{Label: v.t("outside.choose")})
	}
	for _, p := range all {
		warnings := mapped(p.Warnings(v.thisDay()), v.display.Lang.Words)
		hint := words.Dotted(v.code("partner.kind", p.Kind), words.Dotted(warnings...))
		label := p.Name
		if len(all) > mostPartners && len(warnings) > 0 {
			label += " (" + v.t("outside.warned") + ")"
		}
		out = append(out, ui.Option{Value: string(p.Code), Label: label, Hint: hint})
	}
	return out
}

// referOutside records a consent if one was given here, and signs the letter; if the
// visitor may not, it asks the head to.
func (v *visit) referOutside() error {
	f := v.form(outsideDraft, v.caseID())
	err := casework.Faulty(ui.Read[referral.NewOutside](f).Check()...) // before a consent is kept for nobody
	if err == nil {
		err = v.consentHere(f, v.caseID(), casework.BalaiCode(f.Value("partner")))
	}
	if o := ui.Read[referral.NewOutside](f); err == nil {
		err = v.sendReferral(f, referral.NewPrepared{Outside: &o, Case: v.caseID(), Complete: true})
	}
	return v.showConsentFaults(f, err, "outside.consent.ask", v.showOutsideForm)
}
