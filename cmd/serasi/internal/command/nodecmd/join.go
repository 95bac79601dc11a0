package nodecmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/restore"
)

func (a Commands) JoinCommand() *cobra.Command {
	var zone string
	var o origin
	cmd := &cobra.Command{
		Use:   "join INVITATION | @FILE | -",
		Short: a.T("Buat server dari undangan dan minta diterima", "Make a node from an invitation and ask to be admitted"),
		Args:  cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			invitation, err := federationcmd.New(a.App).Invitation(args)
			if err != nil {
				return err
			}
			if err := o.check(a, cmd); err != nil {
				return err
			}
			if o.inPlace {
				return a.changeNode(cmd, func(cfg datadir.Config) (member.SetupResult, error) {
					return member.Move(cmd.Context(), cfg, invitation)
				})
			}
			do := func(cfg datadir.Config) (member.SetupResult, error) {
				return a.join(cmd.Context(), cfg, o, zone, invitation)
			}
			if o.from != "" {
				backup, recovery, err := backupcmd.New(a.App).OpenBackup("--from", o.from, o.recovery)
				if err != nil {
					return err
				}
				defer func() { _ = backup.Close() }()
				do = func(cfg datadir.Config) (member.SetupResult, error) {
					request := restore.Request{File: backup, RecoveryKey: recovery, InvitationToAnother: invitation}
					return restoreIntoNewFederation(cmd.Context(), cfg, request)
				}
			} else if err := a.Need(&zone, "zone", a.T("Zona waktu (WIB, WITA, WIT)", "Time zone (WIB, WITA, WIT)")); err != nil {
				return err
			}
			if err := nodeconfig.CheckEmptyFolder(a.App); err != nil {
				return err
			}
			if a.DryRun {
				return a.showInvitation(invitation)
			}
			made, err := a.makeNew(cmd, do)
			if err != nil {
				return err
			}
			a.tellFiled()
			return a.madeAndRun(cmd, made)
		},
	}
	nodeconfig.AddFlags(a.App, cmd.Flags())
	cmd.Flags().StringVar(&zone, "zone", "", "WIB, WITA, WIT")
	o.flags(a, cmd.Flags())
	a.dryFlag(cmd)
	a.runFlag(cmd)
	return cmd
}

// join checks what was typed before anybody copies a recovery sheet, and then makes the node.
func (a Commands) join(ctx context.Context, cfg datadir.Config, o origin, zone, invitation string) (member.SetupResult, error) {
	invited, err := member.ParseInvitation(invitation)
	if err != nil {
		return member.SetupResult{}, err
	}
	if _, err := datadir.Zone(zone); err != nil {
		return member.SetupResult{}, err
	}
	if err := cfg.Check(); err != nil {
		return member.SetupResult{}, err
	}
	return a.withBackups(ctx, cfg, o, invited.Code, func() (member.SetupResult, error) { return member.Join(ctx, cfg, zone, invitation) })
}

func (a Commands) tellFiled() {
	a.Tell("%s", a.T("Permintaan terkirim. Bacakan kode verifikasi di bawah kepada admin pusat lewat telepon.",
		"The request is filed. Read the fingerprint below to the federation officers on the phone."))
}

// showInvitation shows an invitation and does not use it: that would ask for admission.
func (a Commands) showInvitation(invitation string) error {
	i, err := member.ReadInvitation(invitation)
	if err != nil {
		return err
	}
	err = a.Facts(i, "Balai", string(i.Code), a.T("Berlaku sampai", "Good until"), a.Time(i.Expires))
	a.TellUnchanged()
	return err
}
