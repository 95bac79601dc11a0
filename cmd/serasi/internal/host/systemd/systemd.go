// Package systemd controls the installed node's systemd service, and runs commands that need its encrypted root
// key as transient units.
package systemd

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/restore/restoreplan"
)

// Unit is the service of the package's node.
const Unit = "serasi.service"

// Offline is for a verb that opens the data itself, because its node is down or
// not there yet. If systemd keeps the root key, only a unit gets to see it: the
// verb then runs as one. A new node gets a new root key. The package's node
// stops for the verb, and runs once it is done.
func Offline(a *cli.App, cmd *cobra.Command, fresh bool) *cobra.Command {
	if fresh {
		AddProtectionFlag(a, cmd)
	}
	do := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		fresh := fresh && !IsRepair(a, cmd) && !cmd.Flags().Changed("in-place")
		if fresh && a.DryRun {
			return do(cmd, args) // no real key is needed for it
		}
		s, err := nodeconfig.Load(a, cmd)
		if err != nil {
			return do(cmd, args) // which also says what is wrong with the settings
		}
		name, kept := strings.CutPrefix(s.Key, "systemd:")
		if !kept {
			if err := RefuseProtectionFlag(a); err != nil {
				return err
			}
		}
		if !kept || os.Getenv("CREDENTIALS_DIRECTORY") != "" {
			return do(cmd, args)
		}
		provideKey := ensureKey
		if fresh && nodeconfig.FolderState(a) == restoreplan.Empty {
			provideKey = prepareKey
		}
		if err := provideKey(a, KeyStore(a, name)); err != nil {
			return err
		}
		return runWithKey(a, cmd, name, fresh)
	}
	return cmd
}

func runWithKey(a *cli.App, cmd *cobra.Command, name string, fresh bool) error {
	if err := unseal(a, KeyStore(a, name)); err != nil {
		return err
	}
	if !buildinfo.IsPackageDir(a.Dir) {
		return runAsUnit(a, name)
	}
	looks := slices.ContainsFunc([]string{"dry-run", "motion-out", "request", "ask-peers"}, cmd.Flags().Changed)
	if err := WithNodeStopped(cmd.Context(), a, fresh, looks, func() error { return runAsUnit(a, name) }); err != nil {
		return err
	}
	switch {
	case !fresh:
	case cmd.Name() == "restore" || cmd.Flags().Changed("from"):
		a.SuggestNext("sign-in", "--login", "admin")
	default:
		a.SuggestNext("first-admin")
	}
	return nil
}

// IsRepair reports whether cmd is a restore that repairs the damaged node in the data folder, instead of making one.
func IsRepair(a *cli.App, cmd *cobra.Command) bool {
	if cmd.Name() != "restore" || a.DryRun || cmd.Flags().Changed("invitation") {
		return false
	}
	return restoreplan.Choose(restoreplan.Facts{Folder: nodeconfig.FolderState(a)}).Action == restoreplan.Repair
}

// WithNodeStopped runs a verb while the package's node does not, and starts the node
// afterwards: if it ran before, or if the verb created or changed it.
func WithNodeStopped(ctx context.Context, a *cli.App, fresh, looks bool, do func() error) error {
	ran := exec.Command("systemctl", "is-active", "--quiet", Unit).Run() == nil
	if ran && !fresh {
		a.Tell("%s", a.T("Server berhenti selama perintah ini, lalu berjalan lagi.", "The node stops for this command, and then runs again."))
		if err := Control(a, "stop"); err != nil {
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
	// The node is started again even if the verb failed.
	startErr := Control(a, start...)
	if startErr == nil {
		startErr = WaitForNode(ctx, a)
	}
	if err := errors.Join(err, startErr); err != nil {
		return err
	}
	if !ran {
		a.Tell("%s", a.Paint(terminal.Green,
			a.T("Server berjalan, juga sesudah komputer dinyalakan lagi.", "The node runs, also after this computer starts again.")))
	}
	return nil
}

// WaitForNode waits until the package's node answers.
func WaitForNode(ctx context.Context, a *cli.App) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for {
		c, err := a.GuestClient()
		if err == nil {
			_, err = c.Healthz(ctx)
		}
		if exit.AsUnreachable(err) == nil {
			return nil // also if it is not well: doctor says that
		}
		if poll.Pause(ctx, 200*time.Millisecond) != nil {
			return &exit.Error{
				Code:    exit.Unreachable,
				Message: a.T("server belum menjawab", "the node does not answer yet"),
				Hint:    "systemctl status serasi",
				Cause:   err,
			}
		}
	}
}

// Control runs systemctl on the node's service.
func Control(a *cli.App, words ...string) error { return control(a, Unit, words...) }

// ControlUpgradeTimer runs systemctl on the timer of unattended upgrades.
func ControlUpgradeTimer(a *cli.App, words ...string) error {
	return control(a, "serasi-upgrade.timer", words...)
}

func control(a *cli.App, unit string, words ...string) error {
	out, err := exec.Command("systemctl", append(words, "--quiet", unit)...).CombinedOutput()
	if err != nil {
		return &exit.Error{Code: exit.Failed, Message: strings.TrimSpace(string(out)), Hint: a.SudoLine(), Cause: err}
	}
	return nil
}

// runAsUnit runs this command again, in place of this process, as the node's
// account, which then owns all files that the command writes. It may read and write what root
// may: officers keep their keys where they like.
func runAsUnit(a *cli.App, name string) error {
	run, err := exec.LookPath("systemd-run")
	if err != nil {
		return &exit.Error{
			Code:    exit.Failed,
			Message: a.T("kunci induk disimpan systemd, yang tidak ada di sini", "systemd keeps the root key, and is not here"),
			Cause:   err,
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
		"AmbientCapabilities=" + capabilities, "CapabilityBoundingSet=" + capabilities, "MemorySwapMax=0",
	} {
		line = append(line, "--property="+p)
	}
	for _, v := range os.Environ() { // which anybody on this machine can read in the unit
		if strings.HasPrefix(v, "SERASI_") && !strings.HasPrefix(v, "SERASI_TOKEN=") || strings.HasPrefix(v, "LANG=") || strings.HasPrefix(v, "LC_") || strings.HasPrefix(v, "NO_COLOR=") {
			line = append(line, "--setenv="+v)
		}
	}
	line = append(line, "--", "env", "--chdir="+here, program)
	for _, arg := range a.Args {
		line = append(line, strings.ReplaceAll(arg, "$", "$$")) // systemd would look for a variable
	}
	if a.Recovery != "" && a.Cmd.Flag("recovery") != nil {
		path, err := handOver(a.Recovery)
		if err != nil {
			return err
		}
		defer os.Remove(path) //nolint:errcheck // it is in memory, and only root reads it
		line = append(line, "--recovery="+path)
	}
	cmd := exec.Command(run, line[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, a.Stdout, a.Stderr
	err = cmd.Run()
	if ended, ok := errors.AsType[*exec.ExitError](err); ok {
		return &exit.Error{Code: ended.ExitCode(), Cause: err} // the unit has printed the reason
	}
	return err
}

// handOver writes a secret that was typed already where a unit can read it, and no disk keeps it.
func handOver(secret string) (path string, err error) {
	file, err := os.CreateTemp("/run", "serasi-")
	if err != nil {
		return "", err
	}
	_, err = file.WriteString(secret)
	return file.Name(), errors.Join(err, file.Close())
}
