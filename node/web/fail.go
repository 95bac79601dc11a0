package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// fail shows an error once, as a page of its kind: what, why, and what to do.
func (v *PageRequest) fail(err error) {
	switch {
	case v.site.cfg.NeedsStepUp(err):
		err = v.AskStepUp()
	case waitsForSecond(err):
		v.Flash(v.ErrorText(err))
		err = v.Redirect("/penegasan")
	case errors.Is(err, errEnrol):
		err = v.Redirect("/akun/kode")
	case errors.Is(err, access.ErrPasswordExpired):
		err = v.Redirect("/akun/sandi")
	case errors.Is(err, errNobody), errors.Is(err, errLocked):
		err = v.askSignIn()
	}
	if err == nil {
		return
	}
	kind, _ := domain.Explain(err)
	if over := v.Ctx.Err(); over != nil {
		if errors.Is(err, over) {
			kind = domain.Unavailable
		}
		// Neither can a page be drawn when its time is over, nor what was typed be kept.
		var cancel func()
		v.Ctx, cancel = context.WithTimeout(context.WithoutCancel(v.Ctx), pageTime)
		defer cancel()
	}
	status := kind.HTTPStatus()
	if status == 0 {
		kind, status = domain.Internal, http.StatusInternalServerError
	}
	if status >= http.StatusInternalServerError {
		v.Log.Error("a page failed", "request", v.RequestID, "route", v.route, "err", err)
	}
	p := ui.PageProps{Title: v.T("fail." + kindID(kind)), Number: v.RequestID}
	if _, stale := domain.BothVersions(err); stale { // most conflicts are a rule's refusal, and nothing has changed
		p.Title = v.T("fail.stale")
	}
	if shown := v.ShowStatus(status, p, failBody(v, kind, v.ErrorText(err), BothTexts(err), v.typed(), v.keepRefused(err))); shown != nil {
		v.Log.Error("an error page failed", "request", v.RequestID, "err", shown)
		http.Error(v.Response, http.StatusText(http.StatusInternalServerError), http.StatusInternalServerError)
	}
}

// kindID is the kind as an id of the catalogue.
func kindID(k domain.ErrorKind) string {
	return cmp.Or(map[domain.ErrorKind]string{domain.NotFound: "notfound", domain.TooMany: "toomany"}[k], string(k))
}

// back is the page that an error leads back to.
func (v *PageRequest) back() string {
	u, err := url.Parse(v.Request.Referer())
	if err != nil || u.Host != v.Request.Host || u.Path == v.Request.URL.Path && v.Request.Method == http.MethodGet {
		return "/"
	}
	return paths.Local(u.RequestURI())
}

// waitsForSecond reports whether only a second person is missing.
func waitsForSecond(err error) bool {
	var s interface{ Second() bool }
	return errors.As(err, &s) && s.Second()
}
