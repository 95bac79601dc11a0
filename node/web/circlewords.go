package web

import (
	"cmp"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/room"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) someoneName(a caseload.Around) string {
	if a.Unnamed {
		return v.t("circle.unnamed")
	}
	if a.Name == caseload.NamelessHolder {
		return withCapital(v.t("consent.holder"))
	}
	return cmp.Or(a.Name, a.Office, v.t("circle.nameless"))
}

// heardBy is who gets the news: of a volunteer, their whole office.
func (v *visit) heardBy(a caseload.Around) string {
	return cmp.Or(a.Office, a.Name, v.t("circle.whoasked"))
}

func (v *visit) someoneLine(c circleView, a caseload.Around) ui.SomeoneProps {
	line := ui.SomeoneProps{ID: "o-" + string(a.ID), Is: a.Relation, Phone: a.Phone, Dial: dialAddress(a.Phone)}
	if a.Guardian {
		line.Is = joinNonEmpty(line.Is, v.t("front.guardian"))
	}
	if a.Reporter {
		line.Is = joinNonEmpty(line.Is, v.t("front.reporter"))
	}
	if a.Name != "" {
		line.Is = joinNonEmpty(line.Is, a.Office)
	}
	line.About, line.AboutLink = v.howTheyCame(a)
	line.Hears, line.HearsNote, line.Kind = v.whatTheyHear(c, a)
	if r, died := casework.First(c.Relatives, func(r caseload.Relative) bool {
		return r.Stands == caseload.RelativeDied && room.SameName(r.Card.Name, a.Name)
	}); died { // the intake form does not know
		line.About, line.Phone, line.Dial, a.MayAsk = words.Sentences(v.howRelativeStands(r), line.About), "", "", false
	}
	if !c.mayChange() {
		return line
	}
	link := func(form, label string) {
		if !c.isOpen(form, a) {
			line.Links = append(line.Links, ui.NavItem{Href: v.casePath("orang") + "?" + form + "=" + string(a.ID) + "#" + line.ID, Label: v.t(label)})
		}
	}
	switch {
	case a.MayAsk && a.Hears == "":
		link(askingForm, "circle.ask")
	case a.MayAsk:
		link(askingForm, "circle.ask.again")
	case a.Consent != "":
		line.Links = []ui.NavItem{{Href: v.casePath("persetujuan", string(a.Consent), "tarik"), Label: v.t("consent.withdraw")}}
	}
	link(changingForm, "ui.change")
	if a.MayGetCode() && !a.Follows {
		line.Act = v.codeAct(a, "circle.code")
	}
	return line
}

func (v *visit) codeAct(a caseload.Around, label string) ui.Act {
	if !v.may(access.AnswerRequests) {
		return ui.Act{}
	}
	return ui.PostTo(v.casePath("kode"), v.t(label), "orang", string(a.ID))
}

func (v *visit) howTheyCame(a caseload.Around) (about string, link ui.NavItem) {
	if a.Unnamed {
		return v.t("circle.unnamed.more"), link
	}
	var came, path string
	switch day := words.ShortDate(v.ctx, a.Asked); {
	case a.Came == care.ByReferral:
		came, path = v.t("circle.came.referral", "day", day), "/kiriman/"
	case a.Came == care.ByRequest && !a.Asked.IsZero():
		came, path = v.t("circle.came.request", "day", day), requestsPath+"/"
	case a.Came == care.ByRequest:
		came, path = v.t("circle.came.withdrawn"), requestsPath+"/"
	default:
		return words.Sentences(a.Note), link
	}
	if a.Ref == "" {
		return words.Sentences(a.Note, came, v.t("circle.number", "number", a.Number)), link
	}
	return words.Sentences(a.Note, came), ui.NavItem{Href: path + a.Ref, Label: v.t("circle.number", "number", a.Number)}
}

