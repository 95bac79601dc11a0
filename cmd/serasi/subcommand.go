package main

import (
	"context"
	"io"
	"slices"

	"github.com/spf13/pflag"
)

// runCommand runs another command of this program as a step of the current one, at the same terminal and
// with the same global flags.
func (a *app) runCommand(ctx context.Context, args ...string) error {
	step := a.subcommand(args)
	err := step.execute(ctx)
	a.rootKey = step.rootKey // a passphrase is typed once
	return err
}

// runQuietly is runCommand for a step that asks nothing and whose output nobody needs.
func (a *app) runQuietly(ctx context.Context, args ...string) error {
	step := a.subcommand(args)
	step.stdout, step.stderr = io.Discard, io.Discard
	return step.execute(ctx)
}

// subcommand prepares a step. Its results go to stderr, because stdout belongs to the current command.
func (a *app) subcommand(args []string) *app {
	args = append(slices.Clone(args), "--lang="+a.lang, "--as-step")
	a.verb.Root().PersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Name != "output" && f.Name != "lang" {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return &app{
		stdin: a.stdin, stdout: a.stderr, stderr: a.stderr, typed: a.typed,
		args: args, lang: a.lang, colour: a.colour, seen: a.seen,
		rootKey: a.rootKey,
	}
}

func (a *app) execute(ctx context.Context) error {
	root := a.root()
	root.SetArgs(a.args)
	return root.ExecuteContext(ctx)
}
