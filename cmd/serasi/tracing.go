package main

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) tracingVerb() *cobra.Command {
	return a.group("tracing", a.t("Apakah orang ini dikenal di balai lain?", "Is this person known at another balai?"),
		a.tracingShow(), a.tracingAsk(), a.tracingPost(), a.tracingJudge(), a.tracingAgree(), a.tracingReunion(), a.tracingEnd(), a.tracingWish(),
		a.tracingNotices(), a.tracingBudgets())
}

// tracingCaseVerb is a verb whose first argument names a case.
func (a *app) tracingCaseVerb(use, short string, do action[[]string]) *cobra.Command {
	return a.signedInVerb(use, short, a.withCaseIDs(1, do))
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
	return strings.Join(append([]string{number(asked) + " asked"}, others...), ", ")
}

func tracingRows(f client.TracingFile) (rows [][]string) {
	state := func(ended string) string { return yesNo(ended == "", "open", "ended") }
	for _, q := range f.Questions {
		rows = append(rows, []string{q.ID, "question", "", state(q.Ended), q.Until, reachWords(q.Reach)})
	}
	for _, n := range f.Notices {
		rows = append(rows, []string{n.ID, n.Kind, "", yesNo(n.Paused, "paused", state(n.Ended)), n.Until, spaced(n.Sex, n.Age, n.Province, n.Month)})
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

func (a *app) tracingShow() *cobra.Command {
	return a.tracingCaseVerb("show CASE", a.t("Pertanyaan, pengumuman, dan hubungan dalam satu kasus", "The questions, notices and contacts of a case"),
		func(ctx context.Context, c *client.Client, args []string) error {
			f, err := c.GetTracing(ctx, args[0])
			if err != nil {
				return err
			}
			if f.Obstacle != "" {
				a.tell(a.t("Tidak bisa bertanya atau memasang pengumuman: %s", "Nothing can be asked or posted: %s"), f.Obstacle)
			}
			return a.show(f, a.columns("ID|JENIS|BALAI|KEADAAN|SAMPAI|TENTANG", "ID|KIND|BALAI|STATE|UNTIL|ABOUT"), tracingRows(f))
		})
}

func (a *app) phoneFlag(cmd *cobra.Command, phone *string) {
	cmd.Flags().StringVar(phone, "phone", "", a.t("nomor Anda; bila kosong, nomor balai", "your number; without one, that of the balai"))
}

func (a *app) marksFlags(cmd *cobra.Command, marks, place *string) {
	cmd.Flags().StringVar(marks, "marks", "", a.t("ciri; dikirim setelah kedua pihak setuju", "marks; sent once both have agreed"))
	cmd.Flags().StringVar(place, "place", "", a.t("tempat dan waktu; dikirim setelah kedua pihak setuju", "place and time; sent once both have agreed"))
}

func (a *app) tracingAsk() *cobra.Command {
	var in client.TracingAsking
	cmd := a.tracingCaseVerb("ask CASE", a.t("Tanyakan ke semua balai; yang menjawab selalu orang", "Ask all balai; only a person ever answers"),
		func(ctx context.Context, c *client.Client, args []string) error {
			q, err := c.AskForPerson(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.facts(q, "ID", q.ID, "Balai", number(len(q.Reach)), a.t("Sampai", "Until"), q.Until)
		})
	f := cmd.Flags()
	f.StringVar(&in.Basis, "basis", "", a.t("consent: ia sendiri ingin tahu; vital interest: ia tidak bisa menjelaskan",
		"consent: the person wants to know; vital interest: they cannot explain"))
	f.StringVar(&in.Name, "name", "", a.t("nama, bila bukan yang ada di kasus", "a name other than that in the case"))
	f.StringVar(&in.Year, "year", "", a.t("tahun lahir, bila bukan yang ada di kasus", "a year of birth other than that in the case"))
	f.StringVar(&in.Mother, "mother", "", a.t("nama ibu, bila bukan yang ada di kasus", "a mother's name other than that in the case"))
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a *app) tracingPost() *cobra.Command {
	var in client.TracingPosting
	cmd := a.tracingCaseVerb("post CASE", a.t("Pasang atau ubah pengumuman tanpa nama", "Put up or change a notice without a name"),
		func(ctx context.Context, c *client.Client, args []string) error {
			n, err := c.PostTracingNotice(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.facts(n, "ID", n.ID, a.t("Sampai", "Until"), n.Until, a.t("Yang mirip", "Pairs"), number(len(n.Pairs)))
		})
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "found", "found, sought")
	f.StringVar(&in.Sex, "sex", "", a.t("L atau P", "L or P"))
	f.StringVar(&in.Age, "age", "", "0-5, 6-12, 13-17, 18-29, 30-44, 45-59, 60-74, 75+")
	f.StringVar(&in.Province, "province", "", a.t("kode provinsi, misalnya 33", "code of the province, such as 33"))
	f.StringVar(&in.Month, "month", "", a.t("bulan ditemukan atau terakhir terlihat, misalnya 2026-12", "month found or last seen, such as 2026-12"))
	a.marksFlags(cmd, &in.Marks, &in.Place)
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a *app) tracingJudge() *cobra.Command {
	var maybe bool
	cmd := a.tracingCaseVerb("judge CASE NOTICE BALAI THEIRS", a.t("Nilai pengumuman balai lain", "Judge a notice of another balai"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.JudgeTracingNotice(ctx, args[0], args[1], client.TracingJudgement{Balai: strings.ToUpper(args[2]), Notice: args[3], Maybe: maybe})
		})
	cmd.Flags().BoolVar(&maybe, "maybe", false, a.t("mungkin orangnya sama; tanpa ini: bukan", "it may be the same person; without this: it is not"))
	return cmd
}

func (a *app) tracingAgree() *cobra.Command {
	var in client.TracingAgreement
	cmd := a.tracingCaseVerb("agree CASE CONTACT", a.t("Setujui hubungan dengan rekan di balai lain", "Agree to a contact with a colleague at another balai"),
		func(ctx context.Context, c *client.Client, args []string) error {
			contact, err := c.AgreeToContact(ctx, args[0], args[1], in)
			if err != nil {
				return err
			}
			return a.facts(contact, a.t("Keadaan", "State"), contact.State, a.t("Sampai", "Until"), contact.Until)
		})
	a.marksFlags(cmd, &in.Marks, &in.Place)
	a.phoneFlag(cmd, &in.Phone)
	return cmd
}

func (a *app) tracingReunion() *cobra.Command {
	var in client.TracingReunion
	cmd := a.tracingCaseVerb("reunion CASE CONTACT", a.t("Catat bahwa keluarganya ditemukan", "Record that the family was found"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.RecordReunion(ctx, args[0], args[1], in)
		})
	cmd.Flags().StringVar(&in.Day, "day", "", a.t("tanggalnya; bila kosong, hari ini", "the day; without one, today"))
	return cmd
}

func (a *app) tracingEnd() *cobra.Command {
	return a.tracingCaseVerb("end CASE ID", a.t("Akhiri pertanyaan, pengumuman, atau hubungan", "End a question, a notice or a contact"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.EndTracing(ctx, args[0], args[1])
		})
}

func (a *app) tracingWish() *cobra.Command {
	var wish client.TracingWish
	cmd := a.tracingCaseVerb("wish CASE", a.t("Catat bahwa ia tidak mau dicari", "Write down that the person does not want to be traced"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.SetTracingWish(ctx, args[0], wish)
		})
	cmd.Flags().BoolVar(&wish.Unwilling, "unwilling", true, a.t("=false: sekarang ia bersedia", "=false: now they agree"))
	return cmd
}

func (a *app) tracingNotices() *cobra.Command {
	var q client.ListTracingNoticesQuery
	cmd := a.signedInVerb("notices", a.t("Pengumuman semua balai", "The notices of all balai"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListTracingNotices(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, n := range page.Items {
				rows = append(rows, []string{n.ID, n.Balai, n.Kind, n.Sex, n.Age, n.Province, n.Month})
			}
			return a.showPage(page, page.Next, a.columns("ID|BALAI|JENIS|KELAMIN|UMUR|PROVINSI|BULAN", "ID|BALAI|KIND|SEX|AGE|PROVINCE|MONTH"), rows)
		})
	cmd.Flags().StringVar(&q.Kind, "kind", "", "found, sought")
	cmd.Flags().StringVar(&q.Sex, "sex", "", a.t("L atau P", "L or P"))
	cmd.Flags().StringVar(&q.Cursor, "cursor", "", a.t("halaman berikutnya", "the next page"))
	return cmd
}

func (a *app) tracingBudgets() *cobra.Command {
	return a.signedInVerb("budgets", a.t("Berapa sering tiap balai bertanya", "How often each balai asks"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListTracingBudgets(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, b := range page.Items {
				rows = append(rows, []string{b.Balai, number(b.Today), number(b.Daily), number(b.Month), spaced(number(b.Most), b.MostAt)})
			}
			return a.show(page, a.columns("BALAI|HARI INI|JATAH|30 HARI|TERTINGGI", "BALAI|TODAY|BUDGET|30 DAYS|HIGHEST"), rows)
		})
}
