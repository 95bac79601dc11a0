package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
	"serasi/node/recoverysheet"
)

// A sheetFile is a recovery sheet that waits to be printed.
type sheetFile struct {
	path      string
	identity  string
	recipient string
	scratch   string // the folder to remove afterwards; empty if the operator named the file
}

// writeSheet writes the sheet of a key to path. Without a path it goes to a folder in memory, because the
// sheet opens the disk and so must not be left on it.
func (a *app) writeSheet(balai, identity, path string) (sheet sheetFile, err error) {
	sheet = sheetFile{path: path, identity: identity}
	if sheet.recipient, err = node.RecoveryRecipient(identity); err != nil {
		return sheet, err
	}
	page := recoverysheet.Page{Balai: balai, Printed: time.Now(), Fingerprint: node.KeyFingerprint(sheet.recipient), Identity: identity}
	text, err := page.Text()
	if err != nil {
		return sheet, usage("--recovery", "%s", a.t("bukan bagian rahasia sebuah kunci pemulih", "is not the secret half of a recovery key"))
	}
	if path == "" {
		if sheet.scratch, err = os.MkdirTemp("/dev/shm", "serasi-"); err != nil {
			return sheet, usage("--sheet", a.t("sebutkan berkas di flashdisk, karena %s", "name a file on a USB stick, because of %s"), reason(err))
		}
		sheet.path = filepath.Join(sheet.scratch, "lembar-pemulihan.txt")
	} else if err := a.noKeyAt(path); err != nil {
		return sheet, err
	}
	if err := writeFile(sheet.path, []byte(text), 0o600); err != nil {
		return sheet, errors.Join(usage("--sheet", "%s", reason(err)), sheet.discard())
	}
	return sheet, nil
}

func (s sheetFile) discard() error { return os.RemoveAll(s.scratch) }

// untilHangUp lets a command end in order when its terminal is closed, so that it leaves no sheet behind.
func untilHangUp(ctx context.Context) (context.Context, context.CancelFunc) {
	return signal.NotifyContext(ctx, syscall.SIGHUP)
}

// newSheet makes a recovery key and its sheet. A sheet that an interrupted command left at path is used again.
func (a *app) newSheet(balai, path string) (sheetFile, error) {
	if text, err := os.ReadFile(path); err == nil {
		if identity, err := recoverysheet.Parse(string(text)); err == nil {
			recipient, err := node.RecoveryRecipient(identity)
			return sheetFile{path: path, identity: identity, recipient: recipient}, err
		}
	}
	if path == "" && a.noInput {
		return sheetFile{}, usage("--sheet", "%s", a.t("wajib diisi (--no-input)", "is needed (--no-input)"))
	}
	_, identity, err := node.NewRecoveryKey()
	if err != nil {
		return sheetFile{}, err
	}
	return a.writeSheet(balai, identity, path)
}

// haveSheetPrinted returns once the sheet has been typed back. With --no-input it only says what to do.
func (a *app) haveSheetPrinted(sheet sheetFile) error {
	a.tell(a.t("Cetak lembar pemulihan ini sekarang: %s", "Print this recovery sheet now: %s"), a.paint(bold, sheet.path))
	if sheet.scratch != "" {
		a.tell("%s", a.t("Cetak dari terminal lain, misalnya dengan lp. Berkasnya dihapus saat perintah ini selesai.",
			"Print it from another terminal, for example with lp. The file is removed when this command ends."))
	} else {
		a.tell("%s", a.t("Hapus berkasnya sesudah dicetak.", "Delete the file once it is printed."))
	}
	for !a.noInput {
		typed, err := a.askSheet()
		if err != nil {
			return err
		}
		if recipient, _ := node.RecoveryRecipient(typed); recipient == sheet.recipient {
			break
		}
		a.tell(a.t("Itu lembar lain. Lembar yang baru bersidik %s.", "That is another sheet. The new one has the fingerprint %s."),
			node.KeyFingerprint(sheet.recipient))
	}
	return nil
}

// adoptSheet puts a new recovery key in force. The sheet is typed back first, so that an interruption
// never leaves backups for a key that nobody has.
func (a *app) adoptSheet(ctx context.Context, c *client.Client, sheet sheetFile) error {
	if err := a.haveSheetPrinted(sheet); err != nil {
		return err
	}
	waits, err := a.startBackups(ctx, c, sheet.recipient)
	if err != nil {
		return err
	}
	if waits {
		a.tell("%s", a.t("Berikan lembarnya kepada kepala balai. Menunggu.", "Give the sheet to the head. Waiting."))
		if err := a.awaitFirstBackup(ctx, c, sheet.recipient, waits); err != nil {
			return err
		}
	}
	if a.noInput {
		return nil
	}
	return a.proveSheet(ctx, c, sheet.identity)
}

