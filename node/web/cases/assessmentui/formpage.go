package assessmentui

import (
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/ui"
)

func formRoutes(r router) {
	r.LeadsTo("GET /kasus/{id}/formulir", "rencana#formulir", "listSheets", domain.ReadCase)
	r.Page("GET /kasus/{id}/formulir/{sheet}", (*pageRequest).sheetPage, "getSheet", domain.ReadCase)
	r.Page("GET /kasus/{id}/formulir/{sheet}/{section}", (*pageRequest).sectionPage, "getSheet", domain.ReadCase)
	r.Page("POST /kasus/{id}/formulir/{sheet}/{section}", (*pageRequest).saveSection, "saveSection", domain.AddToCase)
	r.Page("POST /kasus/{id}/formulir/{sheet}/tanda-tangan", (*pageRequest).signSheet, "signSheet", domain.AddToCase)
	r.Page("GET /kasus/{id}/asesmen", (*pageRequest).assessmentPage, "listSheets", domain.ReadCase)
	r.Page("GET /formulir", web.Unfilled((*pageRequest).showLibrary), "listForms", domain.ReadStatus)
	r.Page("POST /formulir", (*pageRequest).putForm, "putForm previewForm", domain.SetUp)
	r.Page("GET /formulir/{code}/{version}", (*pageRequest).downloadForm, "listForms", domain.ReadStatus)
	r.Setting("/formulir", (*pageRequest).formsState)
}

// formOf leads to the newest sheet of a form. If there is none, it shows the first questions.
func (v *pageRequest) formOf(code string) error {
	view, err := formparts.SheetView(v.PageRequest, v.Forms, code)
	switch {
	case err != nil:
		return err
	case isBegun(view):
		return v.Redirect(v.CasePath("formulir", string(view.Sheet.ID)))
	case !view.Open || !v.May(domain.AddToCase):
		return v.Redirect(v.CasePath("rencana") + "#formulir")
	case v.Query("minta") != "":
		return v.openSection(view, formparts.NoSection)
	}
	return v.openSection(view, slices.IndexFunc(view.Sections, func(s forms.SectionView) bool { return !s.Hidden }))
}

// isBegun reports whether a sheet is stored. Until then its address has the code of its form.
func isBegun(view forms.InstanceView) bool { return domain.IsID(string(view.Sheet.ID)) }

// beginByAddress begins the form whose code the address has in place of a sheet, and goes on as if
// the address named that sheet.
func (v *pageRequest) beginByAddress() error {
	if domain.IsID(v.Part("sheet")) {
		return nil
	}
	view, err := formparts.SheetView(v.PageRequest, v.Forms, v.Part("sheet"))
	if err == nil && !isBegun(view) {
		view.Sheet, err = v.Forms.Begin(v.Ctx, v.By, v.CaseID(), v.Part("sheet"))
	}
	v.Request.SetPathValue("sheet", string(view.Sheet.ID))
	return err
}

// sheetID is the sheet that the address names.
func (v *pageRequest) sheetID() forms.InstanceID { return forms.InstanceID(v.Part("sheet")) }

func (v *pageRequest) sheetPage() error {
	if !domain.IsID(v.Part("sheet")) { // "F2": the form of that code
		return v.formOf(v.Part("sheet"))
	}
	view, err := v.Forms.Sheet(v.Ctx, v.By, v.CaseID(), v.sheetID())
	if err != nil {
		return err
	}
	if v.Query("semua")+v.Query("minta") != "" {
		return v.openSection(view, formparts.NoSection)
	}
	return v.openSection(view, formparts.NextSection(view))
}

func (v *pageRequest) signSheet() error {
	form := v.Form()
	if err := v.beginByAddress(); err != nil {
		return err
	}
	return v.signAs(form, forms.Signature{Profession: form.Value("profession"), Name: form.Trim("name")})
}

func (v *pageRequest) signAs(form *ui.Form, g forms.Signature) error {
	s, err := v.Forms.Sign(v.Ctx, v.By, v.CaseID(), v.sheetID(), g)
	if errors.Is(err, domain.Invalid) {
		view, failed := v.Forms.Sheet(v.Ctx, v.By, v.CaseID(), v.sheetID())
		if failed != nil {
			return failed
		}
		v.MarkFaults(form, err)
		return v.showSheet(http.StatusUnprocessableEntity, v.refusedSheet(view, form))
	}
	if err != nil {
		return err
	}
	if g.Profession == forms.SocialWorker {
		return v.Done(v.CasePath(), v.T("form.signed"))
	}
	return v.Done(v.CasePath("formulir", string(s.ID)), v.T("form.signed.team"))
}

