package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
	"serasi/node/custody"
)

func (a *app) custodyVerb() *cobra.Command {
	return a.group("custody", a.t("Bukti balai mana yang bertanggung jawab, untuk pengadilan", "Proof of which balai was responsible, for a court"),
		a.custodyShow(), a.custodyFile(), a.custodyVerify())
}

func (a *app) custodyShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CASE", Args: cobra.ExactArgs(1),
		Short: a.t("Siapa bertanggung jawab, dari kapan sampai kapan", "Who was responsible from when to when"),
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.showCustody(c.GetCustodySheet(ctx, id))
		}),
	}
}

func (a *app) custodyFile() *cobra.Command {
	return &cobra.Command{
		Use: "file CASE", Args: cobra.ExactArgs(1),
		Short:   a.t("Cetak berkas buktinya, dengan balai lain sebagai saksi", "Print the file that proves it, with other balai as witnesses"),
		Example: "  serasi custody file SRK-2026-00012 > SRK-2026-00012.serasi",
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.printFile(c.GetCustodyFile(ctx, id))
		}),
	}
}

func (a *app) custodyVerify() *cobra.Command {
	var federation string
	var alone bool
	cmd := &cobra.Command{
		Use: "verify FILE", Args: cobra.ExactArgs(1),
		Short:   a.t("Periksa berkas bukti; tanpa simpul dan tanpa jaringan", "Check such a file; needs no node and no network"),
		Example: "  serasi custody verify SRK-2026-00012.serasi --federation FINGERPRINT",
		RunE:    func(_ *cobra.Command, args []string) error { return a.verifyCustody(args[0], federation, alone) },
	}
	f := cmd.Flags()
	f.StringVar(&federation, "federation", "", a.t("sidik federasi, dari serasi federation di balai lain; wajib", "fingerprint of the federation, from serasi federation at another balai; needed"))
	f.BoolVar(&alone, "without-witness", false, a.t("terima berkas yang hanya ditandatangani penerbitnya", "accept a file that only its issuer has signed"))
	return cmd
}

func (a *app) verifyCustody(path, federation string, alone bool) error {
	if federation == "" {
		return usage("--federation", "%s", a.t("wajib diisi, sebab siapa pun bisa mendirikan federasi dan membuat berkas seperti ini. Mintalah sidiknya dari balai lain, bukan dari penerbit berkas",
			"is needed, because anybody can found a federation and make such a file. Get the fingerprint from another balai than the issuer"))
	}
	if err := custody.CheckFingerprint(federation); err != nil {
		return usage("--federation", "%s", a.explain(err).words)
	}
	file, err := readAtMost(path, custody.MaxFile+1)
	if err != nil {
		return usage("FILE", "%s", reason(err))
	}
	s, err := convert[client.CustodySheet](custody.Verify(file, federation))
	if err == nil && len(s.Witnesses) == 0 && !alone {
		return &failure{
			code: exitFailed,
			words: fmt.Sprintf(a.t("belum terbukti: tidak ada balai lain yang menjadi saksi. Siapa pun yang memegang kunci %s, juga yang sudah dicabut, bisa membuat berkas ini",
				"not proven: no other balai is a witness. Whoever has a key of %s, also a revoked one, can have made this file"), s.Issuer),
			hint: a.t("Mintalah berkas baru. Untuk tetap membacanya: --without-witness", "Ask for a new file. To read this one all the same: --without-witness"),
		}
	}
	if err := a.showCustody(s, err); err != nil {
		return err
	}
	a.tellWhatHolds(s)
	return nil
}

// tellWhatHolds is the verdict on a whole file.
func (a *app) tellWhatHolds(s client.CustodySheet) {
	if len(s.Witnesses) == 0 {
		a.tell(a.paint(amber, a.t("Tanda tangannya cocok, tetapi tanpa saksi. Waktunya, dan bahwa tidak ada kejadian lain sampai %s, hanya keterangan %s.",
			"The signatures fit, but there is no witness. The times, and that nothing else happened until %s, are the word of %s alone.")), zoned(s.Until), s.Issuer)
		return
	}
	a.tell(a.paint(green, a.t("Utuh: setiap tanda tangan cocok. Berlaku sampai %s; yang terjadi sesudahnya tidak tercakup.",
		"Whole: every signature fits. It holds until %s, and says nothing of what came later.")), zoned(s.Until))
	last := s.Periods[len(s.Periods)-1].Balai
	if last != s.Issuer && !slices.ContainsFunc(s.Witnesses, func(w client.CustodyWitness) bool { return w.Balai == last }) {
		a.tell(a.paint(amber, a.t("%s, yang terakhir bertanggung jawab, bukan saksi berkas ini.", "%s, which was responsible last, is no witness of this file.")), last)
	}
}

func (a *app) showCustody(s client.CustodySheet, err error) error {
	if err != nil {
		return err
	}
	facts := []string{
		a.t("Kasus", "Case"), s.Number, a.t("Diterbitkan oleh", "Issued by"), s.Issuer, a.t("Berlaku sampai", "Holds until"), zoned(s.Until),
		a.t("Kode riwayat", "Code of the history"), s.Code, a.t("Tanda kasus di semua balai", "Mark of the case at all balai"), s.Handle,
		a.t("Federasi", "Federation"), s.Federation,
		a.t("Peristiwa terakhir", "Last event"), number(s.Event) + ":" + prefix(s.EventHash, 16),
		a.t("Rujukan yang tidak jadi", "Offers that moved nothing"), ifPositive(s.Failed), a.t("Sedang dirujuk ke", "On offer to"), s.OfferedTo,
		a.t("Ditutup, menurut penerbit", "Closed, by the issuer's word"), zoned(s.Closed),
	}
	for _, w := range s.Witnesses {
		facts = append(facts, a.t("Saksi", "Witness"), w.Balai+a.t(", sampai ", ", until ")+zoned(w.Until))
	}
	if err := a.facts(s, facts...); err != nil || a.output == "json" {
		return err
	}
	how := map[string]string{
		"opened":     a.t("membuka kasus, menurut keterangannya sendiri", "opened the case, by its own word"),
		"first":      a.t("sudah memegangnya sebelum ini", "had it already before this"),
		"received":   a.t("serah terima", "handover"),
		"reassigned": a.t("keputusan petugas federasi", "decision of the officers"),
	}
	var periods, signatures [][]string
	for _, p := range s.Periods {
		periods = append(periods, []string{p.Balai, zoned(p.From), zoned(p.Until), how[p.How]})
		for _, sig := range p.Signatures {
			signatures = append(signatures, []string{sig.Act, yesNo(sig.Balai == "", a.t("petugas", "officer"), sig.Balai), zoned(sig.Time), number(sig.Event), sig.Key, prefix(sig.Signature, 16)})
		}
	}
	if err := a.table(a.columns("BALAI|DARI|SAMPAI|DASAR", "BALAI|FROM|UNTIL|HOW"), periods); err != nil || signatures == nil {
		return err
	}
	return a.table(a.columns("LANGKAH|OLEH|WAKTU|PERISTIWA|KUNCI|TANDA TANGAN", "STEP|BY|TIME|EVENT|KEY|SIGNATURE"), signatures)
}

// zoned is when with the zone, for a reader who may sit in another than the balai.
func zoned(t time.Time) string {
	return yesNo(t.IsZero(), "", t.Local().Format("2006-01-02 15:04 MST"))
}

func readAtMost(path string, most int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	return io.ReadAll(io.LimitReader(f, most))
}
