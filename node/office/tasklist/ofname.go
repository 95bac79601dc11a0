package tasklist

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// BalaiUnnamed is the kind of the task to say which of the ministry's units this balai is.
const BalaiUnnamed = "balai name"

func ofName(p directory.Profile) []AssignedTask {
	if p.Code == "" || p.IsIdentified() {
		return nil
	}
	who := Assignees{Roles: []domain.Role{domain.Head, domain.AdminIT}, May: domain.SetUp}
	return []AssignedTask{{TaskItem: TaskItem{Kind: BalaiUnnamed, Path: "/direktori/nama"}, For: who}}
}

// ZoneDiffers is the kind of the task to correct or confirm a time zone that is not that of the balai's region.
const ZoneDiffers = "balai zone"

func (r *reader) ofZone(p directory.Profile) []AssignedTask {
	p.Region, p.Zone = p.Nameplate().Region, cmp.Or(p.Zone, r.cfg.Zone.String()) // the row of an earlier release lacks both
	if p.ExpectedZone() == "" {
		return nil
	}
	who := Assignees{Roles: []domain.Role{domain.Head, domain.AdminIT}, May: domain.SetUp}
	return []AssignedTask{{TaskItem: TaskItem{Kind: ZoneDiffers, Path: "/direktori/nama"}, For: who}}
}
