package handoffcmd

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) PlaceCommand() *cobra.Command {
	return a.Group("place", a.T("Cari tempat di beberapa balai, tanpa menyebut nama", "Look for a place at several balai, without a name"),
		a.SignedInCommand("ask CASE BALAI...", a.T("Tanyakan apakah ada tempat", "Ask whether they have a place"), func(ctx context.Context, c *client.Client, args []string) error {
			id, err := a.CaseID(ctx, c, args[0])
			if err != nil {
				return err
			}
			q, err := c.AskAround(ctx, id, client.AskAroundInput{To: args[1:]})
			if err != nil {
				return err
			}
			return a.showAsked(q, q)
		}),
		&cobra.Command{
			Use: "list CASE", Args: cobra.ExactArgs(1), Short: a.T("Jawaban mereka, dan sampai kapan tempatnya ditahan", "Their answers, and until when each holds the place"),
			RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
				all, err := c.ListInquiries(ctx, id)
				if err != nil {
					return err
				}
				return a.showAsked(all, all.Items...)
			}),
		},
		a.placeOffer(),
		a.SignedInCommand("heard", a.T("Pertanyaan balai lain", "What other balai ask"), func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListHeard(ctx)
			if err != nil {
				return err
			}
			return a.showHeard(all, all.Items...)
		}),
		a.placeAnswer())
}

func (a Commands) showAsked(whole any, list ...client.Inquiry) error {
	ends := map[string]string{
		"chosen":  a.T("dirujuk ke sana", "offered there"),
		"freeing": a.T("sedang diberi tahu", "being told"),
		"freed":   a.T("sudah diberi tahu", "told that the place is free"),
		"untold":  a.T("programnya lama: beri tahu lewat telepon", "older program: tell them by phone"),
	}
	var rows [][]string
	for _, q := range list {
		for _, x := range q.Asked {
			said := cmp.Or(x.Answer, &client.PlaceAnswer{})
			rows = append(rows, []string{a.Time(q.At), x.Balai, said.Answer, said.From, a.Time(said.HeldUntil), ends[x.End], said.Text})
		}
	}
	return a.Show(whole, a.Columns("DITANYA|BALAI|JAWABAN|MULAI|DITAHAN SAMPAI|AKHIRNYA|SYARAT", "ASKED|BALAI|ANSWER|FROM|HELD UNTIL|END|CONDITIONS"), rows)
}

func (a Commands) showHeard(whole any, list ...client.HeardInquiry) error {
	var rows [][]string
	for _, q := range list {
		said := cmp.Or(q.Answer, &client.PlaceAnswer{})
		end := format.Either(q.Handoff != "", a.T("dirujuk ke sini", "offered here"), format.Either(q.Over.IsZero(), "", a.T("tidak diperlukan lagi", "no longer needed")))
		rows = append(rows, []string{q.ID, q.From, q.Question.Sex, q.Question.AgeBand, q.Question.Urgency, said.Answer,
			a.Time(said.HeldUntil), end})
	}
	return a.Show(whole, a.Columns("ID|DARI|L/P|UMUR|MENDESAK|JAWABAN|DITAHAN SAMPAI|AKHIRNYA", "ID|FROM|SEX|AGE|URGENCY|ANSWER|HELD UNTIL|END"), rows)
}

func (a Commands) placeAnswer() *cobra.Command {
	var in client.AnswerInquiryInput
	short := a.T("Jawab: place, \"waiting list\" atau no. Jawaban place menahan satu tempat", "Answer place, \"waiting list\" or no; place holds one")
	cmd := a.SignedInCommand("answer ID ANSWER", short, func(ctx context.Context, c *client.Client, args []string) error {
		if in.Answer = args[1]; in.Answer == "place" {
			in.From = format.DayOrToday(in.From)
		}
		a.NameField("body.answer", "ANSWER")
		q, err := c.AnswerInquiry(ctx, args[0], in)
		if err != nil {
			return err
		}
		return a.showHeard(q, q)
	})
	f := cmd.Flags()
	f.StringVar(&in.From, "from", "", a.T("ada tempat mulai tanggal ini (kosong: hari ini)", "the day from which there is a place (none: today)"))
	f.IntVar(&in.Hours, "hours", 0, a.T("berapa jam tempatnya ditahan (kosong: 48)", "for how many hours it is held (none: 48)"))
	f.StringVar(&in.Text, "text", "", a.T("syarat atau saran, tanpa nama", "conditions or advice, without names"))
	return cmd
}

