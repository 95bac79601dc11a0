package partnerui

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// agentVisit is a visit of somebody who works for a partner. The actor of the embedded visit
// stays empty, so every use case of the staff refuses it.
type agentVisit struct {
	*pageRequest
	desk  *partnerintake.PartnerService
	agent partnerintake.Agent
	token string // the value of the session's cookie
	waits int    // how many things wait for the agent, on the page that counts them
}

// agentRoute adds a page for agents with a right or, if right is empty, for anybody.
func agentRoute(r router, pattern string, right partnerintake.Right, p func(*agentVisit) error) {
	r.Open(pattern, func(plain *pageRequest) (err error) {
		v := &agentVisit{pageRequest: plain, desk: plain.Intake.Desk()}
		v.token = v.CookieValue(referralparts.AgentCookie(v.PageRequest))
		page := func(*web.PageRequest) error { return p(v) }
		if right == "" {
			return v.OnceFor("", page)
		}
		if v.agent, err = v.desk.Agent(v.Ctx, v.token); errors.Is(err, domain.Unknown) {
			return v.askToSignIn()
		} else if err != nil {
			return err
		}
		if err := v.desk.Admit(v.Ctx, v.agent, right); err != nil {
			return err
		}
		return v.OnceFor(v.agent.ID(), page)
	}, web.OnlyPublic)
}

// showInFrame shows a page with the agent's menu.
func (v *agentVisit) showInFrame(p ui.PageProps, body templ.Component) error {
	return v.Show(referralparts.WithAgentMenu(v.PageRequest, v.Intake, p, v.agent, v.token, v.waits), body)
}

// finish shows a form again with its faults, or leads on to a page that says what was done.
func (v *agentVisit) finish(f *ui.Form, err error, again func(*ui.Form) error, path, told string) error {
	if err != nil {
		return v.ShowFaults(f, err, again)
	}
	_ = v.desk.Sessions().Put(v.Ctx, v.token, "flash", told) // the work is stored even if this is not
	return v.Redirect(path)
}

// askToSignIn carries a form whose session has ended through the sign-in page.
func (v *agentVisit) askToSignIn() error {
	if v.Request.Method != http.MethodPost || v.Request.PostForm.Has("password") {
		return v.Redirect("/meja/masuk")
	}
	f := ui.NewForm(url.Values{web.FieldBack: {v.Request.URL.Path}, web.FieldKept: {v.Request.PostForm.Encode()}})
	return v.showSignInForm(f, http.StatusUnauthorized)
}

func (v *agentVisit) signInForm() error { return v.showSignInForm(v.Form(), http.StatusOK) }

func (v *agentVisit) showSignInForm(f *ui.Form, status int) error {
	f.Action = "/meja/masuk"
	return v.ShowStatus(status, ui.PageProps{Title: v.T("agent.signin"), Lead: v.SiteName, Form: f}, agentSignInBody(v.pageRequest, f))
}

func (v *agentVisit) beginSession() (err error) {
	f := v.Form()
	in := access.SignIn{Login: f.Value("login"), Password: f.Value("password"), Code: f.Trim("code")}
	in.Source, in.Browser = v.RemoteHost(), v.BrowserSecret()
	if v.token, _, err = v.desk.Sessions().SignIn(v.Ctx, in); err == nil {
		v.agent, err = v.desk.Agent(v.Ctx, v.token)
	}
	if errors.Is(err, domain.Unknown) || errors.Is(err, domain.TooMany) {
		f.Words = v.ErrorText(err)
		return v.showSignInForm(f, http.StatusUnprocessableEntity)
	} else if err != nil {
		return err
	}
	v.SendCookie(referralparts.AgentCookie(v.PageRequest), v.token)
	v.KeepCookie(v.CookieName()+web.BrowserCookie, in.Browser, web.CookieYear)
	kept, _ := url.ParseQuery(f.Value(web.FieldKept)) // what can be read of it
	if err := web.CheckFormIsOf(v.agent.ID(), kept); err != nil {
		return err
	}
	if led := v.EarlierRedirect(v.agent.ID(), kept); led != "" {
		return v.Redirect(led)
	}
	kept.Del(web.FieldNumber)
	resend := ui.NewForm(kept)
	if resend.Action = paths.Local(f.Value(web.FieldBack)); len(kept) == 0 || !strings.HasPrefix(resend.Action, "/meja/") {
		return v.Redirect("/meja")
	}
	return v.showInFrame(ui.PageProps{Title: v.T("door.kept")}, agentResendBody(v.pageRequest, resend))
}

func (v *agentVisit) endSession() error {
	if _, _, err := v.desk.Sessions().Session(v.Ctx, v.token); err == nil { // a stranger causes no write
		if err := v.desk.Sessions().SignOut(v.Ctx, v.token); err != nil {
			return err
		}
	}
	v.SendCookie(referralparts.AgentCookie(v.PageRequest), "")
	v.Response.Header().Set("Clear-Site-Data", `"cache"`)
	return v.Redirect("/meja/masuk")
}

func (v *agentVisit) showLinkCodeForm(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("link.title"), Lead: v.SiteName, Form: f}, web.LinkCodeForm("", f))
}

// setUpAccount takes the code of a link, and then the password that its owner chooses.
func (v *agentVisit) setUpAccount() error {
	f := v.Form()
	code := web.LinkCodeIn(f)
	l, err := v.desk.Sessions().BehindLink(v.Ctx, code, v.RemoteHost())
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.TooMany) {
		f.Words = v.ErrorText(err)
		return v.showLinkCodeForm(f)
	} else if err != nil {
		return err
	}
	show := func(f *ui.Form) error {
		page := ui.PageProps{Title: v.T("link.title"), Head: v.T("link.welcome", "name", l.Name), Form: f}
		page.Lead = v.T("link.until", "time", i18n.Time(v.Ctx, l.Expires))
		return v.Show(page, agentLinkBody(v.pageRequest, f, l))
	}
	if !f.Values.Has("password") || !v.TypedTwiceAlike(f) {
		return show(f)
	}
	claim := access.LinkClaim{Code: code, Password: f.Value("password"), First: f.Trim("first"), Source: v.RemoteHost()}
	if v.token, _, err = v.desk.Sessions().ClaimLink(v.Ctx, claim); err == nil {
		v.SendCookie(referralparts.AgentCookie(v.PageRequest), v.token)
	}
	return v.finish(f, err, show, "/meja", v.T("link.done"))
}

func (v *agentVisit) showPasswordForm(f *ui.Form) error {
	page := ui.PageProps{Title: v.T("account.password.do"), Lead: v.T("account.password.more"), Form: f}
	return v.showInFrame(page, agentPasswordBody(v.pageRequest, f))
}

func (v *agentVisit) changePassword() error {
	f := v.Form()
	if !v.TypedTwiceAlike(f) {
		return v.showPasswordForm(f)
	}
	err := v.desk.SetPassword(v.Ctx, v.agent, f.Value("old"), f.Value("password"))
	return v.finish(f, err, v.showPasswordForm, "/meja", v.T("account.password.done"))
}
