package handoffcmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/referrals/custody"
)

func (a Commands) CustodyCommand() *cobra.Command {
	return a.Group("custody", a.T("Bukti balai mana yang bertanggung jawab, untuk pengadilan", "Proof of which balai was responsible, for a court"),
		a.custodyShow(), a.custodyFile(), a.custodyVerify())
}

func (a Commands) custodyShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CASE", Args: cobra.ExactArgs(1),
		Short: a.T("Siapa bertanggung jawab, dari kapan sampai kapan", "Who was responsible from when to when"),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.showCustody(c.GetCustodySheet(ctx, id))
		}),
	}
}

func (a Commands) custodyFile() *cobra.Command {
	return &cobra.Command{
		Use: "file CASE", Args: cobra.ExactArgs(1),
		Short: a.T("Cetak berkas buktinya, dengan balai lain sebagai saksi", "Print the file that proves it, with other balai as witnesses"),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.PrintFile(c.GetCustodyFile(ctx, id))
		}),
	}
}

func (a Commands) custodyVerify() *cobra.Command {
	var federation string
	var alone bool
	cmd := &cobra.Command{
		Use: "verify FILE", Args: cobra.ExactArgs(1),
		Short: a.T("Periksa berkas bukti; tanpa server dan tanpa jaringan", "Check such a file; needs no node and no network"),
		RunE:  func(_ *cobra.Command, args []string) error { return a.verifyCustody(args[0], federation, alone) },
	}
	f := cmd.Flags()
	f.StringVar(&federation, "federation", "", a.T("kode verifikasi federasi, dari serasi federation di balai lain; wajib",
		"fingerprint of the federation, from serasi federation at another balai; needed"))
	f.BoolVar(&alone, "without-witness", false, a.T("terima berkas yang hanya ditandatangani penerbitnya", "accept a file that only its issuer has signed"))
	return cmd
}

func (a Commands) verifyCustody(path, federation string, alone bool) error {
	if federation == "" {
		return exit.Usagef("--federation", "%s", a.T("wajib diisi, sebab siapa pun bisa mendirikan federasi dan membuat berkas seperti ini. Mintalah kode verifikasinya dari balai lain, bukan dari penerbit berkas",
			"is needed, because anybody can found a federation and make such a file. Get the fingerprint from another balai than the issuer"))
	}
	if err := custody.CheckFingerprint(federation); err != nil {
		return exit.Usagef("--federation", "%s", a.Explain(err).Message)
	}
	file, err := files.ReadAtMost(path, custody.MaxFile+1)
	if err != nil {
		return exit.Usagef("FILE", "%s", exit.Reason(err))
	}
	s, err := cli.Convert[client.CustodySheet](custody.Verify(file, federation))
	if err == nil && len(s.Witnesses) == 0 && !alone {
		return &exit.Error{
			Code: exit.Failed,
			Message: fmt.Sprintf(a.T("belum terbukti: tidak ada balai lain yang menjadi saksi. Siapa pun yang memegang kunci %s, juga yang sudah dicabut, bisa membuat berkas ini",
				"not proven: no other balai is a witness. Whoever has a key of %s, also a revoked one, can have made this file"), s.Issuer),
			Hint: a.T("Mintalah berkas baru. Untuk tetap membacanya: --without-witness", "Ask for a new file. To read this one all the same: --without-witness"),
		}
	}
	if err := a.showCustody(s, err); err != nil {
		return err
	}
	a.tellWhatHolds(s)
	return nil
}

// tellWhatHolds is the verdict on a whole file.
func (a Commands) tellWhatHolds(s client.CustodySheet) {
	if len(s.Witnesses) == 0 {
		a.Tell(a.Paint(terminal.Amber, a.T("Tanda tangannya cocok, tetapi tanpa saksi. Waktunya, dan bahwa tidak ada kejadian lain sampai %s, hanya keterangan %s.",
			"The signatures fit, but there is no witness. The times, and that nothing else happened until %s, are the word of %s alone.")), a.Time(s.Until), s.Issuer)
		return
	}
	a.Tell(a.Paint(terminal.Green, a.T("Utuh: setiap tanda tangan cocok. Berlaku sampai %s; yang terjadi sesudahnya tidak tercakup.",
		"Whole: every signature fits. It holds until %s, and says nothing of what came later.")), a.Time(s.Until))
	last := s.Periods[len(s.Periods)-1].Balai
	if last != s.Issuer && !slices.ContainsFunc(s.Witnesses, func(w client.CustodyWitness) bool { return w.Balai == last }) {
		a.Tell(a.Paint(terminal.Amber, a.T("%s, yang terakhir bertanggung jawab, bukan saksi berkas ini.", "%s, which was responsible last, is no witness of this file.")), last)
	}
}

func (a Commands) showCustody(s client.CustodySheet, err error) error {
	if err != nil {
		return err
	}
	facts := []string{
		a.T("Kasus", "Case"), s.Number, a.T("Diterbitkan oleh", "Issued by"), s.Issuer, a.T("Berlaku sampai", "Holds until"), a.Time(s.Until),
		a.T("Kode riwayat", "Code of the history"), s.Code, a.T("Tanda kasus di semua balai", "Mark of the case at all balai"), s.Handle,
		a.T("Federasi", "Federation"), s.Federation,
		a.T("Peristiwa terakhir", "Last event"), format.Number(s.Event) + ":" + format.Prefix(s.EventHash, 16),
		a.T("Rujukan yang tidak jadi", "Offers that moved nothing"), format.IfPositive(s.Failed), a.T("Sedang dirujuk ke", "On offer to"), s.OfferedTo,
		a.T("Ditutup, menurut penerbit", "Closed, by the issuer's word"), a.Time(s.Closed),
	}
	for _, w := range s.Witnesses {
		facts = append(facts, a.T("Saksi", "Witness"), w.Balai+a.T(", sampai ", ", until ")+a.Time(w.Until))
	}
	if err := a.Facts(s, facts...); err != nil || a.Output == "json" {
		return err
	}
	how := map[string]string{
		"opened":     a.T("membuka kasus, menurut keterangannya sendiri", "opened the case, by its own word"),
		"first":      a.T("sudah memegangnya sebelum ini", "had it already before this"),
		"received":   a.T("serah terima", "handover"),
		"reassigned": a.T("keputusan admin pusat", "decision of the officers"),
	}
	var periods, signatures [][]string
	for _, p := range s.Periods {
		periods = append(periods, []string{p.Balai, a.Time(p.From), a.Time(p.Until), how[p.How]})
		for _, sig := range p.Signatures {
			signatures = append(signatures, []string{sig.Act, format.Either(sig.Balai == "", a.T("petugas", "officer"), sig.Balai),
				a.Time(sig.Time), format.Number(sig.Event), sig.Key, format.Prefix(sig.Signature, 16)})
		}
	}
	if err := a.Table(a.Columns("BALAI|DARI|SAMPAI|DASAR", "BALAI|FROM|UNTIL|HOW"), periods); err != nil || signatures == nil {
		return err
	}
	return a.Table(a.Columns("LANGKAH|OLEH|WAKTU|PERISTIWA|KUNCI|TANDA TANGAN", "STEP|BY|TIME|EVENT|KEY|SIGNATURE"), signatures)
}
