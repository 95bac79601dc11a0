package domain

import (
	"slices"
	"time"
)

// ClaimKinds returns all kinds of claim.
func ClaimKinds() []ClaimKind { return slices.Clone(claimKinds) }

// ChangedSince returns the current claims of p whose value is known, and is not the one that it was before.
func (p Person) ChangedSince(before Person) (changed []Claim) {
	for _, kind := range claimKinds {
		if value := p.Value(kind); value != "" && value != before.Value(kind) {
			claim, _ := p.Current(kind)
			changed = append(changed, claim)
		}
	}
	return changed
}

// AsOf returns p without the claims that were written down after a time.
func (p Person) AsOf(at time.Time) Person {
	p.Claims = slices.DeleteFunc(slices.Clone(p.Claims), func(c Claim) bool { return c.At.After(at) })
	return p
}
