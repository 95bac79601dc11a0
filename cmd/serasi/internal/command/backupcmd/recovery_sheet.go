package backupcmd

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
	"serasi/node/server/backup/recoverysheet"
)

// A SheetFile is a recovery sheet that waits to be printed.
type SheetFile struct {
	Path      string
	identity  string
	recipient string
	scratch   string // the folder to remove afterwards; empty if the operator named the file
}

// writeSheet writes the sheet of a key to path. Without a path it goes to a folder in memory, because the
// sheet opens the disk and so must not be left on it.
func (a Commands) writeSheet(balai, identity, path string) (sheet SheetFile, err error) {
	sheet = SheetFile{Path: path, identity: identity}
	if sheet.recipient, err = recoverykey.RecipientOf(identity); err != nil {
		return sheet, err
	}
	now := time.Now().In(a.Zone())
	page := recoverysheet.Page{Balai: balai, Printed: now, Fingerprint: backup.KeyFingerprint(sheet.recipient), Identity: identity}
	text, err := page.Text()
	if err != nil {
		return sheet,
			exit.Usagef("--recovery", "%s", a.T("bukan bagian rahasia sebuah kunci pemulihan", "is not the secret half of a recovery key"))
	}
	if path == "" {
		if sheet.scratch, err = os.MkdirTemp("/dev/shm", "serasi-"); err != nil {
			return sheet, exit.Usagef("--sheet", a.T("sebutkan berkas di flashdisk, karena %s", "name a file on a USB stick, because of %s"), exit.Reason(err))
		}
		sheet.Path = filepath.Join(sheet.scratch, "lembar-pemulihan.txt")
	} else if err := a.CheckNoKeyAt(path); err != nil {
		return sheet, err
	}
	if err := files.Write(sheet.Path, []byte(text), 0o600); err != nil {
		return sheet, errors.Join(exit.Usagef("--sheet", "%s", exit.Reason(err)), sheet.Discard())
	}
	return sheet, nil
}

func (s SheetFile) Discard() error { return os.RemoveAll(s.scratch) }

// newSheet makes a recovery key and its sheet. A sheet that an interrupted command left at path is used again.
func (a Commands) newSheet(balai, path string) (SheetFile, error) {
	if text, err := files.ReadText(path); err == nil {
		if identity, err := recoverysheet.Parse(string(text)); err == nil {
			recipient, err := recoverykey.RecipientOf(identity)
			return SheetFile{Path: path, identity: identity, recipient: recipient}, err
		}
	}
	if path == "" && a.NoInput {
		return SheetFile{}, exit.Usagef("--sheet", "%s", a.T("wajib diisi (--no-input)", "is needed (--no-input)"))
	}
	_, identity, err := recoverykey.New()
	if err != nil {
		return SheetFile{}, err
	}
	return a.writeSheet(balai, identity, path)
}

// haveSheetPrinted returns once the sheet has been typed back. With --no-input it only says what to do.
func (a Commands) haveSheetPrinted(sheet SheetFile) error {
	a.Tell(a.T("Cetak lembar pemulihan ini sekarang: %s", "Print this recovery sheet now: %s"), a.Paint(terminal.Bold, sheet.Path))
	if sheet.scratch != "" {
		a.Tell("%s", a.T("Cetak dari terminal lain, misalnya dengan lp. Berkasnya dihapus saat perintah ini selesai.",
			"Print it from another terminal, for example with lp. The file is removed when this command ends."))
	} else {
		a.Tell("%s", a.T("Hapus berkasnya sesudah dicetak.", "Delete the file once it is printed."))
	}
	for !a.NoInput {
		typed, err := a.askSheet()
		if err != nil {
			return err
		}
		if recipient, _ := recoverykey.RecipientOf(typed); recipient == sheet.recipient {
			break
		}
		a.Tell(a.T("Itu lembar lain. Kode verifikasi lembar yang baru: %s.", "That is another sheet. The new one has the fingerprint %s."),
			backup.KeyFingerprint(sheet.recipient))
	}
	return nil
}

// adoptSheet puts a new recovery key in force. The sheet is typed back first, so that an interruption
// never leaves backups for a key that nobody has.
func (a Commands) adoptSheet(ctx context.Context, c *client.Client, sheet SheetFile) error {
	if err := a.haveSheetPrinted(sheet); err != nil {
		return err
	}
	waits, err := a.startBackups(ctx, c, sheet.recipient)
	if err != nil {
		return err
	}
	if waits {
		a.Tell("%s", a.T("Berikan lembarnya kepada kepala balai. Menunggu.", "Give the sheet to the head. Waiting."))
		if err := a.awaitFirstBackup(ctx, c, sheet.recipient, waits); err != nil {
			return err
		}
	}
	if a.NoInput {
		return nil
	}
	return a.proveSheet(ctx, c, sheet.identity)
}

