package handoffui

import (
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/ui"
)

// referDraft is the name that the letter is kept under while it is written.
const referDraft = "rujuk"

// referPage chooses the balai and begins the letter with what the file says.
func (v *pageRequest) referPage() error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if isUnreferable(advice) {
		return v.showUnreferable(advice)
	}
	f := v.referralForm()
	drafted := f.Value("to")
	if err := v.fillOnward(f); err != nil {
		return err
	}
	if id := v.Query("siapan"); id != "" {
		if err := v.fillPrepared(f, id, advice); err != nil {
			return err
		}
	}
	if advice.After != "" && f.Value("siapan") == "" && !isOnward(f) {
		if err := v.fillRefused(f, advice); err != nil {
			return err
		}
	}
	if err := v.proposeAdvice(f, advice); err != nil {
		return err
	}
	if to := v.Query("ke"); to != "" { // it said that it has a place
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

// fillRefused begins the letter with what the refused one asked for, and why. Its journey and its contact were
// written for the other balai, and its health text and its services may be out of date.
func (v *pageRequest) fillRefused(f *ui.Form, a directory.Advice) error {
	h, err := v.Handoffs.Get(v.Ctx, v.By, a.After)
	if err != nil {
		return err
	}
	f.Set("kind", string(h.Kind))
	f.Set(bedField, bedAnswer(h.Residential))
	if s := h.Summary; s != nil {
		for name, text := range map[string]string{"reason": s.Reason, "wanted": s.Wanted, "bidang": string(s.Bidang)} {
			if text != "" { // else what the file says may stand there
				f.Set(name, text)
			}
		}
	}
	v.cutAdvice(f, a)
	return v.reviewRefused(f, h, a)
}

// fillLetter puts what the file says into the fields that are still empty.
func (v *pageRequest) fillLetter(f *ui.Form, a directory.Advice) error {
	v.followCase(f, a)
	if a.Proposed != "" {
		f.Set("to", string(a.Proposed))
	}
	c, err := v.Care.Calendar(v.Ctx, v.By)
	f.Set("answerIn", strconv.Itoa(int(c.AnswerIn(a.Wish.Urgency, v.Today()).Hours()/24)))
	return err
}

// fillPrepared puts a letter that waits for the head back into the form.
func (v *pageRequest) fillPrepared(f *ui.Form, id string, a directory.Advice) error {
	p, err := v.Handoffs.Prepared(v.Ctx, v.By, id)
	if err != nil {
		return err
	}
	if o := p.What.Offer; o != nil {
		v.restorePrepared(f, p, a, *o, offerFields...)
		f.Values.Set(bedField, bedAnswer(o.Residential))
		f.Values.Set("answerIn", strconv.Itoa(int(o.AnswerIn.Hours()/24)))
	}
	return nil
}

// restorePrepared puts the letter of a preparation into a form, over any draft.
func (v *pageRequest) restorePrepared(f *ui.Form, p referral.Draft, a directory.Advice, letter any, names ...string) {
	stored := ui.NewForm(url.Values{"siapan": {p.ID}, "siapanVersi": {strconv.FormatUint(p.Version, 10)}})
	ui.Fill(stored, letter, names...)
	maps.Copy(f.Values, stored.Values)
	for _, name := range referral.CaseTextFields {
		f.Values.Del(parts.PrefillField(name))
	}
	f.Values.Del(groupField)
	f.Values.Del(adviceField)
	if len(p.What.About()) > 1 {
		f.Values.Set(groupField, strconv.Itoa(len(p.What.About())))
		a = directory.Advice{}
	}
	current := adviceText(a)
	for _, name := range p.Outdated {
		if slices.Contains(referral.CaseTextFields, name) {
			v.askToCompare(f, name, *current.Field(name))
		}
	}
}

// refer sends the letter, or takes it on to the form for a partner.
func (v *pageRequest) refer() error {
	f := v.referralForm()
	switch f.Value("buat") {
	case "mitra":
		return v.toOutside(f)
	case "kirim":
		return v.sendOffer(f)
	}
	return v.showReferAgain(f)
}

func (v *pageRequest) showReferAgain(f *ui.Form) error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	f.Action = v.CasePath("rujuk")
	return v.showRefer(f, advice)
}

// letterFields are the texts of the letter, form F7.
var letterFields = []string{"reason", "wanted", "given", "health", "journey", "contact", "bidang"}

// offerFields are the fields of an offer that its form shows as they are stored.
var offerFields = append([]string{"to", "kind", "residential", "basis", "basisWhy"}, letterFields...)

// offerOf reads the offer that stands in a form.
func (v *pageRequest) offerOf(f *ui.Form) referral.NewOffer {
	days, _ := strconv.Atoi(f.Value("answerIn"))
	o := ui.Read[referral.NewOffer](f, offerFields...)
	o.Cases, o.AnswerIn = []domain.CaseID{v.CaseID()}, time.Duration(days)*24*time.Hour
	o.Residential = f.Value(bedField) == bedAnswer(true) && o.Kind == referral.Transfer
	if o.Kind == referral.Transfer {
		o.Follows = domain.HandoffID(f.Value(followsField))
	}
	return o
}

