package setupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/healthcmd"
	"serasi/cmd/serasi/internal/command/nodecmd"
	"serasi/cmd/serasi/internal/host/localnode"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

// setupFlags answer the questions of serasi setup.
type setupFlags struct {
	first, restored bool
	invited         string
	officers        []string
	backup          string
	admin           accountcmd.NewAccount
	oneTimeCode     string
	head, headName  string
	balai, region   string
	phone, alertsTo string
	sheet, hours    string
	wait            time.Duration
	keepRunning     bool
}

// setup is one run of serasi setup. It stores no progress of its own: each step looks at the folder or at
// the readiness list, so a run that was interrupted is simply repeated.
type setup struct {
	Commands
	in   setupFlags
	api  *client.Client // signed in as the IT admin, or as root
	node *localnode.Node

	hasChanged  bool
	asRoot      bool // a script runs without an account
	todo        []task
	adminLink   *client.AccountLink // set while the IT admin has yet to open it
	unconfirmed string              // the public half of a recovery key that waits for the head

	// The balai is chosen before the node is made, which takes its time zone from it.
	wasAskedName             bool
	chosenName, chosenRegion string
}

func (a Commands) SetupCommand() *cobra.Command {
	s := &setup{Commands: a, node: localnode.New(a.App)}
	cmd := &cobra.Command{
		Use: "setup [INVITATION | @FILE]", Aliases: []string{"siapkan"}, Args: cobra.MaximumNArgs(1),
		Short: a.T("Siapkan balai baru atau yang dipulihkan, langkah demi langkah", "Set up a new or a restored balai, step by step"),
		Long: a.T(
			"Membuat server, menulis setelannya, lalu mengerjakan daftar kesiapan. Boleh dihentikan dan diulang kapan saja.\n"+
				"Opsi menjawab pertanyaannya untuk skrip. Langkahnya juga ada sebagai perintah sendiri: init, join, first-admin.\n\n"+
				"Kode keluar: 0 semua siap, 3 masih ada yang belum.",
			"Makes the node, writes its settings, and works through the readiness list. You may interrupt and repeat it at any time.\n"+
				"Flags answer its questions for scripts. Its steps are also commands of their own: init, join, first-admin.\n\n"+
				"Exit codes: 0 all is ready, 3 something is still open."),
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
	f.BoolVar(&s.in.first, "first", false, s.T("ini balai pertama sebuah federasi", "this is the first balai of a federation"))
	f.BoolVar(&s.in.restored, "restore", false, s.T("pulihkan balai yang servernya hilang", "restore a balai whose server is lost"))
	f.String("code", "", s.T("balai pertama: kodenya, mis. SRK", "first balai: its code, such as SRK"))
	f.String("zone", "", s.T("WIB, WITA, WIT (bawaan: zona --balai)", "WIB, WITA, WIT (default: that of --balai)"))
	f.StringVar(&s.in.balai, "balai", "", s.T("nama balai ini, mis. Kartini", "name of this balai, such as Kartini"))
	f.StringVar(&s.in.region, "region", "",
		s.T("kabupaten atau kota, untuk balai di luar daftar kementerian", "regency or city, for a balai outside the ministry's list"))
	f.StringArrayVar(&s.in.officers, "officer", nil,
		s.T("balai pertama: berkas kunci publik admin pusat; boleh diulang",
			"first balai: a federation officer's public key file; may be repeated"))
	f.Int("k", 0, s.T("berapa admin pusat harus menyetujui (0: mayoritas)", "how many federation officers must approve (0: a majority)"))
	f.StringVar(&s.in.backup, "backup", "", s.T("pemulihan: berkas cadangan", "restore: a backup file"))
	f.String("recovery", "", s.T("pemulihan: berkas kunci pemulihan", "restore: file of the recovery key"))
	f.String("from", "", s.T("pemulihan: server cadangan yang salinannya berlaku", "restore: the backup peer whose copy counts"))
	f.StringVar(&s.in.admin.Login, "login", "", s.T("nama akun admin IT", "login of the IT admin"))
	f.StringVar(&s.in.admin.Name, "name", "", s.T("nama lengkap admin IT", "full name of the IT admin"))
	f.StringVar(&s.in.admin.PasswordFile, "password-file", "", s.T("berkas sandi admin IT", "file of the IT admin's password"))
	f.StringVar(&s.in.oneTimeCode, "one-time-code", "", s.T("kode dari aplikasi autentikator, untuk masuk", "code of the authenticator app, to sign in"))
	f.StringVar(&s.in.head, "head", "", s.T("nama akun kepala balai", "login of the head"))
	f.StringVar(&s.in.headName, "head-name", "", s.T("nama lengkap kepala balai", "full name of the head"))
	f.StringVar(&s.in.phone, "phone", "", s.T("nomor telepon piket", "phone number of whoever is on duty"))
	f.StringVar(&s.in.hours, "hours", "", s.T("jam aktif pada hari kerja, mis. 07:00-17:00", "hours on working days, such as 07:00-17:00"))
	f.StringVar(&s.in.alertsTo, "alerts-to", "", s.T("email atau nomor admin IT untuk peringatan", "the IT admin's mail address or number for alerts"))
	backupcmd.New(s.App).SheetFlag(cmd, &s.in.sheet)
	f.DurationVar(&s.in.wait, "wait", 30*time.Minute, s.T("lama menunggu orang dan balai lain; tanpa ini, --no-input tidak menunggu orang",
		"how long to wait for other people and balai; without it, --no-input waits for no person"))
	f.BoolVar(&s.in.keepRunning, "run", false,
		s.T("tanpa paket Debian: terus jalankan server di sini", "without the Debian package: keep running the node here"))
	systemd.AddProtectionFlag(s.App, cmd)
	nodeconfig.AddListedFlags(s.App, f)
}

func (s *setup) run(ctx context.Context) error {
	if s.URL != "" {
		return exit.Usagef("--url", "%s", s.T("setup dijalankan di server itu sendiri", "setup is run on the server itself"))
	}
	if s.in.first && (s.in.restored || s.in.invited != "" || s.in.backup != "") {
		return exit.Usagef("--first", "%s", s.T("tidak bersama undangan atau pemulihan", "does not go with an invitation or a restore"))
	}
	if s.Lang == "id" && s.Keyboard != nil {
		s.Tell("%s", s.Paint(terminal.Dim, "In English: serasi setup --lang en"))
	}
	err := s.walk(ctx)
	s.summarise()
	if errors.Is(err, context.Canceled) {
		err = &exit.Error{Code: exit.Failed, Message: s.T("dihentikan", "interrupted"), Hint: s.resumeHint()}
	}
	if !s.node.RunsHere() {
		return err
	}
	if err := s.node.Stop(); err != nil {
		return err
	}
	if s.in.keepRunning && (err == nil || s.Explain(err).Code == exit.Unhealthy) {
		return nodecmd.New(s.App).Serve(ctx, s.Cmd)
	}
	s.Tell(s.T("Server hanya berjalan selama setup. Hidupkan: %s", "The node ran only during setup. Start it: %s"), s.CommandLine("run"))
	return err
}

func (s *setup) resumeHint() string {
	return s.T("Untuk melanjutkan: ", "To go on: ") + s.CommandLine("setup")
}

// walk sets the recovery key before it makes the head, so that backups need not wait for the head's first sign-in.
func (s *setup) walk(ctx context.Context) error {
	if err := s.ensureNode(ctx); err != nil {
		return err
	}
	if err := s.ensureAdmin(ctx); err != nil {
		return err
	}
	if s.asRoot {
		return s.walkAsRoot(ctx)
	}
	for _, step := range []func(context.Context) error{
		s.ensureCertificate, s.awaitReview,
		s.ensureName, s.ensureOutsideAddress,
		s.ensureRecoveryKey,
		s.whenOpen(health.ItemTestMessage, s.sendTestMessage),
		s.whenOpen(health.ItemPhone, s.enterDuty),
		s.applyHoursFlag,
		s.ensureHead,
		s.awaitKeyConfirmation,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return s.conclude(ctx)
}

// walkAsRoot does all that needs no account, so that neither backups nor other balai wait for the IT admin's phone.
func (s *setup) walkAsRoot(ctx context.Context) (err error) {
	if s.adminLink != nil {
		if err := s.setFirstKeyOffline(ctx); err != nil {
			return err
		}
	}
	s.api, err = s.RootClient() // only now, because a restart changes the token
	if err != nil {
		return err
	}
	for _, step := range []func(context.Context) error{s.ensureName, s.whenOpen(health.ItemPhone, s.enterDuty), s.applyHoursFlag} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	if s.adminLink == nil {
		return s.conclude(ctx)
	}
	return s.stopForAdmin(ctx)
}

// stopForAdmin ends the run with the link to the first account, and with all else that is open.
func (s *setup) stopForAdmin(ctx context.Context) error {
	if err := poll.Pause(ctx, checkupLife); err != nil {
		return err
	}
	if err := accountcmd.New(s.App).ShowLink(*s.adminLink); err != nil {
		return err
	}
	words := s.T("admin IT harus menghubungkan aplikasi autentikator di tautan ini",
		"the IT admin must connect an authenticator app at this link")
	end := s.stopFor(task{ID: taskAdmin, Step: words, Link: s.adminLink.Address})
	checkup, err := s.checkup(ctx)
	if err != nil {
		return err
	}
	s.listOpenItems(checkup)
	return end
}

func (s *setup) checkup(ctx context.Context) (health.Checkup, error) {
	c, err := s.StatusClient()
	if err != nil {
		return health.Checkup{}, err
	}
	return cli.Convert[health.Checkup](c.Health(ctx))
}

func (s *setup) item(ctx context.Context, id health.ItemID) (health.ReadinessItem, error) {
	checkup, err := s.checkup(ctx)
	if err != nil {
		return health.ReadinessItem{}, err
	}
	i := slices.IndexFunc(checkup.Readiness, func(item health.ReadinessItem) bool { return item.ID == id })
	if i < 0 {
		return health.ReadinessItem{}, exit.New(s.T("server masih menjalankan rilis terdahulu; mulai ulang servernya",
			"the node still runs an earlier release; restart it"))
	}
	return checkup.Readiness[i], nil
}

// whenOpen returns a step that runs only while an item of the readiness list waits for a person.
func (s *setup) whenOpen(id health.ItemID, step func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		item, err := s.item(ctx, id)
		if err != nil || item.Holds() || item.State != health.ItemTodo {
			return err
		}
		s.heading(format.Plain(item.Title + ": " + item.Evidence))
		return step(ctx)
	}
}

// checkupLife is longer than a node keeps answering with its last checkup.
const checkupLife = time.Second

// settleTime is how long a node that has just started or was just admitted may take to hear the others.
const settleTime = time.Minute

// maySettle reports whether news from other balai may still change a checkup. New backup peers, for one,
// say a little later that they watch this balai.
func maySettle(checkup health.Checkup) bool {
	open := checkup.Unready()
	hasPeers := !slices.ContainsFunc(open, func(item health.ReadinessItem) bool { return item.ID == health.ItemBackupPeers })
	mayPass := slices.ContainsFunc(checkup.Findings, func(a health.Finding) bool { return a.Code != "key.sheet-file" })
	return mayPass || slices.ContainsFunc(open, func(item health.ReadinessItem) bool {
		return item.State == health.ItemUnknown || item.ID == health.ItemWatched && hasPeers
	})
}

// settledAt is when news from other balai can no longer be on its way. A run that has changed nothing at a node that has
// long been running waits for none.
func (s *setup) settledAt(ctx context.Context) time.Time {
	fromNow := time.Now().Add(settleTime)
	if s.hasChanged {
		return fromNow
	}
	status, err := s.api.NodeStatus(ctx)
	if err != nil { // the node opens again when it has been admitted
		return fromNow
	}
	return time.Now().Add(min(settleTime, settleTime-time.Since(status.Started)))
}

// awaitsOfficers is the finding of a node that is not admitted yet.
const awaitsOfficers = "node.waiting"

// conclude waits for the items that come by themselves, and shows the list as doctor does.
func (s *setup) conclude(ctx context.Context) error {
	s.heading(s.T("Memeriksa daftar kesiapan", "Checking the readiness list"))
	if err := poll.Pause(ctx, checkupLife); err != nil {
		return err
	}
	var checkup health.Checkup
	told := map[string]bool{}
	tellOnce := func(awaited string) {
		if !told[awaited] {
			told[awaited] = true
			s.Tell(s.T("Menunggu: %s", "Waiting: %s"), format.Plain(awaited))
		}
	}
	settled := s.settledAt(ctx)
	limit, isGiven := s.WaitLeft()
	if !isGiven {
		limit = s.in.wait
	}
	err := poll.Every(ctx, time.Second, limit, nil, func() (done bool, err error) {
		now, err := s.checkup(ctx)
		if exit.AsUnreachable(err) != nil { // a node opens again when it has been admitted
			return false, nil
		}
		checkup = now
		if checkup.Has(awaitsOfficers) && s.WaitForPeople(s.in.wait) == 0 {
			return true, err
		}
		done = !maySettle(checkup) || time.Now().After(settled)
		if !done {
			tellOnce(s.T("informasi dari balai lain, paling lama satu menit", "news from other balai, for up to a minute"))
		}
		for _, item := range checkup.Readiness {
			if item.State != health.ItemWaiting {
				continue
			}
			done = false
			settled = time.Now().Add(settleTime)
			tellOnce(item.Evidence)
		}
		return done, err
	})
	if err == nil && checkup.Readiness == nil {
		checkup, err = s.checkup(ctx)
	}
	if err != nil {
		return err
	}
	s.listOpenItems(checkup)
	s.Tell("")
	if err := healthcmd.New(s.App).ShowCheckup(checkup); err != nil {
		return err
	}
	if len(checkup.Unready()) > 0 || len(checkup.Findings) > 0 {
		return &exit.Error{Code: exit.Unhealthy, Message: checkup.Title, Hint: s.resumeHint()}
	}
	return nil
}

func (s *setup) heading(text string) { s.Tell("\n%s", s.Paint(terminal.Bold, text)) }

// answer returns given, or else asks. An empty answer, and --no-input, give the suggestion.
func (s *setup) answer(given, flag, question, suggestion string) (string, error) {
	if given != "" || s.NoInput {
		return cmp.Or(given, suggestion), nil
	}
	if suggestion != "" {
		question = fmt.Sprintf("%s [%s]", question, suggestion)
	}
	line, err := s.Ask(flag, question)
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
		if err == nil || given != "" || s.NoInput || s.Explain(err).Code != exit.Usage {
			return err
		}
		s.Tell("%s", s.Paint(terminal.Amber, s.Explain(err).Error()))
	}
}

// passOn returns those of the named flags that were typed, as arguments for another command.
func (s *setup) passOn(names ...string) (args []string) {
	for _, name := range names {
		if f := s.Cmd.Flag(name); f.Changed {
			args = append(args, "--"+name+"="+f.Value.String())
		}
	}
	return args
}
