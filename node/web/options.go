package web

import (
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// options are stored words to choose from.
func (v *visit) options(list string, all ...string) (out []ui.Option) {
	for i, label := range v.codes(list, all) {
		out = append(out, ui.Option{Value: all[i], Label: label})
	}
	return out
}

func (v *visit) wordOptions(prefix string, codes []string) []ui.Option {
	out := make([]ui.Option, 0, len(codes))
	for _, c := range codes {
		out = append(out, ui.Option{Value: c, Label: v.t(prefix + c)})
	}
	return out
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

// code is a stored word in the visitor's language; one nobody knows stays.
func (v *visit) code(list, word string) string {
	return words.Code(v.ctx, list, word)
}

// codes are stored words in the visitor's language.
func (v *visit) codes(list string, all []string) []string {
	out := make([]string, len(all))
	for i, word := range all {
		out[i] = words.Code(v.ctx, list, word)
	}
	return out
}

func stringsIn[T ~string](list []T) []string {
	out := make([]string, len(list))
	for i, s := range list {
		out[i] = string(s)
	}
	return out
}
