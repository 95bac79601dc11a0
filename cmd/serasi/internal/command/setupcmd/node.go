package setupcmd

import (
	"cmp"
	"context"
	"os"
	"slices"
	"strings"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/command/restorecmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/server/datadir"
	"serasi/node/server/restore/restoreplan"
)

// ensureNode makes the node if the folder holds none, and sees that it runs with the settings that were typed.
func (s *setup) ensureNode(ctx context.Context) error {
	entries, err := os.ReadDir(s.Dir)
	if err != nil && !os.IsNotExist(err) {
		return &exit.Error{Code: exit.NotAllowed, Message: exit.Reason(err), Hint: s.SudoLine(), Cause: err}
	}
	unfinished := datadir.RestoreUnfinished(s.Dir)
	if unfinished || !slices.ContainsFunc(entries, nodeconfig.BelongsToNode) {
		s.in.restored = s.in.restored || unfinished || s.in.backup != ""
		if err := s.createNode(ctx); err != nil {
			s.hasChanged = s.hasChanged || datadir.RestoreUnfinished(s.Dir) && !unfinished
			return s.listApproval(err)
		}
		s.hasChanged = true
		return s.startNode(ctx)
	}
	s.Tell(s.T("Folder %s sudah berisi server; setup melanjutkan dengan server itu.",
		"The folder %s holds a node; setup goes on with that one."), s.Dir)
	if s.in.restored || s.in.backup != "" {
		s.Tell("%s", s.Paint(terminal.Amber, s.T("Tidak ada yang dipulihkan ke atasnya. Untuk itu, jalankan serasi restore.",
			"Nothing is restored over it. For that, run serasi restore.")))
	}
	if systemd.ProtectionFlags(s.App) != nil {
		s.Tell(s.T("--key-protection hanya berlaku untuk kunci induk baru. Untuk kunci yang ada: %s",
			"--key-protection applies only to a new root key. For an existing one: %s"), s.CommandLine("root-key", "protect"))
	}
	if err := s.refuseOtherNode(ctx); err != nil {
		return err
	}
	return s.applySettings(ctx)
}

// listApproval lists the officers' approval as a task, if a restore has stopped waiting for it.
func (s *setup) listApproval(err error) error {
	if s.NoInput && s.Explain(err).Code == exit.Unhealthy {
		words := s.T("Admin pusat menyetujui kunci baru.", "The federation officers approve the new keys.")
		s.todo = append(s.todo, task{ID: taskApproval, Step: words})
	}
	return err
}

// refuseOtherNode fails if the command line asks for another balai or federation than the folder holds. It comes before
// any setting is written.
func (s *setup) refuseOtherNode(ctx context.Context) error {
	code, federation := s.given("code"), ""
	if s.in.invited != "" {
		invitation, _ := federationcmd.New(s.App).ReadInvitation(s.invitationArgument()) // a used one may have been deleted
		if invitation.Code != "" {
			code, federation = string(invitation.Code), invitation.Federation
		}
	}
	if code == "" {
		return nil
	}
	if s.startNode(ctx) != nil { // the new settings may be what it lacks; applySettings reports what remains
		return nil
	}
	c, err := s.StatusClient()
	if err != nil {
		return err
	}
	status, err := c.NodeStatus(ctx)
	if err != nil {
		return err
	}
	if status.Balai != code {
		return exit.Errorf(s.T("folder %s berisi server %s, bukan %s", "the folder %s holds the node %s, not %s"), s.Dir, status.Balai, code)
	}
	if federation != "" && status.Federation != federation {
		return exit.New(s.T("undangan itu dari federasi lain", "that invitation is from another federation"))
	}
	return nil
}

func (s *setup) createNode(ctx context.Context) error {
	if err := s.askKind(); err != nil {
		return err
	}
	if s.in.restored && restorecmd.IsAttended(s.App) {
		return s.restore(ctx)
	}
	prepare := s.prepareJoin
	if s.in.first {
		prepare = s.prepareInit
	} else if s.in.restored {
		prepare = s.prepareRestore
	}
	args, err := prepare()
	if err != nil {
		return err
	}
	if !s.in.restored {
		zone, err := s.zoneFlag()
		if err != nil {
			return err
		}
		args = append(args, zone...)
	}
	if err := s.saveSettingsOutside(); err != nil {
		return err
	}
	return s.RunStep(ctx, slices.Concat(args, systemd.ProtectionFlags(s.App), nodeconfig.TypedFlags(s.Cmd))...)
}

// saveSettingsOutside writes a settings file that is not in the data folder. The command that makes that folder writes any other.
func (s *setup) saveSettingsOutside() error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || now.ConfigFile == "" {
		return err
	}
	_, err = s.saveSettings()
	return err
}

// restore is serasi restore up to the review of access, which is a later step of setup.
func (s *setup) restore(ctx context.Context) error {
	if err := s.saveSettingsOutside(); err != nil {
		return err
	}
	given := restorecmd.Given{Backup: s.in.backup, Invitation: s.in.invited, Officers: s.in.officers}
	return restorecmd.UntilReview(ctx, s.App, s.node, given)
}

// askKind also asks somebody who has an invitation: a balai that lost its server gets one too, and must not
// begin anew without its cases.
func (s *setup) askKind() error {
	if s.in.first || s.in.restored || s.NoInput && s.in.invited != "" {
		return nil
	}
	s.Tell("%s", s.T(
		"1  Balai baru yang bergabung dengan undangan\n2  Pemulihan balai yang servernya hilang atau rusak\n3  Balai pertama sebuah federasi baru",
		"1  A new balai that joins with an invitation\n2  Restore a balai whose server is lost or broken\n3  The first balai of a new federation"))
	for {
		choice, err := s.Ask("first, --restore, INVITATION", s.T("Pilih 1, 2, atau 3", "Choose 1, 2 or 3"))
		choice = strings.Trim(choice, " .")
		s.in.restored = choice == "2"
		s.in.first = choice == "3"
		if err != nil || choice == "1" || s.in.restored || s.in.first {
			return err
		}
	}
}

