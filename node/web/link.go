package web

import (
	"errors"
	"net/url"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// The page behind an account link. The code of the link stands behind the # of the
// address, which no server sees: the script sends it from there, and without script
// it is typed. From then on a cookie holds it, so that the page can be loaded again.

func (s *Site) linkRoutes() {
	s.open("GET /awal", (*visit).linkPage, "behindLink")
	s.open("POST /awal", (*visit).claimLink, "claimLink")
	s.open("POST /awal/buka", (*visit).openLink, "behindLink")
}

func (v *visit) linkCookie() string { return v.cookieName() + "-awal" }

func (v *visit) openLink() error {
	f := v.plain()
	code := linkCodeIn(f)
	if _, err := v.cfg.Sessions.BehindLink(v.ctx, code, v.source()); err != nil {
		return v.noLink(f, err)
	}
	v.sendCookie(v.linkCookie(), code)
	return v.to(access.LinkPage)
}

func (v *visit) linkPage() error {
	code := v.cookieValue(v.linkCookie())
	if code == "" {
		return v.noLink(v.plain(), nil)
	}
	l, err := v.cfg.Sessions.BehindLink(v.ctx, code, v.source())
	if err != nil {
		return v.noLink(v.plain(), err)
	}
	f := v.plain()
	f.Set("name", l.Name)
	f.Set("login", l.Login)
	return v.showLink(f, l)
}

// noLink asks for the code, and says what was wrong with the one there was.
func (v *visit) noLink(f *ui.Form, err error) error {
	switch {
	case errors.Is(err, casework.Forbidden), errors.Is(err, casework.TooMany):
		f.Words = v.say(err)
		v.sendCookie(v.linkCookie(), "")
	case err != nil:
		return err
	}
	f.Action = access.LinkPage + "/buka"
	return v.show(ui.PageProps{Title: v.t("link.title"), Form: f}, linkCodeForm(v.t("link.code.why"), f))
}

func (v *visit) showLink(f *ui.Form, l access.LinkedAccount) error {
	title, lead := v.t("link.welcome", "name", l.Name), v.t("link.until", "time", words.Time(v.ctx, l.Expires))
	if l.Founds {
		title, lead = v.t("link.founds"), v.t("link.founds.what")+" "+lead
	}
	return v.show(ui.PageProps{Title: v.t("link.title"), Head: title, Lead: lead, Form: f}, linkBody(f, l))
}

func (v *visit) claimLink() error {
	f, code := v.plain(), v.cookieValue(v.linkCookie())
	l, err := v.cfg.Sessions.BehindLink(v.ctx, code, v.source())
	if err != nil {
		return v.noLink(ui.NewForm(nil), err)
	}
	if !v.typedTwiceAlike(f) {
		return v.showLink(f, l)
	}
	claim := ui.Read[access.LinkClaim](f, "name", "login", "first", "second")
	claim.Code, claim.Password, claim.Source = code, f.Value("password"), v.source()
	cookie, done, err := v.cfg.Sessions.ClaimLink(v.ctx, claim)
	if v.markFaults(f, err) {
		if l, err = v.cfg.Sessions.BehindLink(v.ctx, code, v.source()); err != nil { // a good password is kept now
			return v.noLink(ui.NewForm(nil), err)
		}
		return v.showLink(f, l)
	}
	if err != nil {
		return v.noLink(ui.NewForm(nil), err)
	}
	v.sendCookie(v.linkCookie(), "")
	v.setCookie(cookie)
	v.cookie = cookie
	if v.by, v.session, err = v.cfg.Sessions.Session(v.ctx, cookie); err != nil {
		return err
	}
	if len(done.Recovery) == 0 {
		return v.to("/")
	}
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("factor.recovery")}, recoveryBody(v.t("link.done"), done.Recovery, l.Founds))
}

// giveLink shows a link for somebody else's account, this once.
func (v *visit) giveLink() error {
	u, err := v.addressedUser()
	if err != nil {
		return err
	}
	return v.showGiven(u)
}

func (v *visit) showGiven(u casework.User) error {
	l, err := v.cfg.People.LinkFor(v.ctx, v.by, u.ID)
	if err != nil {
		return err
	}
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("link.given"), Head: v.t("link.given.for", "name", u.Name)}, givenLinkBody(u, v.origin()+access.LinkPage+"#"+l.Code, l))
}

// origin is how the visitor's browser reaches this node, which may stand behind
// a proxy that handles HTTPS.
func (v *visit) origin() string {
	if u, err := url.Parse(v.r.Header.Get("Origin")); err == nil && u.Host == v.r.Host && u.Scheme != "" {
		return u.Scheme + "://" + u.Host
	}
	scheme := "http"
	if v.cfg.Secure {
		scheme = "https"
	}
	return scheme + "://" + v.r.Host
}
