package ui

import (
	"context"
	"io"
	"strings"

	"github.com/a-h/templ"
)

// sideKey names the narrow column of the Columns that are being drawn.
type sideKey struct{}

// Columns draws its children in the wide column, but for their Side. On a narrow screen the Side comes below.
func Columns() templ.Component { return withSide(false) }

// NearColumns is Columns for a short form with its help close by.
func NearColumns() templ.Component { return withSide(true) }

// Main draws its children. Columns needs it no more.
func Main() templ.Component { return orElse(templ.NopComponent) }

func withSide(near bool) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		var narrow strings.Builder
		wide, err := renderChildren(context.WithValue(ctx, sideKey{}, &narrow))
		if err != nil {
			return err
		}
		return columns(near, wide, narrow.String()).Render(ctx, w)
	})
}

// Side is the narrow column of Columns. It holds nothing that the task needs.
func Side(label string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if narrow, ok := ctx.Value(sideKey{}).(io.Writer); ok {
			w = narrow
		}
		return side(label).Render(ctx, w)
	})
}
