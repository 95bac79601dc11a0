package words

import (
	"context"

	"serasi/node/casework"
)

// BalaiNames turn the codes of balai into names. directory.Names is one.
type BalaiNames interface {
	Spoken(code casework.BalaiCode) string
	InText(text string) string
}

type namesKey struct{}

// WithBalaiNames returns a context in which texts name balai. Without it they show codes.
func WithBalaiNames(ctx context.Context, names BalaiNames) context.Context {
	return context.WithValue(ctx, namesKey{}, names)
}

// Balai returns the name of a balai for use in a sentence.
func Balai(ctx context.Context, code casework.BalaiCode) string {
	if names, ok := ctx.Value(namesKey{}).(BalaiNames); ok {
		return names.Spoken(code)
	}
	return string(code)
}

// NameBalaiIn replaces the codes of balai by their names in a text that the program wrote.
func NameBalaiIn(ctx context.Context, text string) string {
	if names, ok := ctx.Value(namesKey{}).(BalaiNames); ok {
		return names.InText(text)
	}
	return text
}
