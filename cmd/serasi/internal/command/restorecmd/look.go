package restorecmd

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/cluster/health"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/node/server/restore"
	"serasi/node/server/restore/restoreplan"
)

// look renews the facts that the folder and the node give.
func (g *guide) look(ctx context.Context) error {
	if _, err := os.ReadDir(g.Dir); errors.Is(err, fs.ErrPermission) {
		return &exit.Error{Code: exit.NotAllowed, Message: exit.Reason(err), Hint: g.SudoLine(), Cause: err}
	}
	f := &g.facts
	f.Node, f.Watched = nil, time.Since(g.since)
	f.HasOfficerKeys, f.HasAnswers = len(g.officers) > 0, len(g.answerFiles()) > 0
	if f.Folder = nodeconfig.FolderState(g.App); f.Folder == restoreplan.Intact {
		if err := g.askNode(ctx); err != nil {
			return err
		}
	}
	if f.Node == nil {
		lookAtStopped(g.App, f)
	}
	if g.invitation.Text != "" {
		f.Invitation = &restoreplan.Invitation{IsToNewFederation: g.federation != "" && g.federation != g.invitation.Federation}
	}
	return nil
}

// reopenTime is how long a node may be unreachable while it opens again, as it does after its admission.
const reopenTime = 30 * time.Second

func (g *guide) askNode(ctx context.Context) error {
	err := g.readCheckup(ctx)
	if exit.AsUnreachable(err) != nil && g.awaited != "" {
		err = poll.Every(ctx, time.Second, reopenTime, err, func() (bool, error) { return g.readCheckup(ctx) == nil, nil })
	}
	if exit.AsUnreachable(err) != nil {
		return nil
	}
	return err
}

func (g *guide) readCheckup(ctx context.Context) error {
	c, err := g.GuestClient()
	if err != nil {
		return err
	}
	if _, err := c.Healthz(ctx); err != nil { // a stopped node has left no token
		return err
	}
	if c, err = g.StatusClient(); err != nil {
		return err
	}
	status, err := c.NodeStatus(ctx)
	if err != nil {
		return err
	}
	if g.checkup, err = cli.Convert[health.Checkup](c.Health(ctx)); err != nil {
		return err
	}
	invitesAnotherBalai := g.invitation.Text != "" && g.invitation.Code != g.checkup.Balai
	if invitesAnotherBalai && !IsAttended(g.App) {
		return exit.Errorf(g.T("undangan itu untuk %s, dan folder ini berisi %s", "that invitation is for %s, and this folder holds %s"),
			g.invitation.Code, g.checkup.Balai)
	}
	g.federation, g.facts.Node = status.Federation, restoreplan.NodeOf(g.checkup)
	if g.facts.Node.IsOutdated {
		g.ahead = string(g.checkup.Group.Ahead)
	}
	return nil
}

// lookAtStopped adds what a folder shows whose node does not answer.
func lookAtStopped(a *cli.App, f *restoreplan.Facts) {
	f.HasRequest = restore.HasApplication(a.Dir)
	now, err := nodeconfig.Load(a, a.Cmd)
	if err != nil || f.Folder == restoreplan.Empty { // a step says what is wrong with the settings
		return
	}
	f.AsksAtStart = now.Key == "passphrase"
	cfg, _ := now.NodeConfig(a)
	found := monitor.Diagnose(cfg, "")
	f.StoredVoters = 0
	if found.Group != nil {
		f.StoredVoters = found.Group.Voters
	}
	name, isCredential := strings.CutPrefix(now.Key, "systemd:")
	lacksCredential := isCredential && buildinfo.IsPackageDir(a.Dir) && !systemd.KeyStore(a, name).Opens()
	if lacksCredential || found.Has("node.key") {
		f.Folder = restoreplan.Locked
	}
}

