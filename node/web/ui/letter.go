package ui

import (
	"context"
	"io"
	"regexp"
	"strings"

	"github.com/a-h/templ"
)

// Letter is the same on the screen and on one sheet of A4. A long one is printed in smaller type.
func Letter(label, lang string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		content, err := renderChildren(ctx)
		if err != nil {
			return err
		}
		return letterSheet(label, lang, printedLines(content)).Render(templ.WithChildren(ctx, templ.Raw(content)), w)
	})
}

// How many of printedLines fit on a sheet at 11, 10 and 9 points. Smaller type would be hard to
// read, so a still longer letter takes two sheets at 10.
const linesAt11, linesAt10, linesAt9 = 32, 46, 72

var (
	lineEnd = regexp.MustCompile(`</(?:tr|p|h2|li)>|<br|\n`)
	htmlTag = regexp.MustCompile(`<[^>]*>`)
)

// printedLines estimates the length of a letter without its annex.
func printedLines(html string) (lines int) {
	const lettersPerLine = 70
	html, _, _ = strings.Cut(html, `class="annex"`)
	for _, line := range lineEnd.Split(html, -1) {
		lines += (len(htmlTag.ReplaceAllString(line, "")) + lettersPerLine - 1) / lettersPerLine
	}
	return lines
}
