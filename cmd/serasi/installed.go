package main

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
)

// installed is yes in a program that was built for the package. Other builds, above all
// those of tests, never touch the machine's installed node.
var installed string

// Where the package keeps its node, and systemd the secrets that it encrypted.
const (
	installedSettings = "/etc/serasi/serasi.yaml"
	installedData     = "/var/lib/serasi"
	credentials       = "/etc/credstore.encrypted"
	unit              = "serasi.service"
)

// home is the data folder that a command means if it names none.
func home() string {
	if ofPackage(installedData) {
		return installedData
	}
	return "serasi-data"
}

// ofPackage reports whether a data folder is that of the package's node.
func ofPackage(dir string) bool {
	_, err := os.Stat(installedSettings)
	return installed == "yes" && dir == installedData && err == nil
}

// offline is for a verb that opens the data itself, because its node is down or
// not there yet. If systemd keeps the root key, only a unit gets to see it: the
// verb then runs as one. A new node gets a new root key. The package's node
// stops for the verb, and runs once it is done.
func (a *app) offline(cmd *cobra.Command, fresh bool) *cobra.Command {
	do := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if fresh && a.dry {
			return do(cmd, args) // no real key is needed for it
		}
		s, err := a.loadSettings(cmd)
		name, kept := strings.CutPrefix(s.Key, "systemd:")
		if err != nil || !kept || os.Getenv("CREDENTIALS_DIRECTORY") != "" {
			return do(cmd, args) // which also says what is wrong with the settings
		}
		if err := a.ensureCredential(name, fresh); err != nil {
			return err
		}
		if !ofPackage(a.dir) {
			return a.asUnit(name)
		}
		looks := cmd.Flags().Changed("dry-run") || cmd.Flags().Changed("motion-out") || cmd.Flags().Changed("request")
		if err := a.withNodeStopped(cmd.Context(), fresh, looks, func() error { return a.asUnit(name) }); err != nil || !fresh {
			return err
		}
		if cmd.Name() == "restore" || cmd.Flags().Changed("from") {
			a.next("sign-in", "--login", "admin")
		} else {
			a.next("first-admin")
		}
		return nil
	}
	return cmd
}

// withNodeStopped runs a verb while the package's node does not, and starts the node
// afterwards: if it ran before, or if the verb created or changed it.
func (a *app) withNodeStopped(ctx context.Context, fresh, looks bool, do func() error) error {
	ran := exec.Command("systemctl", "is-active", "--quiet", unit).Run() == nil
	if ran && !fresh {
		a.tell("%s", a.t("Simpul berhenti selama perintah ini, lalu berjalan lagi.", "The node stops for this command, and then runs again."))
		if err := a.systemctl("stop"); err != nil {
			return err
		}
	}
	err := do()
	if ran && fresh || err != nil && !ran || looks && !ran {
		return err
	}
	start := []string{"start"}
	if !ran {
		start = []string{"enable", "--now"}
	}
	if err := errors.Join(err, a.systemctl(start...), a.waitForNode(ctx)); err != nil {
		return err
	}
	if !ran {
		a.tell("%s", a.paint(green, a.t("Simpul berjalan, juga sesudah komputer dinyalakan lagi.", "The node runs, also after this computer starts again.")))
	}
	return nil
}

// waitForNode waits until the package's node answers.
func (a *app) waitForNode(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for {
		c, err := a.node()
		if err == nil {
			_, err = c.Healthz(ctx)
		}
		if unreachable(err) == nil {
			return nil // also if it is not well: doctor says that
		}
		if pause(ctx, 200*time.Millisecond) != nil {
			return &failure{
				code:  exitUnreachable,
				words: a.t("simpul belum menjawab", "the node does not answer yet"),
				hint:  "systemctl status serasi",
				cause: err,
			}
		}
	}
}

func (a *app) systemctl(words ...string) error {
	out, err := exec.Command("systemctl", append(words, "--quiet", unit)...).CombinedOutput()
	if err != nil {
		return &failure{code: exitFailed, words: strings.TrimSpace(string(out)), hint: a.asRoot(), cause: err}
	}
	return nil
}

