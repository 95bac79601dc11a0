package nodecmd

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"runtime/debug"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/installer"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/upgrade"
	"serasi/node/server"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

func (a Commands) RunCommand() *cobra.Command {
	var attached bool
	cmd := &cobra.Command{
		Use:   "run",
		Short: a.T("Jalankan server di folder data", "Run the node in the data folder"),
		Long: a.T("Menjalankan server sampai SIGTERM atau Ctrl-C. SIGHUP membaca ulang setelan: serasi config show menandai yang berlaku tanpa menjalankan ulang.",
			"Runs the node until SIGTERM or Ctrl-C. SIGHUP reads the settings again: serasi config show marks those that need no restart."),
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx := cmd.Context()
			if attached {
				var stop context.CancelFunc
				ctx, stop = whileOpen(ctx, a.Stdin)
				defer stop()
			}
			return a.Serve(ctx, cmd)
		},
	}
	nodeconfig.AddListedFlags(a.App, cmd.Flags())
	cmd.Flags().BoolVar(&attached, "until-stdin-ends", false, a.T("berhenti bila stdin ditutup", "stop when stdin is closed"))
	return cmd
}

// Serve runs the node in the data folder until ctx ends.
func (a Commands) Serve(ctx context.Context, cmd *cobra.Command) error {
	var reloads <-chan os.Signal
	if !a.IsStep { // there SIGHUP means that the terminal was closed
		reloads = cli.CatchServerSignals()
	}
	now, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return err
	}
	if now.Key == "" || nodeconfig.CheckEmptyFolder(a.App) == nil { // a file written here would make init and join refuse the folder
		return exit.Usagef("--key", "%s", a.T("folder ini belum berisi server: serasi init, atau serasi join",
			"this folder holds no node yet: serasi init, or serasi join"))
	}
	if a.RunAfterwards && now.From("log-level") == "" {
		now.LogLevel = "warn" // the fingerprint and the link stay in sight
	}
	cfg, err := now.NodeConfig(a.App)
	if err != nil {
		return err
	}
	if err := a.EndJSON(); err != nil { // what init, join or setup has to say must not wait until the node stops
		return err
	}
	r := a.newRunner(cmd, now)
	cfg.Log, r.reloads = r.log, reloads
	cfg.NightChoice = func() (upgrade.NightChoice, bool) { return installer.NightChoice(a.Dir) }
	if now.Rehearsal {
		cfg.Tuning.UpgradePace = upgrade.PracticePace
	}
	return r.run(ctx, cfg)
}

// runFlag is --run for a verb that makes a node: it goes on as serasi run does, in the
// same terminal. The package's node runs by itself.
func (a Commands) runFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.RunAfterwards, "run", false,
		a.T("langsung jalankan servernya di terminal ini", "go on and run the node in this terminal"))
}

// runner keeps one node running, with settings that may change meanwhile.
type runner struct {
	Commands
	cmd   *cobra.Command
	now   nodeconfig.Settings
	level *slog.LevelVar
	log   *slog.Logger

	trials  *installer.Supervisor
	reloads <-chan os.Signal
}

func (a Commands) newRunner(cmd *cobra.Command, now nodeconfig.Settings) *runner {
	r := &runner{Commands: a, cmd: cmd, now: now, level: new(slog.LevelVar)}
	r.level.Set(levelOf(now.LogLevel))
	opts := &slog.HandlerOptions{Level: r.level}
	if now.LogFormat == "json" {
		r.log = slog.New(slog.NewJSONHandler(a.Stderr, opts))
	} else {
		r.log = slog.New(slog.NewTextHandler(a.Stderr, opts))
	}
	r.trials = installer.New(a.App).NewSupervisor(cmd, now, r.log)
	return r
}

func levelOf(name string) slog.Level {
	return map[string]slog.Level{"debug": slog.LevelDebug, "warn": slog.LevelWarn, "error": slog.LevelError}[name] // else info, which is 0
}

// run keeps a node running until ctx ends. It reopens a node that asks for it, lets a new
// program have its trial, and returns if the node cannot go on.
func (r *runner) run(ctx context.Context, cfg datadir.Config) error {
	for due := r.trials.ResumeTrial(ctx); ; {
		if due {
			if err := r.trials.Try(ctx); err != nil || ctx.Err() != nil {
				return err
			}
		}
		err := r.openAndRun(ctx, &cfg)
		switch due = errors.Is(err, installer.ErrTrial); {
		case due:
			r.Tell(r.T("Server mencoba program baru, %s.", "The node tries the new program, %s."), r.trials.TrialVersion())
			debug.FreeOSMemory() // this process only watches now
		case errors.Is(err, member.ErrAgain):
			r.Tell("%s", r.T("Server membuka diri lagi; sebabnya di log.", "The node opens again; its log says why."))
			r.log.Warn("the node is opened again", "why", err)
		case errors.Is(err, server.ErrRejoin):
			r.Tell("%s", r.T("Server bergabung ulang ke catatan antarbalai; sebabnya di log.", "The node rejoins the ledger; its log says why."))
			r.log.Warn("the node rejoins the ledger", "why", err)
			if err := server.Rejoin(ctx, cfg); err != nil {
				return err
			}
		default:
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

func (r *runner) openAndRun(ctx context.Context, cfg *datadir.Config) error {
	datadir.KeepWithinMemory()
	n, err := server.Open(*cfg)
	if err := r.trials.NoteFallback(err); err != nil {
		return err
	}
	r.Tell(r.T("Server %s berjalan di %s; Ctrl-C untuk berhenti.", "Node %s runs at %s; Ctrl-C to stop."), n.Code(), n.URL())
	r.greet(ctx, n)
	stop := cli.OnSignal(r.reloads, func() { r.reload(n, cfg) })
	err = r.trials.RunUntilTrial(ctx, n)
	stop()
	return errors.Join(err, n.Close())
}

// greet tells whoever made this node how to get in. It prints the link only to an
// interactive terminal, because the output of a service ends up in a log.
func (r *runner) greet(ctx context.Context, n *server.Node) {
	if n.HasAccount() {
		return
	}
	if !r.StderrIsTerminal || r.Keyboard == nil || os.Getpid() == 1 { // a container keeps what its terminal shows
		r.Tell(r.T("Belum ada akun: %s", "There is no account yet: %s"), r.CommandLine("first-admin"))
		return
	}
	l, err := n.FirstLink(ctx)
	if err != nil {
		r.log.Warn("no link for the first account", "err", err)
		return
	}
	r.Tell(r.T("\nBuat akun pertama di peramban; tautan ini berlaku satu kali, sampai %s:\n  %s\natau di terminal lain: %s\n",
		"\nMake the first account in a browser; this link is good once, until %s:\n  %s\nor in another terminal: %s\n"), r.Clock(l.Expires), r.Paint(terminal.Bold, l.Address), r.CommandLine("first-admin"))
}

// whileOpen returns a context that ends when r does: whoever started this
// process holds the other end, and is gone when it closes.
func whileOpen(ctx context.Context, r io.Reader) (context.Context, context.CancelFunc) {
	ctx, stop := context.WithCancel(ctx)
	go func() { // ends with the process or with r
		_, _ = io.Copy(io.Discard, r)
		stop()
	}()
	return ctx, stop
}
