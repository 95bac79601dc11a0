package tasklist

import (
	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// BalaiUnnamed is the kind of the task to say which of the ministry's units this balai is.
const BalaiUnnamed = "balai name"

func ofName(p directory.Profile) []Wait {
	if p.Code == "" || p.IsIdentified() {
		return nil
	}
	who := For{Roles: []domain.Role{domain.Head, domain.AdminIT}, May: domain.SetUp}
	return []Wait{{Errand: Errand{Kind: BalaiUnnamed, Path: "/direktori/nama"}, For: who}}
}
