package healthcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/restorecmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
	"serasi/node/server/monitor"
	"serasi/node/server/restore/restoreplan"
)

func (a Commands) DoctorCommand() *cobra.Command {
	var strict bool
	cmd := &cobra.Command{
		Use: "doctor", Aliases: []string{"periksa"}, SuggestFor: []string{"health"}, Args: cobra.NoArgs,
		Short: a.T("Apa yang tidak beres, apa dampaknya, dan langkah pertama; juga saat server mati",
			"Diagnose faults and show the first step; also works when the node is down"),
		Long: a.T(
			"Bertanya kepada server yang berjalan tentang gangguan dan daftar kesiapannya. Kalau tidak ada yang menjawab, folder data, disk, jam, setelan, alamat, dan kunci diperiksa langsung.\n\nKode keluar: 0 tanpa gangguan, 3 ada yang perlu dibereskan, 4 server tidak berjalan dan tidak ada sebab yang ditemukan, 6 tanpa mayoritas.",
			"Asks the running node for its faults and its readiness list. If none answers, the data folder, disk, clock, settings, addresses and key are examined directly.\n\nExit codes: 0 no fault, 3 something needs fixing, 4 the node does not run and no cause was found, 6 no majority."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			a.TellsOfMajority()
			if a.URL == "" && systemd.IsAskingAtConsole(a.App) { // without root, even the node's address is unreadable
				return a.checkStoppedNode(cmd)
			}
			err := a.checkRunningNode(cmd, strict)
			f := exit.AsUnreachable(err)
			if a.URL != "" || f == nil {
				return err
			}
			a.Tell("%s", f.Error())
			if buildinfo.IsPackageDir(a.Dir) && nodeconfig.CheckEmptyFolder(a.App) == nil {
				f.Hint = a.T("Buat: serasi setup. Pulihkan: serasi restore. Bila dulu ada server di sini, disknya belum terpasang.",
					"Make one: serasi setup. Restore one: serasi restore. If there was a node here, its disk is not mounted.")
				return f
			}
			return a.checkStoppedNode(cmd)
		},
	}
	cmd.Flags().BoolVar(&strict, "strict", false,
		a.T("keluar dengan 3 juga bila daftar kesiapan belum beres", "exit with 3 also while the readiness list has an open item"))
	nodeconfig.AddFlags(a.App, cmd.Flags())
	return cmd
}

// checkRunningNode has the running node examine itself.
func (a Commands) checkRunningNode(cmd *cobra.Command, strict bool) error {
	answer, summarized, err := askAboutNode(cmd.Context(), a, (*client.Client).Health)
	found, err := cli.Convert[health.Checkup](answer, err)
	if summarized && err == nil && strict {
		return &exit.Error{Code: exit.Unhealthy, Message: a.T("daftar kesiapan tidak dapat dibaca", "the readiness list cannot be read")}
	}
	if summarized || err != nil {
		return err
	}
	found = a.withSheetFile(found)
	if err := a.ShowCheckup(found); err != nil {
		return err
	}
	if found.Left.IsZero() {
		a.tellWayBack(&found)
	}
	mayBeUnready := len(found.Unready()) > 0 || len(found.Readiness) == 0
	switch {
	case found.Lamp == health.CutOff:
		return &exit.Error{Code: exit.NoQuorum, Message: found.Title}
	case len(found.Findings) > 0, strict && mayBeUnready:
		return &exit.Error{Code: exit.Unhealthy, Message: found.Title}
	}
	return nil
}

// withSheetFile looks for the file of the recovery sheet with the rights of whoever asks, unless the node is elsewhere.
func (a Commands) withSheetFile(found health.Checkup) health.Checkup {
	if a.URL != "" {
		return found
	}
	return found.WithSheetFile(datadir.SheetFile(a.Dir), time.Now(), a.Language())
}

// checkStoppedNode looks at a node that does not answer.
func (a Commands) checkStoppedNode(cmd *cobra.Command) error {
	now, wrong := nodeconfig.Load(a.App, cmd)
	var f *exit.Error
	name, kept := strings.CutPrefix(now.Key, "systemd:")
	if wrong == nil && kept && errors.As(systemd.CheckKey(a.App, systemd.KeyStore(a.App, name)), &f) {
		f.Code = exit.Unhealthy
		return f
	}
	readable := wrong == nil
	cfg, wrong := nodeconfig.Check(a.App, cmd)
	if !readable { // unreadable settings say nothing about key and addresses
		cfg = datadir.Config{Dir: a.Dir, Version: buildinfo.Version}
	}
	words := ""
	if wrong != nil {
		words = strings.Join(strings.Fields(a.Explain(wrong).Error()), " ")
	}
	found := monitor.Diagnose(cfg, words)
	if len(found.Findings) == 0 {
		found.Title = "The node does not run. No fault was found, so it may only need a start."
	}
	found = found.In(a.Language())
	shown := a.withSheetFile(found)
	shown.Title = found.Title // the sheet is not why the node is down
	if err := a.ShowCheckup(shown); err != nil {
		return err
	}
	if len(found.Findings) > 0 {
		a.tellWayBack(nil)
		return &exit.Error{Code: exit.Unhealthy, Message: found.Title}
	}
	return &exit.Error{Code: exit.Unreachable, Message: found.Title, Hint: a.T("Hidupkan: ", "Start it: ") + a.CommandLine("run")}
}

// tellWayBack names the case that serasi restore would find. running is nil for a node that does not run.
func (a Commands) tellWayBack(running *health.Checkup) {
	found := restorecmd.Outlook(a.App, running).Case
	hearsNobody := running != nil && running.Has("wan.cut")
	if hearsNobody && found == restoreplan.LostMajority { // the others may well have one
		return
	}
	if words := restorecmd.CaseWords(a.App, found); words != "" {
		a.Tell("%s %s %s", words, a.T("Jalan kembalinya:", "The way back:"), a.CommandLine("restore"))
	}
}