// refusedSheet opens the first section that keeps a sheet from being signed, with the faults at its fields.
// The faults of other sections are named in the summary.
func (v *pageRequest) refusedSheet(view forms.InstanceView, signature *ui.Form) formparts.FoldedSheet {
	s := formparts.FoldedSheet{InstanceView: view}
	s.Current = slices.IndexFunc(view.Form.Sections, func(section forms.Section) bool {
		prefix := formparts.Prefix(section)
		return slices.ContainsFunc(signature.FieldErrors, func(f domain.FieldError) bool { return strings.HasPrefix(f.Field, prefix) })
	})
	if s.Current == formparts.NoSection {
		for i, fault := range signature.FieldErrors {
			signature.FieldErrors[i].Field = v.fieldName(view.Form, fault.Field)
		}
		s.Signature = signature
		return s
	}
	section := view.Form.Sections[s.Current]
	s.Answers = web.FormTo(v.sectionPath(view, s.Current)) // what was sent is saved, and may be of another section
	s.Answers.Draft, s.Answers.Case = caseload.SectionDraft(string(view.Sheet.ID), section.Key), v.CaseID()
	formparts.FillAnswer(s.Answers, section, view.Sections[s.Current].Answer)
	for _, fault := range signature.FieldErrors {
		field, isOpen := strings.CutPrefix(fault.Field, formparts.Prefix(section))
		if !isOpen {
			field = v.fieldName(view.Form, field)
		}
		s.Answers.FieldErrors = append(s.Answers.FieldErrors, domain.FieldError{Field: field, Words: fault.Words})
	}
	return s
}

func (v *pageRequest) fieldName(form forms.Form, field string) string {
	section, key, _ := strings.Cut(field, ".")
	s, ok := form.Section(section)
	if !ok {
		return v.Code("form", field)
	}
	f, _ := s.At(key)
	return s.Title.In(v.Lang) + ": " + f.Label.In(v.Lang)
}

// sectionOf finds the section that the address names.
func (v *pageRequest) sectionOf() (forms.InstanceView, int, error) {
	view, err := formparts.SheetView(v.PageRequest, v.Forms, v.Part("sheet"))
	if err != nil {
		return view, 0, err
	}
	for i, s := range view.Form.Sections {
		if s.Key != v.Part("section") {
			continue
		}
		if view.Sections[i].Hidden {
			return view, i, domain.Forbidden.Because("this part of the case needs a grant that you do not have")
		}
		return view, i, nil
	}
	return view, 0, domain.NotFound.Because("there is no such section in this form")
}

func (v *pageRequest) sectionPage() error {
	view, i, err := v.sectionOf()
	if err != nil {
		return err
	}
	return v.openSection(view, i)
}

// saveSection stores the sections of one page and leads on to the next.
func (v *pageRequest) saveSection() error {
	view, i, err := v.sectionOf()
	if err != nil {
		return err
	}
	form := formparts.SectionForm(v.PageRequest, view, i)
	again := formparts.FoldedSheet{InstanceView: view, Current: i, Answers: form, Joined: formparts.SentSections(view, i, form)}
	if reshaped, err := formparts.Reshape(v.PageRequest, form); reshaped {
		return err
	}
	if err := v.beginByAddress(); err != nil {
		return err
	}
	err = v.savePage(&again)
	if _, stale := domain.BothVersions(err); stale {
		form.Words = v.ErrorText(err)
		return v.showSheet(http.StatusConflict, again)
	}
	if v.MarkFaults(form, err) {
		return v.showSheet(http.StatusUnprocessableEntity, again)
	}
	if err != nil {
		return err
	}
	if err := caseparts.SaveSex(v.PageRequest, v.Cases, form); err != nil {
		return err
	}
	view.Sheet.ID = v.sheetID()
	return v.afterSection(view, i, again.LastOnPage(), form)
}

// afterSection leads from the saved sections i to last to the next one, and from the last one to the case.
func (v *pageRequest) afterSection(view forms.InstanceView, i, last int, form *ui.Form) error {
	next, following := v.CasePath("formulir", string(view.Sheet.ID)), formparts.SectionAfter(view, last)
	switch {
	case form.Value("lanjut") == "":
	case form.Value("lanjut") == formparts.AndSign:
		if err := v.Cases.Drafts().Drop(v.Ctx, v.By, form.Draft, form.Case); err != nil {
			return err
		}
		return v.signAs(ui.NewForm(nil), forms.Signature{Profession: forms.SocialWorker})
	case following != formparts.NoSection:
		next = v.sectionPath(view, following)
	case !view.Form.Signed:
		next = v.CasePath()
	}
	if last != i {
		return v.FormDone(form, next, v.T("summary.answers.saved"))
	}
	return v.FormDone(form, next, v.T("form.saved", "section", view.Form.Sections[i].Title.In(v.Lang)))
}

// differing are the answers, and the cells of rows, that two people gave differently.
func (v *pageRequest) differing(form forms.Form, s forms.Section, theirs, yours forms.Values) (out []web.Difference) {
	answered := slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(theirs)), maps.Keys(yours)))))
	for _, f := range s.Fields {
		for _, key := range answered {
			if key != f.Key && !strings.HasPrefix(key, f.Key+".") {
				continue
			}
			asked, _ := s.At(key)
			if a, b := formparts.AnswerWords(v.PageRequest, form, asked, theirs[key]),
				formparts.AnswerWords(v.PageRequest, form, asked, yours[key]); a != b {
				out = append(out, web.Difference{Label: asked.Label.In(v.Lang), Theirs: a, Yours: b})
			}
		}
	}
	return out
}
