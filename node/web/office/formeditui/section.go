package formeditui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (v *pageRequest) showNewSection(form *ui.Form) error {
	return v.page(v.T("editor.section.add"), form, v.pasteStep(form, v.T("editor.section.title")))
}

func (v *pageRequest) addSection(form *ui.Form) error {
	paste := formedit.Read(pasted(form))
	if !v.isConfirmed(form, paste, func() error { return paste.AddSection(&forms.Form{}) }) {
		return v.showNewSection(form)
	}
	return v.save(form, v.showNewSection, v.formPath(), paste.AddSection)
}

func (v *pageRequest) showSection(form *ui.Form) error {
	if isUnsent(form) {
		fillWording(form, v.section.Title, v.section.Hint)
		form.Set("class", string(cmp.Or(v.section.Class, domain.Common))+"/"+string(v.section.Confidentiality))
		if i := v.sectionIndex(); i > 0 {
			form.Set("after", v.draft.Form.Sections[i-1].Key)
		}
	}
	return v.page(v.T("editor.section"), form, sectionBody(v, form))
}

func (v *pageRequest) sectionIndex() int {
	return slices.IndexFunc(v.draft.Form.Sections, func(s forms.Section) bool { return s.Key == v.section.Key })
}

func (v *pageRequest) classOptions() []ui.Option {
	list := []ui.Option{
		{Value: string(domain.Common) + "/", Label: v.T("editor.class.common")},
		{Value: string(domain.Specific) + "/", Label: v.T("form.specific")},
	}
	for _, group := range domain.ConfidentialityGroups {
		label := i18n.Dotted(v.T("form.secret"), v.Code("secrecy", string(group)))
		list = append(list, ui.Option{Value: string(domain.Secret) + "/" + string(group), Label: label})
	}
	return list
}

func (v *pageRequest) sectionPositions() []ui.Option {
	list := []ui.Option{{Label: v.T("editor.first")}}
	for _, s := range v.draft.Form.Sections {
		if s.Key != v.section.Key {
			list = append(list, ui.Option{Value: s.Key, Label: v.T("editor.after", "name", s.Title.In(v.Lang))})
		}
	}
	return list
}

func (v *pageRequest) saveSection(form *ui.Form) error {
	class, confidentiality, _ := strings.Cut(form.Value("class"), "/")
	return v.save(form, v.showSection, v.formPath(), func(f *forms.Form) error {
		if form.Value("retire") != "" {
			formedit.RetireSection(f, v.section.Key)
			return nil
		}
		return formedit.EditSection(f, v.section.Key, formedit.SectionEdit{
			Wording: wording(form), Class: domain.Class(class), Confidentiality: domain.ConfidentialityGroup(confidentiality),
			After: form.Value("after"),
		})
	})
}

func (v *pageRequest) score() (forms.Score, bool) {
	return domain.First(v.draft.Form.Scores, func(s forms.Score) bool { return s.Key == v.Part("score") })
}

func (v *pageRequest) showScore(form *ui.Form) error {
	score, found := v.score()
	if !found {
		return web.ErrNoPage
	}
	if isUnsent(form) {
		form.Set("text", score.Title.ID)
		form.Set("how", string(score.How))
		form.Set("bands", strings.Join(sliceutil.Map(score.Bands, func(b forms.Band) string { return b.ID + " = " + numberText(&b.From) }), "\n"))
		fillThresholds(form, score.Danger)
	}
	return v.page(v.T("editor.score"), form, scoreBody(v, form, score))
}

func (v *pageRequest) saveScore(form *ui.Form) error {
	score, _ := v.score()
	var faults domain.Checker
	in := formedit.ScoreEdit{
		Title: form.Trim("text"), How: forms.ScoreHow(form.Value("how")), Bands: form.Value("bands"),
		Thresholds: readThresholds(&faults, form, score.Danger),
	}
	return v.save(form, v.showScore, v.formPath(), func(f *forms.Form) error {
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		return formedit.EditScore(f, score.Key, in)
	})
}
