package ui

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/web/i18n"
)

// savingFormKey marks the context of the fields of a PostForm.
type savingFormKey struct{}

// selectOptions returns the options of a Select, and the value that it shows. A browser sends the first
// option of a list in which nothing is selected, so a form that saves gets a blank option for that case.
func selectOptions(ctx context.Context, f *Form, name string, options []Option, p FieldProps) (all []Option, selected string) {
	if i := slices.IndexFunc(options, func(o Option) bool { return f.Has(name, o.Value) }); i >= 0 {
		return options, options[i].Value
	}
	isFilter := ctx.Value(savingFormKey{}) == nil
	hasBlank := slices.ContainsFunc(options, func(o Option) bool { return o.Value == "" })
	if isFilter || hasBlank || p.ProposeFirst {
		return options, ""
	}
	return append([]Option{{Label: i18n.T(ctx, "care.choose")}}, options...), ""
}

// AddFault puts a message, in the visitor's language, at a field.
func (f *Form) AddFault(name, message string) {
	f.FieldErrors = append(f.FieldErrors, domain.FieldError{Field: name, Words: message})
}

// RequireChoice puts a fault at each named choice that was left empty. Call it where the use case
// would take "" for a default. If the form is then Bad, show it again.
func (f *Form) RequireChoice(ctx context.Context, names ...string) {
	for _, name := range names {
		if f.Trim(name) == "" {
			f.AddFault(name, i18n.T(ctx, "ui.chooseone"))
		}
	}
}

// NoneField is the name of the box or button that answers the text field name with "none".
func NoneField(name string) string { return name + ".none" }

// TextOrNone returns the text of a field, or none if that answer was given. With neither or both,
// it puts a fault at the field.
func (f *Form) TextOrNone(ctx context.Context, name, none string) string {
	text, isNone := f.Trim(name), f.Value(NoneField(name)) != ""
	switch {
	case text == "" && isNone:
		return none
	case text == "":
		f.AddFault(name, i18n.T(ctx, "ui.none.missing"))
	case isNone:
		f.AddFault(name, i18n.T(ctx, "ui.none.both"))
	}
	return text
}
