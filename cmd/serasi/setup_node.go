package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/node"
	"serasi/node/settings"
)

// ensureNode makes the node if the folder holds none, and sees that it runs with the settings that were typed.
func (s *setup) ensureNode(ctx context.Context) error {
	entries, err := os.ReadDir(s.dir)
	if err != nil && !os.IsNotExist(err) {
		return &failure{code: exitNotAllowed, words: reason(err), hint: s.asRoot(), cause: err}
	}
	unfinished := node.RestoreUnfinished(s.dir)
	if unfinished || !slices.ContainsFunc(entries, belongsToNode) {
		s.in.restored = s.in.restored || unfinished || s.in.backup != ""
		if err := s.createNode(ctx); err != nil {
			return err
		}
		return s.startNode(ctx)
	}
	s.tell(s.t("Folder %s sudah berisi simpul; setup melanjutkan dengan simpul itu.", "The folder %s holds a node; setup goes on with that one."), s.dir)
	if s.in.restored || s.in.backup != "" {
		s.tell("%s", s.paint(amber, s.t("Tidak ada yang dipulihkan ke atasnya. Untuk itu, hentikan simpul dan pindahkan folder itu dahulu.",
			"Nothing is restored over it. For that, stop the node and move that folder aside first.")))
	}
	return s.applySettings(ctx)
}

