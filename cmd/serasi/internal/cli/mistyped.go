package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/exit"
)

// typoDistance is how many letters a mistyped subcommand may differ by. Two swapped letters count as two.
const typoDistance = 2

// unknownSubcommand is the error for a word that names no subcommand of cmd.
func (a *App) unknownSubcommand(cmd *cobra.Command, word string) *exit.Error {
	hint := a.T("Lihat: ", "See: ") + cmd.CommandPath() + " --help"
	if meant := probablyMeant(cmd, word); meant != "" {
		hint = a.suggest(meant)
	}
	return &exit.Error{
		Code:    exit.Usage,
		Message: fmt.Sprintf(a.T("perintah %q tidak dikenal untuk %s", "unknown command %q for %s"), word, cmd.CommandPath()),
		Hint:    hint,
	}
}

// explainUnknownCommand replaces cobra's error for an unknown first word, which has no type of its own. Other errors pass.
func (a *App) explainUnknownCommand(root *cobra.Command, err error) error {
	if err == nil || a.began {
		return err
	}
	var word string
	if _, mismatch := fmt.Sscanf(err.Error(), `unknown command %q for "serasi"`, &word); mismatch != nil {
		return err
	}
	return a.unknownSubcommand(root, word)
}

// explainFlagError is the error for a flag that cmd does not take.
func (a *App) explainFlagError(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if ok && unknown.GetSpecifiedName() == "json" {
		return &exit.Error{Code: exit.Usage, Message: a.translateParser(err.Error()), Hint: a.suggest("-o json")}
	}
	return a.misused(cmd, err.Error())
}

func (a *App) suggest(meant string) string {
	return a.T("Mungkin maksud Anda: ", "You probably meant: ") + meant
}

// probablyMeant returns the command that word stands for among those below cmd, or else among all, or "".
func probablyMeant(cmd *cobra.Command, word string) string {
	for _, parent := range []*cobra.Command{cmd, cmd.Root()} {
		parent.SuggestionsMinimumDistance = typoDistance
		similar := parent.SuggestionsFor(word)
		if slices.Contains(similar, word) {
			return parent.CommandPath() + " " + word
		}
		if declared := suggestedFor(parent, word); declared != nil {
			return declared.CommandPath()
		}
		if len(similar) > 0 {
			return parent.CommandPath() + " " + similar[0]
		}
	}
	return ""
}

// suggestedFor returns the command that has word in its SuggestFor, at any depth below parent, or nil.
func suggestedFor(parent *cobra.Command, word string) *cobra.Command {
	for _, sub := range parent.Commands() {
		if slices.Contains(sub.SuggestFor, word) {
			return sub
		}
		if below := suggestedFor(sub, word); below != nil {
			return below
		}
	}
	return nil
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
