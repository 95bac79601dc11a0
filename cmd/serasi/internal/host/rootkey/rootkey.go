// Package rootkey stores a node's root key as a systemd credential, protected by a TPM chip, by a passphrase, or by nothing.
//
// The node always loads the same credential, so it does not know how its key is protected. With a passphrase, that
// credential is a symbolic link into a ramfs, which is empty after a boot and is never swapped. The disk then holds the
// key only in a second file, encrypted under the passphrase. [Store.Unlock] fills the ramfs, and a node that crashes or
// is upgraded finds its key there.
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
	Memory string // a ramfs for the unlocked key; empty if no unit asks for a passphrase at boot
	Note   string // a file that tells the node's account the protection; may be empty
}

// OfPackage returns the store of the Debian package's node.
func OfPackage() Store {
	return Store{Name: PackageName, Dir: CredentialDir, Memory: "/run/serasi", Note: "/etc/serasi/key-protection"}
}

// Named returns the store of a node whose unit the admin wrote.
func Named(name string) Store { return Store{Name: name, Dir: CredentialDir} }

// Path is the credential that the node's unit loads.
func (s Store) Path() string { return filepath.Join(s.Dir, s.Name) }

func (s Store) lockedPath() string   { return s.Path() + ".locked" }
func (s Store) unlockedPath() string { return filepath.Join(s.Memory, s.Name) }

// NewKey returns a random root key.
func NewKey() []byte { return []byte(rand.Text() + rand.Text() + "\n") }

// IsMissing reports whether the store surely holds no key. It is false for somebody who may not look.
func (s Store) IsMissing() bool {
	_, err := os.Lstat(s.Path())
	return errors.Is(err, os.ErrNotExist)
}

// Protection looks at the stored key. It is Unchosen if there is none.
func (s Store) Protection() Protection {
	if target, _ := os.Readlink(s.Path()); target == s.unlockedPath() {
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

// Key returns the root key, as the node's unit would get it now.
func (s Store) Key() ([]byte, error) { return s.open(s.Path()) }

func (s Store) open(path string) ([]byte, error) {
	credential, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return decrypt(s.Name, credential)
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
	credential, err := encrypt(s.Name, key, toHostKey)
	if err != nil {
		return err
	}
	return s.keepInMemory(s.unlockedPath(), credential)
}