// proveSheet shows the node that its recovery key has been typed from paper.
func (a *app) proveSheet(ctx context.Context, c *client.Client, identity string) error {
	key, err := c.GetRecoveryKey(ctx)
	if err != nil {
		return err
	}
	answer, err := node.AnswerChallenge(identity, key.Challenge)
	if err != nil {
		return &failure{
			code:  exitFailed,
			words: a.t("cadangan dibuat untuk kunci lain, bersidik ", "backups are made for another key, with the fingerprint ") + key.Fingerprint,
			hint:  a.t("Bila lembar itu hilang: ", "If that sheet is lost: ") + a.command("recovery", "replace"),
		}
	}
	if _, err := c.ProveRecoveryKey(ctx, client.RecoveryKeyProof{Answer: answer}); err != nil {
		return err
	}
	a.tell("%s", a.paint(green, a.t("Lembar ini membuka cadangan dan disk balai ini. Simpan di brankas.",
		"This sheet opens the backups and the disk of this balai. Put it in the safe.")))
	return nil
}

func (a *app) sheetFlag(cmd *cobra.Command, path *string) {
	cmd.Flags().StringVar(path, "sheet", "", a.t("tulis lembar pemulihan ke berkas ini (bawaan: berkas sementara di memori)",
		"write the recovery sheet to this file (default: a temporary file in memory)"))
}

// asOperator runs do as whoever is signed in, and asks for a sign-in if nobody is.
func (a *app) asOperator(do action[client.RecoveryKey]) runFunc {
	return func(cmd *cobra.Command, _ []string) error {
		c, err := a.signedInOrAsk(cmd.Context(), login{})
		if err != nil {
			return err
		}
		key, err := c.GetRecoveryKey(cmd.Context())
		if err != nil {
			return err
		}
		ctx, stop := untilHangUp(cmd.Context())
		defer stop()
		return do(ctx, c, key)
	}
}

func (a *app) recoveryCheck() *cobra.Command {
	return &cobra.Command{
		Use: "check", Args: cobra.NoArgs,
		Short: a.t("Ketik lembar dari brankas, untuk membuktikan bahwa ia berlaku", "Type the sheet from the safe, to prove that it is the one in force"),
		RunE:  a.asOperator(a.checkSheet),
	}
}

func (a *app) checkSheet(ctx context.Context, c *client.Client, key client.RecoveryKey) error {
	if key.Fingerprint == "" {
		return &failure{code: exitFailed, words: a.t("belum ada kunci pemulih", "there is no recovery key yet"), hint: a.command("setup")}
	}
	identity, err := a.askSheet()
	if err != nil {
		return err
	}
	return a.proveSheet(ctx, c, identity)
}

func (a *app) recoveryPrint() *cobra.Command {
	var recovery, path string
	cmd := &cobra.Command{
		Use: "print", Args: cobra.NoArgs,
		Short: a.t("Cetak lembar untuk kunci pemulih yang sudah ada", "Print a sheet for the existing recovery key"),
		RunE: a.asOperator(func(ctx context.Context, c *client.Client, _ client.RecoveryKey) (err error) {
			if path == "" && a.noInput {
				return usage("--sheet", "%s", a.t("wajib diisi (--no-input)", "is needed (--no-input)"))
			}
			identity, err := a.recoveryKey(recovery)
			if err != nil {
				return err
			}
			status, err := c.NodeStatus(ctx)
			if err != nil {
				return err
			}
			sheet, err := a.writeSheet(status.Balai, identity, path)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, sheet.discard()) }()
			if err := a.haveSheetPrinted(sheet); err != nil || a.noInput {
				return err
			}
			return a.proveSheet(ctx, c, identity)
		}),
	}
	cmd.Flags().StringVar(&recovery, "recovery", "", a.t("berkas kunci pemulih", "file of the recovery key"))
	a.sheetFlag(cmd, &path)
	return cmd
}

func (a *app) recoveryReplace() *cobra.Command {
	var path string
	cmd := &cobra.Command{
		Use: "replace", Args: cobra.NoArgs,
		Short: a.t("Buat kunci pemulih dan lembar yang baru, bila yang lama hilang", "Make a new recovery key and sheet, if the old one is lost"),
		RunE: a.asOperator(func(ctx context.Context, c *client.Client, key client.RecoveryKey) error {
			sheet, err := a.replaceSheet(ctx, c, key, path)
			return errors.Join(err, sheet.discard())
		}),
	}
	a.sheetFlag(cmd, &path)
	return cmd
}

// replaceSheet puts a new key in the place of former, which may be none. The caller discards the file,
// also after an error.
func (a *app) replaceSheet(ctx context.Context, c *client.Client, former client.RecoveryKey, path string) (sheetFile, error) {
	status, err := c.NodeStatus(ctx)
	if err != nil {
		return sheetFile{}, err
	}
	if former.Fingerprint != "" && path != "" { // a file that is there may hold the very key that has to go
		if err := a.noKeyAt(path); err != nil {
			return sheetFile{}, err
		}
	}
	sheet, err := a.newSheet(status.Balai, path)
	if err == nil {
		err = a.adoptSheet(ctx, c, sheet)
	}
	if err == nil && former.Fingerprint != "" {
		a.tell("%s", a.t("Simpan lembar lama 35 hari lagi: hanya ia yang membuka cadangan terdahulu.",
			"Keep the old sheet for 35 more days: only it opens the earlier backups."))
	}
	return sheet, err
}
