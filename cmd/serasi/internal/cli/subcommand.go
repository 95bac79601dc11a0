package cli

import (
	"context"
	"io"
	"slices"

	"github.com/spf13/pflag"
)

// RunStep runs another command of this program as a step of the current one, at the same terminal and
// with the same global flags.
func (a *App) RunStep(ctx context.Context, args ...string) error {
	step := a.NewStep(args)
	err := step.Execute(ctx)
	a.RootKey = step.RootKey // a passphrase is typed once
	return err
}

// RunStepQuietly is RunStep for a step that asks nothing and whose output nobody needs.
func (a *App) RunStepQuietly(ctx context.Context, args ...string) error {
	step := a.NewStep(args)
	step.Stdout, step.Stderr = io.Discard, io.Discard
	return step.Execute(ctx)
}

// NewStep prepares a step.
func (a *App) NewStep(args []string) *App {
	args = append(slices.Clone(args), "--lang="+a.Lang, "--as-step")
	a.Cmd.Root().PersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Name != "output" && f.Name != "lang" {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	step := &App{Terminal: a.ForStep(), Args: args, AddCommands: a.AddCommands, RootKey: a.RootKey, Recovery: a.Recovery}
	step.heardOfNode, step.Machine = a.heardOfNode, a.Machine
	return step
}

// Execute runs the command that Args names.
func (a *App) Execute(ctx context.Context) error {
	root := a.Root()
	root.SetArgs(a.Args)
	return a.explainUnknownCommand(root, root.ExecuteContext(ctx))
}
