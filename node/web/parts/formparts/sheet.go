package formparts

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (s FoldedSheet) LastRequest(section string) (forms.Request, bool) {
	return domain.First(sliceutil.Reversed(s.Requests), func(r forms.Request) bool { return r.Section == section })
}

// ShownRequests are those that still wait, and those that were given back and not asked anew.
func (s FoldedSheet) ShownRequests() []forms.Request {
	return sliceutil.Filter(s.Requests, func(r forms.Request) bool {
		last, _ := s.LastRequest(r.Section)
		return s.Open && (r.IsOpen() || r.Outcome == forms.RequestDeclined && last.ID == r.ID)
	})
}

// NoSection stands for the open section of a sheet whose sections are all folded.
const NoSection = -1

// A FoldedSheet is a form of a case on one page: every section is a fold, and one may be open.
type FoldedSheet struct {
	forms.InstanceView
	File      web.CaseFile
	Current   int
	Answers   *ui.Form // of the current section
	Signature *ui.Form
	Request   *ui.Form // that asks a colleague for a section, if it was sent
	Conflicts []web.Difference
	Joined    []int    // the sections that share the form of the current one
	prefilled []string // keys of sections
}

// ShortSheet are the questions of a sheet, named by its id or code, if it is open and has only one
// section. Else it is nil.
func ShortSheet(v *web.PageRequest, formService *caseload.Forms, f web.CaseFile, name string) (templ.Component, error) {
	view, err := SheetView(v, formService, name)
	if err != nil || !view.Open || len(view.Sections) != 1 || view.Sections[0].Hidden {
		return nil, err
	}
	s := FoldedSheet{InstanceView: view, File: f, Answers: FilledSectionForm(v, view, 0)}
	return SectionQuestions(v, s, view.Form.Sections[0]), nil
}

// FilledSectionForm holds the draft of a section, or else its answers.
func FilledSectionForm(v *web.PageRequest, view forms.InstanceView, i int) *ui.Form {
	form := SectionForm(v, view, i)
	FillAnswer(form, view.Form.Sections[i], view.Sections[i].Answer)
	return form
}

// FillAnswer puts what is answered, if anything is, into a form that has no draft.
func FillAnswer(form *ui.Form, s forms.Section, a *forms.SavedSection) {
	if a = cmp.Or(a, new(forms.SavedSection)); !form.Found && a.Values != nil {
		fillSection(form, "", s, a.Values)
	}
	form.SetVersion(a.Version)
}

// SectionForm keeps a draft for each section. What was typed before the sheet was begun stays under
// the code of its form.
func SectionForm(v *web.PageRequest, view forms.InstanceView, i int) *ui.Form {
	sheet, key := cmp.Or(v.Part("sheet"), string(view.Sheet.ID)), view.Sections[i].Key
	form := v.DraftForm(caseload.SectionDraft(sheet, key), v.CaseID())
	form.Action = v.CasePath("formulir", sheet, key)
	return form
}

// SectionAfter is the next section that the reader may see, and that is not left to a colleague.
func SectionAfter(view forms.InstanceView, i int) int {
	for i++; i < len(view.Sections); i++ {
		if !view.Sections[i].Hidden && !leftToColleague(view, i) {
			return i
		}
	}
	return NoSection
}

// AndSign is the value of the button that saves the last section and signs the sheet.
const AndSign = "tanda-tangan"

// onwardButton saves the open section and goes on: to the next one, to the signature, or to the case.
func onwardButton(v *web.PageRequest, s FoldedSheet) ui.Act {
	switch {
	case SectionAfter(s.InstanceView, s.LastOnPage()) != NoSection:
	case !s.Form.Signed:
		return ui.Press("lanjut", "1", v.T("plan.form.finish"))
	case slices.ContainsFunc(s.Requests, forms.Request.IsOpen): // the signature would end what a colleague was asked
	case s.File.Can(domain.WriteCase) && !s.lacksOffPage():
		return ui.Press("lanjut", AndSign, v.T("plan.form.sign"))
	}
	return ui.Press("lanjut", "1", v.T("form.next"))
}

// NextSection is the first section that still lacks a required answer.
func NextSection(view forms.InstanceView) int {
	if !view.Open {
		return NoSection
	}
	return slices.IndexFunc(view.Sections, func(s forms.SectionView) bool { return len(s.Missing) > 0 })
}

func (s FoldedSheet) Writable() bool { return s.Open && s.File.Can(domain.AddToCase) }

func (s FoldedSheet) Signable() bool { return s.Open && s.Ready && s.File.Can(domain.WriteCase) }

func (s FoldedSheet) Filled() int {
	return len(sliceutil.Filter(s.Sections, func(section forms.SectionView) bool { return section.State == forms.Filled }))
}

// splitQuestions sets apart the optional questions of a section, if there are several beside
// required ones. Questions that depend on each other stay together, and the rapid assessment,
// which looks for danger, hides nothing.
func splitQuestions(form forms.Form, section forms.Section) (first, rest []forms.Field) {
	for _, f := range section.Fields {
		follows := func(other forms.Field) bool { return other.When != nil && other.When.Field == f.Key }
		if f.Required || f.When != nil || f.Kind == forms.FieldRows || slices.ContainsFunc(section.Fields, follows) {
			first = append(first, f)
		} else {
			rest = append(rest, f)
		}
	}
	if form.Code == forms.Rapid || len(rest) < 3 || len(section.Missing(nil)) == 0 {
		return section.Fields, nil
	}
	return first, rest
}
