package casecmd

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) caseSettle() *cobra.Command {
	var in client.Settlement
	cmd := &cobra.Command{
		Use:   "settle CASE",
		Short: a.T("Selesaikan di tempat, dengan informasi atau layanan", "End a case on the spot, with information or a service"),
		Args:  cobra.ExactArgs(1),
		RunE:  editCase(a, &in, (*client.Client).SettleCase),
	}
	f := cmd.Flags()
	f.StringVar(&in.Given, "given", "", a.T("apa yang diberikan atau dijelaskan", "what was given or explained"))
	f.StringVar(&in.Destination, "destination", "", a.T("ke mana PM pergi", "where the person goes now"))
	f.StringVar(&in.Component, "component", "", a.T("K1 sampai K7; kosong: hanya informasi", "K1 to K7; none: information only"))
	f.StringVar(&in.Day, "day", "", a.T("tanggal, bila bukan hari ini", "the day, if not today"))
	return cmd
}

func (a Commands) caseGoal() *cobra.Command {
	var in client.PlanGoal
	cmd := &cobra.Command{
		Use:   "goal CASE",
		Short: a.T("Tambah tujuan pada draf rencana layanan", "Add a goal to the draft of the service plan"),
		Args:  cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			file, err := c.GetPlan(ctx, id)
			if err != nil {
				return err
			}
			latest := cmp.Or(file.Plan.Draft, file.Plan.Current, &client.RecordPlan{})
			draft, err := c.AddGoal(ctx, id, latest.Version, in)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, g := range draft.Data.Goals {
				rows = append(rows, []string{g.Aim, g.Kind, g.Component, g.Until})
			}
			return a.Show(draft, a.Columns("TUJUAN|JENIS|KOMPONEN|SAMPAI", "AIM|KIND|COMPONENT|UNTIL"), rows)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Problem, "problem", "", a.T("masalahnya", "the problem"))
	f.StringVar(&in.Aim, "aim", "", a.T("tujuan yang terukur", "an aim that can be measured"))
	f.StringVar(&in.Activity, "activity", "", a.T("kegiatannya", "what will be done"))
	f.StringVar(&in.Kind, "kind", "", "rehabilitasi, habilitasi")
	f.StringVar(&in.Component, "component", "", "K1, K2, K3, K4a, K4b, K4c, K5, K6, K7")
	f.StringVar(&in.Base, "base", "", "keluarga, komunitas, residensial, harian")
	f.StringVar(&in.From, "from", "", a.T("hari pertama", "first day"))
	f.StringVar(&in.Until, "until", "", a.T("hari terakhir", "last day"))
	return cmd
}

func (a Commands) caseRefer() *cobra.Command {
	var in client.NewOutside
	cmd := &cobra.Command{
		Use:   "refer CASE",
		Short: a.T("Rujuk ke mitra dengan surat", "Refer a person to a partner by letter"),
		Args:  cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			o, err := c.ReferOutside(ctx, id, in)
			if err != nil {
				return err
			}
			return a.Facts(o,
				a.T("Mitra", "Partner"), o.Name,
				a.T("Kode balasan", "Reply code"), o.Code,
				a.T("Tenggat jawaban", "Answer by"), o.Due,
				a.T("Perhatian", "Warnings"), strings.Join(o.Warnings, "; "))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Partner, "partner", "", a.T("kode mitra, misalnya M00001", "code of the partner, such as M00001"))
	f.StringVar(&in.Reason, "reason", "", a.T("mengapa dirujuk", "why the person is referred"))
	f.StringVar(&in.Wanted, "wanted", "", a.T("apa yang diminta", "what is asked for"))
	f.StringVar(&in.Bidang, "bidang", "", "rehabilitasi, jaminan, pemberdayaan, kemiskinan")
	f.StringVar(&in.Basis, "basis", "", "consent, legal duty, vital interest, public task")
	f.StringVar(&in.BasisWhy, "basis-why", "", a.T("penjelasan bila bukan consent", "why, unless it is consent"))
	f.StringVar(&in.AnswerBy, "answer-by", "", a.T("tenggat jawaban (kosong: 14 hari)", "last day for the answer (none: in 14 days)"))
	return cmd
}
