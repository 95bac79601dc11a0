package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// trialNoticed is how long a running node may take to notice that a trial is asked for.
const trialNoticed = 30 * time.Second

// conclude waits for the trial, and installs the program if it has come up.
func (a *app) conclude(ctx context.Context, s staging, t trial) error {
	a.dir = t.Dir
	a.tell(a.t("Simpul mencoba %s...", "The node tries %s..."), t.Version)
	o, err := a.awaitOutcome(ctx, t)
	switch {
	case err != nil:
		return &failure{
			code:  exitFailed,
			words: a.t("pembaruan belum selesai; bila program baru gagal, simpul kembali sendiri", "the upgrade is not finished; if the new program fails, the node goes back by itself"),
			hint:  a.t("Pastikan simpul berjalan, lalu selesaikan: ", "See that the node runs, then finish it: ") + a.command("upgrade"),
			cause: err,
		}
	case o.State == "":
		return errors.Join(s.clear(), &failure{
			code:  exitFailed,
			words: a.t("simpul tidak memulai percobaan; tidak ada yang dipasang", "the node has not begun the trial; nothing was installed"),
			hint:  fmt.Sprintf(a.t("Apakah ia dijalankan dari %s, dan disknya tidak penuh?", "Does it run from %s, and has its disk room?"), s.program),
		})
	case o.State == trialBack:
		return errors.Join(s.clear(), &failure{
			code:  exitFailed,
			words: fmt.Sprintf(a.t("%s tidak hidup; simpul berjalan lagi dengan %s, dan tidak ada yang hilang", "%s did not come up; the node is back on %s, and nothing is lost"), t.Version, version),
			list:  plainLines(o.Why),
			hint:  a.t("Sampaikan baris di atas kepada petugas federasi, yang dapat menarik rilis ini.", "Tell the officers the lines above: they can withdraw the release."),
		})
	case o.State == trialStuck:
		return a.stuck(t, o)
	}
	return a.install(ctx, s, t)
}

// awaitOutcome returns an outcome without a state if the node has not begun the trial.
func (a *app) awaitOutcome(ctx context.Context, t trial) (outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, t.Wait+5*time.Minute) // the old program stops and starts, too
	defer cancel()
	for began := time.Now(); ; {
		o := outcomeOf(t)
		if o.State == trialBack || o.State == trialStuck || o.State == "" && time.Since(began) > trialNoticed || o.State == trialUp && a.isUp(ctx, t) == nil {
			return o, nil
		}
		if err := pause(ctx, trialLook); err != nil {
			return o, err
		}
	}
}

// stuck says what to do when the new program has failed, and the old one does not open the folder.
func (a *app) stuck(t trial, o outcome) error {
	aside, backup := t.Dir+"."+t.Version, "BACKUP"
	if t.Backup != "" {
		backup = filepath.Join(aside, "backups", t.Backup)
	}
	stop := yesNo(ofPackage(t.Dir), "systemctl stop serasi", a.t("(hentikan simpul)", "(stop the node)"))
	restore := fmt.Sprintf("serasi --dir %s restore %s --recovery recovery.key", t.Dir, backup)
	if _, err := os.Stat(filepath.Join(t.Dir, settingsFile)); err == nil { // they go aside with the folder
		restore += fmt.Sprintf(" --config %[1]s\n     cp %[1]s %[2]s", filepath.Join(aside, settingsFile), t.Dir)
	}
	return &failure{
		code:  exitUnhealthy,
		words: fmt.Sprintf(a.t("%s tidak hidup, dan %s tidak dapat lagi membuka data", "%s did not come up, and %s cannot open the data any more"), t.Version, version),
		list:  append(plainLines(o.Why), version+": "+plainText(o.Stuck)),
		hint: fmt.Sprintf(a.t(`1. Setiap kali simpul dinyalakan, %[1]s dicoba lagi tanpa batas waktu. Bila serasi status menjadi baik, selesaikan: serasi upgrade
2. Bila tidak, minta rilis yang sudah diperbaiki kepada petugas federasi, dan pasang dengan tangan. Dengan cara ini tidak ada yang hilang.
3. Bila tidak dapat menunggu, kembali ke cadangan dari sebelum pembaruan. Yang ditulis sesudahnya hilang, dan akses perlu ditinjau:`,
			`1. Each start of the node tries %[1]s again, without a time limit. If serasi status turns good, finish with: serasi upgrade
2. If not, ask the officers for a mended release, and install it by hand. Nothing is lost that way.
3. If that cannot wait, go back to the backup from before the upgrade. What was written since is lost, and access must be reviewed:`)+
			"\n     %[2]s\n     mv %[3]s %[4]s\n     %[5]s", t.Version, stop, t.Dir, aside, restore),
	}
}

