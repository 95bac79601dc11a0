package accountui

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func userRoutes(r router) {
	r.Page("GET /pengguna", (*pageRequest).usersPage, "listUsers", domain.ManageUsers)
	r.Page("GET /pengguna/baru", web.Unfilled((*pageRequest).showNewUser), web.OnlyForm, domain.ManageUsers)
	r.Page("POST /pengguna/baru", (*pageRequest).newUser, "createUser", domain.ManageUsers)
	r.Page("GET /pengguna/kode", web.Unfilled((*pageRequest).showPolicy), "getFactorPolicy", domain.ManageUsers)
	r.Page("POST /pengguna/kode", (*pageRequest).policy, "setFactorPolicy", domain.ManageUsers)
	r.Page("GET /pengguna/{id}", web.Unfilled((*pageRequest).showUser), "listUsers listLogins listTokens", domain.ManageUsers)
	r.Page("POST /pengguna/{id}", (*pageRequest).changeUser, "changeUser", domain.ManageUsers)
	r.Page("POST /pengguna/{id}/kode", (*pageRequest).dropFactor, "dropSecondFactor", domain.ManageUsers)
	r.Page("POST /pengguna/{id}/tautan", (*pageRequest).giveLink, "linkUser", domain.ManageUsers)
	r.Page("POST /pengguna/{id}/sesi", (*pageRequest).endUserLogins, "endLogins", domain.ManageUsers)
	r.Page("POST /pengguna/{id}/token", (*pageRequest).revokeUserToken, "revokeToken", domain.ManageUsers)
	r.Page("GET /penegasan", (*pageRequest).secondsPage, "listSeconds", domain.Confirm)
	r.Page("POST /penegasan/{tegas}", (*pageRequest).answerSecond, "confirmSecond refuseSecond", domain.Confirm)
	r.Setting("/pengguna", (*pageRequest).accountsState)
}

// allRoles are all there are, in the order of the page.
var allRoles = []domain.Role{
	domain.Worker, domain.FrontDesk, domain.Supervisor, domain.Head,
	staffing.Psychologist, staffing.Nurse, staffing.Therapist, staffing.Carer, staffing.Instructor, staffing.Companion,
	staffing.Secretariat, domain.DPO, domain.Auditor, domain.AdminIT, staffing.Watcher, staffing.Ministry,
}

func (v *pageRequest) roleOptions() []ui.Option {
	return v.Options("role", sliceutil.Strings(allRoles)...)
}

// An accountState is a tag in the list of users, and a filter above it.
type accountState struct{ query, label, kind string }

var (
	accountUnclaimed  = accountState{"menunggu", "user.unclaimed", ui.Wait}
	accountOneFactor  = accountState{"sandi", "user.factor.off", ui.Plain}
	accountTwoFactors = accountState{"kode", "user.factor.on", ui.Good}
	accountDisabled   = accountState{"nonaktif", "user.disabled", ui.Bad}
)

