package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) userRoutes() {
	s.page("GET /pengguna", (*visit).usersPage, "listUsers", casework.ManageUsers)
	s.page("GET /pengguna/baru", unfilled((*visit).showNewUser), OnlyForm, casework.ManageUsers)
	s.page("POST /pengguna/baru", (*visit).newUser, "createUser", casework.ManageUsers)
	s.page("GET /pengguna/kode", unfilled((*visit).showPolicy), "getFactorPolicy", casework.ManageUsers)
	s.page("POST /pengguna/kode", (*visit).policy, "setFactorPolicy", casework.ManageUsers)
	s.page("GET /pengguna/{id}", unfilled((*visit).showUser), "listUsers listLogins listTokens", casework.ManageUsers)
	s.page("POST /pengguna/{id}", (*visit).changeUser, "changeUser", casework.ManageUsers)
	s.page("GET /pengguna/{id}/sandi", unfilled((*visit).showUser), "listUsers listLogins listTokens", casework.ManageUsers) // an old address: a password is for its owner to choose
	s.page("POST /pengguna/{id}/kode", (*visit).dropFactor, "dropSecondFactor", casework.ManageUsers)
	s.page("POST /pengguna/{id}/tautan", (*visit).giveLink, "linkUser", casework.ManageUsers)
	s.page("POST /pengguna/{id}/sesi", (*visit).endUserLogins, "endLogins", casework.ManageUsers)
	s.page("POST /pengguna/{id}/token", (*visit).revokeUserToken, "revokeToken", casework.ManageUsers)
	s.page("GET /penegasan", (*visit).secondsPage, "listSeconds", casework.Confirm)
	s.page("POST /penegasan/{tegas}", (*visit).answerSecond, "confirmSecond refuseSecond", casework.Confirm)
	s.setting("/pengguna", (*visit).accountsState)
}

// allRoles are all there are, in the order of the page.
var allRoles = []casework.Role{
	casework.Worker, casework.FrontDesk, casework.Supervisor, casework.Head,
	access.Psychologist, access.Nurse, access.Therapist, access.Carer, access.Instructor, access.Companion,
	access.Secretariat, casework.DPO, casework.Auditor, casework.AdminIT, access.Watcher, access.Ministry,
}

func (v *visit) roleOptions() []ui.Option { return v.options("role", stringsIn(allRoles)...) }

// An accountState is a tag in the list of users, and a filter above it.
type accountState struct{ query, label, kind string }

var (
	accountUnclaimed  = accountState{"menunggu", "user.unclaimed", ui.Wait}
	accountOneFactor  = accountState{"sandi", "user.factor.off", ui.Plain}
	accountTwoFactors = accountState{"kode", "user.factor.on", ui.Good}
	accountDisabled   = accountState{"nonaktif", "user.disabled", ui.Bad}
)

func accountStateOf(u casework.User) accountState {
	switch {
	case u.Disabled:
		return accountDisabled
	case u.Unclaimed:
		return accountUnclaimed
	case u.SecondFactor:
		return accountTwoFactors
	}
	return accountOneFactor
}