func plainLines(text string) (lines []string) {
	for line := range strings.Lines(strings.TrimSpace(text)) {
		lines = append(lines, strings.TrimSpace(plainText(line)))
	}
	return lines
}

// install makes the program that has come up the installed one, and waits until the node runs from there.
func (a *app) install(ctx context.Context, s staging, t trial) error {
	a.tell(a.t("%s hidup, dan sekarang dipasang...", "%s has come up, and is installed now..."), t.Version)
	put := s.replaceProgram
	if s.packaged {
		put = s.installPackage
	}
	if err := put(); err != nil {
		return &failure{
			code:  exitFailed,
			words: fmt.Sprintf(a.t("%s tidak dapat dipasang; simpul tetap menjalankannya", "%s could not be installed; the node goes on running it"), t.Version),
			list:  plainLines(err.Error()),
			hint:  a.t("Perbaiki itu, lalu selesaikan: ", "Mend that, then finish: ") + a.command("upgrade"),
			cause: err,
		}
	}
	if err := s.clear(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, t.Wait+trialStop)
	defer cancel()
	for outcomeOf(t).State != "" || a.isUp(ctx, t) != nil {
		if pause(ctx, trialLook) != nil {
			return a.notUpAgain(s, t)
		}
	}
	a.tell("%s", a.paint(green, fmt.Sprintf(a.t("Simpul menjalankan %s.", "The node runs %s."), t.Version)))
	return a.facts(struct {
		Version string `json:"version"`
		Backup  string `json:"backup,omitempty"`
	}{t.Version, t.Backup}, a.t("Versi", "Version"), t.Version, a.t("Cadangan sebelumnya", "Backup from before"), t.Backup)
}

func (a *app) notUpAgain(s staging, t trial) error {
	f := &failure{
		code:  exitUnhealthy,
		words: fmt.Sprintf(a.t("%s terpasang, tetapi simpul belum hidup lagi", "%s is installed, but the node is not up again"), t.Version),
		hint:  a.t("Sebab dan langkahnya: ", "The cause and what to do: ") + a.command("doctor"),
	}
	if s.packaged {
		f.hint += "\n" + a.t("Bila journalctl -u serasi menyalahkan unitnya, pakai unit lama, yang dengannya program ini tadi hidup:", "If journalctl -u serasi blames the unit, take the old one, under which this program has come up:") +
			"\n  cp " + s.file(unit) + " /etc/systemd/system/ && systemctl daemon-reload && systemctl restart serasi"
	}
	return f
}

// installPackage has apt install the staged package, which restarts the node. Nothing interrupts
// it: it has a session of its own, and writes to a file.
func (s staging) installPackage() error {
	err := copyWhole(s.file(unit), "/usr/lib/systemd/system/"+unit, 0o644, func(to *os.File, from io.Reader) error {
		_, err := io.Copy(to, from)
		return err
	})
	if err != nil {
		return err
	}
	log, err := os.Create(s.file("apt.log"))
	if err != nil {
		return err
	}
	apt := exec.Command("apt-get", "install", "--yes", "--quiet", "--no-remove", "--no-install-recommends",
		"-o", "DPkg::Lock::Timeout=300", "-o", "Dpkg::Options::=--force-confold", s.file(stagedPackage))
	apt.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	apt.Stdout, apt.Stderr, apt.SysProcAttr = log, log, &syscall.SysProcAttr{Setsid: true}
	if err := errors.Join(apt.Run(), log.Close()); err != nil {
		text, _ := os.ReadFile(log.Name()) // else the exit status is all there is
		return fmt.Errorf("apt-get: %w\n%s", err, &lastWords{text})
	}
	return nil
}
