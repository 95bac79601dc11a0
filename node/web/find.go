package web

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"serasi/node/casework"
	"serasi/node/request"
	"serasi/node/waits"
	"serasi/node/web/ui"
)

func (s *Site) findRoutes() {
	s.page("GET /kasus", (*visit).findPage, "getWorklist listCases", casework.Find)
	s.page("POST /kasus", (*visit).find, "searchCases", casework.Find)
	s.page("GET /kasus/tugaskan", unfilled((*visit).showGiveCases), "getWorklist listCases", casework.Assign)
	s.page("POST /kasus/tugaskan", (*visit).giveCases, "assignCase", casework.Assign)
}

// find keeps what is looked for with the session: a name must not stand in an
// address.
func (v *visit) find() error {
	f := v.plain()
	if err := v.sessionPut("find", f.Trim("text")); err != nil {
		return err
	}
	if f.Trim("text") == "" {
		return v.to("/kasus")
	}
	return v.to("/kasus?cari=1")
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

func canLead(c casework.Colleague) bool {
	return slices.Contains(c.Roles, casework.Worker) || slices.Contains(c.Roles, casework.Supervisor)
}

func (v *visit) findPage() error {
	list, err := v.caseList()
	return v.present(err, ui.PageProps{Title: v.t("find.title"), OwnHead: true}, findBody(v, list))
}

// caseList reads the list that the address asks for.
func (v *visit) caseList() (caseList, error) {
	list, read := caseList{filter: v.filterForm("tahap", "keadaan", "milik", "petugas")}, v.readOpenCases
	if slices.ContainsFunc([]string{"cari", "semua", "tahap", "keadaan", "milik", "petugas"}, v.r.URL.Query().Has) {
		read = v.readFoundCases
	}
	if err := read(&list); err != nil {
		return list, err
	}
	list.who, list.staff = v.people()
	return list, nil
}

func (v *visit) readOpenCases(list *caseList) (err error) {
	q := waits.WorklistQuery{Filter: cmp.Or(v.query("saring"), "all"), Cursor: v.query("dari")}
	list.Worklist, err = v.cfg.Waits.Worklist(v.ctx, v.by, q)
	if errors.Is(err, casework.Invalid) && q.Cursor != "" { // older addresses have a cursor of the list of all cases
		return v.readFoundCases(list)
	}
	for _, f := range list.Filters {
		if f.Count > 0 || f.Name == q.Filter {
			list.chips = append(list.chips, ui.NavItem{
				Href:    v.r.URL.Path + "?saring=" + f.Name,
				Label:   v.t("find.chip." + f.Name),
				Count:   f.Count,
				Current: f.Name == q.Filter,
			})
		}
	}
	list.caption, list.empty = v.n("find.caption", list.Total), v.t("find.none")
	return err
}

func (v *visit) readFoundCases(list *caseList) error {
	q, err := v.findQuery(list.filter)
	if err != nil {
		return err
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, q)
	if err != nil {
		return err
	}
	list.Next, list.Partial, list.chips = page.Next, page.Partial, v.findChips(q)
	if list.caption, list.empty = v.t("find.caption.newest"), v.t("find.empty"); q.Text != "" {
		list.caption = v.t("find.caption.best")
	}
	if list.requests, err = v.requestsWithNumber(q.Text); err != nil {
		return err
	}
	list.Items, err = v.cfg.Waits.Lines(v.ctx, v.by, page.Items)
	return err
}

func (v *visit) findQuery(f *ui.Form) (casework.Query, error) {
	q := casework.Query{Limit: perPage, Cursor: v.query("dari")}
	if v.query("cari") != "" {
		text, err := v.sessionPop("find")
		if err == nil {
			err = v.sessionPut("find", text) // it is asked for again when the reader comes back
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
		f.Values.Set("petugas", string(v.by.User))
	}
	q.Lead = casework.UserID(f.Value("petugas"))
	return q, nil
}

// findChips are the filters in use. Pressing one takes it away.
func (v *visit) findChips(q casework.Query) []ui.NavItem {
	chips := []ui.NavItem{{Href: v.r.URL.Path, Label: v.t("find.chip.all")}}
	add := func(field, label string) {
		chips = append(chips, ui.NavItem{Href: v.urlWithout(field), Label: label + " ×", Current: true})
	}
	if q.Text != "" {
		add("cari", v.t("find.text.chip"))
	}
	if q.Stage != 0 {
		add("tahap", v.stageName(q.Stage))
	}
	if q.State != 0 {
		add("keadaan", v.t("state."+q.State.String()))
	}
	if v.query("milik") != "" {
		add("milik", v.t("find.mine"))
	} else if q.Lead != "" {
		add("petugas", v.nameOf(q.Lead))
	}
	if len(chips) == 1 {
		add("semua", v.t("find.archive"))
	}
	return chips
}

// cardName is the name of a person, or its letters for whoever may not open the case.
func cardName(c casework.Card) string {
	if nameless := (casework.Person{}); c.Letters == "" && c.Name == nameless.Initials() {
		return nameless.Name()
	}
	if c.Shut {
		return cmp.Or(c.Letters, c.Name)
	}
	return c.Name
}

// cardPath is "" for a case that the visitor may not open.
func cardPath(c casework.Card) string {
	if c.Shut {
		return ""
	}
	return "/kasus/" + string(c.ID)
}

func (v *visit) stageOptions() []ui.Option {
	out := []ui.Option{{Label: v.t("find.all")}}
	for s := casework.Access; s <= casework.Termination; s++ {
		out = append(out, ui.Option{Value: strconv.Itoa(int(s)), Label: v.t("stage." + strconv.Itoa(int(s)))})
	}
	return out
}

func (v *visit) stateOptions() []ui.Option {
	out := []ui.Option{{Label: v.t("find.all")}}
	for s := casework.Open; s <= casework.Arriving; s++ {
		out = append(out, ui.Option{Value: s.String(), Label: v.t("state." + s.String())})
	}
	return out
}

// stateKind is how the state of a case is shown.
func stateKind(s casework.State) string {
	switch s {
	case casework.Open:
		return ui.Good
	case casework.OnOffer, casework.Arriving:
		return ui.Wait
	}
	return ui.Plain
}
