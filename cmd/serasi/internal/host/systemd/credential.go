package systemd

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
)

// bindings are the ways to encrypt a root key, the best first. By default, systemd before 258 ties it to PCR 7 of the
// TPM, which a Secure Boot update changes. systemd 252 cannot open a credential with no PCR at all. PCR 23 is
// zero after every boot, so it ties the key to the chip alone. Without a TPM, systemd ignores that option.
var bindings = []string{"--tpm2-pcrs=23", "--with-key=host"}

// NewCredential has systemd encrypt a random root key for this machine, in a file that does not exist yet.
func NewCredential(a *cli.App, name, path string) error {
	key := rand.Text() + rand.Text() + "\n" // as somebody would type it from paper
	if err := storeCredential(name, path, key); err != nil {
		return &exit.Error{
			Code:    exit.Failed,
			Message: a.T("systemd tidak dapat menyimpan kunci induk: ", "systemd cannot keep the root key: ") + err.Error(),
			Hint:    a.SudoLine(),
			Cause:   err,
		}
	}
	return nil
}

// storeCredential keeps the first binding that gives the key back, and flushes it before any data depends on it.
func storeCredential(name, path, key string) (err error) {
	for _, binding := range bindings {
		_, err = output(key, "systemd-creds", "encrypt", "--name="+name, binding, "-", path)
		if err != nil {
			continue
		}
		opened, failure := decrypt(name, path)
		if failure == nil && opened == key {
			_, err = output("", "sync", path, filepath.Dir(path))
			return err
		}
		err = errors.Join(errors.New("the new credential does not decrypt"), failure, os.Remove(path))
	}
	return err
}

func decrypt(name, path string) (string, error) {
	return output("", "systemd-creds", "decrypt", "--name="+name, path, "-")
}

// output runs a program. Its error has what the program wrote to stderr.
func output(stdin, program string, args ...string) (string, error) {
	cmd := exec.Command(program, args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.Output()
	if ended, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s (%w)", strings.TrimSpace(string(ended.Stderr)), err)
	}
	return string(out), err
}

// CredentialOpens reports whether this machine can decrypt the root key. Only root can try.
func CredentialOpens(name string) bool {
	_, err := decrypt(name, filepath.Join(CredentialDir, name))
	return err == nil
}

// CheckCredential says what to do if the root key is missing or no longer decrypts.
func CheckCredential(a *cli.App, name string) error {
	if err := EnsureCredential(a, name, false); err != nil || os.Geteuid() != 0 || CredentialOpens(name) {
		return err
	}
	return &exit.Error{
		Code: exit.Failed,
		Message: a.T("komputer ini tidak dapat lagi membuka kunci induk, misalnya sesudah perubahan Secure Boot atau TPM",
			"this machine can no longer decrypt the root key, for example after a change to Secure Boot or the TPM"),
		Hint: a.T("Dengan lembar pemulihan: ", "With the recovery sheet: ") + a.CommandLine("restore"),
	}
}
