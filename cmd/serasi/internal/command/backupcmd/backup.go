package backupcmd

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/server/backup"
)

func (a Commands) BackupCommand() *cobra.Command {
	var recipient, file string
	cmd := &cobra.Command{
		Use: "backup FILE", Args: cobra.ExactArgs(1), PreRunE: a.RefuseBareWord,
		Short: a.T("Cadangkan server yang berjalan ke FILE (terenkripsi)", "Back up the running node to FILE (encrypted)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if file != "" {
				b, err := files.ReadText(file)
				if err != nil {
					return exit.Usagef("--recipient-file", "%s", a.Reason(err))
				}
				recipient = string(files.FirstLine(b))
			}
			if _, err := os.Lstat(args[0]); err == nil {
				return exit.New(args[0] + ": " + a.T("sudah ada; tidak ditimpa", "exists already; it is not overwritten"))
			}
			if _, err := os.Stat(filepath.Dir(args[0])); err != nil { // not made here: it may be a disk that is not mounted
				return exit.Usagef("FILE", a.T("%s; pasang disknya atau buat foldernya dahulu", "%s; mount the disk or make the folder first"), exit.Reason(err))
			}
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			content, err := c.Backup(cmd.Context(), client.BackupInput{Recipient: recipient})
			if err != nil {
				return err
			}
			defer func() { _ = content.Close() }()
			size, err := a.Download(content, args[0])
			if err != nil {
				return err
			}
			v := struct {
				File  string `json:"file"`
				Bytes int64  `json:"bytes"`
			}{args[0], size}
			err = a.Facts(v, a.T("Cadangan", "Backup"), v.File, a.T("Byte", "Bytes"), format.Number(v.Bytes))
			a.SuggestNext("backup", "test", args[0], "--recovery", "FILE")
			return err
		},
	}
	cmd.Flags().StringVar(&recipient, "recipient", "",
		a.T("penerima age; tanpa ini kunci pemulihan server", "age recipient; without it the node's recovery key"))
	cmd.Flags().StringVar(&file, "recipient-file", "", a.T("berkas penerima, dari serasi recovery new", "file of the recipient, from serasi recovery new"))
	cmd.AddCommand(a.backupStart(), a.backupList(), a.backupTest())
	return cmd
}

// OpenBackup opens a backup and reads the recovery key that goes with it.
func (a Commands) OpenBackup(name, path, recovery string) (*os.File, string, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, "", exit.Usagef(name, "%s", exit.Reason(err))
	}
	identity, err := a.RecoveryKey(recovery)
	if err != nil {
		return nil, "", errors.Join(err, f.Close())
	}
	return f, identity, nil
}

func (a Commands) backupList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Args: cobra.NoArgs, SuggestFor: []string{"status"},
		Short: a.T("Cadangan harian yang disimpan server di foldernya", "The daily backups that the node keeps in its folder"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			kept, err := backup.List(a.Dir)
			if err != nil {
				return err
			}
			rows := [][]string{}
			for _, k := range kept {
				rows = append(rows, []string{k.File, a.Time(k.Made), format.Number(k.Bytes)})
			}
			list := client.Page[backup.File]{Items: append([]backup.File{}, kept...)}
			if err := a.Show(list, a.Columns("BERKAS|DIBUAT|BYTE", "FILE|MADE|BYTES"), rows); err != nil {
				return err
			}
			if len(kept) > 0 {
				a.Tell("%s", a.T("Dokumen ada di berkas tersendiri di folder itu.", "The documents are in separate files of that folder."))
				a.tellOfSecondCopy(cmd)
				a.SuggestNext("backup", "test", kept[0].File, "--recovery", "FILE")
			} else {
				a.SuggestNext("backup", "start", "--recipient-file", "recovery.key.pub")
			}
			return nil
		},
	}
}

// tellOfSecondCopy asks the node, because only that reads the second folder.
func (a Commands) tellOfSecondCopy(cmd *cobra.Command) {
	if c, err := a.StatusClient(); err == nil {
		if checkup, err := c.Health(cmd.Context()); err == nil && checkup.SecondCopy != nil {
			a.Tell("%s", a.SecondCopyWords(checkup.SecondCopy.Folder, checkup.SecondCopy.Verified))
			return
		}
	}
	if now, err := nodeconfig.Load(a.App, cmd); err == nil && now.BackupCopy == "" {
		a.Tell("%s", a.T("Setelan backup-copy menyalin semuanya ke disk lain.", "The setting backup-copy copies all to another disk."))
	}
}

// SecondCopyWords say when the second copy was last verified.
func (a Commands) SecondCopyWords(folder string, verified time.Time) string {
	if verified.IsZero() {
		return fmt.Sprintf(a.T("Salinan kedua di %s belum diverifikasi.", "The second copy in %s is not verified."), format.Plain(folder))
	}
	return fmt.Sprintf(a.T("Salinan kedua di %s terakhir diverifikasi %s.", "The second copy in %s was last verified %s."),
		format.Plain(folder), a.Time(verified))
}

func (a Commands) backupTest() *cobra.Command {
	var recovery string
	cmd := &cobra.Command{
		Use: "test FILE", Args: cobra.ExactArgs(1),
		Short: a.T("Pulihkan FILE ke folder sementara, periksa seluruhnya, lalu buang", "Restore FILE into a scratch folder, check all of it, and throw it away"),
		RunE: func(cmd *cobra.Command, args []string) error {
			cfg, err := nodeconfig.Stored(a.App, cmd)
			if err != nil {
				return err
			}
			identity, err := a.RecoveryKey(recovery)
			if err != nil {
				return err
			}
			k, err := backup.Try(cmd.Context(), cfg, args[0], identity, nil)
			if err != nil {
				return err
			}
			if err := a.Facts(k, a.T("Cadangan", "Backup"), k.File, a.T("Dibuat", "Made"), a.Time(k.Made),
				a.T("Byte", "Bytes"), format.Number(k.Bytes)); err != nil {
				return err
			}
			return a.tellTested(k)
		},
	}
	cmd.Flags().StringVar(&recovery, "recovery", "", a.T("berkas kunci pemulihan", "file of the recovery key"))
	return cmd
}

// tellTested fails for a backup that lacks records, because an earlier one is then the better source.
func (a Commands) tellTested(k backup.File) error {
	if k.MissingDocuments > 0 {
		a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(a.T("Cadangan ini terbuka, tetapi %d dokumen tidak ada di dalamnya.",
			"It opens, but lacks %d documents."), k.MissingDocuments)))
	}
	if k.Incomplete {
		return &exit.Error{Code: exit.Unhealthy, Message: fmt.Sprintf(a.T(
			"cadangan ini dibuat saat basis data sudah rusak: catatan hilang di %d tempat, pada paling banyak %d kasus",
			"this backup was made while the database was damaged: it lacks records in %d places, of at most %d cases"),
			k.DamagedPlaces, k.DamagedCases)}
	}
	if k.MissingDocuments == 0 {
		a.Tell("%s", a.Paint(terminal.Green, a.T("Terbuka seluruhnya.", "All of it opens.")))
	}
	return nil
}
