package web

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// agentVisit is a visit of somebody who works for a partner. The actor of the embedded visit
// stays empty, so every use case of the staff refuses it.
type agentVisit struct {
	*visit
	desk  *district.Desk
	agent district.Agent
	token string // the value of the session's cookie
	waits int    // how many things wait for the agent, on the page that counts them
}

// agentRoute adds a page for agents with a right or, if right is empty, for anybody.
func (s *Site) agentRoute(pattern string, right district.Right, p func(*agentVisit) error) {
	s.open(pattern, func(plain *visit) (err error) {
		v := &agentVisit{visit: plain, desk: plain.cfg.District.Desk()}
		v.token = v.cookieValue(v.agentCookie())
		page := func(*visit) error { return p(v) }
		if right == "" {
			return v.onceFor("", page)
		}
		if v.agent, err = v.desk.Agent(v.ctx, v.token); errors.Is(err, casework.Unknown) {
			return v.askToSignIn()
		} else if err != nil {
			return err
		}
		if err := v.desk.Admit(v.ctx, v.agent, right); err != nil {
			return err
		}
		return v.onceFor(v.agent.ID(), page)
	}, onlyPublic)
}

// agentCookie is the name of the cookie that holds the session of a partner's agent.
func (v *visit) agentCookie() string { return v.cookieName() + "-mitra" }

// showInFrame shows a page with the agent's menu.
func (v *agentVisit) showInFrame(p ui.PageProps, body templ.Component) error {
	return v.show(v.withAgentMenu(p, v.agent, v.token, v.waits), body)
}

// withAgentMenu gives a page the menu and the flash of the partner's agent whose session is token.
func (v *visit) withAgentMenu(p ui.PageProps, agent district.Agent, token string, waiting int) ui.PageProps {
	p.User, p.SignOut = agent.Name, "/meja/keluar"
	p.Nav = []ui.NavItem{{Href: "/meja", Label: v.t("agent.list"), Count: waiting}}
	if agent.May(district.MayCount) {
		p.Nav = append(p.Nav, ui.NavItem{Href: "/meja/tempat", Label: v.t("partner.places")})
	}
	p.Nav = append(p.Nav, ui.NavItem{Href: "/meja/akun", Label: v.t("account.password")})
	for i, item := range p.Nav {
		p.Nav[i].Current = item.Href == v.r.URL.Path
	}
	p.Flash, _ = v.cfg.District.Desk().Sessions().Pop(v.ctx, token, "flash") // the page is right without it
	return p
}

// finish shows a form again with its faults, or leads on to a page that says what was done.
func (v *agentVisit) finish(f *ui.Form, err error, again func(*ui.Form) error, path, told string) error {
	if err != nil {
		return v.showFaults(f, err, again)
	}
	_ = v.desk.Sessions().Put(v.ctx, v.token, "flash", told) // the work is stored even if this is not
	return v.to(path)
}

// askToSignIn carries a form whose session has ended through the sign-in page.
func (v *agentVisit) askToSignIn() error {
	if v.r.Method != http.MethodPost || v.r.PostForm.Has("password") {
		return v.to("/meja/masuk")
	}
	f := ui.NewForm(url.Values{fieldBack: {v.r.URL.Path}, fieldKept: {v.r.PostForm.Encode()}})
	return v.showSignInForm(f, http.StatusUnauthorized)
}

func (v *agentVisit) signInForm() error { return v.showSignInForm(v.plain(), http.StatusOK) }

func (v *agentVisit) showSignInForm(f *ui.Form, status int) error {
	f.Action = "/meja/masuk"
	return v.write(status, ui.PageProps{Title: v.t("agent.signin"), Lead: v.cfg.Name, Form: f}, agentSignInBody(v.visit, f))
}

