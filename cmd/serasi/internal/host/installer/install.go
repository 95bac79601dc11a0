package installer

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

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
)

// trialNoticed is how long a running node may take to notice that a trial is asked for.
const trialNoticed = 30 * time.Second

// conclude waits for the trial, and installs the program if it has come up.
func (a Commands) conclude(ctx context.Context, s staging, t trial) error {
	a.Dir = t.Dir
	a.Tell(a.T("Server mencoba %s...", "The node tries %s..."), t.Version)
	o, err := a.awaitOutcome(ctx, t)
	switch {
	case err != nil:
		return &exit.Error{
			Code:    exit.Failed,
			Message: a.T("pembaruan belum selesai; bila program baru gagal, server kembali sendiri", "the upgrade is not finished; if the new program fails, the node goes back by itself"),
			Hint:    a.T("Pastikan server berjalan, lalu selesaikan: ", "See that the node runs, then finish it: ") + a.CommandLine("upgrade"),
			Cause:   err,
		}
	case o.State == "":
		return errors.Join(s.clear(), &exit.Error{
			Code:    exit.Failed,
			Message: a.T("server tidak memulai percobaan; tidak ada yang dipasang", "the node has not begun the trial; nothing was installed"),
			Hint: fmt.Sprintf(a.T("Apakah server dijalankan dari %s, dan disknya tidak penuh?",
				"Does it run from %s, and has its disk room?"), s.program),
		})
	case o.State == trialBack:
		return errors.Join(s.clear(), &exit.Error{
			Code: exit.Failed,
			Message: fmt.Sprintf(a.T("%s tidak hidup; server berjalan lagi dengan %s, dan tidak ada yang hilang",
				"%s did not come up; the node is back on %s, and nothing is lost"), t.Version, buildinfo.Version),
			Details: plainLines(o.Why),
			Hint: a.T("Sampaikan baris di atas kepada admin pusat, yang dapat menarik rilis ini.",
				"Tell the officers the lines above: they can withdraw the release."),
		})
	case o.State == trialStuck:
		return a.stuck(t, o)
	}
	return a.install(ctx, s, t)
}

// awaitOutcome returns an outcome without a state if the node has not begun the trial.
func (a Commands) awaitOutcome(ctx context.Context, t trial) (outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, t.Wait+5*time.Minute) // the old program stops and starts, too
	defer cancel()
	for began := time.Now(); ; {
		o := outcomeOf(t)
		if o.State == trialBack || o.State == trialStuck || o.State == "" && time.Since(began) > trialNoticed || o.State == trialUp && a.isUp(ctx, t) == nil {
			return o, nil
		}
		if err := poll.Pause(ctx, trialLook); err != nil {
			return o, err
		}
	}
}

// stuck says what to do when the new program has failed, and the old one does not open the folder.
func (a Commands) stuck(t trial, o outcome) error {
	aside, backup := t.Dir+"."+t.Version, "BACKUP"
	if t.Backup != "" {
		backup = filepath.Join(aside, "backups", t.Backup)
	}
	stop := format.Either(buildinfo.IsPackageDir(t.Dir), "systemctl stop serasi", a.T("(hentikan server)", "(stop the node)"))
	restore := fmt.Sprintf("serasi --dir %s restore %s --recovery recovery.key", t.Dir, backup)
	if _, err := os.Stat(filepath.Join(t.Dir, nodeconfig.FileName)); err == nil { // they go aside with the folder
		restore += fmt.Sprintf(" --config %[1]s\n     cp %[1]s %[2]s", filepath.Join(aside, nodeconfig.FileName), t.Dir)
	}
	return &exit.Error{
		Code:    exit.Unhealthy,
		Message: fmt.Sprintf(a.T("%s tidak hidup, dan %s tidak dapat lagi membuka data", "%s did not come up, and %s cannot open the data any more"), t.Version, buildinfo.Version),
		Details: append(plainLines(o.Why), buildinfo.Version+": "+format.Plain(o.Stuck)),
		Hint: fmt.Sprintf(a.T(`1. Setiap kali server dinyalakan, %[1]s dicoba lagi tanpa batas waktu.
   Bila serasi status menjadi baik, selesaikan: serasi upgrade
2. Bila tidak, minta rilis yang sudah diperbaiki kepada admin pusat, dan pasang secara manual. Dengan cara ini tidak ada yang hilang.
3. Bila tidak dapat menunggu, kembali ke cadangan dari sebelum pembaruan. Yang ditulis sesudahnya hilang, dan akses perlu ditinjau:`,
			`1. Each start of the node tries %[1]s again, without a time limit. If serasi status turns good, finish with: serasi upgrade
2. If not, ask the federation officers for a fixed release, and install it by hand. Nothing is lost that way.
3. If that cannot wait, go back to the backup from before the upgrade. What was written since is lost, and access must be reviewed:`)+
			"\n     %[2]s\n     mv %[3]s %[4]s\n     %[5]s", t.Version, stop, t.Dir, aside, restore),
	}
}

