// Package terminal handles terminal input and output: prompts, passwords, tables, JSON, colours and the choice of
// language.
//
// Data goes to stdout, and messages for people go to stderr.
package terminal

import (
	"bufio"
	"context"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

// A Terminal is the standard streams of a command, and the options that say how to use them.
type Terminal struct {
	Stdin    *bufio.Reader
	Stdout   io.Writer
	Stderr   io.Writer
	Keyboard *os.File // stdin, if somebody sits at it

	Attended         bool // somebody answers questions
	StderrIsTerminal bool // somebody reads it now, and no log keeps it
	StdoutIsTerminal bool // no script reads the data
	Colour           bool

	Lang    string // id or en
	Output  string // table or json
	Plain   bool   // no colour, and tabs between columns
	NoInput bool   // never ask
	Yes     bool   // confirm everything

	NameUnit func(text string) string // applies the setting unit-name to an Indonesian text; may be nil

	ctx    context.Context
	result *jsonResult // nil unless stdout is held back
}

// New returns the terminal on these streams, in the language that args or the environment choose.
func New(args []string, stdin io.Reader, stdout, stderr io.Writer) Terminal {
	t := Terminal{Stdin: bufio.NewReader(stdin), Stdout: stdout, Stderr: stderr, Lang: language(args), ctx: context.Background()}
	if f, ok := stdin.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		t.Keyboard, t.Attended = f, true
	}
	if f, ok := stdout.(*os.File); ok {
		t.StdoutIsTerminal = term.IsTerminal(int(f.Fd()))
	}
	if f, ok := stderr.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		t.StderrIsTerminal = true
		t.Colour = os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return t
}

// SetContext makes password prompts end when ctx does.
func (t *Terminal) SetContext(ctx context.Context) { t.ctx = ctx }

// language is chosen before cobra parses the command line, because the help
// depends on it: --lang, else the environment, else Indonesian.
func language(args []string) string {
	if lang := FlagIn(args, "lang"); lang != "" {
		return lang
	}
	for _, name := range []string{"SERASI_LANG", "LC_ALL", "LC_MESSAGES", "LANG"} {
		if v := os.Getenv(name); v != "" {
			if strings.HasPrefix(v, "en") {
				return "en"
			}
			return "id"
		}
	}
	return "id"
}

// FlagIn returns the value of a long flag in arguments that were not parsed yet, or "".
func FlagIn(args []string, name string) string {
	for i, arg := range args {
		if arg == "--"+name && i+1 < len(args) {
			return args[i+1]
		}
		if rest, ok := strings.CutPrefix(arg, "--"+name+"="); ok {
			return rest
		}
	}
	return ""
}

// T picks the words of the language.
func (t *Terminal) T(id, en string) string {
	if t.Lang == "en" {
		return en
	}
	if t.NameUnit != nil {
		return t.NameUnit(id)
	}
	return id
}
