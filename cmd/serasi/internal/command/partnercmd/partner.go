package partnercmd

import (
	"context"
	"io"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) PartnerCommand() *cobra.Command {
	return a.Group("partner", a.T("Mitra: kiriman mereka, akun, tempat kosong", "Partners: what they sent, accounts, free places"),
		a.partnerListVerb(), a.partnerAddVerb(), a.partnerChangeVerb(), a.partnerInstitutionsVerb(),
		a.partnerSentVerb(), a.partnerEnterVerb(),
		a.SignedInCommand("show ID", a.T("Satu kiriman", "One referral"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.GetInbound(ctx, args[0]))
			}),
		a.partnerDecideVerb("accept", a.T("Terima kiriman dan buka kasusnya", "Accept a referral and open its case")),
		a.partnerDecideVerb("decline", a.T("Tolak kiriman", "Decline a referral")),
		a.SignedInCommand("consent ID WHO", a.T("Catat siapa yang setuju mitra diberi tahu", "Record who agrees that the partner hears back"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.ConsentInbound(ctx, args[0], client.ReferralConsent{Agrees: args[1]}))
			}),
		a.SignedInCommand("write ID TEXT", a.T("Kirim pesan kepada mitra", "Send the partner a message"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.WriteInbound(ctx, args[0], client.NewPartnerMessage{Message: args[1]}))
			}),
		a.partnerSettleVerb(), a.partnerScansVerb(), a.partnerAttachVerb(),
		a.SignedInCommand("scan PARTNER SCAN", a.T("Tulis isi pindaian ke keluaran standar", "Write a scan to standard output"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.PrintFile(c.GetPartnerScan(ctx, args[0], args[1]))
			}),
		a.SignedInCommand("detach PARTNER SCAN", a.T("Hapus pindaian", "Remove a scan"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return c.DropPartnerScan(ctx, args[0], args[1])
			}),
		a.partnerPlacesVerb(), a.partnerAccountsVerb(), a.partnerInviteVerb(),
		a.SignedInCommand("link ACCOUNT", a.T("Tautan untuk kata sandi baru", "A link for a new password"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showPartnerAccount(c.LinkPartnerAccount(ctx, args[0]))
			}),
		a.SignedInCommand("disable ACCOUNT", a.T("Tutup akun mitra", "Close the account of a partner"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showPartnerAccount(c.ChangePartnerAccount(ctx, args[0], client.PartnerAccountChange{Disabled: true}))
			}),
	)
}

