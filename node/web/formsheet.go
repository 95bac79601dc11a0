package web

import (
	"net/http"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/forms"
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
	s.signature.Action = v.casePath("formulir", string(s.Sheet.ID), "tanda-tangan")
	return v.write(status, page, sheetBody(v, s))
}

// openSection shows a sheet with one section open, holding its draft or else its answers.
func (v *visit) openSection(view forms.SheetView, i int) error {
	s := foldedSheet{SheetView: view, current: i}
	if i != noSection {
		s.answers = v.sectionForm(view, i)
		if a := view.Sections[i].Answer; a != nil {
			if !s.answers.Found {
				fillSection(s.answers, "", view.Form.Sections[i], a.Values)
			}
			s.answers.SetVersion(a.Version)
		}
		s.answers.SetVersion(0)
	}
	return v.showSheet(http.StatusOK, s)
}

// sectionForm keeps a draft for each section.
func (v *visit) sectionForm(view forms.SheetView, i int) *ui.Form {
	form := v.form("f-"+string(view.Sheet.ID)[:8]+"-"+view.Sections[i].Key, v.caseID())
	form.Action = v.sectionPath(view, i)
	return form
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

func (s foldedSheet) filled() (n int) {
	for _, section := range s.Sections {
		if section.State == forms.Filled {
			n++
		}
	}
	return n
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
	if section.Hidden {
		fold.Note = v.t("form.hidden")
	}
	return fold
}

// familyPath leads to where the family of the person is written down.
func (v *visit) familyPath(f caseFile) string {
	for _, m := range f.momentsOf("form") {
		if code, _, balai, _ := m.Sheet.Sheet.Form.Split(); code == forms.Intake && balai == "" && m.Sheet.Ended.IsZero() {
			return v.casePath("formulir", string(m.Sheet.Sheet.ID), "keluarga")
		}
	}
	return v.casePath("formulir", forms.Intake)
}
