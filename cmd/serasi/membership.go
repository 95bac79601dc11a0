package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// What a balai does about its own membership. It needs no officers.

func (a *app) ownMembership(ctx context.Context, connect func() (*client.Client, error)) (c *client.Client, m client.Membership, err error) {
	if c, err = connect(); err == nil {
		m, err = c.Membership(ctx)
	}
	return c, m, err
}

func (a *app) addressVerb() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "address [HOST:PORT]", Args: cobra.MaximumNArgs(1),
		Short: a.t("Alamat yang dihubungi balai lain; dengan HOST:PORT: ganti", "The address that other balai dial; with HOST:PORT: change it"),
		RunE: func(cmd *cobra.Command, args []string) error {
			connect := a.signedIn
			if len(args) == 0 {
				connect = a.reader
			}
			c, m, err := a.ownMembership(cmd.Context(), connect)
			if err != nil {
				return err
			}
			if len(args) == 0 {
				return a.facts(m, a.t("Menurut federasi", "By the federation"), m.Address, a.t("Menurut setelan", "By the settings"), m.Advertise)
			}
			a.tell("%s: %s -> %s", m.Code, m.Address, args[0])
			if dry {
				a.tellUnchanged()
				return nil
			}
			a.nameField("body.address", "HOST:PORT")
			question := a.t("Mulai sekarang balai lain hanya menghubungi alamat itu.", "From now on other balai dial only that address.")
			if err := a.confirm(m.Code, question); err != nil {
				return err
			}
			err = a.reopening(cmd.Context(), c, func() error {
				m, err = c.Relocate(cmd.Context(), client.RelocateInput{Address: args[0]})
				return err
			})
			if err != nil {
				return err
			}
			err = a.facts(m, a.t("Menurut federasi", "By the federation"), m.Address)
			a.tell("%s", a.t("Tulis alamat itu juga sebagai advertise di berkas setelan.", "Write the address as advertise into the file of settings, too."))
			a.next("doctor")
			return err
		},
	}
	a.dryRunFlag(cmd, &dry)
	return cmd
}

// reopening runs a call that restarts the node, and waits until the node is back.
func (a *app) reopening(ctx context.Context, c *client.Client, do func() error) error {
	before, err := c.NodeStatus(ctx)
	if err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	a.tell("%s", a.t("Simpul membuka diri lagi…", "The node opens again…"))
	late := &failure{
		code:  exitUnreachable,
		words: a.t("sudah diterima federasi, tetapi simpul belum terbuka lagi", "the federation has it, but the node has not opened again"),
		hint:  a.command("doctor"),
	}
	return poll(ctx, 200*time.Millisecond, time.Minute, late, func() (bool, error) {
		var now client.Status
		c, err := a.signedIn()
		if err == nil {
			now, err = c.NodeStatus(ctx)
		}
		return err == nil && now.Started.After(before.Started), nil
	})
}

func (a *app) keysVerb() *cobra.Command {
	list := &cobra.Command{
		Use:   "list",
		Args:  cobra.NoArgs,
		Short: a.t("Kunci simpul ini yang berlaku", "The keys of this node that are in force"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, m, err := a.ownMembership(cmd.Context(), a.reader)
			if err != nil {
				return err
			}
			return a.showKeys(m)
		},
	}
	return a.group("keys", a.t("Kunci simpul ini", "The keys of this node"), list, a.keysRotate(), a.keysReplaceAll())
}

func (a *app) showKeys(m client.Membership) error {
	var rows [][]string
	for _, k := range m.Keys {
		rows = append(rows, []string{k.Use, k.Fingerprint, when(k.Since), k.Before})
	}
	return a.show(m.Keys, a.columns("GUNA|SIDIK|SEJAK|SEBELUMNYA", "USE|FINGERPRINT|SINCE|BEFORE"), rows)
}

