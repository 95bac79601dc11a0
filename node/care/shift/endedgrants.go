package shift

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/directory"
)

// A GrantNotice warns that a list may be incomplete. It depends only on the reader's grants, so it reveals no resident.
type GrantNotice struct {
	Ended []EndedGrant `json:"ended" doc:"The latest last"`
	Heads []string     `json:"heads,omitempty" doc:"Whom to phone: the names of those who can renew a grant"`
	Phone string       `json:"phone,omitempty" doc:"Of the balai, from its profile"`
}

// An EndedGrant is a group that the reader may no longer see.
type EndedGrant struct {
	Group   domain.ConfidentialityGroup `json:"group"`
	LastDay domain.Day                  `json:"lastDay"`
}

// grantNotice returns nil if no grant of the user has ended.
func (r request) grantNotice() (*GrantNotice, error) {
	grants, err := access.GrantsOf(r.tx, r.by.User)
	if err != nil {
		return nil, err
	}
	var notice GrantNotice
	now := r.base.Now()
	for _, g := range access.LatestGrants(grants) {
		if e := expiry.OfGrant(g, r.base.Zone); !g.Holds(now) && e.IsListed(now) {
			notice.Ended = append(notice.Ended, EndedGrant{g.Group, e.LastDay})
		}
	}
	if len(notice.Ended) == 0 {
		return nil, nil
	}
	staff, err := access.StaffOf(r.tx)
	if err != nil {
		return nil, err
	}
	for _, m := range staff {
		if !m.Disabled && slices.Contains(m.Roles, domain.Head) {
			notice.Heads = append(notice.Heads, m.Name)
		}
	}
	profile, err := directory.ProfileRow.Value(r.tx)
	notice.Phone = profile.Phone
	return &notice, err
}