func (v *visit) whatTheyHear(c circleView, a caseload.Around) (hears, note, kind string) {
	switch {
	case a.Barred:
		return v.t("front.barred"), v.t("circle.barred.more"), ui.Bad
	case c.Silent == caseload.SilentDied:
		return v.t("circle.hears." + cmp.Or(a.Hears, "unasked")), v.t("circle.died.more"), ""
	case c.Silent != "":
		return v.t("circle.hears.silent"), "", ""
	case a.Waits:
		return v.t("circle.hears.waits"), v.t("circle.notasked", "name", c.Person.Name()), ui.Wait
	case a.Hears == "" && a.Unnamed:
		return v.t("circle.hears.silent"), "", ""
	case a.Hears == "":
		return v.t("circle.hears.unasked"), "", ""
	case a.Hears == caseload.HearsNothing && a.Answered.IsZero(): // a consent has run out
		return v.t("circle.hears.nothing"), "", ""
	case a.Hears == caseload.HearsNothing:
		note = v.t("front.since", "day", words.ShortDate(v.ctx, a.Answered))
	case a.AgreedAt != "":
		note = v.t("circle.way.elsewhere", "balai", spokenBalai(a.AgreedAt))
	case a.Follows && a.Came == care.ByReferral:
		note = v.t("circle.way.desk")
	case a.Follows:
		note = v.t("circle.way.code")
	default:
		note = v.t("circle.way.none")
	}
	return v.t("circle.hears." + a.Hears), withCapital(note), ""
}

// questionAbout asks the person of a case about somebody, and takes a no as well as a yes.
func (v *visit) questionAbout(c circleView, a caseload.Around) consentQuestion {
	q := v.toTell(v.heardBy(a))
	q.person, q.answers, q.hint = c.Person.Name(), caseload.NewsAnswers, ""
	if a.Came == care.ByRequest {
		q.hint = v.t("circle.ask.verify")
	}
	return q
}

func (v *visit) whatAYesDoes(a caseload.Around) string {
	switch {
	case !a.Follows:
		return v.t("circle.yes.call")
	case a.Came == care.ByReferral:
		return v.t("circle.yes.desk")
	}
	return v.t("circle.yes.code")
}

func (v *visit) givenConsents(c circleView) (list []ui.Fact) {
	for _, x := range c.consents {
		how := words.Sentences(joinNonEmpty(words.ShortDate(v.ctx, x.At), v.code("consent.way", caseload.WayOf(x))))
		if x.GivenBy != "person" {
			how = words.Sentences(how, v.t("circle.given.by", "who", cmp.Or(x.Name, v.givenWords(x.GivenBy, ""))))
		}
		how = words.Sentences(how, v.tOf("circle.given.noted", "who", v.author(c.caseFile, x.By, x.Balai)))
		list = append(list, ui.Fact{Label: v.consentTitle(x), Value: how})
	}
	return list
}

func (v *visit) leadLine(c circleView) (name string, line ui.SomeoneProps) {
	line = ui.SomeoneProps{Is: v.t("circle.lead"), Hears: v.t("team.reads.all")}
	label := "circle.lead.change"
	if name = cmp.Or(c.who[c.Case.Lead], v.t("care.somebody")); c.Case.Lead == "" {
		name, label, line = v.t("circle.lead.none"), "casefile.assign", ui.SomeoneProps{}
	}
	if c.Can(casework.Assign) && c.Editable() {
		line.Act = ui.GoTo(v.casePath("tugaskan"), v.t(label))
	}
	return name, line
}

func (v *visit) teamLine(c circleView, m access.TeamMember) ui.SomeoneProps {
	line := ui.SomeoneProps{Is: v.code("teampart", m.As), Hears: v.t("team.reads.common")}
	switch {
	case !m.Holds(v.now()):
		line.Hears = v.t("team.reads.over")
	case m.Narrow:
		line.Hears = v.t("team.reads.part")
	case m.SeesSpecific():
		line.Hears = v.t("team.reads.all")
	}
	if !m.Until.IsZero() {
		line.HearsNote = v.t("front.until", "day", words.Date(v.ctx, m.Until))
	}
	if c.Can(casework.Assign) {
		line.Act = ui.PostTo(v.casePath("tim", "keluar"), v.t("team.drop.do"), "user", string(m.User))
	}
	return line
}
