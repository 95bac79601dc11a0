package datadir

import (
	"os"
	"path/filepath"

	"serasi/node/domain"
	"serasi/node/platform/durable"
	"serasi/node/platform/vault"
)

// RestoreFolder, in the data folder, holds the progress of a restore. While it has the marker file, the
// database beside it may be half made or may have keys that are void, so no node starts from it.
const RestoreFolder = "restoring"

const (
	unfinishedMarker = "unfinished"
	finishedFolder   = "restoring.done" // RestoreFolder while it is being removed
)

// BeginRestore marks the data folder dir as being restored. The error is Conflict if it holds a database.
func BeginRestore(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "node.db")); err == nil {
		return domain.Conflict.Because("there is a store already; restore into an empty folder")
	}
	progress := filepath.Join(dir, RestoreFolder)
	if err := os.MkdirAll(progress, 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(progress, unfinishedMarker), nil, 0o600); err != nil {
		return err
	}
	if err := durable.SyncDir(progress); err != nil {
		return err
	}
	return durable.SyncDir(dir)
}

// RestoreUnfinished reports whether a restore into the data folder dir has begun and must be repeated.
func RestoreUnfinished(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, RestoreFolder, unfinishedMarker))
	return err == nil
}

// EndRestore removes the marker and the progress in one step, so that a power cut leaves both or neither.
func EndRestore(dir string) error {
	finished := filepath.Join(dir, finishedFolder)
	if err := durable.Rename(filepath.Join(dir, RestoreFolder), finished); err != nil {
		return err
	}
	return os.RemoveAll(finished)
}

// checkRestoreEnded refuses a folder whose restore was interrupted, and removes what EndRestore left.
func checkRestoreEnded(dir string) error {
	if RestoreUnfinished(dir) {
		return domain.Conflict.Because("a restore into this folder was interrupted: repeat the same serasi restore command")
	}
	_ = os.RemoveAll(filepath.Join(dir, finishedFolder)) // it is sealed, and the next start tries again
	return nil
}

// A Sealer encrypts small secrets under the root key.
type Sealer interface {
	Wrap(place, secret []byte) ([]byte, error)
	Unwrap(place, wrapped []byte) ([]byte, error)
}

// VaultIn opens or makes a separate vault below dir, under the root key of cfg. It seals what a restore must
// keep before there is a database.
func VaultIn(cfg Config, dir string) (Sealer, error) {
	cfg.Dir = dir
	source, err := KeySource(cfg)
	if err != nil {
		return nil, err
	}
	keys, err := vault.Open(filepath.Join(dir, "kek"), source)
	if err != nil {
		return nil, err
	}
	_, err = keys.Settle(0)
	return keys, err
}
