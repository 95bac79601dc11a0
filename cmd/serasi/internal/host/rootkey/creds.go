package rootkey

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"os/exec"
	"slices"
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

func decrypt(name string, credential []byte) ([]byte, error) {
	return systemdCreds(credential, "decrypt", "--name="+name, "-", "-")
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

// HasChip reports whether systemd can bind a key to a TPM 2.0 of this machine, and open it again. Only root can try.
func HasChip() bool {
	_, err := encrypt("serasi-probe", []byte("probe"), toChip)
	return err == nil
}

// A credential begins with the ID of its kind of key (systemd's creds-util.h). These kinds need the TPM.
const hostAndTPM = "93a894094874449090caf2fc93cab553"

var kindsWithTPM = []string{
	hostAndTPM,
	"af4950a849134eb1a73846304ff30c05", // the same with a signed PCR policy
	"0c7cc07b117645919c4b0bea08bc20fe", // the TPM alone
	"faf7eb9341e3412ca1a436f95a29362f", // the TPM alone, with a signed PCR policy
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

func needsChip(credential []byte) bool {
	return slices.Contains(kindsWithTPM, header(credential, 0, 16))
}

// needsSecureBootState reports whether a credential has systemd's former default binding, to PCR 7.
func needsSecureBootState(credential []byte) bool {
	const onlyPCR7 = "8000000000000000"
	return header(credential, 0, 16) == hostAndTPM && header(credential, 48, 8) == onlyPCR7
}
