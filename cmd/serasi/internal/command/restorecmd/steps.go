package restorecmd

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/server/datadir"
	"serasi/node/server/monitor"
	"serasi/node/server/restore/restoreplan"
	"serasi/node/server/settings"
)

// changing are the steps that need the node stopped.
var changing = []restoreplan.Action{
	restoreplan.Unlock, restoreplan.Repair, restoreplan.FromFile, restoreplan.Fetch, restoreplan.SetAside, restoreplan.Rejoin,
	restoreplan.RejoinInvited, restoreplan.Found, restoreplan.Move, restoreplan.Request, restoreplan.Recover, restoreplan.Overrule,
}

// dispensable are the steps whose failure leaves another way.
var dispensable = []restoreplan.Action{restoreplan.Start, restoreplan.Repair, restoreplan.AskPeers}

// invited are the steps that use an invitation.
var invited = []restoreplan.Action{restoreplan.Fetch, restoreplan.RejoinInvited, restoreplan.Move}

// alwaysAsked are the steps that are confirmed even after an earlier one was. Each takes work from staff that no other step announces.
var alwaysAsked = []restoreplan.Action{restoreplan.Repair, restoreplan.SetAside}

// step says what it will do and what would be lost, asks, and does it. A failure that leaves another way is only noted.
func (g *guide) step(ctx context.Context, p restoreplan.Plan) error {
	if err := g.announce(p); err != nil {
		return err
	}
	if slices.Contains(changing, p.Action) {
		if err := g.stopNode(ctx); err != nil {
			return err
		}
		delete(g.facts.Done, restoreplan.Start)
		delete(g.facts.Failed, restoreplan.Start)
	}
	err := g.carryOut(ctx, p.Action)
	if err == nil {
		g.facts.Done[p.Action] = true
		g.hasChanged = g.hasChanged || p.Action != restoreplan.Start && p.Action != restoreplan.AskPeers
		g.spendInvitation(p.Action)
		return nil
	}
	lacksSignatures := p.Action == restoreplan.Recover && g.Explain(err).Code == exit.Usage
	hasOtherWay := slices.Contains(dispensable, p.Action) || lacksSignatures
	isInterrupted := ctx.Err() != nil || errors.Is(err, context.Canceled)
	if !hasOtherWay || isInterrupted {
		return WithResumeHint(g.App, g.peer, p.Action, err)
	}
	g.facts.Failed[p.Action] = true
	if words := g.Explain(err).Message; words != "" { // else a unit has printed them
		g.Tell("%s", g.Paint(terminal.Amber, words))
	}
	return nil
}

// spendInvitation makes a later step ask for a new one, because an invitation serves once.
func (g *guide) spendInvitation(done restoreplan.Action) {
	if !slices.Contains(invited, done) {
		return
	}
	g.invitation, g.invitationArgument, g.facts.Invitation = membership.Invitation{}, "", nil
	delete(g.facts.Said, restoreplan.WhichInvitation)
}

// WithResumeHint tells how to go on after a step has failed. peer is the backup peer that the admin has chosen, if any.
func WithResumeHint(a *cli.App, peer string, failed restoreplan.Action, err error) error {
	if errors.Is(err, context.Canceled) {
		return err
	}
	failure := a.Explain(err)
	if failure.Hint != "" {
		return failure
	}
	if slices.Contains(invited, failed) && failed != restoreplan.Fetch { // a fetch says it itself, and only before the approval
		failure.Hint = federationcmd.New(a).NewInvitationAdvice() + " "
	}
	failure.Hint += resumeHint(a, peer)
	return failure
}

// announce asks "Go on?" once in a run. It leaves the question to rejoin and recover, which first list the handoffs concerned.
func (g *guide) announce(p restoreplan.Plan) error {
	words := g.stepWords(p.Action)
	if words == "" {
		return nil
	}
	g.Tell("\n%s\n%s", g.Paint(terminal.Bold, CaseWords(g.App, p.Case)), words)
	if !IsAttended(g.App) {
		return g.confirmForScript(p.Action)
	}
	needsNoQuestion := []restoreplan.Action{
		restoreplan.Rejoin, restoreplan.RejoinInvited, restoreplan.Recover, restoreplan.Request, restoreplan.Suspend, restoreplan.AskPeers,
		restoreplan.Overrule,
	}
	if slices.Contains(needsNoQuestion, p.Action) {
		return nil
	}
	if g.hasAgreed && !slices.Contains(alwaysAsked, p.Action) {
		return nil
	}
	if err := confirm(g.App); err != nil {
		return err
	}
	g.hasAgreed = true
	return nil
}

