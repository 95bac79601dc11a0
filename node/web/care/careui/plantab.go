package careui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// A planTab is what the tab of assessments and plan shows. Each part of the care says for itself
// whether the reader may change it.
type planTab struct {
	file                             web.CaseFile
	forms                            forms.CaseForms
	plan, conferences, tasks, ending care.File
	form                             *ui.Form // sends the plan
	task                             *ui.Form // adds a task
}

func (v *pageRequest) showPlanTab(form *ui.Form) (err error) {
	var t planTab
	if t.plan, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan); err != nil {
		return err
	}
	if t.conferences, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartConference); err != nil {
		return err
	}
	if t.tasks, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartTasks); err != nil {
		return err
	}
	if t.ending, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartEnding); err != nil {
		return err
	}
	if t.forms, err = v.Forms.Sheets(v.Ctx, v.By, v.CaseID()); err != nil {
		return err
	}
	if t.file, err = v.CaseFileWithTasks(); err != nil {
		return err
	}
	if t.form, t.task = form, v.taskForm(form); t.task == form {
		t.form = ui.NewForm(nil)
	}
	t.form = careparts.PlanForm(v.PageRequest, t.plan, t.form)
	return v.Show(ui.PageProps{Title: v.T("tab.plan"), Form: form}, planTabBody(v, t))
}

func codeOf(s forms.InstanceCard) string {
	code, _, _, _ := s.Sheet.Form.Split()
	return code
}

// newestOf is the newest sheet of a form.
func (t planTab) newestOf(code string) (forms.InstanceCard, bool) {
	return domain.First(t.forms.Sheets, func(s forms.InstanceCard) bool { return codeOf(s) == code })
}

// unbegun are the forms that the case has no sheet of, for whoever may begin one: the two
// assessments, which every case needs, or all the others.
func (t planTab) unbegun(assessments bool) []forms.Card {
	return slices.DeleteFunc(slices.Clone(t.forms.Offered), func(o forms.Card) bool {
		_, begun := t.newestOf(o.Code)
		return begun || !t.mayBegin() || assessments != (o.Code == forms.Rapid || o.Code == forms.Assessment)
	})
}

func (t planTab) mayBegin() bool { return t.file.MayCare() }

// sheetLine offers to go on with a sheet that is open, and to fill in again one that is not.
func (v *pageRequest) sheetLine(t planTab, s forms.InstanceCard) ui.LineProps {
	line := ui.LineProps{
		Href: v.CasePath("formulir", string(s.Sheet.ID)),
		Note: format.JoinNonEmpty(v.Author(s.Sheet.By, s.Sheet.Balai, s.Sheet.At), i18n.ShortDate(v.Ctx, s.Sheet.At)),
	}
	offered := slices.ContainsFunc(t.forms.Offered, func(o forms.Card) bool { return o.Code == codeOf(s) })
	frozen := t.file.Case.Freezes(s.Sheet.Balai, s.Sheet.Handoff)
	switch newest, _ := t.newestOf(codeOf(s)); {
	case !t.mayBegin() || newest.Sheet.ID != s.Sheet.ID:
	case s.Ended.IsZero() && !frozen:
		line.Act = ui.GoTo(line.Href, v.T("plan.form.continue"))
	case offered:
		line.Act = ui.PostTo(v.CasePath("formulir"), v.T("plan.form.again"), "form", codeOf(s))
	}
	return line
}

// expectsVisits reports whether the person is, or will be, visited after the end.
func (t planTab) expectsVisits() bool {
	c := t.file.Case
	return c.Died == "" && (c.State != domain.Closed || care.NeedsAftercare(c.Reason))
}

func (v *pageRequest) beginSheet() error {
	form := v.Form()
	s, err := v.Forms.Begin(v.Ctx, v.By, v.CaseID(), form.Value("form"))
	return v.Finish(form, err, v.showPlanTab, v.CasePath("formulir", string(s.ID)), "")
}
