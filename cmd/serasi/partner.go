package main

import (
	"context"
	"io"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) partnerVerb() *cobra.Command {
	return a.group("partner", a.t("Mitra: kiriman mereka, akun, tempat kosong", "Partners: what they sent, accounts, free places"),
		a.partnerListVerb(), a.partnerAddVerb(), a.partnerChangeVerb(), a.partnerInstitutionsVerb(),
		a.partnerSentVerb(), a.partnerEnterVerb(),
		a.signedInVerb("show ID", a.t("Satu kiriman", "One referral"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.GetInbound(ctx, args[0]))
			}),
		a.partnerDecideVerb("accept", a.t("Terima kiriman dan buka kasusnya", "Accept a referral and open its case")),
		a.partnerDecideVerb("decline", a.t("Tolak kiriman", "Decline a referral")),
		a.signedInVerb("consent ID WHO", a.t("Catat siapa yang setuju mitra dikabari", "Record who agrees that the partner hears back"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.ConsentInbound(ctx, args[0], client.ReferralConsent{Agrees: args[1]}))
			}),
		a.signedInVerb("write ID TEXT", a.t("Kirim pesan kepada mitra", "Send the partner a message"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showInbound(c.WriteInbound(ctx, args[0], client.NewPartnerMessage{Message: args[1]}))
			}),
		a.partnerSettleVerb(), a.partnerScansVerb(), a.partnerAttachVerb(),
		a.signedInVerb("scan PARTNER SCAN", a.t("Tulis isi pindaian ke keluaran standar", "Write a scan to standard output"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.printFile(c.GetPartnerScan(ctx, args[0], args[1]))
			}),
		a.signedInVerb("detach PARTNER SCAN", a.t("Hapus pindaian", "Remove a scan"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return c.DropPartnerScan(ctx, args[0], args[1])
			}),
		a.partnerPlacesVerb(), a.partnerAccountsVerb(), a.partnerInviteVerb(),
		a.signedInVerb("link ACCOUNT", a.t("Tautan untuk kata sandi baru", "A link for a new password"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showPartnerAccount(c.LinkPartnerAccount(ctx, args[0]))
			}),
		a.signedInVerb("disable ACCOUNT", a.t("Tutup akun mitra", "Close the account of a partner"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showPartnerAccount(c.ChangePartnerAccount(ctx, args[0], client.PartnerAccountChange{Disabled: true}))
			}),
	)
}

