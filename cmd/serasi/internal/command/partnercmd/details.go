package partnercmd

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) partnerAddVerb() *cobra.Command {
	var apply func(*client.PartnerBody) error
	cmd := a.SignedInCommand("add", a.T("Daftarkan mitra", "Register a partner"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			var in client.PartnerBody
			if err := apply(&in); err != nil {
				return err
			}
			return a.showPartner(c.AddPartner(ctx, in))
		})
	apply = a.partnerFlags(cmd)
	return cmd
}

func (a Commands) partnerChangeVerb() *cobra.Command {
	var apply func(*client.PartnerBody) error
	cmd := a.SignedInCommand("change PARTNER", a.T("Ubah mitra; yang tidak disebut tetap", "Change a partner; what you do not name stays"),
		func(ctx context.Context, c *client.Client, args []string) error {
			p, err := c.GetPartner(ctx, args[0])
			if err != nil {
				return err
			}
			var in client.PartnerBody
			known, err := json.Marshal(p) // the call replaces all fields, so none may be forgotten
			if err := errors.Join(err, json.Unmarshal(known, &in)); err != nil {
				return err
			}
			if err := apply(&in); err != nil {
				return err
			}
			return a.showPartner(c.ChangePartner(ctx, p.Code, p.Version, in))
		})
	apply = a.partnerFlags(cmd)
	return cmd
}

type partnerTextFlag struct {
	name, help string
	field      *string
}

func (a Commands) partnerTextFlags(p *client.PartnerBody) []partnerTextFlag {
	return []partnerTextFlag{
		{"name", a.T("nama mitra", "name of the partner"), &p.Name},
		{"kind", "dinsos, puskesos, slrt, lks, ...", &p.Kind},
		{"bidang", "rehabilitasi, jaminan, pemberdayaan, kemiskinan", &p.Bidang},
		{"region", a.T("kode wilayah", "code of the region"), &p.Region},
		{"village", a.T("kode kelurahan atau desa", "code of the kelurahan or desa"), &p.Village},
		{"address", a.T("alamat", "address"), &p.Address},
		{"contact", a.T("narahubung utama", "main contact person"), &p.Contact},
		{"phone", a.T("nomor telepon", "phone number"), &p.Phone},
		{"services", a.T("layanannya", "its services"), &p.Services},
		{"grade", a.T("akreditasi: A, B, C", "accreditation: A, B, C"), &p.Grade},
		{"grade-number", a.T("nomor akreditasi", "number of the accreditation"), &p.GradeNo},
		{"grade-until", a.T("hari terakhir akreditasi", "last day of the accreditation"), &p.GradeUntil},
	}
}

// partnerFlags adds the flags about a partner, and returns a function that applies those that were given.
func (a Commands) partnerFlags(cmd *cobra.Command) func(*client.PartnerBody) error {
	flags := cmd.Flags()
	for _, f := range a.partnerTextFlags(new(client.PartnerBody)) {
		flags.String(f.name, "", f.help)
	}
	ended := flags.Bool("ended", false, a.T("tidak dipakai lagi", "no longer used"))
	people := flags.StringArray("person", nil,
		a.T("narahubung lain, PERAN:NAMA[:TELEPON]", "a further contact person, ROLE:NAME[:PHONE]"))
	agreements := flags.StringArray("agreement", nil,
		a.T("perjanjian, NOMOR:DARI:SAMPAI[:MITRA...]", "an agreement, NUMBER:FROM:UNTIL[:PARTNER...]"))
	return func(p *client.PartnerBody) error {
		for _, f := range a.partnerTextFlags(p) {
			if flags.Changed(f.name) {
				*f.field = flags.Lookup(f.name).Value.String()
			}
		}
		if flags.Changed("ended") {
			p.Ended = *ended
		}
		for _, text := range *people {
			role, rest, _ := strings.Cut(text, ":")
			name, phone, _ := strings.Cut(rest, ":")
			p.Contacts = slices.DeleteFunc(p.Contacts, func(c client.ContactPerson) bool { return c.Name == name })
			p.Contacts = append(p.Contacts, client.ContactPerson{Role: role, Name: name, Phone: phone})
		}
		for _, text := range *agreements {
			parts := strings.Split(text, ":")
			if len(parts) < 3 {
				return exit.Usagef("--agreement", "%s", a.T("tulis NOMOR:DARI:SAMPAI", "write NUMBER:FROM:UNTIL"))
			}
			i := slices.IndexFunc(p.Agreements, func(m client.Memo) bool { return m.Number == parts[0] })
			if i < 0 {
				i, p.Agreements = len(p.Agreements), append(p.Agreements, client.Memo{Number: parts[0]})
			}
			if p.Agreements[i].From, p.Agreements[i].Until = parts[1], parts[2]; len(parts) > 3 {
				p.Agreements[i].Partners = parts[3:]
			}
		}
		return nil
	}
}

func (a Commands) showPartner(p client.KnownPartner, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{a.T("Kode", "Code"), p.Code, a.T("Nama", "Name"), p.Name, a.T("Jenis", "Kind"), p.Kind}
	for _, c := range p.Contacts {
		pairs = append(pairs, c.Role, c.Name)
	}
	for _, m := range p.Agreements {
		pairs = append(pairs, m.Number, m.From+" – "+m.Until)
	}
	return a.Facts(p, pairs...)
}

func (a Commands) partnerInstitutionsVerb() *cobra.Command {
	return a.SignedInCommand("lks", a.T("LKS semua balai dan tempat kosongnya", "The LKS of all balai and their free places"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.Directory(ctx, client.DirectoryQuery{})
			if err != nil {
				return err
			}
			var rows [][]string
			byBalai := map[string][]client.Institution{}
			for _, b := range page.Items {
				for _, i := range b.Profile.Registers.Institutions {
					byBalai[b.Profile.Code] = append(byBalai[b.Profile.Code], i)
					free := format.Either(i.Counted != "", strconv.Itoa(i.Free), "")
					rows = append(rows, []string{b.Profile.Code, i.Name, i.Grade, i.GradeUntil, free, i.Counted})
				}
			}
			return a.Show(byBalai, a.Columns("BALAI|NAMA|AKREDITASI|SAMPAI|KOSONG|DIHITUNG", "BALAI|NAME|GRADE|UNTIL|FREE|COUNTED"), rows)
		})
}