func (a *app) keysRotate() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "rotate sign|tls|seal", Args: cobra.ExactArgs(1), ValidArgs: []string{"sign", "tls", "seal"},
		Short: a.t("Ganti satu kunci simpul ini sekarang; tls dan seal juga diganti sendiri", "Replace one key of this node now; tls and seal are also replaced by themselves"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, m, err := a.ownMembership(cmd.Context(), a.signedIn)
			if err != nil {
				return err
			}
			if dry {
				a.tellUnchanged()
				return a.showKeys(m)
			}
			if args[0] == "sign" {
				question := a.t("Cadangan yang lebih tua tidak dapat kembali ke federasi tanpa petugas: buat cadangan sesudahnya.",
					"An older backup cannot return to the federation without the officers: make a backup after it.")
				if err := a.confirm(m.Code, question); err != nil {
					return err
				}
			}
			a.nameField("body.use", "sign|tls|seal")
			rotate := func() error {
				m, err = c.RotateKey(cmd.Context(), client.RotateKeyInput{Use: args[0]})
				return err
			}
			if args[0] == "seal" { // the only one that the node takes without opening again
				err = rotate()
			} else if err = a.reopening(cmd.Context(), c, rotate); err == nil {
				_, m, err = a.ownMembership(cmd.Context(), a.signedIn)
			}
			if err != nil {
				return err
			}
			err = a.showKeys(m)
			if args[0] == "sign" {
				a.next("backup", "FILE")
			} else {
				a.next("keys", "list")
			}
			return err
		},
	}
	a.dryRunFlag(cmd, &dry)
	return cmd
}

func (a *app) leaveVerb() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "leave", Args: cobra.NoArgs,
		Short: a.t("Balai ini keluar dari federasi untuk selamanya; kasus di sini tetap", "This balai leaves the federation for good; the cases here stay"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, m, err := a.ownMembership(cmd.Context(), a.signedIn)
			if err != nil {
				return err
			}
			err = a.facts(m, "Balai", m.Code, a.t("Keadaan", "Standing"), m.Standing,
				a.t("Kasus yang dipegang menurut buku besar", "Cases it answers for by the ledger"), number(m.Cases),
				a.t("Rujukan berjalan", "Handoffs under way"), number(m.Handoffs), a.t("Menunggu di antrean", "Waiting in the outbox"), number(m.Waiting),
				a.t("Kasus terbuka di sini", "Cases open here"), number(m.Files))
			if err != nil {
				return err
			}
			if len(m.Stays) > 0 {
				return failed(a.t("belum dapat keluar: ", "cannot leave yet: ") + a.reasonsToStay(m.Stays))
			}
			if dry {
				a.tell("%s", a.t("Dapat keluar. Tidak ada yang diubah.", "It can leave. Nothing was changed."))
				return nil
			}
			question := fmt.Sprintf(a.t("%s tidak lagi mengirim atau menerima rujukan.", "%s sends and takes no handoffs any more."), m.Code)
			if err := a.confirm(m.Code, question); err != nil {
				return err
			}
			if _, err := c.LeaveFederation(cmd.Context(), client.LeaveFederationInput{Code: m.Code}); err != nil {
				return err
			}
			a.tell("%s", a.t("Keluar. Kasus di sini tetap dapat dibaca.", "It has left. The cases here can still be read."))
			a.next("backup", "FILE")
			return nil
		},
	}
	a.dryRunFlag(cmd, &dry)
	return cmd
}

// reasonsToStay says what keeps a balai in the federation, and what to do about it.
func (a *app) reasonsToStay(why []string) string {
	words := map[string]string{
		"cases":    a.t("ia memegang kasus (serasi handoff offer)", "it answers for cases (serasi handoff offer)"),
		"files":    a.t("ada kasus terbuka di sini: serahkan atau akhiri (serasi case list --state open)", "cases are open here: hand them on or end them (serasi case list --state open)"),
		"handoffs": a.t("ada rujukan yang belum selesai (serasi handoff list)", "handoffs are not over (serasi handoff list)"),
		"outbox":   a.t("ada yang belum terkirim (serasi outbox)", "the outbox holds something (serasi outbox)"),
		"orders":   a.t("ada pesanan alat bantu yang masih berjalan (serasi device list)", "orders of devices are open (serasi device list)"),
		"requests": a.t("ada permintaan yang diteruskan dan belum dijawab (serasi request list)", "passed requests have no answer (serasi request list)"),
		"lists":    a.t("ada daftar bencana yang belum ditutup (serasi trip list)", "a disaster list is not closed (serasi trip list)"),
		"addenda":  a.t("ada adendum yang belum sampai ke balai pemegang kasus", "addenda have not reached the balai that has their case"),
		"messages": a.t("ada pesan yang belum sampai ke balai lain", "messages have not reached another balai"),
		"voter":    a.t("ia satu-satunya pemilih (serasi voters)", "it is the only voter (serasi voters)"),
		"version":  a.t("versi 2 belum berlaku (serasi switch 2)", "version 2 is not in force (serasi switch 2)"),
	}
	var all []string
	for _, w := range why {
		all = append(all, cmp.Or(words[w], w))
	}
	return strings.Join(all, "; ")
}