func (a *app) partnerListVerb() *cobra.Command {
	var asCSV bool
	cmd := a.signedInVerb("list", a.t("Mitra dan kodenya", "Partners and their codes"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			if asCSV {
				return a.printFile(c.ListPartnersCSV(ctx, client.ListPartnersCSVQuery{}))
			}
			page, err := c.ListPartners(ctx, client.ListPartnersQuery{})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, p := range page.Items {
				rows = append(rows, []string{p.Code, p.Name, p.Kind, p.Grade, p.GradeUntil})
			}
			return a.show(page, a.columns("KODE|NAMA|JENIS|AKREDITASI|SAMPAI", "CODE|NAME|KIND|GRADE|UNTIL"), rows)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}

func (a *app) partnerScansVerb() *cobra.Command {
	return a.signedInVerb("scans PARTNER", a.t("Pindaian perjanjian sebuah mitra", "The scans of a partner's agreements"),
		func(ctx context.Context, c *client.Client, args []string) error {
			p, err := c.GetPartner(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, s := range p.Scans {
				rows = append(rows, []string{s.ID, s.Title, s.Media, when(s.At)})
			}
			page := client.Page[client.AgreementScan]{Items: append([]client.AgreementScan{}, p.Scans...)}
			return a.show(page, a.columns("ID|JUDUL|JENIS|DISIMPAN", "ID|TITLE|TYPE|ADDED"), rows)
		})
}

func (a *app) partnerAttachVerb() *cobra.Command {
	var in client.AddPartnerScanInput
	cmd := a.signedInVerb("attach PARTNER FILE", a.t("Simpan pindaian perjanjian", "Keep the scan of an agreement"),
		func(ctx context.Context, c *client.Client, args []string) error {
			file, err := os.Open(args[1])
			if err != nil {
				return usage("FILE", "%v", err)
			}
			defer func() { _ = file.Close() }() // only read
			scan, err := c.AddPartnerScan(ctx, args[0], in, client.File{Content: file})
			if err != nil {
				return err
			}
			return a.facts(scan, "ID", scan.ID, a.t("Judul", "Title"), scan.Title)
		})
	cmd.Flags().StringVar(&in.Title, "title", "", a.t("judul atau nomor perjanjian", "title or number of the agreement"))
	return cmd
}

func (a *app) partnerSettleVerb() *cobra.Command {
	var in client.ReferralReading
	cmd := a.signedInVerb("settle ID", a.t("Kabar sudah dibaca atau disampaikan", "The news was read, or told"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showInbound(c.SettleInbound(ctx, args[0], in))
		})
	cmd.Flags().IntVar(&in.Seen, "seen", 0, a.t("jumlah kabar masuk menurut partner show", "the count of arrivals that partner show gave"))
	cmd.Flags().BoolVar(&in.Reviewed, "reviewed", false,
		a.t("rujukan dari --filter review sudah diperiksa", "a referral from --filter review has been checked"))
	return cmd
}

func (a *app) partnerSentVerb() *cobra.Command {
	var q client.ListInboundQuery
	cmd := listVerb[client.InboundReferral]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.InboundReferral], error) {
			q.Cursor = cursor
			page, err := c.ListInbound(ctx, q)
			return client.Page[client.InboundReferral]{Items: page.Items, Next: page.Next}, err
		},
		csv: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListInboundCSV(ctx, client.ListInboundCSVQuery{Filter: q.Filter, Partner: q.Partner, Number: q.Number})
		},
		columns: a.columns("ID|MITRA|NOMOR|KEADAAN|KASUS|KEWAJIBAN|BATAS", "ID|PARTNER|NUMBER|STATE|CASE|OWED|DUE"),
		row: func(r client.InboundReferral) []string {
			return []string{r.ID, r.PartnerName, r.Number, r.State, r.CaseNumber, r.Owed, when(r.Due)}
		},
	}.command(a, "sent", a.t("Kiriman mitra dan kewajiban balai", "What partners sent, and what the balai owes them"))
	cmd.Flags().StringVar(&q.Filter, "filter", "", "owed, accepted, declined, withdrawn, review")
	cmd.Flags().StringVar(&q.Partner, "partner", "", a.t("kode mitra", "code of a partner"))
	cmd.Flags().StringVar(&q.Number, "number", "", a.t("nomor dari mitra", "the partner's own number"))
	return cmd
}

