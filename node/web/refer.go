package web

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/directory"
	"serasi/node/partner"
	"serasi/node/web/ui"
)

// referDraft is the name that the letter is kept under while it is written.
const referDraft = "rujuk"

// referPage chooses the balai and begins the letter with what the file says.
func (v *visit) referPage() error {
	advice, err := v.cfg.Directory.Suggest(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	f := v.form(referDraft, v.caseID())
	drafted := f.Value("to")
	if id := v.query("siapan"); id != "" {
		if err := v.fillPrepared(f, id); err != nil {
			return err
		}
	}
	if advice.After != "" {
		if err := v.fillRefused(f, advice.After); err != nil {
			return err
		}
	}
	if to := v.query("ke"); to != "" { // it said that it has a place
		f.Values.Set("to", to)
	}
	if f.Value("to") != drafted { // a consent in the draft was given for another balai
		f.Values.Del("givenBy")
		f.Values.Del("how")
	}
	if err := v.fillLetter(f, advice); err != nil {
		return err
	}
	return v.showRefer(f, advice)
}

// adviceLine is how the letter, which is Indonesian, tells of the balai that was
// asked before.
const adviceLine = "%s sudah ditanya dan menyarankan %s. %s"

// fillRefused begins the letter with the one that was refused, and with the advice
// of the balai that was asked, if it gave one: where to, and why.
func (v *visit) fillRefused(f *ui.Form, id casework.HandoffID) error {
	h, err := v.cfg.Handoffs.Get(v.ctx, v.by, id)
	if err != nil {
		return err
	}
	f.Set("kind", string(h.Kind))
	f.Set(bedField, bedAnswer(h.Residential))
	if s := h.Summary; s != nil {
		reason := s.Reason
		if h.Redirect != "" {
			reason += "\n" + strings.TrimSpace(fmt.Sprintf(adviceLine, balaiWords(h.To), balaiWords(h.Redirect), h.Advised()))
		}
		if len([]rune(reason)) > referral.MaxLetter {
			reason = s.Reason
		}
		refused := ui.NewForm(url.Values{"reason": {reason}})
		ui.Fill(refused, *s, letterFields...)
		for _, name := range letterFields {
			if text := refused.Value(name); text != "" { // else what the file says may stand there
				f.Set(name, text)
			}
		}
	}
	return nil
}

// fillLetter puts what the file says into the fields that are still empty.
func (v *visit) fillLetter(f *ui.Form, a directory.Advice) error {
	ui.Fill(f, a, letterFields...)
	f.Set("kind", string(referral.Transfer))
	if a.Proposed != "" {
		f.Set("to", string(a.Proposed))
	}
	c, err := v.cfg.Care.Calendar(v.ctx, v.by)
	f.Set("answerIn", strconv.Itoa(int(c.AnswerIn(a.Wish.Urgency, v.thisDay()).Hours()/24)))
	return err
}

// fillPrepared puts a letter that waits for the head back into the form.
func (v *visit) fillPrepared(f *ui.Form, id string) error {
	p, err := v.cfg.Handoffs.Prepared(v.ctx, v.by, id)
	if err != nil {
		return err
	}
	if o := p.What.Offer; o != nil {
		restorePrepared(f, p, *o, offerFields...)
		f.Values.Set(bedField, bedAnswer(o.Residential))
		f.Values.Set("answerIn", strconv.Itoa(int(o.AnswerIn.Hours()/24)))
	}
	return nil
}

// restorePrepared puts the letter of a preparation into a form, over any draft.
func restorePrepared(f *ui.Form, p referral.Prepared, letter any, names ...string) {
	stored := ui.NewForm(url.Values{"siapan": {p.ID}, "siapanVersi": {strconv.FormatUint(p.Version, 10)}})
	ui.Fill(stored, letter, names...)
	maps.Copy(f.Values, stored.Values)
}

// refer sends the letter, or takes it on to the form for a partner.
func (v *visit) refer() error {
	f := v.form(referDraft, v.caseID())
	switch f.Value("buat") {
	case "mitra":
		return v.toOutside(f)
	case "kirim":
		return v.sendOffer(f)
	}
	return v.showReferAgain(f) // an older form, whose writer wanted to read it once more
}

func (v *visit) showReferAgain(f *ui.Form) error {
	advice, err := v.cfg.Directory.Suggest(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	f.Action = v.casePath("rujuk")
	return v.showRefer(f, advice)
}

// letterFields are the texts of the letter, form F7.
var letterFields = []string{"reason", "wanted", "given", "health", "journey", "contact", "bidang"}

// offerFields are the fields of an offer that its form shows as they are stored.
var offerFields = append([]string{"to", "kind", "residential", "basis", "basisWhy"}, letterFields...)

// offerOf reads the offer that stands in a form.
func (v *visit) offerOf(f *ui.Form) referral.NewOffer {
	days, _ := strconv.Atoi(f.Value("answerIn"))
	o := ui.Read[referral.NewOffer](f, offerFields...)
	o.Cases, o.AnswerIn = []casework.CaseID{v.caseID()}, time.Duration(days)*24*time.Hour
	o.Residential = f.Value(bedField) == bedAnswer(true) && o.Kind == referral.Transfer
	return o
}

// referReview takes the form of the former page of review, which sent what its draft held.
func (v *visit) referReview() error {
	f := v.form(referDraft, v.caseID())
	d, err := v.cfg.Cases.Draft(v.ctx, v.by, referDraft, v.caseID())
	if err != nil && !errors.Is(err, casework.NotFound) {
		return err
	}
	for name, values := range d.Fields {
		f.Set(name, strings.Join(values, ""))
	}
	return v.sendOffer(f)
}

// sendOffer records a consent if one was given here, and sends the letter.
func (v *visit) sendOffer(f *ui.Form) error {
	if givesConsent(f) {
		f.Values.Set("basis", "")
	}
	o := v.offerOf(f)
	err := casework.Faulty(v.offerFaults(f, o)...) // before a consent is kept for nothing
	if err == nil {
		err = v.consentHere(f, v.caseID(), o.To)
	}
	if err == nil {
		err = v.sendReferral(f, referral.NewPrepared{Offer: &o, Complete: true})
	}
	return v.showConsentFaults(f, err, "consent.ask", v.showReferAgain)
}

// sendReferral signs and sends an offer or a letter to a partner, and leads on to it. Whoever may not sign
// asks the head to. A head who mends what a colleague prepared signs it with the same click.
func (v *visit) sendReferral(f *ui.Form, what referral.NewPrepared) error {
	signs, mends := v.may(casework.Offer), f.Value("siapan") != ""
	signs = signs && (!mends || f.Value("_tanda") != "") // the button of an earlier release only asked for approval
	switch {
	case signs && mends && !v.by.StepUp: // before the change, which could not be repeated
		return v.askStepUp()
	case signs && !mends && what.Outside != nil:
		sent, err := v.cfg.Partners.Refer(v.ctx, v.by, what.Case, *what.Outside)
		if err != nil {
			return err
		}
		return v.done(f, "/rujukan/luar/"+string(sent.ID), v.referralNotice(sent.ID))
	case signs && !mends:
		made, err := v.cfg.Handoffs.Offer(v.ctx, v.by, *what.Offer)
		if err != nil {
			return err
		}
		if len(what.Offer.Cases) > 1 {
			return v.done(f, "/rujukan/kelompok/"+made[0].Group, v.t("refer.sent"))
		}
		return v.done(f, "/rujukan/"+string(made[0].ID), v.t("refer.sent"))
	}
	p, err := v.prepare(f, what)
	if err == nil && signs {
		f.Values.Set("siapanVersi", strconv.FormatUint(p.Version, 10)) // it is changed, whatever comes of the signature
		p, err = v.cfg.Handoffs.SignPrepared(v.ctx, v.by, p.ID, p.Version)
	}
	if err != nil {
		return err
	}
	return v.donePrepared(f, p)
}

// prepare asks the head for what stands in a form: once more, if it came back from there.
func (v *visit) prepare(f *ui.Form, in referral.NewPrepared) (referral.Prepared, error) {
	in.Note, in.Ask = f.Trim("catatan"), true
	if id := f.Value("siapan"); id != "" {
		version, err := strconv.ParseUint(f.Value("siapanVersi"), 10, 64)
		if err != nil {
			return referral.Prepared{}, casework.Invalid.Because("what was sent is no form")
		}
		return v.cfg.Handoffs.ChangePrepared(v.ctx, v.by, id, version, in)
	}
	return v.cfg.Handoffs.Prepare(v.ctx, v.by, in)
}

// givesConsent reports whether f says that consent is given now.
func givesConsent(f *ui.Form) bool {
	return f.Value("givenBy") != "" || f.Value("how") != ""
}

// consentHere stores the consent that a form says was given now, if it says so. What is
// sent rests on it then.
func (v *visit) consentHere(f *ui.Form, id casework.CaseID, to casework.BalaiCode) error {
	if !givesConsent(f) {
		return nil
	}
	f.Values.Set("basis", "")
	err := v.recordConsent(f, id, to, v.t("refer.purpose"))
	if errors.Is(err, casework.Forbidden) && !v.may(casework.Offer) {
		err = casework.Faulty(casework.Fault{
			Field: "givenBy",
			Words: "you cannot record a consent; ask the lead of the case to, or name another basis",
		})
	}
	return err
}

// recordConsent stores the consent that was ticked on a form, in place.
func (v *visit) recordConsent(f *ui.Form, id casework.CaseID, to casework.BalaiCode, purpose string) error {
	return v.cfg.Cases.ConsentOnce(v.ctx, v.by, id, casework.Consent{
		Scope: casework.ForSharing, Recipient: to, Purpose: purpose,
		How: f.Value("how"), GivenBy: f.Value("givenBy"), Witness: f.Trim("witness"), At: v.now(),
	})
}

// showConsentFaults is showFaults, but asks for a missing consent at the fields that record one.
func (v *visit) showConsentFaults(f *ui.Form, err error, key string, again func(*ui.Form) error) error {
	if !standing.ObstacleIn(err).LacksConsent() {
		return v.showFaults(f, err, again)
	}
	f.Faults = []casework.Fault{{Field: "givenBy", Words: v.t(key)}}
	return again(f)
}

// partnerName is what a partner is called, or "" for a balai.
func (v *visit) partnerName(code casework.BalaiCode) string {
	if !partner.IsPartner(code) {
		return ""
	}
	p, _, err := v.cfg.Partners.Partner(v.ctx, v.by, code)
	v.warnIf(err, "the name of a partner cannot be read")
	return p.Name
}
