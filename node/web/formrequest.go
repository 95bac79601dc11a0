package web

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) sectionRequestRoutes() {
	s.page("POST /kasus/{id}/formulir/{sheet}/minta-rekan", (*visit).askForSection, "askForSection withdrawSectionRequest", casework.WriteCase)
	at := assistedPath + "/{id}/bagian/{row}"
	s.page("GET "+at, (*visit).askedSectionPage, "getAskedSection", access.Assist)
	s.page("POST "+at, (*visit).saveAskedSection, "saveAskedSection signAskedSection", access.Assist)
	s.page("POST "+at+"/kembalikan", (*visit).declineAskedSection, "declineAskedSection", access.Assist)
}

// askable are the colleagues of other professions, psychologists first.
func (v *visit) askable() (options []ui.Option) {
	list := slices.DeleteFunc(v.colleagues(), func(c casework.Colleague) bool { return access.ProfessionOf(c.Roles) == "" || c.ID == v.by.User })
	rank := func(c casework.Colleague) int { return slices.Index(access.Roles, access.ProfessionOf(c.Roles)) }
	slices.SortStableFunc(list, func(a, b casework.Colleague) int { return rank(a) - rank(b) })
	for _, c := range list {
		options = append(options, ui.Option{Value: string(c.ID), Label: c.Name + ", " + v.code("staff.profession", string(access.ProfessionOf(c.Roles)))})
	}
	return options
}

// askableSections are those that the reader sees and nobody is asked for. The psychological one is first.
func (v *visit) askableSections(s foldedSheet) (options []ui.Option) {
	for i, section := range s.Form.Sections {
		if r, asked := s.lastRequest(section.Key); s.Sections[i].Hidden || asked && r.IsOpen() {
			continue
		}
		options = append(options, ui.Option{Value: section.Key, Label: section.Title.In(v.display.Lang)})
		if last := len(options) - 1; section.Domain == forms.Psychological {
			options = append([]ui.Option{options[last]}, options[:last]...)
		}
	}
	return options
}

func (s foldedSheet) lastRequest(section string) (forms.Request, bool) {
	return casework.First(newestFirst(s.Requests), func(r forms.Request) bool { return r.Section == section })
}

// shownRequests are those that still wait, and those that were given back and not asked anew.
func (s foldedSheet) shownRequests() []forms.Request {
	return where(s.Requests, func(r forms.Request) bool {
		last, _ := s.lastRequest(r.Section)
		return s.Open && (r.IsOpen() || r.Outcome == forms.RequestDeclined && last.ID == r.ID)
	})
}

// colleagueNote says of a section who was asked for it, or who has signed it as it stands.
func (v *visit) colleagueNote(s foldedSheet, section forms.SectionView) string {
	if r, asked := s.lastRequest(section.Key); asked && r.IsOpen() && s.Open {
		return v.t("ask.note", "name", cmp.Or(s.file.who[r.To], v.t("care.somebody")))
	}
	for _, g := range s.Sheet.Signatures {
		if g.Section == section.Key && section.Answer != nil && g.Version == section.Answer.Version {
			return v.t("ask.signed", "name", cmp.Or(g.Signer, spokenBalai(g.Balai)))
		}
	}
	return ""
}

func (v *visit) requestLine(s foldedSheet, r forms.Request) (string, ui.LineProps) {
	name := cmp.Or(s.file.who[r.To], v.t("care.somebody"))
	if !r.IsOpen() {
		return r.Title.In(v.display.Lang), ui.LineProps{What: v.t("ask.declined", "name", name, "why", r.Why)}
	}
	p := ui.LineProps{What: v.t("ask.open", "name", name, "day", v.day(r.Due))}
	if s.file.Can(casework.WriteCase) {
		p.Act = ui.PostTo(v.askPath(s), v.t("ask.withdraw"), "tarik", string(r.ID))
	}
	return r.Title.In(v.display.Lang), p
}

func (v *visit) askPath(s foldedSheet) string {
	return v.casePath("formulir", string(s.Sheet.ID), "minta-rekan")
}

// askForm is what was sent, if it is that form.
func (v *visit) askForm(s foldedSheet) *ui.Form {
	if s.request != nil {
		return s.request
	}
	return formTo(v.askPath(s))
}

func (v *visit) askForSection() error {
	f, back := v.plain(), v.casePath("formulir", string(v.sheetID()))
	if id := f.Value("tarik"); id != "" {
		err := v.cfg.Forms.WithdrawRequest(v.ctx, v.by, v.caseID(), forms.RequestID(id))
		return v.pressed(err, back, v.t("ask.withdrawn"))
	}
	if err := v.beginByAddress(); err != nil {
		return err
	}
	in := ui.Read[caseload.NewSectionRequest](f, "section", "to")
	in.Question, in.Due = longText(f, "question"), casework.Day(f.Date("due"))
	r, err := v.cfg.Forms.AskForSection(v.ctx, v.by, v.caseID(), v.sheetID(), in)
	if err == nil {
		return v.done(nil, v.casePath("formulir", string(r.Sheet)), v.t("ask.sent", "name", v.nameOf(r.To)))
	}
	return v.showFaults(f, err, func(f *ui.Form) error {
		view, err := v.cfg.Forms.Sheet(v.ctx, v.by, v.caseID(), v.sheetID())
		if err != nil {
			return err
		}
		return v.showSheet(http.StatusUnprocessableEntity, foldedSheet{SheetView: view, current: noSection, request: f})
	})
}

