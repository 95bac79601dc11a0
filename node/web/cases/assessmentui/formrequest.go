package assessmentui

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func sectionRequestRoutes(r router) {
	r.Page("POST /kasus/{id}/formulir/{sheet}/minta-rekan", (*pageRequest).askForSection,
		"askForSection withdrawSectionRequest", domain.WriteCase)
	at := paths.Assisted + "/{id}/bagian/{row}"
	r.Page("GET "+at, (*pageRequest).askedSectionPage, "getAskedSection", access.Assist)
	r.Page("POST "+at, (*pageRequest).saveAskedSection, "saveAskedSection signAskedSection", access.Assist)
	r.Page("POST "+at+"/kembalikan", (*pageRequest).declineAskedSection, "declineAskedSection", access.Assist)
}

// askable are the colleagues of other professions, psychologists first.
func (v *pageRequest) askable() (options []ui.Option) {
	list := slices.DeleteFunc(v.Colleagues(), func(c domain.Colleague) bool { return access.ProfessionOf(c.Roles) == "" || c.ID == v.By.User })
	rank := func(c domain.Colleague) int { return slices.Index(staffing.Roles, access.ProfessionOf(c.Roles)) }
	slices.SortStableFunc(list, func(a, b domain.Colleague) int { return rank(a) - rank(b) })
	for _, c := range list {
		options = append(options, ui.Option{Value: string(c.ID), Label: c.Name + ", " + v.Code("staff.profession", string(access.ProfessionOf(c.Roles)))})
	}
	return options
}

// askableSections are those that the reader sees and nobody is asked for. The psychological one is first.
func (v *pageRequest) askableSections(s formparts.FoldedSheet) (options []ui.Option) {
	for i, section := range s.Form.Sections {
		if r, asked := s.LastRequest(section.Key); s.Sections[i].Hidden || asked && r.IsOpen() {
			continue
		}
		options = append(options, ui.Option{Value: section.Key, Label: section.Title.In(v.Lang)})
		if last := len(options) - 1; section.Domain == forms.Psychological {
			options = append([]ui.Option{options[last]}, options[:last]...)
		}
	}
	return options
}

// colleagueNote says of a section who was asked for it, or who has signed it as it stands.
func (v *pageRequest) colleagueNote(s formparts.FoldedSheet, section forms.SectionView) string {
	if r, asked := s.LastRequest(section.Key); asked && r.IsOpen() && s.Open {
		return v.T("ask.note", "name", cmp.Or(s.File.Names[r.To], v.T("care.somebody")))
	}
	for _, g := range s.Sheet.Signatures {
		if g.Section == section.Key && section.Answer != nil && g.Version == section.Answer.Version {
			return v.T("ask.signed", "name", cmp.Or(g.Signer, v.SpokenBalai(g.Balai)))
		}
	}
	return ""
}

func (v *pageRequest) requestLine(s formparts.FoldedSheet, r forms.Request) (string, ui.LineProps) {
	name := cmp.Or(s.File.Names[r.To], v.T("care.somebody"))
	if !r.IsOpen() {
		return r.Title.In(v.Lang), ui.LineProps{What: v.T("ask.declined", "name", name, "why", r.Why)}
	}
	p := ui.LineProps{What: v.T("ask.open", "name", name, "day", v.Day(r.Due))}
	if s.File.Can(domain.WriteCase) {
		p.Act = ui.PostTo(v.askPath(s), v.T("ask.withdraw"), "tarik", string(r.ID))
	}
	return r.Title.In(v.Lang), p
}

func (v *pageRequest) askPath(s formparts.FoldedSheet) string {
	return v.CasePath("formulir", string(s.Sheet.ID), "minta-rekan")
}

// askForm is what was sent, if it is that form.
func (v *pageRequest) askForm(s formparts.FoldedSheet) *ui.Form {
	if s.Request != nil {
		return s.Request
	}
	return web.FormTo(v.askPath(s))
}

func (v *pageRequest) askForSection() error {
	f, back := v.Form(), v.CasePath("formulir", string(v.sheetID()))
	if id := f.Value("tarik"); id != "" {
		err := v.Forms.WithdrawRequest(v.Ctx, v.By, v.CaseID(), forms.RequestID(id))
		return v.Pressed(err, back, v.T("ask.withdrawn"))
	}
	if err := v.beginByAddress(); err != nil {
		return err
	}
	in := ui.Read[caseforms.NewSectionRequest](f, "section", "to")
	in.Question, in.Due = parts.LongText(f, "question"), domain.Day(f.Date("due"))
	r, err := v.Forms.AskForSection(v.Ctx, v.By, v.CaseID(), v.sheetID(), in)
	if err == nil {
		return v.Done(v.CasePath("formulir", string(r.Sheet)), v.T("ask.sent", "name", v.NameOf(r.To)))
	}
	return v.ShowFaults(f, err, func(f *ui.Form) error {
		view, err := v.Forms.Sheet(v.Ctx, v.By, v.CaseID(), v.sheetID())
		if err != nil {
			return err
		}
		return v.showSheet(http.StatusUnprocessableEntity, formparts.FoldedSheet{InstanceView: view, Current: formparts.NoSection, Request: f})
	})
}

