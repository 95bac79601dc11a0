package web

import (
	"cmp"
	"slices"

	"serasi/node/casework"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
)

// AllNames returns how the accounts in use are called.
func (v *Visit) AllNames() (map[casework.UserID]string, []casework.Colleague, error) {
	list, err := v.site.cfg.People.Colleagues(v.Ctx, v.By)
	names := make(map[casework.UserID]string, len(list))
	for _, c := range list {
		names[c.ID] = c.Name
	}
	return names, list, err
}

// ColleaguesByID are the accounts here by name. Without them a page is still of use.
func (v *Visit) ColleaguesByID() (map[casework.UserID]string, []casework.Colleague) {
	who, list, err := v.AllNames()
	v.WarnIf(err, "the names of colleagues are missing")
	return who, list
}

// Colleagues are the people that work may be given to.
func (v *Visit) Colleagues() []casework.Colleague {
	_, all := v.ColleaguesByID()
	return all
}

// NameOf is what a colleague is called.
func NameOf(list []casework.Colleague, id casework.UserID) string {
	c, _ := casework.First(list, func(c casework.Colleague) bool { return c.ID == id })
	return c.Name
}

// NameOf is what a colleague is called, or "".
func (v *Visit) NameOf(id casework.UserID) string {
	if id == "" {
		return ""
	}
	if id == v.By.User {
		return v.By.Name
	}
	return cmp.Or(NameOf(v.Colleagues(), id), v.T("care.somebody"))
}

// PeopleOptions are colleagues to choose from, after an empty choice with the label none.
func PeopleOptions(people []casework.Colleague, none string) []ui.Option {
	return WithBlank(none, sliceutil.Map(people, func(p casework.Colleague) ui.Option { return ui.Option{Value: string(p.ID), Label: p.Name} }))
}

// NameOrBalai names a colleague here, or the other balai at which something was written.
func (v *Visit) NameOrBalai(by casework.UserID, balai casework.BalaiCode) string {
	if balai != v.Balai {
		return v.SpokenBalai(balai)
	}
	return v.NameOf(by)
}

// LedBy says who answers for a person, if somebody does.
func (v *Visit) LedBy(worker string) string {
	return v.TOf("front.lead", "name", worker)
}

// ColleagueOptions are the colleagues who may ever do act, and those who are chosen already.
func (v *Visit) ColleagueOptions(act casework.Action, chosen []casework.UserID) ([]ui.Option, error) {
	all, err := v.site.cfg.People.Colleagues(v.Ctx, v.By)
	all = slices.DeleteFunc(all, func(c casework.Colleague) bool {
		return !slices.Contains(chosen, c.ID) && !v.site.cfg.Allowed(casework.Actor{User: c.ID, Roles: c.Roles}, act)
	})
	return PeopleOptions(all, "")[1:], err
}

// ColleagueNames are the names of the accounts here.
func (v *Visit) ColleagueNames() map[casework.UserID]string {
	names, _ := v.ColleaguesByID()
	return names
}
