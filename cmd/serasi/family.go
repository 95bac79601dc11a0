package main

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) familyVerb() *cobra.Command {
	return a.group("family", a.t("Anggota keluarga atau komunitas, dan kerabat", "Members of a household or community, and relatives"),
		a.familyMembers(), a.familyAdd(), a.familyRelatives(), a.familyRelate(), a.familyUnrelate())
}

// withCaseIDs turns the first n arguments, which name cases, into their ids.
func (a *app) withCaseIDs(n int, do action[[]string]) action[[]string] {
	return func(ctx context.Context, c *client.Client, args []string) (err error) {
		for i := range n {
			if args[i], err = a.caseID(ctx, c, args[i]); err != nil {
				return err
			}
		}
		return do(ctx, c, args)
	}
}

func (a *app) familyMembers() *cobra.Command {
	return a.signedInVerb("members CASE", a.t("Daftar anggota", "List the members"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			page, err := c.ListHouseholdMembers(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, r := range page.Items {
				m := r.Data
				rows = append(rows, []string{m.Name, m.Role, ifPositive(m.Born), number(max(m.Persons, 1)), m.Since, m.Until})
			}
			return a.show(page, a.columns("NAMA|SEBAGAI|LAHIR|JIWA|SEJAK|KELUAR", "NAME|ROLE|BORN|PEOPLE|SINCE|LEFT"), rows)
		}))
}

func (a *app) familyAdd() *cobra.Command {
	var m client.HouseholdMember
	cmd := a.signedInVerb("add CASE", a.t("Tambah anggota", "Add a member"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			m.Since = dayOrToday(m.Since)
			r, err := c.AddHouseholdMember(ctx, args[0], m)
			if err != nil {
				return err
			}
			return a.facts(r, "ID", r.ID)
		}))
	f := cmd.Flags()
	f.StringVar(&m.Name, "name", "", a.t("nama", "name"))
	f.StringVar(&m.Role, "role", "relative", "head, spouse, child, parent, relative, resident")
	f.StringVar(&m.Sex, "sex", "", a.t("L atau P", "L or P"))
	f.IntVar(&m.Born, "born", 0, a.t("tahun lahir", "year of birth"))
	f.IntVar(&m.Persons, "persons", 0, a.t("jumlah jiwa, jika lebih dari satu", "how many people, if more than one"))
	f.StringVar(&m.Need, "need", "", a.t("kebutuhan", "what they need"))
	f.StringVar(&m.Since, "since", "", a.t("dilayani sejak; bawaan: hari ini", "served since; default: today"))
	return cmd
}

// dayOrToday takes today in Indonesia's westernmost zone, so that it lies in no balai's future.
func dayOrToday(day string) string { return cmp.Or(day, time.Now().In(wib).Format(time.DateOnly)) }

func (a *app) familyRelatives() *cobra.Command {
	return a.signedInVerb("relatives CASE", a.t("Kerabat yang kasusnya boleh Anda baca", "Relatives whose cases you may read"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			page, err := c.ListRelatives(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, r := range page.Items {
				rows = append(rows, []string{r.Card.Number, r.Card.Name, r.Kind, r.From, r.Until})
			}
			return a.show(page, a.columns("KASUS|NAMA|HUBUNGAN|SEJAK|SAMPAI", "CASE|NAME|RELATION|FROM|UNTIL"), rows)
		}))
}

func (a *app) familyRelate() *cobra.Command {
	var r client.Relation
	cmd := a.signedInVerb("relate CASE OTHER", a.t("Catat siapa OTHER bagi CASE", "Say what OTHER is to CASE"),
		a.withCaseIDs(2, func(ctx context.Context, c *client.Client, args []string) error {
			r.Other = args[1]
			return c.Relate(ctx, args[0], r)
		}))
	f := cmd.Flags()
	f.StringVar(&r.Kind, "kind", "relative", "parent, child, spouse, sibling, grandparent, grandchild, guardian, ward, relative, household, member")
	f.StringVar(&r.From, "from", "", a.t("sejak tanggal", "from this day"))
	f.StringVar(&r.Until, "until", "", a.t("sampai tanggal", "until this day"))
	return cmd
}

func (a *app) familyUnrelate() *cobra.Command {
	return a.signedInVerb("unrelate CASE OTHER", a.t("Hapus hubungan yang keliru", "Remove a relation that was a mistake"),
		a.withCaseIDs(2, func(ctx context.Context, c *client.Client, args []string) error {
			return c.Unrelate(ctx, args[0], args[1])
		}))
}
