package main

import (
	_ "embed"
	"strings"

	"github.com/spf13/cobra"
)

// examples holds one command line per line. They are in one file so that they tell one story, with the same balai and people.
//
//go:embed examples.txt
var examples string

// addExamples gives each example to the help of the command that it calls.
func addExamples(root *cobra.Command) {
	for line := range strings.Lines(examples) {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		cmd, _, _ := root.Find(words[1:]) // TestEveryExampleCanBeTyped fails for an unknown command
		if cmd.HasExample() {
			cmd.Example += "\n"
		}
		cmd.Example += "  " + strings.TrimSpace(line)
	}
}
