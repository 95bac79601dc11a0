package formeditui

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/web"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/ui"
)

// showPreview draws a section with the components of a case's form, and checks and scores what was entered. It stores nothing.
func (v *pageRequest) showPreview(form *ui.Form) error {
	var results []ui.Fact
	if _, changed := formparts.ChangeRows(form); !changed && !isUnsent(form) {
		def, values := v.draft.Form, v.section.Clean(formparts.AnswersOf(form, "", v.section))
		v.MarkFaults(form, domain.JoinFieldErrors(def.CheckAnswer(v.section, values, nil, v.Now().In(v.Zone))...))
		for _, score := range def.ScoresOf(v.section.Key, values) {
			results = append(results, ui.Fact{Label: score.Title.In(v.Lang), Value: formparts.ResultWords(v.PageRequest, score)})
		}
		var kinds []danger.Kind
		for _, d := range def.Dangers(v.section.Key, def.DangerRules()[v.section.Key], values) {
			kinds = append(kinds, d.Kind)
		}
		results = append(results, ui.Fact{Label: v.T("editor.danger"), Value: cmp.Or(danger.Names(kinds, v.Lang), v.T("editor.danger.no"))})
	}
	return v.page(v.T("editor.preview"), form, previewBody(v, form, results))
}

func (v *pageRequest) nextPreview() ui.Act {
	next := v.sectionIndex() + 1
	if next == len(v.draft.Form.Sections) {
		return ui.Act{}
	}
	return ui.GoTo(v.formPath("bagian", v.draft.Form.Sections[next].Key, "coba"), v.T("editor.preview.next"))
}

// showBlank prints the version in use.
func (v *pageRequest) showBlank() error {
	all, err := v.Forms.Library(v.Ctx, v.By)
	def, inUse := forms.Current(all, v.Part("form"), v.Now().In(v.Zone))
	if err != nil || !inUse {
		return cmp.Or(err, web.ErrNoPage)
	}
	return v.Show(ui.PageProps{Title: def.Title.In(v.Lang), Lead: def.Hint.In(v.Lang), Print: true}, blankBody(v, def))
}

func (v *pageRequest) blankOf(def forms.Form, section forms.Section, field forms.Field) ui.BlankProps {
	p := ui.BlankProps{Hint: formparts.PaperHint(v.PageRequest, def, section, field), Several: field.Kind == forms.FieldMulti}
	answers := def.Choices(field, v.Now().In(v.Zone))
	if len(answers) == 0 {
		answers = formedit.Answers(def, field)
	}
	for _, o := range answers {
		text := o.Label().In(v.Lang)
		if o.Points != nil {
			text += " (" + numberText(o.Points) + ")"
		}
		p.Choices = append(p.Choices, text)
	}
	for _, column := range field.Fields {
		p.Columns = append(p.Columns, column.Label.In(v.Lang))
	}
	p.Long = field.Kind == forms.FieldLong || field.Kind == forms.FieldRows
	return p
}
