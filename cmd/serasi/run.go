package main

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"runtime/debug"

	"github.com/spf13/cobra"

	"serasi/node"
)

func (a *app) runVerb() *cobra.Command {
	var attached bool
	cmd := &cobra.Command{
		Use:   "run",
		Short: a.t("Jalankan simpul di folder data", "Run the node in the data folder"),
		Long: a.t("Menjalankan simpul sampai SIGTERM atau Ctrl-C. SIGHUP membaca ulang setelan: serasi config show menandai yang berlaku tanpa menjalankan ulang.",
			"Runs the node until SIGTERM or Ctrl-C. SIGHUP reads the settings again: serasi config show marks those that need no restart."),
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx := cmd.Context()
			if attached {
				var stop context.CancelFunc
				ctx, stop = whileOpen(ctx, a.stdin)
				defer stop()
			}
			return a.serve(ctx, cmd)
		},
	}
	a.settingsFlags(cmd.Flags())
	cmd.Flags().BoolVar(&attached, "until-stdin-ends", false, a.t("berhenti bila stdin ditutup", "stop when stdin is closed"))
	return cmd
}

// serve runs the node in the data folder until ctx ends.
func (a *app) serve(ctx context.Context, cmd *cobra.Command) error {
	now, err := a.loadSettings(cmd)
	if err != nil {
		return err
	}
	if now.Key == "" || a.checkEmptyFolder() == nil { // a file written here would make init and join refuse the folder
		return usage("--key", "%s", a.t("folder ini belum berisi simpul: serasi init, atau serasi join", "this folder holds no node yet: serasi init, or serasi join"))
	}
	if a.goesOn && now.From("log-level") == "" {
		now.LogLevel = "warn" // the fingerprint and the link stay in sight
	}
	cfg, err := now.node(a)
	if err != nil {
		return err
	}
	r := a.newRunner(cmd, now)
	cfg.Log = r.log
	return r.run(ctx, cfg)
}

// runFlag is --run for a verb that makes a node: it goes on as serasi run does, in the
// same terminal. The package's node runs by itself.
func (a *app) runFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.goesOn, "run", false, a.t("langsung jalankan simpulnya di terminal ini", "go on and run the node in this terminal"))
}

// runner keeps one node running, with settings that may change meanwhile.
type runner struct {
	*app
	cmd   *cobra.Command
	now   nodeSettings
	level *slog.LevelVar
	log   *slog.Logger

	trials *supervisor
}

func (a *app) newRunner(cmd *cobra.Command, now nodeSettings) *runner {
	r := &runner{app: a, cmd: cmd, now: now, level: new(slog.LevelVar)}
	r.level.Set(levelOf(now.LogLevel))
	opts := &slog.HandlerOptions{Level: r.level}
	if now.LogFormat == "json" {
		r.log = slog.New(slog.NewJSONHandler(a.stderr, opts))
	} else {
		r.log = slog.New(slog.NewTextHandler(a.stderr, opts))
	}
	r.trials = a.newSupervisor(cmd, now, r.log)
	return r
}

func levelOf(name string) slog.Level {
	return map[string]slog.Level{"debug": slog.LevelDebug, "warn": slog.LevelWarn, "error": slog.LevelError}[name] // else info, which is 0
}

// run keeps a node running until ctx ends. It reopens a node that asks for it, lets a new
// program have its trial, and returns if the node cannot go on.
func (r *runner) run(ctx context.Context, cfg node.Config) error {
	for due := r.trials.resumeTrial(ctx); ; {
		if due {
			if err := r.trials.try(ctx); err != nil || ctx.Err() != nil {
				return err
			}
		}
		err := r.openAndRun(ctx, &cfg)
		switch due = errors.Is(err, errTrial); {
		case due:
			r.tell(r.t("Simpul mencoba program baru, %s.", "The node tries the new program, %s."), r.trials.trialVersion())
			debug.FreeOSMemory() // this process only watches now
		case errors.Is(err, node.ErrAgain):
			r.tell("%s", r.t("Simpul membuka diri lagi; sebabnya di log.", "The node opens again; its log says why."))
			r.log.Warn("the node is opened again", "why", err)
		case errors.Is(err, node.ErrRejoin):
			r.tell("%s", r.t("Simpul bergabung ulang ke buku besar; sebabnya di log.", "The node rejoins the ledger; its log says why."))
			r.log.Warn("the node rejoins the ledger", "why", err)
			if _, err := node.Rejoin(ctx, cfg, ""); err != nil {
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

func (r *runner) openAndRun(ctx context.Context, cfg *node.Config) error {
	node.KeepWithinMemory()
	n, err := node.Open(*cfg)
	if err := r.trials.wentBack(err); err != nil {
		return err
	}
	r.tell(r.t("Simpul %s berjalan di %s; Ctrl-C untuk berhenti.", "Node %s runs at %s; Ctrl-C to stop."), n.Code(), n.URL())
	r.greet(ctx, n)
	stop := onSIGHUP(func() { r.reload(n, cfg) })
	err = r.trials.runUntilTrial(ctx, n)
	stop()
	return errors.Join(err, n.Close())
}

// greet tells whoever made this node how to get in. It prints the link only to an
// interactive terminal, because the output of a service ends up in a log.
func (r *runner) greet(ctx context.Context, n *node.Node) {
	if n.HasAccount() {
		return
	}
	if !r.seen || r.typed == nil || os.Getpid() == 1 { // a container keeps what its terminal shows
		r.tell(r.t("Belum ada akun: %s", "There is no account yet: %s"), r.command("first-admin"))
		return
	}
	l, err := n.FirstLink(ctx)
	if err != nil {
		r.log.Warn("no link for the first account", "err", err)
		return
	}
	r.tell(r.t("\nBuat akun pertama di peramban; tautan ini berlaku satu kali, sampai %s:\n  %s\natau di terminal lain: %s\n",
		"\nMake the first account in a browser; this link is good once, until %s:\n  %s\nor in another terminal: %s\n"), clock(l.Expires), r.paint(bold, l.Address), r.command("first-admin"))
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
