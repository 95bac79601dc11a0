package familyui

import (
	"cmp"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func (v *pageRequest) someoneName(a caseload.RelatedPersonView) string {
	if a.Unnamed {
		return v.T("circle.unnamed")
	}
	if a.Name == caseload.NamelessHolder {
		return format.Capitalize(v.T("consent.holder"))
	}
	return cmp.Or(a.Name, a.Office, v.T("circle.nameless"))
}

// heardBy is who gets the news: of a volunteer, their whole office.
func (v *pageRequest) heardBy(a caseload.RelatedPersonView) string {
	return cmp.Or(a.Office, a.Name, v.T("circle.whoasked"))
}

func (v *pageRequest) someoneLine(c circleView, a caseload.RelatedPersonView) ui.SomeoneProps {
	line := ui.SomeoneProps{ID: "o-" + string(a.ID), Is: a.Relation, Phone: a.Phone, Dial: format.DialAddress(a.Phone)}
	if a.Guardian {
		line.Is = format.JoinNonEmpty(line.Is, v.T("front.guardian"))
	}
	if a.Reporter {
		line.Is = format.JoinNonEmpty(line.Is, v.T("front.reporter"))
	}
	if a.Name != "" {
		line.Is = format.JoinNonEmpty(line.Is, a.Office)
	}
	line.About, line.AboutLink = v.howTheyCame(a)
	line.Hears, line.HearsNote, line.Kind = v.whatTheyHear(c, a)
	if r, died := domain.First(c.Relatives, func(r caseload.Relative) bool {
		return r.Stands == caseload.RelativeDied && feature.SameName(r.Card.Name, a.Name)
	}); died { // the intake form does not know
		line.About, line.Phone, line.Dial, a.MayAsk = i18n.Sentences(v.howRelativeStands(r), line.About), "", "", false
	}
	if !c.mayEdit() {
		return line
	}
	link := func(form, label string) {
		if !c.isOpen(form, a) {
			line.Links = append(line.Links, ui.NavItem{Href: v.CasePath("orang") + "?" + form + "=" + string(a.ID) + "#" + line.ID, Label: v.T(label)})
		}
	}
	if !c.mayChange() {
		link(changingForm, "ui.change")
		return line
	}
	switch {
	case a.MayAsk && a.Hears == "":
		link(askingForm, "circle.ask")
	case a.MayAsk:
		link(askingForm, "circle.ask.again")
	case a.Consent != "":
		line.Links = []ui.NavItem{{Href: v.CasePath("persetujuan", string(a.Consent), "tarik"), Label: v.T("consent.withdraw")}}
	}
	link(changingForm, "ui.change")
	if a.MayGetCode() && !a.Follows {
		line.Act = v.codeAct(a, "circle.code")
	}
	return line
}

func (v *pageRequest) codeAct(a caseload.RelatedPersonView, label string) ui.Act {
	if !v.May(access.AnswerRequests) {
		return ui.Act{}
	}
	return ui.PostTo(v.CasePath("kode"), v.T(label), "orang", string(a.ID))
}

func (v *pageRequest) howTheyCame(a caseload.RelatedPersonView) (about string, link ui.NavItem) {
	if a.Unnamed {
		return v.T("circle.unnamed.more"), link
	}
	var came, path string
	switch day := i18n.ShortDate(v.Ctx, a.Asked); {
	case a.Came == care.ByReferral:
		came, path = v.T("circle.came.referral", "day", day), "/kiriman/"
	case a.Came == care.ByRequest && !a.Asked.IsZero():
		came, path = v.T("circle.came.request", "day", day), paths.Requests+"/"
	case a.Came == care.ByRequest:
		came, path = v.T("circle.came.withdrawn"), paths.Requests+"/"
	default:
		return i18n.Sentences(a.Note), link
	}
	if a.Ref == "" {
		return i18n.Sentences(a.Note, came, v.T("circle.number", "number", a.Number)), link
	}
	return i18n.Sentences(a.Note, came), ui.NavItem{Href: path + a.Ref, Label: v.T("circle.number", "number", a.Number)}
}

func (v *pageRequest) whatTheyHear(c circleView, a caseload.RelatedPersonView) (hears, note, kind string) {
	switch {
	case a.Barred:
		return v.T("front.barred"), v.T("circle.barred.more"), ui.Bad
	case c.Silent == caseload.SilentDied:
		return v.T("circle.hears." + cmp.Or(a.Hears, "unasked")), v.T("circle.died.more"), ""
	case c.Silent != "":
		return v.T("circle.hears.silent"), "", ""
	case a.Waits:
		return v.T("circle.hears.waits"), v.T("circle.notasked", "name", c.Person.Name()), ui.Wait
	case a.Hears == "" && a.Unnamed:
		return v.T("circle.hears.silent"), "", ""
	case a.Hears == "":
		return v.T("circle.hears.unasked"), "", ""
	case a.Hears == caseload.HearsNothing && a.Answered.IsZero(): // a consent has run out
		return v.T("circle.hears.nothing"), "", ""
	case a.Hears == caseload.HearsNothing:
		note = v.T("front.since", "day", i18n.ShortDate(v.Ctx, a.Answered))
	case a.AgreedAt != "":
		note = v.T("circle.way.elsewhere", "balai", v.SpokenBalai(a.AgreedAt))
	case a.Follows && a.Came == care.ByReferral:
		note = v.T("circle.way.desk")
	case a.Follows:
		note = v.T("circle.way.code")
	default:
		note = v.T("circle.way.none")
	}
	return v.T("circle.hears." + a.Hears), format.Capitalize(note), ""
}

// questionAbout asks the person of a case about somebody, and takes a no as well as a yes.
func (v *pageRequest) questionAbout(c circleView, a caseload.RelatedPersonView) consentparts.Question {
	q := consentparts.ToTell(v.PageRequest, v.heardBy(a))
	q.Person, q.Answers, q.Hint = c.Person.Name(), caseload.NewsAnswers, ""
	if a.Came == care.ByRequest {
		q.Hint = v.T("circle.ask.verify")
	}
	return q
}

func (v *pageRequest) whatAYesDoes(a caseload.RelatedPersonView) string {
	switch {
	case !a.Follows:
		return v.T("circle.yes.call")
	case a.Came == care.ByReferral:
		return v.T("circle.yes.desk")
	}
	return v.T("circle.yes.code")
}

func (v *pageRequest) givenConsents(c circleView) (list []ui.Fact) {
	for _, x := range c.consents {
		how := i18n.Sentences(format.JoinNonEmpty(i18n.ShortDate(v.Ctx, x.At), v.Code("consent.way", copyrules.ConsentWay(x))))
		if x.GivenBy != "person" {
			how = i18n.Sentences(how, v.T("circle.given.by", "who", cmp.Or(x.Name, consentparts.GivenWords(v.PageRequest, x.GivenBy, ""))))
		}
		how = i18n.Sentences(how, v.TOf("circle.given.noted", "who", v.Author(x.By, x.Balai, x.At)))
		list = append(list, ui.Fact{Label: consentparts.Title(v.PageRequest, v.Partners, x), Value: how})
	}
	return list
}

func (v *pageRequest) leadLine(c circleView) (name string, line ui.SomeoneProps) {
	line = ui.SomeoneProps{Is: v.T("circle.lead"), Hears: v.T("team.reads.all")}
	label := "circle.lead.change"
	if name = cmp.Or(c.Names[c.Case.Lead], v.T("care.somebody")); c.Case.Lead == "" {
		name, label, line = v.T("circle.lead.none"), "casefile.assign", ui.SomeoneProps{}
	}
	if c.Can(domain.Assign) && c.Editable() {
		line.Act = ui.GoTo(v.CasePath("tugaskan"), v.T(label))
	}
	return name, line
}

func (v *pageRequest) teamLine(c circleView, m access.TeamMember) ui.SomeoneProps {
	line := ui.SomeoneProps{Is: v.Code("teampart", m.As), Hears: v.T("team.reads.common")}
	switch {
	case !m.Holds(v.Now()):
		line.Hears = v.T("team.reads.over")
	case m.Narrow:
		line.Hears = v.T("team.reads.part")
	case m.SeesSpecific():
		line.Hears = v.T("team.reads.all")
	}
	if !m.Until.IsZero() {
		line.HearsNote = v.T("front.until", "day", i18n.Date(v.Ctx, m.Until))
	}
	if m.Through.ID != "" {
		line.Is = i18n.Dotted(line.Is, m.Through.Name)
		line.Act = ui.GoTo(paths.Staff(m.Through.ID), v.T("house.staff"))
	} else if c.Can(domain.Assign) {
		line.Act = ui.PostTo(v.CasePath("tim", "keluar"), v.T("team.drop.do"), "user", string(m.User))
	}
	return line
}
