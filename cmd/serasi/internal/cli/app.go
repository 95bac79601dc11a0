// Package cli is the framework that all serasi commands share: global flags, help, the REST client with its sign-
// in, and the translation of errors into exit codes.
//
// It imports no package of commands. Each of those wraps an App, and package main lists them.
package cli

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// App is one run of the program. One goroutine uses it, except for Tell.
type App struct {
	terminal.Terminal
	Args []string

	// AddCommands adds the program's commands to the root. Only Root and Execute need it.
	AddCommands func(a *App, root *cobra.Command)

	// The global flags that are not the terminal's.
	Dir       string
	URL       string
	TokenFile string
	CAFile    string
	IsStep    bool // of another command, which says what comes next

	// The state of commands that create or open a node.
	MoveNotices    []string // already printed, about files that moved with their folder
	CreatedFiles   []string // to remove if the command fails
	DryRun         bool     // the node is made only to be thrown away
	RunAfterwards  bool     // the node is made and then run
	CreatesRootKey bool     // the node gets a root key of its own
	RootKey        []byte   // its passphrase as it was typed, or the bytes of its file
	Recovery       string   // the recovery key that was typed for this command and its steps
	AnyPorts       bool     // the new node need not have the usual ports

	Cmd    *cobra.Command // what runs
	began  bool           // the command line was understood
	caller *client.Client // carries the token of whoever asks, once a command has needed it

	waitEnds time.Time // of --wait or --timeout; zero before the first wait

	unitName string
	*heardOfNode

	// Machine is how the nodes of this run dial and are reached; the zero value is this computer.
	Machine Machine

	// FieldName names a field that the node refused as the person typed it; nil is FlagOf.
	FieldName func(field string) string
}

// A Machine lets a run use another network, such as one in memory.
type Machine struct {
	Configure func(*datadir.Config) // changes the configuration of each node that the run opens; may be nil
	Transport http.RoundTripper     // to the running node; may be nil
	WorkDir   string                // where requests and answers lie; empty: the current folder
}

// New returns a run of the program with these arguments and streams.
func New(args []string, stdin io.Reader, stdout, stderr io.Writer) *App {
	return &App{Terminal: terminal.New(args, stdin, stdout, stderr), Args: args, heardOfNode: &heardOfNode{}}
}

// Silent returns an App that prints nothing and words its errors in English, for code that only calls nodes.
func Silent() *App { return New([]string{"--lang=en"}, strings.NewReader(""), io.Discard, io.Discard) }

// Translate translates a coded value, such as offered, for people.
func (a *App) Translate(word string) string { return a.Language().Words(word) }

// SetUnitName chooses what Indonesian output calls a centre.
func (a *App) SetUnitName(name string) {
	a.unitName = name
	a.NameUnit = a.Language().NameUnit
}

// Language returns the language of the output, with its name for a centre.
func (a *App) Language() domain.Language { return domain.Language(a.Lang).WithUnit(a.unitName) }

// Root is the whole tree of commands.
func (a *App) Root() *cobra.Command {
	root := &cobra.Command{
		Use:           "serasi",
		Short:         a.T("SERASI: satu pintu layanan sosial, tanpa pusat", "SERASI: one door to social services, without a centre"),
		SilenceErrors: true, SilenceUsage: true, DisableSuggestions: true,
		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return a.begin(cmd) },
	}
	root.SetUsageTemplate(a.usageTemplate())
	root.SetOut(a.Stdout)
	root.SetErr(a.Stderr)
	f := root.PersistentFlags()
	f.StringVar(&a.Dir, "dir", cmp.Or(os.Getenv("SERASI_DIR"), buildinfo.DefaultDir()),
		a.T("folder data server ($SERASI_DIR)", "data folder of the node ($SERASI_DIR)"))
	f.StringVar(&a.URL, "url", os.Getenv("SERASI_URL"),
		a.T("alamat server yang berjalan ($SERASI_URL)", "address of the running node ($SERASI_URL)"))
	f.StringVar(&a.TokenFile, "token-file", "", a.T("berkas token; - untuk stdin ($SERASI_TOKEN: token atau berkas)", "file of the token; - for stdin ($SERASI_TOKEN: token or file)"))
	f.StringVar(&a.CAFile, "ca-file", "",
		a.T("otoritas sertifikat server di --url (PEM)", "certificate authority of the node at --url (PEM)"))
	f.StringVarP(&a.Output, "output", "o", "table", a.T("table atau json", "table or json"))
	f.String("lang", a.Lang, a.T("bahasa: id atau en", "language: id or en"))
	f.BoolVar(&a.Plain, "plain", false, a.T("tanpa warna, kolom dipisah tab", "no colour, columns separated by tabs"))
	f.BoolVar(&a.NoInput, "no-input", false, a.T("jangan pernah bertanya", "never ask"))
	f.BoolVar(&a.Yes, "yes", false, a.T("jawab ya untuk semua konfirmasi", "confirm everything"))
	f.BoolVar(&a.IsStep, "as-step", false, "") // a flag, because a step may run as a systemd unit
	f.Lookup("as-step").Hidden = true
	a.AddCommands(a, root)
	root.Long = a.T(introID, introEN) // AddCommands has chosen the unit's name
	root.InitDefaultHelpFlag()        // before a verb is looked for: --help takes no value
	root.SetFlagErrorFunc(a.explainFlagError)
	a.explainArgErrors(root)
	a.shortenHelp(root)
	return root
}

