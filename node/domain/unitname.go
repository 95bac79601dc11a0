package domain

import (
	"regexp"
	"strings"
)

// The values of the setting unit-name: what Indonesian text calls a rehabilitation centre.
// The ministry renamed its balai to sentra in 2022, and both words are in use.
const (
	unitBalai  = "balai"
	unitSentra = "sentra"
)

// indonesianSentra is a variant of Indonesian, as a private-use tag of BCP 47. It is never stored or sent.
const indonesianSentra Language = "id-x-sentra"

// WithUnit returns the variant of l that calls a centre by that name. English has no variants.
// The choice travels with the language, so that nodes in one process can differ.
func (l Language) WithUnit(name string) Language {
	if l.Base() == Indonesian && name == unitSentra {
		return indonesianSentra
	}
	return l.Base()
}

// Unit returns what l calls a centre.
func (l Language) Unit() string {
	if l == indonesianSentra {
		return unitSentra
	}
	return unitBalai
}

// Base returns l without its variant. Use it for comparisons, map keys, addresses and headers.
func (l Language) Base() Language {
	if l == indonesianSentra {
		return Indonesian
	}
	return l
}

var (
	// unitWords finds the word, or a longer text around it that must stay as it is.
	unitWords = regexp.MustCompile(strings.Join([]string{
		`\{[^{}]*\}`,                      // a placeholder
		"<!--.*?-->|`[^`]*`|\\]\\(.*?\\)", // Markdown: a comment, code, or the target of a link
		`[./_]balai|--balai|balai\.\w`,    // an address, a flag or a file
		`“libur balai”|balai atau sentra`, // values that people type
		`Balai (?:Besar|Latihan)`,         // other institutions
		`balai|Balai|BALAI`,
	}, "|"))
	asSentra = map[string]string{"balai": "sentra", "Balai": "Sentra", "BALAI": "SENTRA"}
)

// NameUnit writes the unit's name of l into one of the program's own texts. Call it before
// placeholders are filled: names and what people wrote must never pass through it.
func (l Language) NameUnit(text string) string {
	if l != indonesianSentra {
		return text
	}
	return unitWords.ReplaceAllStringFunc(text, func(found string) string {
		if word, isUnit := asSentra[found]; isUnit {
			return word
		}
		return found
	})
}