func (a Commands) placeOffer() *cobra.Command {
	var l offerTerms
	var askHead bool
	short := a.T("Rujuk ke balai yang menjawab ada tempat; suratnya diambil dari kasus", "Offer to a balai that said yes; the letter is taken from the case")
	cmd := a.SignedInCommand("offer CASE BALAI", short, func(ctx context.Context, c *client.Client, args []string) error {
		id, err := a.CaseID(ctx, c, args[0])
		if err != nil {
			return err
		}
		l.To, l.Residential = args[1], true
		if err := a.fillForYes(ctx, c, id, &l.Terms); err != nil {
			return err
		}
		if !askHead {
			return a.offer(ctx, c, l, []string{id})
		}
		offer, _ := cli.Convert[map[string]any](l.Terms, nil)
		offer["kind"], offer["cases"] = "transfer", []string{id}
		in, err := cli.Convert[client.PreparedBody](map[string]any{"offer": offer, "ask": true}, nil)
		if err != nil {
			return err
		}
		p, err := c.Prepare(ctx, in)
		if err != nil {
			return err
		}
		a.Tell("%s", a.T("Menunggu keputusan kepala balai.", "It waits for the head."))
		return a.Facts(p, "ID", p.ID)
	})
	f := cmd.Flags()
	f.StringVar(&l.Reason, "reason", "", a.T("mengapa diserahkan", "why the person is handed on"))
	f.StringVar(&l.Wanted, "wanted", "", a.T("apa yang diminta", "what is asked for"))
	f.StringVar(&l.Basis, "basis", "", "consent, legal duty, vital interest, public task")
	f.StringVar(&l.BasisWhy, "basis-why", "", a.T("penjelasan bila bukan consent", "why, unless it is consent"))
	f.BoolVar(&askHead, "ask-head", false, a.T("siapkan untuk ditandatangani kepala balai", "prepare it for the head to sign"))
	return cmd
}

// fillForYes completes the letter to a balai that has said yes, and shows what it will say.
func (a Commands) fillForYes(ctx context.Context, c *client.Client, id string, l *client.Terms) error {
	all, err := c.ListInquiries(ctx, id)
	if err != nil {
		return err
	}
	yes := func(x client.Asked) bool {
		return x.Balai == l.To && x.End == "" && x.Answer != nil && x.Answer.Answer == "place" && (x.Answer.HeldUntil.IsZero() || time.Now().Before(x.Answer.HeldUntil))
	}
	if !slices.ContainsFunc(all.Items, func(q client.Inquiry) bool { return slices.ContainsFunc(q.Asked, yes) }) {
		return exit.Usagef("BALAI", a.T("%s tidak menjawab ada tempat, atau tidak menahannya lagi; untuk tetap merujuk: serasi handoff offer", "%s has not said that it has a place, or holds it no longer; to offer all the same: serasi handoff offer"), l.To)
	}
	advice, err := c.Advice(ctx, id)
	if err != nil {
		return err
	}
	l.Reason, l.Wanted, l.Given, l.Health = cmp.Or(l.Reason, advice.Reason), cmp.Or(l.Wanted, advice.Wanted), advice.Given, advice.Health
	for _, text := range []string{l.Reason, l.Wanted, l.Given, l.Health} {
		if text != "" {
			a.Tell("  %s", format.Plain(text))
		}
	}
	return nil
}
