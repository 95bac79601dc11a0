package formedit

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// editableCopy returns a deep copy of f. Danger rules that f only inherits are written into it,
// because the first rule of its own would otherwise end them all.
func editableCopy(f forms.Form) (forms.Form, error) {
	var out forms.Form
	text, err := json.Marshal(f)
	if err != nil {
		return out, err
	}
	if err := json.Unmarshal(text, &out); err != nil {
		return out, err
	}
	rules := f.DangerRules()
	for _, section := range out.Sections {
		for i, field := range section.Fields {
			if len(field.Danger) == 0 {
				section.Fields[i].Danger = rulesFor(rules[section.Key][field.Key], Answers(f, field))
			}
		}
	}
	return out, nil
}

// rulesFor keeps what rules say about these answers.
func rulesFor(rules []forms.DangerRule, answers []forms.Option) (kept []forms.DangerRule) {
	for _, rule := range rules {
		rule.Is = amongAnswers(rule.Is, answers)
		if len(rule.Is) > 0 {
			kept = append(kept, rule)
		}
	}
	return kept
}

func amongAnswers(codes []string, answers []forms.Option) []string {
	return slices.DeleteFunc(slices.Clone(codes), func(code string) bool {
		return !slices.ContainsFunc(answers, func(o forms.Option) bool { return o.Code == code })
	})
}

// Choices returns the choices of a question that can be edited.
func Choices(f forms.Form, field forms.Field) []forms.Option {
	if field.List != "" {
		return f.Lists[field.List]
	}
	return field.Options
}

// Answers returns all answers of a question that is answered from a list or a scale.
func Answers(f forms.Form, field forms.Field) (list []forms.Option) {
	if field.Kind == forms.FieldYesNo {
		return []forms.Option{{Code: forms.Yes, ID: "Ya", EN: "Yes"}, {Code: forms.No, ID: "Tidak", EN: "No"}}
	}
	if field.Kind != forms.FieldScale || field.Min == nil || field.Max == nil {
		return Choices(f, field)
	}
	for n := int(*field.Min); n <= int(*field.Max) && len(list) <= maxScaleSteps; n++ {
		text := strconv.Itoa(n)
		list = append(list, forms.Option{Code: text, ID: text, EN: text})
	}
	return list
}

const maxScaleSteps = 20

// fillEnglish repeats the Indonesian where the English is missing. Earlier releases refuse a case whose form lacks it.
func fillEnglish(f *forms.Form) {
	fillLabels(&f.Title, &f.Hint)
	for _, list := range f.Lists {
		fillOptions(list)
	}
	for i := range f.Sections {
		fillLabels(&f.Sections[i].Title, &f.Sections[i].Hint)
		fillFields(f.Sections[i].Fields)
	}
	for i, score := range f.Scores {
		fillLabels(&f.Scores[i].Title)
		for j, band := range score.Bands {
			score.Bands[j].EN = cmp.Or(band.EN, band.ID)
		}
	}
}

func fillFields(fields []forms.Field) {
	for i := range fields {
		fillLabels(&fields[i].Label, &fields[i].Hint)
		fillOptions(fields[i].Options)
		fillFields(fields[i].Fields)
	}
}

func fillOptions(list []forms.Option) {
	for i, o := range list {
		list[i].EN = cmp.Or(o.EN, o.ID)
	}
}

func fillLabels(labels ...*domain.Label) {
	for _, l := range labels {
		l.EN = cmp.Or(l.EN, l.ID)
	}
}

// checkUsable refuses, in the editor's words, a form that could not be filled in or would stop casework.
func checkUsable(was, f forms.Form) error {
	if len(f.Sections) == 0 {
		return domain.Invalid.Because("a form needs at least one section")
	}
	for _, section := range f.Sections {
		if err := checkSection(f, section); err != nil {
			return err
		}
	}
	for _, section := range was.Sections {
		sameDomain := func(s forms.Section) bool { return s.Domain == section.Domain }
		lacksDomain := f.Code == forms.Assessment && section.Domain != "" && !slices.ContainsFunc(f.Sections, sameDomain)
		now, _ := f.Section(section.Key)
		if lacksDomain || canDecideToServe(was, section) && !canDecideToServe(f, now) {
			return domain.Invalid.Because("no case could reach its next stage after this change to “%s”", section.Title.ID)
		}
	}
	return nil
}

func checkSection(f forms.Form, section forms.Section) error {
	if len(section.Fields) == 0 {
		return domain.Invalid.Because("a section needs at least one question; retire the whole section instead")
	}
	for i, field := range section.Fields {
		if field.When == nil {
			continue
		}
		parent, comesBefore := forms.Section{Fields: section.Fields[:i]}.Field(field.When.Field)
		answers := Answers(f, parent)
		if !comesBefore || len(answers) > 0 && len(amongAnswers(field.When.Is, answers)) == 0 {
			return domain.Invalid.Because("“%s” depends on an earlier answer in its section; change its condition first", field.Label.ID)
		}
	}
	return nil
}

func canDecideToServe(f forms.Form, section forms.Section) bool {
	for _, field := range section.Fields {
		for _, o := range Choices(f, field) {
			answers := map[string]forms.SavedSection{section.Key: {Values: forms.Values{field.Key: {o.Code}}}}
			if serves, _ := forms.DecidedToServe(f.Code, answers); serves {
				return true
			}
		}
	}
	return false
}
