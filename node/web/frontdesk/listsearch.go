package frontdesk

import (
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/internal/caselist"
	"serasi/node/request"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// A searchResult is what a search finds beside cases.
type searchResult struct {
	text     string
	villages []ui.NavItem
	requests request.PublicRequests
}

// search keeps the text with the session: a name must not stand in an address.
func (v *listVisit) search() error {
	text := v.Form().Trim("text")
	if err := v.SessionPut("find", text); err != nil {
		return err
	}
	if text == "" {
		return v.Redirect(listPath)
	}
	return v.Redirect(listPath + "?cari=1")
}

func (v *listVisit) readSearch(a listAddress) (listView, error) {
	text, err := web.SessionGet(v.Visit, "find")
	if err != nil {
		return listView{}, err
	}
	if text == "" {
		return v.readList(a.showing(a.Query))
	}
	view := listView{address: a, caption: v.T("find.caption.best"), empty: v.T("find.empty")}
	if view.search, err = v.findOthers(a, text); err != nil {
		return view, err
	}
	q, err := v.searchQuery(a, text)
	if err != nil {
		return view, err
	}
	page, err := v.cases.List(v.Ctx, v.By, q)
	if err != nil {
		return view, err
	}
	view.Scope.Partial = page.Partial
	lines, err := v.waits.Lines(v.Ctx, v.By, page.Items)
	for _, line := range lines {
		view.Items = append(view.Items, caselist.CaseListRow{Line: line})
	}
	return view, err
}

// searchQuery applies the three filters that the index of names knows.
func (v *listVisit) searchQuery(a listAddress, text string) (casework.Query, error) {
	values := a.Values()
	q := casework.Query{Text: text, Limit: web.PerPage, Lead: casework.UserID(values.Get(caselist.Worker))}
	if q.Lead == caselist.Me {
		q.Lead = v.By.User
	}
	if stage, err := strconv.ParseUint(values.Get(caselist.Stage), 10, 8); err == nil && casework.Stage(stage).Valid() {
		q.Stage = casework.Stage(stage)
	}
	if !values.Has(caselist.Status) {
		return q, nil
	}
	err := q.State.UnmarshalText([]byte(values.Get(caselist.Status)))
	return q, err
}

// findOthers looks for villages, and for a request from the public that is no case yet.
func (v *listVisit) findOthers(a listAddress, text string) (*searchResult, error) {
	found := &searchResult{text: text}
	villages, err := v.lists.Villages(v.Ctx, v.By, text)
	if err != nil {
		return nil, err
	}
	for _, village := range villages {
		label := v.T("caselist.village", "name", village.Label)
		found.villages = append(found.villages, ui.NavItem{Href: a.on(listPath, caselist.Village, village.Value), Label: label})
	}
	if number, whole := request.WholeNumber(text); whole && v.requests != nil && v.May(access.AnswerRequests) {
		found.requests, err = v.requests.List(v.Ctx, v.By, request.Query{Number: number})
	}
	return found, err
}

func (v *listVisit) searchForm(found *searchResult) *ui.Form {
	f := v.Form()
	if found != nil {
		f.Set("text", found.text)
	}
	return f
}
