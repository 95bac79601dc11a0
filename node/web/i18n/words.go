// Package i18n localizes the pages in Indonesian and English: message catalogues, and the formats of dates,
// numbers and identity numbers.
//
// It knows no page and no case. A text is asked for by its id; a test proves
// that both catalogues have every id that is used, with the same placeholders.
package i18n

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/nicksnyder/go-i18n/v2/i18n"
	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"serasi/node/domain"
	"serasi/node/domain/concurrent"
)

// A Book is the words of one language as one balai writes them.
type Book struct {
	Lang  domain.Language
	Zone  *time.Location // in which times are written
	unit  string
	all   *lazyCatalogue
	texts *i18n.Localizer
	print *message.Printer
	fixed concurrent.Map // id to text, for texts without placeholders
}

// Books are the books of a balai, one a language.
type Books map[domain.Language]*Book

// Open returns the books of a balai whose clocks show the time of zone.
func Open(zone *time.Location) (Books, error) { return OpenWithUnit(zone, "balai") }

// OpenWithUnit is Open with the name that Indonesian text gives a centre.
func OpenWithUnit(zone *time.Location, unit string) (Books, error) {
	read := balaiCatalogue
	if unit == "sentra" {
		read = sentraCatalogue
	}
	all, err := read()
	if err != nil {
		return nil, err
	}
	books := Books{}
	for l, tag := range tags {
		books[l] = &Book{
			fixed: concurrent.NewMap(),
			Lang:  l, Zone: zone, unit: unit, all: all,
			texts: i18n.NewLocalizer(all.bundle, tag.String()), print: message.NewPrinter(tag),
		}
	}
	return books, nil
}

var tags = map[domain.Language]language.Tag{
	domain.Indonesian: language.Indonesian,
	domain.English:    language.English,
}

// Pick returns the language for a visitor: what the account or the cookie
// says, else what the browser asks for, else Indonesian.
func Pick(chosen string, r *http.Request) domain.Language {
	if _, ok := tags[domain.Language(chosen)]; ok {
		return domain.Language(chosen)
	}
	asked, _, err := language.ParseAcceptLanguage(r.Header.Get("Accept-Language"))
	if err != nil {
		return domain.Indonesian
	}
	for _, t := range asked {
		switch base, _ := t.Base(); base.String() {
		case "id", "ms", "jv", "su":
			return domain.Indonesian
		case "en":
			return domain.English
		}
	}
	return domain.Indonesian
}

type bookKey struct{}

// With returns a context in which T, N and the other functions use b.
func With(ctx context.Context, b *Book) context.Context { return context.WithValue(ctx, bookKey{}, b) }

// Of returns the book of a context. Without one it is Indonesian in UTC.
func Of(ctx context.Context) *Book {
	if b, ok := ctx.Value(bookKey{}).(*Book); ok {
		return b
	}
	books, err := Open(time.UTC)
	if err != nil {
		return &Book{Lang: domain.Indonesian, Zone: time.UTC, print: message.NewPrinter(language.Indonesian)}
	}
	return books[domain.Indonesian]
}

// Lang returns the language of a context, with its name for a centre.
func Lang(ctx context.Context) domain.Language {
	b := Of(ctx)
	return b.Lang.WithUnit(b.unit)
}

// T returns the text with an id. Pairs are the names and values of its
// placeholders: T(ctx, "care.until", "date", d).
func T(ctx context.Context, id string, pairs ...any) string {
	return Of(ctx).text(id, nil, pairs)
}

// N returns the text with an id that depends on a number. {{.n}} is the number
// as it is written.
func N(ctx context.Context, id string, n int, pairs ...any) string {
	b := Of(ctx)
	return b.text(id, n, append([]any{"n", b.Int(n)}, pairs...))
}

func (b *Book) text(id string, n any, pairs []any) string {
	if b.texts == nil {
		return id
	}
	isFixed := n == nil && len(pairs) == 0
	if isFixed {
		if s, known := b.fixed.Load(id); known {
			return s.(string)
		}
	}
	data := make(map[string]any, len(pairs)/2)
	for i := 0; i+1 < len(pairs); i += 2 {
		if name, ok := pairs[i].(string); ok {
			data[name] = pairs[i+1]
		}
	}
	// The catalogues are proved complete by a test; a text that is missing
	// all the same must not take the page away.
	s, _, err := b.all.localize(b.texts, tags[b.Lang], &i18n.LocalizeConfig{MessageID: id, TemplateData: data, PluralCount: n})
	if err != nil && s == "" {
		return id
	}
	if isFixed && err == nil {
		b.fixed.Store(id, s)
	}
	return s
}

// Has reports whether the catalogue of the context's language has an id. It is
// for ids made from stored words ("stage.3"), whose list may be newer.
func Has(ctx context.Context, id string) bool {
	b := Of(ctx)
	if b.texts == nil {
		return false
	}
	if _, known := b.fixed.Load(id); known {
		return true
	}
	_, tag, err := b.all.localize(b.texts, tags[b.Lang], &i18n.LocalizeConfig{MessageID: id})
	return err == nil && strings.HasPrefix(tag.String(), string(b.Lang))
}

// Code is the function Code for a caller that serves no visitor.
func (b *Book) Code(list, word string) string { return Code(With(context.Background(), b), list, word) }

// Code returns the text of a stored word of a list: Code(ctx, "stage", "3") is
// the text "stage.3". A word that the catalogue does not know stays as it is.
func Code(ctx context.Context, list, word string) string {
	if id := list + "." + word; word != "" && Has(ctx, id) {
		return T(ctx, id)
	}
	return word
}
