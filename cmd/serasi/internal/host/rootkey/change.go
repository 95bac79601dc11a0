package rootkey

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/platform/vault"
)

// nextSuffix ends the name of a file that is about to replace another.
const nextSuffix = ".new"

// A Choice says how to protect a root key.
type Choice struct {
	Protection Protection
	Passphrase []byte
}

// sealed is a root key in the form in which it will be stored.
type sealed struct {
	protection Protection
	credential []byte // for the node's unit
	locked     []byte // for the disk, if there is a passphrase
}

func (s Store) seal(key []byte, c Choice) (out sealed, err error) {
	out.protection = c.Protection
	to := toHostKey
	if c.Protection == Chip {
		to = toChip
	}
	if out.credential, err = encrypt(s.Name, key, to); err != nil {
		return out, err
	}
	if c.Protection != Passphrase {
		return out, nil
	}
	locked, err := vault.Lock(c.Passphrase, key)
	if err != nil {
		return out, err
	}
	if HasChip() { // then a thief of the disks alone cannot even guess passphrases
		to = toChip
	}
	out.locked, err = encrypt(s.Name, locked, to)
	return out, err
}

// Set stores a root key in place of any other. If the key is the one that is stored already, a crash at any point leaves
// it under either the former or the new protection.
func (s Store) Set(key []byte, c Choice) error {
	next, err := s.seal(key, c)
	if err != nil {
		return err
	}
	return inTurn(s.steps(next))
}

// Replace makes a new root key, and stores it once use has put the data under it. use gets the path of a credential
// with that key. If use fails, the former key stays.
func (s Store) Replace(c Choice, use func(credential string) error) error {
	next, err := s.seal(NewKey(), c)
	if err != nil {
		return err
	}
	pending, write := s.Path()+nextSuffix, writeSecret
	if c.Protection == Passphrase {
		pending, write = s.unlockedPath()+nextSuffix, s.keepInMemory
	}
	if err := write(pending, next.credential); err != nil {
		return err
	}
	if err := use(pending); err != nil {
		return errors.Join(err, os.Remove(pending))
	}
	if err := inTurn(s.steps(next)); err != nil {
		return err
	}
	return shred(pending)
}

// steps are the writes that store a key. One rename switches the node from the former protection to the new one. All that
// the new one needs is written before it, and all that the former one needed is destroyed after it.
func (s Store) steps(next sealed) []func() error {
	path, pending := s.Path(), s.Path()+nextSuffix
	if next.protection == Passphrase {
		return []func() error{
			func() error { return s.keepInMemory(s.unlockedPath(), next.credential) },
			func() error { return writeSecret(pending, next.locked) },
			func() error { return renameOver(pending, s.lockedPath()) },
			func() error { return os.Symlink(s.unlockedPath(), pending) },
			func() error { return renameOver(pending, path) },
			func() error { return s.note(Passphrase) },
		}
	}
	return []func() error{
		func() error { return s.note(Unchosen) }, // after a crash, the note must not claim more than holds
		func() error { return writeSecret(pending, next.credential) },
		func() error { return renameOver(pending, path) },
		func() error { return s.note(next.protection) },
		s.forgetPassphrase,
	}
}

func inTurn(steps []func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (s Store) forgetPassphrase() error {
	if s.Memory == "" {
		return nil
	}
	if err := shred(s.lockedPath()); err != nil {
		return err
	}
	return shred(s.unlockedPath())
}

// Upgrade improves a key that an earlier release stored, and writes the note. It binds an unprotected key to the chip only
// if a recovery sheet opens the data, because the chip may fail. It frees a key of the Secure Boot state in any case.
func (s Store) Upgrade(hasSheet bool) error {
	now := s.Protection()
	if err := s.note(now); err != nil {
		return err
	}
	if s.IsMissing() || now == Passphrase {
		return nil
	}
	credential, err := os.ReadFile(s.Path())
	if err != nil {
		return err
	}
	gainsChip := now == Unchosen && hasSheet && HasChip()
	if !gainsChip && !needsSecureBootState(credential) {
		return nil
	}
	key, err := s.Key()
	if err != nil {
		return err
	}
	return s.Set(key, Choice{Protection: Chip})
}

// isRAMFS is a variable because only root can mount a ramfs for a test.
var isRAMFS = func(dir string) bool {
	var info unix.Statfs_t
	return unix.Statfs(dir, &info) == nil && uint32(info.Type) == unix.RAMFS_MAGIC //nolint:gosec // the magic number has 32 bits
}

// keepInMemory refuses any other file system, because even a tmpfs can be swapped to the disk that holds the host key.
func (s Store) keepInMemory(path string, credential []byte) error {
	if !isRAMFS(s.Memory) {
		return fmt.Errorf("no ramfs is mounted at %q", s.Memory)
	}
	return files.Write(path, credential, 0o600)
}
