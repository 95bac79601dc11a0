package ui

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/a-h/templ"
)

// Lines holds Line items, and is absent without any. It stands under an h2, mostly in a Group.
func Lines() templ.Component { return orElse(templ.NopComponent, lines()) }

// News holds NewsItem lines: short ones, mostly in the Side. It is absent without any.
func News() templ.Component { return orElse(templ.NopComponent, news()) }

// LineGroup is a Group of nothing but Line items. Without any it says GroupProps.Empty, or is absent.
func LineGroup(title string, p GroupProps) templ.Component {
	return orElse(Empty(p.Empty), Group(title, p), lines())
}

// NewsSection is a Section of nothing but NewsItem lines, and absent without any.
func NewsSection(title string) templ.Component {
	return orElse(templ.NopComponent, Section(title), news())
}

// orElse draws its children inside of frames, the outermost first, or instead if they draw nothing.
func orElse(instead templ.Component, frames ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		items, err := renderChildren(ctx)
		if err != nil {
			return err
		}
		if strings.TrimSpace(items) == "" {
			return instead.Render(templ.ClearChildren(ctx), w)
		}
		whole := templ.Raw(items)
		for _, frame := range slices.Backward(frames) {
			inner := whole
			whole = templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return frame.Render(templ.WithChildren(ctx, inner), w) })
		}
		return whole.Render(ctx, w)
	})
}
