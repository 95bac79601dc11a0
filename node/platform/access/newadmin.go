package access

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
)

// An AdminRequest is how far the way back for a locked-out IT admin has come.
type AdminRequest struct {
	Link  AccountLink `json:"link"`
	Waits bool        `json:"waits" doc:"The link works only after the kepala balai or the data protection officer has confirmed"`
	Alone time.Time   `json:"alone,omitzero" doc:"The balai has neither: ask again from then on, and the link works without them"`
}

// AskNewAdmin is for root on the server when no IT admin can sign in. login is that of an IT admin, who
// gets a new password and second factor, or of a new one. Root gets the link and the head, by confirming,
// the code; neither is enough alone. Everybody is told. To ask again returns the same link.
//
// The caller checks that it is root who asks. The error is Invalid, or Forbidden while access is suspended.
func (a *Accounts) AskNewAdmin(ctx context.Context, login, name string) (out AdminRequest, err error) {
	err = a.store.Update(ctx, func(tx domain.Tx) error {
		if err := NotSuspended(tx); err != nil {
			return err
		}
		s, err := a.openAdminRequest(tx, staffing.FoldLogin(login), strings.TrimSpace(name))
		if err != nil {
			return err
		}
		out, err = a.advanceAdminRequest(tx, s)
		return err
	})
	return stored.ZeroOnError(out, err)
}

// openAdminRequest returns the request for a login that is under way, or makes one.
func (a *Accounts) openAdminRequest(tx domain.Tx, login, name string) (TwoPersonRequest, error) {
	row, exists, err := byLogin(tx, login)
	if err != nil {
		return TwoPersonRequest{}, err
	}
	ask := askAbout(SecondAdmin, row)
	switch {
	case !exists:
		in := NewUser{Login: login, Name: name, Roles: []domain.Role{domain.AdminIT}}
		if err := domain.JoinFieldErrors(newUserFieldErrors(in)...); err != nil {
			return TwoPersonRequest{}, err
		}
		ask = askToCreate(SecondAdmin, in)
	case row.Disabled || !slices.Contains(row.Roles, domain.AdminIT):
		return TwoPersonRequest{}, domain.JoinFieldErrors(domain.FieldError{
			Field: "login",
			Words: "is taken by an account that is disabled or no IT admin; choose a new one",
		})
	}
	confirmed, _, err := twoPersonRequestOf(tx, row)
	if err != nil || confirmed.Act == SecondAdmin && a.linkWorks(tx, confirmed) {
		return confirmed, err
	}
	ask.Asker = "root"
	s, isNew, err := a.openSecond(tx, ask)
	if err != nil || !isNew {
		return s, err
	}
	return s, a.tellEverybody(tx, NoticeAdminAsked, s)
}

// advanceAdminRequest carries out a request that nobody could confirm, once all have had time to object.
func (a *Accounts) advanceAdminRequest(tx domain.Tx, s TwoPersonRequest) (AdminRequest, error) {
	if !s.Used.IsZero() {
		return AdminRequest{Link: s.Link}, nil
	}
	confirmers, err := activeAccounts(tx, func(row account) bool {
		return row.answersForPrivacy() && row.Password != "" && row.ID != s.Change.Account
	})
	if err != nil || len(confirmers) > 0 {
		return AdminRequest{Link: s.Link, Waits: true}, err
	}
	now, alone := a.clock().UTC(), s.Asked.Add(SecondAlone)
	if now.Before(alone) {
		return AdminRequest{Link: s.Link, Waits: true, Alone: alone}, nil
	}
	s.Confirmed = now
	s.Link.Code = newCode() // this one needs no second half, and the first has lain around for days
	if err := a.carryOut(tx, &s); err != nil {
		return AdminRequest{}, err
	}
	return AdminRequest{Link: s.Link}, putTwoPersonRequest(tx, s)
}

func (a *Accounts) tellEverybody(tx domain.Tx, kind string, s TwoPersonRequest) error {
	all, err := activeAccounts(tx, func(account) bool { return true })
	if err != nil {
		return err
	}
	return a.Tell(tx, Notice{Kind: kind, About: s.ID, By: s.Name + " (" + s.Change.Login + ")"}, all...)
}
