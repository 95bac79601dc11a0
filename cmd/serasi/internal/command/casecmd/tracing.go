package casecmd

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) TracingCommand() *cobra.Command {
	return a.Group("tracing", a.T("Apakah orang ini dikenal di balai lain?", "Is this person known at another balai?"),
		a.tracingShow(), a.tracingAsk(), a.tracingPost(), a.tracingJudge(), a.tracingAgree(), a.tracingReunion(), a.tracingEnd(), a.tracingWish(),
		a.tracingNotices(), a.tracingBudgets())
}

// tracingCaseVerb is a verb whose first argument names a case.
func (a Commands) tracingCaseVerb(use, short string, do cli.Action[[]string]) *cobra.Command {
	return a.SignedInCommand(use, short, a.WithCaseIDs(1, do))
}

func spaced(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " ")
}

// reachWords says how many balai were asked, and names the others.
func reachWords(reach map[string]string) string {
	asked, others := 0, []string{}
	for _, code := range slices.Sorted(maps.Keys(reach)) {
		if reach[code] == "asked" {
			asked++
		} else {
			others = append(others, code+" "+reach[code])
		}
	}
	return strings.Join(append([]string{format.Number(asked) + " asked"}, others...), ", ")
}

func tracingRows(f client.TracingFile) (rows [][]string) {
	state := func(ended string) string { return format.Either(ended == "", "open", "ended") }
	for _, q := range f.Questions {
		rows = append(rows, []string{q.ID, "question", "", state(q.Ended), q.Until, reachWords(q.Reach)})
	}
	for _, n := range f.Notices {
		rows = append(rows, []string{n.ID, n.Kind, "", format.Either(n.Paused, "paused", state(n.Ended)), n.Until, spaced(n.Sex, n.Age, n.Province, n.Month)})
		for _, p := range n.Pairs {
			rows = append(rows, []string{p.ID, p.Kind, p.Balai, "pair", p.Until, spaced(p.Sex, p.Age, p.Province, p.Month)})
		}
	}
	for _, c := range f.Contacts {
		about := spaced(strings.Join(c.Matched, ","), c.Them.Name, c.Them.Phone)
		if c.Theirs != nil {
			about = spaced(about, c.Theirs.Marks, c.Theirs.Place)
		}
		rows = append(rows, []string{c.ID, "contact", c.Balai, c.State, c.Until, about})
	}
	return rows
}

func (a Commands) tracingShow() *cobra.Command {
	return a.tracingCaseVerb("show CASE",
		a.T("Pertanyaan, pengumuman, dan penelusuran dalam satu kasus", "The questions, notices and contacts of a case"),
		func(ctx context.Context, c *client.Client, args []string) error {
			f, err := c.GetTracing(ctx, args[0])
			if err != nil {
				return err
			}
			if f.Obstacle != "" {
				a.Tell(a.T("Tidak bisa bertanya atau memasang pengumuman: %s", "Nothing can be asked or posted: %s"), f.Obstacle)
			}
			return a.Show(f, a.Columns("ID|JENIS|BALAI|STATUS|SAMPAI|TENTANG", "ID|KIND|BALAI|STATE|UNTIL|ABOUT"), tracingRows(f))
		})
}

func (a Commands) phoneFlag(cmd *cobra.Command, phone *string) {
	cmd.Flags().StringVar(phone, "phone", "", a.T("nomor Anda; bila kosong, nomor balai", "your number; without one, that of the balai"))
}

func (a Commands) marksFlags(cmd *cobra.Command, marks, place *string) {
	cmd.Flags().StringVar(marks, "marks", "", a.T("ciri; dikirim setelah kedua pihak setuju", "marks; sent once both have agreed"))
	cmd.Flags().StringVar(place, "place", "", a.T("tempat dan waktu; dikirim setelah kedua pihak setuju", "place and time; sent once both have agreed"))
}

