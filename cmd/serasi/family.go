package main

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) familyVerb() *cobra.Command {
	return a.group("family", a.t("Anggota keluarga atau komunitas, dan kerabat", "Members of a household or community, and relatives"),
		a.familyMembers(), a.familyAdd(), a.familyChange(), a.familyRelatives(), a.familyRelate(), a.familyUnrelate())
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
	var asCSV bool
	cmd := a.signedInVerb("members CASE", a.t("Daftar anggota", "List the members"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.printFile(c.ListHouseholdMembersCSV(ctx, args[0], client.ListHouseholdMembersCSVQuery{}))
			}
			page, err := c.ListHouseholdMembers(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, r := range page.Items {
				m := r.Data
				rows = append(rows, []string{r.ID, m.Name, m.Role, ifPositive(m.Born), number(max(m.Persons, 1)), m.Since, m.Until})
			}
			return a.show(page, a.columns("ID|NAMA|SEBAGAI|LAHIR|JIWA|SEJAK|KELUAR", "ID|NAME|ROLE|BORN|PEOPLE|SINCE|LEFT"), rows)
		}))
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("sebagai CSV, tanpa nama", "as CSV, without names"))
	return cmd
}

func (a *app) familyAdd() *cobra.Command {
	var m client.HouseholdMember
	cmd := a.signedInVerb("add CASE", a.t("Tambah anggota", "Add a member"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			m.Role, m.Since = cmp.Or(m.Role, "relative"), dayOrToday(m.Since)
			r, err := c.AddHouseholdMember(ctx, args[0], m)
			if err != nil {
				return err
			}
			return a.facts(r, "ID", r.ID)
		}))
	return a.withMemberFlags(&m, cmd)
}

func (a *app) familyChange() *cobra.Command {
	var m client.HouseholdMember
	return a.withMemberFlags(&m, a.signedInVerb("change CASE ID", a.t("Ubah anggota, atau catat ia keluar", "Change a member, or note that they left"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			page, err := c.ListHouseholdMembers(ctx, args[0])
			if err != nil {
				return err
			}
			i := slices.IndexFunc(page.Items, func(r client.RecordHouseholdMember) bool { return r.ID == args[1] })
			if i < 0 {
				return &failure{code: exitFailed, words: a.t("anggota ini tidak ada", "there is no such member")}
			}
			was := page.Items[i].Data
			m.Name, m.Role, m.Sex = cmp.Or(m.Name, was.Name), cmp.Or(m.Role, was.Role), cmp.Or(m.Sex, was.Sex)
			m.Born, m.Persons, m.Need = cmp.Or(m.Born, was.Born), cmp.Or(m.Persons, was.Persons), cmp.Or(m.Need, was.Need)
			m.Since, m.Until = cmp.Or(m.Since, was.Since), cmp.Or(m.Until, was.Until)
			_, err = c.EditHouseholdMember(ctx, args[0], args[1], page.Items[i].Version, m)
			return err
		})))
}

func (a *app) withMemberFlags(m *client.HouseholdMember, cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVar(&m.Until, "until", "", a.t("tanggal keluar", "the day on which they left"))
	f.StringVar(&m.Name, "name", "", a.t("nama", "name"))
	f.StringVar(&m.Role, "role", "", "head, spouse, child, parent, relative, resident")
	f.StringVar(&m.Sex, "sex", "", a.t("L atau P", "L or P"))
	f.IntVar(&m.Born, "born", 0, a.t("tahun lahir", "year of birth"))
	f.IntVar(&m.Persons, "persons", 0, a.t("jumlah jiwa, jika lebih dari satu", "how many people, if more than one"))
	f.StringVar(&m.Need, "need", "", a.t("kebutuhan", "what they need"))
	f.StringVar(&m.Since, "since", "", a.t("dilayani sejak", "served since"))
	return cmd
}

// dayOrToday takes today in Indonesia's westernmost zone, so that it lies in no balai's future.
func dayOrToday(day string) string { return cmp.Or(day, time.Now().In(wib).Format(time.DateOnly)) }

func (a *app) familyRelatives() *cobra.Command {
	var asCSV bool
	cmd := a.signedInVerb("relatives CASE", a.t("Kerabat yang kasusnya boleh Anda baca", "Relatives whose cases you may read"),
		a.withCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.printFile(c.ListRelativesCSV(ctx, args[0], client.ListRelativesCSVQuery{}))
			}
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
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("sebagai CSV, tanpa nama", "as CSV, without names"))
	return cmd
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
