package assessmentui

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"

	"serasi/node/domain/data/paging"
	"serasi/node/domain/forms"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) showSheet(status int, s formparts.FoldedSheet) (err error) {
	if s.File, err = caseparts.FileWithSituation(v.PageRequest, v.Cases); err != nil {
		return err
	}
	if status == http.StatusOK && s.Current != formparts.NoSection && s.Writable() {
		s.Joined = formparts.JoinedSections(s.InstanceView, s.Current)
		s.Prefill()
	}
	page := ui.PageProps{Title: s.Form.Title.In(v.Lang), Form: s.Signature}
	if s.Signature == nil {
		s.Signature, page.Form = ui.NewForm(nil), s.Answers
	}
	if s.Request != nil {
		page.Form = s.Request
	}
	s.Signature.Action = v.CasePath("formulir", string(s.Sheet.ID), "tanda-tangan")
	return v.ShowStatus(status, page, sheetBody(v, s))
}

// openSection shows a sheet with one section open.
func (v *pageRequest) openSection(view forms.InstanceView, i int) error {
	s := formparts.FoldedSheet{InstanceView: view, Current: i}
	if i != formparts.NoSection {
		s.Answers = formparts.FilledSectionForm(v.PageRequest, view, i)
	}
	return v.showSheet(http.StatusOK, s)
}

func (v *pageRequest) sectionPath(view forms.InstanceView, i int) string {
	return v.CasePath("formulir", string(view.Sheet.ID), view.Sections[i].Key)
}

// sectionFold says how far a section is, and who wrote it.
func (v *pageRequest) sectionFold(s formparts.FoldedSheet, i int) ui.FoldProps {
	section := s.Sections[i]
	fold := ui.FoldProps{Done: section.State == forms.Filled, Now: i == s.Current, Open: v.Query("semua") != ""}
	if fold.Now {
		fold.ID = "bagian"
	}
	if !fold.Done {
		fold.Note = v.T("form.state." + string(section.State))
	}
	if a := section.Answer; a != nil {
		fold.Note = format.JoinNonEmpty(fold.Note, v.Author(a.By, a.Balai, a.At), i18n.ShortDate(v.Ctx, a.At))
	}
	fold.Note = format.JoinNonEmpty(fold.Note, v.colleagueNote(s, section))
	if section.Hidden {
		fold.Note = v.T("form.hidden")
	}
	return fold
}

// sheetTakesTeam reports whether members of the team may sign a sheet: while it
// is open, and after the social worker has ended it.
func (v *pageRequest) sheetTakesTeam(view forms.InstanceView) bool {
	return view.Form.Signed && (view.Open || !view.Sheet.Ended().IsZero())
}

func (v *pageRequest) teamOptions() []ui.Option {
	return parts.Professions(v.PageRequest,
		slices.DeleteFunc(slices.Clone(forms.Signers), func(p string) bool { return p == forms.SocialWorker }))
}

func (v *pageRequest) scoreFacts(view forms.InstanceView) (facts []ui.Fact) {
	for _, s := range view.Sections {
		for _, r := range s.Scores {
			if r.Answered > 0 {
				facts = append(facts, ui.Fact{Label: r.Title.In(v.Lang), Value: formparts.ResultWords(v.PageRequest, r)})
			}
		}
	}
	return facts
}

// answerFacts are the answered questions of a section.
func (v *pageRequest) answerFacts(view forms.InstanceView, i int) (facts []ui.Fact) {
	a := view.Sections[i].Answer
	if a == nil {
		return nil
	}
	for _, f := range view.Form.Sections[i].Fields {
		if f.Kind == forms.FieldRows {
			facts = append(facts, v.rowFacts(view.Form, f, a.Values)...)
		} else if said := formparts.AnswerWords(v.PageRequest, view.Form, f, a.Values[f.Key]); said != "" {
			facts = append(facts, ui.Fact{Label: f.Label.In(v.Lang), Value: said})
		}
	}
	return facts
}

// sendJSON sends a record as a file.
func (v *pageRequest) sendJSON(record any, name string) error {
	raw, err := json.MarshalIndent(record, "", "  ")
	if err != nil {
		return fmt.Errorf("write JSON: %w", err)
	}
	return v.Send(paging.File{Name: name, Media: "application/json; charset=utf-8", Content: append(raw, '\n')})
}
