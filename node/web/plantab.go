package web

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A planTab is what the tab of assessments and plan shows. Each part of the care says for itself
// whether the reader may change it.
type planTab struct {
	file                             caseFile
	forms                            forms.CaseForms
	plan, conferences, tasks, ending care.File
	form                             *ui.Form // sends the plan
	task                             *ui.Form // adds a task
}

func (v *visit) showPlanTab(form *ui.Form) (err error) {
	var t planTab
	if t.plan, err = v.carePart(care.PartPlan); err != nil {
		return err
	}
	if t.conferences, err = v.carePart(care.PartConference); err != nil {
		return err
	}
	if t.tasks, err = v.carePart(care.PartTasks); err != nil {
		return err
	}
	if t.ending, err = v.carePart(care.PartEnding); err != nil {
		return err
	}
	if t.forms, err = v.cfg.Forms.Sheets(v.ctx, v.by, v.caseID()); err != nil {
		return err
	}
	if t.file, err = v.fileWithWaits(); err != nil {
		return err
	}
	if t.form, t.task = form, v.taskForm(form); t.task == form {
		t.form = ui.NewForm(nil)
	}
	t.form = v.planForm(t.plan, t.form)
	return v.show(ui.PageProps{Title: v.t("tab.plan"), Form: form}, planTabBody(v, t))
}

func codeOf(s forms.SheetCard) string {
	code, _, _, _ := s.Sheet.Form.Split()
	return code
}

// newestOf is the newest sheet of a form.
func (t planTab) newestOf(code string) (forms.SheetCard, bool) {
	return casework.First(t.forms.Sheets, func(s forms.SheetCard) bool { return codeOf(s) == code })
}

// unbegun are the forms that the case has no sheet of, for whoever may begin one: the two
// assessments, which every case needs, or all the others.
func (t planTab) unbegun(assessments bool) []forms.Card {
	return slices.DeleteFunc(slices.Clone(t.forms.Offered), func(o forms.Card) bool {
		_, begun := t.newestOf(o.Code)
		return begun || !t.mayBegin() || assessments != (o.Code == forms.Rapid || o.Code == forms.Assessment)
	})
}

func (t planTab) mayBegin() bool { return t.file.mayAdd() && t.file.Case.State != casework.Arriving }

// sheetLine offers to go on with a sheet that is open, and to fill in again one that is not.
func (v *visit) sheetLine(t planTab, s forms.SheetCard) ui.LineProps {
	line := ui.LineProps{
		Href: v.casePath("formulir", string(s.Sheet.ID)),
		Note: joinNonEmpty(v.author(t.file, s.Sheet.By, s.Sheet.Balai), words.ShortDate(v.ctx, s.Sheet.At)),
	}
	offered := slices.ContainsFunc(t.forms.Offered, func(o forms.Card) bool { return o.Code == codeOf(s) })
	frozen := t.file.Case.State == casework.OnOffer && s.Sheet.Handoff != t.file.Case.Handoff
	switch newest, _ := t.newestOf(codeOf(s)); {
	case !t.mayBegin() || newest.Sheet.ID != s.Sheet.ID:
	case s.Ended.IsZero() && !frozen:
		line.Act = ui.GoTo(line.Href, v.t("plan.form.continue"))
	case offered:
		line.Act = ui.PostTo(v.casePath("formulir"), v.t("plan.form.again"), "form", codeOf(s))
	}
	return line
}

// expectsVisits reports whether the person is, or will be, visited after the end.
func (t planTab) expectsVisits() bool {
	c := t.file.Case
	return c.Died == "" && (c.State != casework.Closed || care.NeedsAftercare(c.Reason))
}
