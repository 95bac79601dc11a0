package web

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"

	"github.com/a-h/templ"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// noSection stands for the open section of a sheet whose sections are all folded.
const noSection = -1

// A foldedSheet is a form of a case on one page: every section is a fold, and one may be open.
type foldedSheet struct {
	forms.SheetView
	file      caseFile
	current   int
	answers   *ui.Form // of the current section
	signature *ui.Form
	request   *ui.Form // that asks a colleague for a section, if it was sent
	conflicts []difference
}

func (v *visit) showSheet(status int, s foldedSheet) (err error) {
	if s.file, err = v.fileWithSituation(); err != nil {
		return err
	}
	page := ui.PageProps{Title: s.Form.Title.In(v.display.Lang), Form: s.signature}
	if s.signature == nil {
		s.signature, page.Form = ui.NewForm(nil), s.answers
	}
	if s.request != nil {
		page.Form = s.request
	}
	s.signature.Action = v.casePath("formulir", string(s.Sheet.ID), "tanda-tangan")
	return v.write(status, page, sheetBody(v, s))
}

// openSection shows a sheet with one section open.
func (v *visit) openSection(view forms.SheetView, i int) error {
	s := foldedSheet{SheetView: view, current: i}
	if i != noSection {
		s.answers = v.filledSectionForm(view, i)
	}
	return v.showSheet(http.StatusOK, s)
}

// shortSheet are the questions of a sheet, named by its id or code, if it is open and has only one
// section. Else it is nil.
func (v *visit) shortSheet(f caseFile, name string) (templ.Component, error) {
	view, err := v.sheetView(name)
	if err != nil || !view.Open || len(view.Sections) != 1 || view.Sections[0].Hidden {
		return nil, err
	}
	s := foldedSheet{SheetView: view, file: f, answers: v.filledSectionForm(view, 0)}
	return sectionQuestions(v, s, view.Form.Sections[0]), nil
}

// filledSectionForm holds the draft of a section, or else its answers.
func (v *visit) filledSectionForm(view forms.SheetView, i int) *ui.Form {
	form := v.sectionForm(view, i)
	fillAnswer(form, view.Form.Sections[i], view.Sections[i].Answer)
	return form
}

// fillAnswer puts what is answered, if anything is, into a form that has no draft.
func fillAnswer(form *ui.Form, s forms.Section, a *forms.Answer) {
	if a = cmp.Or(a, new(forms.Answer)); !form.Found && a.Values != nil {
		fillSection(form, "", s, a.Values)
	}
	form.SetVersion(a.Version)
}

// sectionForm keeps a draft for each section. What was typed before the sheet was begun stays under
// the code of its form.
func (v *visit) sectionForm(view forms.SheetView, i int) *ui.Form {
	sheet, key := cmp.Or(v.part("sheet"), string(view.Sheet.ID)), view.Sections[i].Key
	form := v.form(caseload.SectionDraft(sheet, key), v.caseID())
	form.Action = v.casePath("formulir", sheet, key)
	return form
}

// sectionAfter is the next section that the reader may see.
func sectionAfter(view forms.SheetView, i int) int {
	for i++; i < len(view.Sections); i++ {
		if !view.Sections[i].Hidden {
			return i
		}
	}
	return noSection
}

// andSign is the value of the button that saves the last section and signs the sheet.
const andSign = "tanda-tangan"

// onwardButton saves the open section and goes on: to the next one, to the signature, or to the case.
func (v *visit) onwardButton(s foldedSheet) ui.Act {
	lacks := nextSection(s.SheetView)
	switch {
	case sectionAfter(s.SheetView, s.current) != noSection:
	case !s.Form.Signed:
		return ui.Press("lanjut", "1", v.t("plan.form.finish"))
	case slices.ContainsFunc(s.Requests, forms.Request.IsOpen): // the signature would end what a colleague was asked
	case s.file.Can(casework.WriteCase) && (lacks == noSection || lacks == s.current):
		return ui.Press("lanjut", andSign, v.t("plan.form.sign"))
	}
	return ui.Press("lanjut", "1", v.t("form.next"))
}

func (v *visit) sectionPath(view forms.SheetView, i int) string {
	return v.casePath("formulir", string(view.Sheet.ID), view.Sections[i].Key)
}

// nextSection is the first section that still lacks a required answer.
func nextSection(view forms.SheetView) int {
	if !view.Open {
		return noSection
	}
	return slices.IndexFunc(view.Sections, func(s forms.SectionView) bool { return len(s.Missing) > 0 })
}

func (s foldedSheet) writable() bool { return s.Open && s.file.Can(casework.AddToCase) }

func (s foldedSheet) signable() bool { return s.Open && s.Ready && s.file.Can(casework.WriteCase) }

func (s foldedSheet) filled() int {
	return len(where(s.Sections, func(section forms.SectionView) bool { return section.State == forms.Filled }))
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

// sectionFold says how far a section is, and who wrote it.
func (v *visit) sectionFold(s foldedSheet, i int) ui.FoldProps {
	section := s.Sections[i]
	fold := ui.FoldProps{Done: section.State == forms.Filled, Now: i == s.current, Open: v.query("semua") != ""}
	if fold.Now {
		fold.ID = "bagian"
	}
	if !fold.Done {
		fold.Note = v.t("form.state." + string(section.State))
	}
	if a := section.Answer; a != nil {
		fold.Note = joinNonEmpty(fold.Note, v.author(s.file, a.By, a.Balai), words.ShortDate(v.ctx, a.At))
	}
	fold.Note = joinNonEmpty(fold.Note, v.colleagueNote(s, section))
	if section.Hidden {
		fold.Note = v.t("form.hidden")
	}
	return fold
}

// sheetTakesTeam reports whether members of the team may sign a sheet: while it
// is open, and after the social worker has ended it.
func (v *visit) sheetTakesTeam(view forms.SheetView) bool {
	return view.Form.Signed && (view.Open || !view.Sheet.Ended().IsZero())
}

func (v *visit) teamOptions() []ui.Option {
	return v.professions(slices.DeleteFunc(slices.Clone(forms.Signers), func(p string) bool { return p == forms.SocialWorker }))
}

func (v *visit) scoreFacts(view forms.SheetView) (facts []ui.Fact) {
	for _, s := range view.Sections {
		for _, r := range s.Scores {
			if r.Answered > 0 {
				facts = append(facts, ui.Fact{Label: r.Title.In(v.display.Lang), Value: v.resultWords(r)})
			}
		}
	}
	return facts
}

// answerFacts are the answered questions of a section.
func (v *visit) answerFacts(view forms.SheetView, i int) (facts []ui.Fact) {
	a := view.Sections[i].Answer
	if a == nil {
		return nil
	}
	for _, f := range view.Form.Sections[i].Fields {
		if f.Kind == forms.FieldRows {
			facts = append(facts, v.rowFacts(view.Form, f, a.Values)...)
		} else if said := v.answerWords(view.Form, f, a.Values[f.Key]); said != "" {
			facts = append(facts, ui.Fact{Label: f.Label.In(v.display.Lang), Value: said})
		}
	}
	return facts
}

// sendJSON sends a record as a file.
func (v *visit) sendJSON(record any, name string) error {
	raw, err := json.MarshalIndent(record, "", "  ")
	if err != nil {
		return fmt.Errorf("write JSON: %w", err)
	}
	return v.send(report.File{Name: name, Media: "application/json; charset=utf-8", Content: append(raw, '\n')})
}
