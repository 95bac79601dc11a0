package recipients

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/replication/ledger"
)

// recordReadersRow is the row of Settings that lists the members known to read packet.FormatRecord.
const recordReadersRow = "record readers"

// FormatFor returns the newest packet format that a member is known to read.
func (svc *Rules) FormatFor(to domain.BalaiCode) packet.Format {
	reads, known := svc.cfg.ReadsRecords(to)
	if !known {
		reads = slices.Contains(*svc.recordReaders.Load(), to)
	}
	if reads {
		return packet.FormatRecord
	}
	return packet.FormatWhole
}

// NeedsWholePacket is true only if the member says so now, for example after a failed upgrade.
func (svc *Rules) NeedsWholePacket(code domain.BalaiCode) bool {
	reads, known := svc.cfg.ReadsRecords(code)
	return known && !reads
}

func (svc *Rules) LoadRecordReaders() error {
	readers, err := stored.In(svc.cfg.Store.View, func(tx domain.Tx) ([]domain.BalaiCode, error) {
		return stored.Row[[]domain.BalaiCode](tx, table.Settings, domain.NodeOwner, recordReadersRow)
	})
	svc.recordReaders.Store(&readers)
	return err
}

// SaveRecordReaders keeps what gossip forgets at a restart, for an offer to a balai whose server is still off.
func (svc *Rules) SaveRecordReaders(ctx context.Context) error {
	var readers []domain.BalaiCode
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, m := range v.Members() {
			readers = append(readers, domain.BalaiCode(m.Code))
		}
		return nil
	})
	readers = slices.DeleteFunc(readers, func(code domain.BalaiCode) bool { return svc.FormatFor(code) != packet.FormatRecord })
	if err != nil || slices.Equal(readers, *svc.recordReaders.Load()) {
		return err
	}
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, recordReadersRow, readers)
	})
	return errors.Join(err, svc.LoadRecordReaders())
}
