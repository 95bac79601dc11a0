package backup

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// newKeyRow is the row of Settings that is true until the folder has a backup for the key in force.
var newKeyRow = stored.Setting[bool]{ID: "backup key is new"}

// SetBackupKey makes a recipient the recovery key, which starts backups and backup peers. If that takes a
// second person it reports that it waits; their confirmation then does the same. The error is Invalid or Forbidden.
func (s *Service) SetBackupKey(ctx context.Context, by domain.Actor, recipient string) (waits bool, err error) {
	if err := s.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return false, err
	}
	recipient = strings.TrimSpace(recipient)
	kept, err := s.Recipient()
	err = cmp.Or(err, store.CheckRecipients(recipient))
	if err != nil || recipient == strings.TrimSpace(kept) {
		return false, err
	}
	err = s.chooseKey(ctx, by, recipient)
	if access.WaitsForSecond(err) {
		return true, nil
	}
	return false, err
}

// chooseKey sets the recovery key of all later backups, or asks a second person.
func (s *Service) chooseKey(ctx context.Context, by domain.Actor, recipient string) error {
	if err := store.CheckRecipients(recipient); err != nil {
		return err
	}
	if err := recoverykey.CheckPostQuantum(recipient); err != nil {
		return err
	}
	ask := access.TwoPersonRequest{
		Act: access.SecondKey, About: KeyFingerprint(recipient), Change: access.TwoPersonChange{Recipient: recipient},
	}
	return s.accounts.ByTwo(ctx, by, ask, func(r *domain.GuardedTx) error {
		r.Line.Act, r.Line.Why = "set backup key", ask.About
		return s.storeKey(r, recipient)
	})
}

// storeKey puts a key in force. It opens none of the earlier backups, so a new one is made and read back at once.
func (s *Service) storeKey(tx domain.Tx, recipient string) error {
	// An earlier release may have stored the request that a second person now confirms.
	if err := recoverykey.CheckPostQuantum(recipient); err != nil {
		return err
	}
	tx.After(s.wake)
	return putKey(tx, recipient)
}

// SetFirstKey gives the node that was just made in cfg.Dir its recovery key, so that it backs up from its first start.
// isTypedBack says that somebody has typed the key from paper. The head is asked about it once there is one.
func SetFirstKey(ctx context.Context, cfg datadir.Config, recipient string, isTypedBack bool) error {
	_, err := datadir.Use(cfg, func(f *datadir.Folder) (struct{}, error) {
		return struct{}{}, setFirstKey(ctx, f, recipient, isTypedBack)
	})
	return err
}

func setFirstKey(ctx context.Context, f *datadir.Folder, recipient string, isTypedBack bool) error {
	if err := recoverykey.CheckPostQuantum(recipient); err != nil {
		return err
	}
	var inForce string
	if err := f.Setting(recipientRow, &inForce); err != nil {
		return err
	}
	if inForce != "" { // replacing a key takes a second person
		return errors.New("this node has a recovery key already")
	}
	if err := f.EscrowRootKey(recipient); err != nil {
		return err
	}
	fingerprint := KeyFingerprint(recipient)
	return f.DB.Update(ctx, func(tx domain.Tx) error {
		if err := putKey(tx, recipient); err != nil {
			return err
		}
		if isTypedBack {
			typed := typedBack{Fingerprint: fingerprint, At: f.Clock().UTC()}
			if err := typedBackRow.Put(tx, typed); err != nil {
				return err
			}
		}
		return f.Trail().Record(tx, domain.AuditEntry{Name: "SERASI", Via: "node", Act: "set backup key", Why: fingerprint, Outcome: domain.Done})
	})
}

func putKey(tx domain.Tx, recipient string) error {
	// The backup itself has to know: a restored node goes on making them.
	if err := recipientRow.Put(tx, recipient); err != nil {
		return err
	}
	if err := newKeyRow.Put(tx, true); err != nil {
		return err
	}
	return provenRow.Delete(tx)
}

func (s *Service) wake() { loop.Wake(s.bell) }

// noteBackup stores when a backup was made and read back, unless the key was replaced meanwhile.
func (s *Service) noteBackup(tx domain.Tx, recipient string, readBack bool) error {
	var inForce string
	if _, err := recipientRow.Get(tx, &inForce); err != nil || inForce != recipient {
		return err
	}
	now := s.folder.Clock().UTC()
	if err := backedUpRow.Put(tx, now); err != nil {
		return err
	}
	if err := newKeyRow.Delete(tx); err != nil {
		return err
	}
	if !readBack {
		return nil
	}
	if err := restorestate.NoteTestedBackup(tx, now); err != nil {
		return err
	}
	return provenRow.Put(tx, now)
}
