package ui

import (
	"context"
	"io"
	"strings"

	"github.com/a-h/templ"
)

// sideKey names the narrow column of the Columns that are being drawn.
type sideKey struct{}

// Body draws the body of a page: in two columns if it has a Side outside of any Columns.
func Body(body templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		wide, narrow, err := split(templ.WithChildren(ctx, body))
		if err != nil || narrow == "" {
			return templ.Raw(wide, err).Render(ctx, w)
		}
		return columns(false, wide, narrow).Render(ctx, w)
	})
}

// Columns is for a page of which something takes the whole width. It draws its children in the wide column, but for their Side.
func Columns() templ.Component { return withSide(false) }

// NearColumns is Columns for a short form with its help close by.
func NearColumns() templ.Component { return withSide(true) }

func withSide(near bool) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		wide, narrow, err := split(ctx)
		if err != nil {
			return err
		}
		return columns(near, wide, narrow).Render(ctx, w)
	})
}

// split draws the children, and apart from them their Side.
func split(ctx context.Context) (wide, narrow string, err error) {
	var aside strings.Builder
	wide, err = renderChildren(context.WithValue(ctx, sideKey{}, &aside))
	return wide, aside.String(), err
}

// Side is the narrow column, which comes below on a narrow screen. It holds nothing that the task needs.
func Side(label string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if narrow, ok := ctx.Value(sideKey{}).(io.Writer); ok {
			w = narrow
		}
		return side(label).Render(ctx, w)
	})
}
