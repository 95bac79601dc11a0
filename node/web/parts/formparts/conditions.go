package formparts

import (
	"slices"
	"strings"

	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// conditionNumber is the place of f among those questions of s that a chosen answer calls for,
// from 1. It is 0 for any other question, which then always shows.
func conditionNumber(s forms.Section, f forms.Field) (n int) {
	for _, other := range s.Fields {
		if other.When == nil {
			continue
		}
		if on, _ := s.Field(other.When.Field); !answeredFromList(on) && on.Kind != forms.FieldScale {
			continue
		}
		if n++; other.Key == f.Key && n <= ui.MostConditions {
			return n
		}
	}
	return 0
}

// conditionsOf are the numbers of f and of the questions through which it is asked.
func conditionsOf(s forms.Section, f forms.Field) (numbers []int) {
	for n := conditionNumber(s, f); n > 0; n = conditionNumber(s, f) {
		numbers = append(numbers, n)
		f, _ = s.Field(f.When.Field)
	}
	return numbers
}

// callingChoices are the choices of a question, each with the questions that it calls for.
func callingChoices(v *web.PageRequest, form forms.Form, s forms.Section, f forms.Field, chosen []string) []ui.Option {
	options := choicesOf(v, form, f, chosen)
	for _, follower := range s.Fields {
		n := conditionNumber(s, follower)
		if n == 0 || follower.When.Field != f.Key {
			continue
		}
		for i, o := range options {
			if slices.Contains(follower.When.Is, o.Value) {
				options[i] = o.Showing(n)
			}
		}
	}
	return options
}

// conditionWords say when a question is asked.
func conditionWords(v *web.PageRequest, form forms.Form, s forms.Section, f forms.Field) string {
	on, _ := s.Field(f.When.Field)
	plain := forms.Field{Kind: on.Kind, Options: on.Options, List: on.List}
	answers := sliceutil.Map(f.When.Is, func(is string) string { return AnswerWords(v, form, plain, []string{is}) })
	return v.T("form.when", "question", on.Label.In(v.Lang), "answer", strings.Join(answers, " / "))
}
