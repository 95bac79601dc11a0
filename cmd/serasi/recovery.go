package main

import (
	"github.com/spf13/cobra"

	"serasi/node"
)

func (a *app) recoveryVerb() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "new --out FILE",
		Short: a.t("Buat kunci pemulih; bagian publiknya ke FILE.pub", "Make a recovery key; its public half goes to FILE.pub"),
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := a.need(&out, "out", a.t("Berkas kunci", "File of the key")); err != nil {
				return err
			}
			if err := a.noKeyAt(out); err != nil {
				return err
			}
			recipient, identity, err := node.NewRecoveryKey()
			if err != nil {
				return err
			}
			if err := writeFile(out, []byte(identity+"\n"), 0o600); err != nil {
				return usage("--out", "%s", reason(err))
			}
			if err := writeFile(out+".pub", []byte(recipient+"\n"), 0o644); err != nil {
				return usage("--out", "%s", reason(err))
			}
			a.tell(a.t("%s membuka cadangan: cetak, simpan di brankas, lalu hapus dari sini. %s.pub membuat cadangan.",
				"%s opens backups: print it, put it in the safe, and delete it here. %s.pub makes backups."), out, out)
			a.tell(a.t("Sidiknya, untuk ditulis di sampingnya: %s", "Its fingerprint, to write beside it: %s"), node.KeyFingerprint(recipient))
			a.next("backup", "start", "--recipient-file", out+".pub")
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", a.t("berkas kunci", "file of the key"))
	return a.group("recovery", a.t("Kunci yang membuka cadangan", "The key that opens backups"),
		cmd, a.recoveryShow(), a.recoveryCheck(), a.recoveryPrint(), a.recoveryReplace(), a.recoveryUnlock())
}

// recoveryShow tells which key somebody holds, as the page of second people names it.
func (a *app) recoveryShow() *cobra.Command {
	return &cobra.Command{
		Use: "show FILE", Args: cobra.ExactArgs(1),
		Short: a.t("Sidik sebuah kunci pemulih, dari berkas mana pun dari keduanya", "The fingerprint of a recovery key, from either of its files"),
		RunE: func(_ *cobra.Command, args []string) error {
			text, err := a.readRecoveryKey("FILE", args[0])
			if err != nil {
				return err
			}
			recipient, err := node.RecoveryRecipient(text)
			if err != nil {
				return usage("FILE", "%s", a.t("bukan kunci pemulih", "is no recovery key"))
			}
			v := struct {
				Fingerprint string `json:"fingerprint"`
			}{node.KeyFingerprint(recipient)}
			return a.facts(v, a.t("Sidik", "Fingerprint"), v.Fingerprint)
		},
	}
}
