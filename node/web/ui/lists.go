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

// LinesOr is Lines that says what empty says while it has none.
func LinesOr(empty string) templ.Component { return orElse(Empty(empty), lines()) }

// Story holds StoryEntry items, newest first, and is absent without any.
func Story() templ.Component { return orElse(templ.NopComponent, story()) }

// Fold hides what few need. It is absent while it holds nothing.
func Fold(title string, p FoldProps) templ.Component {
	return orElse(templ.NopComponent, fold(title, p))
}

// Section is a heading and what belongs to it. Without the latter it is absent.
func Section(title string) templ.Component { return SectionAt("", title) }

// SectionAt is a Section to which links lead.
func SectionAt(id, title string) templ.Component {
	return orElse(templ.NopComponent, section(id, title))
}

// News holds NewsItem lines: short ones, mostly in the Side. It is absent without any.
func News() templ.Component { return orElse(templ.NopComponent, news()) }

// Group is a section under a strong rule, mostly of Lines. It is absent while it holds nothing.
func Group(title string, p GroupProps) templ.Component {
	return orElse(templ.NopComponent, group(title, p))
}

// Ticks holds Tick items, and is absent without any.
func Ticks() templ.Component { return orElse(templ.NopComponent, ticks()) }

// Route holds Stop items: places or steps on a line. It is absent without any.
func Route() templ.Component { return orElse(templ.NopComponent, route()) }

// RouteSection is a Section of nothing but a Route.
func RouteSection(title string) templ.Component {
	return orElse(templ.NopComponent, Section(title), route())
}

// LineGroup is a Group of nothing but Line items. Without any it says GroupProps.Empty, or is absent.
func LineGroup(title string, p GroupProps) templ.Component {
	return orElse(Empty(p.Empty), Group(title, p), lines())
}

// NewsSection is a Section of nothing but NewsItem lines, and absent without any.
func NewsSection(title string) templ.Component {
	return orElse(templ.NopComponent, Section(title), news())
}

// NewsFold is a Fold of nothing but NewsItem lines, and absent without any.
func NewsFold(title string, p FoldProps) templ.Component {
	return orElse(templ.NopComponent, fold(title, p), news())
}

// StoryGroup is a Group of nothing but StoryEntry items, and absent without any.
func StoryGroup(title string) templ.Component {
	return orElse(templ.NopComponent, group(title, GroupProps{}), story())
}

// OrEmpty draws its children, or says what empty says while they draw nothing.
func OrEmpty(empty string) templ.Component { return orElse(Empty(empty)) }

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
