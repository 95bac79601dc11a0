package handoffcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/node/client"
	"serasi/node/referrals/directory"
)

func (a Commands) DirectoryCommand() *cobra.Command {
	return a.Group("directory", a.T("Layanan dan tempat kosong tiap balai", "What each balai offers, and its free places"),
		&cobra.Command{
			Use: "list [WORD...]", RunE: a.AsUser(a.listDirectory),
			Short: a.T("Semua balai, atau cari nama, tempat, atau layanan", "All balai, or find a name, a place or what is offered"),
		},
		a.SignedInCommand("show CODE", a.T("Satu balai, dengan asrama dan bengkelnya", "One balai, with its houses and workshop"),
			a.showListedBalai),
		a.directorySet(), a.directoryName())
}

func (a Commands) listDirectory(ctx context.Context, c *client.Client, words []string) error {
	a.NameField("query.q", "WORD")
	all, err := c.Directory(ctx, client.DirectoryQuery{Q: strings.Join(words, " ")})
	if err != nil {
		return err
	}
	var rows [][]string
	for _, b := range all.Items {
		p, free, text := b.Profile, 0, "" // empty where a balai has not said
		for _, house := range p.Places {
			free += house.Free
			text = format.Number(free)
		}
		rows = append(rows, []string{p.Code, p.Name, p.Mode, text, a.Time(p.PlacesAt)})
	}
	return a.Show(all, a.Columns("KODE|BALAI|MODE|KOSONG|DIHITUNG", "CODE|BALAI|MODE|FREE|AS OF"), rows)
}

func (a Commands) showListedBalai(ctx context.Context, c *client.Client, args []string) error {
	all, err := c.Directory(ctx, client.DirectoryQuery{})
	named := slices.DeleteFunc(all.Items, func(b client.ListedBalai) bool { return !strings.EqualFold(b.Profile.Code, args[0]) })
	b, unknown := cli.OnlyMatch(a.App, named, "directory")
	if b.Outage.Cause != "" {
		defer a.Tell("%s", format.Plain(a.outageWords(b.Profile.Name, b.Outage)))
	}
	return a.showProfile(b.Profile, cmp.Or(err, unknown))
}

func (a Commands) showProfile(p client.Profile, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		"balai", p.Name, "sentra", format.IfPositive(uint64(p.Sentra)), "mode", p.Mode, a.T("zona waktu", "time zone"), p.Zone,
		a.T("kemampuan", "capabilities"), strings.Join(p.Capabilities, ", "),
	}
	for _, house := range p.Places {
		pairs = append(pairs, house.Name, fmt.Sprintf(a.T("%d dari %d kosong", "%d of %d free"), house.Free, house.Total))
	}
	if len(p.Places) > 0 {
		pairs = append(pairs, a.T("tempat pada", "places as of"), a.Time(p.PlacesAt))
	}
	for _, q := range p.Registers.Workshop {
		pairs = append(pairs, q.Device, fmt.Sprintf(a.T("%d antre, %d hari", "%d waiting, %d days"), q.Waiting, q.Days))
	}
	if !p.Updated.IsZero() {
		pairs = append(pairs, a.T("diperbarui", "updated"), a.Time(p.Updated))
	}
	return a.Facts(p, pairs...)
}

func (a Commands) directorySet() *cobra.Command {
	var in client.Profile
	short := a.T("Ubah mode, kemampuan, atau zona waktu balai ini", "Change the mode, capabilities or time zone of this balai")
	cmd := a.SignedInCommand("set", short, func(ctx context.Context, c *client.Client, _ []string) error {
		p, err := setProfile(ctx, c, in)
		if err != nil {
			return err
		}
		if in.Zone != "" {
			p, err = a.setZone(ctx, c, p.Zone, strings.ToUpper(in.Zone))
		}
		return a.showOwnProfile(p, err)
	})
	cmd.Flags().StringVar(&in.Zone, "zone", "",
		a.T("WIB, WITA, WIT; zona lain memulai ulang server", "WIB, WITA, WIT; another zone restarts the node"))
	cmd.Flags().StringVar(&in.Mode, "mode", "", "SRP, SEP, OSS")
	cmd.Flags().StringSliceVar(&in.Capabilities, "capabilities", nil,
		a.T("seluruh daftar, misalnya braille,hidroterapi", "the whole list, such as braille,hidroterapi"))
	return cmd
}

func setProfile(ctx context.Context, c *client.Client, in client.Profile) (client.Profile, error) {
	p, err := c.OwnProfile(ctx)
	if err != nil {
		return p, err
	}
	if in.Mode == "" && in.Capabilities == nil {
		return p, nil
	}
	p.Mode, p.Registers = cmp.Or(in.Mode, p.Mode), client.Registers{}
	if in.Capabilities != nil {
		p.Capabilities = in.Capabilities
	}
	return c.SetOwnProfile(ctx, p.Version, p)
}

// setZone returns once the node runs in the zone.
func (a Commands) setZone(ctx context.Context, c *client.Client, before, zone string) (p client.Profile, err error) {
	set := func() (err error) {
		p, err = c.IdentifyBalai(ctx, client.BalaiIdentity{Zone: zone})
		return err
	}
	if zone == before {
		err = set()
		return p, err
	}
	if err := federationcmd.New(a.App).Reopening(ctx, c, set); err != nil {
		return p, err
	}
	a.Tell(a.T("Zona waktu diralat menjadi %s. Perawat mendapat tugas memeriksa jam pemberian obat.",
		"The time zone was corrected to %s. The nurses get a task to check the times of medicines."), zone)
	return p, nil
}

func (a Commands) showOwnProfile(p client.Profile, err error) error {
	if err := a.showProfile(p, err); err != nil {
		return err
	}
	a.WarnOfZone(p)
	return nil
}

// WarnOfZone says so if the time zone of this balai is not that of its region.
func (a Commands) WarnOfZone(p client.Profile) {
	own := directory.Profile{Sentra: p.Sentra, Unlisted: p.Unlisted, Region: p.Region, Zone: p.Zone, OverruledZone: p.OverruledZone}
	if expected := own.ExpectedZone(); expected != "" {
		a.Tell(a.T("%s berada di %s, tetapi server ini memakai %s. Ralat dengan: %s", "%s lies in %s, but this node keeps %s. Correct that: %s"),
			format.Plain(p.Name), expected, p.Zone, a.CommandLine("directory", "set", "--zone", expected))
	}
}

func (a Commands) directoryName() *cobra.Command {
	var in client.BalaiIdentity
	short := a.T("Sebutkan balai mana ini, atau beri nama baru", "Say which balai this is, or give it a new name")
	cmd := &cobra.Command{Use: "name NAME", Short: short, Args: cobra.ExactArgs(1)}
	cmd.RunE = a.AsUserOrRoot(func(ctx context.Context, c *client.Client, args []string) error {
		in.Name = args[0]
		return a.showOwnProfile(c.IdentifyBalai(ctx, in))
	})
	cmd.Flags().IntVar(&in.Sentra, "sentra", 0,
		a.T("nomornya di daftar kementerian, bila unit itu berganti nama", "its number in the ministry's list, if that unit was renamed"))
	cmd.Flags().StringVar(&in.Region, "region", "",
		a.T("kabupaten atau kota, untuk balai di luar daftar kementerian", "regency or city, for a balai outside the ministry's list"))
	return cmd
}
