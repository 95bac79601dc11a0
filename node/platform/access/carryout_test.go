package access_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// waiting returns the one open request, as by sees it.
func (w *two) waiting(by domain.Actor) access.TwoPersonRequest {
	w.t.Helper()
	all, err := w.Seconds(w.t.Context(), by)
	all = slices.DeleteFunc(all, func(s access.TwoPersonRequest) bool { return !s.Open(w.clock.now()) })
	if err != nil || len(all) != 1 {
		w.t.Fatalf("waiting: %+v, %v", all, err)
	}
	return all[0]
}

func (w *two) user(login string) domain.User {
	w.t.Helper()
	u, err := w.Self(w.t.Context(), domain.Actor{User: w.account(login)})
	wants(w.t, "read "+login, err, "")
	return u
}

func (w *two) enrol(login string) {
	w.t.Helper()
	by := w.signIn(login, goodPassword)
	factor, err := w.StartSecondFactor(w.t.Context(), by)
	wants(w.t, "start a second factor", err, "")
	_, err = w.ConfirmSecondFactor(w.t.Context(), by, codeOf(w.t, factor.Address, w.clock.now()))
	wants(w.t, "confirm it", err, "")
}

func TestAConfirmationCarriesOutEveryKindOfAct(t *testing.T) {
	isHead := func(u domain.User) bool { return slices.Contains(u.Roles, domain.Head) }
	for deed, tt := range map[string]struct {
		login string
		opens bool
		done  func(domain.User) bool
	}{
		"a second head":              {"dua", true, isHead},
		"the role of a head":         {"wati", true, isHead},
		"another unit to supervise":  {"tuti", false, func(u domain.User) bool { return u.Unit == "lansia" }},
		"an account that was closed": {"tuti", true, func(u domain.User) bool { return !u.Disabled }},
		"a second factor":            {"wati", false, func(u domain.User) bool { return !u.SecondFactor }},
		"a link":                     {"wati", true, func(u domain.User) bool { return !u.SecondFactor }},
	} {
		t.Run(deed, func(t *testing.T) {
			w := newTwo(t)
			w.enrol("wati")
			if err := w.deeds()[deed](t.Context(), w.admin); !access.WaitsForSecond(err) {
				t.Fatal(err)
			}
			link := w.waiting(w.admin).Link.Code
			if (link != "") != tt.opens || w.waiting(w.head).Link.Code != "" {
				t.Fatalf("the link %q is for who asked, and only if it opens an account", link)
			}
			if _, err := w.BehindLink(t.Context(), link, ""); err == nil || tt.opens != strings.Contains(err.Error(), "has confirmed") {
				t.Errorf("the link before the confirmation: %v", err)
			}
			w.restart()
			s := w.confirmed(w.head)
			if s.Link.Code != "" {
				t.Error("who confirms gets both halves")
			}
			if line := w.lines()[1]; string(line.Act) != s.Act || line.User != w.admin.User {
				t.Errorf("the trail does not say whose act it was: %+v", line)
			}
			if tt.opens {
				w.halves(link, s.Code, w.account(tt.login))
			}
			if u := w.user(tt.login); !tt.done(u) {
				t.Errorf("not carried out: %+v", u)
			}
		})
	}
}

func TestAnOutdatedRequestIsNotCarriedOut(t *testing.T) {
	for _, disabled := range []string{"wati", "agus"} { // whom it is about, and who asked
		w := newTwo(t)
		w.add("agus", domain.AdminIT)
		wants(t, "ask", w.deeds()["the role of a head"](t.Context(), w.signIn("agus", goodPassword)), domain.Forbidden)
		u := w.user(disabled)
		_, err := w.Change(t.Context(), w.admin, u.ID, u.Version, access.UserPatch{Disabled: new(true)})
		wants(t, "disable", err, "")
		_, err = w.AnswerSecond(t.Context(), w.head, w.waiting(w.head).ID, true)
		wants(t, "confirm without "+disabled, err, domain.Conflict)
		if slices.Contains(w.user("wati").Roles, domain.Head) {
			t.Error("it was carried out")
		}
	}
}

func TestARepetitionDoesNotDropANewSecondFactor(t *testing.T) {
	w := newTwo(t)
	w.enrol("wati")
	wants(t, "ask", w.DropSecondFactor(t.Context(), w.admin, w.wati.ID), domain.Forbidden)
	w.confirmed(w.head)
	w.enrol("wati")
	wants(t, "repeat", w.DropSecondFactor(t.Context(), w.admin, w.wati.ID), domain.Forbidden)
}

func TestAHeadWhoConfirmsARoleOfTheirOwnIsNotLockedOut(t *testing.T) {
	w := newTwo(t)
	roles := []domain.Role{domain.Head, domain.Supervisor}
	_, err := w.Change(t.Context(), w.admin, w.head.User, 1, access.UserPatch{Roles: &roles})
	wants(t, "ask", err, domain.Forbidden)
	w.confirmed(w.head)
	if by := w.signIn("kepala", goodPassword); !slices.Equal(by.Roles, roles) {
		t.Errorf("roles: %v", by.Roles)
	}
}

