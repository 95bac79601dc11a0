package formeditui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

func (v *pageRequest) showNewQuestions(form *ui.Form) error {
	return v.page(v.T("editor.question.add"), form, v.pasteStep(form, ""))
}

func (v *pageRequest) addQuestions(form *ui.Form) error {
	paste := formedit.Read(pasted(form))
	add := func(f *forms.Form) error { return paste.AddQuestions(f, v.section.Key) }
	section := v.section
	section.Fields = slices.Clone(section.Fields)
	if !v.isConfirmed(form, paste, func() error { return add(&forms.Form{Sections: []forms.Section{section}}) }) {
		return v.showNewQuestions(form)
	}
	return v.save(form, v.showNewQuestions, v.formPath(), add)
}

func (v *pageRequest) showQuestion(form *ui.Form) error {
	if isUnsent(form) {
		v.fillQuestion(form)
	}
	for _, o := range v.answers() { // also one that a colleague has added since the form was sent
		if !form.Values.Has("text." + o.Code) {
			form.Set("text."+o.Code, o.ID)
			form.Set("points."+o.Code, numberText(o.Points))
			form.Set("danger."+o.Code, string(formedit.DangerOf(v.field, o.Code)))
		}
	}
	return v.page(v.T("editor.question"), form, questionBody(v, form))
}

func (v *pageRequest) answers() []forms.Option { return formedit.Answers(v.draft.Form, v.field) }

func (v *pageRequest) fillQuestion(form *ui.Form) {
	field := v.field
	fillWording(form, field.Label, field.Hint)
	form.Set("unit", field.Unit)
	form.Set("min", numberText(field.Min))
	form.Set("max", numberText(field.Max))
	fillThresholds(form, field.Danger)
	if field.Required {
		form.Set("required", "1")
	}
	if formedit.IsScored(v.draft.Form, v.place()) {
		form.Set("scored", "1")
	}
	if field.When != nil {
		for _, answer := range field.When.Is {
			form.Values.Add("when", field.When.Field+"/"+answer)
		}
	}
}

func (v *pageRequest) saveQuestion(form *ui.Form) error {
	var faults domain.Checker
	in := formedit.QuestionEdit{
		Wording:    wording(form),
		Required:   form.Value("required") != "",
		Scored:     form.Value("scored") != "",
		Answers:    map[string]formedit.AnswerEdit{},
		NewChoices: form.Value("choices"),
		Unit:       form.Trim("unit"),
		Min:        formedit.Number(&faults, "min", form.Value("min")),
		Max:        formedit.Number(&faults, "max", form.Value("max")),
		Thresholds: readThresholds(&faults, form, v.field.Danger),
		When:       readCondition(&faults, form),
	}
	for _, o := range v.answers() {
		in.Answers[o.Code] = formedit.AnswerEdit{
			Text:   form.Trim("text." + o.Code),
			Points: formedit.Number(&faults, "points."+o.Code, form.Value("points."+o.Code)),
			Danger: danger.Kind(form.Value("danger." + o.Code)),
		}
	}
	return v.save(form, v.showQuestion, v.sectionPath(), func(f *forms.Form) error {
		if form.Value("retire") != "" {
			return formedit.RetireQuestion(f, v.place())
		}
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		if err := formedit.EditQuestion(f, v.place(), in); err != nil {
			return err
		}
		section, after, moves := strings.Cut(form.Value("after"), "/")
		if !moves {
			return nil
		}
		return formedit.MoveQuestion(f, v.place(), formedit.Place{Section: section, Field: after})
	})
}

func readCondition(faults *domain.Checker, form *ui.Form) (when *forms.When) {
	for _, chosen := range ui.Chosen[string](form, "when") {
		field, answer, _ := strings.Cut(chosen, "/")
		when = cmp.Or(when, &forms.When{Field: field})
		if when.Field != field {
			faults.Addf("when", "must all be answers to the same question")
			break
		}
		when.Is = append(when.Is, answer)
	}
	return when
}

