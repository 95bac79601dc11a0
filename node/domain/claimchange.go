package domain

import (
	"slices"
	"time"
)

// DetailKinds returns all kinds of claim.
func DetailKinds() []DetailKind { return slices.Clone(detailKinds) }

// ChangedSince returns the current claims of p whose value is known, and is not the one that it was before.
func (p Person) ChangedSince(before Person) (changed []IdentityDetail) {
	for _, kind := range detailKinds {
		if value := p.Value(kind); value != "" && value != before.Value(kind) {
			claim, _ := p.Current(kind)
			changed = append(changed, claim)
		}
	}
	return changed
}

// AsOf returns p without the claims that were written down after a time.
func (p Person) AsOf(at time.Time) Person {
	p.Claims = slices.DeleteFunc(slices.Clone(p.Claims), func(c IdentityDetail) bool { return c.At.After(at) })
	return p
}
