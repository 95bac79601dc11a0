package tasklist

import (
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/merger"
)

// MergerToApprove is the kind of the head's task to approve a merger, at the merged balai and at its successor.
const MergerToApprove = "merger"

var mergersRow = row{table.Settings, domain.NodeOwner, merger.SettingsRow}

func ofMergers(decode func(any) error) ([]AssignedTask, error) {
	awaits, err := merger.AwaitsApproval(decode)
	if err != nil || !awaits {
		return nil, err
	}
	head := Assignees{Roles: []domain.Role{domain.Head}, May: domain.Offer}
	return []AssignedTask{{TaskItem: TaskItem{Kind: MergerToApprove, Path: "/penggabungan"}, For: head}}, nil
}
