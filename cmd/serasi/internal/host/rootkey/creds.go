package rootkey

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// A binding tells systemd-creds what must be present to decrypt a credential.
type binding []string

var (
	// By default, systemd before 258 ties a credential to PCR 7 of the TPM, which a Secure Boot update changes. systemd 252
	// cannot open a credential with no PCR at all. PCR 23 is zero after every boot, so it ties the key to the chip alone.
	toChip = binding{"--with-key=host+tpm2", "--tpm2-pcrs=23"}
	// The host key is a file on the system disk, so this binding does not protect against a thief of the disks.
	toHostKey = binding{"--with-key=host"}
)

// encrypt returns a credential only if it gives the secret back.
func encrypt(name string, secret []byte, to binding) ([]byte, error) {
	credential, err := systemdCreds(secret, slices.Concat([]string{"encrypt", "--name=" + name}, to, []string{"-", "-"})...)
	if err != nil {
		return nil, err
	}
	opened, err := decrypt(name, credential)
	if err != nil {
		return nil, fmt.Errorf("the new credential does not decrypt: %w", err)
	}
	if !bytes.Equal(opened, secret) {
		return nil, errors.New("the new credential gives another key back")
	}
	return credential, nil
}

// decrypt returns a *LockoutError if a locked chip is why the credential does not open.
func decrypt(name string, credential []byte) ([]byte, error) {
	secret, err := systemdCreds(credential, "decrypt", "--name="+name, "-", "-")
	if err == nil {
		return secret, nil
	}
	if !countsPowerCuts(credential) {
		return nil, err
	}
	if lockout := ChipLockout(); lockout != nil {
		return nil, lockout
	}
	return nil, err
}

// systemdCreds passes secrets through pipes, so that no file holds them. Its error has what the program wrote to stderr.
func systemdCreds(stdin []byte, args ...string) ([]byte, error) {
	cmd := exec.Command("systemd-creds", args...)
	cmd.Stdin = bytes.NewReader(stdin)
	out, err := cmd.Output()
	if ended, ok := errors.AsType[*exec.ExitError](err); ok {
		return nil, fmt.Errorf("%s (%w)", strings.TrimSpace(string(ended.Stderr)), err)
	}
	return out, err
}

// firstWithNoDA is the first systemd whose credentials are exempt from the chip's count of wrong guesses. Since 256 the
// sealed object has the attribute noDA, but only since 262 has its parent.
const firstWithNoDA = 262

// systemdVersion returns 0 if it is unknown.
func systemdVersion() int {
	out, _ := systemdCreds(nil, "--version") // it prints "systemd 252 (252.39-1)"
	words := strings.Fields(string(out))
	if len(words) < 2 {
		return 0
	}
	version, _ := strconv.Atoi(words[1])
	return version
}

// bindToChip returns a credential that opens only with this machine's chip. It prefers one that power cuts cannot lock,
// made by systemd or else by sealInChip. Only a store that nothing unseals at boot gets one that they can lock.
func (s Store) bindToChip(secret []byte) ([]byte, error) {
	if !s.UnsealsAtBoot {
		return encrypt(s.Name, secret, toChip)
	}
	if systemdVersion() >= firstWithNoDA {
		credential, err := encrypt(s.Name, secret, toChip)
		if err == nil && !countsPowerCuts(credential) {
			return credential, nil
		}
	}
	sealed, err := sealInChip(secret)
	if err != nil {
		return nil, err
	}
	return encrypt(s.Name, sealed, toHostKey) // so that the chip alone opens it no more than the disk alone does
}

// HasChip reports whether a key can be bound to a TPM 2.0 of this machine, and opened again. Only root can try.
func (s Store) HasChip() bool {
	_, err := s.bindToChip([]byte("probe"))
	return err == nil
}

// A credential begins with the ID of its kind of key (systemd's creds-util.h).
const hostAndTPM = "93a894094874449090caf2fc93cab553"

// kindsWithoutNoDA need the TPM, and use a parent key that is not exempt from its count of wrong guesses.
var kindsWithoutNoDA = []string{
	hostAndTPM,
	"af4950a849134eb1a73846304ff30c05", // the same with a signed PCR policy
	"0c7cc07b117645919c4b0bea08bc20fe", // the TPM alone
	"faf7eb9341e3412ca1a436f95a29362f", // the TPM alone, with a signed PCR policy
}

// kindsWithNoDA are the same four kinds as systemd 262 writes them, under the chip's standard storage root key.
var kindsWithNoDA = []string{
	"1414258818a240cd900bce862db5c7b9",
	"afbfeaaceb6a4a3795419d135c47f37b",
	"d4062dfb71ad4c86804b40ef1180f1fc",
	"5e2d5c7603724eaf843c6fb5f64098f5",
}

// header returns bytes of a credential in hex, or "" if it is too short or no credential.
func header(credential []byte, offset, length int) string {
	raw, err := base64.StdEncoding.DecodeString(string(credential))
	if err != nil {
		return ""
	}
	if len(raw) < offset+length {
		return ""
	}
	return hex.EncodeToString(raw[offset : offset+length])
}

// needsChip reports whether systemd itself needs the chip to decrypt a credential.
func needsChip(credential []byte) bool {
	return countsPowerCuts(credential) || slices.Contains(kindsWithNoDA, header(credential, 0, 16))
}

// countsPowerCuts reports whether the chip takes a power cut for a wrong guess once it has opened this credential.
func countsPowerCuts(credential []byte) bool {
	return slices.Contains(kindsWithoutNoDA, header(credential, 0, 16))
}

// The masks of PCRs in a credential's header.
const (
	noPCR     = "0000000000000000" // the default since systemd 258
	onlyPCR7  = "8000000000000000" // the default before, which is the Secure Boot state
	onlyPCR23 = "0000800000000000"
)

// pcrMask returns "" for any other kind of credential than hostAndTPM.
func pcrMask(credential []byte) string {
	if header(credential, 0, 16) != hostAndTPM {
		return ""
	}
	return header(credential, 48, 8)
}

// needsResealing reports whether a credential should be bound to the chip anew. A binding that the admin chose by hand,
// such as to further PCRs, is left alone, because the new one would be weaker.
func (s Store) needsResealing(credential []byte) bool {
	switch pcrMask(credential) {
	case onlyPCR7:
		return true
	case onlyPCR23, noPCR:
		return s.UnsealsAtBoot
	}
	return false
}
