package main

import (
	"cmp"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
)

func (a *app) joinVerb() *cobra.Command {
	var zone string
	var o origin
	cmd := &cobra.Command{
		Use:   "join INVITATION | @FILE | -",
		Short: a.t("Buat simpul dari undangan dan minta diterima", "Make a node from an invitation and ask to be admitted"),
		Args:  cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			invitation, err := a.invitation(args)
			if err != nil {
				return err
			}
			if err := o.check(a, cmd); err != nil {
				return err
			}
			do := func(cfg node.Config) (node.Made, error) { return node.Join(cmd.Context(), cfg, zone, invitation) }
			if o.from != "" {
				backup, recovery, err := a.openBackup("--from", o.from, o.recovery)
				if err != nil {
					return err
				}
				defer func() { _ = backup.Close() }()
				do = func(cfg node.Config) (node.Made, error) {
					return node.Move(cmd.Context(), cfg, backup, recovery, invitation)
				}
			} else if err := a.need(&zone, "zone", a.t("Zona waktu (WIB, WITA, WIT)", "Time zone (WIB, WITA, WIT)")); err != nil {
				return err
			}
			if err := a.checkEmptyFolder(); err != nil {
				return err
			}
			if a.dry {
				return a.showInvitation(invitation)
			}
			made, err := a.makeNew(cmd, do)
			if err != nil {
				return err
			}
			a.tell("%s", a.t("Permintaan terkirim. Bacakan sidik di bawah kepada petugas federasi lewat telepon.",
				"The request is filed. Read the fingerprint below to the officers on the telephone."))
			return a.madeAndRun(cmd, made)
		},
	}
	a.settingsFlags(cmd.Flags())
	cmd.Flags().StringVar(&zone, "zone", "", "WIB, WITA, WIT")
	o.flags(a, cmd.Flags())
	a.dryFlag(cmd)
	a.runFlag(cmd)
	return cmd
}

// showInvitation shows an invitation and does not use it: that would ask for admission.
func (a *app) showInvitation(invitation string) error {
	i, err := node.ReadInvitation(invitation)
	if err != nil {
		return err
	}
	err = a.facts(i, "Balai", string(i.Code), a.t("Berlaku sampai", "Good until"), when(i.Expires))
	a.tellUnchanged()
	return err
}

// invitationFlag adds the flag for a node whose keys the federation no longer accepts. The
// result returns the text of the invitation, or nothing.
func (a *app) invitationFlag(cmd *cobra.Command) (text func() (string, error)) {
	given := cmd.Flags().String("invitation", "", a.t("undangan baru (atau @BERKAS), bila balai ini dicabut atau kunci tandanya diganti sesudah itu",
		"a new invitation (or @FILE), if this balai was revoked or its signing key replaced since"))
	return func() (string, error) {
		if *given == "" {
			return "", nil
		}
		return a.invitation([]string{*given})
	}
}

// invitation finds the text of an invitation: typed, in a file, or on stdin.
func (a *app) invitation(args []string) (string, error) {
	text := cmp.Or(args...)
	switch {
	case text == "":
		err := a.need(&text, "invitation", a.t("Tempel undangan", "Paste the invitation"))
		return text, err
	case text == "-":
		b, err := a.secret("-", "invitation", "")
		return string(b), err
	case strings.HasPrefix(text, "@"):
		b, err := os.ReadFile(text[1:])
		if err != nil {
			return "", usage("INVITATION", "%s", reason(err))
		}
		return strings.TrimSpace(string(b)), nil
	}
	return text, nil
}
