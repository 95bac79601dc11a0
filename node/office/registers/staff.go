package registers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// rowOf reads a row of one of the registers. The error is NotFound if there is none.
func rowOf[T any](tx domain.Tx, t stored.Table[T], id string) (T, error) {
	return t.Need(tx, domain.NodeOwner, id, domain.NotFound.Because("there is no such entry"))
}

// nextID counts up from the last row of a register; prefix sorts before it.
func nextID(tx domain.Tx, t table.Name, prefix string) (string, error) {
	last, err := tx.Last(t, domain.NodeOwner)
	if err != nil {
		return "", fmt.Errorf("read the last of %s: %w", t, err)
	}
	n := 0
	if rest, ok := strings.CutPrefix(last, prefix); ok {
		if _, err := fmt.Sscanf(rest, "%d", &n); err != nil {
			return "", fmt.Errorf("the last of %s is %q: %w", t, last, err)
		}
	}
	return fmt.Sprintf("%s%05d", prefix, n+1), nil
}

// Staff returns who works at the balai, in the order of their names. Those who
// have left come only if they are asked for.
//
// The error is Forbidden.
func (svc *Service) Staff(ctx context.Context, by domain.Actor, gone bool) (out []Staff, err error) {
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "staff", func(tx *domain.GuardedTx) (err error) {
		out, err = StaffTable.Rows(tx, domain.NodeOwner)
		return err
	})
	if err != nil {
		return nil, err
	}
	today := svc.cfg.Today()
	out = slices.DeleteFunc(out, func(s Staff) bool { return !gone && s.Until != "" && s.Until < today })
	slices.SortFunc(out, func(a, b Staff) int {
		return cmp.Or(cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), cmp.Compare(a.ID, b.ID))
	})
	return out, nil
}

// OneOfStaff returns one row of the register of staff.
func (svc *Service) OneOfStaff(ctx context.Context, by domain.Actor, id string) (s Staff, err error) {
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "staff", func(tx *domain.GuardedTx) (err error) {
		s, err = rowOf(tx, StaffTable, id)
		return err
	})
	return s, err
}

// AddStaff enters somebody who works at the balai.
func (svc *Service) AddStaff(ctx context.Context, by domain.Actor, in NewStaff) (s Staff, err error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return s, err
	}
	err = svc.cfg.Write(ctx, by, domain.WriteReport, "staff", func(tx *domain.GuardedTx) error {
		id, err := nextID(tx, table.Staff, "P")
		if err != nil {
			return err
		}
		s = Staff{ID: id, NewStaff: in, Version: 1, Changed: svc.now()}
		return registerhistory.Put(tx, StaffTable, id, s, s.Changed)
	})
	return s, err
}

// ChangeStaff replaces a row that was seen at version. Whoever leaves gets a last day; the row
// stays, because months before count it.
//
// The error is Conflict with both versions if the edit was stale.
func (svc *Service) ChangeStaff(ctx context.Context, by domain.Actor, id string, version uint64, in NewStaff) (s Staff, err error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return s, err
	}
	err = svc.cfg.Write(ctx, by, domain.WriteReport, "staff", func(tx *domain.GuardedTx) error {
		was, err := rowOf(tx, StaffTable, id)
		if err != nil {
			return err
		}
		s = Staff{ID: id, NewStaff: in, Version: was.Version + 1, Changed: svc.now()}
		if was.Version != version {
			return domain.Stale(was, s)
		}
		return registerhistory.Put(tx, StaffTable, id, s, s.Changed)
	})
	return s, err
}
