package demo

import (
	"context"
	"html/template"
	"regexp"
	"strings"

	"serasi/node/web/i18n"
)

// The text of a step marks what the visitor acts on. TestTheStoriesOfTheDemo plays the marks in their order.
//
//	[Nursiah]   something to press or choose; ☐ is the box of a row
//	«72»        something to type into the field that was marked before it
//	‹Nursiah›   something that the page shows; what is pressed next is in its row
//	{id|n=1}    a text of the pages, with its values; by itself it is pressed
var (
	onScreen  = regexp.MustCompile(`\{[^{}]+\}`)
	shownText = regexp.MustCompile(`‹[^›]*›`)
	marks     = strings.NewReplacer("[", "<b>", "]", "</b>", "«", "<kbd>", "»", "</kbd>", "‹", "<q>", "›", "</q>")
)

func stepHTML(ctx context.Context, text string) template.HTML {
	text = shownText.ReplaceAllStringFunc(text, func(shown string) string {
		return onScreen.ReplaceAllStringFunc(shown, func(id string) string { return pageText(ctx, id) })
	})
	text = onScreen.ReplaceAllStringFunc(text, func(id string) string { return "[" + pageText(ctx, id) + "]" })
	return template.HTML(marks.Replace(template.HTMLEscapeString(text)))
}

// pageText takes {id} or {id|name=value}.
func pageText(ctx context.Context, mark string) string {
	id, value, hasValue := strings.Cut(strings.Trim(mark, "{}"), "|")
	if !hasValue {
		return i18n.T(ctx, id)
	}
	name, value, _ := strings.Cut(value, "=")
	return i18n.T(ctx, id, name, value)
}
