package web

import (
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Options are stored words to choose from.
func (v *PageRequest) Options(list string, all ...string) []ui.Option {
	return NamedOptions(all, func(word string) string { return v.Code(list, word) })
}

func (v *PageRequest) WordOptions(prefix string, codes []string) []ui.Option {
	return NamedOptions(codes, func(code string) string { return v.T(prefix + code) })
}

// ListOptions are the entries of a short list, by their words in the catalogue.
func (v *PageRequest) ListOptions(group string, codes []string) []ui.Option {
	return WithBlank(v.T("outside.choose"), v.WordOptions(group, codes))
}

// WithBlank puts a choice without a value, such as "all" or "not said", before the others.
func WithBlank(label string, options []ui.Option) []ui.Option {
	return append([]ui.Option{{Label: label}}, options...)
}

// WithEmpty is a list that need not be chosen from.
func (v *PageRequest) WithEmpty(options []ui.Option) []ui.Option {
	return WithBlank(v.T("casefile.notsaid"), options)
}

// Code is a stored word in the visitor's language; one nobody knows stays.
func (v *PageRequest) Code(list, word string) string {
	return i18n.Code(v.Ctx, list, word)
}

// NamedOptions are codes to choose from that the catalogue does not name.
func NamedOptions(codes []string, name func(code string) string) []ui.Option {
	return sliceutil.Map(codes, func(code string) ui.Option { return ui.Option{Value: code, Label: name(code)} })
}

// PPKSOptions are the categories of PPKS.
func (v *PageRequest) PPKSOptions() (out []ui.Option) {
	for _, c := range domain.Categories() {
		out = append(out, ui.Option{
			Value: c.Code,
			Label: c.Code + " " + c.Name.In(v.Lang),
			Hint:  c.Rule.In(v.Lang),
		})
	}
	return out
}

// CategoryOptions are the categories of PPKS, of which none need be chosen.
func (v *PageRequest) CategoryOptions() []ui.Option { return v.WithEmpty(v.PPKSOptions()) }