func (a Commands) tracingAsk() *cobra.Command {
	var in client.TracingAsking
	cmd := a.tracingCaseVerb("ask CASE", a.T("Tanyakan ke semua balai; yang menjawab selalu orang", "Ask all balai; only a person ever answers"),
		func(ctx context.Context, c *client.Client, args []string) error {
			q, err := c.AskForPerson(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.Facts(q, "ID", q.ID, "Balai", format.Number(len(q.Reach)), a.T("Sampai", "Until"), q.Until)
		})
	f := cmd.Flags()
	f.StringVar(&in.Basis, "basis", "", a.T("consent: PM sendiri ingin tahu; vital interest: PM tidak bisa menjelaskan",
		"consent: the person wants to know; vital interest: they cannot explain"))
	f.StringVar(&in.Name, "name", "", a.T("nama, bila bukan yang ada di kasus", "a name other than that in the case"))
	f.StringVar(&in.Year, "year", "", a.T("tahun lahir, bila bukan yang ada di kasus", "a year of birth other than that in the case"))
	f.StringVar(&in.Mother, "mother", "", a.T("nama ibu, bila bukan yang ada di kasus", "a mother's name other than that in the case"))
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a Commands) tracingPost() *cobra.Command {
	var in client.TracingPosting
	cmd := a.tracingCaseVerb("post CASE", a.T("Pasang atau ubah pengumuman tanpa nama", "Put up or change a notice without a name"),
		func(ctx context.Context, c *client.Client, args []string) error {
			n, err := c.PostTracingNotice(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.Facts(n, "ID", n.ID, a.T("Sampai", "Until"), n.Until, a.T("Yang mirip", "Pairs"), format.Number(len(n.Pairs)))
		})
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "found", "found, sought")
	f.StringVar(&in.Sex, "sex", "", a.T("L atau P", "L or P"))
	f.StringVar(&in.Age, "age", "", "0-5, 6-12, 13-17, 18-29, 30-44, 45-59, 60-74, 75+")
	f.StringVar(&in.Province, "province", "", a.T("kode provinsi, misalnya 33", "code of the province, such as 33"))
	f.StringVar(&in.Month, "month", "", a.T("bulan ditemukan atau terakhir terlihat, misalnya 2026-12", "month found or last seen, such as 2026-12"))
	a.marksFlags(cmd, &in.Marks, &in.Place)
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a Commands) tracingJudge() *cobra.Command {
	var maybe bool
	cmd := a.tracingCaseVerb("judge CASE NOTICE BALAI THEIRS", a.T("Nilai pengumuman balai lain", "Judge a notice of another balai"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.JudgeTracingNotice(ctx, args[0], args[1], client.TracingJudgement{Balai: strings.ToUpper(args[2]), Notice: args[3], Maybe: maybe})
		})
	cmd.Flags().BoolVar(&maybe, "maybe", false,
		a.T("mungkin orang yang sama; tanpa ini: bukan", "it may be the same person; without this: it is not"))
	return cmd
}

func (a Commands) tracingAgree() *cobra.Command {
	var in client.TracingAgreement
	cmd := a.tracingCaseVerb("agree CASE CONTACT",
		a.T("Bagikan kontak dengan rekan di balai lain", "Agree to a contact with a colleague at another balai"),
		func(ctx context.Context, c *client.Client, args []string) error {
			contact, err := c.AgreeToContact(ctx, args[0], args[1], in)
			if err != nil {
				return err
			}
			return a.Facts(contact, a.T("Status", "State"), contact.State, a.T("Sampai", "Until"), contact.Until)
		})
	a.marksFlags(cmd, &in.Marks, &in.Place)
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a Commands) tracingReunion() *cobra.Command {
	var in client.TracingReunion
	cmd := a.tracingCaseVerb("reunion CASE CONTACT", a.T("Catat reunifikasi", "Record that the family was found"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.RecordReunion(ctx, args[0], args[1], in)
		})
	cmd.Flags().StringVar(&in.Day, "day", "", a.T("tanggalnya; bila kosong, hari ini", "the day; without one, today"))
	return cmd
}

func (a Commands) tracingEnd() *cobra.Command {
	return a.tracingCaseVerb("end CASE ID", a.T("Akhiri pertanyaan, pengumuman, atau penelusuran", "End a question, a notice or a contact"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.EndTracing(ctx, args[0], args[1])
		})
}

func (a Commands) tracingWish() *cobra.Command {
	var wish client.TracingWish
	cmd := a.tracingCaseVerb("wish CASE", a.T("Catat bahwa PM menolak penelusuran", "Write down that the person does not want to be traced"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.SetTracingWish(ctx, args[0], wish)
		})
	cmd.Flags().BoolVar(&wish.Unwilling, "unwilling", true, a.T("=false: sekarang PM bersedia", "=false: now they agree"))
	return cmd
}

func (a Commands) tracingNotices() *cobra.Command {
	var q client.ListTracingNoticesQuery
	cmd := a.SignedInCommand("notices", a.T("Pengumuman semua balai", "The notices of all balai"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListTracingNotices(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, n := range page.Items {
				rows = append(rows, []string{n.ID, n.Balai, n.Kind, n.Sex, n.Age, n.Province, n.Month})
			}
			return a.ShowPage(page, page.Next, a.Columns("ID|BALAI|JENIS|KELAMIN|UMUR|PROVINSI|BULAN", "ID|BALAI|KIND|SEX|AGE|PROVINCE|MONTH"), rows)
		})
	cmd.Flags().StringVar(&q.Kind, "kind", "", "found, sought")
	cmd.Flags().StringVar(&q.Sex, "sex", "", a.T("L atau P", "L or P"))
	cmd.Flags().StringVar(&q.Cursor, "cursor", "", a.T("halaman berikutnya", "the next page"))
	return cmd
}

func (a Commands) tracingBudgets() *cobra.Command {
	return a.SignedInCommand("budgets", a.T("Berapa sering tiap balai bertanya", "How often each balai asks"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListTracingBudgets(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, b := range page.Items {
				rows = append(rows, []string{b.Balai, format.Number(b.Today), format.Number(b.Daily), format.Number(b.Month), spaced(format.Number(b.Most), b.MostAt)})
			}
			return a.Show(page, a.Columns("BALAI|HARI INI|KUOTA|30 HARI|TERTINGGI", "BALAI|TODAY|BUDGET|30 DAYS|HIGHEST"), rows)
		})
}
