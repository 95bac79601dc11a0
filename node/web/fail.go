package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

// fail shows an error once, as a page of its kind: what, why, and what to do.
func (v *visit) fail(err error) {
	switch {
	case v.cfg.NeedsStepUp(err):
		err = v.askStepUp()
	case waitsForSecond(err):
		v.tell(v.say(err))
		err = v.to("/penegasan")
	case errors.Is(err, errEnrol):
		v.tell(v.t("factor.must"))
		err = v.to("/akun/kode")
	case errors.Is(err, access.ErrPasswordExpired):
		v.tell(v.t("account.password.expired"))
		err = v.to("/akun/sandi")
	case errors.Is(err, errNobody), errors.Is(err, errLocked):
		err = v.askSignIn()
	}
	if err == nil {
		return
	}
	kind, _ := casework.Explain(err)
	if over := v.ctx.Err(); over != nil {
		if errors.Is(err, over) {
			kind = casework.Unavailable
		}
		// Neither can a page be drawn when its time is over, nor what was typed be kept.
		var cancel func()
		v.ctx, cancel = context.WithTimeout(context.WithoutCancel(v.ctx), pageTime)
		defer cancel()
	}
	status := kind.HTTPStatus()
	if status == 0 {
		kind, status = casework.Internal, http.StatusInternalServerError
	}
	if status >= http.StatusInternalServerError {
		v.cfg.Log.Error("a page failed", "request", v.id, "route", v.route, "err", err)
	}
	p := ui.PageProps{Title: v.t("fail." + kindID(kind)), Number: v.id}
	if shown := v.write(status, p, failBody(v, kind, v.say(err), bothTexts(err), v.typed(), v.keepRefused(err))); shown != nil {
		v.cfg.Log.Error("an error page failed", "request", v.id, "err", shown)
		http.Error(v.w, http.StatusText(http.StatusInternalServerError), http.StatusInternalServerError)
	}
}

// kindID is the kind as an id of the catalogue.
func kindID(k casework.Kind) string {
	return cmp.Or(map[casework.Kind]string{casework.NotFound: "notfound", casework.TooMany: "toomany"}[k], string(k))
}

// back is the page that an error leads back to.
func (v *visit) back() string {
	u, err := url.Parse(v.r.Referer())
	if err != nil || u.Host != v.r.Host || u.Path == v.r.URL.Path && v.r.Method == http.MethodGet {
		return "/"
	}
	return localPath(u.RequestURI())
}
