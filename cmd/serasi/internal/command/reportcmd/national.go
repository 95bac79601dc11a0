package reportcmd

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/office/report/national"
	"serasi/node/server"
)

func (a Commands) NationalCommand() *cobra.Command {
	return a.Group("national",
		a.T("Angka seluruh Indonesia, dari laporan semua balai", "National figures, from the monthly reports of all balai"),
		a.nationalShow(), a.nationalFile(), a.nationalOwn(), a.nationalCorrect(), a.nationalEnter(), a.nationalWithdraw(), a.nationalVerify())
}

// countText writes a lower bound as >=12, what is hidden as ?, and what is not counted as nothing.
func countText(figures map[string]client.CountryCount, code string) string {
	switch c, counted := figures[code]; {
	case !counted:
		return ""
	case c.Least && c.N == 0:
		return "?"
	default:
		return format.Either(c.Least, ">=", "") + format.Number(c.N)
	}
}

func flowTexts(figures map[string]client.CountryCount) []string {
	return []string{countText(figures, "open"), countText(figures, "in"), countText(figures, "out"), countText(figures, "close")}
}

// showBalai prints a line for each balai, and one for their sum if there is one.
func (a Commands) showBalai(v any, balai []client.CountryBalai, total map[string]client.CountryCount) error {
	states := map[string]string{
		"signed": a.T("ditandatangani", "signed"), "entered": a.T("dari tabel", "entered"),
		"flawed": a.T("tidak cocok", "does not add up"), "missing": a.T("belum melapor", "missing"),
	}
	var rows [][]string
	for _, b := range balai {
		state := states[b.State]
		if b.Before {
			state = a.T("sebelum SERASI", "before SERASI")
		}
		if len(b.Lacks) > 0 && len(b.Figures) > 0 {
			state += a.T(", tanpa ", ", without ") + format.List(b.Lacks)
		}
		rows = append(rows, append([]string{b.Name, state, b.Signer, format.IfPositive(b.Revision)}, flowTexts(b.Figures)...))
	}
	if len(total) > 0 {
		rows = append(rows, append([]string{a.T("JUMLAH", "TOTAL"), "", "", ""}, flowTexts(total)...))
	}
	return a.Show(v, a.Columns("BALAI|STATUS|OLEH|VERSI|AWAL|MASUK|KELUAR|AKHIR", "BALAI|STATE|BY|REVISION|OPENING|IN|OUT|CLOSING"), rows)
}

func (a Commands) nationalShow() *cobra.Command {
	return &cobra.Command{
		Use: "show [MONTH]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Semua balai dalam satu bulan, triwulan, atau tahun", "All balai in a month, quarter or year; else the last month"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) (err error) {
			var country client.Country
			if len(args) == 0 {
				country, err = c.GetLatestCountry(ctx)
			} else {
				country, err = c.GetCountry(ctx, args[0])
			}
			if err != nil {
				return err
			}
			defer a.Tell(a.T("%s: %d dari %d balai dijumlah. Kode verifikasi: %s", "%s: %d of %d balai are counted. Fingerprint: %s"),
				country.Month, country.Total.Counted, country.Total.Expected, country.Fingerprint)
			return a.showBalai(country, country.Balai, country.Total.Figures)
		}),
	}
}

func (a Commands) nationalFile() *cobra.Command {
	var format string
	var blank bool
	short := a.T("Cetak berkas satu bulan", "Print the file of one month")
	cmd := a.SignedInCommand("file MONTH", short, func(ctx context.Context, c *client.Client, args []string) error {
		switch {
		case blank:
			return a.PrintFile(c.GetBlankBalaiTable(ctx, args[0], client.GetBlankBalaiTableQuery{Format: format}))
		case format == "signed":
			return a.PrintFile(c.DownloadCountryStatements(ctx, args[0]))
		}
		return a.PrintFile(c.DownloadCountry(ctx, args[0], client.DownloadCountryQuery{Format: format}))
	})
	cmd.Flags().StringVar(&format, "format", "csv", a.T("csv, xlsx, atau signed untuk national verify", "csv, xlsx, or signed for national verify"))
	cmd.Flags().BoolVar(&blank, "blank", false, a.T("tabel kosong untuk national enter", "the empty table for national enter"))
	return cmd
}

func (a Commands) showOwnMonth(own client.OwnMonth, err error) error {
	if err != nil {
		return err
	}
	codes := slices.Concat(slices.Collect(maps.Keys(own.Sent)), slices.Collect(maps.Keys(own.Correction)))
	var rows [][]string
	for _, code := range slices.Compact(slices.Sorted(slices.Values(codes))) {
		rows = append(rows, []string{code, countText(own.Sent, code), countText(own.Correction, code)})
	}
	switch {
	case own.Hash != "":
		defer a.Tell(a.T("Untuk mengirim ralat: serasi national correct %s %s", "To send the correction: serasi national correct %s %s"), own.Month, own.Hash)
	case own.Revision == 0:
		defer a.Tell("%s", a.T("Bulan ini belum dikirim.", "This month has not left yet."))
	}
	return a.Show(own, a.Columns("ANGKA|TERKIRIM|RALAT", "FIGURE|SENT|CORRECTION"), rows)
}

func (a Commands) nationalOwn() *cobra.Command {
	return a.SignedInCommand("own MONTH", a.T("Yang dikirim balai ini, dan isi ralatnya", "What this balai sent, and what a correction would say"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showOwnMonth(c.GetOwnMonth(ctx, args[0]))
		})
}

