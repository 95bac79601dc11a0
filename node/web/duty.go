package web

import (
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) dutyRoutes() {
	s.page("GET /piket", unfilled((*visit).showDuty), "getDuty", casework.ReadStatus)
	s.page("POST /piket", (*visit).setDuty, "setDuty", casework.SetDuty)
	s.page("GET /kasus/{id}/piket", (*visit).workerPage, "listErrands listColleagues", casework.Entrust)
	s.page("POST /kasus/{id}/piket", (*visit).giveWorker, "giveWorker", casework.Entrust)
	s.page("GET /rahasia", (*visit).classesPage, "listErrands", noRight)
	s.page("POST /rahasia", (*visit).classify, "editCase", casework.WriteCase, casework.Assign, casework.GrantSecrecy)
	s.setting("/piket", (*visit).dutyState)
}

// showDuty says who is on duty to all who work here.
func (v *visit) showDuty(f *ui.Form) error {
	names, list, err := v.allNames()
	if err != nil {
		return err
	}
	d, err := v.cfg.People.Duty(v.ctx, v.by)
	if err != nil {
		return err
	}
	if !f.Bad() {
		f.Values["users"] = stringsIn(d.Users)
	}
	var who []ui.Option
	for _, c := range list {
		if (access.Gate{}).Rule(casework.Actor{User: c.ID, Roles: c.Roles}, casework.Entrust, access.OnDuty) == nil {
			who = append(who, ui.Option{Value: string(c.ID), Label: c.Name, Hint: roleWords(v, c.Roles)})
		}
	}
	return v.show(ui.PageProps{Title: v.t("duty.title"), Lead: v.t("duty.what"), Form: f}, dutyBody(v, f, who, names, v.unreachedWords(d, names)))
}

// unreachedWords say who on duty would not be called, and why.
func (v *visit) unreachedWords(d access.Duty, names map[casework.UserID]string) (lines []string) {
	for _, u := range d.Unreached {
		if u.Why == access.NoWay {
			return []string{v.t("duty.noway")}
		}
		lines = append(lines, v.t("duty.unreached."+u.Why, "name", names[u.User]))
	}
	return lines
}

func (v *visit) setDuty() error {
	f := v.plain()
	_, err := v.cfg.People.SetDuty(v.ctx, v.by, access.Duty{Users: ui.Chosen[casework.UserID](f, "users")})
	return v.finish(f, err, v.showDuty, "/piket", v.t("duty.done"))
}

// workerPage lets whoever is on duty give a worker to a case that they need not see.
func (v *visit) workerPage() error {
	f := v.plain()
	f.Set("worker", string(v.by.User)) // at night the visitor is usually the only worker there
	return v.showWorker(f)
}

func (v *visit) showWorker(f *ui.Form) error {
	page, err := v.cfg.Waits.Errands(v.ctx, v.by, waits.ErrandQuery{Case: v.caseID()})
	if err != nil {
		return err
	}
	i := slices.IndexFunc(page.Items, func(e waits.Errand) bool { return e.Kind == waits.NoWorker || e.Kind == waits.WorkerLeft })
	if i < 0 {
		return v.done(nil, "/", v.t("duty.has"))
	}
	e := page.Items[i]
	v.whose = words.Dotted(e.Name, e.Number)
	leads, err := v.workerOptions()
	return v.present(err, ui.PageProps{Title: v.t("casefile.assign"), Form: f}, workerBody(v, f, e, leads))
}

func (v *visit) giveWorker() error {
	f := v.plain()
	worker := casework.UserID(f.Value("worker"))
	err := v.cfg.Cases.GiveWorker(v.ctx, v.by, v.caseID(), worker)
	switch {
	case v.markFaults(f, err):
		return v.showWorker(f)
	case errors.Is(err, casework.Conflict):
		return v.done(nil, "/", v.say(err))
	case err != nil:
		return err
	case worker == v.by.User:
		return v.done(nil, v.casePath(), v.t("casefile.assigned"))
	}
	return v.done(nil, "/", v.t("casefile.assigned"))
}

// classesPage lists the cases whose category is secret and that are in no secrecy group:
// the kepala balai decides about each.
func (v *visit) classesPage() error {
	if !v.may(casework.GrantSecrecy) {
		return casework.Forbidden.Because("only the kepala balai may do this, and says why")
	}
	page, err := v.cfg.Waits.Errands(v.ctx, v.by, waits.ErrandQuery{
		Kind:   waits.ToClass,
		Cursor: v.query("dari"),
		Limit:  mostErrands,
	})
	if errors.Is(err, casework.Invalid) { // a truncated address
		return v.to("/rahasia")
	}
	props := ui.PageProps{Title: v.t("classes.title"), Lead: v.t("classes.what"), Form: v.plain()}
	return v.present(err, props, classesBody(v, page))
}

// classify keeps cases in the secrecy groups of their categories: one, or all of a page.
func (v *visit) classify() error {
	ids := ui.Chosen[casework.CaseID](v.plain(), "kasus")
	for _, id := range ids {
		o, err := v.cfg.Cases.Get(v.ctx, v.by, id)
		if err != nil {
			return err
		}
		groups := slices.Concat(o.Case.Secrecy, o.Case.Undecided())
		if _, err := v.cfg.Cases.Edit(v.ctx, v.by, id, o.Case.Version, casework.Patch{Secrecy: &groups}); err != nil {
			return err
		}
	}
	return v.done(nil, "/rahasia", v.n("classes.done", len(ids)))
}
