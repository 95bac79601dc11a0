package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) directoryVerb() *cobra.Command {
	return a.group("directory", a.t("Layanan dan tempat kosong tiap balai", "What each balai offers, and its free places"),
		a.signedInVerb("list", a.t("Semua balai", "All balai"), a.listDirectory),
		a.signedInVerb("show CODE", a.t("Satu balai, dengan asrama dan bengkelnya", "One balai, with its houses and workshop"),
			a.showListedBalai),
		a.directorySet())
}

func (a *app) listDirectory(ctx context.Context, c *client.Client, _ []string) error {
	all, err := c.Directory(ctx, client.DirectoryQuery{})
	if err != nil {
		return err
	}
	var rows [][]string
	for _, b := range all.Items {
		p, free, text := b.Profile, 0, "" // empty where a balai has not said
		for _, house := range p.Places {
			free += house.Free
			text = number(free)
		}
		rows = append(rows, []string{p.Code, p.Name, p.Mode, text})
	}
	return a.show(all, a.columns("KODE|BALAI|MODE|KOSONG", "CODE|BALAI|MODE|FREE"), rows)
}

func (a *app) showListedBalai(ctx context.Context, c *client.Client, args []string) error {
	all, err := c.Directory(ctx, client.DirectoryQuery{})
	named := slices.DeleteFunc(all.Items, func(b client.ListedBalai) bool { return !strings.EqualFold(b.Profile.Code, args[0]) })
	b, unknown := onlyMatch(a, named, "directory")
	return a.showProfile(b.Profile, cmp.Or(err, unknown))
}

func (a *app) showProfile(p client.Profile, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{"balai", p.Name, "mode", p.Mode, a.t("kemampuan", "capabilities"), strings.Join(p.Capabilities, ", ")}
	for _, house := range p.Places {
		pairs = append(pairs, house.Name, fmt.Sprintf(a.t("%d dari %d kosong", "%d of %d free"), house.Free, house.Total))
	}
	for _, q := range p.Registers.Workshop {
		pairs = append(pairs, q.Device, fmt.Sprintf(a.t("%d antre, %d hari", "%d waiting, %d days"), q.Waiting, q.Days))
	}
	return a.facts(p, pairs...)
}

func (a *app) directorySet() *cobra.Command {
	var in client.Profile
	short := a.t("Ubah mode atau kemampuan balai ini", "Change the mode or the capabilities of this balai")
	cmd := a.signedInVerb("set", short, func(ctx context.Context, c *client.Client, _ []string) error {
		p, err := c.OwnProfile(ctx)
		if err != nil || in.Mode == "" && in.Capabilities == nil {
			return a.showProfile(p, err)
		}
		p.Mode, p.Registers = cmp.Or(in.Mode, p.Mode), client.Registers{}
		if in.Capabilities != nil {
			p.Capabilities = in.Capabilities
		}
		return a.showProfile(c.SetOwnProfile(ctx, p.Version, p))
	})
	cmd.Flags().StringVar(&in.Mode, "mode", "", "SRP, SEP, OSS")
	cmd.Flags().StringSliceVar(&in.Capabilities, "capabilities", nil,
		a.t("seluruh daftar, misalnya braille,hidroterapi", "the whole list, such as braille,hidroterapi"))
	return cmd
}
