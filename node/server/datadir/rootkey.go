package datadir

import (
	"context"
	"errors"
	"path/filepath"

	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/vault"
)

// EscrowRootKey lets the recovery key of a recipient open this folder, in place of any earlier one.
func (f *Folder) EscrowRootKey(recipient string) error {
	return f.Vault.WriteEscrow(func(text []byte) ([]byte, error) { return recoverykey.SealFor(recipient, text) })
}

// HasEscrow reports whether a recovery key opens the data folder dir.
func HasEscrow(dir string) bool { return vault.HasEscrow(filepath.Join(dir, "kek")) }

// KeyIsLoose reports whether the disk alone opens the data of a node in real use, without the admin having chosen that.
func (f *Folder) KeyIsLoose() bool {
	if f.Config.IsRehearsal() {
		return false
	}
	if f.Vault.Source() == vault.KindFile {
		return true
	}
	return f.Config.KeyUnprotected != nil && f.Config.KeyUnprotected()
}

// ReplaceRootKey opens the folder of a stopped node with the recovery key, and puts it under the root key
// that cfg names. The former root key is not needed, and opens nothing afterwards. If it is cut short,
// call it again, with the same or another new root key.
func ReplaceRootKey(ctx context.Context, cfg Config, recovery string) (err error) {
	recipient, err := recoverykey.RecipientOf(recovery)
	if err != nil {
		return err
	}
	cfg.Log = nil
	f := Unopened(cfg)
	if f.Vault, err = vaultFromEscrow(cfg, recovery); err != nil {
		return err
	}
	if _, err := f.open(nil, f.identify); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := f.EscrowRootKey(recipient); err != nil {
		return err
	}
	if err := f.DB.Rekey(ctx); err != nil {
		return err
	}
	f.Vault.DropFormerRoots()
	return f.EscrowRootKey(recipient)
}

func vaultFromEscrow(cfg Config, recovery string) (*vault.Vault, error) {
	next, err := KeySource(cfg)
	if err != nil {
		return nil, err
	}
	decrypt := func(encrypted []byte) ([]byte, error) { return recoverykey.Unseal(recovery, encrypted) }
	keys, err := vault.OpenFromEscrow(filepath.Join(cfg.Dir, "kek"), decrypt, next)
	switch {
	case errors.Is(err, vault.ErrNoEscrow):
		return nil, domain.Conflict.Because("no recovery key opens this data folder, because it had none or last ran with an earlier release. Use its root key from the safe, or restore into an empty folder")
	case errors.Is(err, domain.Invalid):
		return nil, domain.Invalid.Because("this recovery key does not open the data folder. Nothing was changed; take the newest sheet from the safe")
	}
	return keys, err
}
