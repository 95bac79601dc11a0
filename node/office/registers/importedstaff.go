package registers

import (
	"time"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// EnterStaff adds a member of staff inside the transaction of an import. The caller has checked the right to do so.
func EnterStaff(tx domain.Tx, in NewStaff, now time.Time) (id string, err error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return "", err
	}
	if id, err = nextID(tx, table.Staff, "P"); err != nil {
		return "", err
	}
	return id, registerhistory.Put(tx, StaffTable, id, Staff{ID: id, NewStaff: in, Version: 1, Changed: now}, now)
}

// WithdrawStaff removes whom EnterStaff added. The error is Conflict if the entry was changed since.
func WithdrawStaff(tx domain.Tx, id string) error {
	s, err := rowOf(tx, StaffTable, id)
	if err != nil {
		return err
	}
	if s.Version != 1 {
		return domain.Conflict.Because("it was changed or used since the import")
	}
	return tx.Delete(table.Staff, domain.NodeOwner, id)
}
