package outbox

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/waves"
	"serasi/node/referrals/handoff/internal/record"
)

// tryInWaves tries each of these commands once if it is due. Those of a wave also share the fsyncs of all voters.
func (svc *Queue) tryInWaves(ctx context.Context, queued []*Row) {
	var sender waves.Sender
	for len(queued) > 0 && ctx.Err() == nil {
		wave, rest, err := svc.nextWave(queued, sender.Size())
		if err != nil {
			svc.backOffAfterError(*queued[0], err)
			queued, sender = queued[1:], waves.Sender{}
			continue
		}
		sender.Send(len(wave), func(i int) bool {
			svc.try(ctx, wave[i])
			return svc.progressOf(wave[i].ID).delay.reason != noAnswer
		})
		queued = rest
	}
}

// nextWave reads up to size commands that are due, as they are stored now. It ends before a second command about the same
// case, because the order of those can decide which of them the ledger accepts.
func (svc *Queue) nextWave(queued []*Row, size int) (wave []Row, rest []*Row, err error) {
	cases := map[domain.CaseID]bool{}
	rest = queued
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		for ; len(rest) > 0 && len(wave) < size; rest = rest[1:] {
			if !svc.progressOf(rest[0].ID).isDue() {
				continue
			}
			row, about, err := loadWithCase(tx, rest[0].ID)
			if err != nil {
				return err
			}
			if row.State != Pending {
				continue
			}
			if about != "" && cases[about] {
				return nil
			}
			cases[about] = true
			wave = append(wave, row)
		}
		return nil
	})
	return wave, rest, err
}

// loadWithCase returns a zero row if the command has ended. The case is empty unless staff issued the command and it is here.
func loadWithCase(tx domain.Tx, id string) (Row, domain.CaseID, error) {
	row, _, err := Load(tx, id)
	if err != nil {
		return row, "", err
	}
	if !row.isStepOfStaff() {
		return row, "", nil
	}
	rec, _, err := record.Load(tx, row.Handoff)
	return row, rec.Case, err
}
