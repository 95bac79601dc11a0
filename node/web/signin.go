package web

import (
	"crypto/rand"
	"errors"
	"net/http"
	"net/url"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/certs"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func signInRoutes(r router) {
	r.Open("GET /masuk", (*PageRequest).signInPage, OnlyForm)
	r.Open("POST /masuk", (*PageRequest).signIn, "signIn")
	r.Open("GET /masuk/pertama", Unfilled((*PageRequest).showFirst), OnlyForm)
	r.Open("POST /masuk/pertama", (*PageRequest).first, "claimFirst")
	r.Page("GET /masuk/ulang", (*PageRequest).againPage, OnlyForm, NoRight)
	r.Page("POST /masuk/ulang", (*PageRequest).again, "createToken", NoRight)
	r.Open("POST /keluar", (*PageRequest).leave, "endLogin")
	r.Open("GET /tutup", (*PageRequest).closedPage, QuickExit)
	linkRoutes(r)
	r.Public().Open("GET /tutup", (*PageRequest).closedPage, QuickExit)
}

// cookieName has the code of the balai in it: browsers keep cookies apart by
// host and not by port, and several balai may share a host. Over HTTPS the cookie
// is tied to this host.
func (s *Site) cookieName() string { return s.cookieNameAt(s.cfg.Balai) }

func (s *Site) cookieNameAt(balai domain.BalaiCode) string {
	if s.cfg.Secure {
		return "__Host-serasi-" + string(balai)
	}
	return "serasi-" + string(balai)
}

// setCookie gives the browser a new session. A lock or a sign-out that the browser remembers was about the one before.
func (v *PageRequest) setCookie(session string) {
	v.SendCookie(v.site.cookieName(), session)
	v.SendCookie(v.lockCookie(), "")
}

// SendCookie sets a cookie until the browser closes. An empty value deletes it.
func (v *PageRequest) SendCookie(name, value string) { v.KeepCookie(name, value, 0) }

// KeepCookie sends a cookie that a browser keeps for so long; zero: until it closes.
func (v *PageRequest) KeepCookie(name, value string, span time.Duration) {
	c := &http.Cookie{
		Name:     name,
		Value:    value,
		Path:     "/",
		Secure:   v.Secure,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
		MaxAge:   int(span.Seconds()),
	}
	if value == "" {
		c.MaxAge = -1
	}
	http.SetCookie(v.Response, c)
}

// BrowserCookie ends the name of the cookie by which a browser is known again after
// its session: somebody who guesses the password elsewhere cannot lock its owner out.
const BrowserCookie = "-kenal"

// BrowserSecret is the secret of the visitor's browser, a new one if it has none.
func (v *PageRequest) BrowserSecret() string {
	if c, err := v.Request.Cookie(v.site.cookieName() + BrowserCookie); err == nil && c.Value != "" {
		return c.Value
	}
	return rand.Text() + rand.Text()
}

// findSession reads who the visitor is. If the session is over, the actor is zero.
// An unattended request does not keep the session alive.
func (v *PageRequest) findSession(isUnattended bool) (by domain.Actor, s access.Session, err error) {
	ctx := v.Ctx
	if isUnattended {
		ctx = access.Unattended(ctx)
	}
	cookie := v.CookieValue(v.site.cookieName())
	if cookie == "" {
		return domain.Actor{}, access.Session{}, nil
	}
	by, s, err = v.site.cfg.Sessions.Session(ctx, cookie)
	if errors.Is(err, domain.Unknown) {
		return domain.Actor{}, access.Session{}, nil
	}
	v.cookie = cookie
	return by, s, err
}

// Hidden fields of the sign-in page: where to go on, and what was being sent
// when the session ended.
const (
	FieldBack = "_kembali"
	FieldKept = "_isi"
)

// querySession is set by the script, when it asks for a page because the session of an open tab has changed.
const querySession = "sesi"

func (v *PageRequest) signInPage() error {
	if v.SignedIn() {
		return v.Redirect(paths.Local(v.Query("kembali")))
	}
	f := v.Form()
	f.Set(FieldBack, paths.Local(v.Query("kembali")))
	return v.showSignIn(f, http.StatusOK)
}

func (v *PageRequest) showSignIn(f *ui.Form, status int) error {
	f.Action = "/masuk"
	if f.Bad() {
		status = http.StatusUnprocessableEntity
	}
	p, isKept := ui.PageProps{Title: v.T("door.title"), Lead: v.SiteName, Form: f, NoSession: !v.SignedIn()}, f.Value(FieldKept) != ""
	if v.session.Locked {
		p.Title, p.Lead = v.T("door.locked"), v.T("door.locked.whose", "name", v.session.Name)
		return v.ShowStatus(status, p, lockedBody(f, v.session.Name, isKept))
	}
	if v.Query(querySession) != "" { // the script shows this page in place of one whose session has ended
		p.Lead = v.T("door.ended")
	}
	return v.ShowStatus(status, p, signInBody(f, isKept))
}

// askSignIn shows the sign-in page in place of a page, and keeps what was sent:
// after signing in it stands in its form again.
func (v *PageRequest) askSignIn() error {
	f := ui.NewForm(nil)
	if v.Request.Method != http.MethodPost {
		return v.Redirect(signInAddress(v.Request))
	}
	f.Set(FieldBack, v.back())
	if sent := v.Request.PostForm; !repeatable[v.route] && (sent.Get("_draf") != "" || len(v.writtenIn("", sent)) > 0) {
		f.Set(FieldKept, v.Request.PostForm.Encode())
	}
	return v.showSignIn(f, http.StatusUnauthorized)
}

