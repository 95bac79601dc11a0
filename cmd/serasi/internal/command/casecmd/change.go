package casecmd

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// editCase runs an edit against the present version of a case, and shows the result. It
// reads *in only then, after the flags have filled it.
func editCase[T any](a Commands, in *T, edit func(*client.Client, context.Context, string, uint64, T) (client.Case, error)) cli.RunFunc {
	return a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
		o, err := c.GetCase(ctx, id)
		if err != nil {
			return err
		}
		o.Case, err = edit(c, ctx, id, o.Case.Version, *in)
		if err != nil {
			return err
		}
		return a.showOverview(ctx, c, o)
	})
}

func (a Commands) caseStage() *cobra.Command {
	var in client.MoveStageInput
	cmd := &cobra.Command{
		Use: "stage CASE", Short: a.T("Pindahkan ke tahap lain", "Move to another stage"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error { return exit.CheckRange("--stage", in.Stage, 1, 7) },
		RunE: editCase(a, &in, func(c *client.Client, ctx context.Context, id string, version uint64, in client.MoveStageInput) (client.Case, error) {
			now, err := c.MoveStage(ctx, id, version, in)
			if err == nil && int(now.Stage) > in.Stage {
				a.Tell(a.T("Kasus tetap di tahap %d: pekerjaan Anda sudah membawanya ke sana. Untuk kembali, tambahkan --back.",
					"The case stays at stage %d: your work has taken it there. To go back, add --back."), now.Stage)
			}
			return now, err
		}),
	}
	cmd.Flags().IntVar(&in.Stage, "stage", 0, "1-7")
	cmd.Flags().StringVar(&in.Why, "why", "", a.T("alasan; dari tahap 3 bila belum ada persetujuan", "why; from stage 3 on if there is no consent"))
	cmd.Flags().BoolVar(&in.Back, "back", false, a.T("kembali, juga ke tahap yang sudah dilewati kasus dengan sendirinya", "go back, also to a stage that the case has left by itself"))
	return cmd
}

// colleague finds the id of somebody who works here by the name.
func (a Commands) colleague(ctx context.Context, c *client.Client, who string) (string, error) {
	if who == "" || cli.IsID(who) {
		return who, nil
	}
	all, err := c.ListColleagues(ctx)
	if err != nil {
		return "", err
	}
	var found, names []string
	for _, x := range all.Items {
		names = append(names, x.Name)
		if strings.EqualFold(x.Name, who) {
			found = append(found, x.ID)
		}
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return "", exit.Usagef("--lead", a.T("tidak ada %s di sini; yang bekerja di sini: %s", "nobody here is called %s; who works here: %s"), format.Plain(who), format.Plain(strings.Join(names, ", ")))
	}
	return "", exit.Usagef("--lead", a.T("ada beberapa yang bernama itu; beri salah satu id: %s", "several are called that; give one of the ids: %s"), strings.Join(found, ", "))
}

func (a Commands) caseAssign() *cobra.Command {
	var lead, unit string
	cmd := &cobra.Command{
		Use: "assign CASE", Short: a.T("Tetapkan PJ kasus atau unit", "Assign a case to a worker"), Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if lead == "" && unit == "" {
				return exit.Usagef("--lead", "%s", a.T("beri --lead atau --unit", "give --lead or --unit"))
			}
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			id, err := a.colleague(cmd.Context(), c, lead)
			if err != nil {
				return err
			}
			in := client.AssignCaseInput{Lead: ifGiven(id), Unit: ifGiven(unit)}
			return editCase(a, &in, (*client.Client).AssignCase)(cmd, args)
		},
	}
	cmd.Flags().StringVar(&lead, "lead", "", a.T("nama atau id PJ kasus", "name or id of who leads the case"))
	cmd.Flags().StringVar(&unit, "unit", "", a.T("unit kerja", "work unit"))
	return cmd
}

// ifGiven returns nil for an empty flag, so that an edit leaves its field alone.
func ifGiven(value string) *string {
	if value == "" {
		return nil
	}
	return &value
}

func (a Commands) caseClose() *cobra.Command {
	var in client.CloseCaseInput
	cmd := &cobra.Command{
		Use: "close CASE", Short: a.T("Akhiri kasus (terminasi)", "End a case"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			return a.Need(&in.Reason, "reason", a.T("Alasan (mis. tujuan tercapai)", "Reason (such as: tujuan tercapai)"))
		},
		RunE: editCase(a, &in, (*client.Client).CloseCase),
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "tujuan tercapai, reunifikasi, mengundurkan diri, pindah alamat, meninggal dunia, lainnya")
	return cmd
}

func (a Commands) caseClaim() *cobra.Command {
	var claims []string
	var in client.AddClaimsInput
	cmd := &cobra.Command{
		Use:   "claim CASE",
		Short: a.T("Tambah keterangan identitas; yang lama tetap ada", "Add an identity detail, such as a name; nothing is overwritten"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if len(claims) == 0 {
				return exit.Usagef("--claim", "%s", a.T("wajib diisi", "is needed"))
			}
			in.Claims, err = a.claimsOf(intake{claims: claims, standing: "stated"})
			return err
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			out, err := c.AddClaims(ctx, id, in)
			if err != nil {
				return err
			}
			a.warn(out.Warnings)
			return a.showCase(ctx, c, id)
		}),
	}
	cmd.Flags().StringArrayVar(&claims, "claim", nil, a.T("JENIS=NILAI[;STATUS[;SUMBER]]", "KIND=VALUE[;STANDING[;SOURCE]]"))
	return cmd
}