// sendOffer records a consent if one was given here, and sends the letter.
func (v *pageRequest) sendOffer(f *ui.Form) error {
	if consentparts.GivesConsent(f) {
		f.Values.Set("basis", "")
	}
	prefill, err := v.recheckForm(f)
	if err != nil {
		return err
	}
	o := v.offerOf(f)
	if err := v.keepPreparedTerms(f, &o); err != nil {
		return err
	}
	if err := v.addAdvice(f, &o); err != nil {
		return err
	}
	if err := v.readHealths(f, &o); err != nil {
		return err
	}
	if f.Bad() {
		return v.showReferAgain(f)
	}
	err = domain.JoinFieldErrors(v.offerFieldErrors(f, o)...) // before a consent is kept for nothing
	if err == nil {
		err = caseparts.SaveSex(v.PageRequest, v.Cases, f)
	}
	if err == nil {
		err = v.consentHere(f, v.CaseID(), o.To)
	}
	if err == nil {
		err = v.sendReferral(f, referral.NewDraft{Offer: &o, Complete: true, Prefill: prefill})
	}
	return v.showConsentFaults(f, err, "consent.ask", v.showReferAgain)
}

// sendReferral signs and sends an offer or a letter to a partner, and leads on to it. Whoever may not sign
// asks the head to. A head who mends what a colleague prepared signs it with the same click.
func (v *pageRequest) sendReferral(f *ui.Form, what referral.NewDraft) error {
	signs, mends := v.May(domain.Offer), f.Value("siapan") != ""
	switch {
	case signs && mends && !v.By.StepUp: // before the change, which could not be repeated
		return v.AskStepUp()
	case signs && !mends && what.Outside != nil:
		sent, err := v.Partners.Refer(v.Ctx, v.By, what.Case, *what.Outside)
		if err != nil {
			return err
		}
		return v.FormDone(f, "/rujukan/luar/"+string(sent.ID), v.referralNotice(sent.ID))
	case signs && !mends:
		made, err := v.Handoffs.Offer(v.Ctx, v.By, *what.Offer)
		if err != nil {
			return err
		}
		if len(what.Offer.Cases) > 1 {
			return v.FormDone(f, "/rujukan/kelompok/"+made[0].Group, v.T("refer.sent"))
		}
		return v.FormDone(f, "/rujukan/"+string(made[0].ID), v.T("refer.sent"))
	}
	p, err := v.prepare(f, what)
	if err == nil && signs && p.Updated.IsZero() { // else the case has changed the text, and the head reads it first
		f.Values.Set("siapanVersi", strconv.FormatUint(p.Version, 10)) // it is changed, whatever comes of the signature
		p, err = v.Handoffs.SignPrepared(v.Ctx, v.By, p.ID, p.Version)
	}
	if err != nil {
		return err
	}
	return v.donePrepared(f, p)
}

// prepare asks the head for what stands in a form: once more, if it came back from there.
func (v *pageRequest) prepare(f *ui.Form, in referral.NewDraft) (referral.Draft, error) {
	in.Note, in.Ask, in.ChangesFirstTry = f.Trim("catatan"), true, true
	if id := f.Value("siapan"); id != "" {
		version, err := strconv.ParseUint(f.Value("siapanVersi"), 10, 64)
		if err != nil {
			return referral.Draft{}, domain.Invalid.Because("what was sent is no form")
		}
		return v.Handoffs.ChangePrepared(v.Ctx, v.By, id, version, in)
	}
	return v.Handoffs.Prepare(v.Ctx, v.By, in)
}

// consentHere stores the consent that a form says was given now, if it says so. What is
// sent rests on it then.
func (v *pageRequest) consentHere(f *ui.Form, id domain.CaseID, to domain.BalaiCode) error {
	if !consentparts.GivesConsent(f) {
		return nil
	}
	f.Values.Set("basis", "")
	err := consentparts.Record(v.PageRequest, v.Cases, f, id, to, v.T("refer.purpose"))
	if errors.Is(err, domain.Forbidden) && !v.May(domain.Offer) {
		err = domain.JoinFieldErrors(domain.FieldError{
			Field: "givenBy",
			Words: "you cannot record a consent; ask the lead of the case to, or name another basis",
		})
	}
	return err
}

// showConsentFaults is ShowFaults, but asks for a missing consent at the fields that record one.
func (v *pageRequest) showConsentFaults(f *ui.Form, err error, key string, again func(*ui.Form) error) error {
	if !disclosure.ObstacleIn(err).LacksConsent() {
		return v.ShowFaults(f, err, again)
	}
	f.FieldErrors = []domain.FieldError{{Field: "givenBy", Words: v.T(key)}}
	return again(f)
}
