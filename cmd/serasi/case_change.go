package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// editCase runs an edit against the present version of a case, and shows the result. It
// reads *in only then, after the flags have filled it.
func editCase[T any](a *app, in *T, edit func(*client.Client, context.Context, string, uint64, T) (client.Case, error)) runFunc {
	return a.onCase(func(ctx context.Context, c *client.Client, id string) error {
		o, err := c.GetCase(ctx, id)
		if err == nil {
			o.Case, err = edit(c, ctx, id, o.Case.Version, *in)
		}
		return a.showOverview(o, err)
	})
}

func (a *app) caseStage() *cobra.Command {
	var in client.MoveStageInput
	cmd := &cobra.Command{
		Use: "stage CASE", Short: a.t("Pindahkan ke tahap lain", "Move to another stage"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error { return inRange("--stage", in.Stage, 1, 7) },
		RunE: editCase(a, &in, func(c *client.Client, ctx context.Context, id string, version uint64, in client.MoveStageInput) (client.Case, error) {
			now, err := c.MoveStage(ctx, id, version, in)
			if err == nil && int(now.Stage) > in.Stage {
				a.tell(a.t("Kasus tetap di tahap %d: pekerjaan Anda sudah membawanya ke sana. Untuk kembali, tambahkan --back.",
					"The case stays at stage %d: your work has taken it there. To go back, add --back."), now.Stage)
			}
			return now, err
		}),
	}
	cmd.Flags().IntVar(&in.Stage, "stage", 0, "1-7")
	cmd.Flags().StringVar(&in.Why, "why", "", a.t("alasan; dari tahap 3 bila belum ada persetujuan", "why; from stage 3 on if there is no consent"))
	cmd.Flags().BoolVar(&in.Back, "back", false, a.t("kembali, juga ke tahap yang sudah dilewati kasus dengan sendirinya", "go back, also to a stage that the case has left by itself"))
	return cmd
}

// colleague finds the id of somebody who works here by the name.
func (a *app) colleague(ctx context.Context, c *client.Client, who string) (string, error) {
	if who == "" || isID(who) {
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
		return "", usage("--lead", a.t("tidak ada %s di sini; yang bekerja di sini: %s", "nobody here is called %s; who works here: %s"), plainText(who), plainText(strings.Join(names, ", ")))
	}
	return "", usage("--lead", a.t("ada beberapa yang bernama itu; beri salah satu id: %s", "several are called that; give one of the ids: %s"), strings.Join(found, ", "))
}

func (a *app) caseAssign() *cobra.Command {
	var lead, unit string
	cmd := &cobra.Command{
		Use: "assign CASE", Short: a.t("Tetapkan PJ kasus atau unit", "Say who has the case"), Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if lead == "" && unit == "" {
				return usage("--lead", "%s", a.t("beri --lead atau --unit", "give --lead or --unit"))
			}
			c, err := a.signedIn()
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
	cmd.Flags().StringVar(&lead, "lead", "", a.t("nama atau id PJ kasus", "name or id of who leads the case"))
	cmd.Flags().StringVar(&unit, "unit", "", a.t("unit kerja", "work unit"))
	return cmd
}

// ifGiven returns nil for an empty flag, so that an edit leaves its field alone.
func ifGiven(value string) *string {
	if value == "" {
		return nil
	}
	return &value
}

func (a *app) caseClose() *cobra.Command {
	var in client.CloseCaseInput
	cmd := &cobra.Command{
		Use: "close CASE", Short: a.t("Akhiri kasus (terminasi)", "End a case"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			return a.need(&in.Reason, "reason", a.t("Alasan (mis. tujuan tercapai)", "Reason (such as: tujuan tercapai)"))
		},
		RunE: editCase(a, &in, (*client.Client).CloseCase),
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "tujuan tercapai, reunifikasi, mengundurkan diri, pindah alamat, meninggal dunia, lainnya")
	return cmd
}

func (a *app) caseClaim() *cobra.Command {
	var claims []string
	var in client.AddClaimsInput
	cmd := &cobra.Command{
		Use:   "claim CASE",
		Short: a.t("Tambah keterangan identitas; yang lama tetap ada", "Add a claim about the person; nothing is overwritten"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if len(claims) == 0 {
				return usage("--claim", "%s", a.t("wajib diisi", "is needed"))
			}
			in.Claims, err = a.claimsOf(intake{claims: claims, standing: "stated"})
			return err
		},
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			out, err := c.AddClaims(ctx, id, in)
			if err != nil {
				return err
			}
			a.warn(out.Warnings)
			return a.showOverview(c.GetCase(ctx, id))
		}),
	}
	cmd.Flags().StringArrayVar(&claims, "claim", nil, a.t("JENIS=NILAI[;STATUS[;SUMBER]]", "KIND=VALUE[;STANDING[;SOURCE]]"))
	return cmd
}
