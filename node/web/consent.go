package web

import (
	"cmp"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/partner"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) consentRoutes() {
	s.page("GET /kasus/{id}/persetujuan", (*visit).consentPage, "listConsents", casework.ReadCase, casework.FollowUp)
	s.page("POST /kasus/{id}/persetujuan", (*visit).addConsent, "addConsent", casework.WriteCase, casework.Offer)
	s.page("GET /kasus/{id}/persetujuan/{consent}/tarik", (*visit).withdrawPage, OnlyForm, casework.WriteCase)
	s.page("POST /kasus/{id}/persetujuan/{consent}/tarik", (*visit).withdraw, "withdrawConsent", casework.WriteCase)
}

// consentText is the version of the text that people are read out or sign.
const consentText = "UU 27/2022, naskah 1"

func (v *visit) consentPage() error {
	form := v.form("persetujuan", v.caseID())
	if scope := v.query("hal"); scope != "" {
		form.Set("scope", scope)
	}
	form.Set("text", consentText)
	if to := v.query("untuk"); to != "" { // also over a draft: it was chosen just now
		form.Values.Set("recipient", to)
		form.Values.Set("scope", casework.ForSharing)
	}
	return v.showConsent(form)
}

// consentPlace is where the consents of a case are listed.
const consentPlace = "privasi#persetujuan"

func (f caseFile) takesConsent() bool {
	return f.Can(casework.WriteCase) && f.Case.State != casework.HandedOver && f.Case.State != casework.Closed
}

func (v *visit) showConsent(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	if !f.takesConsent() && !form.Bad() {
		return v.to(v.casePath(consentPlace))
	}
	return v.show(ui.PageProps{Title: v.t("consent.add"), Lead: v.t("consent.intro"), Form: form}, consentForm(v, form))
}

func (v *visit) addConsent() error {
	form := v.form("persetujuan", v.caseID())
	c := ui.Read[casework.Consent](form, "scope", "recipient", "partner", "purpose", "how", "givenBy",
		"name", "witness", "text", "language", "means", "why")
	if c.Scope != casework.ForSharing {
		c.Recipient, c.Partner = "", "" // the fields are there for sharing only
	}
	var err error
	if c.At, err = v.moment(form, "at"); err == nil {
		c.Until, err = v.dayAfter(form, "until")
	}
	if err == nil {
		_, err = v.cfg.Cases.AddConsent(v.ctx, v.by, v.caseID(), c)
	}
	next := v.casePath(consentPlace)
	if c.Scope == casework.ForProcessing { // the work on the case goes on from it
		next = v.casePath()
	}
	return v.finish(form, err, v.showConsent, next, v.t("consent.added"))
}

// dayAfter is the end of the day that stands in a field, or zero.
func (v *visit) dayAfter(form *ui.Form, name string) (time.Time, error) {
	day := form.Date(name)
	if day == "" {
		return time.Time{}, nil
	}
	t, err := time.ParseInLocation(time.DateOnly, day, v.cfg.Zone)
	if err != nil {
		return t, casework.Faulty(casework.Fault{Field: name, Words: "is not a date such as 2026-08-17"})
	}
	return t.AddDate(0, 0, 1).UTC(), nil
}

func (v *visit) withdrawPage() error {
	list, err := v.cfg.Cases.Consents(v.ctx, v.by, v.caseID())
	c, err := oneOf(list, err, casework.NotFound.Because("there is no such consent"), func(c casework.Consent) bool {
		return string(c.ID) == v.part("consent")
	})
	return v.present(err, ui.PageProps{Title: v.t("consent.withdraw")}, withdrawBody(v, v.plain(), c))
}

func (v *visit) withdraw() error {
	_, err := v.cfg.Cases.WithdrawConsent(v.ctx, v.by, v.caseID(), casework.ConsentID(v.part("consent")))
	return v.pressed(err, v.casePath(consentPlace), v.t("consent.withdrawn.done"))
}

// balaiOptions are the units that a file may be shared with.
func (v *visit) balaiOptions() []ui.Option {
	out := []ui.Option{{Label: v.t("casefile.notsaid")}}
	for _, s := range directory.Sentras() {
		if s.Code != "" && s.Code != v.cfg.Balai {
			out = append(out, ui.Option{Value: string(s.Code), Label: s.Name + " (" + string(s.Code) + ")"})
		}
	}
	return out
}

// consentState is how a consent stands, and how that is shown.
func (v *visit) consentState(c casework.Consent) (kind, text string) {
	switch {
	case !c.Withdrawn.IsZero():
		return ui.Bad, v.t("consent.is.withdrawn")
	case !c.Valid(v.now()):
		return ui.Plain, v.t("consent.over")
	}
	return ui.Good, v.t("consent.is.valid")
}

func (v *visit) consentTitle(c casework.Consent) string {
	if name, ok := caseload.ProgressRecipient(c); ok {
		return v.t("consent.hears."+caseload.HeardUnder(c), "name", name)
	}
	to := cmp.Or(v.partnerName(partner.ConsentAt(v.cfg.Balai, c).Recipient), spokenBalai(c.Recipient), c.Partner)
	if to != "" && c.Scope == casework.ForSharing {
		return v.t("consent.shared", "to", to)
	}
	return words.Dotted(v.code("consent.scope", c.Scope), to)
}

func (v *visit) consentLine(f caseFile, c casework.Consent) ui.LineProps {
	line := ui.LineProps{
		What:     words.Dotted(c.Purpose, v.givenWords(c.GivenBy, caseload.WayOf(c))),
		When:     words.ShortDate(v.ctx, c.At),
		WhenNote: v.author(f, c.By, c.Balai),
	}
	line.What = words.Dotted(line.What, v.tOf("consent.seen", "who", c.Witness))
	if c.Withdrawn.IsZero() && f.Can(casework.WriteCase) {
		line.Act = ui.GoTo(v.casePath("persetujuan", string(c.ID), "tarik"), v.t("consent.withdraw")).About(v.consentWords(c))
	}
	return line
}