func accountStateOf(u domain.User) accountState {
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
func (v *pageRequest) usersPage() error {
	all, err := v.Accounts.List(v.By)
	if err != nil {
		return err
	}
	slices.SortStableFunc(all, func(a, b domain.User) int {
		switch {
		case a.Disabled != b.Disabled && b.Disabled:
			return -1
		case a.Disabled != b.Disabled:
			return 1
		}
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	chosen := v.Query("keadaan")
	chips := []ui.NavItem{{Href: "/pengguna", Label: v.T("privacy.all"), Count: len(all), Current: chosen == ""}}
	shown := all
	for _, state := range []accountState{accountUnclaimed, accountOneFactor, accountTwoFactors, accountDisabled} {
		users := slices.DeleteFunc(slices.Clone(all), func(u domain.User) bool { return accountStateOf(u) != state })
		if state.query == chosen {
			shown = users
		} else if len(users) == 0 {
			continue
		}
		chip := v.FilterChip("keadaan", state.query, v.T(state.label))
		chip.Count = len(users)
		chips = append(chips, chip)
	}
	page, rest := parts.PageOf(v.PageRequest, shown, func(u domain.User) string { return string(u.ID) })
	return v.Show(ui.PageProps{Title: v.T("user.title"), OwnHead: true}, usersBody(v, chips, page, rest))
}

// showPolicy says who must have a second factor.
func (v *pageRequest) showPolicy(f *ui.Form) error {
	p, err := v.Accounts.FactorPolicy(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if !f.Bad() {
		ui.Fill(f, p, "roles")
	}
	return v.Show(ui.PageProps{Title: v.T("user.policy"), Form: f}, policyBody(v, f))
}

func (v *pageRequest) policy() error {
	f := v.Form()
	err := v.Accounts.SetFactorPolicy(v.Ctx, v.By, access.FactorPolicy{Roles: ui.Chosen[domain.Role](f, "roles")})
	return v.Finish(f, err, v.showPolicy, "/pengguna", v.T("user.policy.saved"))
}

// showNewUser keeps no draft, because its form has a password.
func (v *pageRequest) showNewUser(f *ui.Form) error {
	if !v.May(domain.ManageUsers) {
		_, err := v.Accounts.List(v.By) // says why not, and records it
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("user.new"), Lead: v.T("user.new.more"), Form: f}, newUserBody(v, f))
}

func (v *pageRequest) newUser() error {
	f := v.Form()
	in := ui.Read[access.NewUser](f, "login", "name", "roles", "unit")
	in.Password = f.Value("password") // blanks count
	u, err := v.Accounts.Create(v.Ctx, v.By, in)
	if errors.Is(err, access.ErrLoginTaken) { // programs get a conflict, but on a page it is the fault of one field
		err = domain.JoinFieldErrors(domain.FieldError{Field: "login", Words: "this login is taken"})
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showNewUser)
	}
	if in.Password == "" {
		return v.showGiven(u)
	}
	return v.Done("/pengguna/"+string(u.ID), v.T("user.made"))
}

// addressedUser returns the account of the address.
func (v *pageRequest) addressedUser() (domain.User, error) {
	all, err := v.Accounts.List(v.By)
	return sliceutil.Find(all, err, domain.NotFound.Because("there is no such account"), func(u domain.User) bool { return string(u.ID) == v.Part("id") })
}

func (v *pageRequest) showUser(f *ui.Form) error {
	u, err := v.addressedUser()
	if err != nil {
		return err
	}
	logins, errLogins := v.Sessions.Logins(v.Ctx, v.By, u.ID)
	tokens, errTokens := v.Accounts.Tokens(v.By, u.ID)
	if err := cmp.Or(errLogins, errTokens); err != nil {
		return err
	}
	f.Action = "/pengguna/" + string(u.ID)
	if !f.Bad() {
		ui.Fill(f, u, "name", "unit", "roles", "disabled", "outgoing")
	}
	return v.Show(ui.PageProps{Title: v.T("user.one"), Head: u.Name, Form: f}, userBody(v, f, u, logins, liveTokens(tokens, v.Now())))
}

func (v *pageRequest) changeUser() error {
	f := v.Form()
	name, unit, disabled := f.Trim("name"), f.Trim("unit"), f.Has("disabled", "1")
	list := ui.Chosen[domain.Role](f, "roles")
	hadHead := v.hasHead()
	_, err := v.Accounts.Change(v.Ctx, v.By, domain.UserID(v.Part("id")), v.Version(),
		access.UserPatch{Name: &name, Unit: &unit, Disabled: &disabled, Roles: &list, Outgoing: new(f.Has("outgoing", "1"))})
	told := v.T("user.saved")
	if err == nil && hadHead && !v.hasHead() {
		told = v.T("uptime.head.none")
	}
	return v.Finish(f, err, v.showUser, v.Request.URL.Path, told)
}

// hasHead reports whether a head can sign in. It only chooses a message, so it does not ask for a visitor who would be refused.
func (v *pageRequest) hasHead() bool {
	if !v.May(domain.ManageUsers) {
		return false
	}
	all, err := v.Accounts.List(v.By)
	return err != nil || slices.ContainsFunc(all, func(u domain.User) bool {
		return slices.Contains(u.Roles, domain.Head) && !u.Disabled && !u.Unclaimed
	})
}

func (v *pageRequest) dropFactor() error {
	err := v.Accounts.DropSecondFactor(v.Ctx, v.By, domain.UserID(v.Part("id")))
	return v.Pressed(err, "/pengguna/"+v.Part("id"), v.T("user.factor.dropped"))
}

func (v *pageRequest) endUserLogins() error {
	err := v.Sessions.EndLogins(v.Ctx, v.By, domain.UserID(v.Part("id")))
	return v.Pressed(err, "/pengguna/"+v.Part("id"), v.T("user.logins.ended"))
}

func (v *pageRequest) revokeUserToken() error {
	err := v.Accounts.RevokeToken(v.Ctx, v.By, v.Form().Value("token"))
	return v.Pressed(err, "/pengguna/"+v.Part("id"), v.T("token.revoked"))
}

// giveLink shows a link for somebody else's account, this once.
func (v *pageRequest) giveLink() error {
	u, err := v.addressedUser()
	if err != nil {
		return err
	}
	return v.showGiven(u)
}

func (v *pageRequest) showGiven(u domain.User) error {
	l, err := v.Accounts.LinkFor(v.Ctx, v.By, u.ID)
	if err != nil {
		return err
	}
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("link.given"), Head: v.T("link.given.for", "name", u.Name)}, givenLinkBody(u, v.origin()+access.LinkPage+"#"+l.Code, l))
}

// origin is how the visitor's browser reaches this node, which may stand behind
// a proxy that handles HTTPS.
func (v *pageRequest) origin() string {
	if u, err := url.Parse(v.Request.Header.Get("Origin")); err == nil && u.Host == v.Request.Host && u.Scheme != "" {
		return u.Scheme + "://" + u.Host
	}
	scheme := "http"
	if v.Secure {
		scheme = "https"
	}
	return scheme + "://" + v.Request.Host
}

func (v *pageRequest) accountsState() (ui.Setting, error) {
	all, err := v.Accounts.List(v.By)
	return v.CountedSetting("settings.accounts.active", sliceutil.Count(all, func(u domain.User) bool { return !u.Disabled }), ""), err
}
