package federationcmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
)

func (a Commands) keysReplaceAll() *cobra.Command {
	var leaver, sheetPath string
	cmd := &cobra.Command{
		Use: "replace-all", Args: cobra.NoArgs,
		Short: a.T("Ganti semua kunci yang pernah dilihat admin IT yang pergi", "Replace every key that a departing IT admin has seen"),
		Long: a.T("Mengganti kunci server, lembar pemulihan, dan kunci induk, dan menyiapkan otoritas sertifikat baru. Bila terputus, ulangi.",
			"Replaces the node's keys, the recovery sheet and the root key, and prepares a new certificate authority. If it is cut short, repeat it."),
		RunE: backupcmd.New(a.App).AsOperator(func(ctx context.Context, _ *client.Client, key client.RecoveryKey) error {
			return a.replaceAllKeys(ctx, key, leaver, sheetPath)
		}),
	}
	cmd.Flags().StringVar(&leaver, "leaver", "", a.T("akun orang yang pergi; dinonaktifkan lebih dahulu", "account of the person who leaves; it is disabled first"))
	backupcmd.New(a.App).SheetFlag(cmd, &sheetPath)
	a.WaitFlag(cmd)
	return cmd
}

// replaceAllKeys begins with the recovery key, so that no backup for the old sheet ever holds a new node key.
func (a Commands) replaceAllKeys(ctx context.Context, former client.RecoveryKey, leaver, sheetPath string) (err error) {
	c, own, err := a.ownMembership(ctx, a.UserClient)
	if err != nil {
		return err
	}
	question := a.T("Perlu printer dan kepala balai. Server akan dimulai ulang beberapa kali.",
		"This needs a printer and the head. The node will restart several times.")
	if err := a.Confirm(own.Code, question); err != nil {
		return err
	}
	if leaver != "" {
		if err := a.RunStep(ctx, "user", "disable", leaver); err != nil {
			return err
		}
	}
	sheet, err := backupcmd.New(a.App).ReplaceSheet(ctx, c, former, sheetPath)
	defer func() { err = errors.Join(err, sheet.Discard()) }()
	if err != nil {
		return err
	}
	if err := a.replaceNodeKeys(ctx); err != nil {
		return err
	}
	left, err := a.replaceAuthority(ctx)
	if err != nil {
		return err
	}
	if !buildinfo.IsPackageDir(a.Dir) {
		left = append(left, a.T("Hentikan server, lalu ganti kunci induknya: ",
			"Stop the node, and replace its root key: ")+a.CommandLine("recovery", "unlock"))
	} else if err := a.RunStep(ctx, "recovery", "unlock", "--recovery", sheet.Path); err != nil {
		return err
	}
	a.Tell("\n%s", a.Paint(terminal.Bold, a.T("Yang masih harus Anda lakukan:", "What you still have to do:")))
	for _, step := range append(left, a.foreignSecrets()...) {
		a.Tell("- %s", step)
	}
	return nil
}

func (a Commands) replaceNodeKeys(ctx context.Context) error {
	for _, use := range []string{"sign", "tls", "seal"} {
		a.Tell(a.T("Mengganti kunci server: %s", "Replacing the node's key: %s"), use)
		late := &exit.Error{Code: exit.NoQuorum, Message: a.T("federasi tidak menjawab", "the federation does not answer"), Hint: a.CommandLine("doctor")}
		err := poll.Every(ctx, time.Second, 5*time.Minute, late, func() (bool, error) {
			err := a.RunStepQuietly(ctx, "keys", "rotate", use, "--yes")
			if isTemporary(err) { // the node has just restarted, and is catching up
				return false, nil
			}
			return true, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// replaceAuthority prepares a new certificate authority, makes a backup that has all new keys, and returns
// what people have to do about the certificate.
func (a Commands) replaceAuthority(ctx context.Context) (left []string, err error) {
	c, err := a.UserClient()
	if err != nil {
		return nil, err
	}
	certificate, err := c.GetCertificate(ctx)
	if err != nil {
		return nil, err
	}
	if certificate.Authority != nil || certificate.Next != nil {
		if err := a.RunStep(ctx, "certificate", "new"); err != nil {
			return nil, err
		}
		left = append(left, a.T("Sesudah petugas memasang otoritas baru dan menghapus yang lama: ",
			"Once staff have installed the new authority and removed the old one: ")+a.CommandLine("certificate", "switch"))
	}
	_, err = c.BackUp(ctx)
	return left, err
}

// foreignSecrets names the secrets on this machine that others have issued, which SERASI cannot replace.
func (a Commands) foreignSecrets() []string {
	left := []string{a.T("Ganti sandi root dan kunci SSH server ini.", "Change the root password and the SSH keys of this server.")}
	s, _ := nodeconfig.Load(a.App, a.Cmd) // the node has just run with them
	for _, path := range []string{s.MailPasswordFile, s.CallTokenFile, s.CertificateKey, s.PublicCertificateKey} {
		if _, err := os.Stat(path); err == nil {
			left = append(left, fmt.Sprintf(a.T("Minta pengganti rahasia di %s dari penerbitnya.", "Get a new secret for %s from its issuer."), path))
		}
	}
	return left
}
