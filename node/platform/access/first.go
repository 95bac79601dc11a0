package access

import (
	"context"
	"crypto/subtle"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
)

var firstCodeRow = stored.Setting[firstCode]{ID: "first code"}

// firstCodeFor is how long a first code is good.
const firstCodeFor = 24 * time.Hour

// firstCode is the row of the code that makes the first account.
type firstCode struct {
	Hash string    `json:"hash"`
	Made time.Time `json:"made"`
}

// FirstCode returns the code that makes the first account, to be shown on the console of the
// machine and nowhere else; "" if there is an account already. Each call makes a new code and voids
// the one before; a code is good for 24 hours and for one account.
func (a *Accounts) FirstCode(ctx context.Context) (string, error) {
	code := newCode()
	err := a.store.Update(ctx, func(tx domain.Tx) error {
		taken, err := anyAccount(tx)
		if err != nil || taken {
			code = ""
			return err
		}
		row := firstCode{Hash: hashOf(foldCode(code)), Made: a.clock().UTC()}
		return firstCodeRow.Put(tx, row)
	})
	if err != nil {
		return "", fmt.Errorf("first code: %w", err)
	}
	return code, nil
}

// ClaimFirst makes the first account, an admin IT, for whoever has the code from
// the console. The error is Invalid with the faulty fields, Forbidden if the
// code is wrong, old or spent, or TooMany after wrong tries.
func (a *Accounts) ClaimFirst(ctx context.Context, code, login, password string) (domain.User, error) {
	login = staffing.FoldLogin(login)
	in := NewUser{Login: login, Name: login, Roles: []domain.Role{domain.AdminIT}, Password: password}
	faults := newUserFieldErrors(in)
	if password == "" {
		faults = append(faults, passwordFieldErrors("password", password, login)...)
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return domain.User{}, err
	}
	if err := a.countTry(counter{key: firstCodeRow.ID}); err != nil {
		return domain.User{}, err
	}
	if err := a.guard.ViewImpersonal(func(tx domain.Tx) error { return a.firstFits(tx, code) }); err != nil {
		return domain.User{}, a.guard.Deny(ctx, domain.AuditEntry{Act: "claim first account"}, err)
	}
	row, err := a.newAccount(ctx, in)
	if err != nil {
		return domain.User{}, err
	}
	err = a.store.Update(ctx, func(tx domain.Tx) error {
		if err := a.firstFits(tx, code); err != nil { // someone may have been faster
			return err
		}
		if err := firstCodeRow.Delete(tx); err != nil {
			return err
		}
		if err := a.noteIfNewBalai(tx); err != nil {
			return err
		}
		if err := putAccount(tx, row); err != nil {
			return err
		}
		return a.trail.Record(tx, lineOf(row.actor(""), "claim first account", domain.Done, ""))
	})
	if err != nil {
		return domain.User{}, a.guard.Deny(ctx, domain.AuditEntry{Act: "claim first account"}, err)
	}
	a.throttle.good(firstCodeRow.ID, "")
	return row.User, nil
}

// firstFits returns nil if code may make the first account now.
func (a *Accounts) firstFits(tx domain.Tx, code string) error {
	var row firstCode
	found, err := firstCodeRow.Get(tx, &row)
	if err != nil {
		return fmt.Errorf("first code: %w", err)
	}
	taken, err := anyAccount(tx)
	if err != nil {
		return err
	}
	same := subtle.ConstantTimeCompare([]byte(row.Hash), []byte(hashOf(foldCode(code)))) == 1
	if taken || !found || !same || domain.Elapsed(a.clock(), row.Made) > firstCodeFor {
		return domain.Forbidden.Because("this code is wrong, too old, or was used; start the node again to see a new one")
	}
	return nil
}

// Any reports whether the balai has an account.
func (a *Accounts) Any() (any bool) {
	err := a.guard.ViewImpersonal(func(tx domain.Tx) (err error) {
		any, err = anyAccount(tx)
		return err
	})
	return any || err != nil
}

func anyAccount(tx domain.Tx) (bool, error) {
	last, err := tx.Last(table.Users, domain.NodeOwner)
	return last != "", err
}
