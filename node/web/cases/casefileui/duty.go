package casefileui

import (
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func dutyRoutes(r router) {
	r.Page("GET /piket", web.Unfilled((*pageRequest).showDuty), "getDuty", domain.ReadStatus)
	r.Page("POST /piket", (*pageRequest).setDuty, "setDuty", domain.SetDuty)
	r.Page("GET /kasus/{id}/piket", (*pageRequest).workerPage, "listErrands listColleagues", domain.Entrust)
	r.Page("POST /kasus/{id}/piket", (*pageRequest).giveWorker, "giveWorker", domain.Entrust)
	r.Page("GET /rahasia", (*pageRequest).classesPage, "listErrands", web.NoRight)
	r.Page("POST /rahasia", (*pageRequest).classify, "editCase", domain.WriteCase, domain.Assign, domain.GrantSecrecy)
	r.Setting("/piket", (*pageRequest).dutyState)
}

// showDuty says who is on duty to all who work here.
func (v *pageRequest) showDuty(f *ui.Form) error {
	names, list, err := v.AllNames()
	if err != nil {
		return err
	}
	d, err := v.Accounts.Duty(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if !f.Bad() {
		f.Values["users"] = sliceutil.Strings(d.Users)
	}
	var who []ui.Option
	for _, c := range list {
		if (access.Authorizer{}).Rule(domain.Actor{User: c.ID, Roles: c.Roles}, domain.Entrust, access.OnDuty) == nil {
			who = append(who, ui.Option{Value: string(c.ID), Label: c.Name, Hint: parts.RoleWords(v.PageRequest, c.Roles)})
		}
	}
	return v.Show(ui.PageProps{Title: v.T("duty.title"), Lead: v.T("duty.what"), Form: f}, dutyBody(v, f, who, names, v.unreachedWords(d, names)))
}

// unreachedWords say who on duty would not be called, and why.
func (v *pageRequest) unreachedWords(d access.Duty, names map[domain.UserID]string) (lines []string) {
	for _, u := range d.Unreached {
		if u.Why == access.NoWay {
			return []string{v.T("duty.noway")}
		}
		lines = append(lines, v.T("duty.unreached."+u.Why, "name", names[u.User]))
	}
	return lines
}

func (v *pageRequest) setDuty() error {
	f := v.Form()
	_, err := v.Accounts.SetDuty(v.Ctx, v.By, access.Duty{Users: ui.Chosen[domain.UserID](f, "users")})
	return v.Finish(f, err, v.showDuty, "/piket", v.T("duty.done"))
}

// workerPage lets whoever is on duty give a worker to a case that they need not see.
func (v *pageRequest) workerPage() error {
	f := v.Form()
	f.Set("worker", string(v.By.User)) // at night the visitor is usually the only worker there
	return v.showWorker(f)
}

func (v *pageRequest) showWorker(f *ui.Form) error {
	page, err := v.Tasks.TaskItems(v.Ctx, v.By, tasklist.TaskQuery{Case: v.CaseID()})
	if err != nil {
		return err
	}
	i := slices.IndexFunc(page.Items, func(e todo.TaskItem) bool { return e.Kind == tasklist.NoWorker || e.Kind == tasklist.WorkerLeft })
	if i < 0 {
		return v.Done("/", v.T("duty.has"))
	}
	e := page.Items[i]
	v.Subject = i18n.Dotted(e.Name, e.Number)
	leads, err := reportparts.WorkerOptions(v.PageRequest, v.Registers)
	return v.Present(err, ui.PageProps{Title: v.T("casefile.assign"), Form: f}, workerBody(v, f, e, leads))
}

func (v *pageRequest) giveWorker() error {
	f := v.Form()
	worker := domain.UserID(f.Value("worker"))
	err := v.Cases.GiveWorker(v.Ctx, v.By, v.CaseID(), worker)
	switch {
	case v.MarkFaults(f, err):
		return v.showWorker(f)
	case errors.Is(err, domain.Conflict):
		return v.Done("/", v.ErrorText(err))
	case err != nil:
		return err
	case worker == v.By.User:
		return v.Done(v.CasePath(), v.T("casefile.assigned"))
	}
	return v.Done("/", v.T("casefile.assigned"))
}

// classesPage lists the cases whose category is secret and that are in no secrecy group:
// the kepala balai decides about each.
func (v *pageRequest) classesPage() error {
	if !v.May(domain.GrantSecrecy) {
		return domain.Forbidden.Because("only the kepala balai may do this, and says why")
	}
	page, err := v.Tasks.TaskItems(v.Ctx, v.By, tasklist.TaskQuery{
		Kind:   tasklist.ToClass,
		Cursor: v.Query("dari"),
		Limit:  parts.MostTasks,
	})
	if errors.Is(err, domain.Invalid) { // a truncated address
		return v.Redirect("/rahasia")
	}
	props := ui.PageProps{Title: v.T("classes.title"), Lead: v.T("classes.what"), Form: v.Form()}
	return v.Present(err, props, classesBody(v, page))
}

// classify keeps cases in the secrecy groups of their categories: one, or all of a page.
func (v *pageRequest) classify() error {
	ids := ui.Chosen[domain.CaseID](v.Form(), "kasus")
	for _, id := range ids {
		o, err := v.Cases.Get(v.Ctx, v.By, id)
		if err != nil {
			return err
		}
		groups := slices.Concat(o.Case.Confidentiality, o.Case.Undecided())
		if _, err := v.Cases.Edit(v.Ctx, v.By, id, o.Case.Version, domain.Patch{Confidentiality: &groups}); err != nil {
			return err
		}
	}
	return v.Done("/rahasia", v.N("classes.done", len(ids)))
}

func (v *pageRequest) dutyState() (ui.Setting, error) {
	d, err := v.Accounts.Duty(v.Ctx, v.By)
	if len(d.Users) == 0 {
		return ui.Setting{State: v.T("settings.duty.none"), Kind: ui.Bad}, err
	}
	names, _ := v.ColleaguesByID()
	var who []string
	for _, id := range d.Users {
		who = append(who, names[id])
	}
	return ui.Setting{State: strings.Join(who, ", ")}, err
}
