package handoffui

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// outsideDraft is the name that a letter to a partner is kept under while it is written.
const outsideDraft = "rujuk-mitra"

// toOutside leads from the form for a balai to that for a partner, with what was typed
// there: what only the file said stands there by itself.
func (v *pageRequest) toOutside(f *ui.Form) error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	d, err := v.Cases.Drafts().Get(v.Ctx, v.By, outsideDraft, v.CaseID())
	if err != nil && !errors.Is(err, domain.NotFound) {
		return err
	}
	fields, known := map[string][]string{}, ui.NewForm(url.Values{"bidang": {string(referral.Rehabilitation)}})
	ui.Fill(known, advice, referral.CaseTextFields...)
	maps.Copy(fields, d.Fields)
	typed := false
	for _, name := range letterFields {
		if text := parts.LongText(f, name); text != "" && text != known.Trim(name) {
			fields[name], typed = []string{text}, true
			fields[parts.PrefillField(name)] = []string{cmp.Or(f.Value(parts.PrefillField(name)), known.Value(name))}
		}
	}
	if typed {
		if err := v.Cases.Drafts().Save(v.Ctx, v.By, outsideDraft, v.CaseID(), fields); err != nil {
			return err
		}
	}
	return v.FormDone(f, "/kasus/"+string(v.CaseID())+"/rujuk/mitra", "")
}

// newOutsidePage begins a letter to a partner with what the file says, or with what
// waits for the head.
func (v *pageRequest) newOutsidePage() error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if isUnreferable(advice) {
		return v.showUnreferable(advice)
	}
	f := v.DraftForm(outsideDraft, v.CaseID())
	if id := v.Query("siapan"); id != "" {
		p, err := v.Handoffs.Prepared(v.Ctx, v.By, id)
		if err != nil {
			return err
		}
		if o := p.What.Outside; o != nil {
			v.restorePrepared(f, p, advice, *o, append([]string{"partner", "basis", "basisWhy"}, letterFields...)...)
			f.SetDate("answerBy", string(o.AnswerBy))
		}
	}
	v.followCase(f, advice)
	return v.showOutsideForm(f)
}

func (v *pageRequest) showOutsideForm(f *ui.Form) error {
	all, err := v.Partners.Partners(v.Ctx, v.By, "")
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(p partner.Partner) bool { return p.Ended })
	if len(all) == 1 {
		f.Set("partner", string(all[0].Code))
	}
	return v.Show(ui.PageProps{Title: v.T("outside.new"), Form: f}, outsideFormBody(v, f, all))
}

// mostPartners is how many partners stand on the page; of more one chooses from a list.
const mostPartners = 12

// partnerOptions are the partners to choose from, with what speaks against each.
func (v *pageRequest) partnerOptions(all []partner.Partner) (out []ui.Option) {
	if len(all) > mostPartners {
		out = append(out, ui.Option{Label: v.T("outside.choose")})
	}
	for _, p := range all {
		warnings := sliceutil.Map(p.Warnings(v.Today()), v.Lang.Words)
		hint := i18n.Dotted(v.Code("partner.kind", p.Kind), i18n.Dotted(warnings...))
		label := p.Name
		if len(all) > mostPartners && len(warnings) > 0 {
			label += " (" + v.T("outside.warned") + ")"
		}
		out = append(out, ui.Option{Value: string(p.Code), Label: label, Hint: hint})
	}
	return out
}

// referOutside records a consent if one was given here, and signs the letter; if the
// visitor may not, it asks the head to.
func (v *pageRequest) referOutside() error {
	f := v.DraftForm(outsideDraft, v.CaseID())
	prefill, err := v.recheckForm(f)
	if err != nil {
		return err
	}
	if f.Bad() {
		return v.showOutsideForm(f)
	}
	err = domain.JoinFieldErrors(ui.Read[referral.NewPartnerReferral](f).Check()...) // before a consent is kept for nobody
	if err == nil {
		err = v.consentHere(f, v.CaseID(), domain.BalaiCode(f.Value("partner")))
	}
	if o := ui.Read[referral.NewPartnerReferral](f); err == nil {
		err = v.sendReferral(f, referral.NewDraft{Outside: &o, Case: v.CaseID(), Complete: true, Prefill: prefill})
	}
	return v.showConsentFaults(f, err, "outside.consent.ask", v.showOutsideForm)
}

func (v *pageRequest) showOutside(f *ui.Form) error {
	o, err := v.Partners.Outside(v.Ctx, v.By, domain.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("outside.one"), Head: v.T("prepared.offer", "balai", o.Name), Form: f}
	return v.Show(page, outsideBody(v, f, o, v.paperOf(o.ID)))
}

// referralNotice says what to do with the letter of a referral that was made just now.
func (v *pageRequest) referralNotice(id domain.HandoffID) string {
	if v.paperOf(id).State.Final() {
		return v.T("outside.sent")
	}
	return v.T("outside.sent.unsigned")
}

// paperOf is the letter that goes to a partner; it is zero if there is none.
func (v *pageRequest) paperOf(id domain.HandoffID) letter.Card {
	page, err := v.Letters.List(v.Ctx, v.By, letter.Query{Handoff: id, Limit: 1})
	v.WarnIf(err, "the letter to a partner cannot be found")
	if len(page.Items) == 0 {
		return letter.Card{}
	}
	return page.Items[0]
}

func (v *pageRequest) outsideAct() (err error) {
	f, id := v.Form(), domain.HandoffID(v.Part("id"))
	do := f.Value("buat")
	switch do {
	case "jawaban":
		_, err = v.Partners.Answer(v.Ctx, v.By, id, referralparts.ReplyOf(v.PageRequest, f))
	case "tutup":
		_, err = v.Partners.Close(v.Ctx, v.By, id)
	case "tarik":
		_, err = v.Partners.Recall(v.Ctx, v.By, id, f.Trim("text"))
	default:
		return domain.Invalid.Because("there is no such step of a handoff")
	}
	return v.Finish(f, err, v.showOutside, "/rujukan/luar/"+string(id), v.T("outside.done."+do))
}

// outsideFacts are a letter to a partner as its page shows it.
func (v *pageRequest) outsideFacts(o referral.PartnerReferral) []ui.Fact {
	var f parts.Facts
	f.Link(v.T("outside.to"), o.Name, "/mitra/"+string(o.Partner))
	f.Link(v.T("f7.number"), o.Number, "/kasus/"+string(o.Case))
	f.Add(v.T("f7.initials"), o.Initials)
	f.Add(v.T("outside.code"), o.Code)
	f.Add(v.T("outside.due"), v.Day(o.Due))
	f.At(v.T("outside.at"), o.At)
	f.Letter(v.PageRequest, o.Letter.Reason, o.Letter.Wanted, o.Letter.Given, o.Letter.Health, o.Letter.Journey, o.Letter.Contact)
	f.Bidang(v.PageRequest, o.Letter.Bidang)
	f.Add(v.T("field.basis"), parts.BasisName(v.PageRequest, o.Letter.Basis))
	if r := o.Reply; r != nil {
		f.Add(v.T("outside.answer"), v.Code("reply.answer", r.Answer))
		f.Prose(v.T("reply.text"), r.Text)
		f.Add(v.T("reply.signed"), r.Signed)
		f.At(v.T("outside.answered.at"), r.At)
		f.Add(v.T("outside.by"), cmp.Or(v.WordsIf(r.By != "", "outside.by.us"), v.T("outside.by.partner")))
	}
	f.Prose(v.T("outside.why"), o.Why)
	return f
}