// stopNode leaves the package's node to each step, which also starts it again.
func (g *guide) stopNode(ctx context.Context) error {
	if err := g.node.Stop(); err != nil {
		return err
	}
	if buildinfo.IsPackageDir(g.Dir) || !g.node.Answers(ctx) {
		return nil
	}
	words := g.T("Hentikan server di terminal tempat server berjalan, dengan Ctrl-C.",
		"Stop the node in the terminal where it runs, with Ctrl-C.")
	g.Tell("%s", words)
	late := &exit.Error{Code: exit.Unhealthy, Message: words, Hint: resumeHint(g.App, g.peer)}
	return poll.Every(ctx, time.Second, g.WaitForPeople(30*time.Minute), late, func() (bool, error) {
		return !monitor.Diagnose(datadir.Config{Dir: g.Dir}, "stopping").Has("node.locked"), nil // it closes its port first
	})
}

func (g *guide) carryOut(ctx context.Context, action restoreplan.Action) error {
	switch action {
	case restoreplan.Start:
		err := g.node.Start(ctx)
		if err != nil {
			g.RootKey = nil // it may have been mistyped
		}
		return err
	case restoreplan.SetAside:
		return g.setAside()
	case restoreplan.AskPeers:
		return g.askPeers(ctx)
	case restoreplan.Suspend:
		return g.RunStep(ctx, "review", "links", "--put-back")
	case restoreplan.GiveLinks:
		g.Tell("")
		return g.RunStep(ctx, "review", "links")
	default:
		return g.RunStep(ctx, slices.Concat(g.commandFor(action), g.settings)...)
	}
}

// askPeers reads the answer from the exit code, because the step may run as a systemd unit.
func (g *guide) askPeers(ctx context.Context) error {
	err := g.RunStep(ctx, append([]string{"rejoin", "--ask-peers"}, g.settings...)...)
	g.facts.PeersHaveMore = err != nil && g.Explain(err).Code == exit.Unhealthy
	if g.facts.PeersHaveMore {
		return nil
	}
	return err
}

func (g *guide) commandFor(action restoreplan.Action) []string {
	var sheet, backup, invitation, peer []string
	if path := g.Cmd.Flag("recovery").Value.String(); path != "" {
		sheet = []string{"--recovery=" + path}
	}
	if g.peer != "" {
		peer = []string{"--from=" + g.peer}
	}
	if g.backup != "" {
		backup = []string{g.backup}
	}
	if g.invitation.Text != "" {
		invitation = []string{"--invitation=" + g.invitationArgument}
	}
	protection := systemd.ProtectionFlags(g.App)
	found := []string{"init", "--in-place"}
	for _, path := range g.officers {
		found = append(found, "--officer="+path)
	}
	return map[restoreplan.Action][]string{
		restoreplan.Unlock:        slices.Concat([]string{"recovery", "unlock"}, sheet, protection),
		restoreplan.Repair:        slices.Concat([]string{"restore"}, backup, sheet),
		restoreplan.FromFile:      slices.Concat([]string{"restore"}, backup, sheet, protection),
		restoreplan.Fetch:         slices.Concat([]string{"restore"}, backup, sheet, invitation, peer, protection, g.WaitArgs()),
		restoreplan.Rejoin:        {"rejoin"},
		restoreplan.RejoinInvited: slices.Concat([]string{"rejoin"}, invitation),
		restoreplan.Found:         found,
		restoreplan.Move:          {"join", "--in-place", g.invitationArgument},
		restoreplan.Request:       {"recover", "--request=" + g.requestStem() + officer.RequestSuffix},
		restoreplan.Recover:       slices.Concat([]string{"recover"}, g.answerFiles()),
		restoreplan.Overrule:      {"recover", "--overrule=" + g.ahead},
	}[action]
}

// setAside renames the data folder, and carries on the settings that it held. The run begins anew with the invitation.
func (g *guide) setAside() error {
	now, err := nodeconfig.Load(g.App, g.Cmd)
	if err != nil {
		return err
	}
	if buildinfo.IsPackageDir(g.Dir) {
		if err := systemd.Control(g.App, "stop"); err != nil {
			return err
		}
	}
	former := datadir.FormerName(g.Dir, time.Now().In(g.Zone()))
	if err := files.Rename(filepath.Clean(g.Dir), former); err != nil {
		hint := g.T("Pindahkan sendiri isi folder data ke %s. ", "Move the contents of the data folder to %s yourself. ")
		hint = fmt.Sprintf(hint, former) + resumeHint(g.App, g.peer)
		return &exit.Error{Code: exit.Failed, Message: exit.Reason(err), Cause: err, Hint: hint}
	}
	g.Tell(g.T("Folder lama ada di %s. Biarkan di sana: sebagian pekerjaan mungkin hanya ada di folder itu.",
		"The former folder is %s. Leave it there: it may have the only copy of some work."), former)
	for _, key := range settings.Keys() {
		if now.ConfigFile == "" && now.From(key.Name) != "" {
			g.settings = append(g.settings, "--"+key.Name+"="+now.Get(key.Name))
		}
	}
	g.forgetSteps()
	g.facts.Said[restoreplan.WhichBackup] = false
	g.backup, g.facts.Backup = "", nil
	return nil
}