func TestARequestOfAnEarlierReleaseIsStillDoneByRepeating(t *testing.T) {
	w := newTwo(t)
	old := access.TwoPersonRequest{
		ID: "old", Act: access.SecondAccount, About: "dua: kepala balai", Asked: w.clock.now(), AskedBy: w.admin.User,
	}
	err := w.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Seconds, domain.NodeOwner, old.ID, old) })
	wants(t, "store", err, "")
	s := w.confirmed(w.head)
	wants(t, "repeat", w.deeds()["a second head"](t.Context(), w.admin), "")
	wants(t, "claim", w.claim(w.account("dua"), s.Code), "")
}

func TestTheOnlyHeadIsLockedOut(t *testing.T) {
	w := newTwo(t)
	_, err := w.LinkFor(t.Context(), w.admin, w.head.User)
	if !access.WaitsForSecond(err) || !strings.Contains(err.Error(), "three days") {
		t.Fatalf("the way on is not named: %v", err)
	}
	early := w.waiting(w.admin).Link.Code
	w.clock.pass(access.SecondAlone)
	_, err = w.BehindLink(t.Context(), early, "")
	wants(t, "the unconfirmed link", err, domain.Forbidden)
	wants(t, "after three days", w.claim(w.head.User, ""), "")
}

func TestRootAndTheHeadMakeANewAdmin(t *testing.T) {
	for _, login := range []string{"sari", "agus"} { // the locked-out account, and a new one
		w, ctx := newTwo(t), t.Context()
		asked, err := w.AskNewAdmin(ctx, login, "Agus")
		wants(t, "ask", err, "")
		w.clock.pass(access.SecondAlone + time.Hour)
		again, err := w.AskNewAdmin(ctx, login, "Agus")
		if err != nil || !again.Waits || again.Link.Code != asked.Link.Code {
			t.Fatalf("root gets on alone by waiting: %+v, %v", again, err)
		}
		_, err = w.BehindLink(ctx, asked.Link.Code, "")
		wants(t, "root alone", err, domain.Forbidden)
		_, err = w.AnswerSecond(ctx, w.admin, w.waiting(w.head).ID, true)
		wants(t, "an admin, who is also root, confirms", err, domain.Forbidden)

		code := w.confirmed(w.head).Code
		w.halves(asked.Link.Code, code, w.account(login))
		_, err = w.List(w.signIn(login, "sebelas ikan di kolam"))
		wants(t, "manage accounts", err, "")
		for _, id := range []domain.UserID{w.wati.ID, w.tuti.ID, w.head.User, w.admin.User} {
			told, err := w.Notices(ctx, domain.Actor{User: id})
			if err != nil || len(told) != 2 || told[0].Kind != access.NoticeAdminMade || told[1].Kind != access.NoticeAdminAsked {
				t.Errorf("told: %+v, %v", told, err)
			}
		}
	}
}

func TestWithoutAHeadRootWaitsThreeDaysForANewAdmin(t *testing.T) {
	w, ctx := &two{house: newHouse(t)}, t.Context()
	ask := func(waits bool) access.AdminRequest {
		t.Helper()
		request, err := w.AskNewAdmin(ctx, "sari", "")
		if err != nil || request.Waits != waits {
			t.Fatalf("%+v, %v", request, err)
		}
		return request
	}
	ask(true)
	_, err := w.AnswerSecond(ctx, w.admin, w.waiting(w.admin).ID, false)
	wants(t, "an admin who is not locked out refuses", err, "")
	w.clock.pass(access.SecondAlone)
	ask(true)
	w.clock.pass(access.SecondAlone)
	_, _, err = w.ClaimLink(ctx, access.LinkClaim{Code: ask(false).Link.Code, Password: goodPassword})
	wants(t, "claim", err, "")
	w.signIn("sari", goodPassword)
}

func TestAnExpiredPasswordOnlyChoosesANewOne(t *testing.T) {
	h, ctx := newHouse(t), t.Context()
	var err error
	h.Accounts, err = access.New(access.Config{Store: h.store, Clock: h.clock.now, Cost: quick, PasswordDays: 30})
	wants(t, "open", err, "")
	program, _ := h.token(h.admin, access.ScopeRead)
	session := func(password string, expired bool) domain.Actor {
		t.Helper()
		cookie, _, err := h.Sessions().SignIn(ctx, access.SignIn{Login: "sari", Password: password})
		wants(t, "sign in", err, "")
		by, s, err := h.Sessions().Session(ctx, cookie)
		if err != nil || s.PasswordExpired != expired || (len(by.Roles) == 0) != expired {
			t.Fatalf("%+v, %+v, %v", by, s, err)
		}
		return by
	}
	h.clock.pass(30*24*time.Hour - time.Second)
	session(sariPassword, false)
	h.clock.pass(time.Second)
	by := session(sariPassword, true)
	_, _, err = h.CreateToken(ctx, by, access.NewToken{Label: "around", Scopes: []access.Scope{access.ScopeRead}})
	wants(t, "a new token", err, domain.Forbidden)
	_, err = h.Authenticate(ctx, program)
	wants(t, "a program's token", err, "")
	wants(t, "the same password", h.SetPassword(ctx, by, by.User, sariPassword, sariPassword), domain.Invalid)
	wants(t, "a new password", h.SetPassword(ctx, by, by.User, sariPassword, goodPassword), "")
	session(goodPassword, false)
}