// take reads the files that the command line names.
func (g *guide) take(ctx context.Context, given Given) error {
	g.officers = given.Officers
	if given.Invitation != "" {
		if err := g.takeInvitation(given.Invitation); err != nil {
			return err
		}
	}
	if given.Backup == "" {
		return nil
	}
	switch nodeconfig.FolderState(g.App) {
	case restoreplan.Empty:
		return g.takeBackup(ctx, given.Backup)
	case restoreplan.Damaged:
		g.backup = given.Backup
	default:
		g.Tell(g.T("Folder %s sudah berisi server, jadi berkas itu tidak dipakai.",
			"The folder %s holds a node, so that file is not used."), g.Dir)
	}
	return nil
}

func (g *guide) takeInvitation(given string) error {
	if _, err := os.Stat(given); err == nil {
		given = "@" + given
	}
	text, err := federationcmd.New(g.App).Invitation([]string{given})
	if err != nil {
		return err
	}
	invitation, err := member.ReadInvitation(text)
	if err != nil {
		return err
	}
	g.invitation, g.invitationArgument = invitation, given
	return nil
}

// takeBackup takes the newest backup of a folder.
func (g *guide) takeBackup(ctx context.Context, path string) (err error) {
	if path, err = g.newestIn(path); err != nil {
		return err
	}
	if g.Recovery, err = backupcmd.New(g.App).RecoveryKey(g.Cmd.Flag("recovery").Value.String()); err != nil {
		return err
	}
	now, err := nodeconfig.Load(g.App, g.Cmd)
	if err != nil {
		return err
	}
	cfg, _ := now.NodeConfig(g.App) // a new node has no root key yet, and this needs none
	g.Tell("%s", g.T("Memeriksa cadangan, dan menanyai balai lain.", "Checking the backup, and asking the other balai."))
	found, err := restore.Inspect(ctx, cfg, path, g.Recovery)
	if err != nil {
		g.Recovery = "" // it may be the sheet that is wrong
		return err
	}
	g.SetZone(found.Zone)
	g.backup, g.inspected, g.federation = path, found, found.Federation
	g.facts.Backup = &restoreplan.Backup{Members: len(found.Members), KeysRefused: found.KeysRefused}
	g.facts.Backup.MayBeOld = !found.Newer.IsZero() || found.SilentPeer
	for _, m := range found.Members {
		g.facts.Backup.FindsLedger = g.facts.Backup.FindsLedger || m.HasLedger
	}
	g.tellOfBackup()
	return nil
}

func (g *guide) newestIn(path string) (string, error) {
	info, err := os.Stat(path)
	if err != nil {
		return "", exit.Usagef("FILE", "%s", exit.Reason(err))
	}
	if !info.IsDir() {
		return path, nil
	}
	entries, _ := os.ReadDir(path) // one that cannot be read has none
	var backups []string
	for _, e := range entries { // by name, which is the code and the time
		if code, _, _ := strings.Cut(e.Name(), "-"); code != "0" && strings.HasSuffix(e.Name(), ".age") {
			backups = append(backups, e.Name())
		}
	}
	if len(backups) == 0 {
		return "", exit.Usagef("FILE", g.T("tidak ada berkas .age di %s", "there is no .age file in %s"), path)
	}
	return filepath.Join(path, backups[len(backups)-1]), nil
}

// OfficerKeysHere lists the officers' public keys in the current folder.
func OfficerKeysHere(a *cli.App) []string {
	found, _ := filepath.Glob(filepath.Join(a.Machine.WorkDir, "*.pub")) // the pattern is well formed
	return slices.DeleteFunc(found, func(path string) bool {
		text, _ := os.ReadFile(path)
		_, err := officer.ParsePublic(string(text))
		return err != nil
	})
}

// requestStem begins the name of the request for a recovery, and of the answers to it.
func (g *guide) requestStem() string { return filepath.Join(g.Machine.WorkDir, "pulih") }

// answerFiles allows for what mail programs add to a name.
func (g *guide) answerFiles() []string {
	found, _ := filepath.Glob(g.requestStem() + "*" + officer.AnswerSuffix + "*") // the pattern is well formed
	return found
}
