// Package restorecmd implements serasi restore. It gathers facts, lets package restoreplan choose, and
// runs the older commands as its steps. It stores no progress of its own, so an interrupted run is simply repeated.
package restorecmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/localnode"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/server/restore"
	"serasi/node/server/restore/restoreplan"
)

// Given are the files that the command line names. Each may be empty.
type Given struct {
	Backup     string
	Invitation string // its text, or its file with or without @
	Officers   []string
}

// A guide is one run.
type guide struct {
	*cli.App
	node  *localnode.Node
	facts restoreplan.Facts

	backup     string
	inspected  restore.Inspected
	invitation membership.Invitation
	officers   []string
	peer       string // the backup peer whose copy is to count

	invitationArgument string // names its file if it has one, because anybody on this machine can read a unit's arguments

	settings   []string // as flags for the steps
	checkup    health.Checkup
	federation string // of the backup or the running node
	ahead      string // the member that the node has last named as having more of the ledger than the voters

	answers    map[restoreplan.Question]bool // from the command line; each counts only once the plan asks for it
	plan       restoreplan.Plan              // the last one
	hasAgreed  bool                          // to go on with this run
	hasChanged bool

	since   time.Time // of the last step
	awaited string    // what was last said to be awaited
}

func newGuide(a *cli.App, n *localnode.Node) *guide {
	g := &guide{App: a, node: n, settings: nodeconfig.TypedFlags(a.Cmd), since: time.Now()}
	g.forgetSteps()
	return g
}

func (g *guide) forgetSteps() {
	g.facts.Said = map[restoreplan.Question]bool{}
	g.facts.Done, g.facts.Failed = map[restoreplan.Action]bool{}, map[restoreplan.Action]bool{}
}

// IsAttended reports whether a person answers the questions. Otherwise flags do.
func IsAttended(a *cli.App) bool { return a.Interactive() && !a.Yes && a.Output != "json" }

// Guided makes the command restore lead from any loss to a working balai, unless the command line names one step.
func Guided(a *cli.App, cmd *cobra.Command) *cobra.Command {
	var flags scriptFlags
	flags.add(a, cmd)
	oneStep := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if namesItsStep(a, len(args) > 0) {
			return oneStep(cmd, args)
		}
		if a.URL != "" {
			return exit.Usagef("--url", "%s", a.T("restore dijalankan di server itu sendiri", "restore is run on the server itself"))
		}
		g := newGuide(a, localnode.New(a))
		g.peer = cmd.Flag("from").Value.String()
		if g.answers, err = flags.parseAnswers(a); err != nil {
			return err
		}
		given := Given{Backup: cmp.Or(args...), Invitation: cmd.Flag("invitation").Value.String(), Officers: flags.officers}
		err = g.run(cmd.Context(), given, false)
		g.reportPlan()
		if errors.Is(err, context.Canceled) {
			err = &exit.Error{Code: exit.Failed, Message: a.T("dihentikan", "interrupted"), Hint: resumeHint(g.App, g.peer)}
		}
		if !g.node.RunsHere() {
			return err
		}
		a.Tell(a.T("Server hanya berjalan selama perintah ini. Hidupkan: %s", "The node ran only during this command. Start it: %s"),
			a.CommandLine("run"))
		return errors.Join(err, g.node.Stop())
	}
	return cmd
}

// UntilReview is serasi restore for setup. It returns once the node runs, and nothing but the review of access is left.
func UntilReview(ctx context.Context, a *cli.App, n *localnode.Node, given Given) error {
	return newGuide(a, n).run(ctx, given, true)
}

func (g *guide) run(ctx context.Context, given Given, untilReview bool) error {
	err := g.takeSteps(ctx, given, untilReview)
	if err != nil && ctx.Err() != nil { // Ctrl-C also stops a node that runs here, and a step may notice that first
		return ctx.Err()
	}
	return err
}

