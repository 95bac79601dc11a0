package vault

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"serasi/node/platform/durable"
)

// ErrRoot means that the root secret does not fit the epoch files: a wrong
// passphrase, or the key of another node.
var ErrRoot = errors.New("the root key does not fit this data folder")

// An epoch file is magic || secret || check. The check is derived like the KEK,
// so a wrong root is known before anything is read with it.
const (
	epochMagic  = "SERASI-KEK-1\n"
	secretSize  = 32
	checkSize   = 16
	epochSize   = len(epochMagic) + secretSize + checkSize
	epochPrefix = "epoch-"

	// Each epoch is written twice. Earlier releases take the second file for an unfinished one and destroy it at
	// their start, so it never outlives an erasure.
	copyPrefix = ".new-copy-"
)

func (v *Vault) epochPath(n uint64) string {
	return filepath.Join(v.dir, epochPrefix+strconv.FormatUint(n, 10))
}

func (v *Vault) epochPaths(n uint64) [2]string {
	return [2]string{v.epochPath(n), filepath.Join(v.dir, copyPrefix+strconv.FormatUint(n, 10))}
}

// derive turns root and epoch secret into the KEK and the check of the file.
func derive(root, secret []byte) (kek cipher.AEAD, check []byte, err error) {
	const purpose = "serasi key-encryption key v1"
	out, err := hkdf.Key(sha256.New, root, secret, purpose, 32+checkSize)
	if err != nil {
		return nil, nil, fmt.Errorf("derive the key-encryption key: %w", err)
	}
	kek, err = Box(out[:32])
	return kek, out[32:], err
}

// makeEpoch draws a new secret, writes it durably and keeps its KEK.
func (v *Vault) makeEpoch(n uint64) error {
	secret := make([]byte, secretSize)
	_, _ = rand.Read(secret) // never fails
	kek, check, err := derive(v.root, secret)
	if err != nil {
		return err
	}
	data := append(append([]byte(epochMagic), secret...), check...)
	for _, path := range v.epochPaths(n) {
		if err := writeDurably(path, data); err != nil {
			return fmt.Errorf("epoch %d: %w", n, err)
		}
	}
	v.mu.Lock()
	v.keks[n] = kek
	v.mu.Unlock()
	return nil
}

// loadEpoch reads epoch n from whichever file is good. The error is ErrRoot if root does not fit.
func (v *Vault) loadEpoch(n uint64) error {
	var failed error
	for _, path := range v.epochPaths(n) {
		_, kek, err := v.readEpoch(path)
		if err == nil {
			v.keks[n] = kek
			return nil
		}
		if failed == nil || errors.Is(err, ErrRoot) {
			failed = fmt.Errorf("epoch %d: %w", n, err)
		}
	}
	return failed
}

func (v *Vault) readEpoch(path string) (data []byte, kek cipher.AEAD, err error) {
	file, err := durable.OpenUncached(path)
	if err != nil {
		return nil, nil, err
	}
	data, err = io.ReadAll(file)
	if err = errors.Join(err, file.Close()); err != nil {
		return nil, nil, err
	}
	body, ok := bytes.CutPrefix(data, []byte(epochMagic))
	if !ok || len(data) != epochSize {
		return nil, nil, fmt.Errorf("%s is damaged or from a newer program", path)
	}
	for _, root := range v.roots() {
		kek, check, err := derive(root, body[:secretSize])
		if err != nil || bytes.Equal(check, body[secretSize:]) {
			return data, kek, err
		}
	}
	return nil, nil, ErrRoot
}

// Repair reads both files of the epoch in force, and writes a bad one anew from the other. It reports whether
// one was damaged. A second file that is only missing is no damage: an earlier release leaves none.
func (v *Vault) Repair() (damaged bool, err error) {
	v.files.Lock()
	defer v.files.Unlock()
	paths := v.epochPaths(v.Epoch())
	first, _, errFirst := v.readEpoch(paths[0])
	second, _, errSecond := v.readEpoch(paths[1])
	switch {
	case errFirst != nil && errSecond != nil:
		return false, fmt.Errorf("both files of the key epoch are unreadable: %w", errFirst)
	case errFirst != nil:
		return true, writeDurably(paths[0], second)
	case errSecond != nil:
		return !errors.Is(errSecond, os.ErrNotExist), writeDurably(paths[1], first)
	}
	return false, nil
}

// epochs lists the numbers of the epochs in the folder, and removes what a
// crash left half written.
func (v *Vault) epochs() ([]uint64, error) {
	entries, err := os.ReadDir(v.dir)
	if err != nil {
		return nil, fmt.Errorf("key folder: %w", err)
	}
	var found []uint64
	for _, e := range entries {
		digits, isEpoch := epochDigits(e.Name())
		if !isEpoch && durable.IsUnfinished(e.Name()) {
			if err := destroy(filepath.Join(v.dir, e.Name())); err != nil {
				return nil, err
			}
		}
		if !isEpoch {
			continue
		}
		n, err := strconv.ParseUint(digits, 10, 64)
		if err != nil || n == 0 || strconv.FormatUint(n, 10) != digits {
			return nil, fmt.Errorf("key folder: unexpected file %s", e.Name())
		}
		if !slices.Contains(found, n) {
			found = append(found, n)
		}
	}
	return found, nil
}

func epochDigits(name string) (digits string, isEpoch bool) {
	if digits, isCopy := strings.CutPrefix(name, copyPrefix); isCopy {
		return digits, true
	}
	return strings.CutPrefix(name, epochPrefix)
}

// Box makes the cipher of a 32-byte key: AES-256-GCM with a random nonce in
// front of each sealed text. Pass nil as nonce. One box may be used by many
// goroutines.
func Box(key []byte) (cipher.AEAD, error) {
	if len(key) != KeySize {
		return nil, fmt.Errorf("a key has %d bytes, not %d", KeySize, len(key))
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, fmt.Errorf("make cipher: %w", err)
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// wrapPlace is what a wrapped key is bound to.
func wrapPlace(epoch uint64, place []byte) []byte {
	b := append(make([]byte, 0, 32+len(place)), "serasi wrapped key v1\x00"...)
	b = binary.BigEndian.AppendUint64(b, epoch)
	return append(b, place...)
}
