package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// A helpSection is one heading of serasi help. Commands that an admin seldom needs share one line.
type helpSection struct {
	titleID, titleEN string
	described, named string
}

// helpSections leave out casework, the benchmarks, and the commands that setup and restore run.
var helpSections = []helpSection{
	{"Rujukan dan pertukaran data:", "Transfers and exchange:", "handoff directory place question outbox", "custody national"},
	{
		"Menjalankan server:", "Running a node:", "setup run status config sign-in user token backup keeper recovery root-key certificate",
		"sign-out second-factor second public training offline-visits replaced audit",
	},
	{"Federasi:", "The federation:", "invite approve officer member federation voters leave ledger circular", "address keys council switch"},
	{
		"Gangguan dan pemulihan:", "Disasters and recovery:", "doctor watch events hours restore review new-admin support",
		"watching reassign time",
	},
	{"Program ini:", "This program:", "demo release upgrade version", "completion"},
}

// shortenHelp makes serasi help list the commands of admins, and serasi help all every command.
func (a *App) shortenHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	commands := root.Commands()
	help := commands[slices.IndexFunc(commands, func(c *cobra.Command) bool { return c.Name() == "help" })]
	root.RemoveCommand(help) // cobra adds it again when it runs, so that it is in no list of our own commands
	whole := help.Run
	help.Run = func(cmd *cobra.Command, args []string) {
		switch {
		case len(args) == 0:
			a.writeAdminHelp(cmd.OutOrStdout(), root)
		case slices.Equal(args, []string{"all"}):
			whole(cmd, nil)
		default:
			whole(cmd, args)
		}
	}
}

func (a *App) writeAdminHelp(w io.Writer, root *cobra.Command) {
	var text strings.Builder
	intro, _, _ := strings.Cut(root.Long, "\n")
	fmt.Fprintln(&text, intro)
	for _, section := range helpSections {
		fmt.Fprintf(&text, "\n%s\n", a.T(section.titleID, section.titleEN))
		for name := range strings.FieldsSeq(section.described) {
			command, _, _ := root.Find([]string{name}) // TestTheHelpIsForAdminsFirst checks the names
			fmt.Fprintf(&text, "  %-12s %s\n", name, command.Short)
		}
		fmt.Fprintf(&text, "  %-12s %s\n", a.T("juga:", "also:"), strings.ReplaceAll(section.named, " ", ", "))
	}
	fmt.Fprintf(&text, "\n%s\n", a.T(
		`Ketik "serasi help all" untuk perintah penanganan kasus dan uji kecepatan.`+"\n"+
			`Ketik "serasi [perintah] --help" untuk keterangan tentang sebuah perintah.`,
		`Use "serasi help all" for the casework commands and the benchmarks.`+"\n"+
			`Use "serasi [command] --help" for more information about a command.`))
	_, _ = io.WriteString(w, text.String()) // as with cobra's own help, a closed pipe is no failure
}
