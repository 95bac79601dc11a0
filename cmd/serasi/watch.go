package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) watchVerb() *cobra.Command {
	return &cobra.Command{
		Use: "watch [CODE]", Aliases: []string{"pantau"}, Args: cobra.MaximumNArgs(1),
		Short: a.t("Keadaan semua balai, yang terparah di atas; dengan CODE: satu balai dan 90 harinya", "How all balai are, the worst first; with CODE: one balai and its 90 days"),
		Long: a.t(
			"Satu huruf satu hari, hari ini paling kanan: . sehat, m perlu diurus, G gawat, - tidak diketahui.\n\nKode keluar: 3 bila ada yang gawat.",
			"A letter a day, today at the right: . well, m something to mend, G gravely ill, - not known.\n\nExit code: 3 if anything is grave."),
		RunE: a.asReader(a.watch),
	}
}

func (a *app) watch(ctx context.Context, c *client.Client, args []string) error {
	w, err := c.Watch(ctx)
	if err != nil {
		return err
	}
	days := 30
	if len(args) > 0 {
		code := strings.ToUpper(args[0])
		w.Balais = slices.DeleteFunc(w.Balais, func(b client.Watched) bool { return b.Balai != code })
		w.Late = slices.DeleteFunc(w.Late, func(l client.LateHandoffs) bool { return l.From != code && l.To != code })
		if days = 90; len(w.Balais) == 0 {
			return usage("CODE", "%s", a.t("bukan anggota federasi ini", "is no member of this federation"))
		}
	}
	if a.output != "json" {
		_, _ = fmt.Fprintf(a.stdout, "%s\n\n", a.paint(bold, plainText(w.Title)))
	}
	var rows [][]string
	for _, b := range w.Balais {
		rows = append(rows, a.watchRow(b, days))
	}
	head := a.columns("BALAI|NAMA|KEADAAN|SAMBUNGAN|CADANGAN|DISK|JAM|VERSI|TELAT|HARI", "BALAI|NAME|CONDITION|LINE|BACKUP|DISK|CLOCK|VERSION|LATE|DAYS")
	if err := a.show(w, head, rows); err != nil {
		return err
	}
	if a.output != "json" {
		if err := a.showVitals(w.Balais[0], len(args) > 0); err != nil {
			return err
		}
		_, _ = fmt.Fprint(a.stdout, a.watchAdvice(w))
	}
	if w.Balais[0].Condition == "critical" || len(w.Federation) > 0 && w.Federation[0].Severity == "critical" {
		return &failure{code: exitUnhealthy, words: w.Title}
	}
	return nil
}

func (a *app) watchRow(b client.Watched, days int) []string {
	condition := map[string]string{
		"critical": a.t("gawat", "grave"), "warning": a.t("perlu diurus", "to mend"), "well": a.t("sehat", "well"),
		"unknown": a.t("tidak diketahui", "not known"), "unstated": a.t("belum berkabar", "says nothing yet"),
	}[b.Condition]
	if b.Condition == "well" && b.Ready != nil && !*b.Ready {
		condition = a.t("belum siap", "not ready")
	}
	line, backup, disk, clock := a.t("langsung", "direct"), "", "", ""
	switch {
	case b.Silent:
		line = a.t("tidak terdengar", "not heard")
	case len(b.Carriers) > 0:
		line = a.t("lewat ", "through ") + codesOf(b.Carriers)
	case b.Closed:
		line = a.t("tertutup", "closed")
	}
	if v := b.Vitals; v != nil && !b.Silent {
		if disk = fmt.Sprint(v.Disk, "%"); v.Clock != nil {
			clock = fmt.Sprintf("%+d s", *v.Clock)
		}
		if v.Backup != nil {
			backup = a.t("belum pernah", "never")
			if !v.Backup.Made.IsZero() {
				backup = v.Backup.Made.Local().Format(time.DateOnly)
			}
		}
	}
	return []string{b.Balai, b.Name, condition, line, backup, disk, clock, b.Version, number(b.Late), b.Days[max(0, len(b.Days)-days):]}
}

