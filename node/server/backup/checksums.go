package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"serasi/node/platform/durable"
)

// checksumsName is the file with the SHA-256 of each daily backup, which the node cannot decrypt.
const checksumsName = ".checksums-1.json"

type checksums map[string][]byte // by name

// A checksumsFile ends with its own checksum, so that damage to it blames no backup.
type checksumsFile struct {
	Backups checksums `json:"backups"`
	Self    []byte    `json:"self"`
}

func (c checksums) digest() []byte {
	text, _ := json.Marshal(c) // of names and bytes, in order
	sum := sha256.Sum256(text)
	return sum[:]
}

// checksums is empty if the file is missing or damaged. The next check then takes the backups as they are.
func (r repository) checksums() checksums {
	text, _ := os.ReadFile(filepath.Join(r.dir(), checksumsName))
	var file checksumsFile
	if json.Unmarshal(text, &file) != nil || file.Backups == nil || !bytes.Equal(file.Self, file.Backups.digest()) {
		return checksums{}
	}
	return file.Backups
}

// saveChecksums leaves out those of backups that are gone.
func (r repository) saveChecksums(all checksums) error {
	files, err := List(r.Config.Dir)
	if err != nil {
		return err
	}
	maps.DeleteFunc(all, func(name string, _ []byte) bool {
		return !slices.ContainsFunc(files, func(f File) bool { return filepath.Base(f.File) == name })
	})
	text, err := json.Marshal(checksumsFile{Backups: all, Self: all.digest()})
	if err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(r.dir(), checksumsName), text, 0o600)
}

// removeDamaged reads each backup from the device, and removes those that have changed. A new one follows.
func (r repository) removeDamaged(ctx context.Context, known checksums) (damaged bool, err error) {
	files, err := List(r.Config.Dir)
	if err != nil {
		return false, err
	}
	for _, file := range files {
		name, sum := filepath.Base(file.File), sha256.New()
		err := readInto(ctx, sum, file.File)
		if err != nil && !errors.Is(err, syscall.EIO) {
			return false, err
		}
		if err == nil && (known[name] == nil || bytes.Equal(known[name], sum.Sum(nil))) {
			known[name] = sum.Sum(nil)
			continue
		}
		damaged = true
		if err := os.Remove(file.File); err != nil {
			return false, err
		}
	}
	return damaged, nil
}