// ensureCredential makes sure that systemd has a root key for the unit.
func (a *app) ensureCredential(name string, fresh bool) error {
	path := filepath.Join(credentials, name)
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return nil // if it is unreadable, systemd reports why
	}
	if fresh {
		return a.newCredential(name, path)
	}
	return &failure{
		code:  exitFailed,
		words: path + ": " + a.t("kunci akar simpul ini tidak ada di komputer ini", "the root key of this node is not on this computer"),
		hint: a.t("Dengan lembar pemulihan: ", "With the recovery sheet: ") + a.command("recovery", "unlock") + "\n" +
			a.t("Bila di brankas ada kunci akar, ketik itu, Enter, lalu Ctrl-D: ", "If the safe has a root key, type it, Enter, then Ctrl-D: ") +
			"systemd-creds encrypt --name=" + name + " - " + path,
	}
}

// newCredential has systemd encrypt a random root key for this machine.
func (a *app) newCredential(name, path string) error {
	cmd := exec.Command("systemd-creds", "encrypt", "--name="+name, "-", path)
	cmd.Stdin = strings.NewReader(rand.Text() + rand.Text() + "\n") // as somebody would type it from paper
	if out, err := cmd.CombinedOutput(); err != nil {
		return &failure{
			code:  exitFailed,
			words: a.t("systemd tidak dapat menyimpan kunci akar: ", "systemd cannot keep the root key: ") + strings.TrimSpace(string(out)),
			hint:  a.asRoot(),
			cause: err,
		}
	}
	return nil
}

// asUnit runs this command again, in place of this process, as the node's
// account, which then owns all files that the command writes. It may read and write what root
// may: officers keep their keys where they like.
func (a *app) asUnit(name string) error {
	run, err := exec.LookPath("systemd-run")
	if err != nil {
		return &failure{
			code:  exitFailed,
			words: a.t("kunci akar disimpan systemd, yang tidak ada di sini", "systemd keeps the root key, and is not here"),
			cause: err,
		}
	}
	program, err := os.Executable()
	if err != nil {
		return err
	}
	here, err := os.Getwd()
	if err != nil {
		return err
	}
	const capabilities = "CAP_DAC_OVERRIDE CAP_CHOWN CAP_NET_BIND_SERVICE" // a restore leaves the settings file to root
	line := []string{run, "--quiet", "--wait", "--collect", "--pty", "--pipe"}
	for _, p := range []string{
		"User=serasi", "StateDirectory=serasi", "StateDirectoryMode=0700", "UMask=0077", "LoadCredentialEncrypted=" + name,
		"AmbientCapabilities=" + capabilities, "CapabilityBoundingSet=" + capabilities,
	} {
		line = append(line, "--property="+p)
	}
	for _, v := range os.Environ() { // which anybody on this machine can read in the unit
		if strings.HasPrefix(v, "SERASI_") && !strings.HasPrefix(v, "SERASI_TOKEN=") || strings.HasPrefix(v, "LANG=") || strings.HasPrefix(v, "LC_") || strings.HasPrefix(v, "NO_COLOR=") {
			line = append(line, "--setenv="+v)
		}
	}
	line = append(line, "--", "env", "--chdir="+here, program)
	for _, arg := range a.args {
		line = append(line, strings.ReplaceAll(arg, "$", "$$")) // systemd would look for a variable
	}
	cmd := exec.Command(run, line[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, a.stdout, a.stderr
	err = cmd.Run()
	if ended, ok := errors.AsType[*exec.ExitError](err); ok {
		return &failure{code: ended.ExitCode(), cause: err} // the unit has printed the reason
	}
	return err
}

// asRoot returns the current command with sudo in front, or nothing for root.
func (a *app) asRoot() string {
	if os.Geteuid() == 0 {
		return ""
	}
	return "sudo serasi " + strings.Join(a.args, " ")
}
