package systemd

import (
	"errors"
	"os"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/host/rootkey"
)

// memoryUnit mounts the ramfs that holds an unlocked root key.
const memoryUnit = "run-serasi.mount"

// KeyStore returns where systemd keeps the root key of this name.
func KeyStore(a *cli.App, name string) rootkey.Store {
	if name == rootkey.PackageName && buildinfo.IsPackageDir(a.Dir) {
		return rootkey.OfPackage()
	}
	return rootkey.Named(name)
}

// ensureKey makes sure that a unit gets the root key of the node in the data folder.
func ensureKey(a *cli.App, store rootkey.Store) error {
	if store.IsMissing() {
		return keyMissing(a, store)
	}
	if err := EnterPassphrase(a); err != nil {
		return err
	}
	if lockout := store.Lockout(); lockout != nil {
		return chipIsLocked(a, lockout)
	}
	isOpenedByUs := store.Protection() == rootkey.Passphrase || store.AwaitsUnsealing()
	if isOpenedByUs && !store.Opens() {
		return keyDoesNotOpen(a)
	}
	return nil // systemd reports any other fault of the credential
}

// prepareKey gives a new node a protected root key. It keeps a key that the machine has already, because a folder that a
// restore has set aside, or a disk that is not mounted, may still need it.
func prepareKey(a *cli.App, store rootkey.Store) error {
	named := namedProtection(a)
	if store.IsMissing() {
		return Protect(a, store, rootkey.NewKey(), named)
	}
	if os.Geteuid() != 0 {
		return nil // systemd-run then asks for the right, or refuses
	}
	if err := OfferPassphrase(a); err != nil {
		return err
	}
	key, err := store.Key()
	if err != nil {
		question := a.T("Kunci induk lama di komputer ini tidak dapat dibuka, jadi diganti. Folder data lama lalu memerlukan lembar pemulihan.",
			"The former root key on this machine does not open, so it is replaced. A former data folder then needs the recovery sheet.")
		if err := a.Confirm(a.T("ganti", "replace"), question); err != nil {
			return err
		}
		return Protect(a, store, rootkey.NewKey(), named)
	}
	if store.Protection() == rootkey.Unchosen || named != "" {
		return Protect(a, store, key, named)
	}
	return nil
}

// Protect stores a root key with the protection that the admin has named. If named is empty, it asks or takes the chip.
func Protect(a *cli.App, store rootkey.Store, key []byte, named rootkey.Protection) error {
	choice, err := choose(a, store, named, "")
	if err != nil {
		return err
	}
	return storeFailure(a, store.Set(key, choice))
}

// ReplaceKey runs the current command again as a unit with a new root key, and keeps that key if the command succeeds.
// The new key has the protection of the former one, unless this machine cannot give it or the admin names another.
func ReplaceKey(a *cli.App, store rootkey.Store) error {
	former := store.Protection()
	switch {
	case former == rootkey.Chip && !store.HasChip():
		former = ""
	case former == rootkey.Unchosen && (a.Interactive() || !store.Opens()): // a script on an existing node goes on working
		former = ""
	}
	choice, err := choose(a, store, namedProtection(a), former)
	if err != nil {
		return err
	}
	err = store.Replace(choice, func(credential string) error { return runAsUnit(a, store.Name+":"+credential) })
	if _, isReported := errors.AsType[*exit.Error](err); isReported {
		return err
	}
	if err != nil {
		return storeFailure(a, err)
	}
	return endQuestion(a, store)
}

// mountMemory mounts the ramfs, which stays until the next boot.
func mountMemory(a *cli.App) error { return control(a, memoryUnit, "start") }

func storeFailure(a *cli.App, err error) error {
	if err == nil {
		return nil
	}
	if lockout, isLocked := errors.AsType[*rootkey.LockoutError](err); isLocked {
		return chipIsLocked(a, lockout)
	}
	return &exit.Error{
		Code:    exit.Failed,
		Message: a.T("systemd tidak dapat menyimpan kunci induk: ", "systemd cannot keep the root key: ") + err.Error(),
		Hint:    a.SudoLine(),
		Cause:   err,
	}
}

// CheckKey says what to do if the root key is missing, waits for its passphrase or a locked chip, or no longer decrypts.
func CheckKey(a *cli.App, store rootkey.Store) error {
	switch {
	case store.IsMissing():
		return keyMissing(a, store)
	case isWaiting(store):
		return awaitsPassphrase(a)
	case os.Geteuid() != 0 || store.Opens():
		return nil
	}
	if lockout := store.Lockout(); lockout != nil {
		return chipIsLocked(a, lockout)
	}
	return keyDoesNotOpen(a)
}

func keyMissing(a *cli.App, store rootkey.Store) error {
	byHand := "systemd-creds encrypt --name=" + store.Name + " - " + store.Path() + " --tpm2-pcrs=23"
	return &exit.Error{
		Code: exit.Failed,
		Message: store.Path() + ": " +
			a.T("kunci induk server ini tidak ada di komputer ini", "the root key of this node is not on this computer"),
		Hint: a.T("Dengan lembar pemulihan: ", "With the recovery sheet: ") + a.CommandLine("restore") + "\n" +
			a.T("Bila di brankas ada kunci induk, ketik itu, Enter, lalu Ctrl-D: ",
				"If the safe has a root key, type it, Enter, then Ctrl-D: ") + byHand,
	}
}

func keyDoesNotOpen(a *cli.App) error {
	return &exit.Error{
		Code: exit.Failed,
		Message: a.T("komputer ini tidak dapat lagi membuka kunci induk, misalnya sesudah perubahan Secure Boot atau TPM",
			"this machine can no longer decrypt the root key, for example after a change to Secure Boot or the TPM"),
		Hint: a.T("Dengan lembar pemulihan: ", "With the recovery sheet: ") + a.CommandLine("restore"),
	}
}