func (g *guide) takeSteps(ctx context.Context, given Given, untilReview bool) error {
	g.TellsOfMajority()
	if err := g.take(ctx, given); err != nil {
		return err
	}
	if nodeconfig.FolderState(g.App) != restoreplan.Empty { // without the passphrase, the folder counts as one whose key is lost
		if err := systemd.OfferPassphrase(g.App); err != nil {
			return err
		}
	}
	for {
		if err := g.look(ctx); err != nil {
			return err
		}
		if untilReview && g.facts.Node != nil {
			g.facts.Node.AwaitsReview = false
		}
		p := restoreplan.Choose(g.facts)
		g.plan = p
		if p.Action == restoreplan.Finish {
			g.finish(untilReview)
			return nil
		}
		if err := g.follow(ctx, p); err != nil {
			return err
		}
	}
}

func (g *guide) follow(ctx context.Context, p restoreplan.Plan) error {
	switch p.Action {
	case restoreplan.Ask:
		return g.answer(ctx, p)
	case restoreplan.Watch:
		if !g.mayWaitFor(p.Awaits) {
			return g.stop(ctx, p.Awaits)
		}
		if words := g.awaitedWords(p.Awaits); words != g.awaited {
			g.awaited = words
			g.Tell("%s", words)
		}
		return poll.Pause(ctx, time.Second)
	case restoreplan.Stop:
		return g.stop(ctx, p.Awaits)
	default:
		err := g.step(ctx, p)
		g.since, g.awaited = time.Now(), ""
		return err
	}
}

// mayWaitFor applies --wait and --no-input. Without them, the plan ends each wait by itself.
func (g *guide) mayWaitFor(what restoreplan.Awaited) bool {
	if what == restoreplan.TheNode {
		left, isGiven := g.WaitLeft()
		return !isGiven || left > 0
	}
	return g.WaitForPeople(time.Hour) > 0
}

func (g *guide) stop(ctx context.Context, what restoreplan.Awaited) error {
	end := &exit.Error{Code: exit.Unhealthy, Message: g.awaitedWords(what), Hint: resumeHint(g.App, g.peer)}
	switch what {
	case restoreplan.Majority, restoreplan.Election, restoreplan.VoterWithEvents, restoreplan.RecoveryAtMember, restoreplan.OtherOverrulings:
		end.Code = exit.NoQuorum
	case restoreplan.AnotherFault:
		_ = g.RunStep(ctx, append([]string{"doctor"}, g.settings...)...) // it fails, because it finds the fault
	case restoreplan.NewServer:
		end.Hint = ""
	default:
	}
	return end
}

func (g *guide) finish(isPartOfSetup bool) {
	if isPartOfSetup {
		return
	}
	hasRestored := slices.ContainsFunc(changing, func(a restoreplan.Action) bool { return g.facts.Done[a] })
	words := g.T("Tidak ada lagi yang perlu dipulihkan. Petugas dapat bekerja.", "Nothing is left to restore. Staff can work.")
	if hasRestored {
		words = g.T("Balai sudah pulih. Petugas dapat bekerja.", "The balai is restored. Staff can work.")
	}
	g.Tell("\n%s", g.Paint(terminal.Green, words))
	if !g.hasChanged && !IsAttended(g.App) {
		g.TellUnchanged()
	}
	if hasRestored || g.facts.Done[restoreplan.Suspend] {
		g.Tell("%s", g.T("Minta petugas membuka /server-lama, yang menyebut pekerjaan yang mungkin hilang.",
			"Ask staff to open /server-lama, which names any work that may be missing."))
	}
	if g.checkup.AwaitsBackupPeers && !g.facts.Done[restoreplan.Fetch] {
		g.Tell("%s", g.Paint(terminal.Amber, g.silentPeerWords()))
	}
	if len(g.checkup.Findings)+len(g.checkup.Unready()) > 0 {
		g.Tell("%s %s", g.T("Yang masih perlu dilihat:", "For what still needs a look:"), g.CommandLine("doctor"))
	}
}

func resumeHint(a *cli.App, peer string) string {
	words := []string{"restore"}
	if peer != "" {
		words = append(words, "--from", peer)
	}
	return a.T("Sesudah itu, ulangi: ", "After that, repeat: ") + a.CommandLine(words...)
}
