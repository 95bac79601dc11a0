package web

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) accountRoutes() {
	s.page("GET /akun", (*visit).accountPage, "me listLogins listTokens", noRight)
	s.page("GET /akun/sandi", unfilled((*visit).showPassword), OnlyForm, noRight)
	s.page("POST /akun/sandi", (*visit).password, "setPassword", noRight)
	s.page("GET /akun/kode", (*visit).factorPage, OnlyForm, noRight)
	s.page("POST /akun/kode", (*visit).startFactor, "startSecondFactor", noRight)
	s.page("POST /akun/kode/sah", (*visit).confirmFactor, "confirmSecondFactor", noRight)
	s.page("GET /akun/kabar", unfilled((*visit).showAlerts), "getAlerts", noRight)
	s.page("POST /akun/kabar", (*visit).saveAlerts, "setAlerts", noRight)
	s.page("POST /akun/kabar/sampai", (*visit).confirmAlerts, "confirmAlerts", noRight)
	s.page("POST /akun/sesi", (*visit).endLogins, "endLogin endLogins", noRight)
	s.page("GET /akun/token", unfilled((*visit).showToken), OnlyForm, noRight)
	s.page("POST /akun/token", (*visit).createToken, "createToken", noRight)
	s.page("POST /akun/token/cabut", (*visit).revokeToken, "revokeToken", noRight)
}

// liveTokens are the tokens that still work.
func liveTokens(all []access.Token, at time.Time) []access.Token {
	return slices.DeleteFunc(slices.Clone(all), func(t access.Token) bool { return t.Revoked || !at.Before(t.Expires) })
}

func (v *visit) accountPage() error {
	u, errSelf := v.cfg.People.Self(v.ctx, v.by)
	logins, errLogins := v.cfg.Logins.Logins(v.ctx, v.by, v.by.User)
	tokens, errTokens := v.cfg.People.Tokens(v.by, v.by.User)
	alerts, errAlerts := v.cfg.People.Alerts(v.ctx, v.by)
	if err := cmp.Or(errSelf, errLogins, errTokens, errAlerts); err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("account.title")}, accountBody(v, u, alerts, logins, liveTokens(tokens, v.now())))
}

func (v *visit) accountFacts(u casework.User) (f facts) {
	f.add(v.t("user.login"), u.Login)
	f.add(v.t("user.roles"), roleWords(v, u.Roles))
	f.add(v.t("user.unit"), u.Unit)
	f.add(v.t("account.grants"), strings.Join(v.codes("secrecy", stringsIn(v.by.Grants)), ", "))
	return f
}

// alertAddresses names the addresses that the node really sends to.
func alertAddresses(a access.Alerts) string {
	if !a.Ways.Mail {
		a.Address.Mail = ""
	}
	if !a.Ways.Phone {
		a.Address.Phone = ""
	}
	return joinNonEmpty(a.Address.Mail, a.Address.Phone)
}

func (v *visit) showAlerts(f *ui.Form) error {
	a, err := v.cfg.People.Alerts(v.ctx, v.by)
	if err != nil {
		return err
	}
	if !f.Bad() {
		ui.Fill(f, a.Address, "mail", "phone")
	}
	return v.show(ui.PageProps{Title: v.t("account.alerts"), Lead: v.t("account.alerts.what"), Form: f}, alertsBody(v, f, a))
}

func (v *visit) confirmAlerts() error {
	f := v.plain()
	if _, err := v.cfg.People.ConfirmAlerts(v.ctx, v.by, access.AlertWays{Mail: f.Has("way", "mail"), Phone: f.Has("way", "phone")}); err != nil {
		return err
	}
	return v.done(nil, "/akun", v.t("alerts.arrived"))
}

func (v *visit) saveAlerts() error {
	f := v.plain()
	_, err := v.cfg.People.SetAlerts(v.ctx, v.by, ui.Read[access.AlertAddress](f))
	return v.finish(f, err, v.showAlerts, "/akun", v.t("account.alerts.saved"))
}

func (v *visit) showPassword(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("account.password"), Form: f}, passwordBody(f))
}

func (v *visit) password() error {
	f := v.plain()
	err := v.cfg.People.SetPassword(v.ctx, v.by, v.by.User, f.Value("old"), f.Value("password"))
	if errors.Is(err, casework.TooMany) {
		f.Words = v.say(err)
		return v.showPassword(f)
	}
	return v.finish(f, err, v.showPassword, "/akun", v.t("account.password.done"))
}

func (v *visit) factorPage() error {
	u, err := v.cfg.People.Self(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.plain()
	return v.show(ui.PageProps{Title: v.t("factor.title"), Form: f}, factorBody(f, u.SecondFactor))
}

// startFactor shows a new secret, this once: it stands on no page that can be
// loaded again.
func (v *visit) startFactor() error {
	secret, err := v.cfg.People.StartSecondFactor(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := formTo("/akun/kode/sah")
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("factor.title"), Form: f}, secretBody(f, secret))
}

// confirmFactor shows the recovery codes, this once.
func (v *visit) confirmFactor() error {
	f := v.plain()
	codes, err := v.cfg.People.ConfirmSecondFactor(v.ctx, v.by, f.Trim("first"))
	if err != nil {
		return v.showFaults(f, err, func(f *ui.Form) error {
			return v.show(ui.PageProps{Title: v.t("factor.title"), Form: f}, confirmBody(f))
		})
	}
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("factor.recovery")}, recoveryBody(v.t("factor.done"), codes, false))
}

func (v *visit) endLogins() error {
	if id := v.plain().Value("sesi"); id != "" {
		return v.pressed(v.cfg.Logins.EndLogin(v.ctx, v.by, v.by.User, id), "/akun", v.t("account.logins.ended"))
	}
	return v.pressed(v.cfg.Logins.EndLogins(v.ctx, v.by, v.by.User), "/akun", v.t("account.logins.ended"))
}

func (v *visit) showToken(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("token.new"), Form: f}, newTokenBody(v, f))
}

func (v *visit) scopeOptions() []ui.Option {
	all := []access.Scope{access.ScopeRead, access.ScopeWrite, access.ScopeHandoff, access.ScopeNode, access.ScopeStepUp}
	return v.options("scope", stringsIn(all)...)
}

// createToken shows the token, this once.
func (v *visit) createToken() error {
	f := v.plain()
	in := ui.Read[access.NewToken](f)
	in.Days = numberOrZero(f, "days")
	bearer, t, err := v.cfg.People.CreateToken(v.ctx, v.by, in)
	if err != nil {
		return v.showFaults(f, err, v.showToken)
	}
	v.fresh = true
	return v.show(ui.PageProps{Title: v.t("token.made")}, tokenBody(bearer, t))
}

func (v *visit) revokeToken() error {
	return v.pressed(v.cfg.People.RevokeToken(v.ctx, v.by, v.plain().Value("token")), "/akun", v.t("token.revoked"))
}
