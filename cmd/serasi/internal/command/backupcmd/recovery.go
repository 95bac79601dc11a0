package backupcmd

import (
	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
)

func (a Commands) RecoveryCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "new --out FILE",
		Short: a.T("Buat kunci pemulihan; bagian publiknya ke FILE.pub", "Make a recovery key; its public half goes to FILE.pub"),
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := a.Need(&out, "out", a.T("Berkas kunci", "File of the key")); err != nil {
				return err
			}
			if err := a.CheckNoKeyAt(out); err != nil {
				return err
			}
			recipient, identity, err := recoverykey.New()
			if err != nil {
				return err
			}
			if err := files.Write(out, []byte(identity+"\n"), 0o600); err != nil {
				return exit.Usagef("--out", "%s", exit.Reason(err))
			}
			if err := files.Write(out+".pub", []byte(recipient+"\n"), 0o644); err != nil {
				return exit.Usagef("--out", "%s", exit.Reason(err))
			}
			a.Tell(a.T("%s membuka cadangan: cetak, simpan di brankas, lalu hapus dari sini. %s.pub membuat cadangan.",
				"%s opens backups: print it, put it in the safe, and delete it here. %s.pub makes backups."), out, out)
			a.Tell(a.T("Kode verifikasinya, untuk ditulis di sampingnya: %s", "Its fingerprint, to write beside it: %s"),
				backup.KeyFingerprint(recipient))
			a.SuggestNext("backup", "start", "--recipient-file", out+".pub")
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", a.T("berkas kunci", "file of the key"))
	return a.Group("recovery", a.T("Kunci yang membuka cadangan", "The key that opens backups"),
		cmd, a.recoveryShow(), a.recoveryCheck(), a.recoveryPrint(), a.recoveryReplace(), a.recoveryUnlock())
}

// recoveryShow tells which key somebody holds, as the page of second people names it.
func (a Commands) recoveryShow() *cobra.Command {
	return &cobra.Command{
		Use: "show FILE", Args: cobra.ExactArgs(1),
		Short: a.T("Kode verifikasi sebuah kunci pemulihan, dari berkas mana pun dari keduanya",
			"The fingerprint of a recovery key, from either of its files"),
		RunE: func(_ *cobra.Command, args []string) error {
			text, err := a.readRecoveryKey("FILE", args[0])
			if err != nil {
				return err
			}
			recipient, err := recoverykey.RecipientOf(text)
			if err != nil {
				return exit.Usagef("FILE", "%s", a.T("bukan kunci pemulihan", "is no recovery key"))
			}
			v := struct {
				Fingerprint string `json:"fingerprint"`
			}{backup.KeyFingerprint(recipient)}
			return a.Facts(v, a.T("Kode verifikasi", "Fingerprint"), v.Fingerprint)
		},
	}
}
