package vault

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// The escrow file holds the root secret, encrypted for the recovery key. With it the one sheet in the safe
// opens a data folder whose root secret was lost with its machine.
const (
	escrowFile   = "root.age"
	escrowFormat = 1
)

// ErrNoEscrow means that the folder holds no copy of its root secret for a recovery key.
var ErrNoEscrow = errors.New("the data folder has no root key for the recovery key")

type escrow struct {
	Format int      `json:"format"`
	Roots  [][]byte `json:"roots"` // more than one while the root is being replaced
}

// WriteEscrow stores the root secret beside the epoch files, as encrypt returns it.
func (v *Vault) WriteEscrow(encrypt func([]byte) ([]byte, error)) error {
	text, err := json.Marshal(escrow{Format: escrowFormat, Roots: v.roots()})
	if err != nil {
		return err
	}
	defer clear(text)
	encrypted, err := encrypt(text)
	if err != nil {
		return err
	}
	return writeDurably(filepath.Join(v.dir, escrowFile), encrypted)
}

// HasEscrow reports whether WriteEscrow has written to the key folder dir.
func HasEscrow(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, escrowFile))
	return err == nil
}

func (v *Vault) roots() [][]byte { return append([][]byte{v.root}, v.formerRoots...) }

// OpenFromEscrow opens the epochs in dir with the root secret from the escrow file, and derives later epochs
// from that of next. To replace the root, call WriteEscrow, turn the epoch, call DropFormerRoots, and call
// WriteEscrow again. After a crash at any point the escrow file still opens the folder.
func OpenFromEscrow(dir string, decrypt func([]byte) ([]byte, error), next Source) (*Vault, error) {
	encrypted, err := os.ReadFile(filepath.Join(dir, escrowFile))
	if errors.Is(err, os.ErrNotExist) {
		return nil, ErrNoEscrow
	}
	if err != nil {
		return nil, err
	}
	text, err := decrypt(encrypted)
	if err != nil {
		return nil, err
	}
	defer clear(text)
	var kept escrow
	if json.Unmarshal(text, &kept) != nil || kept.Format != escrowFormat || len(kept.Roots) == 0 {
		return nil, fmt.Errorf("%s is damaged or from a newer program", escrowFile)
	}
	root, err := next.Root()
	if err != nil {
		return nil, err
	}
	return open(dir, next.String(), root, kept.Roots...)
}

// DropFormerRoots forgets the root secrets that came from the escrow file.
func (v *Vault) DropFormerRoots() { v.formerRoots = nil }
