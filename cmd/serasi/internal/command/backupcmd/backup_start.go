package backupcmd

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
)

func (a Commands) backupStart() *cobra.Command {
	var file string
	var wait bool
	cmd := &cobra.Command{
		Use: "start", Args: cobra.NoArgs,
		Short: a.T("Tetapkan kunci pemulihan; cadangan harian dan salinan di balai lain mulai sendiri",
			"Set the recovery key; daily backups and backup peers then start by themselves"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := a.Need(&file, "recipient-file", a.T("Berkas .pub kunci pemulihan", "File .pub of the recovery key")); err != nil {
				return err
			}
			text, err := files.ReadText(file)
			if err != nil {
				return exit.Usagef("--recipient-file", "%s", a.Reason(err))
			}
			recipient, err := recoverykey.RecipientOf(string(text)) // the secret half is never sent, also if that file was named
			if err != nil {
				return exit.Usagef("--recipient-file", "%s", a.T("bukan kunci pemulihan", "is no recovery key"))
			}
			c, err := a.SignedInOrAsk(cmd.Context(), cli.Login{})
			if err != nil {
				return err
			}
			waits, err := a.startBackups(cmd.Context(), c, recipient)
			if err != nil || !wait {
				return err
			}
			return a.awaitFirstBackup(cmd.Context(), c, recipient, waits)
		},
	}
	cmd.Flags().StringVar(&file, "recipient-file", "", a.T("berkas .pub dari serasi recovery new", "file .pub from serasi recovery new"))
	cmd.Flags().BoolVar(&wait, "wait", false, a.T("tunggu sampai cadangan pertama terbaca kembali", "wait until the first backup was read back"))
	a.TimeoutFlag(cmd)
	return cmd
}

// startBackups sets the recovery key, or asks a second person and reports that it waits.
func (a Commands) startBackups(ctx context.Context, c *client.Client, recipient string) (waits bool, err error) {
	err = a.WithStepUp(ctx, c, func(c *client.Client) error {
		result, err := c.SetBackupKey(ctx, client.SetBackupKeyInput{Recipient: recipient})
		waits = result.Waits
		return err
	})
	fingerprint := backup.KeyFingerprint(strings.TrimSpace(recipient))
	switch {
	case err != nil:
		return false, err
	case waits:
		a.Tell(a.T("Kunci %s belum berlaku. Kepala balai membandingkan kode verifikasi ini dengan yang di brankas, di halaman Konfirmasi.",
			"The key %s is not in force yet. The head compares this fingerprint with the one in the safe, on the page Confirmations."),
			fingerprint)
		a.Tell("%s", a.T("Konfirmasi itu langsung memulai pencadangan.", "That confirmation starts the backups."))
	default:
		a.Tell(a.T("Kunci pemulihan %s berlaku.", "The recovery key %s is in force."), fingerprint)
	}
	return waits, nil
}

// ErrUnconfirmed means that the wait has ended before a second person confirmed a recovery key.
var ErrUnconfirmed = errors.New("the recovery key is not confirmed")

// AwaitConfirmation returns once a second person has put a key in force.
func (a Commands) AwaitConfirmation(ctx context.Context, c *client.Client, recipient string, usual time.Duration) error {
	late := &exit.Error{
		Code:    exit.Failed,
		Message: a.T("kepala balai belum mengonfirmasi kunci ini", "the head has not confirmed this key yet"),
		Hint:    a.T("Simpan lembarnya. Konfirmasi itu memberlakukannya.", "Keep its sheet. The confirmation puts it in force."),
		Cause:   ErrUnconfirmed,
	}
	return poll.Every(ctx, time.Second, a.WaitForPeople(usual), late, func() (bool, error) { return a.keyConfirmed(ctx, c, recipient) })
}

func (a Commands) awaitFirstBackup(ctx context.Context, c *client.Client, recipient string, needsSecond bool) error {
	if needsSecond {
		if err := a.AwaitConfirmation(ctx, c, recipient, time.Hour); err != nil {
			return err
		}
	}
	late := &exit.Error{
		Code:    exit.Failed,
		Message: a.T("belum ada cadangan untuk kunci ini", "there is no backup for this key yet"),
		Hint:    a.T("Lihat: ", "See: ") + a.CommandLine("doctor"),
	}
	limit, isGiven := a.WaitLeft()
	if !isGiven {
		limit = time.Hour
	}
	err := poll.Every(ctx, time.Second, limit, late, func() (bool, error) {
		backups, err := c.Backups(ctx)
		return !backups.Proven.IsZero(), err
	})
	if err == nil {
		a.Tell("%s", a.Paint(terminal.Green, a.T("Cadangan sudah dibuat dan terbaca kembali.", "A backup was made and read back.")))
	}
	return err
}

func (a Commands) keyConfirmed(ctx context.Context, c *client.Client, recipient string) (bool, error) {
	all, err := c.ListSeconds(ctx)
	newest := slices.IndexFunc(all.Items, func(s client.Second) bool { return s.About == backup.KeyFingerprint(recipient) })
	if newest < 0 {
		return false, err
	}
	if !all.Items[newest].Refused.IsZero() {
		return false, exit.New(a.T("kunci ini ditolak, atau diganti permintaan lain", "this key was refused, or replaced by another request"))
	}
	return !all.Items[newest].Used.IsZero(), nil
}
