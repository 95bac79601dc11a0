package frontdeskui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// A searchResult is what a search finds beside cases.
type searchResult struct {
	text     string
	villages []ui.NavItem
	requests publicrequest.PublicRequests

	// The cases of colleagues, which the visitor may not open.
	likely, others []domain.Card
	isCut          bool // more cases may match
}

// search leads to an address that holds the text encrypted, because a name must not stand in an address.
func (v *listVisit) search() error {
	text := v.Form().Trim("text")
	if text == "" {
		return v.Redirect(listPath)
	}
	sealed, err := v.sealSearch(text)
	if err != nil {
		return err
	}
	return v.Redirect(listPath + "?cari=" + sealed)
}

func (v *listVisit) readSearch(a listAddress) (listView, error) {
	text, err := v.openSearch(v.Query("cari"))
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
	page, err := v.Cases.List(v.Ctx, v.By, q)
	if err != nil {
		return view, err
	}
	view.Scope.Partial = page.Partial
	own := page.Items
	view.search.isCut = len(own) >= web.PerPage
	if v.May(domain.ReadCase) {
		own = view.search.setColleaguesAside(page.Items)
	}
	lines, err := v.Tasks.Lines(v.Ctx, v.By, own)
	for _, line := range lines {
		view.Items = append(view.Items, caselist.CaseListRow{Line: line})
	}
	return view, err
}

// searchDepth is how many matches are looked through for cases that the visitor may open.
const searchDepth = 100

// mostLikely is how many cases can be the person who is meant. Of more namesakes none is likely.
const mostLikely = 3

// setColleaguesAside returns the cases that the visitor may open. Of the rest it keeps only those among the best page.
func (r *searchResult) setColleaguesAside(best []domain.Card) (own []domain.Card) {
	var shut []domain.Card
	for rank, c := range best {
		switch {
		case !c.Shut:
			own = append(own, c)
		case rank < web.PerPage:
			shut = append(shut, c)
		}
	}
	for _, c := range shut {
		if r.seemsToMean(c) {
			r.likely = append(r.likely, c)
		} else {
			r.others = append(r.others, c)
		}
	}
	if len(r.likely) > mostLikely {
		r.likely, r.others = nil, shut
	}
	return own[:min(len(own), web.PerPage)]
}

// seemsToMean goes only by what the card shows anyway, so its answer reveals nothing more of a name.
func (r *searchResult) seemsToMean(c domain.Card) bool {
	if strings.ContainsAny(r.text, "0123456789") {
		return true
	}
	typed, shown := strings.Fields(strings.ToLower(r.text)), strings.Fields(strings.ToLower(c.Letters))
	return slices.EqualFunc(typed, shown, func(word, ends string) bool {
		first, last, _ := strings.Cut(ends, "…")
		return strings.HasPrefix(word, first) && strings.HasSuffix(word, last)
	})
}

func (r *searchResult) hasColleagues() bool { return len(r.likely)+len(r.others) > 0 }

// whomToAsk names the leads of the best matches.
func (v *listVisit) whomToAsk(cards []domain.Card, names map[domain.UserID]string) string {
	const mostNames = 3
	var leads []string
	for _, c := range cards {
		if name := cmp.Or(names[c.Lead], v.Code("role", string(domain.Supervisor))); !slices.Contains(leads, name) {
			leads = append(leads, name)
		}
	}
	if len(leads) > mostNames {
		leads = append(leads[:mostNames], "…")
	}
	return v.T("find.colleagues.ask", "names", strings.Join(leads, ", "))
}

// searchQuery applies the three filters that the index of names knows.
func (v *listVisit) searchQuery(a listAddress, text string) (domain.Query, error) {
	values := a.Values()
	q := domain.Query{Text: text, Limit: web.PerPage, Lead: domain.UserID(values.Get(caselist.Worker))}
	if v.May(domain.ReadCase) && !v.May(domain.Assign) { // better matches of colleagues must not hide a worker's own
		q.Limit = searchDepth
	}
	if q.Lead == caselist.Me {
		q.Lead = v.By.User
	}
	if stage, err := strconv.ParseUint(values.Get(caselist.Stage), 10, 8); err == nil && domain.Stage(stage).Valid() {
		q.Stage = domain.Stage(stage)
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
	villages, err := v.Lists.Villages(v.Ctx, v.By, text)
	if err != nil {
		return nil, err
	}
	for _, village := range villages {
		label := v.T("caselist.village", "name", village.Label)
		found.villages = append(found.villages, ui.NavItem{Href: a.on(listPath, caselist.Village, village.Value), Label: label})
	}
	if number, whole := publicrequest.WholeNumber(text); whole && v.Requests != nil && v.May(access.AnswerRequests) {
		found.requests, err = v.Requests.List(v.Ctx, v.By, publicrequest.Query{Number: number})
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
