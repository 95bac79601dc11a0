package main

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) doctorVerb() *cobra.Command {
	var strict bool
	cmd := &cobra.Command{
		Use: "doctor", Aliases: []string{"periksa"}, Args: cobra.NoArgs,
		Short: a.t("Apa yang tidak beres, apa dampaknya, dan langkah pertama; juga saat simpul mati",
			"What is wrong, what people notice, and the first step; also when the node is down"),
		Long: a.t(
			"Bertanya kepada simpul yang berjalan tentang gangguan dan daftar kesiapannya. Kalau tidak ada yang menjawab, folder data, disk, jam, setelan, alamat, dan kunci diperiksa langsung.\n\nKode keluar: 0 tanpa gangguan, 3 ada yang perlu dibereskan, 4 simpul tidak berjalan dan tidak ada sebab yang ditemukan, 6 tanpa mayoritas.",
			"Asks the running node for its faults and its readiness list. If none answers, the data folder, disk, clock, settings, addresses and key are examined directly.\n\nExit codes: 0 no fault, 3 something needs mending, 4 the node does not run and no cause was found, 6 no majority."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			err := a.checkRunningNode(cmd, strict)
			f := unreachable(err)
			if a.url != "" || f == nil {
				return err
			}
			a.tell("%s", f.Error())
			if ofPackage(a.dir) && a.checkEmptyFolder() == nil {
				f.hint = a.t("Buat atau pulihkan: serasi setup. Bila dulu ada simpul di sini, disknya belum terpasang.",
					"Make or restore one: serasi setup. If there was a node here, its disk is not mounted.")
				return f
			}
			return a.checkStoppedNode(cmd)
		},
	}
	cmd.Flags().BoolVar(&strict, "strict", false,
		a.t("keluar dengan 3 juga bila daftar kesiapan belum beres", "exit with 3 also while the readiness list has an open item"))
	a.settingsFlags(cmd.Flags())
	return cmd
}

// checkRunningNode has the running node examine itself.
func (a *app) checkRunningNode(cmd *cobra.Command, strict bool) error {
	answer, summarized, err := askAboutNode(cmd.Context(), a, (*client.Client).Health)
	found, err := convert[node.Checkup](answer, err)
	if summarized && err == nil && strict {
		return &failure{code: exitUnhealthy, words: a.t("daftar kesiapan tidak dapat dibaca", "the readiness list cannot be read")}
	}
	if summarized || err != nil {
		return err
	}
	if err := a.showCheckup(found); err != nil {
		return err
	}
	switch {
	case found.Lamp == node.CutOff:
		return &failure{code: exitNoQuorum, words: found.Title}
	case len(found.Ailments) > 0, strict && (len(found.Unready()) > 0 || len(found.Readiness) == 0):
		return &failure{code: exitUnhealthy, words: found.Title}
	}
	return nil
}

// checkStoppedNode looks at a node that does not answer.
func (a *app) checkStoppedNode(cmd *cobra.Command) error {
	now, wrong := a.loadSettings(cmd)
	var f *failure
	if name, kept := strings.CutPrefix(now.Key, "systemd:"); wrong == nil && kept && errors.As(a.ensureCredential(name, false), &f) {
		f.code = exitUnhealthy
		return f
	}
	readable := wrong == nil
	cfg, wrong := a.allFaults(cmd)
	if !readable { // unreadable settings say nothing about key and addresses
		cfg = node.Config{Dir: a.dir, Version: version}
	}
	words := ""
	if wrong != nil {
		words = strings.Join(strings.Fields(a.explain(wrong).Error()), " ")
	}
	found := node.Diagnose(cfg, words)
	if len(found.Ailments) == 0 {
		found.Title = "The node does not run, and nothing keeps it from starting."
	}
	found = found.In(node.Language(a.lang))
	if err := a.showCheckup(found); err != nil {
		return err
	}
	if len(found.Ailments) > 0 {
		return &failure{code: exitUnhealthy, words: found.Title}
	}
	return &failure{code: exitUnreachable, words: found.Title, hint: a.t("Hidupkan: ", "Start it: ") + a.command("run")}
}

