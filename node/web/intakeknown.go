package web

import (
	"cmp"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// Fields of an intake that keep what was said of possible doubles, so that nobody is
// asked twice: the cases that were shown, and those that are of somebody else.
const (
	fieldShown  = "_tampil"
	fieldOthers = "_bukan"
)

func idsOf(list []caseload.Double) string {
	return strings.Join(mapped(list, func(d caseload.Double) string { return string(d.Card.ID) }), " ")
}

// active reports whether somebody here works with a case.
func active(c casework.Card) bool {
	return c.State != casework.Closed && c.State != casework.HandedOver
}

// announce tells the worker of a case that its person is here. What was typed into the
// intake goes along as a confidential note: it may hold a NIK.
func (v *visit) announce(form *ui.Form, id casework.CaseID) error {
	def, err := v.intakeForm()
	if err != nil {
		return err
	}
	// Of a group it is not known which one has this case: nothing about the others may get into it.
	group := form.Trim("others") != ""
	m := caseload.Message{Urgency: casework.Urgency(form.Value("urgency")), Confidential: true}
	if !group {
		m.Text = v.intakeText(form, def)
	}
	card, ticket, err := v.tellWorker(form, id, m)
	if err != nil {
		return err
	}
	told := v.t("counter.told", "who", cmp.Or(nameOf(v.colleagues(), card.Lead), v.t("counter.told.chiefs")), "number", card.Number)
	next := "/kasus"
	if ticket.ID != "" {
		next, told = ticketPath(ticket), told+" "+v.t("counter.numbered", "number", ticket.Number)
	}
	if m.Text != "" {
		return v.done(form, next, told+" "+v.t("counter.told.note"))
	}
	v.stored = true
	if !group { // from the list of cases: a draft of the intake is about somebody else
		return v.done(nil, next, told)
	}
	form.Values.Del("sini")
	form.Values.Set("_draf", intakeDraft)
	err = v.keepDraft(form.Values, "/kasus/baru")
	return v.pressed(err, "/kasus/baru", told+" "+v.t("counter.told.group"))
}

// intakeText is what stands in an intake, a line for each answer and unchecked; "" if
// nothing does.
func (v *visit) intakeText(form *ui.Form, def forms.Form) string {
	var f facts
	f.add(v.t("field.need"), longText(form, "need"))
	f.add(v.t("field.alert"), form.Trim("alert"))
	f.add(v.t("field.urgency"), v.code("urgency", form.Value("urgency")))
	for _, kind := range claimKinds {
		f.add(v.code("claim", string(kind)), form.Trim(string(kind)))
	}
	if born := form.Date("born"); born != "" {
		f.add(v.t("claim.born"), v.bornWords(born))
	}
	f.add(v.t("intake.age"), form.Trim("age"))
	f.add(v.t("intake.age.to"), form.Trim("age_to"))
	f.add(v.t("claim.source"), form.Trim("standing_source"))
	f.add(v.t("intake.at"), words.Dotted(v.asWritten(form.Date("at")), form.Trim("at.t")))
	f.add(v.t("field.cluster"), v.groups(report.ByCluster, ui.Chosen[string](form, "cluster")...))
	f.add(v.t("field.ppks"), v.groups(report.ByPPKS, ui.Chosen[string](form, "ppks")...))
	for _, list := range []string{"ragam", "source", "mode"} {
		f.add(v.t("field."+list), strings.Join(v.codes(list, ui.Chosen[string](form, list)), ", "))
	}
	for _, s := range def.Sections {
		answers := s.Clean(answersOf(form, "f1."+s.Key+".", s))
		for _, field := range s.Fields {
			f.add(field.Label.In(v.display.Lang), def.Read(field, answers, v.display.Lang))
		}
	}
	if len(f) == 0 {
		return ""
	}
	text := []string{v.t("counter.note")}
	for _, one := range f {
		text = append(text, one.Label+": "+one.Value)
	}
	return strings.Join(text, "\n")
}

// cardSummary tells a case and its person from others.
func (v *visit) cardSummary(c casework.Card) string {
	return words.Dotted(c.Number, v.ageAndSex(c), v.comesFrom(c), v.stageName(c.Stage))
}

func (v *visit) ageAndSex(c casework.Card) string {
	age := v.yearsOld(cmp.Or(c.Age, c.AgeBand))
	if c.Sex != "L" && c.Sex != "P" {
		return age
	}
	return joinNonEmpty(age, v.code("sex", c.Sex))
}

func (v *visit) comesFrom(c casework.Card) string {
	return v.tOf("counter.from", "place", c.From)
}

// firstWords cuts a text to what fits into a column of a list.
func firstWords(text string) string {
	const most = 30
	letters := []rune(text)
	if len(letters) <= most {
		return text
	}
	text = string(letters[:most])
	if i := strings.LastIndexByte(text, ' '); i > 0 {
		text = text[:i]
	}
	return strings.TrimRight(text, ",;:.· ") + "…"
}
