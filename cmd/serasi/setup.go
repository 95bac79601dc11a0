package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

// setupFlags answer the questions of serasi setup.
type setupFlags struct {
	first, restored bool
	invited         string
	officers        []string
	backup          string
	admin           newAccount
	oneTimeCode     string
	head, headName  string
	phone, alertsTo string
	sheet           string
	wait            time.Duration
	keepRunning     bool
}

// setup is one run of serasi setup. It stores no progress of its own: each step looks at the folder or at
// the readiness list, so a run that was interrupted is simply repeated.
type setup struct {
	*app
	in       setupFlags
	api      *client.Client // signed in as the IT admin
	stopNode func() error   // set while this process runs the node
}

func (a *app) setupVerb() *cobra.Command {
	s := &setup{app: a}
	cmd := &cobra.Command{
		Use: "setup [INVITATION | @FILE]", Aliases: []string{"siapkan"}, Args: cobra.MaximumNArgs(1),
		Short: a.t("Siapkan balai baru atau yang dipulihkan, langkah demi langkah", "Set up a new or a restored balai, step by step"),
		Long: a.t(
			"Membuat simpul, menulis setelannya, lalu mengerjakan daftar kesiapan. Boleh dihentikan dan diulang kapan saja.\n"+
				"Opsi menjawab pertanyaannya untuk skrip.\n\nKode keluar: 0 semua siap, 3 masih ada yang belum.",
			"Makes the node, writes its settings, and works through the readiness list. You may interrupt and repeat it at any time.\n"+
				"Flags answer its questions for scripts.\n\nExit codes: 0 all is ready, 3 something is still open."),
		RunE: func(cmd *cobra.Command, args []string) error {
			s.in.invited = cmp.Or(args...)
			return s.run(cmd.Context())
		},
	}
	s.addFlags(cmd)
	return cmd
}

func (s *setup) addFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.SortFlags = false
	f.BoolVar(&s.in.first, "first", false, s.t("ini balai pertama sebuah federasi", "this is the first balai of a federation"))
	f.BoolVar(&s.in.restored, "restore", false, s.t("pulihkan balai yang servernya hilang", "restore a balai whose server is lost"))
	f.String("code", "", s.t("balai pertama: kodenya, mis. SRK", "first balai: its code, such as SRK"))
	f.String("zone", "", "WIB, WITA, WIT")
	f.StringArrayVar(&s.in.officers, "officer", nil,
		s.t("balai pertama: berkas kunci publik petugas federasi; boleh diulang", "first balai: a federation officer's public key file; may be repeated"))
	f.Int("k", 0, s.t("berapa petugas harus menyetujui (0: mayoritas)", "how many officers must approve (0: a majority)"))
	f.StringVar(&s.in.backup, "backup", "", s.t("pemulihan: berkas cadangan", "restore: a backup file"))
	f.String("recovery", "", s.t("pemulihan: berkas kunci pemulih", "restore: file of the recovery key"))
	f.String("from", "", s.t("pemulihan: balai penyimpan yang salinannya berlaku", "restore: the backup peer whose copy counts"))
	f.StringVar(&s.in.admin.login, "login", "", s.t("nama akun admin IT", "login of the IT admin"))
	f.StringVar(&s.in.admin.name, "name", "", s.t("nama lengkap admin IT", "full name of the IT admin"))
	f.StringVar(&s.in.admin.pass, "password-file", "", s.t("berkas sandi admin IT", "file of the IT admin's password"))
	f.StringVar(&s.in.oneTimeCode, "one-time-code", "", s.t("kode dari aplikasi autentikator, untuk masuk", "code of the authenticator app, to sign in"))
	f.StringVar(&s.in.head, "head", "", s.t("nama akun kepala balai", "login of the head"))
	f.StringVar(&s.in.headName, "head-name", "", s.t("nama lengkap kepala balai", "full name of the head"))
	f.StringVar(&s.in.phone, "phone", "", s.t("nomor telepon piket", "phone number of whoever is on duty"))
	f.StringVar(&s.in.alertsTo, "alerts-to", "", s.t("email atau nomor admin IT untuk peringatan", "the IT admin's mail address or number for alerts"))
	s.sheetFlag(cmd, &s.in.sheet)
	f.DurationVar(&s.in.wait, "wait", 30*time.Minute, s.t("lama menunggu orang dan balai lain", "how long to wait for other people and balai"))
	f.BoolVar(&s.in.keepRunning, "run", false, s.t("tanpa paket Debian: terus jalankan simpul di sini", "without the Debian package: keep running the node here"))
	s.settingsFlags(f)
}

func (s *setup) run(ctx context.Context) error {
	if s.url != "" {
		return usage("--url", "%s", s.t("setup dijalankan di server itu sendiri", "setup is run on the server itself"))
	}
	if s.in.first && (s.in.restored || s.in.invited != "" || s.in.backup != "") {
		return usage("--first", "%s", s.t("tidak bersama undangan atau pemulihan", "does not go with an invitation or a restore"))
	}
	if s.lang == "id" && s.typed != nil {
		s.tell("%s", s.paint(dim, "In English: serasi setup --lang en"))
	}
	err := s.walk(ctx)
	if errors.Is(err, context.Canceled) {
		err = &failure{code: exitFailed, words: s.t("dihentikan", "interrupted"), hint: s.resumeHint()}
	}
	if s.stopNode == nil {
		return err
	}
	if err := s.stopNode(); err != nil {
		return err
	}
	if s.in.keepRunning && (err == nil || s.explain(err).code == exitUnhealthy) {
		return s.serve(ctx, s.verb)
	}
	s.tell(s.t("Simpul hanya berjalan selama setup. Hidupkan: %s", "The node ran only during setup. Start it: %s"), s.command("run"))
	return err
}

