package officercmd

import (
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/platform/durable"
)

func (t Terminal) newCommand() *cobra.Command {
	in := NewKey{PathFlag: "out", PassphraseFlag: "passphrase-file"}
	cmd := &cobra.Command{
		Use:   "new --out FILE",
		Short: t.pick("Buat kunci admin pusat; bagian publiknya ke FILE.pub", "Make an officer key; its public half goes to FILE.pub"),
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := t.Need(&in.Path, "out", t.pick("Berkas kunci", "File of the key")); err != nil {
				return err
			}
			key, err := t.CreateKey(in)
			if err != nil {
				return err
			}
			t.Tell(t.pick("Kirim %s.pub kepada admin IT sebuah balai. %s tetap di komputer ini, jangan pernah di server.",
				"Send %s.pub to the IT admin of a balai. %s stays on this computer, and never goes to a server."), in.Path, in.Path)
			return t.showKey(in.Path, key)
		},
	}
	cmd.Flags().StringVar(&in.Path, "out", "", t.pick("berkas kunci", "file of the key"))
	t.nameFlag(cmd, &in.Name)
	t.passphraseFlag(cmd, &in.PassphraseFile)
	return cmd
}

func (t Terminal) nameFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "name", "", t.pick("nama lengkap Anda, yang dilihat semua balai", "your full name, which all balai see"))
}

// NewKey describes a key to be made, and the flags that an error names.
type NewKey struct {
	Name                           string // may be empty
	Path, PathFlag                 string
	PassphraseFile, PassphraseFlag string
}

// CreateKey writes a key under a passphrase, and its public half beside it. It overwrites nothing.
func (t Terminal) CreateKey(in NewKey) (key officer.Key, err error) {
	for _, path := range []string{in.Path, in.Path + ".pub"} {
		if _, err := os.Lstat(path); err == nil {
			return key, fmt.Errorf("%s: %s", path, t.pick("sudah ada", "exists already"))
		}
	}
	key, err = officer.NewKey()
	if err != nil {
		return key, err
	}
	public, err := publicFile(key, in.Name)
	if err != nil {
		return key, err
	}
	passphrase, err := t.NewSecret(in.PassphraseFile, in.PassphraseFlag,
		t.pick("Sandi kunci admin pusat (minimal 8 karakter)", "Passphrase of the officer key (at least 8 characters)"))
	if err != nil {
		return key, err
	}
	if len(passphrase) < 8 {
		short := errors.New(t.pick("sandi minimal 8 karakter", "a passphrase has at least 8 characters"))
		return key, t.BadInput("--"+in.PassphraseFlag, short)
	}
	locked, err := key.Lock(passphrase)
	if err != nil {
		return key, err
	}
	if err := writeWhole(in.Path, locked, 0o600); err != nil {
		return key, t.BadInput("--"+in.PathFlag, err)
	}
	if err := writeWhole(in.Path+".pub", public, 0o644); err != nil {
		return key, t.BadInput("--"+in.PathFlag, errors.Join(err, os.Remove(in.Path)))
	}
	return key, nil
}

func publicFile(key officer.Key, name string) ([]byte, error) {
	if name == "" {
		return []byte(key.PublicText() + "\n"), nil
	}
	signed, err := key.SignName(strings.TrimSpace(name), time.Now())
	return []byte(key.PublicText() + "\n" + signed + "\n"), err
}

// writeWhole never leaves half a file, which a waiting server could pick up.
func writeWhole(path string, content []byte, mode os.FileMode) error {
	return durable.WriteFile(path, content, mode)
}

// OpenKey reads a key file and asks for its passphrase.
func (t Terminal) OpenKey(path, flag, passphraseFile string) (key officer.Key, err error) {
	locked, err := os.ReadFile(path)
	if err != nil {
		return key, t.BadInput(flag, err)
	}
	passphrase, err := t.UndecodedSecret(passphraseFile, "passphrase-file", t.pick("Sandi kunci admin pusat", "Passphrase of the officer key"))
	if err != nil {
		return key, err
	}
	key, err = officer.Unlock(locked, passphrase)
	if err != nil {
		if _, notText := textfile.Secret(passphrase); notText != nil {
			t.Tell("--passphrase-file: %s", domain.Language(t.Language).Words(notText.Error()))
		}
		return key, t.NotAllowed(path, err)
	}
	return key, nil
}

// nameOf returns the name in the public file beside a key. The key file itself is never rewritten.
func nameOf(path string, key officer.Key) officer.Name {
	public, _ := os.ReadFile(path + ".pub") // a key signs without its name too
	return officer.FindNames(string(public))[hex.EncodeToString(key.Public())]
}

func (t Terminal) nameCommand() *cobra.Command {
	var name, passphraseFile string
	cmd := &cobra.Command{
		Use:   "name FILE",
		Short: t.pick("Beri nama pada kunci yang sudah ada, atau ganti namanya", "Give an existing key a name, or a new one"),
		Args:  cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			if err := t.Need(&name, "name", t.pick("Nama lengkap Anda", "Your full name")); err != nil {
				return err
			}
			key, err := t.OpenKey(args[0], "FILE", passphraseFile)
			if err != nil {
				return err
			}
			public, err := publicFile(key, name)
			if err != nil {
				return err
			}
			if err := writeWhole(args[0]+".pub", public, 0o644); err != nil {
				return t.BadInput("FILE", err)
			}
			t.Tell(t.pick("Semua balai mengetahuinya dari jawaban Anda berikutnya, atau dari: serasi officer submit %s.pub",
				"All balai learn it from your next answer, or from: serasi officer submit %s.pub"), args[0])
			return t.showKey(args[0], key)
		},
	}
	t.nameFlag(cmd, &name)
	t.passphraseFlag(cmd, &passphraseFile)
	return cmd
}

func (t Terminal) showCommand() *cobra.Command {
	var passphraseFile string
	cmd := &cobra.Command{
		Use:   "show FILE",
		Short: t.pick("Tampilkan nama, kode verifikasi dan bagian publik sebuah kunci", "Show the name, fingerprint and public half of a key"),
		Args:  cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			key, err := t.OpenKey(args[0], "FILE", passphraseFile)
			if err != nil {
				return err
			}
			return t.showKey(args[0], key)
		},
	}
	t.passphraseFlag(cmd, &passphraseFile)
	return cmd
}

func (t Terminal) showKey(path string, key officer.Key) error {
	v := struct {
		File   string `json:"file"`
		Name   string `json:"name,omitempty"`
		ID     string `json:"id"`
		Public string `json:"public"`
	}{path, nameOf(path, key).Name, key.ID().String(), key.PublicText()}
	if v.Name == "" {
		t.Tell("%s", t.pick("Kunci ini belum bernama. Beri nama dengan perintah name.", "This key has no name yet. The command name gives it one."))
	}
	return t.Facts(v, t.pick("Berkas", "File"), v.File, t.pick("Nama", "Name"), v.Name, "Id", v.ID, t.pick("Publik", "Public"), v.Public)
}
