package frontdesk

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/request"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/internal/parts"
	"serasi/node/web/ui"
)

func findRoutes(r router) {
	r.Page("GET /kasus", (*visit).findPage, "getWorklist listCases", casework.Find)
	r.Page("POST /kasus", (*visit).find, "searchCases", casework.Find)
	r.Page("GET /kasus/tugaskan", web.Unfilled((*visit).showGiveCases), "getWorklist listCases", casework.Assign)
	r.Page("POST /kasus/tugaskan", (*visit).giveCases, "assignCase", casework.Assign)
}

// find keeps what is looked for with the session: a name must not stand in an
// address.
func (v *visit) find() error {
	f := v.Form()
	if err := v.SessionPut("find", f.Trim("text")); err != nil {
		return err
	}
	if f.Trim("text") == "" {
		return v.Redirect("/kasus")
	}
	return v.Redirect("/kasus?cari=1")
}

// caseList is a page of cases: the open ones by urgency, or any that a search or a filter finds.
type caseList struct {
	waits.Worklist
	filter  *ui.Form
	chips   []ui.NavItem
	caption string
	empty   string // what stands there if it has no case
	who     map[casework.UserID]string
	staff   []casework.Colleague

	requests request.PublicRequests // with the number that was searched for
}

func (v *visit) findPage() error {
	list, err := v.caseList()
	return v.Present(err, ui.PageProps{Title: v.T("find.title"), OwnHead: true}, findBody(v, list))
}

// caseList reads the list that the address asks for.
func (v *visit) caseList() (caseList, error) {
	list, read := caseList{filter: v.FilterForm("tahap", "keadaan", "milik", "petugas")}, v.readOpenCases
	if slices.ContainsFunc([]string{"cari", "semua", "tahap", "keadaan", "milik", "petugas"}, v.Request.URL.Query().Has) {
		read = v.readFoundCases
	}
	if err := read(&list); err != nil {
		return list, err
	}
	list.who, list.staff = v.ColleaguesByID()
	return list, nil
}

func (v *visit) readOpenCases(list *caseList) (err error) {
	q := waits.WorklistQuery{Filter: cmp.Or(v.Query("saring"), "all"), Cursor: v.Query("dari")}
	list.Worklist, err = v.waits.Worklist(v.Ctx, v.By, q)
	if errors.Is(err, casework.Invalid) && q.Cursor != "" { // older addresses have a cursor of the list of all cases
		return v.readFoundCases(list)
	}
	for _, f := range list.Filters {
		if f.Count > 0 || f.Name == q.Filter {
			list.chips = append(list.chips, ui.NavItem{
				Href:    v.Request.URL.Path + "?saring=" + f.Name,
				Label:   v.T("find.chip." + f.Name),
				Count:   f.Count,
				Current: f.Name == q.Filter,
			})
		}
	}
	list.caption, list.empty = v.N("find.caption", list.Total), v.T("find.none")
	return err
}

func (v *visit) readFoundCases(list *caseList) error {
	q, err := v.findQuery(list.filter)
	if err != nil {
		return err
	}
	page, err := v.cases.List(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	list.Next, list.Partial, list.chips = page.Next, page.Partial, v.findChips(q)
	if list.caption, list.empty = v.T("find.caption.newest"), v.T("find.empty"); q.Text != "" {
		list.caption = v.T("find.caption.best")
	}
	if list.requests, err = v.requestsWithNumber(q.Text); err != nil {
		return err
	}
	list.Items, err = v.waits.Lines(v.Ctx, v.By, page.Items)
	return err
}

func (v *visit) findQuery(f *ui.Form) (casework.Query, error) {
	q := casework.Query{Limit: web.PerPage, Cursor: v.Query("dari")}
	if v.Query("cari") != "" {
		text, err := v.SessionPop("find")
		if err == nil {
			err = v.SessionPut("find", text) // it is asked for again when the reader comes back
		}
		if err != nil {
			return q, err
		}
		q.Text, q.Cursor = text, ""
		f.Set("text", text)
	}
	stage, err := strconv.ParseUint(f.Value("tahap"), 10, 8)
	if err == nil && casework.Stage(stage).Valid() {
		q.Stage = casework.Stage(stage)
	}
	if s := f.Value("keadaan"); s != "" {
		if err := q.State.UnmarshalText([]byte(s)); err != nil {
			return q, err
		}
	}
	if f.Value("milik") != "" {
		f.Values.Set("petugas", string(v.By.User))
	}
	q.Lead = casework.UserID(f.Value("petugas"))
	return q, nil
}

// findChips are the filters in use. Pressing one takes it away.
func (v *visit) findChips(q casework.Query) []ui.NavItem {
	chips := []ui.NavItem{{Href: v.Request.URL.Path, Label: v.T("find.chip.all")}}
	add := func(field, label string) {
		chips = append(chips, ui.NavItem{Href: v.UrlWithout(field), Label: label + " ×", Current: true})
	}
	if q.Text != "" {
		add("cari", v.T("find.text.chip"))
	}
	if q.Stage != 0 {
		add("tahap", parts.StageName(v.Visit, q.Stage))
	}
	if q.State != 0 {
		add("keadaan", v.T("state."+q.State.String()))
	}
	if v.Query("milik") != "" {
		add("milik", v.T("find.mine"))
	} else if q.Lead != "" {
		add("petugas", v.NameOf(q.Lead))
	}
	if len(chips) == 1 {
		add("semua", v.T("find.archive"))
	}
	return chips
}

func (v *visit) stageOptions() []ui.Option {
	out := []ui.Option{{Label: v.T("find.all")}}
	for s := casework.Access; s <= casework.Termination; s++ {
		out = append(out, ui.Option{Value: strconv.Itoa(int(s)), Label: v.T("stage." + strconv.Itoa(int(s)))})
	}
	return out
}

func (v *visit) stateOptions() []ui.Option {
	out := []ui.Option{{Label: v.T("find.all")}}
	for s := casework.Open; s <= casework.Arriving; s++ {
		out = append(out, ui.Option{Value: s.String(), Label: v.T("state." + s.String())})
	}
	return out
}

// requestsWithNumber lets the search for cases find a request that is none yet.
func (v *visit) requestsWithNumber(text string) (request.PublicRequests, error) {
	number, whole := request.WholeNumber(text)
	if !whole || v.requests == nil || !v.May(access.AnswerRequests) {
		return request.PublicRequests{}, nil
	}
	return v.requests.List(v.Ctx, v.By, request.Query{Number: number})
}
