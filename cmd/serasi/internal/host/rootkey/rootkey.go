// Package rootkey stores a node's root key as a systemd credential, protected by a TPM chip, by a passphrase, or by nothing.
//
// The node always loads the same credential, so it does not know how its key is protected. With a passphrase, that
// credential is a symbolic link into a ramfs, which is empty after a boot and is never swapped. The disk then holds the
// key only in a second file, encrypted under the passphrase. [Store.Unlock] fills the ramfs, and a node that crashes or
// is upgraded finds its key there.
//
// A chip counts each power cut as a wrong guess once systemd before 262 has used it, and locks after a few. This package
// therefore seals the key in the chip itself (tpm.go), and stores it as it does with a passphrase: the credential is a
// link into the ramfs, which [Store.Unseal] fills before the node starts. [Store.Reseal] converts a key that systemd sealed.
package rootkey

import (
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"strings"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/platform/vault"
)

// Protection is what a thief of the disks would need besides them.
type Protection string

// The admin chooses one of the first three.
const (
	Chip       Protection = "chip"
	Passphrase Protection = "passphrase"
	Disk       Protection = "disk"
	Unchosen   Protection = "unchosen" // like Disk, but nobody has accepted that
)

// PackageName is the credential that the Debian package's unit loads.
const PackageName = "serasi-root"

// CredentialDir is where systemd looks for encrypted credentials. Only tests change it.
var CredentialDir = "/etc/credstore.encrypted"

// ErrPassphrase means that the passphrase is wrong.
var ErrPassphrase = vault.ErrPassphrase

// A Store is the place of one root key. All its methods but Noted need root.
type Store struct {
	Name   string // of the credential
	Dir    string
	Memory string // a ramfs for the unlocked key
	Note   string // a file that tells the node's account the protection; may be empty

	AsksPassphrase bool // a unit asks for the passphrase at boot
	UnsealsAtBoot  bool // a unit calls Unseal before the node starts
}

// memoryDir is where run-serasi.mount mounts the ramfs. Only tests change it.
var memoryDir = "/run/serasi"

// packageDropIn makes the package's node wait for the unit that unseals its key. The package of an earlier release lacks
// it, so a program that is still on trial stores no key that the installed one could not open.
const packageDropIn = "/usr/lib/systemd/system/serasi.service.d/chip.conf"

// OfPackage returns the store of the Debian package's node.
func OfPackage() Store {
	return Store{
		Name: PackageName, Dir: CredentialDir, Memory: memoryDir, Note: "/etc/serasi/key-protection",
		AsksPassphrase: true, UnsealsAtBoot: exists(packageDropIn),
	}
}

