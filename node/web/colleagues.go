package web

import (
	"cmp"

	"serasi/node/casework"
	"serasi/node/web/ui"
)

// allNames returns how the accounts in use are called.
func (v *visit) allNames() (map[casework.UserID]string, []casework.Colleague, error) {
	list, err := v.cfg.People.Colleagues(v.ctx, v.by)
	names := make(map[casework.UserID]string, len(list))
	for _, c := range list {
		names[c.ID] = c.Name
	}
	return names, list, err
}

// people are the accounts here by name. Without them a page is still of use.
func (v *visit) people() (map[casework.UserID]string, []casework.Colleague) {
	who, list, err := v.allNames()
	v.warnIf(err, "the names of colleagues are missing")
	return who, list
}

// colleagues are the people that work may be given to.
func (v *visit) colleagues() []casework.Colleague {
	_, all := v.people()
	return all
}

// nameOf is what a colleague is called.
func nameOf(list []casework.Colleague, id casework.UserID) string {
	c, _ := casework.First(list, func(c casework.Colleague) bool { return c.ID == id })
	return c.Name
}

// nameOf is what a colleague is called, or "".
func (v *visit) nameOf(id casework.UserID) string {
	if id == "" {
		return ""
	}
	if id == v.by.User {
		return v.by.Name
	}
	return cmp.Or(nameOf(v.colleagues(), id), v.t("care.somebody"))
}

func peopleOptions(people []casework.Colleague, none string) []ui.Option {
	return withBlank(none, mapped(people, func(p casework.Colleague) ui.Option { return ui.Option{Value: string(p.ID), Label: p.Name} }))
}