func (a Commands) partnerListVerb() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("list", a.T("Mitra dan kodenya", "Partners and their codes"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			if asCSV {
				return a.PrintFile(c.ListPartnersCSV(ctx, client.ListPartnersCSVQuery{}))
			}
			page, err := c.ListPartners(ctx, client.ListPartnersQuery{})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, p := range page.Items {
				rows = append(rows, []string{p.Code, p.Name, p.Kind, p.Grade, p.GradeUntil})
			}
			return a.Show(page, a.Columns("KODE|NAMA|JENIS|AKREDITASI|SAMPAI", "CODE|NAME|KIND|GRADE|UNTIL"), rows)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}

func (a Commands) partnerScansVerb() *cobra.Command {
	return a.SignedInCommand("scans PARTNER", a.T("Pindaian perjanjian sebuah mitra", "The scans of a partner's agreements"),
		func(ctx context.Context, c *client.Client, args []string) error {
			p, err := c.GetPartner(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, s := range p.Scans {
				rows = append(rows, []string{s.ID, s.Title, s.Media, a.Time(s.At)})
			}
			page := client.Page[client.AgreementScan]{Items: append([]client.AgreementScan{}, p.Scans...)}
			return a.Show(page, a.Columns("ID|JUDUL|JENIS|DISIMPAN", "ID|TITLE|TYPE|ADDED"), rows)
		})
}

func (a Commands) partnerAttachVerb() *cobra.Command {
	var in client.AddPartnerScanInput
	cmd := a.SignedInCommand("attach PARTNER FILE", a.T("Simpan pindaian perjanjian", "Keep the scan of an agreement"),
		func(ctx context.Context, c *client.Client, args []string) error {
			file, err := os.Open(args[1])
			if err != nil {
				return exit.Usagef("FILE", "%v", err)
			}
			defer func() { _ = file.Close() }() // only read
			scan, err := c.AddPartnerScan(ctx, args[0], in, client.File{Content: file})
			if err != nil {
				return err
			}
			return a.Facts(scan, "ID", scan.ID, a.T("Judul", "Title"), scan.Title)
		})
	cmd.Flags().StringVar(&in.Title, "title", "", a.T("judul atau nomor perjanjian", "title or number of the agreement"))
	return cmd
}

func (a Commands) partnerSettleVerb() *cobra.Command {
	var in client.ReferralReading
	cmd := a.SignedInCommand("settle ID", a.T("Pesan sudah dibaca atau disampaikan", "The message was read, or told"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showInbound(c.SettleInbound(ctx, args[0], in))
		})
	cmd.Flags().IntVar(&in.Seen, "seen", 0, a.T("jumlah pesan masuk menurut partner show", "the count of arrivals that partner show gave"))
	cmd.Flags().BoolVar(&in.Reviewed, "reviewed", false,
		a.T("rujukan dari --filter review sudah diperiksa", "a referral from --filter review has been checked"))
	return cmd
}

func (a Commands) partnerSentVerb() *cobra.Command {
	var q client.ListInboundQuery
	cmd := cli.List[client.InboundReferral]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.InboundReferral], error) {
			q.Cursor = cursor
			page, err := c.ListInbound(ctx, q)
			return client.Page[client.InboundReferral]{Items: page.Items, Next: page.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListInboundCSV(ctx, client.ListInboundCSVQuery{Filter: q.Filter, Partner: q.Partner, Number: q.Number})
		},
		Columns: a.Columns("ID|MITRA|NOMOR|STATUS|KASUS|KEWAJIBAN|BATAS", "ID|PARTNER|NUMBER|STATE|CASE|OWED|DUE"),
		Row: func(r client.InboundReferral) []string {
			return []string{r.ID, r.PartnerName, r.Number, r.State, r.CaseNumber, r.Owed, a.Time(r.Due)}
		},
	}.Command(a.App, "sent", a.T("Kiriman mitra dan kewajiban balai", "What partners sent, and what the balai owes them"))
	cmd.Flags().StringVar(&q.Filter, "filter", "", "owed, accepted, declined, withdrawn, review")
	cmd.Flags().StringVar(&q.Partner, "partner", "", a.T("kode mitra", "code of a partner"))
	cmd.Flags().StringVar(&q.Number, "number", "", a.T("nomor dari mitra", "the partner's own number"))
	return cmd
}

