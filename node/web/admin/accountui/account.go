package accountui

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func accountRoutes(r router) {
	r.Page("GET /akun", (*pageRequest).accountPage, "me listLogins listTokens", web.NoRight)
	r.Page("GET /akun/sandi", web.Unfilled((*pageRequest).showPassword), web.OnlyForm, web.NoRight)
	r.Page("POST /akun/sandi", (*pageRequest).password, "setPassword", web.NoRight)
	r.Page("GET /akun/kode", (*pageRequest).factorPage, web.OnlyForm, web.NoRight)
	r.Page("POST /akun/kode", (*pageRequest).startFactor, "startSecondFactor", web.NoRight)
	r.Page("POST /akun/kode/sah", (*pageRequest).confirmFactor, "confirmSecondFactor", web.NoRight)
	r.Page("GET /akun/kabar", web.Unfilled((*pageRequest).showAlerts), "getAlerts", web.NoRight)
	r.Page("POST /akun/kabar", (*pageRequest).saveAlerts, "setAlerts", web.NoRight)
	r.Page("POST /akun/kabar/sampai", (*pageRequest).confirmAlerts, "confirmAlerts", web.NoRight)
	r.Page("POST /akun/sesi", (*pageRequest).endLogins, "endLogin endLogins", web.NoRight)
	r.Page("GET /akun/token", web.Unfilled((*pageRequest).showToken), web.OnlyForm, web.NoRight)
	r.Page("POST /akun/token", (*pageRequest).createToken, "createToken", web.NoRight)
	r.Page("POST /akun/token/cabut", (*pageRequest).revokeToken, "revokeToken", web.NoRight)
}

// liveTokens are the tokens that still work.
func liveTokens(all []access.Token, at time.Time) []access.Token {
	return slices.DeleteFunc(slices.Clone(all), func(t access.Token) bool { return t.Revoked || !at.Before(t.Expires) })
}

func (v *pageRequest) accountPage() error {
	u, errSelf := v.Accounts.Self(v.Ctx, v.By)
	logins, errLogins := v.Sessions.Logins(v.Ctx, v.By, v.By.User)
	tokens, errTokens := v.Accounts.Tokens(v.By, v.By.User)
	alerts, errAlerts := v.Accounts.Alerts(v.Ctx, v.By)
	if err := cmp.Or(errSelf, errLogins, errTokens, errAlerts); err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("account.title")}, accountBody(v, u, alerts, logins, liveTokens(tokens, v.Now())))
}

func (v *pageRequest) accountFacts(u domain.User) (f parts.Facts) {
	f.Add(v.T("user.login"), u.Login)
	f.Add(v.T("user.roles"), parts.RoleWords(v.PageRequest, u.Roles))
	f.Add(v.T("user.unit"), u.Unit)
	f.Add(v.T("account.grants"), strings.Join(parts.Codes(v.PageRequest, "secrecy", sliceutil.Strings(v.By.Grants)), ", "))
	return f
}

func (v *pageRequest) showAlerts(f *ui.Form) error {
	a, err := v.Accounts.Alerts(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if !f.Bad() {
		ui.Fill(f, a.Address, "mail", "phone")
	}
	return v.Show(ui.PageProps{Title: v.T("account.alerts"), Lead: v.T("account.alerts.what"), Form: f}, alertsBody(v, f, a))
}

func (v *pageRequest) confirmAlerts() error {
	f := v.Form()
	ways := access.AlertWays{Mail: f.Has("way", "mail"), Phone: f.Has("way", "phone")}
	if _, err := v.Accounts.ConfirmAlerts(v.Ctx, v.By, ways); err != nil {
		return err
	}
	return v.Done("/akun", v.T("alerts.arrived"))
}

func (v *pageRequest) saveAlerts() error {
	f := v.Form()
	_, err := v.Accounts.SetAlerts(v.Ctx, v.By, ui.Read[access.AlertAddress](f))
	return v.Finish(f, err, v.showAlerts, "/akun", v.T("account.alerts.saved"))
}

func (v *pageRequest) showPassword(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("account.password"), Form: f}, passwordBody(f))
}

func (v *pageRequest) password() error {
	f := v.Form()
	err := v.Accounts.SetPassword(v.Ctx, v.By, v.By.User, f.Value("old"), f.Value("password"))
	if errors.Is(err, domain.TooMany) {
		f.Words = v.ErrorText(err)
		return v.showPassword(f)
	}
	return v.Finish(f, err, v.showPassword, "/akun", v.T("account.password.done"))
}

func (v *pageRequest) factorPage() error {
	u, err := v.Accounts.Self(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	return v.Show(ui.PageProps{Title: v.T("factor.title"), Form: f}, factorBody(f, u.SecondFactor))
}

// startFactor shows a new secret, this once: it stands on no page that can be
// loaded again.
func (v *pageRequest) startFactor() error {
	secret, err := v.Accounts.StartSecondFactor(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := web.FormTo("/akun/kode/sah")
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("factor.title"), Form: f}, secretBody(f, secret))
}

// confirmFactor shows the recovery codes, this once.
func (v *pageRequest) confirmFactor() error {
	f := v.Form()
	codes, err := v.Accounts.ConfirmSecondFactor(v.Ctx, v.By, f.Trim("first"))
	if err != nil {
		return v.ShowFaults(f, err, func(f *ui.Form) error {
			return v.Show(ui.PageProps{Title: v.T("factor.title"), Form: f}, confirmBody(f))
		})
	}
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("factor.recovery")}, web.RecoveryBody(v.T("factor.done"), codes, false))
}

func (v *pageRequest) endLogins() error {
	if id := v.Form().Value("sesi"); id != "" {
		return v.Pressed(v.Sessions.EndLogin(v.Ctx, v.By, v.By.User, id), "/akun", v.T("account.logins.ended"))
	}
	return v.Pressed(v.Sessions.EndLogins(v.Ctx, v.By, v.By.User), "/akun", v.T("account.logins.ended"))
}

func (v *pageRequest) showToken(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("token.new"), Form: f}, newTokenBody(v, f))
}

func (v *pageRequest) scopeOptions() []ui.Option {
	return v.Options("scope", sliceutil.Strings(access.ScopesOf(v.By))...)
}

// createToken shows the token, this once.
func (v *pageRequest) createToken() error {
	f := v.Form()
	in := ui.Read[access.NewToken](f)
	in.Days = numberOrZero(f, "days")
	bearer, t, err := v.Accounts.CreateToken(v.Ctx, v.By, in)
	if err != nil {
		return v.ShowFaults(f, err, v.showToken)
	}
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("token.made")}, tokenBody(bearer, t))
}

func (v *pageRequest) revokeToken() error {
	return v.Pressed(v.Accounts.RevokeToken(v.Ctx, v.By, v.Form().Value("token")), "/akun", v.T("token.revoked"))
}

// numberOrZero is parts.NumberOrInvalid for a field that may stay empty.
func numberOrZero(f *ui.Form, name string) int {
	if f.Trim(name) == "" {
		return 0
	}
	return parts.NumberOrInvalid(f, name)
}
