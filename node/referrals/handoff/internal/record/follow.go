package record

import (
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// KeyOf is the key of a transfer or referral in a follower whose Rows are table.Handoffs.
func KeyOf(id domain.HandoffID) rowcache.Key {
	return rowcache.Key{Table: table.Handoffs, ID: string(id)}
}

// Follow calls look for each record that is new, or for which look has read a row that has changed since. look must read
// through the transaction that it is given. A record for which it fails holds back no other, and is looked at again next time.
func Follow(tx domain.Tx, f *rowcache.Follower, now time.Time, look func(domain.Tx, Record) error) (failed error) {
	stale, all := f.Stale(tx, now)
	if all {
		ids, err := stored.IDs(tx, table.Handoffs, domain.NodeOwner)
		if err != nil {
			f.Reset()
			return err
		}
		for _, id := range ids {
			stale = append(stale, KeyOf(domain.HandoffID(id)))
		}
	}
	tracker := rowcache.Track(tx)
	for _, key := range stale {
		err := f.Derive(tracker, key, func() error {
			rec, found, err := Load(tracker, domain.HandoffID(key.ID))
			if !found {
				return err
			}
			return look(tracker, rec)
		})
		if err != nil {
			f.Outdate(key)
			failed = errors.Join(failed, err)
		}
	}
	return failed
}
