package sealkeys

import (
	"context"
	"crypto/hpke"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Each sealing key is a row with an owner of its own. So it can be destroyed
// alone, and a backup can leave it out together with what wraps it.
const keyOwner = "sealing key "

// keysRow is the row of Settings that holds the keyList.
var keysRow = stored.Setting[keyList]{ID: "sealing keys"}

// IsSealingKey reports whether a row holds a private sealing key. No backup may
// hold one: what was sealed to a key must die with it.
func IsSealingKey(t table.Name, owner, _ string) bool {
	return t == table.Settings && strings.HasPrefix(owner, keyOwner)
}

// sealingKey is the row of one key.
type sealingKey struct {
	Private []byte    `json:"private"`
	Created time.Time `json:"created"`
}

var keysTable = stored.Table[sealingKey]{Name: table.Settings}

// keyList is the row that names the keys there are, oldest first.
type keyList struct {
	Keys []keyNote `json:"keys"`
}

type keyNote struct {
	ID      ledger.KeyID `json:"id"`
	Created time.Time    `json:"created"`
}

// NewSealKey makes a sealing key, keeps its private half in the store, and
// returns the public half. The node that joins or comes back after a restore
// gives it to the ledger; later keys are made by the Service itself.
func NewSealKey(ctx context.Context, store domain.Store, now time.Time) (public []byte, err error) {
	key, err := hpke.MLKEM768X25519().GenerateKey()
	if err != nil {
		return nil, fmt.Errorf("make a sealing key: %w", err)
	}
	err = store.Update(ctx, func(tx domain.Tx) error { return keepKey(tx, key, now) })
	return key.PublicKey().Bytes(), err
}

func keepKey(tx domain.Tx, key hpke.PrivateKey, now time.Time) error {
	private, err := key.Bytes()
	if err != nil {
		return fmt.Errorf("encode a sealing key: %w", err)
	}
	id := ledger.KeyIDOf(key.PublicKey().Bytes())
	var list keyList
	if _, err := keysRow.Get(tx, &list); err != nil {
		return fmt.Errorf("read the list of sealing keys: %w", err)
	}
	list.Keys = append(list.Keys, keyNote{ID: id, Created: now.UTC()})
	if err := keysRow.Put(tx, list); err != nil {
		return fmt.Errorf("write the list of sealing keys: %w", err)
	}
	return keysTable.Put(tx, keyOwner+id.String(), "key", sealingKey{Private: private, Created: now.UTC()})
}

// Keys returns the keyring of this node as it is now.
func (svc *Rotator) Keys() envelope.Keyring {
	return func(id ledger.KeyID) (key hpke.PrivateKey) {
		err := svc.cfg.Store.View(func(tx domain.Tx) error {
			var row sealingKey
			found, err := keysTable.Get(tx, keyOwner+id.String(), "key", &row)
			if err != nil || !found {
				return err
			}
			key, err = hpke.MLKEM768X25519().NewPrivateKey(row.Private)
			return err
		})
		if err != nil {
			svc.cfg.Log.Error("a sealing key cannot be read", "key", id, "err", err)
			return nil
		}
		return key
	}
}

// RotateIfOld queues a new sealing key for the ledger if the one in force is old,
// or is not here because this node was restored from a backup.
func (svc *Rotator) RotateIfOld(ctx context.Context) error {
	self, ok, err := svc.cfg.Replica.Member(svc.cfg.Balai)
	if err != nil {
		return err
	}
	isActive := ok && self.Standing == ledger.Active
	if !isActive || !svc.IsThisIncarnation(self) {
		return nil
	}
	here := svc.Keys()(self.SealKey()) != nil
	if now, err := svc.cfg.Replica.Now(); err != nil || here && domain.Since(now, self.SealSince.Time()) < svc.cfg.RotateEvery {
		return err
	}
	return svc.newSealKey(ctx, self, here)
}

// IsThisIncarnation is false until the ledger here has this node's restore, which brings a sealing key of its own.
// A key that overtook that one would have it destroyed before it comes into force.
func (svc *Rotator) IsThisIncarnation(self ledger.Member) bool {
	return svc.cfg.Incarnation == ledger.RaftID{} || self.Raft == svc.cfg.Incarnation
}

// RotateKey queues a new sealing key for the ledger, however old the one in
// force is. What was sealed to that one can still be opened while it is needed.
func (svc *Rotator) RotateKey(ctx context.Context) error {
	isCatchingUp := svc.cfg.Replica.IsCatchingUp()
	self, ok, err := svc.cfg.Replica.Member(svc.cfg.Balai)
	if err == nil && (!ok || self.Standing != ledger.Active) {
		if isCatchingUp {
			return membership.ErrCatchingUp
		}
		err = domain.Conflict.Because("this balai is no active member")
	}
	if err != nil {
		return err
	}
	if err := svc.newSealKey(ctx, self, svc.Keys()(self.SealKey()) != nil); err != nil {
		return err
	}
	svc.cfg.Outbox.Wake()
	return nil
}

func (svc *Rotator) newSealKey(ctx context.Context, self ledger.Member, here bool) error {
	key, err := hpke.MLKEM768X25519().GenerateKey()
	if err != nil {
		return fmt.Errorf("make a sealing key: %w", err)
	}
	queued := false
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		waiting, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return r.Rotate != nil })
		if err != nil || len(waiting) > 0 {
			return err
		}
		if err := keepKey(tx, key, svc.cfg.Records.Now()); err != nil {
			return err
		}
		queued = true
		row := outbox.Row{Queued: referral.Queued{Act: ledger.Rotate.String()}}
		row.Rotate = &ledger.RotateBody{Use: ledger.ForSealing, Key: key.PublicKey().Bytes()}
		return svc.cfg.Outbox.Enqueue(tx, &row)
	})
	if err == nil && queued {
		svc.cfg.Log.Info("a new sealing key goes to the ledger", "old", self.SealKey(), "old key is here", here)
	}
	return err
}

