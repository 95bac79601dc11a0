package web

import (
	"encoding/json"
	"fmt"
	"slices"

	"serasi/node/casework/forms"
	"serasi/node/report"
	"serasi/node/web/ui"
)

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
