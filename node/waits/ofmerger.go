package waits

import (
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/internal/merger"
)

// MergerToApprove is the kind of the head's task to approve a merger, at the merged balai and at its successor.
const MergerToApprove = "merger"

var mergersRow = row{table.Settings, casework.NodeOwner, merger.SettingsRow}

func ofMergers(decode func(any) error) ([]Wait, error) {
	awaits, err := merger.AwaitsApproval(decode)
	if err != nil || !awaits {
		return nil, err
	}
	head := For{Roles: []casework.Role{casework.Head}, May: casework.Offer}
	return []Wait{{Errand: Errand{Kind: MergerToApprove, Path: "/penggabungan"}, For: head}}, nil
}
