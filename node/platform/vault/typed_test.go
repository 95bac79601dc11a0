package vault_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/crypto/argon2"

	"serasi/node/platform/vault"
)

type fixedRoot []byte

func (r fixedRoot) Root() ([]byte, error) { return r, nil }
func (fixedRoot) String() string          { return "fixed" }

// Release 0.1.0 derived the root from a passphrase as it was typed. The doctor must take
// every passphrase that a start takes.
func TestCheckTakesAPassphraseAsTyped(t *testing.T) {
	const typed = "kursi roda di kafe\u0301"
	dir, saltFile := t.TempDir(), filepath.Join(t.TempDir(), "salt")
	source := func(words string) vault.Source {
		return vault.Passphrase(saltFile, func() ([]byte, error) { return []byte(words), nil })
	}
	if _, err := source("makes the salt").Root(); err != nil {
		t.Fatal(err)
	}
	salt, err := os.ReadFile(saltFile)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := vault.Open(dir, fixedRoot(argon2.IDKey([]byte(typed), salt, 3, 64<<10, 2, 32))); err != nil {
		t.Fatal(err)
	}
	if err := vault.Check(dir, source(typed)); err != nil {
		t.Errorf("the right passphrase: %v", err)
	}
	if err := vault.Check(dir, source("another passphrase")); !errors.Is(err, vault.ErrRoot) {
		t.Errorf("a wrong passphrase: %v", err)
	}
}

func TestAPassphraseIsTheSameOnEveryKeyboard(t *testing.T) {
	const decomposed, composed = "kursi roda di kafe\u0301", "kursi roda di kaf\u00e9"
	dir, saltFile := t.TempDir(), filepath.Join(t.TempDir(), "salt")
	source := func(words string) vault.Source {
		return vault.Passphrase(saltFile, func() ([]byte, error) { return []byte(words), nil })
	}
	locked, err1 := vault.Lock([]byte(decomposed), make([]byte, 32))
	_, err2 := vault.Unlock([]byte(composed), locked)
	_, err3 := vault.Open(dir, source(decomposed))
	if err := errors.Join(err1, err2, err3, vault.Check(dir, source(composed))); err != nil {
		t.Error(err)
	}
}

// Up to release 1.0 the first line of a file was the passphrase, with its byte order mark.
func TestAFolderOpensWithTheUndecodedLineThatMadeIt(t *testing.T) {
	const line = "\ufeffkursi roda" // long enough only with the mark
	dir, saltFile, salt := t.TempDir(), filepath.Join(t.TempDir(), "salt"), make([]byte, 16)
	if err := os.WriteFile(saltFile, salt, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := vault.Open(dir, fixedRoot(argon2.IDKey([]byte(line), salt, 3, 64<<10, 2, 32))); err != nil {
		t.Fatal(err)
	}
	if _, err := vault.Open(dir, vault.Passphrase(saltFile, func() ([]byte, error) { return []byte(line + "\r\n"), nil })); err != nil {
		t.Error(err)
	}
}
