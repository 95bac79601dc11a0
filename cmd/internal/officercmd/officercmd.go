// Package officercmd has the commands that a federation officer runs on a laptop. They are the
// same under "serasi officer" and in the small program serasi-officer.
package officercmd

import (
	"io"

	"github.com/spf13/cobra"
)

// Terminal is how the program that has these commands talks to its user. Each question names the flag that answers it.
type Terminal struct {
	Language string
	Stdin    io.Reader
	Stdout   io.Writer

	Tell      func(format string, args ...any)
	Facts     func(asJSON any, labelsAndValues ...string) error
	Need      func(value *string, flag, question string) error
	NewSecret func(file, flag, question string) ([]byte, error)
	Confirm   func(word, question string) error

	// UndecodedSecret returns the passphrase of an existing key as it was typed, or all bytes of its file.
	UndecodedSecret func(file, flag, question string) ([]byte, error)

	// AddToJSON adds a field to the result of -o json. It is nil in a program without that flag.
	AddToJSON func(name string, value any)

	// BadInput and NotAllowed give an error its exit code, and name the flag or file at fault.
	BadInput, NotAllowed func(name string, err error) error
}

// Commands returns new, name, show and sign.
func (t Terminal) Commands() []*cobra.Command {
	return []*cobra.Command{t.newCommand(), t.nameCommand(), t.showCommand(), t.signCommand()}
}

func (t Terminal) pick(indonesian, english string) string {
	if t.Language == "en" {
		return english
	}
	return indonesian
}

func (t Terminal) passphraseFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "passphrase-file", "", t.pick("berkas sandi; - untuk stdin", "file of the passphrase; - for stdin"))
}
