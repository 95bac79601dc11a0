package main

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/node/tests/nodetest/guidepage"
)

var updateCommands = flag.Bool("update-commands", false, "rewrite deploy/guide/reference/commands.md")

func TestCommandsPageIsCurrent(t *testing.T) {
	for _, variable := range []string{"SERASI_DIR", "SERASI_URL", "SERASI_CONFIG", "TMPDIR"} { // they would show as defaults
		t.Setenv(variable, "")
	}
	funcs := template.FuncMap{"below": visibleCommandsBelow, "section": commandSection, "flags": flagTable, "heading": headingOf}
	guidepage.Check(t, "reference/commands.md", funcs, englishRoot(), *updateCommands)
}

// visibleCommandsBelow leaves out the commands that only the package's units call, as --help does.
func visibleCommandsBelow(cmd *cobra.Command) []*cobra.Command {
	return slices.DeleteFunc(commandsBelow(cmd), func(below *cobra.Command) bool { return below.Hidden })
}

func headingOf(group *cobra.Group) string { return strings.TrimSuffix(group.Title, ":") }

// commandSection is what --help says of one command, without its subcommands and the flags that all commands have.
func commandSection(cmd *cobra.Command) string {
	parts := []string{"`" + cmd.Parent().CommandPath() + " " + cmd.Use + "`: " + strings.TrimSuffix(cmd.Short, ".") + "."}
	if cmd.Long != "" {
		parts = append(parts, "```text\n"+cmd.Long+"\n```")
	}
	if table := flagTable(cmd.LocalNonPersistentFlags()); table != "" {
		parts = append(parts, table)
	}
	takesSettings := false
	cmd.Flags().VisitAll(func(f *pflag.Flag) { takesSettings = takesSettings || isSetting(f) })
	if takesSettings {
		parts = append(parts, "It also takes [the settings](settings.md) as flags.")
	}
	if cmd.HasExample() {
		parts = append(parts, "```"+strings.ReplaceAll("\n"+cmd.Example, "\n  ", "\n")+"\n```")
	}
	return strings.Join(parts, "\n\n")
}

func flagTable(flags *pflag.FlagSet) string {
	var rows []string
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden || isSetting(f) || f.Name == "help" {
			return
		}
		name := "`--" + f.Name + "`"
		if f.Shorthand != "" {
			name += ", `-" + f.Shorthand + "`"
		}
		meaning := strings.ReplaceAll(f.Usage, "|", `\|`)
		hasDefault := !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue)
		if hasDefault && f.Name != "lang" { // the default of --lang is the language of this run
			meaning += fmt.Sprintf(" (default `%s`)", f.DefValue)
		}
		rows = append(rows, fmt.Sprintf("| %s | %s |", name, meaning))
	})
	if len(rows) == 0 {
		return ""
	}
	return "| flag | meaning |\n|---|---|\n" + strings.Join(rows, "\n")
}
