package store

import (
	"crypto/hkdf"
	"crypto/sha256"
	"fmt"

	"serasi/node/domain"
)

// Secret derives size bytes for one purpose from the key of the node's own rows. Every backup and every copy
// of this store gives the same, however old it is, and nothing else does.
func (db *DB) Secret(purpose string, size int) (secret []byte, err error) {
	err = db.read(func(v *view) error {
		entry := v.stored(inRows, ownerKey(domain.NodeOwner))
		no, err := readKeyNo(entry)
		if err != nil {
			return err
		}
		raw, err := db.cfg.Vault.Unwrap(keyPlace(no), v.stored(inKeys, entry))
		if err != nil {
			return fmt.Errorf("store: data key %d: %w", no, err)
		}
		defer clear(raw)
		secret, err = hkdf.Key(sha256.New, raw, nil, "serasi secret\x00"+purpose, size)
		return err
	})
	return secret, err
}
