package tasklist

import (
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// UnitToConfirm is the kind of the task to decide what a supervisor without a unit may open. Words holds their name.
const UnitToConfirm = "one unit"

func (r *reader) ofUser(_ *entry, u domain.User) ([]Wait, error) {
	waits := ofAccount(u)
	if !access.SupervisesNoUnit(u) {
		return waits, nil
	}
	confirmed, err := access.HasOneUnit(r.tx)
	if err != nil || confirmed {
		return waits, err
	}
	who := For{Roles: []domain.Role{domain.Head}}
	return append(waits, Wait{Errand: Errand{Kind: UnitToConfirm, Words: u.Name, Path: "/unit-kerja"}, For: who}), nil
}