// showVitals adds all else that a balai has stated, if it alone was asked for.
func (a *app) showVitals(b client.Watched, alone bool) error {
	v := b.Vitals
	if !alone || v == nil {
		return nil
	}
	backup, release := cmp.Or(v.Backup, &client.StatedBackup{}), cmp.Or(v.Release, &client.Release{})
	facts := []string{
		a.t("Angka ditandatangani", "Figures signed"), when(b.Stated), a.t("Terakhir terdengar", "Last heard"), when(b.Heard),
		a.t("Peristiwa buku besar", "Event of the ledger"), fmt.Sprint(b.Event), a.t("Ruang disk tersisa", "Free on the disk"), fmt.Sprint(v.FreeMB, " MB"),
		a.t("Rilis yang sudah diambil", "Release fetched"), release.Fetched,
		a.t("Belum terkirim sejak", "Unsent since"), when(v.Outbox), a.t("Pesan menunggu sejak", "Messages wait since"), when(v.Courier),
		a.t("Sertifikat berakhir", "Certificate ends"), when(v.Certificate), a.t("Sertifikat publik berakhir", "Public certificate ends"), when(v.PublicCertificate),
		a.t("Otoritas berakhir", "Authority ends"), when(v.Authority),
		a.t("Cadangan terakhir", "Last backup"), when(backup.Made), a.t("Cadangan terakhir diuji", "Backup last tested"), when(backup.Proven),
	}
	for _, k := range backup.Keepers {
		state := yesNo(k.Lacks.IsZero(), a.t("utuh dan terkini", "whole and current"), a.t("tertinggal sejak ", "behind since ")+when(k.Lacks))
		facts = append(facts, a.t("Salinan di ", "Copy at ")+plainText(k.Balai), yesNo(k.Whole, state, a.t("belum utuh", "not whole yet")))
	}
	_, _ = fmt.Fprintln(a.stdout)
	return a.facts(b, facts...)
}

// watchAdvice names each fault with its first step and whom to telephone, and then the late handoffs.
func (a *app) watchAdvice(w client.Watch) string {
	var text strings.Builder
	advise := func(who, phone string, all []client.Ailment) {
		for _, x := range all {
			fmt.Fprintf(&text, "\n%s: %s  (%s)\n  %s %s\n", who, a.paint(bold, plainText(x.Title)), x.Code, a.t("Langkah pertama:", "First step:"), plainText(x.Step))
		}
		if len(all) > 0 && phone != "" {
			fmt.Fprintf(&text, "  %s %s\n", a.t("Telepon:", "Telephone:"), plainText(phone))
		}
	}
	advise(a.t("Federasi", "Federation"), "", w.Federation)
	for _, b := range w.Balais {
		advise(b.Balai, b.Phone, b.Ailments)
	}
	why := map[string]string{
		"undelivered": a.t("belum sampai", "not arrived"), "unanswered": a.t("belum dijawab", "not answered"), "overdue": a.t("lewat tenggat", "past the deadline"),
	}
	for _, l := range w.Late {
		fmt.Fprintf(&text, a.t("\nRujukan telat dari %s ke %s: %d %s, sejak %s\n", "\nLate handoffs from %s to %s: %d %s, since %s\n"), l.From, l.To, l.Count, cmp.Or(why[l.Why], l.Why), when(l.Since))
	}
	return text.String()
}

func (a *app) watchingVerb() *cobra.Command {
	var all, none bool
	cmd := &cobra.Command{
		Use: "watching [CODE...]", Args: cobra.ArbitraryArgs,
		Short: a.t("Balai yang dikabarkan kepada Anda bila gawat; dengan kode-kode balai: ubah", "The balai of which you are told when they fall gravely ill; with codes: change that"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
			if len(args) > 0 && (all || none) {
				return usage("CODE", "%s", a.t("tidak bisa bersama --all atau --none", "does not go with --all or --none"))
			}
			w, err := c.GetWatching(ctx)
			if err == nil && (all || none || len(args) > 0) {
				w, err = c.SetWatching(ctx, client.Watching{All: all, Balai: strings.Fields(strings.ToUpper(strings.Join(args, " ")))})
			}
			if err != nil {
				return err
			}
			whom := cmp.Or(codesOf(w.Balai), a.t("tidak ada", "none"))
			if w.All {
				whom = a.t("semua balai", "all balai")
			}
			return a.facts(w, a.t("Dipantau", "Watched"), whom)
		}),
	}
	cmd.Flags().BoolVar(&all, "all", false, a.t("semua balai, juga yang bergabung nanti", "all balai, also those that join later"))
	cmd.Flags().BoolVar(&none, "none", false, a.t("tidak satu pun", "none"))
	cmd.MarkFlagsMutuallyExclusive("all", "none")
	return cmd
}
