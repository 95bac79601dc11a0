package casefileui

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func deathRoutes(r router) {
	r.Page("GET /kasus/{id}/kematian", web.Unfilled((*pageRequest).showDeath), "getCase", domain.ReadCase)
	r.Page("POST /kasus/{id}/kematian", (*pageRequest).saveDeath, "recordDeath takeBackDeath", domain.WriteCase)
}

func (v *pageRequest) showDeath(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	title := v.T("death.record")
	if f.Case.Died != "" {
		title = v.T("death.after")
	}
	if !form.Values.Has("day.y") {
		form.SetDate("day", string(f.Case.Died))
	}
	return v.Show(ui.PageProps{Title: title, Form: form}, deathBody(v, form, f))
}

func (v *pageRequest) saveDeath() (err error) {
	form := v.Form()
	next, said := v.CasePath("kematian"), v.T("death.saved")
	if form.Values.Has("why") {
		next, said = v.CasePath(), v.T("death.undone")
		_, err = v.Cases.TakeBackDeath(v.Ctx, v.By, v.CaseID(), form.Trim("why"))
	} else if err = caseparts.AskIfSureOfDay(v.PageRequest, form, v.Cases.Care().EndDoubts); err == nil {
		_, err = v.Cases.RecordDeath(v.Ctx, v.By, v.CaseID(), caseload.DeathReport{Day: domain.Day(form.Date("day")), Note: form.Trim("note")})
	}
	return v.Finish(form, err, v.showDeath, next, said)
}