// signatureWords says who stands for a sheet or a section. A name that somebody else typed never reads
// like a signature.
func (v *pageRequest) signatureWords(s formparts.FoldedSheet, g forms.Signature) string {
	as, when := v.Code("staff.profession", cmp.Or(string(g.Role), g.Profession)), i18n.Time(v.Ctx, g.At)
	if g.TypedBy != "" {
		return v.T("ask.typed", "name", g.Name, "profession", as, "who", v.WithBalaiNames(g.TypedBy), "when", when)
	}
	said := i18n.Dotted(cmp.Or(g.Signer, g.Name, v.AuthorName(g.By, g.At), v.SpokenBalai(g.Balai)), as, when)
	i := slices.IndexFunc(s.Sections, func(section forms.SectionView) bool { return section.Key == g.Section })
	if i < 0 || s.Sections[i].Hidden {
		return said
	}
	title := s.Form.Sections[i].Title.In(v.Lang)
	if a := s.Sections[i].Answer; a != nil && a.Version != g.Version {
		return i18n.Dotted(said, v.T("ask.part.changed", "section", title))
	}
	return i18n.Dotted(said, v.T("ask.part", "section", title))
}

func (v *pageRequest) requestID() forms.RequestID { return forms.RequestID(v.Part("row")) }

func (v *pageRequest) askedForm(a caseforms.AskedSection) *ui.Form {
	return v.DraftForm(caseload.SectionDraft(string(a.Request.Sheet), a.Request.Section), v.CaseID())
}

func (v *pageRequest) askedSectionPage() error {
	a, err := v.Forms.AskedSection(v.Ctx, v.By, v.CaseID(), v.requestID())
	if err != nil {
		return err
	}
	return v.showAsked(http.StatusOK, a, v.filledAskedForm(a), nil, nil)
}

// filledAskedForm holds her draft, or else what is answered.
func (v *pageRequest) filledAskedForm(a caseforms.AskedSection) *ui.Form {
	f := v.askedForm(a)
	if v.Request.Method == http.MethodPost { // another form of the page was sent
		f.Values = ui.NewForm(nil).Values
	}
	f.Action = careparts.OwnPath(v.PageRequest, "bagian", v.Part("row"))
	formparts.FillAnswer(f, a.Form.Sections[0], a.Section.Answer)
	if a.Section.Answer == nil {
		formparts.FillKnown(f, "", a.Form.Sections[0], a.Known)
	}
	return f
}

func (v *pageRequest) showAsked(status int, a caseforms.AskedSection, answers, refusal *ui.Form, conflicts []web.Difference) error {
	p := ui.PageProps{Title: v.T("ask.title"), Form: cmp.Or(refusal, answers)}
	if refusal == nil {
		refusal = web.FormTo(answers.Action + "/kembalikan")
	}
	b, err := careparts.ReadBrief(v.PageRequest, v.Cases)
	if err != nil {
		return err
	}
	p.Title, p.Head = i18n.Dotted(p.Title, b.Number), p.Title
	p = careparts.InBrief(v.PageRequest, p, b)
	return v.ShowStatus(status, p, askedSectionBody(v, a, b, answers, refusal, conflicts))
}

// saveAskedSection saves first, so that a signature that is refused loses nothing.
func (v *pageRequest) saveAskedSection() error {
	a, err := v.Forms.AskedSection(v.Ctx, v.By, v.CaseID(), v.requestID())
	if err != nil {
		return err
	}
	f, section := v.askedForm(a), a.Form.Sections[0]
	if reshaped, err := formparts.Reshape(v.PageRequest, f); reshaped {
		return err
	}
	saved, err := v.Forms.SaveAsked(v.Ctx, v.By, v.CaseID(), v.requestID(), v.Version(), formparts.AnswersOf(f, "", section))
	if both, stale := domain.BothVersions(err); stale {
		current, _ := both.Current.(forms.SavedSection)
		yours, _ := both.Yours.(forms.SavedSection)
		web.Rebase(f, current.Version, v.ErrorText(err))
		return v.showAsked(http.StatusConflict, a, f, nil, v.differing(a.Form, section, current.Values, yours.Values))
	}
	signs := f.Value("tanda") != ""
	if err == nil && signs {
		f.Values.Set("_versi", strconv.FormatUint(saved.Version, 10))
		_, err = v.Forms.SignAsked(v.Ctx, v.By, v.CaseID(), v.requestID(), saved.Version)
	}
	switch {
	case v.MarkFaults(f, err):
		return v.showAsked(http.StatusUnprocessableEntity, a, f, nil, nil)
	case err != nil:
		return err
	case signs:
		return v.FormDone(f, "/", v.T("ask.done"))
	}
	return v.FormDone(f, f.Action, v.T("ask.saved"))
}

func (v *pageRequest) declineAskedSection() error {
	a, err := v.Forms.AskedSection(v.Ctx, v.By, v.CaseID(), v.requestID())
	if err != nil {
		return err
	}
	f := v.Form()
	err = v.Forms.DeclineAsked(v.Ctx, v.By, v.CaseID(), v.requestID(), f.Trim("why"))
	if err == nil {
		return v.FormDone(v.askedForm(a), "/", v.T("ask.back.done"))
	}
	return v.ShowFaults(f, err, func(f *ui.Form) error {
		return v.showAsked(http.StatusUnprocessableEntity, a, v.filledAskedForm(a), f, nil)
	})
}

// assessmentPage leads to the newest assessment, and with ?minta to where a colleague is asked on it.
func (v *pageRequest) assessmentPage() error {
	if v.Query("minta") != "" {
		view, err := formparts.SheetView(v.PageRequest, v.Forms, forms.Assessment)
		if err != nil {
			return err
		}
		if isBegun(view) {
			return v.Redirect(v.CasePath("formulir", string(view.Sheet.ID)) + "?minta=1#rekan")
		}
	}
	return v.formOf(forms.Assessment)
}
