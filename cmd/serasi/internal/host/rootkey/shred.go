package rootkey

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"serasi/cmd/serasi/internal/cli/files"
)

// writeSecret writes and flushes a file. It uses no temporary name, under which a crash could leave a key behind unnoticed.
func writeSecret(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := shred(path); err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Sync(), file.Close())
}

func renameOver(from, to string) error {
	return unlinkAndOverwrite(to, func() error { return files.Rename(from, to) })
}

// shred flushes the folder before the file is overwritten. Otherwise a power cut could bring back the name of a
// sealed key that holds only zeros, and that name would count for more than the key under the new passphrase.
func shred(path string) error {
	return unlinkAndOverwrite(path, func() error {
		if !exists(path) {
			return nil
		}
		if err := os.RemoveAll(path); err != nil {
			return err
		}
		dir, err := os.Open(filepath.Dir(path))
		if err != nil {
			return err
		}
		err = dir.Sync()
		return errors.Join(err, dir.Close())
	})
}

// unlinkAndOverwrite zeroes a file after unlink has taken its name, so that the disk's free blocks do not keep a former
// credential. A flash disk or a copy-on-write file system may keep it all the same.
func unlinkAndOverwrite(path string, unlink func() error) (err error) {
	file, err := os.OpenFile(path, os.O_WRONLY|syscall.O_NOFOLLOW, 0)
	isNoFile := errors.Is(err, os.ErrNotExist) || errors.Is(err, syscall.ELOOP)
	if isNoFile {
		return unlink()
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if err := unlink(); err != nil {
		return err
	}
	if _, err := file.Write(make([]byte, info.Size())); err != nil {
		return err
	}
	return file.Sync()
}
