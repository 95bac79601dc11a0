package i18n

import (
	"context"
	"regexp"
	"strings"

	"serasi/node/domain"
)

// BalaiNames turn the codes of balai into names. directory.Names is one.
type BalaiNames interface {
	Spoken(code domain.BalaiCode) string
	InText(text string) string
}

type namesKey struct{}

// WithBalaiNames returns a context in which texts name balai. Without it they show codes.
func WithBalaiNames(ctx context.Context, names BalaiNames) context.Context {
	return context.WithValue(ctx, namesKey{}, names)
}

// Balai returns the name of a balai for use in a sentence.
func Balai(ctx context.Context, code domain.BalaiCode) string {
	if names, ok := ctx.Value(namesKey{}).(BalaiNames); ok {
		return names.Spoken(code)
	}
	return string(code)
}

// storedCodes finds the code of a balai in the sentences that the program writes into a case file. The file keeps
// the code, so that the sentence follows a new name.
var storedCodes = regexp.MustCompile(strings.ReplaceAll(`^(?:`+strings.Join([]string{
	`Diubah di CODE sebelum balai itu tahu `,
	`Telepon CODE: minta agar `,
	`Saat kasus ini dirujuk, \d+ orang yang bergantung padanya dilayani di CODE\.`,
	`Meninggal dunia pada [-\d]+\. CODE$`,
	`Catatan kematian ditarik: CODE$`,
	`Ditarik oleh CODE$`,
	`CODE: Yang bersangkutan meminta `,
}, "|")+`)`, "CODE", `[A-Z][A-Z0-9]{2,7}`))

func nameStoredBalai(ctx context.Context, text string) string {
	sentence := storedCodes.FindString(text)
	if sentence == "" {
		return text
	}
	names, ok := ctx.Value(namesKey{}).(BalaiNames)
	if !ok {
		return text
	}
	return names.InText(sentence) + text[len(sentence):]
}
