package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// askForUnit is the task of a lead whose case has lost its unit, and with it its supervisors.
const askForUnit = "Unit kasus ini hilang saat pemulihan. Minta kepala balai memilih unitnya lagi"

// noteLostAccess is part of Save. Nobody loses a new case, but revocations may have waited for one that is fetched again.
func (f *caseTx) noteLostAccess() error {
	switch {
	case f.isBeingOpened:
		return nil
	case f.was.State == 0:
		return access.MarkDeferred(f.tx, f.c)
	}
	return access.NoteLostAccess(f.tx, f.was, f.c, f.by)
}

// applyLostAccess takes the case from a lead or a unit that had lost it. A case without a lead waits for one, as a new case does.
func (f *caseTx) applyLostAccess(e revocation.Effect) error {
	return access.RepeatLostAccess(f.tx, f.c, e, f.Cases, func(next domain.Case) error {
		losesUnit := next.Unit != f.c.Unit
		f.c = next
		if losesUnit && f.c.InCare() {
			if err := f.withdrawals().AddTask(askForUnit); err != nil {
				return err
			}
		}
		if err := f.Save(losesUnit); err != nil {
			return err
		}
		return f.recordAsNode(ofCase)
	})
}

func (cs *Cases) noteLostArrival(ctx context.Context, e revocation.Effect) error {
	return cs.cfg.Store.Update(ctx, func(tx domain.Tx) error { return revocation.NoteLostArrival(tx, e) })
}
