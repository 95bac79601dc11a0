package restorecmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/officer"
	"serasi/node/server/restore/restoreplan"
)

// scriptFlags answer what the guide would ask a person.
type scriptFlags struct {
	answers  map[string]string
	officers []string
}

func (s *scriptFlags) add(a *cli.App, cmd *cobra.Command) {
	cmd.Flags().StringToStringVar(&s.answers, "answer", nil,
		a.T("jawab pertanyaan yang disebut perintah ini, mis. was-reverted=no",
			"answer a question that this command has named, such as was-reverted=no"))
	cmd.Flags().StringArrayVar(&s.officers, "officer", nil,
		a.T("untuk mendirikan lagi: berkas kunci publik admin pusat", "to found again: a federation officer's public key file"))
}

// parseAnswers refuses a mistyped question, which would otherwise stay unanswered without a word.
func (s *scriptFlags) parseAnswers(a *cli.App) (map[restoreplan.Question]bool, error) {
	answers := map[restoreplan.Question]bool{}
	for name, word := range s.answers {
		i := slices.IndexFunc(restoreplan.YesOrNo, func(q restoreplan.Question) bool { return idOf(q) == name })
		if i < 0 {
			return nil, exit.Usagef("--answer", a.T("tidak ada pertanyaan %q", "there is no question %q"), name)
		}
		isYes, isClear := parseYes(word)
		if !isClear {
			return nil, exit.Usagef("--answer", a.T("%s harus yes atau no", "%s must be yes or no"), name)
		}
		answers[restoreplan.YesOrNo[i]] = isYes
	}
	return answers, nil
}

// idOf is the name by which scripts know a case, an action, a question or what is awaited.
func idOf[T ~string](name T) string {
	return strings.NewReplacer(" ", "-", "'", "").Replace(string(name))
}

// namesItsStep reports whether the command line has chosen the one step to take. A script does so by naming a file, or
// by running the command on a folder that is empty or damaged: the plan then is to fill or to repair it.
func namesItsStep(a *cli.App, hasFile bool) bool {
	if a.IsStep || slices.ContainsFunc([]string{"dry-run", "file-only", "undo-erasures"}, a.Cmd.Flags().Changed) {
		return true
	}
	if IsAttended(a) || a.Cmd.Flags().Changed("answer") {
		return false
	}
	return hasFile || nodeconfig.FolderState(a) != restoreplan.Intact
}

// answerForScript never gives an answer that leads to a change. Any such question ends the run.
func (g *guide) answerForScript(p restoreplan.Plan) (bool, error) {
	node := g.facts.Node
	switch p.Question {
	case restoreplan.WhichBackup, restoreplan.WhichInvitation, restoreplan.WhichOfficerKeys: // a flag would have named the file
		return false, nil
	case restoreplan.LinksAtHand: // new links would make the first reviewer begin again
		return true, nil
	case restoreplan.WasReverted:
		if node != nil && !node.Reverted { // a stopped voter is not started unasked, because its vote could lose a transfer
			g.Tell("%s", g.T("Tidak ada tanda server dikembalikan ke snapshot. Bila itu terjadi, tambahkan --answer was-reverted=yes.",
				"The node shows no sign of a revert to a snapshot. If there was one, add --answer was-reverted=yes."))
			return false, nil
		}
	default:
	}
	why, question := g.questionWords(p.Question)
	end := &exit.Error{Code: exit.Unhealthy, Message: strings.TrimSpace(why + " " + question)}
	if slices.Contains([]restoreplan.Case{restoreplan.LostMajority, restoreplan.AllLost, restoreplan.Outdated}, p.Case) {
		end.Code = exit.NoQuorum
	}
	end.Hint = fmt.Sprintf(g.T("Ulangi dengan --answer %[1]s=yes atau --answer %[1]s=no",
		"Repeat with --answer %[1]s=yes or --answer %[1]s=no"),
		idOf(p.Question))
	return false, end
}

// harmless are the steps that a script gets without --yes.
var harmless = []restoreplan.Action{restoreplan.Start, restoreplan.AskPeers, restoreplan.GiveLinks}

// confirmForScript comes before the node is stopped for a step.
func (g *guide) confirmForScript(action restoreplan.Action) error {
	if g.Yes || slices.Contains(harmless, action) {
		return nil
	}
	return &exit.Error{
		Code:    exit.Unhealthy,
		Message: g.T("langkah ini belum dijalankan", "this step was not taken"),
		Hint:    g.T("Untuk menjalankannya, ulangi dengan --yes", "To take it, repeat with --yes"),
	}
}

// reportPlan tells a script where the run has ended, and whether it has changed anything.
func (g *guide) reportPlan() {
	plan := map[string]string{}
	for name, id := range map[string]string{
		"case": idOf(g.plan.Case), "action": idOf(g.plan.Action), "question": idOf(g.plan.Question), "awaits": idOf(g.plan.Awaits),
	} {
		if id != "" {
			plan[name] = id
		}
	}
	g.AddToJSON("plan", plan)
	g.AddToJSON("changed", g.hasChanged)
	if g.plan.Awaits == restoreplan.Answers {
		g.reportFingerprint()
	}
}

// reportFingerprint reads the request again, because the step that wrote it may have been another process, or an earlier run.
func (g *guide) reportFingerprint() {
	file, err := files.ReadAtMost(g.requestStem()+officer.RequestSuffix, officer.MaxFile)
	if err != nil {
		return
	}
	if request, _, err := officer.ParseRequest(file); err == nil {
		g.AddToJSON("fingerprint", request.Fingerprint())
	}
}