// proveSheet shows the node that its recovery key has been typed from paper.
func (a Commands) proveSheet(ctx context.Context, c *client.Client, identity string) error {
	key, err := c.GetRecoveryKey(ctx)
	if err != nil {
		return err
	}
	answer, err := recoverykey.Unseal(identity, key.Challenge)
	if err != nil {
		return &exit.Error{
			Code: exit.Failed,
			Message: a.T("cadangan dibuat untuk kunci lain, dengan kode verifikasi ",
				"backups are made for another key, with the fingerprint ") + key.Fingerprint,
			Hint: a.T("Bila lembar itu hilang: ", "If that sheet is lost: ") + a.CommandLine("recovery", "replace"),
		}
	}
	if _, err := c.ProveRecoveryKey(ctx, client.RecoveryKeyProof{Answer: answer}); err != nil {
		return err
	}
	a.Tell("%s", a.Paint(terminal.Green, a.T("Lembar ini membuka cadangan dan disk balai ini. Simpan di brankas.",
		"This sheet opens the backups and the disk of this balai. Put it in the safe.")))
	return nil
}

func (a Commands) SheetFlag(cmd *cobra.Command, path *string) {
	cmd.Flags().StringVar(path, "sheet", "", a.T(
		"tulis lembar pemulihan ke berkas ini (bawaan: berkas sementara di memori; skrip wajib menyebutnya)",
		"write the recovery sheet to this file (default: a temporary file in memory; a script must name one)"))
}

// AsOperator runs do as whoever is signed in, and asks for a sign-in if nobody is.
func (a Commands) AsOperator(do cli.Action[client.RecoveryKey]) cli.RunFunc {
	return func(cmd *cobra.Command, _ []string) error {
		c, err := a.SignedInOrAsk(cmd.Context(), cli.Login{})
		if err != nil {
			return err
		}
		key, err := c.GetRecoveryKey(cmd.Context())
		if err != nil {
			return err
		}
		ctx, stop := cli.UntilHangUp(cmd.Context())
		defer stop()
		return do(ctx, c, key)
	}
}

func (a Commands) recoveryCheck() *cobra.Command {
	return &cobra.Command{
		Use: "check", Args: cobra.NoArgs,
		Short: a.T("Ketik lembar dari brankas, untuk membuktikan bahwa lembar itu berlaku",
			"Type the sheet from the safe, to prove that it is the one in force"),
		RunE: a.AsOperator(a.CheckSheet),
	}
}

func (a Commands) CheckSheet(ctx context.Context, c *client.Client, key client.RecoveryKey) error {
	if key.Fingerprint == "" {
		return &exit.Error{Code: exit.Failed, Message: a.T("belum ada kunci pemulihan", "there is no recovery key yet"),
			Hint: a.CommandLine("setup")}
	}
	identity, err := a.askSheet()
	if err != nil {
		return err
	}
	return a.proveSheet(ctx, c, identity)
}

func (a Commands) recoveryPrint() *cobra.Command {
	var recovery, path string
	cmd := &cobra.Command{
		Use: "print", Args: cobra.NoArgs,
		Short: a.T("Cetak lembar untuk kunci pemulihan yang sudah ada", "Print a sheet for the existing recovery key"),
		RunE: a.AsOperator(func(ctx context.Context, c *client.Client, _ client.RecoveryKey) (err error) {
			if path == "" && a.NoInput {
				return exit.Usagef("--sheet", "%s", a.T("wajib diisi (--no-input)", "is needed (--no-input)"))
			}
			identity, err := a.RecoveryKey(recovery)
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
			defer func() { err = errors.Join(err, sheet.Discard()) }()
			if err := a.haveSheetPrinted(sheet); err != nil || a.NoInput {
				return err
			}
			return a.proveSheet(ctx, c, identity)
		}),
	}
	cmd.Flags().StringVar(&recovery, "recovery", "", a.T("berkas kunci pemulihan", "file of the recovery key"))
	a.SheetFlag(cmd, &path)
	return cmd
}

func (a Commands) recoveryReplace() *cobra.Command {
	var path string
	cmd := &cobra.Command{
		Use: "replace", Args: cobra.NoArgs,
		Short: a.T("Buat kunci pemulihan dan lembar yang baru, bila yang lama hilang",
			"Make a new recovery key and sheet, if the old one is lost"),
		RunE: a.AsOperator(func(ctx context.Context, c *client.Client, key client.RecoveryKey) error {
			sheet, err := a.ReplaceSheet(ctx, c, key, path)
			return errors.Join(err, sheet.Discard())
		}),
	}
	a.SheetFlag(cmd, &path)
	a.WaitFlag(cmd)
	return cmd
}

// ReplaceSheet puts a new key in the place of former, which may be none. The caller discards the file,
// also after an error.
func (a Commands) ReplaceSheet(ctx context.Context, c *client.Client, former client.RecoveryKey, path string) (SheetFile, error) {
	status, err := c.NodeStatus(ctx)
	if err != nil {
		return SheetFile{}, err
	}
	if former.Fingerprint != "" && path != "" { // a file that is there may hold the very key that has to go
		if err := a.CheckNoKeyAt(path); err != nil {
			return SheetFile{}, err
		}
	}
	sheet, err := a.newSheet(status.Balai, path)
	if err == nil {
		err = a.adoptSheet(ctx, c, sheet)
	}
	if err == nil && former.Fingerprint != "" {
		a.Tell("%s", a.T("Simpan lembar lama 35 hari lagi: hanya lembar itu yang membuka cadangan terdahulu.",
			"Keep the old sheet for 35 more days: only it opens the earlier backups."))
	}
	return sheet, err
}
