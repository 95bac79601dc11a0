package handoffcmd

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// offerTerms is what the flags of an offer say (form F7).
type offerTerms struct {
	client.Terms
	referral           bool
	answerIn, arriveIn time.Duration
}

func (a Commands) offerFlags(f *pflag.FlagSet, l *offerTerms) {
	f.StringVar(&l.To, "to", "", a.T("kode balai tujuan", "code of the destination"))
	f.StringVar(&l.Reason, "reason", "", a.T("mengapa diserahkan", "why the person is handed on"))
	f.StringVar(&l.Wanted, "wanted", "", a.T("apa yang diminta", "what is asked for"))
	f.StringVar(&l.Given, "given", "", a.T("layanan yang sudah diberikan", "services already given"))
	f.StringVar(&l.Health, "health", "", a.T("kesehatan", "health"))
	f.StringVar(&l.Journey, "journey", "", a.T("kebutuhan di perjalanan", "needs on the way"))
	f.StringVar(&l.Contact, "contact", "", a.T("kontak kantor", "office contact"))
	f.StringVar(&l.Bidang, "bidang", "", "rehabilitasi, jaminan, pemberdayaan, kemiskinan")
	f.StringVar(&l.Basis, "basis", "", "consent, legal duty, vital interest, public task")
	f.StringVar(&l.BasisWhy, "basis-why", "", a.T("penjelasan bila bukan consent", "why, unless it is consent"))
	f.BoolVar(&l.Residential, "residential", false, a.T("PM ikut pindah; perlu BAST", "the person travels; needs a record"))
	f.BoolVar(&l.referral, "referral", false,
		a.T("rujukan layanan: tanggung jawab tetap di sini", "a service referral: responsibility stays here"))
	f.DurationVar(&l.answerIn, "answer-in", 0, a.T("tenggat jawaban (kosong: 1, 3, atau 7 hari menurut kemendesakan; lebih lama bila ada hari libur)", "time to answer (none: 1, 3 or 7 days, as urgent as the case is; longer over holidays)"))
	f.DurationVar(&l.arriveIn, "arrive-in", 0, a.T("tenggat tiba (kosong: 14 hari)", "time to arrive (none: 14 days)"))
}

func (a Commands) handoffOffer() *cobra.Command {
	var l offerTerms
	cmd := &cobra.Command{
		Use: "offer CASE...", Args: cobra.MinimumNArgs(1),
		Short: a.T("Rujuk kasus ke balai lain; jalan walau jaringan putus", "Offer cases to another balai; also works offline"),
		PreRunE: func(*cobra.Command, []string) error {
			for _, q := range []struct {
				value          *string
				flag, question string
			}{
				{&l.To, "to", a.T("Kode balai tujuan", "Code of the destination")},
				{&l.Reason, "reason", a.T("Mengapa diserahkan", "Why the person is handed on")},
				{&l.Wanted, "wanted", a.T("Apa yang diminta", "What is asked for")},
			} {
				if err := a.Need(q.value, q.flag, q.question); err != nil {
					return err
				}
			}
			if l.answerIn < 0 || l.arriveIn < 0 {
				return exit.Usagef("--answer-in", "%s", a.T("tidak boleh negatif", "must not be negative"))
			}
			l.AnswerIn, l.ArriveIn = int(l.answerIn.Seconds()), int(l.arriveIn.Seconds())
			return nil
		},
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error { return a.offer(ctx, c, l, args) }),
	}
	a.offerFlags(cmd.Flags(), &l)
	return cmd
}

func (a Commands) offer(ctx context.Context, c *client.Client, l offerTerms, refs []string) error {
	var ids []string
	for _, ref := range refs {
		id, err := a.CaseID(ctx, c, ref)
		if err != nil {
			return err
		}
		ids = append(ids, id)
	}
	a.warnOfOutage(ctx, c, l.To)
	if len(ids) == 1 {
		offer := c.OfferTransfer
		if l.referral {
			offer = c.OfferReferral
		}
		h, err := offer(ctx, ids[0], l.Terms)
		if err != nil {
			return err
		}
		a.Tell("%s", a.T("Masuk kotak keluar; terkirim otomatis begitu ada jaringan.", "It is in the outbox and leaves by itself."))
		return a.showHandoff(h, nil)
	}
	in, err := cli.Convert[client.OfferGroupInput](l.Terms, nil)
	if err != nil {
		return err
	}
	in.Kind, in.Cases = format.Either(l.referral, "referral", "transfer"), ids
	g, err := c.OfferGroup(ctx, in)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, h := range g.Handoffs {
		rows = append(rows, []string{h.ID, h.Case, a.stageOf(h)})
	}
	return a.Show(g, a.Columns("ID|KASUS|TAHAP", "ID|CASE|STAGE"), rows)
}