func (a *app) partnerEnterVerb() *cobra.Command {
	var in client.PaperReferral
	cmd := a.signedInVerb("enter PARTNER NUMBER", a.t("Catat surat masuk dari mitra", "Enter what a partner sent on paper"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Partner, in.Number = args[0], args[1]
			return a.showInbound(c.EnterInbound(ctx, in))
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.t("nama orangnya", "name of the person"))
	cmd.Flags().StringVar(&in.Need, "need", "", a.t("yang dibutuhkan", "what is needed"))
	cmd.Flags().StringVar(&in.Urgency, "urgency", "", "24h, 3d, normal")
	cmd.Flags().StringVar(&in.Bidang, "bidang", "", "rehabilitasi, jaminan, pemberdayaan, kemiskinan")
	cmd.Flags().BoolVar(&in.Recommends, "recommends", false, a.t("ini surat rekomendasi", "it is a letter of recommendation"))
	cmd.Flags().StringSliceVar(&in.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	return cmd
}

func (a *app) partnerDecideVerb(verb, short string) *cobra.Command {
	in := client.ReferralDecision{Accept: verb == "accept"}
	cmd := a.signedInVerb(verb+" ID", short, func(ctx context.Context, c *client.Client, args []string) (err error) {
		if in.Known != "" {
			if in.Known, err = a.caseID(ctx, c, in.Known); err != nil {
				return err
			}
		}
		return a.showInbound(c.DecideInbound(ctx, args[0], in))
	})
	if in.Accept {
		cmd.Flags().StringVar(&in.Known, "known", "", a.t("kasus orang yang sama di balai ini", "a case of the same person at this balai"))
	}
	cmd.Flags().StringVar(&in.Text, "text", "", a.t("jawaban untuk mitra", "the answer for the partner"))
	cmd.Flags().StringVar(&in.Agrees, "agrees", "",
		a.t("siapa yang setuju mitra dikabari", "who agrees that the partner hears back")+": person, guardian")
	return cmd
}

func (a *app) showInbound(r client.InboundReferral, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		"ID", r.ID,
		a.t("Mitra", "Partner"), r.PartnerName,
		a.t("Nomor", "Number"), r.Number,
		a.t("Nama", "Name"), r.Name,
		a.t("Kebutuhan", "Need"), r.Need,
		a.t("Keadaan", "State"), r.State + yesNo(r.Recalled, a.t(", lalu ditarik mitra", ", then withdrawn by the partner"), ""),
		a.t("Kabar masuk", "Arrivals"), strconv.Itoa(r.Arrivals),
		a.t("Kasus", "Case"), r.CaseNumber,
		a.t("Kewajiban", "Owed"), r.Owed,
		a.t("Batas", "Due"), when(r.Due),
	}
	if r.Review != "" {
		pairs = append(pairs, a.t("Perlu diperiksa", "To check"), r.Review+" "+r.Twin)
	}
	for _, m := range r.Messages {
		pairs = append(pairs, when(m.At), m.By+": "+m.Text)
	}
	for _, v := range r.Visits {
		pairs = append(pairs, v.Day, v.Condition)
	}
	return a.facts(r, pairs...)
}

func (a *app) partnerPlacesVerb() *cobra.Command {
	var in client.FreePlaces
	cmd := a.signedInVerb("places PARTNER", a.t("Umumkan tempat kosong sebuah LKS", "Tell all balai the free places of an LKS"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.SetPartnerPlaces(ctx, args[0], in)
		})
	cmd.Flags().IntVar(&in.Total, "total", -1, a.t("semua tempat", "all places"))
	cmd.Flags().IntVar(&in.Free, "free", -1, a.t("kosong hari ini", "free today"))
	return cmd
}

func (a *app) partnerAccountsVerb() *cobra.Command {
	var asCSV bool
	cmd := a.signedInVerb("accounts PARTNER", a.t("Akun sebuah mitra", "The accounts of a partner"),
		func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.printFile(c.ListPartnerAccountsCSV(ctx, args[0]))
			}
			page, err := c.ListPartnerAccounts(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, u := range page.Items {
				rows = append(rows, []string{u.ID, u.Login, u.Name, u.Role, yesNo(u.Disabled, a.t("ditutup", "closed"), "")})
			}
			return a.show(page, a.columns("ID|AKUN|NAMA|PERAN|KEADAAN", "ID|LOGIN|NAME|ROLE|STATE"), rows)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}

func (a *app) partnerInviteVerb() *cobra.Command {
	var in client.NewPartnerAccount
	cmd := a.signedInVerb("invite PARTNER LOGIN", a.t("Buat akun untuk orang dari mitra", "Make an account for somebody of a partner"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Login = args[1]
			return a.showPartnerAccount(c.AddPartnerAccount(ctx, args[0], in))
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.t("nama lengkap", "full name"))
	cmd.Flags().StringVar(&in.Role, "role", "", "fasilitator, front office, back office, staf, kepala bidang, manajer")
	return cmd
}

func (a *app) showPartnerAccount(u client.PartnerAccount, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{"ID", u.ID, a.t("Akun", "Login"), u.Login + yesNo(u.Disabled, a.t(" (ditutup)", " (closed)"), "")}
	if u.Link != nil {
		pairs = append(pairs, a.t("Tautan di halaman umum", "Link at the public address"), "/meja/awal#"+u.Link.Code)
	}
	return a.facts(u, pairs...)
}
