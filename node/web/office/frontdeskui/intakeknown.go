package frontdeskui

import (
	"cmp"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Fields of an intake that keep what was said of possible doubles, so that nobody is
// asked twice: the cases that were shown, and those that are of somebody else.
const (
	fieldShown  = "_tampil"
	fieldOthers = "_bukan"
)

func idsOf(list []caseload.Double) string {
	return strings.Join(sliceutil.Map(list, func(d caseload.Double) string { return string(d.Card.ID) }), " ")
}

// announce tells the worker of a case that its person is here. What was typed into the
// intake goes along as a confidential note: it may hold a NIK.
func (v *pageRequest) announce(form *ui.Form, id domain.CaseID) error {
	def, err := v.intakeForm()
	if err != nil {
		return err
	}
	// Of a group it is not known which one has this case: nothing about the others may get into it.
	group := form.Trim("others") != ""
	m := caseload.Message{Urgency: domain.Urgency(form.Value("urgency")), Confidential: true}
	if !group {
		m.Text = v.intakeText(form, def)
	}
	card, ticket, err := v.tellWorker(form, id, m)
	if err != nil {
		return err
	}
	told := v.T("counter.told", "who", cmp.Or(web.NameOf(v.Colleagues(), card.Lead), v.T("counter.told.chiefs")), "number", card.Number)
	next := "/kasus"
	if ticket.ID != "" {
		next, told = ticketPath(ticket), told+" "+v.T("counter.numbered", "number", ticket.Number)
	}
	if m.Text != "" {
		return v.FormDone(form, next, told+" "+v.T("counter.told.note"))
	}
	v.FormStored = true
	if !group {
		return v.FormDone(form, next, told)
	}
	form.Values.Del("sini")
	form.Values.Set("_draf", form.Draft)
	page := paths.Local(form.Value(web.FieldDraftPage))
	err = v.KeepDraft(form.Values, page)
	return v.Pressed(err, page, told+" "+v.T("counter.told.group"))
}

// intakeText is what stands in an intake, a line for each answer and unchecked; "" if
// nothing does.
func (v *pageRequest) intakeText(form *ui.Form, def forms.Form) string {
	var f parts.Facts
	f.Add(v.T("field.need"), parts.LongText(form, "need"))
	f.Add(v.T("field.alert"), form.Trim("alert"))
	f.Add(v.T("field.urgency"), v.Code("urgency", form.Value("urgency")))
	for _, kind := range caseparts.ClaimKinds {
		f.Add(v.Code("claim", string(kind)), form.Trim(string(kind)))
	}
	f.Add(v.T("intake.age.or.born"), form.Trim("age"))
	f.Add(v.T("claim.source"), form.Trim("standing_source"))
	f.Add(v.T("intake.at"), i18n.Dotted(parts.AsWritten(v.PageRequest, form.Date("at")), form.Trim("at.t")))
	f.Add(v.T("field.cluster"), reportparts.GroupNames(v.PageRequest, report.ByCluster, ui.Chosen[string](form, "cluster")...))
	f.Add(v.T("field.ppks"), reportparts.GroupNames(v.PageRequest, report.ByPPKS, ui.Chosen[string](form, "ppks")...))
	for _, list := range []string{"ragam", "source", "mode"} {
		f.Add(v.T("field."+list), strings.Join(parts.Codes(v.PageRequest, list, ui.Chosen[string](form, list)), ", "))
	}
	for _, s := range def.Sections {
		answers := s.Clean(formparts.AnswersOf(form, "f1."+s.Key+".", s))
		for _, field := range s.Fields {
			f.Add(field.Label.In(v.Lang), def.Read(field, answers, v.Lang))
		}
	}
	if len(f) == 0 {
		return ""
	}
	text := []string{v.T("counter.note")}
	for _, one := range f {
		text = append(text, one.Label+": "+one.Value)
	}
	return strings.Join(text, "\n")
}