// FoldAlike makes one entry of the findings that differ only in their balai.
func FoldAlike(all []health.Finding) (folded []health.Finding) {
	for _, x := range all {
		i := slices.IndexFunc(folded, func(y health.Finding) bool {
			return x.Balai != "" && y.Code == x.Code && y.Severity == x.Severity
		})
		if i < 0 {
			folded = append(folded, x)
			continue
		}
		folded[i].Title += "; " + x.Title
		for _, s := range x.Silent { // a balai that reports two faults has one phone
			if !slices.ContainsFunc(folded[i].Silent, func(other health.Silent) bool { return other.Balai == s.Balai }) {
				folded[i].Silent = append(slices.Clip(folded[i].Silent), s)
			}
		}
		folded[i].Dials = slices.Concat(folded[i].Dials, x.Dials)
	}
	return folded
}

// ShowCheckup writes a checkup: the state, then each cause with what people
// notice, how it is known and what to do first.
func (a Commands) ShowCheckup(c health.Checkup) error {
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, c)
	}
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) }
	colour := terminal.Green
	if len(c.Findings)+len(c.Unready()) > 0 {
		colour = terminal.Amber
	}
	line("%s", a.Paint(colour, format.Plain(c.Title)))
	b.WriteString(a.membershipText(c))
	for _, x := range FoldAlike(c.Findings) {
		mark, tone := "!", terminal.Amber
		if x.Severity == health.Grave {
			mark, tone = "X", terminal.Red
		}
		line("")
		line("%s %s  (%s)", a.Paint(tone, mark), a.Paint(terminal.Bold, format.Plain(x.Title)), x.Code)
		line("  %s %s", a.T("Dampak:", "Impact:"), format.Plain(x.Impact))
		line("  %s %s (%s %s)", a.T("Bukti:", "Evidence:"), format.Plain(x.Evidence),
			cmp.Or(string(x.By), a.T("mesin ini", "this machine")), a.Time(x.At))
		line("  %s %s", a.T("Sejak:", "Since:"), a.Time(x.Since))
		for _, s := range x.Silent {
			line("  %s %s", a.T("Telepon:", "Phone:"), format.Plain(a.phoneLine(s)))
		}
		line("  %s %s", a.T("Langkah pertama:", "First step:"), format.Plain(x.Step))
		if x.Command != "" {
			line("    %s", x.Command)
		}
		b.WriteString(a.dialsText(x))
		if len(x.Explains) > 0 {
			line("  %s %s", a.T("Akibatnya:", "What follows:"), strings.Join(x.Explains, ", "))
		}
	}
	if len(c.Readiness) > 0 {
		line("\n%s", a.Paint(terminal.Bold, a.T("Kesiapan", "Readiness")))
		b.WriteString(a.readinessText(c.Readiness))
	}
	for _, x := range c.Reminders {
		line("")
		line("%s %s  (%s)", a.T("Pengingat:", "Reminder:"), a.Paint(terminal.Bold, format.Plain(x.Title)), x.Code)
		line("  %s", format.Plain(x.Impact))
		line("  %s %s", a.T("Langkah pertama:", "First step:"), format.Plain(x.Step))
		if x.Command != "" {
			line("    %s", format.Plain(x.Command))
		}
	}
	if c.WayIn != nil {
		line("")
		line("%s", format.Plain(c.WayIn.Words))
	}
	if c.SecondCopy != nil {
		line("%s", backupcmd.New(a.App).SecondCopyWords(c.SecondCopy.Folder, c.SecondCopy.Verified))
	}
	for _, x := range c.Alerts {
		if x.Delivered.IsZero() {
			line(a.T("Lewat %s belum ada notifikasi yang terkirim.", "No alert has left through %s yet."), format.Plain(x.Setting))
		} else {
			line(a.lastAlertFormat(), format.Plain(x.Setting), a.Time(x.Delivered))
		}
	}
	for _, x := range c.Carried {
		line(a.T("Diteruskan untuk %s sejak server ini hidup: %.1f MB", "Relayed for %s since this node started: %.1f MB"),
			format.Plain(string(x.Balai)), float64(x.Bytes)/1e6)
	}
	isMember := c.Balai != "" && c.Left.IsZero()
	if isMember && c.Alone.Limit != "" {
		line("")
		line("%s", a.aloneWords(c))
	}
	_, err := fmt.Fprint(a.Stdout, b.String())
	return err
}

// membershipText says when the balai left, or who will join the voters.
func (a Commands) membershipText(c health.Checkup) string {
	switch {
	case !c.Left.IsZero():
		return a.leftWords(c.Left) + "\n"
	case c.Group != nil:
		return a.NextVotersText(c.Group.NextVoters)
	}
	return ""
}

func (a Commands) leftWords(at time.Time) string {
	return fmt.Sprintf(a.T("Balai ini keluar pada %s. Kasusnya tetap di sini, dan tidak ada rujukan yang dikirim atau diterima.",
		"This balai left on %s. Its cases stay here, and no handoff leaves or arrives."), a.Time(at))
}

// phoneLine names a balai that does not answer, and its telephone number.
func (a Commands) phoneLine(s health.Silent) string {
	out := string(s.Balai) + " " + cmp.Or(s.Phone, a.T("(belum menulis nomor di direktori)", "(no number in the directory)"))
	if !s.Heard.IsZero() {
		out += fmt.Sprintf(a.T(", servernya terakhir terhubung %s", ", its node was last heard %s"), a.Time(s.Heard))
	}
	return out
}