// conditionOptions are the answers to earlier questions, and whatever else the present condition names.
func (v *pageRequest) conditionOptions() (list []ui.Option) {
	when := cmp.Or(v.field.When, &forms.When{})
	for _, earlier := range v.section.Fields {
		if earlier.Key == v.field.Key {
			break
		}
		answers := slices.Clone(formedit.Answers(v.draft.Form, earlier))
		for _, is := range when.Is {
			if when.Field == earlier.Key && !slices.ContainsFunc(answers, func(o forms.Option) bool { return o.Code == is }) {
				answers = append(answers, forms.Option{Code: is, ID: is, EN: is})
			}
		}
		for _, o := range answers {
			list = append(list, ui.Option{Value: earlier.Key + "/" + o.Code, Label: i18n.Dotted(earlier.Label.In(v.Lang), o.Label().In(v.Lang))})
		}
	}
	return list
}

func (v *pageRequest) questionPositions() []ui.Option {
	list := []ui.Option{{Label: v.T("editor.stays")}, {Value: v.section.Key + "/", Label: v.T("editor.first")}}
	for _, other := range v.section.Fields {
		if other.Key != v.field.Key {
			list = append(list, ui.Option{Value: v.section.Key + "/" + other.Key, Label: v.T("editor.after", "name", other.Label.In(v.Lang))})
		}
	}
	for _, s := range v.draft.Form.Sections {
		if s.Key != v.section.Key {
			list = append(list, ui.Option{Value: s.Key + "/" + s.Fields[len(s.Fields)-1].Key, Label: v.T("editor.into", "name", s.Title.In(v.Lang))})
		}
	}
	return list
}

func (v *pageRequest) dangerOptions() []ui.Option {
	list := []ui.Option{{Label: v.T("editor.danger.no")}}
	for _, kind := range danger.Kinds {
		list = append(list, ui.Option{Value: string(kind), Label: format.Capitalize(kind.Name().In(v.Lang))})
	}
	return list
}

func numberText(n *float64) string {
	if n == nil {
		return ""
	}
	return strconv.FormatFloat(*n, 'f', -1, 64)
}

func thresholdName(i int, part string) string { return "threshold." + strconv.Itoa(i) + "." + part }

func fillThresholds(form *ui.Form, rules []forms.DangerRule) {
	for i, rule := range rules {
		form.Set(thresholdName(i, "kind"), string(rule.Kind))
		form.Set(thresholdName(i, "least"), numberText(rule.AtLeast))
		form.Set(thresholdName(i, "most"), numberText(rule.AtMost))
	}
}

// readThresholds reads a row for each present rule, and one for a new rule.
func readThresholds(faults *domain.Checker, form *ui.Form, present []forms.DangerRule) (rules []forms.DangerRule) {
	for i := range len(present) + 1 {
		kind, least, most := thresholdName(i, "kind"), thresholdName(i, "least"), thresholdName(i, "most")
		rule := forms.DangerRule{
			Kind:    danger.Kind(form.Value(kind)),
			AtLeast: formedit.Number(faults, least, form.Value(least)),
			AtMost:  formedit.Number(faults, most, form.Value(most)),
		}
		isBounded := rule.AtLeast != nil || rule.AtMost != nil
		switch {
		case rule.Kind == "" && (!isBounded || i < len(present)):
		case rule.Kind == "" || !isBounded || rule.AtLeast != nil && rule.AtMost != nil && *rule.AtLeast > *rule.AtMost:
			faults.Addf(kind, "needs a kind of danger, and a lowest or highest value that fit together")
		default:
			rules = append(rules, rule)
		}
	}
	return rules
}

// describe says in one line what a question takes and does.
func (v *pageRequest) describe(field forms.Field) string {
	parts := []string{v.T("editor.kind." + string(field.Kind))}
	if field.Required {
		parts = append(parts, v.T("editor.required"))
	}
	if field.When != nil {
		parts = append(parts, v.T("editor.conditional"))
	}
	if len(field.Danger) > 0 {
		parts = append(parts, v.T("editor.danger"))
	}
	return i18n.Dotted(parts...)
}
