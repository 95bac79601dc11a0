// Package localnode starts and stops the node of this machine, for commands that lead through several steps.
package localnode

import (
	"context"
	"errors"
	"io"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
)

// A Node is the node in the data folder. systemd runs that of the package. Any other runs in this process, until Stop.
type Node struct {
	app  *cli.App
	stop func() error // set while this process runs it
}

// New returns the node of a command, and starts nothing.
func New(a *cli.App) *Node { return &Node{app: a} }

// Answers reports whether the node runs, in whichever process.
func (n *Node) Answers(ctx context.Context) bool {
	c, err := n.app.GuestClient()
	if err == nil {
		_, err = c.Healthz(ctx)
	}
	return exit.AsUnreachable(err) == nil
}

// RunsHere reports whether this process runs the node.
func (n *Node) RunsHere() bool { return n.stop != nil }

// Start returns once the node answers.
func (n *Node) Start(ctx context.Context) error {
	a := n.app
	if n.Answers(ctx) {
		return nil
	}
	if buildinfo.IsPackageDir(a.Dir) {
		if err := systemd.EnterPassphrase(a); err != nil { // or systemctl would wait for it without a word
			return err
		}
		if err := systemd.Control(a, "enable", "--now"); err != nil {
			return err
		}
		return systemd.WaitForNode(ctx, a)
	}
	if err := n.Stop(); err != nil { // it has ended by itself
		return err
	}
	now, err := nodeconfig.Load(a, a.Cmd)
	if err != nil {
		return err
	}
	if now.Key == "passphrase" { // asked here, because the node's output is not shown
		if _, err := nodeconfig.RootPassphrase(a, now.PassphraseFile); err != nil {
			return err
		}
	}
	return n.runHere(ctx, now.ConfigFile)
}

func (n *Node) runHere(ctx context.Context, config string) error {
	a := n.app
	runner := a.NewStep([]string{"run", "--config=" + config})
	runner.Stdout, runner.Stderr, runner.Keyboard, runner.Attended = io.Discard, io.Discard, nil, false
	running, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- runner.Execute(running) }()
	n.stop = func() error {
		cancel()
		return <-ended
	}
	late := &exit.Error{Code: exit.Unreachable, Message: a.T("server tidak menjawab", "the node does not answer"),
		Hint: a.CommandLine("doctor")}
	return poll.Every(ctx, 100*time.Millisecond, 10*time.Minute, late, func() (bool, error) {
		if len(ended) > 0 {
			return true, errors.Join(n.Stop(), ctx.Err())
		}
		return n.Answers(ctx), nil
	})
}

// Stop ends the node if this process runs it.
func (n *Node) Stop() error {
	stop := n.stop
	if stop == nil {
		return nil
	}
	n.stop = nil
	return stop()
}