func plainLines(text string) (lines []string) {
	for line := range strings.Lines(strings.TrimSpace(text)) {
		lines = append(lines, strings.TrimSpace(format.Plain(line)))
	}
	return lines
}

// install makes the program that has come up the installed one, and waits until the node runs from there.
func (a Commands) install(ctx context.Context, s staging, t trial) error {
	a.Tell(a.T("%s hidup, dan sekarang dipasang...", "%s has come up, and is installed now..."), t.Version)
	put := s.replaceProgram
	if s.packaged {
		put = s.installPackage
	}
	if err := put(); err != nil {
		return &exit.Error{
			Code: exit.Failed,
			Message: fmt.Sprintf(a.T("%s tidak dapat dipasang; server tetap menjalankannya",
				"%s could not be installed; the node goes on running it"), t.Version),
			Details: plainLines(err.Error()),
			Hint:    a.T("Perbaiki itu, lalu selesaikan: ", "Fix that, then finish: ") + a.CommandLine("upgrade"),
			Cause:   err,
		}
	}
	if err := s.clear(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, t.Wait+trialStop)
	defer cancel()
	for outcomeOf(t).State != "" || a.isUp(ctx, t) != nil {
		if poll.Pause(ctx, trialLook) != nil {
			return a.notUpAgain(s, t)
		}
	}
	a.Tell("%s", a.Paint(terminal.Green, fmt.Sprintf(a.T("Server menjalankan %s.", "The node runs %s."), t.Version)))
	return a.Facts(struct {
		Version string `json:"version"`
		Backup  string `json:"backup,omitempty"`
	}{t.Version, t.Backup}, a.T("Versi", "Version"), t.Version, a.T("Cadangan sebelumnya", "Backup from before"), t.Backup)
}

func (a Commands) notUpAgain(s staging, t trial) error {
	f := &exit.Error{
		Code:    exit.Unhealthy,
		Message: fmt.Sprintf(a.T("%s terpasang, tetapi server belum hidup lagi", "%s is installed, but the node is not up again"), t.Version),
		Hint:    a.T("Sebab dan langkahnya: ", "The cause and what to do: ") + a.CommandLine("doctor"),
	}
	if s.packaged {
		f.Hint += "\n" + a.T("Bila journalctl -u serasi menyalahkan unitnya, pakai unit lama, yang dengannya program ini tadi hidup:", "If journalctl -u serasi blames the unit, take the old one, under which this program has come up:") +
			"\n  cp " + s.file(systemd.Unit) + " /etc/systemd/system/ && systemctl daemon-reload && systemctl restart serasi"
	}
	return f
}

// installPackage has apt install the staged package, which restarts the node. Nothing interrupts
// it: it has a session of its own, and writes to a file.
func (s staging) installPackage() error {
	err := copyWhole(s.file(systemd.Unit), "/usr/lib/systemd/system/"+systemd.Unit, 0o644, func(to *os.File, from io.Reader) error {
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
