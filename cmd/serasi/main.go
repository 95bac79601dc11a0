// Command serasi runs the server of one balai. It also has the commands for its IT admin and its caseworkers, and the demo.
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
	// Ctrl-C and SIGTERM cancel the context, so that a running node closes its files in order before the process ends.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// run executes one command line and returns its exit code. It takes its arguments and streams as parameters, so that tests
// can run the whole program without starting a process.
func run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	app := newApp(args, stdin, stdout, stderr)
	// A command that waits at a prompt must end on Ctrl-C too, so reading the input stops when ctx ends.
	app.Stdin.Reset(terminal.UntilDone(ctx, stdin))
	err := app.Execute(ctx)
	return app.Finish(err)
}

// newApp returns the command-line application with all commands of the program.
func newApp(args []string, stdin io.Reader, stdout, stderr io.Writer) *cli.App {
	app := cli.New(args, stdin, stdout, stderr)
	app.AddCommands = addCommands
	return app
}
