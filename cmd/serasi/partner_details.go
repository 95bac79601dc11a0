package main

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) partnerAddVerb() *cobra.Command {
	var apply func(*client.PartnerBody) error
	cmd := a.signedInVerb("add", a.t("Daftarkan mitra", "Register a partner"),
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

func (a *app) partnerChangeVerb() *cobra.Command {
	var apply func(*client.PartnerBody) error
	cmd := a.signedInVerb("change PARTNER", a.t("Ubah mitra; yang tidak disebut tetap", "Change a partner; what you do not name stays"),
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

func (a *app) partnerTextFlags(p *client.PartnerBody) []partnerTextFlag {
	return []partnerTextFlag{
		{"name", a.t("nama mitra", "name of the partner"), &p.Name},
		{"kind", "dinsos, puskesos, slrt, lks, ...", &p.Kind},
		{"bidang", "rehabilitasi, jaminan, pemberdayaan, kemiskinan", &p.Bidang},
		{"region", a.t("kode wilayah", "code of the region"), &p.Region},
		{"village", a.t("kode kelurahan atau desa", "code of the kelurahan or desa"), &p.Village},
		{"address", a.t("alamat", "address"), &p.Address},
		{"contact", a.t("narahubung utama", "main contact person"), &p.Contact},
		{"phone", a.t("nomor telepon", "telephone number"), &p.Phone},
		{"services", a.t("layanannya", "its services"), &p.Services},
		{"grade", a.t("akreditasi: A, B, C", "accreditation: A, B, C"), &p.Grade},
		{"grade-number", a.t("nomor akreditasi", "number of the accreditation"), &p.GradeNo},
		{"grade-until", a.t("hari terakhir akreditasi", "last day of the accreditation"), &p.GradeUntil},
	}
}

// partnerFlags adds the flags about a partner, and returns a function that applies those that were given.
func (a *app) partnerFlags(cmd *cobra.Command) func(*client.PartnerBody) error {
	flags := cmd.Flags()
	for _, f := range a.partnerTextFlags(new(client.PartnerBody)) {
		flags.String(f.name, "", f.help)
	}
	ended := flags.Bool("ended", false, a.t("tidak dipakai lagi", "no longer used"))
	people := flags.StringArray("person", nil,
		a.t("narahubung lain, PERAN:NAMA[:TELEPON]", "a further contact person, ROLE:NAME[:PHONE]"))
	agreements := flags.StringArray("agreement", nil,
		a.t("perjanjian, NOMOR:DARI:SAMPAI[:MITRA...]", "an agreement, NUMBER:FROM:UNTIL[:PARTNER...]"))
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
				return usage("--agreement", "%s", a.t("tulis NOMOR:DARI:SAMPAI", "write NUMBER:FROM:UNTIL"))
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

func (a *app) showPartner(p client.KnownPartner, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{a.t("Kode", "Code"), p.Code, a.t("Nama", "Name"), p.Name, a.t("Jenis", "Kind"), p.Kind}
	for _, c := range p.Contacts {
		pairs = append(pairs, c.Role, c.Name)
	}
	for _, m := range p.Agreements {
		pairs = append(pairs, m.Number, m.From+" – "+m.Until)
	}
	return a.facts(p, pairs...)
}

func (a *app) partnerInstitutionsVerb() *cobra.Command {
	return a.signedInVerb("lks", a.t("LKS semua balai dan tempat kosongnya", "The LKS of all balai and their free places"),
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
					free := yesNo(i.Counted != "", strconv.Itoa(i.Free), "")
					rows = append(rows, []string{b.Profile.Code, i.Name, i.Grade, i.GradeUntil, free, i.Counted})
				}
			}
			return a.show(byBalai, a.columns("BALAI|NAMA|AKREDITASI|SAMPAI|KOSONG|DIHITUNG", "BALAI|NAME|GRADE|UNTIL|FREE|COUNTED"), rows)
		})
}
