package web

import (
	"crypto/rand"
	"errors"
	"net/http"
	"net/url"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) signInRoutes() {
	s.open("GET /masuk", (*visit).signInPage, OnlyForm)
	s.open("POST /masuk", (*visit).signIn, "signIn")
	s.open("GET /masuk/pertama", unfilled((*visit).showFirst), OnlyForm)
	s.open("POST /masuk/pertama", (*visit).first, "claimFirst")
	s.page("GET /masuk/ulang", (*visit).againPage, OnlyForm, noRight)
	s.page("POST /masuk/ulang", (*visit).again, "createToken", noRight)
	s.open("POST /keluar", (*visit).leave, "endLogin")
	s.open("GET /tutup", (*visit).closedPage, quickExit)
	s.linkRoutes()
	s.public.open("GET /tutup", (*visit).closedPage, quickExit)
}

// cookieName has the code of the balai in it: browsers keep cookies apart by
// host and not by port, and several balai may share a host. Over HTTPS the cookie
// is tied to this host.
func (s *Site) cookieName() string { return s.sharedCookie() + "-" + string(s.cfg.Balai) }

// sharedCookie is the cookie name that all balai shared in earlier versions. The pages
// accept sessions under it until they end.
func (s *Site) sharedCookie() string {
	if s.cfg.Secure {
		return "__Host-serasi"
	}
	return "serasi"
}

func (v *visit) setCookie(value string) {
	v.sendCookie(v.cookieName(), value)
	if v.shared { // else signing out would lead back into that session
		v.sendCookie(v.sharedCookie(), "")
	}
}

func (v *visit) sendCookie(name, value string) { v.keepCookie(name, value, 0) }

// keepCookie sends a cookie that a browser keeps for so long; zero: until it closes.
func (v *visit) keepCookie(name, value string, span time.Duration) {
	c := &http.Cookie{
		Name:     name,
		Value:    value,
		Path:     "/",
		Secure:   v.cfg.Secure,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
		MaxAge:   int(span.Seconds()),
	}
	if value == "" {
		c.MaxAge = -1
	}
	http.SetCookie(v.w, c)
}

// browserCookie ends the name of the cookie by which a browser is known again after
// its session: somebody who guesses the password elsewhere cannot lock its owner out.
const browserCookie = "-kenal"

// browser is the secret of the visitor's browser, a new one if it has none.
func (v *visit) browser() string {
	if c, err := v.r.Cookie(v.cookieName() + browserCookie); err == nil && c.Value != "" {
		return c.Value
	}
	return rand.Text() + rand.Text()
}

// findSession reads who the visitor is. If the session is over, the actor is zero.
func (v *visit) findSession() (by casework.Actor, s access.Session, err error) {
	for _, name := range []string{v.cookieName(), v.sharedCookie()} {
		c, missing := v.r.Cookie(name)
		if missing != nil || c.Value == "" {
			continue
		}
		by, s, err = v.cfg.Sessions.Session(v.ctx, c.Value)
		if errors.Is(err, casework.Unknown) {
			continue
		}
		v.cookie, v.shared = c.Value, name == v.sharedCookie()
		return by, s, err
	}
	return casework.Actor{}, access.Session{}, nil
}

// Hidden fields of the sign-in page: where to go on, and what was being sent
// when the session ended.
const (
	fieldBack = "_kembali"
	fieldKept = "_isi"
)

func (v *visit) signInPage() error {
	if v.signedIn() {
		return v.to(localPath(v.query("kembali")))
	}
	f := v.plain()
	f.Set(fieldBack, localPath(v.query("kembali")))
	return v.showSignIn(f, http.StatusOK)
}

func (v *visit) showSignIn(f *ui.Form, status int) error {
	f.Action = "/masuk"
	title := v.t("door.title")
	if v.session.Locked {
		title = v.t("door.locked")
	}
	if f.Bad() {
		status = http.StatusUnprocessableEntity
	}
	return v.write(status, ui.PageProps{Title: title, Lead: v.cfg.Name, Form: f}, signInBody(f, v.session.Locked, f.Value(fieldKept) != ""))
}