// usersPage lists the accounts, 25 a page, those in use first.
func (v *visit) usersPage() error {
	all, err := v.cfg.People.List(v.by)
	if err != nil {
		return err
	}
	slices.SortStableFunc(all, func(a, b casework.User) int {
		switch {
		case a.Disabled != b.Disabled && b.Disabled:
			return -1
		case a.Disabled != b.Disabled:
			return 1
		}
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	chosen := v.query("keadaan")
	chips := []ui.NavItem{{Href: "/pengguna", Label: v.t("privacy.all"), Count: len(all), Current: chosen == ""}}
	shown := all
	for _, state := range []accountState{accountUnclaimed, accountOneFactor, accountTwoFactors, accountDisabled} {
		users := slices.DeleteFunc(slices.Clone(all), func(u casework.User) bool { return accountStateOf(u) != state })
		if state.query == chosen {
			shown = users
		} else if len(users) == 0 {
			continue
		}
		chip := v.filterChip("keadaan", state.query, v.t(state.label))
		chip.Count = len(users)
		chips = append(chips, chip)
	}
	page, next := pageOf(v, shown, func(u casework.User) string { return string(u.ID) })
	return v.show(ui.PageProps{Title: v.t("user.title"), OwnHead: true}, usersBody(v, chips, page, next))
}

// showPolicy says who must have a second factor.
func (v *visit) showPolicy(f *ui.Form) error {
	p, err := v.cfg.People.FactorPolicy(v.ctx, v.by)
	if err != nil {
		return err
	}
	if !f.Bad() {
		ui.Fill(f, p, "roles")
	}
	return v.show(ui.PageProps{Title: v.t("user.policy"), Form: f}, policyBody(v, f))
}

func (v *visit) policy() error {
	f := v.plain()
	err := v.cfg.People.SetFactorPolicy(v.ctx, v.by, access.FactorPolicy{Roles: ui.Chosen[casework.Role](f, "roles")})
	return v.finish(f, err, v.showPolicy, "/pengguna", v.t("user.policy.saved"))
}

// showNewUser keeps no draft, because its form has a password.
func (v *visit) showNewUser(f *ui.Form) error {
	if !v.may(casework.ManageUsers) {
		_, err := v.cfg.People.List(v.by) // says why not, and records it
		return err
	}
	return v.show(ui.PageProps{Title: v.t("user.new"), Lead: v.t("user.new.more"), Form: f}, newUserBody(v, f))
}

func (v *visit) newUser() error {
	f := v.plain()
	in := ui.Read[access.NewUser](f, "login", "name", "roles", "unit")
	in.Password = f.Value("password") // blanks count
	u, err := v.cfg.People.Create(v.ctx, v.by, in)
	if err != nil {
		return v.showFaults(f, err, v.showNewUser)
	}
	if in.Password == "" {
		return v.showGiven(u)
	}
	return v.done(nil, "/pengguna/"+string(u.ID), v.t("user.made"))
}

// addressedUser returns the account of the address.
func (v *visit) addressedUser() (casework.User, error) {
	all, err := v.cfg.People.List(v.by)
	return oneOf(all, err, casework.NotFound.Because("there is no such account"), func(u casework.User) bool { return string(u.ID) == v.part("id") })
}

func (v *visit) showUser(f *ui.Form) error {
	u, err := v.addressedUser()
	if err != nil {
		return err
	}
	logins, errLogins := v.cfg.Logins.Logins(v.ctx, v.by, u.ID)
	tokens, errTokens := v.cfg.People.Tokens(v.by, u.ID)
	if err := cmp.Or(errLogins, errTokens); err != nil {
		return err
	}
	if !f.Bad() {
		ui.Fill(f, u, "name", "unit", "roles", "disabled")
	}
	return v.show(ui.PageProps{Title: v.t("user.one"), Head: u.Name, Form: f}, userBody(v, f, u, logins, liveTokens(tokens, v.now())))
}

func (v *visit) changeUser() error {
	f := v.plain()
	name, unit, disabled := f.Trim("name"), f.Trim("unit"), f.Has("disabled", "1")
	list := ui.Chosen[casework.Role](f, "roles")
	_, err := v.cfg.People.Change(v.ctx, v.by, casework.UserID(v.part("id")), v.version(),
		access.UserPatch{Name: &name, Unit: &unit, Disabled: &disabled, Roles: &list})
	return v.finish(f, err, v.showUser, v.r.URL.Path, v.t("user.saved"))
}

func (v *visit) dropFactor() error {
	err := v.cfg.People.DropSecondFactor(v.ctx, v.by, casework.UserID(v.part("id")))
	return v.pressed(err, "/pengguna/"+v.part("id"), v.t("user.factor.dropped"))
}

func (v *visit) endUserLogins() error {
	err := v.cfg.Logins.EndLogins(v.ctx, v.by, casework.UserID(v.part("id")))
	return v.pressed(err, "/pengguna/"+v.part("id"), v.t("user.logins.ended"))
}

func (v *visit) revokeUserToken() error {
	err := v.cfg.People.RevokeToken(v.ctx, v.by, v.plain().Value("token"))
	return v.pressed(err, "/pengguna/"+v.part("id"), v.t("token.revoked"))
}