// DestroyOldKeys shreds the keys that nothing can still be opened with: replaced
// in the ledger, and used by no handoff whose packet may yet come. What was
// sealed to them, on whatever disk a copy lies, cannot be opened from then on.
func (svc *Rotator) DestroyOldKeys(ctx context.Context) error {
	self, ok, err := svc.cfg.Replica.Member(svc.cfg.Balai)
	if err != nil {
		return err
	}
	if !ok || !svc.IsThisIncarnation(self) {
		return nil
	}
	if behind, err := svc.cfg.Replica.Behind(); err != nil || behind {
		return err // an event that was not pulled yet may need an old key
	}
	var old []ledger.KeyID
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		old, err = oldKeys(tx, self.SealKey())
		return err
	})
	if err != nil || len(old) == 0 {
		return err
	}
	owners := make([]string, len(old))
	for i, id := range old {
		owners[i] = keyOwner + id.String()
	}
	// First the keys, then the list: a crash between leaves names of keys that
	// are gone, and the next time they are destroyed again.
	if err := svc.cfg.Shred(ctx, owners...); err != nil {
		return fmt.Errorf("destroy old sealing keys: %w", err)
	}
	svc.cfg.Log.Info("sealing keys are destroyed", "keys", len(old))
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		var list keyList
		if _, err := keysRow.Get(tx, &list); err != nil {
			return fmt.Errorf("read the list of sealing keys: %w", err)
		}
		list.Keys = slices.DeleteFunc(list.Keys, func(k keyNote) bool { return slices.Contains(old, k.ID) })
		return keysRow.Put(tx, list)
	})
}

// oldKeys returns the keys that are older than the one in force and that no open
// handoff names. A newer one is on its way to the ledger.
func oldKeys(tx domain.Tx, inForce ledger.KeyID) (old []ledger.KeyID, err error) {
	open, err := record.Where(tx, func(r record.Record) bool { return r.Box == referral.In && !r.HasEnded() || r.WantsPacket() })
	if err != nil {
		return nil, err
	}
	var list keyList
	if _, err := keysRow.Get(tx, &list); err != nil {
		return nil, fmt.Errorf("read the list of sealing keys: %w", err)
	}
	newest := slices.IndexFunc(list.Keys, func(k keyNote) bool { return k.ID == inForce })
	for _, k := range list.Keys[:max(newest, 0)] {
		if !slices.ContainsFunc(open, func(r record.Record) bool { return r.SealKey == k.ID }) {
			old = append(old, k.ID)
		}
	}
	return old, nil
}