// askSignIn shows the sign-in page in place of a page, and keeps what was sent:
// after signing in it stands in its form again.
func (v *visit) askSignIn() error {
	f := ui.NewForm(nil)
	if v.r.Method != http.MethodPost {
		if v.r.Method == http.MethodGet && v.r.URL.Path != "/" {
			return v.to("/masuk?kembali=" + url.QueryEscape(v.r.URL.Path))
		}
		return v.to("/masuk")
	}
	f.Set(fieldBack, v.back())
	if sent := v.r.PostForm; !repeatable[v.route] && (sent.Get("_draf") != "" || len(v.writtenIn("", sent)) > 0) {
		f.Set(fieldKept, v.r.PostForm.Encode())
	}
	return v.showSignIn(f, http.StatusUnauthorized)
}

func (v *visit) signIn() error {
	f := v.plain()
	in := access.SignIn{
		Login:    f.Value("login"),
		Password: f.Value("password"),
		Code:     f.Trim("code"),
		Source:   v.source(),
		Browser:  v.browser(),
	}
	var err error
	if v.session.Locked {
		err = v.cfg.Sessions.StepUp(v.ctx, v.cookie, in)
	} else if v.cookie, v.session, err = v.cfg.Sessions.SignIn(v.ctx, in); err == nil {
		v.setCookie(v.cookie)
		v.keepCookie(v.cookieName()+browserCookie, in.Browser, year)
	}
	switch {
	case errors.Is(err, casework.Unknown), errors.Is(err, casework.TooMany), errors.Is(err, casework.Invalid):
		f.Words = v.say(err)
		return v.showSignIn(f, http.StatusUnprocessableEntity)
	case err != nil:
		return err
	}
	back := localPath(f.Value(fieldBack))
	kept, err := url.ParseQuery(f.Value(fieldKept))
	if err != nil || len(kept) == 0 {
		return v.to(back)
	}
	if v.by, _, err = v.cfg.Sessions.Session(v.ctx, v.cookie); err != nil {
		return err
	}
	if led := v.earlierRedirect(v.by.User, kept); led != "" { // it was sent, and only the answer was lost
		v.tell(v.t("sent.already"))
		return v.to(led)
	}
	if kept.Get("_draf") != "" && v.keepDraft(kept, back) == nil {
		return v.to(back)
	}
	return v.show(ui.PageProps{Title: v.t("typed.title")}, keptBody(v.writtenIn(kept.Get("_draf"), kept), back))
}

// leave signs out, or locks the session and shows a neutral page.
func (v *visit) leave() error {
	quick := v.r.PostForm.Get("cara") == "tutup"
	if v.cookie != "" {
		act := v.cfg.Sessions.SignOut
		if quick {
			act = v.cfg.Sessions.Lock
		}
		if err := act(v.ctx, v.cookie); err != nil {
			return err
		}
	}
	if quick {
		return v.to("/tutup")
	}
	v.setCookie("")
	v.leaveTraining()
	v.w.Header().Set("Clear-Site-Data", `"cache"`)
	return v.to("/masuk")
}

// closedPage says nothing about what was on the screen.
func (v *visit) closedPage() error {
	v.by = casework.Actor{}
	return v.show(ui.PageProps{Title: v.t("door.neutral")}, neutralBody(v.now()))
}

func (v *visit) showFirst(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("door.first"), Lead: v.t("door.first.why"), Form: f}, firstBody(f))
}

func (v *visit) first() error {
	f := v.plain()
	err := v.cfg.Sessions.ClaimFirst(v.ctx, f.Trim("code"), f.Trim("login"), f.Value("password"))
	if v.markFaults(f, err) {
		return v.showFirst(f)
	}
	if errors.Is(err, casework.Forbidden) || errors.Is(err, casework.TooMany) {
		f.Words = v.say(err)
		return v.showFirst(f)
	}
	if err != nil {
		return err
	}
	return v.to("/masuk")
}

// year is a long time for a cookie that holds no secret.
const year = 365 * 24 * time.Hour

// signOut ends the session of this browser, if it has one.
func (v *visit) signOut() error {
	if v.cookie != "" {
		if err := v.cfg.Sessions.SignOut(v.ctx, v.cookie); err != nil {
			return err
		}
	}
	v.setCookie("")
	v.w.Header().Set("Clear-Site-Data", `"cache"`)
	return nil
}

// sessionPut keeps a small value with the session, for what must not stand in an address.
func (v *visit) sessionPut(key, value string) error {
	return v.cfg.Sessions.Put(v.ctx, v.cookie, key, value)
}

// sessionPop takes a value out of the session. It is "" if there is none.
func (v *visit) sessionPop(key string) (string, error) {
	return v.cfg.Sessions.Pop(v.ctx, v.cookie, key)
}
