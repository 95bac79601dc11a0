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

// storedKey is a root key in the form in which it will be stored.
type storedKey struct {
	protection Protection
	credential []byte // for the node's unit
	// atRest is for the disk, if the credential may only be in the ramfs. It is under the passphrase, or sealed by sealInChip.
	atRest []byte
}

func (s Store) protect(key []byte, c Choice) (out storedKey, err error) {
	out.protection = c.Protection
	if out.credential, err = encrypt(s.Name, key, toHostKey); err != nil {
		return out, err
	}
	switch c.Protection {
	case Passphrase:
		out.atRest, err = s.lock(key, c.Passphrase)
	case Chip:
		out.atRest, err = s.bindToChip(key)
		if needsChip(out.atRest) { // systemd opens this one by itself
			out.credential, out.atRest = out.atRest, nil
		}
	default:
	}
	return out, err
}

func (s Store) lock(key, passphrase []byte) ([]byte, error) {
	locked, err := vault.Lock(passphrase, key)
	if err != nil {
		return nil, err
	}
	if s.HasChip() { // then a thief of the disks alone cannot even guess passphrases
		return s.bindToChip(locked)
	}
	return encrypt(s.Name, locked, toHostKey)
}

// exclusively keeps other processes from changing the store meanwhile. A node that cannot start has its unit call Unseal
// and Reseal every few seconds, also while the admin repairs the key.
func (s Store) exclusively(change func() error) (err error) {
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return err
	}
	dir, err := os.Open(s.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, dir.Close()) }()
	if err := unix.Flock(int(dir.Fd()), unix.LOCK_EX); err != nil { //nolint:gosec // a file descriptor fits an int
		return err
	}
	return change()
}

// Set stores a root key in place of any other. If the key is the one that is stored already, a crash at any point leaves
// it under either the former or the new protection.
func (s Store) Set(key []byte, c Choice) error {
	return s.exclusively(func() error { return s.set(key, c) })
}

func (s Store) set(key []byte, c Choice) error {
	next, err := s.protect(key, c)
	if err != nil {
		return err
	}
	return inTurn(s.steps(next))
}

// Replace makes a new root key, and stores it once use has put the data under it. use gets the path of a credential
// with that key. If use fails, the former key stays.
func (s Store) Replace(c Choice, use func(credential string) error) error {
	return s.exclusively(func() error {
		next, err := s.protect(NewKey(), c)
		if err != nil {
			return err
		}
		pending, write := s.Path()+nextSuffix, writeSecret
		if next.atRest != nil {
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
	})
}

// steps are the writes that store a key. One of them switches the node from the former protection to the new one. All that
// the new one needs is written before it, and all that the former one needed is destroyed after it.
func (s Store) steps(next storedKey) []func() error {
	path, pending := s.Path(), s.Path()+nextSuffix
	if next.atRest == nil {
		return []func() error{
			func() error { return s.note(Unchosen) }, // after a crash, the note must not claim more than holds
			func() error { return writeSecret(pending, next.credential) },
			func() error { return renameOver(pending, path) },
			func() error { return s.note(next.protection) },
			s.shredUnused,
		}
	}
	atRest, other := s.lockedPath(), s.sealedPath()
	if next.protection == Chip {
		atRest, other = other, atRest
	}
	return []func() error{
		s.shredUnused, // a sealed key that a crash left behind would count again once the link is there
		func() error { return s.keepInMemory(s.unlockedPath(), next.credential) },
		func() error { return s.noteAtMost(next.protection) },
		func() error { return writeSecret(pending, next.atRest) },
		func() error { return renameOver(pending, atRest) },
		func() error { return os.Symlink(s.unlockedPath(), pending) },
		func() error { return renameOver(pending, path) },
		func() error { return shred(other) },
		func() error { return s.note(next.protection) },
	}
}

// noteAtMost stops the note from claiming a passphrase before a change to the chip, which a crash may cut short.
func (s Store) noteAtMost(p Protection) error {
	if s.Noted() != Passphrase {
		return nil
	}
	return s.note(p)
}

func inTurn(steps []func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// shredUnused destroys the files that only a link into the ramfs needs, if there is no such link.
func (s Store) shredUnused() error {
	if s.isLink() {
		return nil
	}
	unused := []string{s.lockedPath(), s.sealedPath()}
	if s.AsksPassphrase || s.UnsealsAtBoot {
		unused = append(unused, s.unlockedPath())
	}
	for _, path := range unused {
		if err := shred(path); err != nil {
			return err
		}
	}
	return nil
}

// Upgrade improves a key that an earlier release stored, and writes the note. It binds an unprotected key to the chip only
// if a recovery sheet opens the data, because the chip may fail. It calls Reseal in any case.
func (s Store) Upgrade(hasSheet bool) error {
	err := s.exclusively(func() error {
		now := s.Protection()
		if err := s.note(now); err != nil {
			return err
		}
		mayGainChip := now == Unchosen && hasSheet && !s.IsMissing()
		if !mayGainChip || !s.HasChip() {
			return nil
		}
		key, err := s.Key()
		if err != nil {
			return err
		}
		return s.set(key, Choice{Protection: Chip})
	})
	if err != nil {
		return err
	}
	return s.Reseal()
}

// Reseal binds a key to the chip anew if power cuts or a Secure Boot update could lock it. The key and its passphrase stay
// the same, and nobody has to enter the passphrase. After an error or a crash, the key opens as it did before or in the new way.
func (s Store) Reseal() error {
	return s.exclusively(func() error {
		path := s.bootPath()
		credential, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) {
			return nil
		}
		if err != nil {
			return err
		}
		if !s.needsResealing(credential) {
			return nil
		}
		secret, err := decrypt(s.Name, credential)
		if err != nil {
			return err
		}
		if path == s.Path() {
			return s.set(secret, Choice{Protection: Chip})
		}
		locked, err := s.bindToChip(secret)
		if err != nil {
			return err
		}
		pending := s.Path() + nextSuffix
		if err := writeSecret(pending, locked); err != nil {
			return err
		}
		return renameOver(pending, path)
	})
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