func (a Commands) nationalCorrect() *cobra.Command {
	return a.SignedInCommand("correct MONTH HASH", a.T("Kirim ralat yang ditunjukkan national own", "Send the correction that national own shows"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showOwnMonth(c.CorrectOwnMonth(ctx, args[0], client.CorrectOwnMonthInput{Hash: args[1]}))
		})
}

func (a Commands) nationalEnter() *cobra.Command {
	return a.SignedInCommand("enter MONTH FILE", a.T("Masukkan tabel dari balai tanpa server", "Enter the table of balai that have no node"),
		func(ctx context.Context, c *client.Client, args []string) error {
			f, err := os.Open(args[1])
			if err != nil {
				return a.CannotOpen(args[1], err)
			}
			defer func() { _ = f.Close() }() // only read
			entered, err := c.UploadBalaiTables(ctx, args[0], client.File{Name: filepath.Base(args[1]), Content: f})
			if err != nil {
				return err
			}
			return a.showBalai(entered, entered.Items, nil)
		})
}

func (a Commands) nationalWithdraw() *cobra.Command {
	return a.SignedInCommand("withdraw MONTH BALAI", a.T("Tarik tabel yang keliru dimasukkan", "Take back a table that was entered by mistake"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.WithdrawBalaiTable(ctx, args[0], client.WithdrawBalaiTableInput{Balai: args[1]})
		})
}

func (a Commands) nationalVerify() *cobra.Command {
	var federation, fingerprint string
	cmd := &cobra.Command{
		Use: "verify FILE", Args: cobra.ExactArgs(1),
		Short: a.T("Periksa tanda tangan di berkas satu bulan, tanpa server",
			"Check the signatures in a file of monthly reports, without a node"),
		Long: a.T(
			"Memeriksa setiap tanda tangan di berkas dari /nasional dan menjumlah lagi angkanya, tanpa server dan tanpa jaringan. Siapa pun bisa\nmendirikan federasi, jadi tambahkan --federation, atau --fingerprint dari halaman di balai mana pun, yang juga menunjukkan\nlaporan yang dihilangkan.",
			"Checks each signature in a file from /nasional and adds the figures up anew, with no node and no network. Anybody can found a\nfederation, so add --federation, or the --fingerprint from the page at any balai, which also shows a report that was left out."),
		RunE: func(_ *cobra.Command, args []string) error { return a.verifyMonth(args[0], federation, fingerprint) },
	}
	cmd.Flags().StringVar(&federation, "federation", "", a.T("kode verifikasi federasi, dari serasi federation di balai mana pun",
		"fingerprint of the federation, from serasi federation at any balai"))
	cmd.Flags().StringVar(&fingerprint, "fingerprint", "",
		a.T("kode verifikasi bulan itu, dari halaman atau cetakannya", "that of the month, from the page or its print"))
	return cmd
}

func (a Commands) verifyMonth(path, federation, fingerprint string) error {
	content, err := files.ReadAtMost(path, national.MaxProof+1)
	if err != nil {
		return a.CannotOpen(path, err)
	}
	v, keys, err := server.VerifyMonth(content)
	if err != nil {
		words, _ := cli.ErrorWords(a.Language(), err)
		return &exit.Error{Code: exit.Failed, Message: words, Cause: err}
	}
	byFederation, byMonth := a.Cmd.Flags().Changed("federation"), a.Cmd.Flags().Changed("fingerprint")
	if same, err := keys.AreOf(federation); byFederation && err != nil {
		return exit.Usagef("--federation", "%s", a.Explain(err).Message)
	} else if byFederation && !same {
		return exit.Errorf(a.T("berkas ini dari federasi lain, %s: tidak membuktikan apa pun", "this file is of another federation, %s: it proves nothing"), keys.Fingerprint)
	}
	if digits := strings.NewReplacer("-", "", " ", ""); byMonth && !strings.EqualFold(digits.Replace(fingerprint), digits.Replace(v.Fingerprint)) {
		return &exit.Error{
			Code: exit.Failed,
			Message: fmt.Sprintf(a.T("kode verifikasi berkas ini %s: isinya lain dari yang ada di balai itu",
				"the fingerprint of this file is %s: it holds other reports than that balai"), v.Fingerprint),
			Hint: a.T("Kalau sejak itu ada laporan atau ralat baru, unduh lagi berkasnya.",
				"If a report or a correction has come since, download the file again."),
		}
	}
	shown, err := cli.Convert[struct {
		Balai []client.CountryBalai
		Total map[string]client.CountryCount
	}](v, nil)
	if err != nil {
		return err
	}
	defer a.tellVerified(v, byFederation || byMonth)
	return a.showBalai(v, shown.Balai, shown.Total)
}

func (a Commands) tellVerified(v national.Verified, anchored bool) {
	a.Tell(a.T("%s: %d tanda tangan cocok dengan isinya. Kode verifikasi: %s", "%s: %d signatures fit what they sign. Fingerprint: %s"),
		v.Month, v.Statements, v.Fingerprint)
	if anchored {
		a.Tell("%s", a.Paint(terminal.Green, a.T("Asli: kuncinya milik balai-balai itu.", "Genuine: the keys are those of the balai.")))
	} else {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Federasinya belum diperiksa: tambahkan --federation atau --fingerprint.", "The federation was not checked: add --federation or --fingerprint.")))
	}
}
