package datadir

import (
	"context"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff"
)

const (
	mostStarts = 20
)

var (
	diskRow    = stored.Setting[string]{ID: "disk"}        // row of Settings: the disk on which this store was last open
	startsRow  = stored.Setting[[]time.Time]{ID: "starts"} // row of Settings: the times of the last starts
	newCopyRow = stored.Setting[bool]{ID: "new copy"}      // row of Settings: the ledger has yet to learn that its files are a copy
)

// NoticeCopy finds out whether the data folder is a copy. A copy may be of an earlier
// day, and cases may have left since; package handoff must know before anybody
// writes. People may have been shut out since, too, so access is suspended as after a restore: nothing
// in a folder tells a move from last night's copy. A disk that was carried over is no copy.
// A disk that was set back as a whole looks unchanged: only the ledger shows it.
func (f *Folder) NoticeCopy() error {
	if err := f.finishCutRestore(); err != nil {
		return fmt.Errorf("finish a restore that was cut short: %w", err)
	}
	now, err := f.readDiskID()
	if err != nil {
		f.Log.Warn("the disk does not say whether it is a copy", "err", err)
		return nil
	}
	f.disk = now
	f.renewMarker()
	was := ""
	if err := f.Setting(diskRow, &was); err != nil || was == now {
		return err
	}
	err = f.DB.Update(context.Background(), func(tx domain.Tx) error {
		if was != "" {
			f.Log.Warn("the data folder is a copy: what may have left since is not edited until the ledger was heard, " +
				"and access is suspended until its review: serasi review links")
			_, err := f.Trail().Suspend(tx, access.AfterCopy, f.Trail().LastAt(tx))
			if err != nil {
				return err
			}
			if err := handoff.MarkCopied(tx); err != nil {
				return err
			}
			if err := newCopyRow.Put(tx, true); err != nil {
				return err
			}
		}
		return diskRow.Put(tx, now)
	})
	if err != nil {
		return fmt.Errorf("note which disk this is: %w", err)
	}
	return nil
}

// IsNewCopy reports whether NoticeCopy has found a copy since the last SettleCopy.
func (f *Folder) IsNewCopy() (is bool) {
	return f.Setting(newCopyRow, &is) != nil || is
}

// SettleCopy notes that the ledger knows of the copy, and remembers it by itself.
func (f *Folder) SettleCopy() error {
	if !f.IsNewCopy() {
		return nil
	}
	return f.DB.Update(context.Background(), func(tx domain.Tx) error { return newCopyRow.Delete(tx) })
}

// NoteStart remembers that the node started. A full disk is no reason not to start,
// because people can still read.
func (f *Folder) NoteStart(at time.Time) error {
	f.RememberSettings(f.Config.Settings)
	var starts []time.Time
	if err := f.Setting(startsRow, &starts); err != nil {
		return fmt.Errorf("read the starts of this node: %w", err)
	}
	starts = append(starts, at.UTC())
	f.starts = starts[max(0, len(starts)-mostStarts):]
	if err := f.SaveSetting(context.Background(), startsRow, f.starts); err != nil {
		f.Log.Warn("the start of this node is not noted", "err", err)
	}
	return nil
}

// ForgetStart takes the last start back. A node that stops on purpose calls it, so
// that only crashes count as a sign of trouble.
func (f *Folder) ForgetStart() {
	if err := f.SaveSetting(context.Background(), startsRow, f.starts[:max(0, len(f.starts)-1)]); err != nil {
		f.Log.Warn("a start is counted that is no sign of trouble", "err", err)
	}
}

// StartsSince counts the starts after t, this one included.
func (f *Folder) StartsSince(t time.Time) (count int) {
	for _, at := range f.starts {
		if at.After(t) && !at.After(f.Clock()) {
			count++
		}
	}
	return count
}
