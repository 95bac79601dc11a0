package forms

import (
	"reflect"
	"slices"

	"serasi/node/domain"
)

// A Weakening is a protection that a new version of a form gives up.
type Weakening struct {
	Danger  bool // of a built-in danger rule; else of confidentiality
	Section domain.Label
	Field   domain.Label // zero: the whole section
}

// Weakens returns where f protects people less than was, the version in use. History.Weakenings also counts earlier versions.
func (f Form) Weakens(was Form) []Weakening { return NewHistory(was).Weakenings(was, f) }

// Weakenings returns where f protects people less than was, the version in use, and which of its questions
// it would make less confidential than they are now.
func (h History) Weakenings(was, f Form) (list []Weakening) {
	h = h.with(f)
	for _, section := range f.Sections {
		if before, _ := was.Section(section.Key); !section.protection().covers(before.protection()) {
			list = append(list, Weakening{Section: section.Title})
			continue
		}
		for _, field := range section.Fields {
			if !section.protection().covers(h.protectionAt(section.Key, field.Key)) {
				list = append(list, Weakening{Section: section.Title, Field: field.Label})
			}
		}
	}
	for section, field := range was.questions {
		if f.dropsChildConfidentiality(was, section, field) {
			list = append(list, Weakening{Section: section.Title, Field: field.Label})
		}
		if f.dropsBuiltInDanger(was, section, field) {
			list = append(list, Weakening{Danger: true, Section: section.Title, Field: field.Label})
		}
	}
	return list
}

// Tightenings returns the sections of f that make a question more confidential than it is now.
func (h History) Tightenings(f Form) (list []Section) {
	next := h.with(f)
	for _, section := range f.Sections {
		if slices.ContainsFunc(section.Fields, func(field Field) bool {
			before, known := h.Questions[next.ID(section.Key, field.Key)]
			return known && !before.Protection.covers(section.protection())
		}) {
			list = append(list, section)
		}
	}
	return list
}

// dropsChildConfidentiality reports whether a question no longer makes a child's case confidential.
func (f Form) dropsChildConfidentiality(was Form, section Section, field Field) bool {
	if section.Key != childSection || field.Key != protectionField {
		return false
	}
	for code := range childConfidentiality {
		if _, offered := was.option(field, code); offered && !f.stillOffers(was, section, field, code) {
			return true
		}
	}
	return false
}

// dropsBuiltInDanger reports whether an answer that a built-in rule names signals danger in was, and may not in f.
// Built-in rules name only answers from a list, which a test checks.
func (f Form) dropsBuiltInDanger(was Form, section Section, field Field) bool {
	builtIn := Form{Code: was.Code, Balai: National}.DangerRules() // a version without rules has the built-in ones
	for _, rule := range builtIn[section.Key][field.Key] {
		for _, answer := range rule.Is {
			signals := func(form Form) bool {
				found := form.Dangers(section.Key, form.DangerRules()[section.Key], Values{field.Key: {answer}})
				return slices.Contains(found, Danger{field.Key, rule.Kind})
			}
			if signals(was) && (!signals(f) || !f.stillOffers(was, section, field, answer)) {
				return true
			}
		}
	}
	return false
}

// stillOffers reports whether everybody who could give an answer in was can give it in f, and is asked as firmly.
func (f Form) stillOffers(was Form, section Section, field Field, answer string) bool {
	newSection, _ := f.Section(section.Key)
	newField, _ := newSection.Field(field.Key)
	option, _ := was.option(field, answer)
	newOption, _ := f.option(newField, answer)
	switch {
	case newField.Kind != field.Kind,
		field.Required && !newField.Required,
		!newSection.For.isZero() && !reflect.DeepEqual(newSection.For, section.For),
		newSection.Confidentiality != "" && section.Confidentiality == "", // staff without the grant would no longer be asked
		newField.Only != Applies{} && newField.Only != field.Only,
		newField.When != nil && !reflect.DeepEqual(newField.When, field.When),
		newOption.Code != option.Code || newOption.From != option.From || newOption.Until != option.Until:
		return false
	case newField.When == nil:
		return true
	}
	parent, _ := section.Field(field.When.Field)
	return !slices.ContainsFunc(field.When.Is, func(is string) bool { return !f.stillOffers(was, section, parent, is) })
}