func (s *setup) resumeHint() string {
	return s.t("Untuk melanjutkan: ", "To go on: ") + s.command("setup")
}

// walk sets the recovery key before it makes the head, so that backups need not wait for the head's first sign-in.
func (s *setup) walk(ctx context.Context) error {
	for _, step := range []func(context.Context) error{
		s.ensureNode, s.ensureAdmin, s.ensureCertificate, s.awaitReview,
		s.ensureOutsideAddress,
		s.whenOpen(node.ItemRecoveryKey, s.makeSheet),
		s.whenOpen(node.ItemTestMessage, s.sendTestMessage),
		s.whenOpen(node.ItemPhone, s.enterPhone),
		s.ensureHead,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return s.conclude(ctx)
}

func (s *setup) checkup(ctx context.Context) (node.Checkup, error) {
	c, err := s.reader()
	if err != nil {
		return node.Checkup{}, err
	}
	return convert[node.Checkup](c.Health(ctx))
}

func (s *setup) item(ctx context.Context, id node.ItemID) (node.ReadinessItem, error) {
	checkup, err := s.checkup(ctx)
	if err != nil {
		return node.ReadinessItem{}, err
	}
	i := slices.IndexFunc(checkup.Readiness, func(item node.ReadinessItem) bool { return item.ID == id })
	if i < 0 {
		return node.ReadinessItem{}, failed(s.t("simpul masih menjalankan rilis terdahulu; mulai ulang simpulnya", "the node still runs an earlier release; restart it"))
	}
	return checkup.Readiness[i], nil
}

// whenOpen returns a step that runs only while an item of the readiness list waits for a person.
func (s *setup) whenOpen(id node.ItemID, step func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		item, err := s.item(ctx, id)
		if err != nil || item.Holds() || item.State != node.ItemTodo {
			return err
		}
		s.heading(plainText(item.Title + ": " + item.Evidence))
		return step(ctx)
	}
}

// checkupLife is longer than a node keeps answering with its last checkup.
const checkupLife = time.Second

// settleTime is how long a node that has just started or was just admitted may take to hear the others.
const settleTime = time.Minute

// maySettle reports whether news from other balai may still change a checkup. New backup peers, for one,
// say a little later that they watch this balai.
func maySettle(checkup node.Checkup) bool {
	open := checkup.Unready()
	hasPeers := !slices.ContainsFunc(open, func(item node.ReadinessItem) bool { return item.ID == node.ItemBackupPeers })
	return len(checkup.Ailments) > 0 || slices.ContainsFunc(open, func(item node.ReadinessItem) bool {
		return item.State == node.ItemUnknown || item.ID == node.ItemWatched && hasPeers
	})
}

// conclude waits for the items that come by themselves, and shows the list as doctor does.
func (s *setup) conclude(ctx context.Context) error {
	s.heading(s.t("Memeriksa daftar kesiapan", "Checking the readiness list"))
	if err := pause(ctx, checkupLife); err != nil {
		return err
	}
	var checkup node.Checkup
	told := map[string]bool{}
	settled := time.Now().Add(settleTime)
	err := poll(ctx, time.Second, s.in.wait, nil, func() (done bool, err error) {
		now, err := s.checkup(ctx)
		if unreachable(err) != nil { // a node opens again when it has been admitted
			return false, nil
		}
		checkup = now
		done = !maySettle(checkup) || time.Now().After(settled)
		for _, item := range checkup.Readiness {
			if item.State != node.ItemWaiting {
				continue
			}
			done = false
			settled = time.Now().Add(settleTime)
			if !told[item.Evidence] {
				told[item.Evidence] = true
				s.tell(s.t("Menunggu: %s", "Waiting: %s"), plainText(item.Evidence))
			}
		}
		return done, err
	})
	if err == nil && checkup.Readiness == nil {
		checkup, err = s.checkup(ctx)
	}
	if err != nil {
		return err
	}
	s.tell("")
	if err := s.showCheckup(checkup); err != nil {
		return err
	}
	if len(checkup.Unready()) > 0 || len(checkup.Ailments) > 0 {
		return &failure{code: exitUnhealthy, words: checkup.Title, hint: s.resumeHint()}
	}
	return nil
}

func (s *setup) heading(text string) { s.tell("\n%s", s.paint(bold, text)) }

// answer returns given, or else asks. An empty answer, and --no-input, give the suggestion.
func (s *setup) answer(given, flag, question, suggestion string) (string, error) {
	if given != "" || s.noInput {
		return cmp.Or(given, suggestion), nil
	}
	if suggestion != "" {
		question = fmt.Sprintf("%s [%s]", question, suggestion)
	}
	line, err := s.ask(flag, question)
	return cmp.Or(strings.TrimSpace(line), suggestion), err
}

// untilValid is answer that asks again while use refuses what was typed. It skips use for an empty answer.
func (s *setup) untilValid(given, flag, question, suggestion string, use func(string) error) error {
	for {
		value, err := s.answer(given, flag, question, suggestion)
		if err != nil || value == "" {
			return err
		}
		err = use(value)
		if err == nil || given != "" || s.noInput || s.explain(err).code != exitUsage {
			return err
		}
		s.tell("%s", s.paint(amber, s.explain(err).Error()))
	}
}

// passOn returns those of the named flags that were typed, as arguments for another command.
func (s *setup) passOn(names ...string) (args []string) {
	for _, name := range names {
		if f := s.verb.Flag(name); f.Changed {
			args = append(args, "--"+name+"="+f.Value.String())
		}
	}
	return args
}
