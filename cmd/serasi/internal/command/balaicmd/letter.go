package balaicmd

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/cases/letter"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server"
)

func (a Commands) LetterCommand() *cobra.Command {
	return a.Group("letter", a.T("Surat: asli atau tidak", "Letters: genuine or not"), a.letterVerify(), a.letterRoster())
}

// maxLetter bounds the file of a letter, in bytes.
const maxLetter = 500_000

func (a Commands) letterVerify() *cobra.Command {
	var p letter.Proof
	var roster string
	var offline bool
	cmd := &cobra.Command{
		Use: "verify [FILE|-]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Periksa keaslian surat: dari berkas, teks kode QR, atau nomor dan kode", "Check a letter: by its file, the text of its QR code, or number and code"),
		Long: a.T(
			"Tanpa --roster dan --offline server yang berjalan ditanya; server itu juga tahu surat mana yang dicabut.\nDengan --roster FILE cukup daftar kunci (serasi letter roster), tanpa server dan tanpa jaringan.",
			"Without --roster and --offline the running node is asked, which also knows what was revoked.\nWith --roster FILE a list of keys is enough (serasi letter roster): no node, no network."),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				text, err := a.letterFile(args[0])
				if err != nil {
					return err
				}
				p.File = text
			}
			if p.File == "" && p.QR == "" && p.Code == "" {
				return exit.Usagef("FILE", "%s", a.T("beri berkas surat, --qr, atau --code dengan --number", "give the file of a letter, --qr, or --code with --number"))
			}
			v, err := a.verifyLetter(cmd, p, roster, offline)
			if err != nil {
				return err
			}
			return a.tellVerdict(v)
		},
	}
	f := cmd.Flags()
	f.StringVar(&p.QR, "qr", "", a.T("teks kode QR", "text of the QR code"))
	f.StringVar(&p.Number, "number", "", a.T("nomor surat", "number of the letter"))
	f.StringVar(&p.Code, "code", "", a.T("kode surat, misalnya SRK-7K3M9Q2X", "code of the letter, such as SRK-7K3M9Q2X"))
	f.StringVar(&roster, "roster", "", a.T("berkas kunci balai", "file with the keys of balai"))
	f.BoolVar(&offline, "offline", false,
		a.T("pakai catatan antarbalai di folder data, tanpa server", "use the ledger in the data folder, without a node"))
	return cmd
}

func (a Commands) letterFile(path string) (string, error) {
	from := io.Reader(a.Stdin)
	if path != "-" {
		f, err := os.Open(path)
		if err != nil {
			return "", a.CannotOpen(path, err)
		}
		defer func() { _ = f.Close() }()
		from = f
	}
	b, err := io.ReadAll(io.LimitReader(from, maxLetter+1))
	switch {
	case err != nil:
		return "", fmt.Errorf("read the letter: %w", err)
	case len(b) > maxLetter:
		return "", exit.Usagef("FILE", "%s", a.T("terlalu besar untuk sebuah surat", "is too large for a letter"))
	}
	return string(b), nil
}

// verifyLetter asks the running node, or works from keys alone.
func (a Commands) verifyLetter(cmd *cobra.Command, p letter.Proof, roster string, offline bool) (v letter.Verdict, err error) {
	sealed := p.File != "" || p.QR != ""
	if !sealed && (roster != "" || offline) {
		return v, exit.Usagef("--code", "%s",
			a.T("nomor dan kode hanya dikenal server balai penerbit", "number and code are known to the node of the balai that wrote it"))
	}
	switch {
	case roster != "":
		b, err := files.ReadText(roster)
		if errors.Is(err, domain.Invalid) {
			return v, exit.Usagef("--roster", "%s", a.Reason(err))
		}
		if err != nil {
			return v, a.CannotOpen(roster, err)
		}
		r, err := server.ParseRoster(string(b))
		if err != nil {
			return v, exit.Usagef("--roster", "%s", err)
		}
		return r.VerifyLetter(p), nil
	case offline:
		r, err := server.LedgerRoster(a.Dir)
		if err != nil {
			return v, err
		}
		return r.VerifyLetter(p), nil
	}
	c, err := a.GuestClient()
	if err == nil {
		in := client.VerifyLetterInput{QR: p.QR, File: p.File, Number: p.Number, Code: p.Code}
		v, err = cli.Convert[letter.Verdict](c.VerifyLetter(cmd.Context(), in))
	}
	if f := exit.AsUnreachable(err); f != nil && sealed {
		f.Hint = a.T("Tanpa server: tambahkan --offline, atau --roster FILE", "Without a node: add --offline, or --roster FILE")
	}
	return v, err
}

// tellVerdict shows what was found. All but a genuine letter is a failure, so
// that scripts notice.
func (a Commands) tellVerdict(v letter.Verdict) error {
	words := map[string]string{
		"genuine":     a.T("ASLI", "GENUINE"),
		"not genuine": a.T("TIDAK ASLI", "NOT GENUINE"),
		"revoked":     a.T("DICABUT", "REVOKED"),
		"unknown":     a.T("TIDAK DIKENAL", "UNKNOWN"),
	}[v.Result]
	err := a.Facts(v, a.T("Hasil", "Result"), words, a.T("Sebab", "Why"), a.Translate(v.Why), a.T("Nomor", "Number"), v.Number,
		a.T("Tanggal", "Date"), v.Date,
		a.T("Dari", "From"), string(v.From), a.T("Kepada", "To"), v.To, a.T("Kode", "Code"), v.Code, a.T("Digantikan oleh", "Replaced by"), v.Replaced,
		a.T("Isi berkas", "Words of the file"), format.Either(v.File, a.T("ikut diperiksa", "compared too"), ""))
	if err != nil || v.Result == "genuine" {
		return err
	}
	return &exit.Error{Code: exit.Failed}
}

func (a Commands) letterRoster() *cobra.Command {
	return &cobra.Command{
		Use: "roster", Args: cobra.NoArgs,
		Short: a.T("Kunci semua balai dari catatan antarbalai, untuk memeriksa surat tanpa server",
			"The keys of all balai from the ledger, to check letters without a node"),
		RunE: func(*cobra.Command, []string) error {
			r, err := server.LedgerRoster(a.Dir)
			if err != nil {
				return err
			}
			rows := r.Lines()
			slices.SortFunc(rows, slices.Compare)
			if a.Output == "json" {
				return terminal.WriteJSON(a.Stdout, r)
			}
			for _, row := range rows {
				if _, err := fmt.Fprintln(a.Stdout, strings.Join(row, " ")); err != nil {
					return err
				}
			}
			return nil
		},
	}
}
