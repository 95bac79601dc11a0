package access

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// A Grant lets one account see the cases of one secrecy group for a time.
type Grant struct {
	ID      string                      `json:"id"`
	User    domain.UserID               `json:"user"`
	Group   domain.ConfidentialityGroup `json:"group"`
	From    time.Time                   `json:"from"`
	Until   time.Time                   `json:"until"`
	Why     string                      `json:"why"`
	By      domain.UserID               `json:"by"`
	Ended   time.Time                   `json:"ended,omitzero"` // taken back before its time
	EndedBy domain.UserID               `json:"endedBy,omitempty"`

	Renewed   time.Time     `json:"renewed,omitzero" doc:"When its end was last put off"`
	RenewedBy domain.UserID `json:"renewedBy,omitempty"`
	LetEnd    bool          `json:"letEnd,omitempty" doc:"The head has decided not to renew it"`
}

var GrantsTable = stored.Table[Grant]{Name: table.Grants}

// Holds reports whether g lets its account see the group at that time.
func (g Grant) Holds(at time.Time) bool {
	return g.Ended.IsZero() && !at.Before(g.From) && at.Before(g.Until)
}

// NewGrant is what a grant is made of.
type NewGrant struct {
	User  domain.UserID               `json:"user"`
	Group domain.ConfidentialityGroup `json:"group" doc:"ABH, NAPZA, HIV or TPPO"`
	Until time.Time                   `json:"until" doc:"At most a year from now"`
	Why   string                      `json:"why" doc:"At least 10 characters"`
}

// Check returns what is wrong with n at that time, if a grant lasts days at most.
func (n NewGrant) Check(at time.Time, days int) []domain.FieldError {
	var f domain.Checker
	f.Need("user", string(n.User), domain.MaxValue)
	f.ID("user", string(n.User))
	f.OneOf("group", string(n.Group), domain.StringsOf(domain.ConfidentialityGroups...)...)
	f.Reason("why", n.Why, 10)
	checkGrantEnd(&f, n.Until, at, days)
	return f
}

func checkGrantEnd(f *domain.Checker, until, now time.Time, days int) {
	switch {
	case until.IsZero():
		f.Addf("until", "is missing")
	case !until.After(now):
		f.Addf("until", "lies in the past")
	case until.After(now.AddDate(0, 0, days)):
		f.Addf("until", "is more than %d days from now", days)
	}
}

// maxGrantDays is how long a grant may last before the head must renew it.
const maxGrantDays = 366

// actorAt is row as an actor, with the secrecy groups granted to it now. During a suspension it has none until a backup
// peer has answered.
func (a *Accounts) actorAt(tx domain.Tx, row account, via string) (domain.Actor, error) {
	row, err := withPendingRoles(tx, row)
	if err != nil {
		return domain.Actor{}, err
	}
	by := row.actor(via)
	replacement, err := replacementOf(tx)
	if err != nil {
		return by, err
	}
	by.Replaced = replacement != nil
	by.OneUnit, err = HasOneUnit(tx)
	if err != nil {
		return by, err
	}
	s, suspended, err := suspensionOf(tx)
	if err != nil {
		return by, err
	}
	by.Suspended, by.PeerAnswered = suspended, s.PeerAnswered
	if !by.AwaitsPeer() {
		by.Grants, err = GroupsGranted(tx, row.ID, a.clock())
	}
	return by, err
}

// GroupsGranted returns the secrecy groups that a user may see at a time.
func GroupsGranted(tx domain.Tx, user domain.UserID, at time.Time) (groups []domain.ConfidentialityGroup, err error) {
	err = eachRow(tx, GrantsTable, string(user), func(_ string, g Grant) {
		if g.Holds(at) && !slices.Contains(groups, g.Group) && !revocation.IsEnding(tx, table.Grants, grantRow(g)) {
			groups = append(groups, g.Group)
		}
	})
	return groups, err
}

// grantRow is the id of a grant's row: those of one account lie together.
func grantRow(g Grant) string { return string(g.User) + " " + g.ID }

// Grant lets an account see the cases of a secrecy group. Only the kepala balai
// may, after a fresh proof, and not for somebody who may never see a case. The
// error is Invalid with the faulty fields, NotFound or Forbidden.
func (a *Accounts) Grant(ctx context.Context, by domain.Actor, in NewGrant) (Grant, error) {
	now := a.clock().UTC()
	g := Grant{ID: newID(), User: in.User, Group: in.Group, From: now, Until: in.Until.UTC(), Why: in.Why, By: by.User}
	err := domain.JoinFieldErrors(in.Check(now, maxGrantDays)...)
	if err != nil {
		return Grant{}, err
	}
	err = a.guard.Write(ctx, by, domain.GrantSecrecy, "", func(r *domain.GuardedTx) error {
		row, err := getAccount(r, in.User)
		if err != nil {
			return err
		}
		if slices.Contains(row.Roles, domain.AdminIT) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "user", Words: "an IT admin never sees a case"})
		}
		r.Line.Why = "account " + string(g.User)
		return GrantsTable.Put(r, domain.NodeOwner, grantRow(g), g)
	})
	return stored.ZeroOnError(g, err)
}

// EndGrant takes a grant back; a second call changes nothing. Only the kepala balai may, and needs
// no fresh proof to let somebody see less.
func (a *Accounts) EndGrant(ctx context.Context, by domain.Actor, id string) error {
	by.StepUp = true
	return a.write(ctx, by, a.right(domain.GrantSecrecy), "end grant", func(r *domain.GuardedTx) error {
		var g Grant
		err := eachRow(r, GrantsTable, "", func(_ string, one Grant) {
			if one.ID == id {
				g = one
			}
		})
		switch {
		case err != nil:
			return err
		case g.ID == "":
			return domain.NotFound.Because("there is no such grant")
		case !g.Ended.IsZero():
			return errUndone
		}
		g.Ended, g.EndedBy = a.clock().UTC(), by.User
		r.Line.Why = "account " + string(g.User)
		return GrantsTable.Put(r, domain.NodeOwner, grantRow(g), g)
	})
}

// Grants returns who may see which secrecy group, now and in the past, newest first. It needs the
// right to oversee the balai.
func (a *Accounts) Grants(ctx context.Context, by domain.Actor) ([]Grant, error) {
	var list []Grant
	err := a.guardBy(a.right(domain.Oversee)).Read(ctx, by, "read grants", "", func(r *domain.GuardedTx) (err error) {
		list, err = GrantsTable.Rows(r, domain.NodeOwner)
		return err
	})
	slices.SortFunc(list, func(x, y Grant) int { return y.From.Compare(x.From) })
	return stored.ZeroOnError(list, err)
}