// signInAddress is that of the sign-in page which leads on to the page that r asked for.
func signInAddress(r *http.Request) string {
	if r.Method != http.MethodGet || r.URL.RequestURI() == "/" {
		return "/masuk"
	}
	query := "kembali=" + url.QueryEscape(r.URL.RequestURI())
	if len(query) > maxQuery {
		query = "kembali=" + url.QueryEscape(r.URL.Path)
	}
	return "/masuk?" + query
}

func (v *PageRequest) signIn() error {
	f := v.Form()
	in := access.SignIn{
		Login:    f.Value("login"),
		Password: f.Value("password"),
		Code:     f.Trim("code"),
		Source:   v.RemoteHost(),
		Browser:  v.BrowserSecret(),
	}
	var err error
	if v.session.Locked {
		err = v.site.cfg.Sessions.StepUp(v.Ctx, v.cookie, in)
	} else if v.cookie, v.session, err = v.site.cfg.Sessions.SignIn(v.Ctx, in); err == nil {
		v.setCookie(v.cookie)
		v.KeepCookie(v.site.cookieName()+BrowserCookie, in.Browser, CookieYear)
	}
	switch {
	case errors.Is(err, access.ErrPasswordLost):
		return v.Redirect(access.PasswordPage)
	case errors.Is(err, domain.Unknown), errors.Is(err, domain.TooMany), errors.Is(err, domain.Invalid):
		f.Words = v.ErrorText(err)
		return v.showSignIn(f, http.StatusUnprocessableEntity)
	case err != nil:
		return err
	}
	back := paths.Local(f.Value(FieldBack))
	kept, err := url.ParseQuery(f.Value(FieldKept))
	if err != nil || len(kept) == 0 {
		return v.Redirect(back)
	}
	if v.By, _, err = v.site.cfg.Sessions.Session(v.Ctx, v.cookie); err != nil {
		return err
	}
	if err := CheckFormIsOf(v.sessionUser(), kept); err != nil {
		return err
	}
	if led := v.EarlierRedirect(v.By.User, kept); led != "" { // it was sent, and only the answer was lost
		v.Flash(v.T("sent.already"))
		return v.Redirect(led)
	}
	if kept.Get("_draf") != "" && v.KeepDraft(kept, back) == nil {
		return v.Redirect(back)
	}
	return v.Show(ui.PageProps{Title: v.T("typed.title")}, keptBody(v.writtenIn(kept.Get("_draf"), kept), back))
}

// leave signs out or locks the session, for a page without script and for the page of a locked session.
func (v *PageRequest) leave() error {
	if v.Request.PostForm.Get("cara") == "tutup" {
		if err := v.lockSession(v.cookie); err != nil {
			return err
		}
		return v.Redirect("/tutup")
	}
	if err := v.SignOut(); err != nil {
		return err
	}
	return v.Redirect("/masuk")
}

// closedPage says nothing about what was on the screen.
func (v *PageRequest) closedPage() error {
	noSession := !v.SignedIn() && !v.PublicPort
	v.By = domain.Actor{}
	if v.Query(querySession) != "" { // the script has left a page whose user is gone
		return v.Show(ui.PageProps{Title: v.T("door.gone"), Lead: v.T("door.gone.why")}, ui.Buttons(ui.GoTo("/", v.T("door.gone.on")).Filled()))
	}
	if v.session.Locked {
		return v.signInPage()
	}
	return v.Show(ui.PageProps{Title: v.T("door.neutral"), NoSession: noSession}, neutralBody(v.Now()))
}

func (v *PageRequest) showFirst(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("door.first"), Lead: v.T("door.first.why"), Form: f}, firstBody(f))
}

func (v *PageRequest) first() error {
	f := v.Form()
	err := v.site.cfg.Sessions.ClaimFirst(v.Ctx, f.Trim("code"), f.Trim("login"), f.Value("password"))
	if v.MarkFaults(f, err) {
		return v.showFirst(f)
	}
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.TooMany) {
		f.Words = v.ErrorText(err)
		return v.showFirst(f)
	}
	if err != nil {
		return err
	}
	return v.Redirect("/masuk")
}

// CookieYear is a long time for a cookie that holds no secret.
const CookieYear = 365 * 24 * time.Hour

// SignOut ends the session of this browser, if it has one.
func (v *PageRequest) SignOut() error { return v.endSession(v.cookie) }

func (v *PageRequest) endSession(cookie string) error {
	if cookie != "" {
		if err := v.site.cfg.Sessions.SignOut(v.Ctx, cookie); err != nil {
			return err
		}
	}
	v.SendCookie(v.site.cookieName(), "")
	v.leaveTraining()
	v.Response.Header().Set("Clear-Site-Data", `"cache"`)
	return nil
}

// SessionPut keeps a small value with the session, for what must not stand in an address.
func (v *PageRequest) SessionPut(key, value string) error {
	return v.site.cfg.Sessions.Put(v.Ctx, v.cookie, key, value)
}

// SessionGet reads a value of the session. It is "" if there is none.
func SessionGet(v *PageRequest, key string) (string, error) {
	return v.site.cfg.Sessions.Get(v.Ctx, v.cookie, key)
}

// Certificate describes the certificate of the staff's port.
func (v *PageRequest) Certificate() certs.StaffCertificate {
	if v.site.cfg.Certificate == nil {
		return certs.StaffCertificate{Source: certs.PlainHTTP}
	}
	return v.site.cfg.Certificate()
}

// CookieValue is "" for a cookie that the browser did not send.
func (v *PageRequest) CookieValue(name string) string {
	if c, err := v.Request.Cookie(name); err == nil {
		return c.Value
	}
	return ""
}

// CookieName is the name of the session's cookie. The names of an area's own cookies begin with it.
func (v *PageRequest) CookieName() string { return v.site.cookieName() }