func (s *setup) prepareInit() ([]string, error) {
	if len(s.in.officers) == 0 {
		var found []string
		if !s.NoInput { // nobody becomes an officer unseen
			found = restorecmd.OfficerKeysHere(s.App)
		}
		question := s.T("Berkas kunci publik admin pusat", "Public key files of the federation officers")
		files, err := s.answer("", "officer", question, strings.Join(found, " "))
		if err != nil {
			return nil, err
		}
		s.in.officers = strings.Fields(strings.ReplaceAll(files, ",", " "))
	}
	if len(s.in.officers) == 0 {
		return nil, exit.Usagef("--officer", "%s", s.T("tiap admin pusat menjalankan serasi officer new di laptopnya, lalu mengirim berkas .pub",
			"each federation officer runs serasi officer new on their laptop, and sends the .pub file"))
	}
	if k, _ := s.Cmd.Flags().GetInt("k"); cmp.Or(k, len(s.in.officers)/2+1) >= len(s.in.officers) {
		s.Tell("%s", s.Paint(terminal.Amber, s.T("Semua admin pusat harus menandatangani, jadi satu kunci yang hilang menghentikan semua keputusan.",
			"All officers have to sign, so one lost key stops all decisions.")))
	}
	args := append([]string{"init"}, s.passOn("code", "k")...)
	for _, file := range s.in.officers {
		args = append(args, "--officer="+file)
	}
	if err := s.askOutsideAddress(); err != nil {
		return nil, err
	}
	return args, s.askStaffAddress()
}

func (s *setup) prepareJoin() ([]string, error) {
	if err := s.Need(&s.in.invited, "invitation", s.T("Berkas undangan, atau teksnya", "File of the invitation, or its text")); err != nil {
		return nil, err
	}
	return []string{"join", s.invitationArgument()}, s.askStaffAddress()
}

func (s *setup) prepareRestore() (args []string, err error) {
	resumes := datadir.RestoreUnfinished(s.Dir) // the folder has the invitation of that try
	if s.in.backup == "" && !resumes {
		question := s.T("Berkas undangan dari balai lain (Enter: pakai berkas cadangan)", "File of the invitation from another balai (Enter: use a backup file)")
		if s.in.invited, err = s.answer(s.in.invited, "backup", question, ""); err != nil {
			return nil, err
		}
	}
	args = slices.Concat([]string{"restore"}, s.passOn("recovery", "from"), s.WaitArgs())
	if s.in.invited != "" {
		args = append(args, "--invitation="+s.invitationArgument())
	} else if !resumes {
		err = s.Need(&s.in.backup, "backup", s.T("Berkas cadangan", "Backup file"))
	}
	if s.in.backup != "" {
		args = append(args, s.in.backup)
	}
	return args, err
}

// invitationArgument forgives a missing @ before the name of a file.
func (s *setup) invitationArgument() string {
	if _, err := os.Stat(s.in.invited); err == nil {
		return "@" + s.in.invited
	}
	return s.in.invited
}

// startNode first unlocks a folder whose root key this machine lacks.
func (s *setup) startNode(ctx context.Context) error {
	if s.node.Answers(ctx) {
		return nil
	}
	if err := systemd.OfferPassphrase(s.App); err != nil {
		return err
	}
	if restorecmd.Outlook(s.App, nil).Action == restoreplan.Unlock {
		s.Tell("%s", s.T("Komputer ini tidak punya kunci induk folder data ini.", "This machine does not have the root key of this data folder."))
		unlock := slices.Concat([]string{"recovery", "unlock"}, s.passOn("recovery", "passphrase-file"), systemd.ProtectionFlags(s.App))
		if err := s.RunStep(ctx, unlock...); err != nil {
			return err
		}
		s.hasChanged = true
	}
	return s.node.Start(ctx)
}

// applySettings writes the settings that were typed or answered, and sees that the node runs with them.
func (s *setup) applySettings(ctx context.Context) error {
	s.warnOfNewStaffAddress(ctx)
	changed, err := s.saveSettings()
	if err != nil {
		return err
	}
	if changed {
		s.hasChanged = true
		if !s.canStopNode(ctx) {
			return s.stopFor(task{ID: taskRestart, Step: s.T("setelan sudah ditulis; hentikan server agar setelan itu berlaku",
				"the settings are written; stop the node so that they take effect")})
		}
		if err := s.stopNode(); err != nil {
			return err
		}
	}
	if err := s.startNode(ctx); err != nil {
		return err
	}
	return s.reconnect()
}

// canStopNode is false for a node that somebody has started in another terminal.
func (s *setup) canStopNode(ctx context.Context) bool {
	return buildinfo.IsPackageDir(s.Dir) || s.node.RunsHere() || !s.node.Answers(ctx)
}

func (s *setup) stopNode() error {
	if buildinfo.IsPackageDir(s.Dir) {
		return systemd.Control(s.App, "stop")
	}
	return s.node.Stop()
}

// reconnect follows a node whose address or certificate has changed.
func (s *setup) reconnect() error {
	if s.api == nil {
		return nil
	}
	c, err := s.GuestClient()
	if err != nil {
		return err
	}
	c.Token = s.api.Token
	s.api = c
	return nil
}
