package nodeadmin

import (
	"context"
	"io"

	"github.com/a-h/templ"

	"serasi/node/health"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// whileUnchanged makes the body of a page a live part, which is read again once the state of the federation differs from shown.
func (v *visit) whileUnchanged(shown health.Watch, body templ.Component) templ.Component {
	state, ctx, by, console := stateOf(shown), context.WithoutCancel(v.Ctx), v.By, v.console
	stamp := web.NewStamper(v.Visit).StampWhile(func() bool {
		now, err := console.Watch(ctx, by)
		return err == nil && stateOf(now) == state
	})
	part := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return ui.Live("keadaan", stamp).Render(templ.WithChildren(ctx, body), w)
	})
	return templ.Join(ui.LiveWarning(v.Request.URL.RequestURI()), part)
}
