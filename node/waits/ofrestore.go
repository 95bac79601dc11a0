package waits

import (
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

// The kinds of an Errand after a restore.
const (
	ToReadmit = "restore"   // access is suspended, and waits for two people
	Suspended = "suspended" // the same for all others, who have to know why they see less
)

var suspensionRow = row{table.Settings, casework.NodeOwner, access.SuspensionRow}

// ofSuspension tells everybody, because what waits in secret cases is hidden meanwhile.
func ofSuspension(s access.Suspension) []Wait {
	others := slices.DeleteFunc(slices.Clone(access.Roles), func(r casework.Role) bool { return slices.Contains(seconds, r) })
	return []Wait{
		{Errand: Errand{Kind: ToReadmit, Path: "/pemulihan", Since: s.Since, Urgency: casework.Within24h}, For: For{Roles: seconds}},
		{Errand: Errand{Kind: Suspended, Path: "/pemulihan", Since: s.Since}, For: For{Roles: others}},
	}
}
