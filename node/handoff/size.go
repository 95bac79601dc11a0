package handoff

import (
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// maxWholePacket leaves room for the envelope within the 1 GiB that earlier releases accept.
const maxWholePacket = 1000 << 20

// recordReadersRow is the row of Settings that lists the members known to read formatRecord.
const recordReadersRow = "record readers"

// formatFor returns the newest packet format that a member is known to read.
func (svc *Service) formatFor(to casework.BalaiCode) packetFormat {
	reads, known := svc.cfg.ReadsRecords(to)
	if !known {
		reads = slices.Contains(*svc.recordReaders.Load(), to)
	}
	if reads {
		return formatRecord
	}
	return formatWhole
}

// needsWholePacket is true only if the member says so now, for example after a failed upgrade.
func (svc *Service) needsWholePacket(code casework.BalaiCode) bool {
	reads, known := svc.cfg.ReadsRecords(code)
	return known && !reads
}

func (svc *Service) loadRecordReaders() error {
	readers, err := stored.In(svc.cfg.Store.View, func(tx casework.Tx) ([]casework.BalaiCode, error) {
		return stored.Row[[]casework.BalaiCode](tx, table.Settings, casework.NodeOwner, recordReadersRow)
	})
	svc.recordReaders.Store(&readers)
	return err
}

// saveRecordReaders keeps what gossip forgets at a restart, for an offer to a balai whose server is still off.
func (svc *Service) saveRecordReaders(ctx context.Context) error {
	var readers []casework.BalaiCode
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, m := range v.Members() {
			readers = append(readers, casework.BalaiCode(m.Code))
		}
		return nil
	})
	readers = slices.DeleteFunc(readers, func(code casework.BalaiCode) bool { return svc.formatFor(code) != formatRecord })
	if err != nil || slices.Equal(readers, *svc.recordReaders.Load()) {
		return err
	}
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		return tx.Put(table.Settings, casework.NodeOwner, recordReadersRow, readers)
	})
	return errors.Join(err, svc.loadRecordReaders())
}

// checkSize refuses the file of a transfer that its destination could not take.
func (svc *Service) checkSize(tx casework.Tx, o referral.NewOffer, c casework.Case) error {
	if o.Kind != referral.Transfer {
		return nil
	}
	size, err := svc.cfg.Cases.SizeOf(tx, c.ID)
	if err != nil {
		return err
	}
	if size.Record > maxRecord || size.TooManyRows {
		return casework.Conflict.Because("case %s has more entries than a transfer can take; close it, open a new case for the person, and transfer that one", c.Number)
	}
	if svc.formatFor(o.To) == formatRecord {
		return nil
	}
	if size.Record+size.Documents > maxWholePacket || size.Record > maxJSON {
		return casework.Conflict.Because("case %s is too large for the SERASI release at the other balai; ask its IT admin to upgrade and to keep the server on", c.Number)
	}
	if size.AwaitsDocuments {
		return casework.Conflict.Because("documents of case %s are still on their way here, and the other balai's SERASI release needs them all at once; wait for them, or ask its IT admin to upgrade", c.Number)
	}
	return nil
}

func isAwaited(d casework.Document) bool { return d.Awaited }

func sizeOf(docs []casework.Document) (bytes int64) {
	for _, d := range docs {
		bytes += d.Size
	}
	return bytes
}
