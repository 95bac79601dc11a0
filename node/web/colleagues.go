package web

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// AllNames returns how the accounts in use are called.
func (v *PageRequest) AllNames() (map[domain.UserID]string, []domain.Colleague, error) {
	list, err := v.site.cfg.People.Colleagues(v.Ctx, v.By)
	names := make(map[domain.UserID]string, len(list))
	for _, c := range list {
		names[c.ID] = c.Name
	}
	return names, list, err
}

// ColleaguesByID are the accounts here by name. Without them a page is still of use.
func (v *PageRequest) ColleaguesByID() (map[domain.UserID]string, []domain.Colleague) {
	who, list, err := v.AllNames()
	v.WarnIf(err, "the names of colleagues are missing")
	return who, list
}

// Colleagues are the people that work may be given to.
func (v *PageRequest) Colleagues() []domain.Colleague {
	_, all := v.ColleaguesByID()
	return all
}

// Assignees are the colleagues who may be given a task in each of some cases.
func (v *PageRequest) Assignees(cases ...domain.CaseID) []domain.Colleague {
	ids, err := v.site.cfg.Cases.Assignees(v.Ctx, v.By, cases...)
	v.WarnIf(err, "who may be given a task is not known")
	return slices.DeleteFunc(v.Colleagues(), func(c domain.Colleague) bool { return !slices.Contains(ids, c.ID) })
}

// NameOf is what a colleague is called.
func NameOf(list []domain.Colleague, id domain.UserID) string {
	c, _ := domain.First(list, func(c domain.Colleague) bool { return c.ID == id })
	return c.Name
}

// NameOf is what a colleague is called today, or "". For the author of an entry, see Author.
func (v *PageRequest) NameOf(id domain.UserID) string {
	if id == "" {
		return ""
	}
	if id == v.By.User {
		return v.By.Name
	}
	return cmp.Or(NameOf(v.Colleagues(), id), v.T("care.somebody"))
}

// PeopleOptions are colleagues to choose from, after an empty choice with the label none.
func PeopleOptions(people []domain.Colleague, none string) []ui.Option {
	return WithBlank(none, sliceutil.Map(people, func(p domain.Colleague) ui.Option { return ui.Option{Value: string(p.ID), Label: p.Name} }))
}

// AuthorName is what the author of an entry was called when it was written, also if their account is closed now.
// It is "" for anybody who has no account here. NameOf is for those who have work today, such as the lead of a case.
func (v *PageRequest) AuthorName(id domain.UserID, written time.Time) string {
	if id == "" {
		return ""
	}
	if v.authors == nil {
		authors, err := v.site.cfg.People.Authors(v.Ctx, v.By)
		v.WarnIf(err, "the names of authors are missing")
		v.authors = &authors
	}
	return v.authors.NameAt(id, written)
}

// Author is AuthorName for an entry of this balai, and names the balai of any other.
func (v *PageRequest) Author(id domain.UserID, balai domain.BalaiCode, written time.Time) string {
	if balai != "" && balai != v.Balai {
		return v.SpokenBalai(balai)
	}
	return v.AuthorName(id, written)
}

// OrSomebody is for a sentence that needs a name.
func (v *PageRequest) OrSomebody(name string) string { return cmp.Or(name, v.T("care.somebody")) }

// LedBy says who answers for a person, if somebody does.
func (v *PageRequest) LedBy(worker string) string {
	return v.TOf("front.lead", "name", worker)
}

// ColleagueOptions are the colleagues who may ever do act, and those who are chosen already.
func (v *PageRequest) ColleagueOptions(act domain.Action, chosen []domain.UserID) ([]ui.Option, error) {
	all, err := v.site.cfg.People.Colleagues(v.Ctx, v.By)
	all = slices.DeleteFunc(all, func(c domain.Colleague) bool {
		return !slices.Contains(chosen, c.ID) && !v.site.cfg.Allowed(domain.Actor{User: c.ID, Roles: c.Roles}, act)
	})
	return PeopleOptions(all, "")[1:], err
}

// ColleagueNames are the names of the accounts here.
func (v *PageRequest) ColleagueNames() map[domain.UserID]string {
	names, _ := v.ColleaguesByID()
	return names
}
