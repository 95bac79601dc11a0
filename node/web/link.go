package web

import (
	"errors"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// The page behind an account link. The code of the link stands behind the # of the
// address, which no server sees: the script sends it from there, and without script
// it is typed. From then on a cookie holds it, so that the page can be loaded again.

func linkRoutes(r router) {
	r.Open("GET /awal", (*PageRequest).linkPage, "behindLink")
	r.Open("POST /awal", (*PageRequest).claimLink, "claimLink")
	r.Open("POST /awal/buka", (*PageRequest).openLink, "behindLink")
}

func (v *PageRequest) linkCookie() string { return v.site.cookieName() + "-awal" }

func (v *PageRequest) openLink() error {
	f := v.Form()
	code := LinkCodeIn(f)
	if _, err := v.site.cfg.Sessions.BehindLink(v.Ctx, code, v.RemoteHost()); err != nil {
		return v.noLink(f, err)
	}
	v.SendCookie(v.linkCookie(), code)
	return v.Redirect(access.LinkPage)
}

func (v *PageRequest) linkPage() error {
	code := v.CookieValue(v.linkCookie())
	if code == "" {
		return v.noLink(v.Form(), nil)
	}
	l, err := v.site.cfg.Sessions.BehindLink(v.Ctx, code, v.RemoteHost())
	if err != nil {
		return v.noLink(v.Form(), err)
	}
	f := v.Form()
	f.Set("name", l.Name)
	f.Set("login", l.Login)
	return v.showLink(f, l)
}

// noLink asks for the code, and says what was wrong with the one there was.
func (v *PageRequest) noLink(f *ui.Form, err error) error {
	switch {
	case errors.Is(err, domain.Forbidden), errors.Is(err, domain.TooMany):
		f.Words = v.ErrorText(err)
		v.SendCookie(v.linkCookie(), "")
	case err != nil:
		return err
	}
	f.Action = access.LinkPage + "/buka"
	return v.Show(ui.PageProps{Title: v.T("link.title"), Form: f}, LinkCodeForm(v.T("link.code.why"), f))
}

func (v *PageRequest) showLink(f *ui.Form, l access.LinkedAccount) error {
	title, lead := v.T("link.welcome", "name", l.Name), v.T("link.until", "time", i18n.Time(v.Ctx, l.Expires))
	if l.Founds {
		title, lead = v.T("link.founds"), v.T("link.founds.what")+" "+lead
	}
	return v.Show(ui.PageProps{Title: v.T("link.title"), Head: title, Lead: lead, Form: f}, linkBody(f, l))
}

func (v *PageRequest) claimLink() error {
	f, code := v.Form(), v.CookieValue(v.linkCookie())
	l, err := v.site.cfg.Sessions.BehindLink(v.Ctx, code, v.RemoteHost())
	if err != nil {
		return v.noLink(ui.NewForm(nil), err)
	}
	if !v.TypedTwiceAlike(f) {
		return v.showLink(f, l)
	}
	claim := ui.Read[access.LinkClaim](f, "name", "login", "first", "second")
	claim.Code, claim.Password, claim.Source = code, f.Value("password"), v.RemoteHost()
	cookie, done, err := v.site.cfg.Sessions.ClaimLink(v.Ctx, claim)
	if v.MarkFaults(f, err) {
		if l, err = v.site.cfg.Sessions.BehindLink(v.Ctx, code, v.RemoteHost()); err != nil { // a good password is kept now
			return v.noLink(ui.NewForm(nil), err)
		}
		return v.showLink(f, l)
	}
	if err != nil {
		return v.noLink(ui.NewForm(nil), err)
	}
	v.SendCookie(v.linkCookie(), "")
	v.setCookie(cookie)
	v.cookie = cookie
	if v.By, v.session, err = v.site.cfg.Sessions.Session(v.Ctx, cookie); err != nil {
		return err
	}
	if len(done.Recovery) == 0 {
		return v.Redirect("/")
	}
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("factor.recovery")}, RecoveryBody(v.T("link.done"), done.Recovery, l.Founds))
}

// TypedTwiceAlike reports whether a form has no fault, after marking a password that was repeated wrongly.
func (v *PageRequest) TypedTwiceAlike(f *ui.Form) bool {
	if f.Value("password") != f.Value("again") {
		f.FieldErrors = []domain.FieldError{{Field: "again", Words: v.T("link.apart")}}
	}
	return !f.Bad()
}

// LinkCodeIn is the code of a link, also if the whole link was pasted.
func LinkCodeIn(f *ui.Form) string {
	typed := f.Trim("link")
	return typed[strings.LastIndex(typed, "#")+1:]
}