func (a Commands) partnerEnterVerb() *cobra.Command {
	var in client.PaperReferral
	cmd := a.SignedInCommand("enter PARTNER NUMBER", a.T("Catat surat masuk dari mitra", "Enter what a partner sent on paper"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Partner, in.Number = args[0], args[1]
			return a.showInbound(c.EnterInbound(ctx, in))
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.T("nama calon PM", "name of the person"))
	cmd.Flags().StringVar(&in.Need, "need", "", a.T("yang dibutuhkan", "what is needed"))
	cmd.Flags().StringVar(&in.Urgency, "urgency", "", "24h, 3d, normal")
	cmd.Flags().StringVar(&in.Bidang, "bidang", "", "rehabilitasi, jaminan, pemberdayaan, kemiskinan")
	cmd.Flags().BoolVar(&in.Recommends, "recommends", false, a.T("ini surat rekomendasi", "it is a letter of recommendation"))
	cmd.Flags().StringSliceVar(&in.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	return cmd
}

func (a Commands) partnerDecideVerb(verb, short string) *cobra.Command {
	in := client.ReferralDecision{Accept: verb == "accept"}
	cmd := a.SignedInCommand(verb+" ID", short, func(ctx context.Context, c *client.Client, args []string) (err error) {
		if in.Known != "" {
			if in.Known, err = a.CaseID(ctx, c, in.Known); err != nil {
				return err
			}
		}
		return a.showInbound(c.DecideInbound(ctx, args[0], in))
	})
	if in.Accept {
		cmd.Flags().StringVar(&in.Known, "known", "", a.T("kasus orang yang sama di balai ini", "a case of the same person at this balai"))
	}
	cmd.Flags().StringVar(&in.Text, "text", "", a.T("jawaban untuk mitra", "the answer for the partner"))
	cmd.Flags().StringVar(&in.Agrees, "agrees", "",
		a.T("siapa yang setuju mitra diberi tahu", "who agrees that the partner hears back")+": person, guardian")
	return cmd
}

func (a Commands) showInbound(r client.InboundReferral, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		"ID", r.ID,
		a.T("Mitra", "Partner"), r.PartnerName,
		a.T("Nomor", "Number"), r.Number,
		a.T("Nama", "Name"), r.Name,
		a.T("Kebutuhan", "Need"), r.Need,
		a.T("Status", "State"), r.State + format.Either(r.Recalled, a.T(", lalu ditarik mitra", ", then withdrawn by the partner"), ""),
		a.T("Pesan masuk", "Arrivals"), strconv.Itoa(r.Arrivals),
		a.T("Kasus", "Case"), r.CaseNumber,
		a.T("Kewajiban", "Owed"), r.Owed,
		a.T("Batas", "Due"), a.Time(r.Due),
	}
	if r.Review != "" {
		pairs = append(pairs, a.T("Perlu diperiksa", "To check"), r.Review+" "+r.Twin)
	}
	for _, m := range r.Messages {
		pairs = append(pairs, a.Time(m.At), m.By+": "+m.Text)
	}
	for _, v := range r.Visits {
		pairs = append(pairs, v.Day, v.Condition)
	}
	return a.Facts(r, pairs...)
}

func (a Commands) partnerPlacesVerb() *cobra.Command {
	var in client.FreePlaces
	cmd := a.SignedInCommand("places PARTNER", a.T("Umumkan tempat kosong sebuah LKS", "Tell all balai the free places of an LKS"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.SetPartnerPlaces(ctx, args[0], in)
		})
	cmd.Flags().IntVar(&in.Total, "total", -1, a.T("semua tempat", "all places"))
	cmd.Flags().IntVar(&in.Free, "free", -1, a.T("kosong hari ini", "free today"))
	return cmd
}

func (a Commands) partnerAccountsVerb() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("accounts PARTNER", a.T("Akun sebuah mitra", "The accounts of a partner"),
		func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.PrintFile(c.ListPartnerAccountsCSV(ctx, args[0]))
			}
			page, err := c.ListPartnerAccounts(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, u := range page.Items {
				rows = append(rows, []string{u.ID, u.Login, u.Name, u.Role, format.Either(u.Disabled, a.T("ditutup", "closed"), "")})
			}
			return a.Show(page, a.Columns("ID|AKUN|NAMA|PERAN|STATUS", "ID|LOGIN|NAME|ROLE|STATE"), rows)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}

func (a Commands) partnerInviteVerb() *cobra.Command {
	var in client.NewPartnerAccount
	cmd := a.SignedInCommand("invite PARTNER LOGIN", a.T("Buat akun untuk orang dari mitra", "Make an account for somebody of a partner"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Login = args[1]
			return a.showPartnerAccount(c.AddPartnerAccount(ctx, args[0], in))
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.T("nama lengkap", "full name"))
	cmd.Flags().StringVar(&in.Role, "role", "", "fasilitator, front office, back office, staf, kepala bidang, manajer")
	return cmd
}

func (a Commands) showPartnerAccount(u client.PartnerAccount, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{"ID", u.ID, a.T("Akun", "Login"), u.Login + format.Either(u.Disabled, a.T(" (ditutup)", " (closed)"), "")}
	if u.Link != nil {
		pairs = append(pairs, a.T("Tautan di halaman publik", "Link at the public address"), "/meja/awal#"+u.Link.Code)
	}
	return a.Facts(u, pairs...)
}