func (v *agentVisit) beginSession() (err error) {
	f := v.plain()
	in := access.SignIn{Login: f.Value("login"), Password: f.Value("password"), Code: f.Trim("code")}
	in.Source, in.Browser = v.source(), v.browser()
	if v.token, _, err = v.desk.Sessions().SignIn(v.ctx, in); err == nil {
		v.agent, err = v.desk.Agent(v.ctx, v.token)
	}
	if errors.Is(err, casework.Unknown) || errors.Is(err, casework.TooMany) {
		f.Words = v.say(err)
		return v.showSignInForm(f, http.StatusUnprocessableEntity)
	} else if err != nil {
		return err
	}
	v.sendCookie(v.agentCookie(), v.token)
	v.keepCookie(v.cookieName()+browserCookie, in.Browser, year)
	kept, _ := url.ParseQuery(f.Value(fieldKept)) // what can be read of it
	if led := v.earlierRedirect(v.agent.ID(), kept); led != "" {
		return v.to(led)
	}
	kept.Del(fieldNumber)
	resend := ui.NewForm(kept)
	if resend.Action = localPath(f.Value(fieldBack)); len(kept) == 0 || !strings.HasPrefix(resend.Action, "/meja/") {
		return v.to("/meja")
	}
	return v.showInFrame(ui.PageProps{Title: v.t("door.kept")}, agentResendBody(v.visit, resend))
}

func (v *agentVisit) endSession() error {
	if _, _, err := v.desk.Sessions().Session(v.ctx, v.token); err == nil { // a stranger causes no write
		if err := v.desk.Sessions().SignOut(v.ctx, v.token); err != nil {
			return err
		}
	}
	v.sendCookie(v.agentCookie(), "")
	v.w.Header().Set("Clear-Site-Data", `"cache"`)
	return v.to("/meja/masuk")
}

func (v *agentVisit) showLinkCodeForm(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("link.title"), Lead: v.cfg.Name, Form: f}, linkCodeForm("", f))
}

// setUpAccount takes the code of a link, and then the password that its owner chooses.
func (v *agentVisit) setUpAccount() error {
	f := v.plain()
	code := linkCodeIn(f)
	l, err := v.desk.Sessions().BehindLink(v.ctx, code, v.source())
	if errors.Is(err, casework.Forbidden) || errors.Is(err, casework.TooMany) {
		f.Words = v.say(err)
		return v.showLinkCodeForm(f)
	} else if err != nil {
		return err
	}
	show := func(f *ui.Form) error {
		page := ui.PageProps{Title: v.t("link.title"), Head: v.t("link.welcome", "name", l.Name), Form: f}
		page.Lead = v.t("link.until", "time", words.Time(v.ctx, l.Expires))
		return v.show(page, agentLinkBody(v.visit, f, l))
	}
	if !f.Values.Has("password") || !v.typedTwiceAlike(f) {
		return show(f)
	}
	claim := access.LinkClaim{Code: code, Password: f.Value("password"), First: f.Trim("first"), Source: v.source()}
	if v.token, _, err = v.desk.Sessions().ClaimLink(v.ctx, claim); err == nil {
		v.sendCookie(v.agentCookie(), v.token)
	}
	return v.finish(f, err, show, "/meja", v.t("link.done"))
}

func (v *visit) typedTwiceAlike(f *ui.Form) bool {
	if f.Value("password") != f.Value("again") {
		f.Faults = []casework.Fault{{Field: "again", Words: v.t("link.apart")}}
	}
	return !f.Bad()
}

func (v *agentVisit) showPasswordForm(f *ui.Form) error {
	page := ui.PageProps{Title: v.t("account.password.do"), Lead: v.t("account.password.more"), Form: f}
	return v.showInFrame(page, agentPasswordBody(v.visit, f))
}

func (v *agentVisit) changePassword() error {
	f := v.plain()
	if !v.typedTwiceAlike(f) {
		return v.showPasswordForm(f)
	}
	err := v.desk.SetPassword(v.ctx, v.agent, f.Value("old"), f.Value("password"))
	return v.finish(f, err, v.showPasswordForm, "/meja", v.t("account.password.done"))
}