// Named returns the store of a node whose unit the admin wrote. Only the unit that unseals at boot gives such a store its
// first sealed key, so that key shows that the admin has set the unit up.
func Named(name string) Store {
	s := Store{Name: name, Dir: CredentialDir, Memory: memoryDir}
	s.UnsealsAtBoot = s.isSealed()
	return s
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// Path is the credential that the node's unit loads.
func (s Store) Path() string { return filepath.Join(s.Dir, s.Name) }

func (s Store) lockedPath() string   { return s.Path() + ".locked" }
func (s Store) sealedPath() string   { return s.Path() + ".sealed" }
func (s Store) unlockedPath() string { return filepath.Join(s.Memory, s.Name) }

// isLink reports whether the node's unit gets its key from the ramfs.
func (s Store) isLink() bool {
	target, _ := os.Readlink(s.Path())
	return target == s.unlockedPath()
}

// isSealed reports whether Unseal fills the ramfs. If a crash has left a key under a passphrase beside it, the sealed one counts.
func (s Store) isSealed() bool { return s.isLink() && exists(s.sealedPath()) }

// NewKey returns a random root key.
func NewKey() []byte { return []byte(rand.Text() + rand.Text() + "\n") }

// IsMissing reports whether the store surely holds no key. It is false for somebody who may not look.
func (s Store) IsMissing() bool {
	_, err := os.Lstat(s.Path())
	return errors.Is(err, os.ErrNotExist)
}

// Protection looks at the stored key. It is Unchosen if there is none.
func (s Store) Protection() Protection {
	if s.isSealed() {
		return Chip
	}
	if s.isLink() {
		return Passphrase
	}
	credential, err := os.ReadFile(s.Path())
	switch {
	case err != nil:
		return Unchosen
	case needsChip(credential):
		return Chip
	case s.Noted() == Disk:
		return Disk
	}
	return Unchosen
}

// Noted returns the protection as root last wrote it down, or "" if there is no note.
func (s Store) Noted() Protection {
	text, _ := os.ReadFile(s.Note) // the package of an earlier release has none, also while it tries this program
	return Protection(strings.TrimSpace(string(text)))
}

func (s Store) note(p Protection) error {
	if s.Note == "" {
		return nil
	}
	if err := files.Write(s.Note, []byte(p+"\n"), 0o644); err != nil {
		return err
	}
	return os.Chmod(s.Note, 0o644) //nolint:gosec // the node's account must read it, whatever root's umask is
}

// Key returns the root key, as the node's unit would get it now. The error is a *LockoutError if the chip is locked.
func (s Store) Key() ([]byte, error) {
	if s.AwaitsUnsealing() {
		return s.open(s.sealedPath())
	}
	return s.open(s.Path())
}

func (s Store) open(path string) ([]byte, error) {
	credential, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	secret, err := decrypt(s.Name, credential)
	if err != nil {
		return nil, err
	}
	if isSealed(secret) {
		return unsealInChip(secret)
	}
	return secret, nil
}

// bootPath is the file that systemd decrypts first after a boot, unless the key is sealed.
func (s Store) bootPath() string {
	if s.Protection() == Passphrase {
		return s.lockedPath()
	}
	return s.Path()
}

// CountsPowerCuts reports whether a few power cuts in a row would lock the chip, and with it this key.
func (s Store) CountsPowerCuts() bool {
	credential, _ := os.ReadFile(s.bootPath()) // a key that is missing cannot be locked
	return countsPowerCuts(credential)
}

// Lockout returns nil unless a locked chip keeps the node from its key.
func (s Store) Lockout() *LockoutError {
	if !s.CountsPowerCuts() || s.Opens() {
		return nil
	}
	return ChipLockout()
}

// AwaitsUnsealing reports whether the key is sealed, and not yet in the ramfs.
func (s Store) AwaitsUnsealing() bool { return s.isSealed() && !exists(s.unlockedPath()) }

// Unseal gives the node a sealed root key until the next boot. It does nothing to any other key.
func (s Store) Unseal() error {
	return s.exclusively(func() error {
		if !s.AwaitsUnsealing() {
			return nil
		}
		key, err := s.open(s.sealedPath())
		if err != nil {
			return err
		}
		return s.giveToNode(key)
	})
}

// Opens reports whether the node's unit would get the root key now.
func (s Store) Opens() bool {
	_, err := s.Key()
	return err == nil
}

// AwaitsPassphrase reports whether the passphrase is all that the node lacks.
func (s Store) AwaitsPassphrase() bool {
	if s.Protection() != Passphrase || s.Opens() {
		return false
	}
	_, err := s.open(s.lockedPath())
	return err == nil
}

// Unlock gives the node its root key until the next boot. The error is ErrPassphrase for a wrong passphrase.
func (s Store) Unlock(passphrase []byte) error {
	locked, err := s.open(s.lockedPath())
	if err != nil {
		return err
	}
	key, err := vault.Unlock(passphrase, locked)
	if err != nil {
		return err
	}
	if err := s.giveToNode(key); err != nil {
		return err
	}
	// If the chip was locked when this boot began, the key could not be sealed anew then, and the next power cut would lock
	// the chip again. A failure must not keep the node off; the next start of the node tries again, and reports it.
	_ = s.Reseal()
	return nil
}

func (s Store) giveToNode(key []byte) error {
	credential, err := encrypt(s.Name, key, toHostKey)
	if err != nil {
		return err
	}
	return s.keepInMemory(s.unlockedPath(), credential)
}
