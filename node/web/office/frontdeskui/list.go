package frontdeskui

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/office/batch"
	"serasi/node/office/caselist"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// listVisit is a request to the case list.
type listVisit struct {
	*web.PageRequest
	Deps
}

// ListPages returns the case list with its search, filters, counts, saved lists and export.
func ListPages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *listVisit { return &listVisit{PageRequest: v, Deps: d} })
	r.Page("GET "+listPath, withAddress((*listVisit).listPage), "filterCases getWorklist listCases", domain.Find)
	r.Page("POST "+listPath, (*listVisit).search, "searchCases", domain.Find)
	r.Page("GET "+filterPath, withAddress((*listVisit).filterPage), "listCaseAttributes countCases", domain.Find)
	r.Page("GET "+countPath, withAddress((*listVisit).countPage), "countCases", domain.Find)
	r.Page("GET "+savedPath, withAddress((*listVisit).savedPage), "listSavedLists", domain.Find)
	r.Page("POST "+savedPath, withAddress((*listVisit).save), "saveList deleteSavedList", caselist.SaveOwn)
	r.Page("POST "+exportPath, (*listVisit).export, "exportCases", domain.Export)
	return r.Section()
}

func withAddress(page func(*listVisit, listAddress) error) func(*listVisit) error {
	return func(v *listVisit) error {
		a, err := parseListAddress(v.Request.URL.Query())
		if err != nil {
			return err
		}
		return page(v, a)
	}
}

// A listView is a page of cases that a filter or a search has found.
type listView struct {
	caselist.CaseList
	address        listAddress
	saved          []ui.NavItem
	caption, empty string
	search         *searchResult // nil for a filter
}

// hasNoCases reports whether the visitor has no open case in any of the built-in lists.
func (view listView) hasNoCases() bool {
	isWhole := view.Worklists != nil && !view.Scope.Partial
	return isWhole && !slices.ContainsFunc(view.Worklists, func(list tasklist.FilterCount) bool { return list.Count > 0 })
}

func (v *listVisit) listPage(a listAddress) error {
	read := v.readList
	if v.Query("cari") != "" {
		read = v.readSearch
	}
	view, err := read(a)
	return v.Present(err, ui.PageProps{Title: v.T("find.title"), OwnHead: true}, listBody(v, view))
}

func (v *listVisit) readList(a listAddress) (listView, error) {
	list, err := v.Lists.List(v.Ctx, v.By, a.query(), v.Query("dari"), v.Lang)
	if errors.Is(err, paging.ErrCursor) { // a bookmark may hold a cursor of an earlier release
		list, err = v.Lists.List(v.Ctx, v.By, a.query(), "", v.Lang)
	}
	if err != nil {
		return listView{}, err
	}
	view := listView{CaseList: list, address: a, caption: v.N("caselist.caption", list.Scope.Total), empty: v.T("caselist.empty")}
	if list.Worklists != nil {
		view.caption, view.empty = v.N("find.caption", list.Scope.Total), v.T("find.none")
	}
	view.saved, err = v.savedLists(a, list.Worklists)
	return view, err
}

// filterChips are the conditions in use. Pressing one removes it.
func (v *listVisit) filterChips(a listAddress, scope caselist.ListScope) (chips []ui.NavItem) {
	for _, f := range scope.Filters {
		chips = append(chips, ui.NavItem{Href: a.without(f.Attribute).on(v.Request.URL.Path), Label: f.Label + " ×", Current: true})
	}
	return chips
}

func (v *listVisit) headings(view listView) []ui.Column {
	columns := []ui.Column{
		view.heading(caselist.ByName, v.T("find.name")),
		view.heading("age", v.T("find.column.age")),
		{Label: v.T("find.column.number")},
	}
	if view.search != nil { // it tells people of one name apart
		columns = append(columns, ui.Column{Label: v.T("find.column.origin")})
	}
	columns = append(columns, view.heading(caselist.Stage, v.T("find.stage")), view.heading(caselist.Worker, v.T("find.worker")))
	for _, c := range view.Columns {
		columns = append(columns, view.heading(c.Name, c.Label))
	}
	return append(columns, view.heading("", v.T("find.next")), ui.Column{Label: v.T("find.column.due")})
}

// briefAgeAndSex is as short as in a register: "34, P".
func (v *listVisit) briefAgeAndSex(c domain.Card) string {
	age := strings.Replace(cmp.Or(c.Age, c.AgeBand), "-", "–", 1)
	if c.Sex != "L" && c.Sex != "P" {
		return age
	}
	return format.JoinNonEmpty(age, v.T("find.sex."+c.Sex))
}

// heading sorts by an attribute, and in the other direction when it is pressed again.
func (view listView) heading(attribute, label string) ui.Column {
	column, a := ui.Column{Label: label}, view.address
	if view.search != nil || attribute == "" && a.Sort == "" {
		return column
	}
	a.Sort = attribute
	switch view.address.Sort {
	case attribute:
		column.Order, a.Sort = "ascending", "-"+attribute
	case "-" + attribute:
		column.Order = "descending"
	}
	column.Href = a.on(listPath)
	return column
}

func (v *listVisit) cellText(column caselist.CaseAttribute, cell caselist.CaseListCell) string {
	const mostValues = 3
	var texts []string
	for _, value := range cell.Values[max(0, len(cell.Values)-mostValues):] {
		if day := domain.Day(value.Value); column.Kind == caselist.Date && day.Valid() {
			value.Label = v.BriefDay(day)
		} else if n, err := strconv.ParseFloat(value.Value, 64); column.Kind == caselist.Number && err == nil {
			value.Label = v.number(n)
		}
		texts = append(texts, value.Label)
	}
	if more := len(cell.Values) - mostValues; more > 0 {
		texts = append(texts, v.T("caselist.more", "n", more))
	}
	return strings.Join(texts, ", ")
}

func (v *listVisit) actions(a listAddress) (acts []ui.Act) {
	chosen := slices.ContainsFunc(batch.Actions, func(action batch.Action) bool { return action.Name == a.action })
	for _, action := range batch.Actions {
		if v.May(action.Permission) && (!chosen || action.Name == a.action) {
			acts = append(acts, ui.Press("aksi", action.Name, v.T("batch.action."+action.Name)))
		}
	}
	return acts
}

// export takes the ticked cases, or else all matches.
func (v *listVisit) export() error {
	f := v.Form()
	q, err := caselist.Parse(f.Value("saring"))
	if err != nil {
		return err
	}
	var only []domain.CaseID
	if f.Value("semua") == "" {
		only = ui.Chosen[domain.CaseID](f, "kasus")
	}
	contents := caselist.PeopleOnly
	if f.Value("jawaban") != "" {
		contents = caselist.WithServicesAndAnswers
	}
	return v.SendMade(v.Lists.Export(v.Ctx, v.By, q, only, contents, v.Lang))
}
