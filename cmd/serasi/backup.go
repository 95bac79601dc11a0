package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) backupVerb() *cobra.Command {
	var recipient, file string
	cmd := &cobra.Command{
		Use: "backup FILE", Args: cobra.ExactArgs(1),
		Short: a.t("Cadangkan simpul yang berjalan ke FILE (terenkripsi)", "Back up the running node to FILE (encrypted)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if file != "" {
				b, err := os.ReadFile(file)
				if err != nil {
					return usage("--recipient-file", "%s", reason(err))
				}
				recipient = string(firstLine(b))
			}
			if _, err := os.Lstat(args[0]); err == nil {
				return failed(args[0] + ": " + a.t("sudah ada; tidak ditimpa", "exists already; it is not overwritten"))
			}
			if _, err := os.Stat(filepath.Dir(args[0])); err != nil { // not made here: it may be a disk that is not mounted
				return usage("FILE", a.t("%s; pasang disknya atau buat foldernya dahulu", "%s; mount the disk or make the folder first"), reason(err))
			}
			c, err := a.signedIn()
			if err != nil {
				return err
			}
			content, err := c.Backup(cmd.Context(), client.BackupInput{Recipient: recipient})
			if err != nil {
				return err
			}
			defer func() { _ = content.Close() }()
			size, err := a.download(content, args[0])
			if err != nil {
				return err
			}
			v := struct {
				File  string `json:"file"`
				Bytes int64  `json:"bytes"`
			}{args[0], size}
			err = a.facts(v, a.t("Cadangan", "Backup"), v.File, a.t("Byte", "Bytes"), number(v.Bytes))
			a.next("restore", args[0], "--recovery", "FILE")
			return err
		},
	}
	cmd.Flags().StringVar(&recipient, "recipient", "", a.t("penerima age; tanpa ini kunci pemulih simpul", "age recipient; without it the node's recovery key"))
	cmd.Flags().StringVar(&file, "recipient-file", "", a.t("berkas penerima, dari serasi recovery new", "file of the recipient, from serasi recovery new"))
	cmd.AddCommand(a.backupStart(), a.backupList(), a.backupTest())
	return cmd
}

// download writes a stream to a file that is whole or not there.
func (a *app) download(r io.Reader, path string) (n int64, err error) {
	tmp := path + ".part"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, usage("FILE", "%s", reason(err))
	}
	var out io.Writer = f
	if a.colour && !a.plain && a.output == "table" {
		shown := &progressLine{to: a.stderr, what: a.t("mencadangkan", "backing up")}
		defer shown.erase()
		out = io.MultiWriter(f, shown)
	}
	n, err = io.Copy(out, r)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return n, errors.Join(err, os.Remove(tmp))
	}
	return n, os.Rename(tmp, path)
}

// A progressLine shows on a terminal how much was written to it.
type progressLine struct {
	to    io.Writer
	what  string
	bytes int64
	shown string
}

func (p *progressLine) Write(b []byte) (int, error) {
	p.bytes += int64(len(b))
	if line := fmt.Sprintf("\r%s: %.1f MB", p.what, float64(p.bytes)/1e6); line != p.shown {
		p.shown = line
		_, _ = io.WriteString(p.to, line) // the backup counts, not the terminal
	}
	return len(b), nil
}

func (p *progressLine) erase() { _, _ = io.WriteString(p.to, "\r\x1b[K") }

// openBackup opens a backup and reads the recovery key that goes with it.
func (a *app) openBackup(name, path, recovery string) (*os.File, string, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, "", usage(name, "%s", reason(err))
	}
	identity, err := a.recoveryKey(recovery)
	if err != nil {
		return nil, "", errors.Join(err, f.Close())
	}
	return f, identity, nil
}

func (a *app) backupList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Args: cobra.NoArgs,
		Short: a.t("Cadangan harian yang disimpan simpul di foldernya", "The daily backups that the node keeps in its folder"),
		RunE: func(*cobra.Command, []string) error {
			kept, err := node.Backups(a.dir)
			if err != nil {
				return err
			}
			rows := [][]string{}
			for _, k := range kept {
				rows = append(rows, []string{k.File, when(k.Made), number(k.Bytes)})
			}
			list := client.Page[node.KeptBackup]{Items: append([]node.KeptBackup{}, kept...)}
			if err := a.show(list, a.columns("BERKAS|DIBUAT|BYTE", "FILE|MADE|BYTES"), rows); err != nil {
				return err
			}
			if len(kept) > 0 {
				a.tell("%s", a.t("Salin ke disk lain: cadangan di disk yang sama hilang bersamanya.", "Copy them to another disk: a backup on the same disk is lost with it."))
				a.next("backup", "test", kept[0].File, "--recovery", "FILE")
			} else {
				a.next("backup", "start", "--recipient-file", "recovery.key.pub")
			}
			return nil
		},
	}
}

func (a *app) backupTest() *cobra.Command {
	var recovery string
	cmd := &cobra.Command{
		Use: "test FILE", Args: cobra.ExactArgs(1),
		Short: a.t("Pulihkan FILE ke folder sementara, periksa seluruhnya, lalu buang", "Restore FILE into a scratch folder, check all of it, and throw it away"),
		RunE: func(cmd *cobra.Command, args []string) error {
			cfg, err := a.storedConfig(cmd)
			if err != nil {
				return err
			}
			identity, err := a.recoveryKey(recovery)
			if err != nil {
				return err
			}
			k, err := node.TestBackup(cmd.Context(), cfg, args[0], identity)
			if err != nil {
				return err
			}
			if err := a.facts(k, a.t("Cadangan", "Backup"), k.File, a.t("Dibuat", "Made"), when(k.Made), a.t("Byte", "Bytes"), number(k.Bytes)); err != nil {
				return err
			}
			a.tell("%s", a.paint(green, a.t("Terbuka seluruhnya.", "All of it opens.")))
			return nil
		},
	}
	cmd.Flags().StringVar(&recovery, "recovery", "", a.t("berkas kunci pemulih", "file of the recovery key"))
	return cmd
}
