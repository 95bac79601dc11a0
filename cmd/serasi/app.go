package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"serasi/node"
	"serasi/node/client"
)

// app is one run of the program. One goroutine uses it, except for tell.
type app struct {
	stdin  *bufio.Reader
	stdout io.Writer
	stderr io.Writer
	typed  *os.File // stdin, if somebody sits at it
	args   []string

	lang   string // id or en
	colour bool
	seen   bool // stderr is a terminal: somebody reads it now, and no log keeps it

	dir       string
	url       string
	tokenFile string
	output    string // table or json
	plain     bool
	noInput   bool
	yes       bool

	moved   []string // notices already printed about files that moved with their folder
	created []string // files to remove if the verb fails
	dry     bool     // the verb makes a node only to throw it away
	goesOn  bool     // the verb makes a node and then runs it
	makes   bool     // the verb makes a node, with a root key of its own
	rootKey []byte   // passphrase that was typed for it

	movesPorts bool // the node that is made need not have the usual ports

	caller *client.Client // carries the token of whoever asks, once a verb has needed it

	verb  *cobra.Command // what runs
	began bool           // the command line was understood

	isStep bool // of another command, which says what comes next

	// fieldName names a field that the node refused as the person typed it; nil is flagOf.
	fieldName func(field string) string
}

func newApp(args []string, stdin io.Reader, stdout, stderr io.Writer) *app {
	a := &app{stdin: bufio.NewReader(stdin), stdout: stdout, stderr: stderr, args: args, lang: language(args)}
	if f, ok := stdin.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		a.typed = f
	}
	if f, ok := stderr.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		a.seen = true
		a.colour = os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return a
}

// language is chosen before cobra parses the command line, because the help
// depends on it: --lang, else the environment, else Indonesian.
func language(args []string) string {
	for i, arg := range args {
		if arg == "--lang" && i+1 < len(args) {
			return args[i+1]
		}
		if rest, ok := strings.CutPrefix(arg, "--lang="); ok {
			return rest
		}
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

// t picks the words of the language.
func (a *app) t(id, en string) string {
	if a.lang == "en" {
		return en
	}
	return id
}

// code translates a coded value, such as offered, for people.
func (a *app) code(word string) string { return node.Language(a.lang).Words(word) }

// root is the whole tree of commands.
func (a *app) root() *cobra.Command {
	root := &cobra.Command{
		Use:   "serasi",
		Short: a.t("SERASI: satu pintu layanan sosial, tanpa pusat", "SERASI: one door to social services, without a centre"),
		Long: a.t(
			"SERASI menjalankan simpul sebuah balai dan semua alatnya.\n\nMulai cepat: serasi demo\nMenyiapkan atau memulihkan balai: serasi setup",
			"SERASI runs the node of a balai and all its tools.\n\nQuick start: serasi demo\nSet up or restore a balai: serasi setup"),
		SilenceErrors: true, SilenceUsage: true,
		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return a.begin(cmd) },
	}
	root.SetUsageTemplate(a.usageTemplate())
	root.SetOut(a.stdout)
	root.SetErr(a.stderr)
	f := root.PersistentFlags()
	f.StringVar(&a.dir, "dir", cmp.Or(os.Getenv("SERASI_DIR"), home()), a.t("folder data simpul ($SERASI_DIR)", "data folder of the node ($SERASI_DIR)"))
	f.StringVar(&a.url, "url", os.Getenv("SERASI_URL"), a.t("alamat simpul yang berjalan ($SERASI_URL)", "address of the running node ($SERASI_URL)"))
	f.StringVar(&a.tokenFile, "token-file", "", a.t("berkas token; - untuk stdin ($SERASI_TOKEN: token atau berkas)", "file of the token; - for stdin ($SERASI_TOKEN: token or file)"))
	f.StringVarP(&a.output, "output", "o", "table", a.t("table atau json", "table or json"))
	f.String("lang", a.lang, a.t("bahasa: id atau en", "language: id or en"))
	f.BoolVar(&a.plain, "plain", false, a.t("tanpa warna, kolom dipisah tab", "no colour, columns separated by tabs"))
	f.BoolVar(&a.noInput, "no-input", false, a.t("jangan pernah bertanya", "never ask"))
	f.BoolVar(&a.yes, "yes", false, a.t("jawab ya untuk semua konfirmasi", "confirm everything"))
	f.BoolVar(&a.isStep, "as-step", false, "") // a flag, because a step may run as a systemd unit
	f.Lookup("as-step").Hidden = true
	a.addVerbs(root)
	root.InitDefaultHelpFlag() // before a verb is looked for: --help takes no value
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { return a.misused(cmd, err.Error()) })
	a.explainArgErrors(root)
	return root
}

