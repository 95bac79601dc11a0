package cli

import (
	"cmp"
	"io"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/exit"
)

// A jsonError is the field "error" of the result of a failed command. Scripts depend on its names.
type jsonError struct {
	Code    int      `json:"code"`
	Message string   `json:"message"`
	Details []string `json:"details,omitempty"`
	Hint    string   `json:"hint,omitempty"`
}

// printJSONError ends the result with the error, if the command line asks for JSON.
func (a *App) printJSONError(f *exit.Error) {
	if !asksForJSON(a.Args) {
		return
	}
	a.BeginJSON() // the command may have been refused before it began
	message := cmp.Or(f.Message, a.T("perintah tidak berhasil", "the command did not succeed"))
	a.AddToJSON("error", jsonError{Code: f.Code, Message: message, Details: f.Details, Hint: f.Hint})
	_ = a.EndJSON() // the exit code and stderr already report a failure
}

// asksForJSON finds -o json also in a command line that cobra has refused before it came to that flag.
func asksForJSON(args []string) bool {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	output := flags.StringP("output", "o", "", "")
	_ = flags.Parse(args) // what was read until an error still counts
	return *output == "json"
}

// isBuiltIn reports whether cmd is cobra's help or completion, which have no result.
func isBuiltIn(cmd *cobra.Command) bool {
	return cmd.Name() == "help" || cmd.HasParent() && cmd.Parent().Name() == "completion"
}
