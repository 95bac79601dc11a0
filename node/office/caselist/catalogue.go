package caselist

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A CaseAttribute is something that cases can be filtered, sorted and counted by.
type CaseAttribute struct {
	Name    string           `json:"name"`
	Label   string           `json:"label"`
	Kind    AttributeKind    `json:"kind" enum:"choice,text,number,date"`
	Form    string           `json:"form,omitempty" doc:"The title of the form that asks it"`
	Section string           `json:"section,omitempty"`
	Values  []AttributeValue `json:"values,omitempty" doc:"If they are fixed. Otherwise a count by the attribute gives those in use"`
}

// An AttributeValue is a value as a filter takes it, and as people read it.
type AttributeValue struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Attributes lists what can be asked about a case. It depends on no case.
func (s *Service) Attributes(ctx context.Context, by domain.Actor, lang domain.Language) (list []CaseAttribute, err error) {
	err = s.cfg.Authorize(ctx, by, domain.Find, "attributes", func(tx domain.Tx) error {
		questions, err := questionAttributes(tx)
		for _, a := range slices.Concat(attributes, questions) {
			list = append(list, a.describe(lang))
		}
		return err
	})
	return stored.ZeroOnError(list, err)
}

func (a *attribute) describe(lang domain.Language) CaseAttribute {
	d := CaseAttribute{Name: a.name, Label: a.label.In(lang), Kind: a.kind, Form: a.form.In(lang), Section: a.section.In(lang)}
	for _, c := range a.choices.fixed {
		d.Values = append(d.Values, AttributeValue{c.code, c.label.In(lang)})
	}
	if a.kind == Date {
		for _, p := range relativePeriods {
			d.Values = append(d.Values, AttributeValue{p.code, p.label.In(lang)})
		}
	}
	return d
}

// A catalogue finds attributes and names their values for one request.
type catalogue struct {
	tx        domain.Tx
	lang      domain.Language
	questions []*attribute            // read when the first is needed
	stored    map[*attribute][]choice // the same
}

func (c *catalogue) attribute(name string) (a *attribute, err error) {
	if a = fixedAttribute(name); a != nil {
		return a, c.readChoices(a)
	}
	if c.questions == nil {
		if c.questions, err = questionAttributes(c.tx); err != nil {
			return nil, err
		}
	}
	a, found := domain.First(c.questions, func(a *attribute) bool { return a.name == name || slices.Contains(a.aliases, name) })
	if !found {
		return nil, errAttribute
	}
	return a, nil
}

func (c *catalogue) attributes(names []string) (list []*attribute, err error) {
	for _, name := range names {
		a, err := c.attribute(name)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(list, a) {
			list = append(list, a)
		}
	}
	return list, nil
}

func (c *catalogue) readChoices(a *attribute) (err error) {
	if a.choices.stored == nil || c.stored[a] != nil {
		return nil
	}
	if c.stored == nil {
		c.stored = map[*attribute][]choice{}
	}
	c.stored[a], err = a.choices.stored(c.tx)
	return err
}

func (c *catalogue) choicesOf(a *attribute) []choice {
	if a.choices.stored != nil {
		return c.stored[a]
	}
	return a.choices.fixed
}

var generalLabels = map[string]domain.Label{
	Any:     label("ada", "any"),
	Unknown: label("tidak ada atau belum diisi", "none or not entered"),
	Hidden:  label("tertutup bagi Anda", "closed to you"),
}

// present returns v as a filter takes it and as people read it.
func (c *catalogue) present(a *attribute, v value) AttributeValue {
	switch {
	case v.text != "":
		return AttributeValue{v.code, capitalize(v.text)}
	case v.code != "":
	case a.kind == Number:
		v.code = formatNumber(v.low)
	case v.low == v.high:
		v.code = day(v.low).String()
	default:
		v.code = day(v.low).String() + ".." + day(v.high).String()
	}
	return AttributeValue{v.code, c.labelOf(a, v.code)}
}

func (c *catalogue) labelOf(a *attribute, code string) string {
	if general, found := generalLabels[code]; found {
		return general.In(c.lang)
	}
	if a.choices.named != nil {
		return a.choices.named(c.lang, code)
	}
	if a.kind == Choice {
		one, _ := domain.First(c.choicesOf(a), func(one choice) bool { return one.code == code })
		return cmp.Or(one.label.In(c.lang), code)
	}
	for _, p := range relativePeriods {
		if p.code == code {
			return p.label.In(c.lang)
		}
	}
	switch from, to, isRange := strings.Cut(code, ".."); {
	case !isRange:
		return code
	case from == "":
		return "≤ " + to
	case to == "":
		return "≥ " + from
	default:
		return from + " – " + to
	}
}

// capitalize makes up a spelling. A stored one could come from a case that the user may not read.
func capitalize(text string) string {
	letters := []rune(text)
	for i, letter := range letters {
		if i == 0 || letters[i-1] == ' ' {
			letters[i] = unicode.ToUpper(letter)
		}
	}
	return string(letters)
}
