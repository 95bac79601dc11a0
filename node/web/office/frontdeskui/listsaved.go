package frontdeskui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/office/tasklist"
	"serasi/node/web/ui"
)

// savedLists are the built-in lists that have cases, then the saved ones. A filtered list has no worklists.
func (v *listVisit) savedLists(a listAddress, worklists []tasklist.FilterCount) ([]ui.NavItem, error) {
	if worklists == nil {
		worklists = []tasklist.FilterCount{{Name: "all"}}
	}
	var items []ui.NavItem
	start, current := listAddress{action: a.action, target: a.target}, a.query().String()
	for i, list := range worklists {
		to := start
		if i > 0 {
			to.Query = to.With(caselist.Worklist, list.Name)
		}
		item := ui.NavItem{Href: to.on(listPath), Label: caselist.WorklistName(list.Name, v.Lang), Count: list.Count}
		item.Current = to.query().String() == current
		if i == 0 || item.Count > 0 || item.Current {
			items = append(items, item)
		}
	}
	saved, err := v.Lists.Saved(v.Ctx, v.By)
	for _, list := range saved {
		items = append(items, ui.NavItem{Href: start.ofSaved(list), Label: list.Name, Current: list.Filter == current})
	}
	return items, err
}

// shownList names the list on the page, with its length.
func (v *listVisit) shownList(view listView) ui.NavItem {
	shown := ui.NavItem{Label: v.T("caselist.unnamed"), Count: view.Scope.Total}
	if list, found := domain.First(view.saved, func(list ui.NavItem) bool { return list.Current }); found {
		shown.Label = list.Label
	}
	return shown
}

func (v *listVisit) menuOfLists(view listView) []ui.NavItem {
	a, menu := view.address, slices.Clone(view.saved)
	if a.assumesOpen() {
		menu = append(menu, ui.NavItem{Href: a.without(caselist.Worklist).on(listPath), Label: v.T("find.archive")})
	}
	return append(menu, ui.NavItem{Href: a.on(savedPath), Label: v.T("caselist.save")})
}

func (a listAddress) ofSaved(list caselist.SavedList) string {
	q, err := caselist.Parse(list.Filter)
	if err != nil { // it was checked when it was saved; the page of saved lists can delete it
		return savedPath
	}
	return a.showing(q).onItsPage()
}

func (v *listVisit) savedPage(a listAddress) error { return v.showSaved(a, v.Form()) }

func (v *listVisit) showSaved(a listAddress, f *ui.Form) error {
	saved, err := v.Lists.Saved(v.Ctx, v.By)
	f.Action = a.on(savedPath)
	return v.Present(err, ui.PageProps{Title: v.T("caselist.save"), Form: f}, savedBody(v, a, f, saved))
}

func (v *listVisit) save(a listAddress) error {
	f := v.Form()
	if id := f.Value("hapus"); id != "" {
		return v.Pressed(v.Lists.Delete(v.Ctx, v.By, id), a.on(savedPath), v.T("caselist.deleted"))
	}
	list := caselist.SavedList{Name: f.Trim("name"), Filter: a.query().String(), Shared: f.Value("shared") != ""}
	_, err := v.Lists.Save(v.Ctx, v.By, list)
	show := func(f *ui.Form) error { return v.showSaved(a, f) }
	return v.Finish(f, err, show, a.onItsPage(), v.T("caselist.saved"))
}

func (v *listVisit) deleteButton(a listAddress, list caselist.SavedList) ui.Act {
	if list.Shared && !v.May(caselist.SaveShared) {
		return ui.Act{}
	}
	return ui.PostTo(a.on(savedPath), v.T("caselist.delete"), "hapus", list.ID).About(list.Name)
}