// addVerbs adds every verb, under the heading by which the help lists it.
func (a *app) addVerbs(root *cobra.Command) {
	under := func(id, title string, verbs ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: id, Title: title})
		for _, verb := range verbs {
			verb.GroupID = id
		}
		root.AddCommand(verbs...)
	}
	under("casework", a.t("Penanganan kasus:", "Casework:"),
		a.signInVerb(), a.signOutVerb(), a.factorVerb(), a.todayVerb(), a.counterVerb(), a.requestVerb(),
		a.caseVerb(), a.familyVerb(), a.teamVerb(), a.assistVerb(), a.tripVerb(), a.tracingVerb(),
		a.handoffVerb(), a.directoryVerb(), a.partnerVerb(), a.partnerAppVerb(), a.letterVerb(), a.dispatchVerb(),
		a.proposalVerb(), a.deviceVerb(), a.courseVerb(), a.siteVerb(), a.ownVerb(),
		a.importVerb(), a.reportVerb(), a.nationalVerb(), a.auditVerb(), a.erasureVerb(), a.wishVerb(),
		a.placeVerb(), a.custodyVerb(),
	)
	under("node", a.t("Menjalankan simpul:", "Running a node:"),
		a.setupVerb(), a.offline(a.initVerb(), true), a.runVerb(), a.configVerb(), a.statusVerb(), a.outboxVerb(),
		a.firstAdminVerb(), a.userVerb(), a.secondVerb(), a.tokenVerb(),
		a.certificateVerb(), a.publicVerb(), a.offlineVisitsVerb(), a.trainingVerb(), a.recoveryVerb(), a.backupVerb(), a.keeperVerb(),
	)
	under("federation", a.t("Federasi:", "The federation:"),
		a.inviteVerb(), a.offline(a.joinVerb(), true), a.approveVerb(), a.memberVerb(), a.leaveVerb(),
		a.federationVerb(), a.officerVerb(), a.votersVerb(), a.councilVerb(), a.switchVerb(),
		a.addressVerb(), a.keysVerb(), a.ledgerVerb(), a.circularVerb(),
	)
	under("disasters", a.t("Gangguan dan pemulihan:", "Disasters and recovery:"),
		a.doctorVerb(), a.watchVerb(), a.watchingVerb(), a.supportVerb(), a.offline(a.restoreVerb(), true), a.reviewVerb(),
		a.offline(a.recoverVerb(), false), a.offline(a.rejoinVerb(), false), a.newAdminVerb(), a.reassignVerb(), a.timeVerb(),
	)
	under("program", a.t("Program ini:", "This program:"), a.demoVerb(), a.benchVerb(), a.versionVerb(), a.releaseVerb(), a.upgradeVerb())
	root.SetHelpCommandGroupID("program")
	root.SetCompletionCommandGroupID("program")
}

// explainArgErrors makes each verb name its arguments when it gets the wrong number of them.
func (a *app) explainArgErrors(verbs *cobra.Command) {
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
			name, takes, some := strings.Cut(cmd.Use, " ")
			if !some {
				return a.misused(cmd, fmt.Sprintf(a.t("%s tidak memakai argumen; diberi %q", "%s takes no arguments; got %q"), name, args))
			}
			return a.misused(cmd, fmt.Sprintf(a.t("%s memerlukan %s; diberi %d argumen", "%s takes %s; got %d arguments"), name, takes, len(args)))
		}
	}
}

// misused is the answer to a command line that a verb does not understand.
func (a *app) misused(cmd *cobra.Command, words string) error {
	return &failure{
		code:  exitUsage,
		words: a.translateParser(words),
		hint:  a.t("Lihat: ", "See: ") + cmd.CommandPath() + " --help",
	}
}

// begin checks what is common to all verbs.
func (a *app) begin(cmd *cobra.Command) error {
	a.verb = cmd
	if a.lang != "id" && a.lang != "en" {
		a.lang = "id"
		return usage("--lang", "%s", a.t("harus id atau en", "must be id or en"))
	}
	if a.output != "table" && a.output != "json" {
		return usage("--output", "%s", a.t("harus table atau json", "must be table or json"))
	}
	if a.dir == "" {
		return usage("--dir", "%s", a.t("kosong", "is empty"))
	}
	if a.plain {
		a.colour = false
	}
	a.began = true
	return nil
}

// translateParser gives what the parser of the command line says in the language of
// whoever typed it.
func (a *app) translateParser(words string) string {
	if a.lang == "en" {
		return words
	}
	return strings.NewReplacer(
		"unknown flag: ", "opsi tidak dikenal: ", "unknown shorthand flag: ", "opsi tidak dikenal: ", "flag needs an argument: ", "opsi ini memerlukan nilai: ",
		"invalid argument ", "nilai salah ", "unknown command ", "perintah tidak dikenal: ", " for ", " untuk ",
	).Replace(words)
}

// group is a verb that only has verbs below it.
func (a *app) group(use, short string, verbs ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Args: cobra.ArbitraryArgs}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		words := a.t("perintah kurang lengkap: ", "incomplete command: ") + cmd.CommandPath()
		if len(args) > 0 {
			words = fmt.Sprintf(a.t("perintah %q tidak dikenal untuk %s", "unknown command %q for %s"), args[0], cmd.CommandPath())
		}
		return a.misused(cmd, words)
	}
	cmd.AddCommand(verbs...)
	return cmd
}

func (a *app) dryRunFlag(cmd *cobra.Command, dry *bool) {
	cmd.Flags().BoolVar(dry, "dry-run", false, a.t("hanya perlihatkan apa yang akan terjadi", "only show what would happen"))
}

func (a *app) cursorFlag(cmd *cobra.Command, cursor *string) {
	cmd.Flags().StringVar(cursor, "cursor", "", a.t("halaman berikut", "next page"))
}

// command writes a command line as somebody would type it now.
func (a *app) command(words ...string) string {
	if words[0] == "run" && ofPackage(a.dir) {
		return "systemctl enable --now serasi"
	}
	line := []string{"serasi"}
	if a.verb == nil || a.verb.Flags().Changed("dir") {
		line = append(line, "--dir", a.dir)
	}
	return strings.Join(append(line, words...), " ")
}

// file is a path in the data folder.
func (a *app) file(name string) string { return filepath.Join(a.dir, name) }
