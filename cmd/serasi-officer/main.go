// Command serasi-officer is "serasi officer" for a federation officer's laptop, also under Windows and
// macOS. It makes a key, explains a request and signs it. It never uses the network.
package main

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"serasi/cmd/internal/officercmd"
	"serasi/node/domain"
)

// version is set by make dist.
var version = "dev"

// The exit codes are those of serasi.
const (
	exitFailed     = 1
	exitUsage      = 2
	exitNotAllowed = 5
)

// An inputError names the flag or file at fault.
type inputError struct {
	error
	name string
	code int
}

func (e inputError) Unwrap() error { return e.error }

func badInput(name string, err error) error   { return inputError{err, name, exitUsage} }
func notAllowed(name string, err error) error { return inputError{err, name, exitNotAllowed} }

func main() {
	cobra.MousetrapHelpText = "Buka PowerShell di folder ini, lalu ketik:\nOpen PowerShell in this folder, and type:\n\n" +
		`  & ".\` + filepath.Base(os.Args[0]) + "\" sign FILE\n" // a second download has a space in its name
	cobra.MousetrapDisplayDuration = 0 // after a double click under Windows, wait for Enter
	os.Exit(run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

func run(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	c := &console{language: language(args), stdin: bufio.NewReader(stdin), stdout: stdout, stderr: stderr}
	if f, ok := stdin.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		c.keyboard = f
	}
	understood := false
	root := &cobra.Command{
		Use:               "serasi-officer",
		Short:             c.pick("SERASI untuk laptop admin pusat", "SERASI for the laptop of a federation officer"),
		Version:           version,
		SilenceErrors:     true,
		SilenceUsage:      true,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		PersistentPreRun:  func(*cobra.Command, []string) { understood = true },
	}
	root.PersistentFlags().String("lang", c.language, c.pick("bahasa: id atau en", "language: id or en"))
	root.PersistentFlags().BoolVar(&c.yes, "yes", false, c.pick("jawab ya untuk semua konfirmasi", "confirm everything"))
	root.AddCommand(officercmd.Terminal{
		Language: c.language, Stdin: c.stdin, Stdout: stdout,
		Tell: c.tell, Facts: c.facts, Need: c.need, UndecodedSecret: c.secret, NewSecret: c.newSecret, Confirm: c.confirm,
		BadInput: badInput, NotAllowed: notAllowed,
	}.Commands()...)
	if len(args) > 0 && args[0] == "officer" { // as the guide and the servers write it
		args = args[1:]
	}
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	err := root.Execute()
	switch {
	case err == nil:
		return 0
	case !understood:
		c.tell("serasi-officer: %s\n%s serasi-officer --help", err, c.pick("Lihat:", "See:"))
		return exitUsage
	}
	return c.report(err)
}

// report prints an error and returns its exit code.
func (c *console) report(err error) int {
	language, code := domain.Language(c.language), exitFailed
	kind, words := domain.Say(language, err)
	if kind == domain.Internal {
		words = err.Error()
	}
	for _, fault := range domain.SayFieldErrors(language, err) {
		words += "\n  " + fault.Field + ": " + fault.Words
		code = exitUsage
	}
	if input, ok := errors.AsType[inputError](err); ok {
		words, code = input.name+": "+words, input.code
	}
	c.tell("serasi-officer: %s", words)
	return code
}

// language is needed before the flags are parsed, because their help depends on it.
func language(args []string) string {
	chosen := cmp.Or(os.Getenv("SERASI_LANG"), os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"))
	for i, arg := range args {
		if value, found := strings.CutPrefix(arg, "--lang="); found {
			chosen = value
		} else if arg == "--lang" && i+1 < len(args) {
			chosen = args[i+1]
		}
	}
	if strings.HasPrefix(chosen, "en") {
		return "en"
	}
	return "id"
}