// showCheckup writes a checkup: the state, then each cause with what people
// notice, how it is known and what to do first.
func (a *app) showCheckup(c node.Checkup) error {
	if a.output == "json" {
		return writeJSON(a.stdout, c)
	}
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) }
	colour := green
	if len(c.Ailments)+len(c.Unready()) > 0 {
		colour = amber
	}
	line("%s", a.paint(colour, plainText(c.Title)))
	for _, x := range c.Ailments {
		mark, tone := "!", amber
		if x.Severity == node.Grave {
			mark, tone = "X", red
		}
		line("")
		line("%s %s  (%s)", a.paint(tone, mark), a.paint(bold, plainText(x.Title)), x.Code)
		line("  %s %s", a.t("Dampak:", "Impact:"), plainText(x.Impact))
		line("  %s %s (%s %s)", a.t("Bukti:", "Evidence:"), plainText(x.Evidence), cmp.Or(string(x.By), a.t("mesin ini", "this machine")), when(x.At))
		line("  %s %s", a.t("Sejak:", "Since:"), when(x.Since))
		for _, s := range x.Silent {
			line("  %s %s", a.t("Telepon:", "Telephone:"), plainText(a.phoneLine(s)))
		}
		line("  %s %s", a.t("Langkah pertama:", "First step:"), plainText(x.Step))
		if x.Command != "" {
			line("    %s", x.Command)
		}
		if len(x.Explains) > 0 {
			line("  %s %s", a.t("Akibatnya:", "What follows:"), strings.Join(x.Explains, ", "))
		}
	}
	if len(c.Readiness) > 0 {
		line("\n%s", a.paint(bold, a.t("Kesiapan", "Readiness")))
		b.WriteString(a.readinessText(c.Readiness))
	}
	for _, x := range c.Reminders {
		line("")
		line("%s %s  (%s)", a.t("Pengingat:", "Reminder:"), a.paint(bold, plainText(x.Title)), x.Code)
		line("  %s", plainText(x.Impact))
		line("  %s %s", a.t("Langkah pertama:", "First step:"), plainText(x.Step))
		if x.Command != "" {
			line("    %s", plainText(x.Command))
		}
	}
	if c.WayIn != nil {
		line("")
		line("%s", plainText(c.WayIn.Words))
	}
	for _, x := range c.Alerts {
		if x.Delivered.IsZero() {
			line(a.t("Lewat %s belum ada kabar yang terkirim.", "No alert has left through %s yet."), plainText(x.Setting))
		} else {
			line(a.t("Kabar terakhir lewat %s terkirim %s.", "The last alert through %s left %s."), plainText(x.Setting), when(x.Delivered))
		}
	}
	for _, x := range c.Carried {
		line(a.t("Diteruskan untuk %s sejak simpul ini hidup: %.1f MB", "Carried for %s since this node started: %.1f MB"), plainText(string(x.Balai)), float64(x.Bytes)/1e6)
	}
	if c.Alone.Limit != "" && c.Balai != "" {
		line("")
		line(a.t("Simpul ini dapat bekerja sendiri %d hari; batasnya: %s.", "This node can work alone for %d days; limit: %s."), c.Alone.Days, c.Alone.Limit)
	}
	_, err := fmt.Fprint(a.stdout, b.String())
	return err
}

// phoneLine names a balai that does not answer, and its telephone number.
func (a *app) phoneLine(s node.Silent) string {
	out := string(s.Balai) + " " + cmp.Or(s.Phone, a.t("(belum menulis nomor di direktori)", "(no number in the directory)"))
	if !s.Heard.IsZero() {
		out += fmt.Sprintf(a.t(", simpulnya terakhir terdengar %s", ", its node was last heard %s"), when(s.Heard))
	}
	return out
}
