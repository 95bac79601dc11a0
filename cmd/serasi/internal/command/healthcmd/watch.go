package healthcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func (a Commands) WatchCommand() *cobra.Command {
	return &cobra.Command{
		Use: "watch [CODE]", Aliases: []string{"pantau"}, Args: cobra.MaximumNArgs(1),
		Short: a.T("Status semua balai, yang terparah di atas; dengan CODE: satu balai dan 90 harinya", "Show cluster health, the worst balai first; with CODE, its last 90 days"),
		Long:  a.dayLegend() + a.T("\n\nKode keluar: 3 bila ada gangguan.", "\n\nExit code: 3 if anything is critical."),
		RunE:  a.AsStatusReader(a.watch),
	}
}

func (a Commands) dayLegend() string {
	if a.ForPeople() {
		return strings.Join(a.watchLegend(), "\n")
	}
	return a.T("HARI: satu huruf satu hari, hari ini paling kanan. . normal, m perlu perhatian, G gangguan, - tidak diketahui.",
		"DAYS: one character for each day, with today at the right. . healthy, m needs fixing, G critical, - unknown.")
}

func (a Commands) watch(ctx context.Context, c *client.Client, args []string) error {
	a.TellsOfMajority()
	w, err := c.Watch(ctx)
	if err != nil {
		return err
	}
	days := 30
	if len(args) > 0 {
		code := strings.ToUpper(args[0])
		w.Balais = slices.DeleteFunc(w.Balais, func(b client.Watched) bool { return b.Balai != code })
		w.Late = slices.DeleteFunc(w.Late, func(l client.LateHandoffs) bool { return l.From != code && l.To != code })
		w.Incidents = slices.DeleteFunc(w.Incidents, func(x client.HealthIncident) bool { return !slices.Contains(x.Balais, code) })
		if days = 90; len(w.Balais) == 0 {
			noMember := exit.Usagef("CODE", "%s", a.T("bukan anggota federasi ini", "is no member of this federation"))
			return a.UnlessCatchingUp(ctx, c, noMember)
		}
	}
	if a.Output != "json" {
		_, _ = fmt.Fprintf(a.Stdout, "%s\n\n", a.Paint(terminal.Bold, format.Plain(w.Title)))
	}
	var rows [][]string
	for _, b := range w.Balais {
		rows = append(rows, a.watchRow(b, days))
	}
	head := a.Columns("BALAI|NAMA|STATUS|SAMBUNGAN|CADANGAN|DISK|JAM|VERSI|TERLAMBAT|HARI",
		"BALAI|NAME|CONDITION|LINE|BACKUP|DISK|CLOCK|VERSION|LATE|DAYS")
	if err := a.Show(w, head, rows); err != nil {
		return err
	}
	if a.Output != "json" {
		a.Tell("%s", a.Paint(terminal.Dim, a.dayLegend()))
		if err := a.showVitals(w.Balais[0], len(args) > 0); err != nil {
			return err
		}
		_, _ = fmt.Fprint(a.Stdout, a.watchAdvice(w))
		a.TellNextVoters(cmp.Or(w.Group, &client.Following{}).NextVoters)
	}
	if w.Balais[0].Condition == "critical" || len(w.Federation) > 0 && w.Federation[0].Severity == "critical" {
		return &exit.Error{Code: exit.Unhealthy, Message: w.Title}
	}
	return nil
}

func (a Commands) watchRow(b client.Watched, days int) []string {
	condition := map[string]string{
		"critical": a.T("gangguan", "critical"), "warning": a.T("perlu perhatian", "needs fixing"), "well": a.T("normal", "healthy"),
		"unknown": a.T("tidak diketahui", "not known"), "unstated": a.T("belum melapor", "says nothing yet"),
		"off": a.T("mati terjadwal", "off as planned"),
	}[b.Condition]
	if b.Condition == "well" && b.Ready != nil && !*b.Ready {
		condition = a.T("belum siap", "not ready")
	}
	line, backup, disk, clock := a.T("langsung", "direct"), "", "", ""
	switch {
	case b.Silent:
		line = a.T("tidak terhubung", "not heard")
	case len(b.Carriers) > 0:
		line = a.T("lewat ", "through ") + format.List(b.Carriers)
	case b.Closed:
		line = a.T("tertutup", "closed")
	}
	if v := b.Vitals; v != nil && !b.Silent {
		if disk = fmt.Sprint(v.Disk, "%"); v.Clock != nil {
			clock = fmt.Sprintf("%+d s", *v.Clock)
		}
		if v.Backup != nil {
			backup = a.T("belum pernah", "never")
			if !v.Backup.Made.IsZero() {
				backup = a.Day(v.Backup.Made)
			}
		}
	}
	marks := a.dayMarks(b.Days[max(0, len(b.Days)-days):])
	return []string{b.Balai, b.Name, condition, line, backup, disk, clock, b.Version, format.Number(b.Late), marks}
}

