package access

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// End is the first moment at which g no longer holds.
func (g Grant) End() time.Time {
	if !g.Ended.IsZero() && g.Ended.Before(g.Until) {
		return g.Ended
	}
	return g.Until
}

// GrantsOf reads all grants of an account, or of all accounts for "", except those whose end was heard from a backup peer.
func GrantsOf(tx domain.Tx, user domain.UserID) ([]Grant, error) {
	all, err := GrantsTable.WithPrefix(tx, domain.NodeOwner, string(user))
	isEnding := func(g Grant) bool { return g.Ended.IsZero() && revocation.IsEnding(tx, table.Grants, grantRow(g)) }
	return slices.DeleteFunc(all, isEnding), err
}

// LatestGrants returns the grant that ends last for each account and group, sorted by their ends.
func LatestGrants(all []Grant) []Grant {
	type key struct {
		user  domain.UserID
		group domain.ConfidentialityGroup
	}
	byEnd := func(a, b Grant) int { return cmp.Or(a.End().Compare(b.End()), cmp.Compare(grantRow(a), grantRow(b))) }
	latest := map[key]Grant{}
	for _, g := range slices.SortedFunc(slices.Values(all), byEnd) {
		latest[key{g.User, g.Group}] = g
	}
	return slices.SortedFunc(maps.Values(latest), byEnd)
}

// A GrantRenewal is the head's decision about grants that end.
type GrantRenewal struct {
	Grants []string  `json:"grants" doc:"Their ids"`
	Until  time.Time `json:"until,omitzero" doc:"Their new end, at most a year from now"`
	LetEnd bool      `json:"letEnd,omitempty" doc:"In place of until: they end on their day, and nobody is asked to renew them"`
}

const maxRenewals = 1000

func (in GrantRenewal) check(now time.Time) error {
	var faults domain.Checker
	if len(in.Grants) == 0 {
		faults.Addf("grants", "is missing")
	}
	if len(in.Grants) > maxRenewals {
		faults.Addf("grants", "has %d entries; at most %d are possible", len(in.Grants), maxRenewals)
	}
	if !in.LetEnd {
		checkGrantEnd(&faults, in.Until, now, maxGrantDays)
	} else if !in.Until.IsZero() {
		faults.Addf("until", "must be empty for grants that are to end")
	}
	return domain.JoinFieldErrors(faults...)
}

// RenewGrants renews all the grants or none, and returns them. It shortens none, so a second call changes nothing.
// Only the kepala balai may, after a fresh proof. The error is Invalid with the faulty fields, or Forbidden.
func (a *Accounts) RenewGrants(ctx context.Context, by domain.Actor, in GrantRenewal) (renewed []Grant, err error) {
	now := a.clock().UTC()
	err = a.guard.Write(ctx, by, domain.GrantSecrecy, "", func(r *domain.GuardedTx) error {
		if err := in.check(now); err != nil {
			return err
		}
		chosen, err := grantsToRenew(r, in.Grants)
		if err != nil {
			return err
		}
		renewed = nil
		for _, old := range chosen {
			g := in.applyTo(old, by.User, now)
			if err := GrantsTable.Put(r, domain.NodeOwner, grantRow(g), g); err != nil {
				return err
			}
			line := r.Line
			line.Why = "account " + string(g.User) + " until " + g.Until.Format(time.RFC3339)
			if err := a.trail.Record(r, line); err != nil {
				return err
			}
			renewed = append(renewed, g)
		}
		return nil
	})
	return stored.ZeroOnError(renewed, err)
}

// applyTo extends a running grant, so that one revocation still ends the access, also after a restore.
// One that has run out is followed by a new grant, so that the list shows the gap.
func (in GrantRenewal) applyTo(g Grant, by domain.UserID, now time.Time) Grant {
	g.LetEnd = in.LetEnd
	switch {
	case !in.Until.After(g.Until):
		return g
	case !now.Before(g.Until):
		return Grant{ID: newID(), User: g.User, Group: g.Group, From: now, Until: in.Until.UTC(), Why: g.Why, By: by}
	}
	g.Until = in.Until.UTC()
	g.Renewed, g.RenewedBy = now, by
	return g
}

// grantsToRenew replaces each grant by the latest of its account and group, because the form may be older than that one.
func grantsToRenew(tx domain.Tx, ids []string) (chosen []Grant, _ error) {
	all, err := GrantsOf(tx, "")
	if err != nil {
		return nil, err
	}
	latest := LatestGrants(all)
	refused := domain.JoinFieldErrors(
		domain.FieldError{Field: "grants", Words: "holds a grant that can no longer be renewed; nothing was saved"},
	)
	for _, id := range ids {
		named, _ := domain.First(all, func(g Grant) bool { return g.ID == id && g.Ended.IsZero() })
		g, found := domain.First(latest, func(g Grant) bool { return g.User == named.User && g.Group == named.Group })
		if !found || !g.Ended.IsZero() {
			return nil, refused
		}
		holder, err := getAccount(tx, g.User)
		if err != nil {
			return nil, err
		}
		if holder.Disabled || slices.Contains(holder.Roles, domain.AdminIT) {
			return nil, refused
		}
		if !slices.Contains(chosen, g) {
			chosen = append(chosen, g)
		}
	}
	return chosen, nil
}
