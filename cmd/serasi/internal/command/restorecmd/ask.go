package restorecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/cluster/officer"
	"serasi/node/server/restore/restoreplan"
)

// answer takes the answer to a question from the command line, or else from the person who is there.
func (g *guide) answer(ctx context.Context, p restoreplan.Plan) (err error) {
	answer, isGiven := g.answers[p.Question]
	switch {
	case isGiven:
	case IsAttended(g.App):
		return g.ask(ctx, p.Question)
	default:
		answer, err = g.answerForScript(p)
	}
	g.facts.Said[p.Question] = answer
	return err
}

func (g *guide) ask(ctx context.Context, q restoreplan.Question) (err error) {
	why, question := g.questionWords(q)
	if why != "" {
		g.Tell("\n%s", why)
	}
	var answer bool
	switch q {
	case restoreplan.WhichBackup:
		answer, err = g.askFile(question, "", func(path string) error { return g.takeBackup(ctx, path) })
	case restoreplan.WhichInvitation:
		answer, err = g.askFile(question, "", g.takeInvitation)
	case restoreplan.WhichOfficerKeys:
		answer, err = g.askFile(question, strings.Join(OfficerKeysHere(g.App), " "), g.takeOfficers)
	default:
		answer, err = askYes(g.App, question)
	}
	g.facts.Said[q] = answer
	return err
}

// askFile asks again while use refuses what was typed. It reports false for an empty answer.
func (g *guide) askFile(question, suggestion string, use func(string) error) (bool, error) {
	if suggestion != "" {
		question = fmt.Sprintf("%s [%s]", question, suggestion)
	}
	for {
		line, err := g.Ask("no-input", question)
		line = cmp.Or(strings.Trim(line, " \t'\""), suggestion)
		if err != nil || line == "" {
			return false, err
		}
		if err = use(line); err == nil || errors.Is(err, context.Canceled) {
			return err == nil, err
		}
		g.Tell("%s", g.Paint(terminal.Amber, g.Explain(err).Error()))
	}
}

func (g *guide) takeOfficers(line string) error {
	paths := strings.Fields(strings.ReplaceAll(line, ",", " "))
	for _, path := range paths {
		text, err := files.ReadText(path)
		if err != nil {
			return exit.New(g.Reason(err))
		}
		if _, err := officer.ParsePublic(string(text)); err != nil {
			return exit.Errorf(g.T("%s bukan kunci publik admin pusat", "%s is not the public key of a federation officer"), path)
		}
	}
	g.officers = paths
	return nil
}

// askYes has no default, because each answer leads another way.
func askYes(a *cli.App, question string) (bool, error) {
	for {
		line, err := a.Ask("no-input", question+a.T(" (ya/tidak)", " (yes/no)"))
		if err != nil {
			return false, err
		}
		if isYes, isClear := parseYes(line); isClear {
			return isYes, nil
		}
	}
}

func parseYes(word string) (isYes, isClear bool) {
	switch strings.ToLower(strings.Trim(word, " .")) {
	case "y", "ya", "iya", "yes":
		return true, true
	case "t", "n", "tidak", "no", "belum":
		return false, true
	}
	return false, false
}

func confirm(a *cli.App) error {
	yes, err := askYes(a, a.T("Lanjutkan?", "Go on?"))
	if err == nil && !yes {
		return exit.New(a.T("tidak jadi; langkah ini tidak mengubah apa pun", "stopped; this step has changed nothing"))
	}
	return err
}