func (s *setup) createNode(ctx context.Context) error {
	if err := s.askKind(); err != nil {
		return err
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
	now, err := s.loadSettings(s.verb)
	if err != nil {
		return err
	}
	if now.config != "" { // else the command writes them into the folder that it makes
		if _, err := s.saveSettings(); err != nil {
			return err
		}
	}
	for _, key := range settings.Keys() {
		args = append(args, s.passOn(key.Name)...)
	}
	return s.runCommand(ctx, append(args, s.passOn("config")...)...)
}

// askKind also asks somebody who has an invitation: a balai that lost its server gets one too, and must not
// begin anew without its cases.
func (s *setup) askKind() error {
	if s.in.first || s.in.restored || s.noInput && s.in.invited != "" {
		return nil
	}
	s.tell("%s", s.t(
		"1  Balai baru yang bergabung dengan undangan\n2  Pemulihan balai yang servernya hilang atau rusak\n3  Balai pertama sebuah federasi baru",
		"1  A new balai that joins with an invitation\n2  Restore a balai whose server is lost or broken\n3  The first balai of a new federation"))
	for {
		choice, err := s.ask("first, --restore, INVITATION", s.t("Pilih 1, 2, atau 3", "Choose 1, 2 or 3"))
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
		found, _ := filepath.Glob("*.pub")
		found = slices.DeleteFunc(found, func(path string) bool {
			text, _ := os.ReadFile(path)
			_, err := node.ParseOfficerPublic(string(text))
			return err != nil || s.noInput // nobody becomes an officer unseen
		})
		question := s.t("Berkas kunci publik para petugas federasi", "Public key files of the federation officers")
		files, err := s.answer("", "officer", question, strings.Join(found, " "))
		if err != nil {
			return nil, err
		}
		s.in.officers = strings.Fields(strings.ReplaceAll(files, ",", " "))
	}
	if len(s.in.officers) == 0 {
		return nil, usage("--officer", "%s", s.t("tiap petugas federasi menjalankan serasi officer new di laptopnya, lalu mengirim berkas .pub",
			"each federation officer runs serasi officer new on their laptop, and sends the .pub file"))
	}
	if k, _ := s.verb.Flags().GetInt("k"); cmp.Or(k, len(s.in.officers)/2+1) >= len(s.in.officers) {
		s.tell("%s", s.paint(amber, s.t("Semua petugas harus menandatangani, jadi satu kunci yang hilang menghentikan semua keputusan.",
			"All officers have to sign, so one lost key stops all decisions.")))
	}
	args := append([]string{"init"}, s.passOn("code", "zone", "k")...)
	for _, file := range s.in.officers {
		args = append(args, "--officer="+file)
	}
	if err := s.askOutsideAddress(); err != nil {
		return nil, err
	}
	return args, s.askStaffAddress()
}

func (s *setup) prepareJoin() ([]string, error) {
	if err := s.need(&s.in.invited, "invitation", s.t("Berkas undangan, atau teksnya", "File of the invitation, or its text")); err != nil {
		return nil, err
	}
	return append([]string{"join", s.invitationArgument()}, s.passOn("zone")...), s.askStaffAddress()
}

func (s *setup) prepareRestore() (args []string, err error) {
	resumes := node.RestoreUnfinished(s.dir) // the folder has the invitation of that try
	if s.in.backup == "" && !resumes {
		question := s.t("Berkas undangan dari balai lain (Enter: pakai berkas cadangan)", "File of the invitation from another balai (Enter: use a backup file)")
		if s.in.invited, err = s.answer(s.in.invited, "backup", question, ""); err != nil {
			return nil, err
		}
	}
	args = append([]string{"restore"}, s.passOn("recovery", "from")...)
	if s.in.invited != "" {
		args = append(args, "--invitation="+s.invitationArgument())
	} else if !resumes {
		err = s.need(&s.in.backup, "backup", s.t("Berkas cadangan", "Backup file"))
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

func (s *setup) nodeAnswers(ctx context.Context) bool {
	c, err := s.node()
	if err == nil {
		_, err = c.Healthz(ctx)
	}
	return unreachable(err) == nil
}

// startNode has systemd start the package's node. Any other node runs in this process until setup ends.
func (s *setup) startNode(ctx context.Context) error {
	if s.nodeAnswers(ctx) {
		return nil
	}
	now, err := s.loadSettings(s.verb)
	if err != nil {
		return err
	}
	if ofPackage(s.dir) {
		return s.startService(ctx, now)
	}
	if now.Key == "passphrase" { // asked here, because the node's output is not shown
		if _, err := s.rootPassphrase(now.PassphraseFile); err != nil {
			return err
		}
	}
	runner := s.subcommand(append([]string{"run"}, s.passOn("config")...))
	runner.stdout, runner.stderr, runner.typed = io.Discard, io.Discard, nil
	running, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- runner.execute(running) }()
	s.stopNode = func() error {
		s.stopNode = nil
		cancel()
		return <-ended
	}
	late := &failure{code: exitUnreachable, words: s.t("simpul tidak menjawab", "the node does not answer"), hint: s.command("doctor")}
	return poll(ctx, 100*time.Millisecond, 10*time.Minute, late, func() (bool, error) {
		if len(ended) > 0 {
			return true, errors.Join(s.stopNode(), ctx.Err())
		}
		return s.nodeAnswers(ctx), nil
	})
}

func (s *setup) startService(ctx context.Context, now nodeSettings) error {
	name, kept := strings.CutPrefix(now.Key, "systemd:")
	if kept && exec.Command("systemd-creds", "decrypt", "--name="+name, filepath.Join(credentials, name), "-").Run() != nil {
		s.tell("%s", s.t("Komputer ini tidak punya kunci akar folder data ini.", "This machine does not have the root key of this data folder."))
		return s.runCommand(ctx, append([]string{"recovery", "unlock"}, s.passOn("recovery")...)...)
	}
	if err := s.systemctl("enable", "--now"); err != nil {
		return err
	}
	return s.waitForNode(ctx)
}

// applySettings writes the settings that were typed or answered, and sees that the node runs with them.
func (s *setup) applySettings(ctx context.Context) error {
	changed, err := s.saveSettings()
	switch {
	case err != nil || !changed:
	case ofPackage(s.dir):
		err = s.systemctl("stop")
	case s.stopNode != nil:
		err = s.stopNode()
	case s.nodeAnswers(ctx):
		words := s.t("setelan sudah ditulis; hentikan simpul agar setelan itu berlaku", "the settings are written; stop the node so that they take effect")
		err = &failure{code: exitUnhealthy, words: words, hint: s.resumeHint()}
	}
	if err != nil {
		return err
	}
	if err := s.startNode(ctx); err != nil {
		return err
	}
	return s.reconnect()
}

// reconnect follows a node whose address or certificate has changed.
func (s *setup) reconnect() error {
	if s.api == nil {
		return nil
	}
	c, err := s.node()
	if err != nil {
		return err
	}
	c.Token = s.api.Token
	s.api = c
	return nil
}