// showVitals adds all else that a balai has stated, if it alone was asked for.
func (a Commands) showVitals(b client.Watched, alone bool) error {
	v := b.Vitals
	if !alone || v == nil {
		return nil
	}
	backup, release := cmp.Or(v.Backup, &client.StatedBackup{}), cmp.Or(v.Release, &client.Release{})
	facts := []string{
		a.T("Angka ditandatangani", "Figures signed"), a.Time(b.Stated), a.T("Terakhir terhubung", "Last heard"), a.Time(b.Heard),
		a.T("Peristiwa catatan antarbalai", "Event of the ledger"), fmt.Sprint(b.Event), a.T("Ruang disk tersisa", "Free on the disk"),
		fmt.Sprint(v.FreeMB, " MB"),
		a.T("Rilis yang sudah diambil", "Release fetched"), release.Fetched,
		a.T("Belum terkirim sejak", "Unsent since"), a.Time(v.Outbox), a.T("Pesan menunggu sejak", "Messages wait since"), a.Time(v.Courier),
		a.T("Sertifikat berakhir", "Certificate ends"), a.Time(v.Certificate),
		a.T("Sertifikat publik berakhir", "Public certificate ends"), a.Time(v.PublicCertificate),
		a.T("Otoritas berakhir", "Authority ends"), a.Time(v.Authority),
		a.T("Cadangan terakhir", "Last backup"), a.Time(backup.Made), a.T("Cadangan terakhir diuji", "Backup last tested"), a.Time(backup.Proven),
	}
	for _, k := range backup.Keepers {
		state := format.Either(k.Lacks.IsZero(), a.T("utuh dan terkini", "whole and current"),
			a.T("tertinggal sejak ", "behind since ")+a.Time(k.Lacks))
		facts = append(facts, a.T("Salinan di ", "Copy at ")+format.Plain(k.Balai), format.Either(k.Whole, state, a.T("belum utuh", "not whole yet")))
	}
	_, _ = fmt.Fprintln(a.Stdout)
	return a.Facts(b, facts...)
}

// incidentAdvice is one entry for each cause.
func (a Commands) incidentAdvice(w client.Watch) string {
	phones := map[string]string{}
	for _, b := range w.Balais {
		phones[b.Balai] = b.Phone
	}
	var text strings.Builder
	for _, x := range w.Incidents {
		var numbers []string
		for _, code := range x.Balais {
			if phones[code] != "" {
				numbers = append(numbers, format.Either(len(x.Balais) > 1, code+" ", "")+phones[code])
			}
		}
		text.WriteString(a.adviceEntry(format.List(x.Balais), x))
		if len(numbers) > 0 {
			fmt.Fprintf(&text, "  %s %s\n", a.T("Telepon:", "Phone:"), format.Plain(format.List(numbers)))
		}
	}
	return text.String()
}

func (a Commands) adviceEntry(who string, x client.HealthIncident) string {
	entry := fmt.Sprintf("\n%s: %s  (%s)\n", format.Plain(who), a.Paint(terminal.Bold, format.Plain(x.Title)), format.Plain(x.Code))
	if len(x.Shared) > 0 {
		entry += fmt.Sprintf("  %s %s\n", a.T("Kesamaan:", "In common:"), format.Plain(format.List(x.Shared)))
	}
	return entry + fmt.Sprintf("  %s %s\n", a.T("Langkah pertama:", "First step:"), format.Plain(x.Step))
}

// watchAdvice names each cause with its first step and whom to telephone, and then the late handoffs.
func (a Commands) watchAdvice(w client.Watch) string {
	var text strings.Builder
	for _, x := range w.Federation {
		text.WriteString(a.adviceEntry(a.T("Federasi", "Federation"), client.HealthIncident{Code: x.Code, Title: x.Title, Step: x.Step}))
	}
	text.WriteString(a.incidentAdvice(w))
	for _, p := range w.Pauses {
		fmt.Fprintf(&text, a.T("\nSemua rujukan menunggu dari %s sampai %s\n", "\nAll handoffs wait from %s until %s\n"),
			a.Time(p.From), a.Time(p.Until))
	}
	if w.KeepOn != "" {
		fmt.Fprintf(&text, a.T("Itu tidak terjadi bila server %s tetap menyala.\n", "They would not if the server of %s stayed on.\n"), w.KeepOn)
	}
	why := map[string]string{
		"undelivered": a.T("belum sampai", "not arrived"), "unanswered": a.T("belum dijawab", "not answered"), "overdue": a.T("lewat tenggat", "past the deadline"),
	}
	for _, l := range w.Late {
		fmt.Fprintf(&text, a.T("\nRujukan terlambat dari %s ke %s: %d %s, sejak %s\n", "\nLate handoffs from %s to %s: %d %s, since %s\n"),
			l.From, l.To, l.Count, cmp.Or(why[l.Why], l.Why), a.Time(l.Since))
	}
	return text.String()
}

func (a Commands) WatchingCommand() *cobra.Command {
	var all, none bool
	cmd := &cobra.Command{
		Use: "watching [CODE...]", Args: cobra.ArbitraryArgs,
		Short: a.T("Balai yang gangguannya diberitahukan kepada Anda; dengan kode-kode balai: ubah",
			"List the balai whose critical faults alert you; with codes, change the list"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			if len(args) > 0 && (all || none) {
				return exit.Usagef("CODE", "%s", a.T("tidak bisa bersama --all atau --none", "does not go with --all or --none"))
			}
			w, err := c.GetWatching(ctx)
			if err == nil && (all || none || len(args) > 0) {
				w, err = c.SetWatching(ctx, client.Watching{All: all, Balai: strings.Fields(strings.ToUpper(strings.Join(args, " ")))})
			}
			if err != nil {
				return err
			}
			whom := cmp.Or(format.List(w.Balai), a.T("tidak ada", "none"))
			if w.All {
				whom = a.T("semua balai", "all balai")
			}
			return a.Facts(w, a.T("Dipantau", "Watched"), whom)
		}),
	}
	cmd.Flags().BoolVar(&all, "all", false, a.T("semua balai, juga yang bergabung nanti", "all balai, also those that join later"))
	cmd.Flags().BoolVar(&none, "none", false, a.T("tidak satu pun", "none"))
	cmd.MarkFlagsMutuallyExclusive("all", "none")
	return cmd
}
