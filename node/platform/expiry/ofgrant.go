package expiry

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// RenewGrantsPath is the page on which the head ticks the grants to renew.
const RenewGrantsPath = "/izin/perpanjang"

// OfGrant returns the expiry of a grant, without the name of its holder.
func OfGrant(g access.Grant, zone *time.Location) Expiry {
	e := Expiry{Kind: Grant, ID: g.ID, Detail: string(g.Group), Path: RenewGrantsPath, Holder: g.User}
	e.Planned = g.LetEnd || !g.Ended.IsZero()
	return e.Between(g.From, g.End(), zone)
}

// OfGrants returns the expiries of those grants that can be renewed, the earliest first. active has the accounts that are in use.
func OfGrants(all []access.Grant, active map[domain.UserID]domain.User, zone *time.Location) (list []Expiry) {
	for _, g := range access.LatestGrants(all) {
		holder, isActive := active[g.User]
		mayHold := isActive && !slices.Contains(holder.Roles, domain.AdminIT)
		if mayHold && g.Ended.IsZero() {
			e := OfGrant(g, zone)
			e.Name = holder.Name
			list = append(list, e)
		}
	}
	return list
}