// explainArgErrors makes each verb name its arguments when it gets the wrong number of them.
func (a *App) explainArgErrors(verbs *cobra.Command) {
	for _, verb := range verbs.Commands() {
		a.explainArgErrors(verb)
		fits := verb.Args
		if fits == nil {
			continue
		}
		verb.Args = func(cmd *cobra.Command, args []string) error {
			if fits(cmd, args) == nil {
				return nil
			}
			startsWithWord := len(args) > 0 && isBareWord(args[0])
			if startsWithWord && cmd.HasSubCommands() {
				return a.unknownSubcommand(cmd, args[0])
			}
			name, takes, some := strings.Cut(cmd.Use, " ")
			if !some {
				return a.misused(cmd, fmt.Sprintf(a.T("%s tidak memakai argumen; diberi %q", "%s takes no arguments; got %q"), name, args))
			}
			return a.misused(cmd, fmt.Sprintf(a.T("%s memerlukan %s; diberi %d argumen", "%s takes %s; got %d arguments"), name, takes, len(args)))
		}
	}
}

// misused is the answer to a command line that a verb does not understand.
func (a *App) misused(cmd *cobra.Command, words string) error {
	return &exit.Error{
		Code:    exit.Usage,
		Message: a.translateParser(words),
		Hint:    a.T("Lihat: ", "See: ") + cmd.CommandPath() + " --help",
	}
}

// begin checks what is common to all verbs.
func (a *App) begin(cmd *cobra.Command) error {
	a.Cmd = cmd
	a.SetContext(cmd.Context())
	if a.Lang != "id" && a.Lang != "en" {
		a.Lang = "id"
		return exit.Usagef("--lang", "%s", a.T("harus id atau en", "must be id or en"))
	}
	if a.Output != "table" && a.Output != "json" {
		return exit.Usagef("--output", "%s", a.T("harus table atau json", "must be table or json"))
	}
	if a.Dir == "" {
		return exit.Usagef("--dir", "%s", a.T("kosong", "is empty"))
	}
	if a.Plain {
		a.Colour = false
	}
	if a.Output == "json" && !isBuiltIn(cmd) {
		a.BeginJSON()
	}
	a.began = true
	return nil
}

// translateParser gives what the parser of the command line says in the language of
// whoever typed it.
func (a *App) translateParser(words string) string {
	if a.Lang == "en" {
		return words
	}
	return strings.NewReplacer(
		"unknown flag: ", "opsi tidak dikenal: ", "unknown shorthand flag: ", "opsi tidak dikenal: ", "flag needs an argument: ", "opsi ini memerlukan nilai: ",
		"invalid argument ", "nilai salah ", "unknown command ", "perintah tidak dikenal: ", " for ", " untuk ",
	).Replace(words)
}

// Group is a verb that only has verbs below it.
func (a *App) Group(use, short string, verbs ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Args: cobra.ArbitraryArgs}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			return a.unknownSubcommand(cmd, args[0])
		}
		return a.misused(cmd, a.T("perintah kurang lengkap: ", "incomplete command: ")+cmd.CommandPath())
	}
	cmd.AddCommand(verbs...)
	return cmd
}

// DryRunFlag adds --dry-run to cmd.
func (a *App) DryRunFlag(cmd *cobra.Command, dry *bool) {
	cmd.Flags().BoolVar(dry, "dry-run", false, a.T("hanya perlihatkan apa yang akan terjadi", "only show what would happen"))
}

// CursorFlag adds --cursor to cmd.
func (a *App) CursorFlag(cmd *cobra.Command, cursor *string) {
	cmd.Flags().StringVar(cursor, "cursor", "", a.T("halaman berikut", "next page"))
}

// CommandLine writes a command line as somebody would type it now.
func (a *App) CommandLine(words ...string) string {
	if words[0] == "run" && buildinfo.IsPackageDir(a.Dir) {
		return "systemctl enable --now serasi"
	}
	line := []string{"serasi"}
	if a.Cmd == nil || a.Cmd.Flags().Changed("dir") {
		line = append(line, "--dir", a.Dir)
	}
	return strings.Join(append(line, words...), " ")
}

// Path is a path in the data folder.
func (a *App) Path(name string) string { return filepath.Join(a.Dir, name) }

// SuggestNext names the command that usually follows.
func (a *App) SuggestNext(words ...string) {
	if a.IsStep {
		return
	}
	if words[0] == "run" && buildinfo.IsPackageDir(a.Dir) && os.Getenv("CREDENTIALS_DIRECTORY") != "" {
		return // whoever called this verb starts the node
	}
	a.Tell("%s %s", a.Paint(terminal.Dim, a.T("Berikutnya:", "Next:")), a.CommandLine(words...))
}

// SudoLine returns the current command with sudo in front, or nothing for root.
func (a *App) SudoLine() string {
	if os.Geteuid() == 0 {
		return ""
	}
	return "sudo serasi " + strings.Join(a.Args, " ")
}
