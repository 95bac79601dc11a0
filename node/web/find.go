package web

import (
	"strconv"

	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) findRoutes() {
	s.page("GET /kasus", (*visit).findPage)
	s.page("POST /kasus", (*visit).find)
	s.menu(20, "/kasus", "find.title", s.forAnyOf(casework.Find))
}

// find keeps what is looked for with the session: a name must not stand in an
// address.
func (v *visit) find() error {
	f := v.plain()
	if err := v.cfg.Sessions.Put(v.ctx, v.cookie, "find", f.Trim("text")); err != nil {
		return err
	}
	if f.Trim("text") == "" {
		return v.to("/kasus")
	}
	return v.to("/kasus?cari=1")
}

func (v *visit) findPage() error {
	f := v.filterForm("tahap", "keadaan", "milik")
	q := casework.Query{Limit: perPage, Cursor: v.query("dari")}
	if v.query("cari") != "" {
		text, err := v.cfg.Sessions.Pop(v.ctx, v.cookie, "find")
		if err == nil {
			err = v.cfg.Sessions.Put(v.ctx, v.cookie, "find", text) // it is asked for again when the reader comes back
		}
		if err != nil {
			return err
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
			return err
		}
	}
	if f.Value("milik") != "" {
		q.Lead = v.by.User
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, q)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("find.title")}, findBody(v, f, q, page))
}

func (v *visit) findChips(q casework.Query) (chips []ui.Chip) {
	if q.Text != "" {
		chips = append(chips, ui.Chip{Label: v.t("find.text.chip"), Without: v.urlWithout("cari")})
	}
	if q.Stage != 0 {
		chips = append(chips, ui.Chip{Label: v.t("stage." + strconv.Itoa(int(q.Stage))), Without: v.urlWithout("tahap")})
	}
	if q.State != 0 {
		chips = append(chips, ui.Chip{Label: v.t("state." + q.State.String()), Without: v.urlWithout("keadaan")})
	}
	if q.Lead != "" {
		chips = append(chips, ui.Chip{Label: v.t("find.mine"), Without: v.urlWithout("milik")})
	}
	return chips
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
