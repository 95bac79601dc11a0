// Command serasi runs a balai's node, and has the tools of its operator and its caseworkers, and the demo.
//
// This package only lists the commands (commands.go) and ends the process. The commands are in the packages under
// internal, which build on internal/cli. They read flags, call package server or the REST API of a running node, and
// print. They decide nothing about cases, members or custody.
package main

import (
	"context"
	"io"
	"os"
	"os/signal"
	"syscall"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/terminal"
)

func main() {
	setBuildInfo()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// run is the whole program; it returns the exit code.
func run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	a := newApp(args, stdin, stdout, stderr)
	a.Stdin.Reset(terminal.UntilDone(ctx, stdin))
	return a.Finish(a.Execute(ctx))
}

// newApp returns a run of the program that knows all commands.
func newApp(args []string, stdin io.Reader, stdout, stderr io.Writer) *cli.App {
	a := cli.New(args, stdin, stdout, stderr)
	a.AddCommands = addCommands
	return a
}
