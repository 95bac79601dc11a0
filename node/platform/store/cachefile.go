package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// cacheName is the file that holds the checkpoint of package memindex. Earlier releases kept another cache
// under this name and delete it when they start, so going back to one leaves nothing behind.
//
// The file is the length of a wrapped data key (one byte), that key, and an encrypted stream. No new epoch
// rewraps the key, so every erasure destroys it, also in copies of the file.
const cacheName = "aside"

// cacheKey is the number under which that key is wrapped. No owner ever gets it.
const cacheKey = 1<<64 - 1

// ErrErasedMeanwhile means that a cache was discarded, because it may describe an owner who was just erased.
var ErrErasedMeanwhile = errors.New("store: something was erased while the cache was written")

func cachePlace(epoch uint64, label []byte) []byte {
	return append(binary.BigEndian.AppendUint64([]byte("serasi aside 2\x00"), epoch), label...)
}

// WriteCache replaces the cache file with what write produces. Write must use only views that begin
// after it was called. The file opens only with the same label. Two calls must not run at once.
func (db *DB) WriteCache(label []byte, write func(io.Writer) error) error {
	if err := db.roomLeft(); err != nil {
		return err
	}
	db.cacheMu.Lock()
	epoch := db.Stats().KeyEpoch
	key, wrapped, err := newKey(db.cfg.Vault, cacheKey)
	db.cacheMu.Unlock()
	if err != nil {
		return err
	}
	unfinished := db.path(halfMade + cacheName)
	file, err := os.OpenFile(unfinished, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	_, err = file.Write(append([]byte{byte(len(wrapped))}, wrapped...))
	if err == nil {
		encrypted := db.cfg.Vault.SealStream(file, key.box, cachePlace(epoch, label))
		err = errors.Join(write(encrypted), encrypted.Close())
	}
	if err == nil {
		err = errors.Join(db.roomLeft(), file.Sync()) // a cache must not take the room that casework needs
	}
	if err = errors.Join(err, file.Close()); err == nil {
		err = db.publishCache(unfinished, epoch)
	}
	if err != nil {
		return fmt.Errorf("store: write the cache: %w", errors.Join(err, os.Remove(unfinished)))
	}
	return syncDir(db.cfg.Dir)
}

func (db *DB) publishCache(unfinished string, epoch uint64) error {
	db.cacheMu.Lock()
	defer db.cacheMu.Unlock()
	if db.Stats().KeyEpoch != epoch {
		return ErrErasedMeanwhile
	}
	return os.Rename(unfinished, db.path(cacheName))
}

// OpenCache returns the content of the cache file. Every byte that it yields is authentic: a damaged file
// ends early with an error, and one with another label yields nothing.
func (db *DB) OpenCache(label []byte) (io.ReadCloser, error) {
	file, err := os.Open(db.path(cacheName))
	if err != nil {
		return nil, fmt.Errorf("store: %w", err)
	}
	content, err := db.decryptCache(file, label)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("store: open the cache: %w", err), file.Close())
	}
	return struct {
		io.Reader
		io.Closer
	}{content, file}, nil
}

func (db *DB) decryptCache(file io.Reader, label []byte) (io.Reader, error) {
	var length [1]byte
	if _, err := io.ReadFull(file, length[:]); err != nil {
		return nil, err
	}
	wrapped := make([]byte, length[0])
	if _, err := io.ReadFull(file, wrapped); err != nil {
		return nil, err
	}
	box, err := unwrapBox(db.cfg.Vault, wrapped, cacheKey)
	if err != nil {
		return nil, err
	}
	return db.cfg.Vault.OpenStream(file, box, cachePlace(db.Stats().KeyEpoch, label)), nil
}

// RemoveCache removes the cache file, if there is one. It only logs a failure: the content is checked
// before it is used, and an erasure destroys its key.
func (db *DB) RemoveCache() {
	if err := os.Remove(db.path(cacheName)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		db.cfg.Log.Warn("the cache file cannot be removed", "err", err)
	}
}