// signatureWords says who stands for a sheet or a section. A name that somebody else typed never reads
// like a signature.
func (v *visit) signatureWords(s foldedSheet, g forms.Signature) string {
	as, when := v.code("staff.profession", cmp.Or(string(g.Role), g.Profession)), words.Time(v.ctx, g.At)
	if g.TypedBy != "" {
		return v.t("ask.typed", "name", g.Name, "profession", as, "who", g.TypedBy, "when", when)
	}
	said := words.Dotted(cmp.Or(g.Signer, g.Name, s.file.who[g.By], spokenBalai(g.Balai)), as, when)
	i := slices.IndexFunc(s.Sections, func(section forms.SectionView) bool { return section.Key == g.Section })
	if i < 0 || s.Sections[i].Hidden {
		return said
	}
	title := s.Form.Sections[i].Title.In(v.display.Lang)
	if a := s.Sections[i].Answer; a != nil && a.Version != g.Version {
		return words.Dotted(said, v.t("ask.part.changed", "section", title))
	}
	return words.Dotted(said, v.t("ask.part", "section", title))
}

func (v *visit) requestID() forms.RequestID { return forms.RequestID(v.part("row")) }

func (v *visit) askedForm(a caseload.AskedSection) *ui.Form {
	return v.form(caseload.SectionDraft(string(a.Request.Sheet), a.Request.Section), v.caseID())
}

func (v *visit) askedSectionPage() error {
	a, err := v.cfg.Forms.AskedSection(v.ctx, v.by, v.caseID(), v.requestID())
	if err != nil {
		return err
	}
	return v.showAsked(http.StatusOK, a, v.filledAskedForm(a), nil, nil)
}

// filledAskedForm holds her draft, or else what is answered.
func (v *visit) filledAskedForm(a caseload.AskedSection) *ui.Form {
	f := v.askedForm(a)
	if v.r.Method == http.MethodPost { // another form of the page was sent
		f.Values = ui.NewForm(nil).Values
	}
	f.Action = v.ownPath("bagian", v.part("row"))
	fillAnswer(f, a.Form.Sections[0], a.Section.Answer)
	return f
}

func (v *visit) showAsked(status int, a caseload.AskedSection, answers, refusal *ui.Form, conflicts []difference) error {
	p := ui.PageProps{Title: v.t("ask.title"), Form: cmp.Or(refusal, answers)}
	if refusal == nil {
		refusal = formTo(answers.Action + "/kembalikan")
	}
	b, err := v.readBrief()
	if err != nil {
		return err
	}
	p.Title, p.Head, p.Frame = words.Dotted(p.Title, b.Number), p.Title, briefFrame(v, b)
	return v.write(status, p, askedSectionBody(v, a, b, answers, refusal, conflicts))
}

// saveAskedSection saves first, so that a signature that is refused loses nothing.
func (v *visit) saveAskedSection() error {
	a, err := v.cfg.Forms.AskedSection(v.ctx, v.by, v.caseID(), v.requestID())
	if err != nil {
		return err
	}
	f, section := v.askedForm(a), a.Form.Sections[0]
	if reshaped, err := v.reshape(f); reshaped {
		return err
	}
	saved, err := v.cfg.Forms.SaveAsked(v.ctx, v.by, v.caseID(), v.requestID(), v.version(), answersOf(f, "", section))
	if both, stale := casework.BothVersions(err); stale {
		current, _ := both.Current.(forms.Answer)
		yours, _ := both.Yours.(forms.Answer)
		rebase(f, current.Version, v.say(err))
		return v.showAsked(http.StatusConflict, a, f, nil, v.differing(a.Form, section, current.Values, yours.Values))
	}
	signs := f.Value("tanda") != ""
	if err == nil && signs {
		f.Values.Set("_versi", strconv.FormatUint(saved.Version, 10))
		_, err = v.cfg.Forms.SignAsked(v.ctx, v.by, v.caseID(), v.requestID(), saved.Version)
	}
	switch {
	case v.markFaults(f, err):
		return v.showAsked(http.StatusUnprocessableEntity, a, f, nil, nil)
	case err != nil:
		return err
	case signs:
		return v.done(f, "/", v.t("ask.done"))
	}
	return v.done(f, f.Action, v.t("ask.saved"))
}

func (v *visit) declineAskedSection() error {
	a, err := v.cfg.Forms.AskedSection(v.ctx, v.by, v.caseID(), v.requestID())
	if err != nil {
		return err
	}
	f := v.plain()
	err = v.cfg.Forms.DeclineAsked(v.ctx, v.by, v.caseID(), v.requestID(), f.Trim("why"))
	if err == nil {
		return v.done(v.askedForm(a), "/", v.t("ask.back.done"))
	}
	return v.showFaults(f, err, func(f *ui.Form) error {
		return v.showAsked(http.StatusUnprocessableEntity, a, v.filledAskedForm(a), f, nil)
	})
}

// assessmentPage leads to the newest assessment, and with ?minta to where a colleague is asked on it.
func (v *visit) assessmentPage() error {
	if v.query("minta") != "" {
		view, err := v.sheetView(forms.Assessment)
		if err != nil {
			return err
		}
		if isBegun(view) {
			return v.to(v.casePath("formulir", string(view.Sheet.ID)) + "?minta=1#rekan")
		}
	}
	return v.formOf(forms.Assessment)
}

// colleagueTodo is the step of hearing another profession: to ask, or to wait for whoever was asked.
func (v *visit) colleagueTodo(f caseFile, todo *caseTodo) {
	todo.href = v.casePath("asesmen") + "?minta=1"
	if e, asked := casework.First(f.waits.Items, func(e waits.Errand) bool { return e.Kind == waits.ToFillSection }); asked && len(e.Users) > 0 {
		todo.what, todo.href, todo.button = v.t("ask.waiting", "name", f.who[e.Users[0]]), v.casePath("asesmen"), v.t("today.act.section")
	}
}
