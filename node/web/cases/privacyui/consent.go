package privacyui

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func consentRoutes(r router) {
	r.Page("GET /kasus/{id}/persetujuan", (*pageRequest).consentPage, "listConsents", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/persetujuan", (*pageRequest).addConsent, "addConsent", domain.WriteCase, domain.Offer)
	r.Page("GET /kasus/{id}/persetujuan/ulang", (*pageRequest).renewalPage, web.OnlyForm, domain.WriteCase)
	r.Page("POST /kasus/{id}/persetujuan/ulang", (*pageRequest).renew, "addConsent", domain.WriteCase)
	r.Page("GET /kasus/{id}/persetujuan/{consent}/tarik", (*pageRequest).withdrawPage, web.OnlyForm, domain.WriteCase)
	r.Page("POST /kasus/{id}/persetujuan/{consent}/tarik", (*pageRequest).withdraw, "withdrawConsent", domain.WriteCase)
}

func (v *pageRequest) consentPage() error {
	form := v.DraftForm("persetujuan", v.CaseID())
	if scope := v.Query("hal"); scope != "" {
		form.Set("scope", scope)
	}
	if v.Query("jawab") == caseload.Refuses { // also over a draft, which may hold a yes to another matter
		form.Values.Set("answer", caseload.Refuses)
		form.Values.Set("scope", v.Query("hal"))
	}
	form.Set("text", consentparts.Text)
	if to := v.Query("untuk"); to != "" { // also over a draft: it was chosen just now
		form.Values.Set("recipient", to)
		form.Values.Set("scope", domain.ForSharing)
	}
	return v.showConsent(form)
}

func (v *pageRequest) showConsent(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	if !f.TakesConsent() && !form.Bad() {
		return v.Redirect(v.CasePath(paths.ConsentPlace))
	}
	return v.Show(ui.PageProps{Title: v.T("consent.add"), Lead: v.T("consent.intro"), Form: form}, consentForm(v, form))
}

func (v *pageRequest) addConsent() error {
	form := v.DraftForm("persetujuan", v.CaseID())
	form.RequireChoice(v.Ctx, "answer")
	if form.Bad() {
		return v.showConsent(form)
	}
	c := ui.Read[domain.Consent](form, "scope", "recipient", "partner", "purpose", "how", "givenBy",
		"name", "witness", "text", "language", "means", "why")
	c = caseload.WithAnswer(form.Value("answer"), c)
	if c.Scope != domain.ForSharing {
		c.Recipient, c.Partner = "", "" // the fields are there for sharing only
	}
	var err error
	if c.At, err = v.answeredAt(form, c.Refused); err == nil {
		c.Until, err = v.dayAfter(form, "until")
	}
	if err == nil {
		c, err = v.Cases.AddConsent(v.Ctx, v.By, v.CaseID(), c)
	}
	next := v.CasePath(paths.ConsentPlace)
	if c.Scope == domain.ForProcessing && !c.Refused { // the work on the case goes on from it
		next = v.CasePath()
	}
	return v.Finish(form, err, v.showConsent, next, consentparts.Added(v.PageRequest, c))
}

// answeredAt reads the day of an answer, which has no hour. If a yes and a no share a day, the no counts as the later.
func (v *pageRequest) answeredAt(form *ui.Form, refused bool) (time.Time, error) {
	at, err := v.Moment(form, "at")
	if err != nil || at.IsZero() || at.After(v.Now()) {
		return at, err
	}
	day := domain.DayOf(at.In(v.Zone))
	switch {
	case refused && day == v.Today():
		return time.Time{}, nil
	case refused:
		return day.Plus(1).In(v.Zone).Add(-time.Second), nil
	}
	onFile, err := v.Cases.Consents(v.Ctx, v.By, v.CaseID())
	if slices.ContainsFunc(onFile, func(c domain.Consent) bool { return domain.DayOf(c.Withdrawn.In(v.Zone)) == day }) {
		at = day.In(v.Zone)
	}
	return at, err
}

// dayAfter is the end of the day that stands in a field, or zero.
func (v *pageRequest) dayAfter(form *ui.Form, name string) (time.Time, error) {
	day := form.Date(name)
	if day == "" {
		return time.Time{}, nil
	}
	t, err := time.ParseInLocation(time.DateOnly, day, v.Zone)
	if err != nil {
		return t, domain.JoinFieldErrors(domain.FieldError{Field: name, Words: "is not a date such as 2026-08-17"})
	}
	return t.AddDate(0, 0, 1).UTC(), nil
}

func (v *pageRequest) withdrawPage() error {
	list, err := v.Cases.Consents(v.Ctx, v.By, v.CaseID())
	c, err := sliceutil.Find(list, err, domain.NotFound.Because("there is no such consent"), func(c domain.Consent) bool {
		return string(c.ID) == v.Part("consent")
	})
	return v.Present(err, ui.PageProps{Title: v.T("consent.withdraw")}, withdrawBody(v, v.Form(), c))
}

func (v *pageRequest) withdraw() error {
	_, err := v.Cases.WithdrawConsent(v.Ctx, v.By, v.CaseID(), domain.ConsentID(v.Part("consent")))
	return v.Pressed(err, v.CasePath(paths.ConsentPlace), v.T("consent.withdrawn.done"))
}

// balaiOptions are the units that a file may be shared with.
func (v *pageRequest) balaiOptions() []ui.Option {
	return append([]ui.Option{{Label: v.T("casefile.notsaid")}}, v.MemberOptions()...)
}

// consentState is how a consent stands, and how that is shown.
func (v *pageRequest) consentState(c domain.Consent) (kind, text string) {
	switch {
	case c.Refused:
		return ui.Bad, v.T("consent.is.refused")
	case c.IsVoid():
		return ui.Plain, v.T("retract.title")
	case !c.Withdrawn.IsZero():
		return ui.Bad, v.T("consent.is.withdrawn")
	case c.NeedsGuardian:
		return ui.Wait, v.T("consent.is.child")
	case !c.Valid(v.Now()):
		return ui.Plain, v.T("consent.over")
	}
	return ui.Good, v.T("consent.is.valid")
}

func (v *pageRequest) consentLine(f web.CaseFile, c domain.Consent) ui.LineProps {
	line := ui.LineProps{
		What:     i18n.Dotted(c.Purpose, consentparts.GivenWords(v.PageRequest, c.GivenBy, copyrules.ConsentWay(c))),
		When:     i18n.ShortDate(v.Ctx, c.At),
		WhenNote: v.Author(c.By, c.Balai, c.At),
	}
	line.What = i18n.Dotted(line.What, v.TOf("consent.seen", "who", c.Witness))
	if c.Withdrawn.IsZero() && f.Can(domain.WriteCase) {
		withdraw := ui.GoTo(v.CasePath("persetujuan", string(c.ID), "tarik"), v.T("consent.withdraw"))
		line.Act = withdraw.About(consentparts.Words(v.PageRequest, v.Partners, c))
	}
	return line
}
