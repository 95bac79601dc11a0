package casecmd

import (
	"cmp"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) FamilyCommand() *cobra.Command {
	return a.Group("family", a.T("Anggota keluarga atau komunitas, dan kerabat", "Members of a household or community, and relatives"),
		a.familyMembers(), a.familyAdd(), a.familyChange(), a.familyRelatives(), a.familyRelate(), a.familyUnrelate())
}

func (a Commands) familyMembers() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("members CASE", a.T("Daftar anggota", "List the members"),
		a.WithCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.PrintFile(c.ListHouseholdMembersCSV(ctx, args[0], client.ListHouseholdMembersCSVQuery{}))
			}
			page, err := c.ListHouseholdMembers(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, r := range page.Items {
				m := r.Data
				rows = append(rows, []string{r.ID, m.Name, m.Role, format.IfPositive(m.Born), format.Number(max(m.Persons, 1)), m.Since, m.Until})
			}
			return a.Show(page, a.Columns("ID|NAMA|SEBAGAI|LAHIR|JIWA|SEJAK|KELUAR", "ID|NAME|ROLE|BORN|PEOPLE|SINCE|LEFT"), rows)
		}))
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("sebagai CSV, tanpa nama", "as CSV, without names"))
	return cmd
}

func (a Commands) familyAdd() *cobra.Command {
	var m client.HouseholdMember
	cmd := a.SignedInCommand("add CASE", a.T("Tambah anggota", "Add a member"),
		a.WithCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			m.Role, m.Since = cmp.Or(m.Role, "relative"), format.DayOrToday(m.Since)
			r, err := c.AddHouseholdMember(ctx, args[0], m)
			if err != nil {
				return err
			}
			return a.Facts(r, "ID", r.ID)
		}))
	return a.withMemberFlags(&m, cmd)
}

func (a Commands) familyChange() *cobra.Command {
	var m client.HouseholdMember
	return a.withMemberFlags(&m, a.SignedInCommand("change CASE ID",
		a.T("Ubah anggota, atau catat tanggal keluarnya", "Change a member, or note that they left"),
		a.WithCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			page, err := c.ListHouseholdMembers(ctx, args[0])
			if err != nil {
				return err
			}
			i := slices.IndexFunc(page.Items, func(r client.RecordHouseholdMember) bool { return r.ID == args[1] })
			if i < 0 {
				return &exit.Error{Code: exit.Failed, Message: a.T("anggota ini tidak ada", "there is no such member")}
			}
			was := page.Items[i].Data
			m.Name, m.Role, m.Sex = cmp.Or(m.Name, was.Name), cmp.Or(m.Role, was.Role), cmp.Or(m.Sex, was.Sex)
			m.Born, m.Persons, m.Need = cmp.Or(m.Born, was.Born), cmp.Or(m.Persons, was.Persons), cmp.Or(m.Need, was.Need)
			m.Since, m.Until = cmp.Or(m.Since, was.Since), cmp.Or(m.Until, was.Until)
			_, err = c.EditHouseholdMember(ctx, args[0], args[1], page.Items[i].Version, m)
			return err
		})))
}

func (a Commands) withMemberFlags(m *client.HouseholdMember, cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVar(&m.Until, "until", "", a.T("tanggal keluar", "the day on which they left"))
	f.StringVar(&m.Name, "name", "", a.T("nama", "name"))
	f.StringVar(&m.Role, "role", "", "head, spouse, child, parent, relative, resident")
	f.StringVar(&m.Sex, "sex", "", a.T("L atau P", "L or P"))
	f.IntVar(&m.Born, "born", 0, a.T("tahun lahir", "year of birth"))
	f.IntVar(&m.Persons, "persons", 0, a.T("jumlah jiwa, jika lebih dari satu", "how many people, if more than one"))
	f.StringVar(&m.Need, "need", "", a.T("kebutuhan", "what they need"))
	f.StringVar(&m.Since, "since", "", a.T("dilayani sejak", "served since"))
	return cmd
}

func (a Commands) familyRelatives() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("relatives CASE", a.T("Kerabat yang kasusnya boleh Anda baca", "Relatives whose cases you may read"),
		a.WithCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.PrintFile(c.ListRelativesCSV(ctx, args[0], client.ListRelativesCSVQuery{}))
			}
			page, err := c.ListRelatives(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, r := range page.Items {
				rows = append(rows, []string{r.Card.Number, r.Card.Name, r.Kind, r.From, r.Until})
			}
			return a.Show(page, a.Columns("KASUS|NAMA|HUBUNGAN|SEJAK|SAMPAI", "CASE|NAME|RELATION|FROM|UNTIL"), rows)
		}))
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("sebagai CSV, tanpa nama", "as CSV, without names"))
	return cmd
}

func (a Commands) familyRelate() *cobra.Command {
	var r client.Relation
	cmd := a.SignedInCommand("relate CASE OTHER", a.T("Catat siapa OTHER bagi CASE", "Say what OTHER is to CASE"),
		a.WithCaseIDs(2, func(ctx context.Context, c *client.Client, args []string) error {
			r.Other = args[1]
			return c.Relate(ctx, args[0], r)
		}))
	f := cmd.Flags()
	f.StringVar(&r.Kind, "kind", "relative", "parent, child, spouse, sibling, grandparent, grandchild, guardian, ward, relative, household, member")
	f.StringVar(&r.From, "from", "", a.T("sejak tanggal", "from this day"))
	f.StringVar(&r.Until, "until", "", a.T("sampai tanggal", "until this day"))
	return cmd
}

func (a Commands) familyUnrelate() *cobra.Command {
	return a.SignedInCommand("unrelate CASE OTHER", a.T("Hapus hubungan yang keliru", "Remove a relation that was a mistake"),
		a.WithCaseIDs(2, func(ctx context.Context, c *client.Client, args []string) error {
			return c.Unrelate(ctx, args[0], args[1])
		}))
}
