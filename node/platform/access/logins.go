package access

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// loginID names a session in lists: the first half of the cookie's hash in hex.
func (k storedSession) loginID() string {
	sum, err := base64.RawURLEncoding.DecodeString(k.hash)
	if err != nil {
		return ""
	}
	return hex.EncodeToString(sum)[:idLen]
}

// Logins returns the login sessions of an account that hold, oldest first: one's
// own, or for an admin IT anybody's.
func (s *Sessions) Logins(_ context.Context, by domain.Actor, of domain.UserID) (list []LoginSession, err error) {
	now := s.a.clock().UTC()
	err = s.a.view(by, s.a.ownerOrAdmin(of), func(tx domain.Tx) error {
		row, err := getAccount(tx, of)
		if err != nil {
			return err
		}
		live, _, err := sessionsOf(tx, of, now)
		for _, k := range live {
			if k.Era == row.Era {
				id := k.loginID()
				list = append(list, LoginSession{ID: id, Began: k.Began, Seen: k.Seen, Here: id == by.Session})
			}
		}
		return err
	})
	return list, err
}

// EndLogin ends one login session of an account; that there is none is no
// error. The owner and an admin IT may.
func (s *Sessions) EndLogin(ctx context.Context, by domain.Actor, of domain.UserID, id string) error {
	return s.end(ctx, by, of, func(k storedSession) bool { return k.loginID() == id })
}

// EndLogins ends all login sessions of an account but the one that asks.
func (s *Sessions) EndLogins(ctx context.Context, by domain.Actor, of domain.UserID) error {
	return s.end(ctx, by, of, func(k storedSession) bool { return by.Session == "" || k.loginID() != by.Session })
}

func (s *Sessions) end(ctx context.Context, by domain.Actor, of domain.UserID, which func(storedSession) bool) error {
	return s.a.write(ctx, by, s.a.ownerOrAdmin(of), "end session", func(r *domain.GuardedTx) error {
		r.Line.Why = "account " + string(of)
		live, _, err := sessionsOf(r, of, s.a.clock().UTC())
		if err != nil {
			return err
		}
		for _, k := range live {
			if !which(k) {
				continue
			}
			if err := r.Delete(table.Sessions, domain.NodeOwner, k.hash); err != nil {
				return err
			}
		}
		return nil
	})
}

// EndSessionsOf ends all login sessions of an account, except the one of by. The caller has checked that by may.
func EndSessionsOf(tx domain.Tx, by domain.Actor, of domain.UserID, now time.Time) error {
	live, _, err := sessionsOf(tx, of, now)
	if err != nil {
		return err
	}
	for _, k := range live {
		if k.loginID() == by.Session {
			continue
		}
		if err := tx.Delete(table.Sessions, domain.NodeOwner, k.hash); err != nil {
			return err
		}
	}
	return nil
}

// keepOwnSession lets the session that asks live on when a new Era of its account ends all others.
func (a *Accounts) keepOwnSession(tx domain.Tx, by domain.Actor, row account) error {
	if by.Session == "" {
		return nil
	}
	live, _, err := sessionsOf(tx, row.ID, a.clock().UTC())
	if err != nil {
		return err
	}
	for _, k := range live {
		if k.loginID() == by.Session {
			k.session.Era = row.Era
			return sessionsTable.Put(tx, domain.NodeOwner, k.hash, k.session)
		}
	}
	return nil
}
