package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
)

// typoDistance is how many letters a mistyped subcommand may differ by. Two swapped letters count as two.
const typoDistance = 2

// unknownSubcommand is the error for a word that names no subcommand of cmd.
func (a *App) unknownSubcommand(cmd *cobra.Command, word string) *exit.Error {
	hint := a.T("Lihat: ", "See: ") + cmd.CommandPath() + " --help"
	if meant := probablyMeant(cmd, word); meant != "" {
		hint = a.T("Mungkin maksud Anda: ", "You probably meant: ") + meant
	}
	return &exit.Error{
		Code:    exit.Usage,
		Message: fmt.Sprintf(a.T("perintah %q tidak dikenal untuk %s", "unknown command %q for %s"), word, cmd.CommandPath()),
		Hint:    hint,
	}
}

// probablyMeant returns a subcommand that resembles word, or else a top-level command that does, or "".
func probablyMeant(cmd *cobra.Command, word string) string {
	for _, parent := range []*cobra.Command{cmd, cmd.Root()} {
		parent.SuggestionsMinimumDistance = typoDistance
		names := parent.SuggestionsFor(word)
		if slices.Contains(names, word) {
			return parent.CommandPath() + " " + word
		}
		if len(names) > 0 {
			return parent.CommandPath() + " " + names[0]
		}
	}
	return ""
}

func isBareWord(arg string) bool { return !strings.ContainsAny(arg, "./") }

// RefuseBareWord is for a command that has subcommands and also takes a file. A mistyped subcommand would be taken
// for that file's name, so the name must have a folder or an extension.
func (a *App) RefuseBareWord(cmd *cobra.Command, args []string) error {
	word := args[0]
	if !isBareWord(word) {
		return nil
	}
	refusal := a.unknownSubcommand(cmd, word)
	refusal.Message += fmt.Sprintf(a.T("; bila itu nama berkas, tulis ./%s", "; if it is the name of a file, write ./%s"), word)
	return refusal
}
