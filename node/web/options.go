package web

import (
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// options are stored words to choose from.
func (v *visit) options(list string, all ...string) []ui.Option {
	return namedOptions(all, func(word string) string { return v.code(list, word) })
}

func (v *visit) wordOptions(prefix string, codes []string) []ui.Option {
	return namedOptions(codes, func(code string) string { return v.t(prefix + code) })
}

// listOptions are the entries of a short list, by their words in the catalogue.
func (v *visit) listOptions(group string, codes []string) []ui.Option {
	return withBlank(v.t("outside.choose"), v.wordOptions(group, codes))
}

// withBlank puts a choice without a value, such as "all" or "not said", before the others.
func withBlank(label string, options []ui.Option) []ui.Option {
	return append([]ui.Option{{Label: label}}, options...)
}

// withEmpty is a list that need not be chosen from.
func (v *visit) withEmpty(options []ui.Option) []ui.Option {
	return withBlank(v.t("casefile.notsaid"), options)
}

// navLinks gathers the links of a page, as facts does its facts.
type navLinks []ui.NavItem

func (l *navLinks) add(shown bool, href, label string) {
	if shown {
		*l = append(*l, ui.NavItem{Href: href, Label: label})
	}
}

// code is a stored word in the visitor's language; one nobody knows stays.
func (v *visit) code(list, word string) string {
	return words.Code(v.ctx, list, word)
}

// codes are stored words in the visitor's language.
func (v *visit) codes(list string, all []string) []string {
	return mapped(all, func(word string) string { return v.code(list, word) })
}

func stringsIn[T ~string](list []T) []string {
	return mapped(list, func(s T) string { return string(s) })
}

// namedOptions are codes to choose from that the catalogue does not name.
func namedOptions(codes []string, name func(code string) string) []ui.Option {
	return mapped(codes, func(code string) ui.Option { return ui.Option{Value: code, Label: name(code)} })
}
