package installer

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/internal/officercmd"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/upgrade"
)

// upgrading is what the flags of serasi upgrade say.
type upgrading struct {
	officers string // their fingerprint, as the person has heard it
	wait     time.Duration
	dry      bool
	noBackup bool
	atNight  string // an hour, or off
	ifDue    bool   // nobody is present
}

func (a Commands) UpgradeCommand() *cobra.Command {
	var u upgrading
	cmd := &cobra.Command{
		Use: "upgrade", Args: cobra.NoArgs,
		Short: a.T("Pasang rilis yang ditandatangani admin pusat", "Install the release that the federation officers have signed"),
		Long: a.T(
			"Memeriksa tanda tangan, bertanya, mencadangkan, lalu mencoba program baru. Bila program itu tidak hidup, server kembali sendiri ke program lama; bila hidup, program itu dipasang. Bila perintah ini terputus, jalankan lagi.",
			"Checks the signatures, asks, backs up, and tries the new program. If that does not come up, the node goes back to the old one by itself; if it does, it is installed. If this command is cut short, run it again."),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.upgrade(cmd.Context(), u) },
	}
	f := cmd.Flags()
	f.StringVar(&u.officers, "fingerprint", "",
		a.T("kode verifikasi admin pusat, seperti dibacakan balai lain", "fingerprint of the federation officers, as another balai reads it out"))
	f.DurationVar(&u.wait, "wait", 10*time.Minute, a.T("berapa lama program baru boleh bersiap", "how long the new program may take to come up"))
	f.BoolVar(&u.noBackup, "no-backup", false,
		a.T("tanpa cadangan, untuk server tanpa kasus", "without a backup, for a node that holds no cases"))
	f.StringVar(&u.atNight, "at-night", "", a.T("pasang sendiri rilis berikutnya mulai jam ini, mis. 1; off: berhenti",
		"install later releases unattended from this hour, such as 1; off: stop that"))
	f.BoolVar(&u.ifDue, "if-due", false, a.T("untuk timer: pasang tanpa bertanya, hanya bila sudah giliran balai ini",
		"for a timer: install without questions, and only if it is this balai's turn"))
	a.DryRunFlag(cmd, &u.dry)
	return cmd
}

func (a Commands) upgrade(ctx context.Context, u upgrading) error {
	if a.URL != "" {
		return exit.Usagef("--url", "%s",
			a.T("pembaruan dijalankan di komputer server itu, dengan --dir", "an upgrade runs on the node's own machine, with --dir"))
	}
	if u.wait < time.Second {
		return exit.Usagef("--wait", "%s", a.T("paling sedikit 1s", "is at least 1s"))
	}
	s, err := findStage()
	if err != nil {
		return err
	}
	isAboutNights := u.atNight != "" || u.ifDue
	hasBothNightFlags := u.atNight != "" && u.ifDue
	hasConflictingFlags := hasBothNightFlags || isAboutNights && u.dry
	switch {
	case hasConflictingFlags:
		return exit.Usagef("--at-night", "%s", a.T("pilih salah satu: --at-night, --if-due, --dry-run",
			"choose one of --at-night, --if-due and --dry-run"))
	case u.atNight != "":
		return a.chooseNight(ctx, s, u)
	case u.ifDue:
		return a.upgradeIfDue(ctx, s, u)
	case u.dry || s.inImage():
		return a.lookAtUpgrade(ctx, s, u)
	}
	return a.stageAndTry(ctx, s, u)
}

func (a Commands) upgradeIfDue(ctx context.Context, s staging, u upgrading) error {
	hasWork, err := a.hasWorkTonight(ctx, s)
	if err != nil {
		return err
	}
	if !hasWork {
		a.AddToJSON("changed", false)
		return nil
	}
	a.Yes, a.NoInput = true, true
	return a.stageAndTry(ctx, s, u)
}

func (a Commands) stageAndTry(ctx context.Context, s staging, u upgrading) error {
	lock, err := s.lock()
	if err != nil {
		return a.stageRefused(err)
	}
	defer func() { _ = lock.Close() }()
	if t, asked := s.asked(); asked && outcomeOf(t).State != "" {
		a.Tell(a.T("Pembaruan ke %s sudah dimulai dan belum selesai.", "An upgrade to %s was begun and not finished."), t.Version)
		if c, err := a.StatusClient(); err == nil { // the node may be down in the middle of it
			if all, err := c.ListReleases(ctx); err == nil {
				all.Version = t.Version
				federationcmd.New(a.App).WarnIfWithdrawn(all)
			}
		}
		if err := a.Confirm(t.Version, a.T("Sekarang diselesaikan.", "It is finished now.")); err != nil {
			return err
		}
		return a.conclude(ctx, s, t)
	}
	if err := s.clear(); err != nil {
		return err
	}
	t, err := a.prepareTrial(ctx, s, u)
	if err != nil || t.ID == "" {
		clearErr := s.clear()
		return errors.Join(err, clearErr)
	}
	if err := writeSmall(s.file(stagedTrial), t); err != nil {
		clearErr := s.clear()
		return errors.Join(err, clearErr)
	}
	return a.conclude(ctx, s, t)
}

func (a Commands) stageRefused(err error) error {
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return exit.New(a.T("serasi upgrade sedang berjalan di komputer ini", "another serasi upgrade runs on this machine"))
	}
	return &exit.Error{Code: exit.NotAllowed, Message: a.T("program ini tidak dapat diganti: ", "this program cannot be replaced: ") + exit.Reason(err), Hint: a.SudoLine(), Cause: err}
}

// An offer is a release that is newer than this program, whose signatures this program has checked itself.
type offer struct {
	upgrade.Manifest
	build    upgrade.Build
	officers multisig.Council
	signed   int
	failedAt []string // the balai at which it did not come up
}

// lookAtUpgrade shows what an upgrade would install, and changes nothing.
func (a Commands) lookAtUpgrade(ctx context.Context, s staging, u upgrading) error {
	c, err := a.StatusClient()
	if err != nil {
		return err
	}
	o, err := a.offered(ctx, c)
	if err != nil || o == nil {
		return err
	}
	// In a container the commit that is shown is what gets installed. Nothing there outlasts the image
	// but the node's own volume, so the fingerprint is asked for every time.
	if s.inImage() && !u.dry || u.officers != "" {
		if err := a.compareOfficers(o.officers, u.officers); err != nil {
			return err
		}
	} else {
		a.Tell("%s", a.T("Kode verifikasi admin pusat belum dibandingkan (--fingerprint): jangan membangun atau memasang berdasarkan ini saja.",
			"The officers' fingerprint was not compared (--fingerprint): build or install nothing from this alone."))
	}
	if _, err := a.showOffer(ctx, c, *o); err != nil {
		return err
	}
	if s.inImage() && !u.dry {
		return a.replaceImage(*o)
	}
	a.TellUnchanged()
	return nil
}

func (a Commands) replaceImage(o offer) error {
	return &exit.Error{
		Code:    exit.Failed,
		Message: a.T("di dalam kontainer program tidak diganti: ganti citranya", "in a container the program is not replaced: replace the image"),
		Details: []string{
			a.T("1. Bangun seperti di atas; checksum program harus sama.", "1. Build it as shown above; the checksum of the program must be the same."),
			"2. docker build -f deploy/container/Containerfile -t serasi:" + o.Version + " .",
			a.T("3. Cadangkan (serasi backup), lalu jalankan kontainer dari citra itu dengan volume yang sama.", "3. Back up (serasi backup), then start the container from that image with the same volume."),
			a.T("Simpan citra lama sampai serasi status baik.", "Keep the old image until serasi status is good."),
		},
	}
}

// offered returns the release to install, or nil after saying that there is none.
func (a Commands) offered(ctx context.Context, c *client.Client) (*offer, error) {
	all, err := c.ListReleases(ctx)
	if err != nil {
		return nil, err
	}
	o, err := a.choose(all, buildinfo.MadeAt())
	if o == nil && err == nil {
		a.Tell(a.T("Program ini %s; tidak ada rilis lebih baru yang sudah ditandatangani.", "This program is %s; no later release is signed."), buildinfo.Version)
		federationcmd.New(a.App).WarnIfWithdrawn(all)
		if all.Made.Before(buildinfo.MadeAt()) {
			a.Tell(a.T("Server masih menjalankan %s: jalankan ulang.", "The node still runs %s: restart it."), format.Plain(all.Version))
		}
	}
	return o, err
}

// choose believes the node only in who the officers are, which confirmOfficers checks.
func (a Commands) choose(all client.ProgramReleases, installed time.Time) (*offer, error) {
	if installed.IsZero() && len(all.Items) > 0 {
		return nil, exit.New(a.T("program ini tidak tahu tanggal pembuatannya, jadi tidak tahu mana yang lebih baru: pasang satu rilis secara manual",
			"this program does not know when it was made, and so not what is newer: install one release by hand"))
	}
	var waiting error
	for _, r := range all.Items {
		m, err := upgrade.ParseManifest(r.Text)
		if err != nil || r.State == upgrade.Withdrawn || !m.Made.After(installed) || m.Made.Before(all.Made) {
			continue
		}
		var approvals []multisig.Approval
		for _, one := range r.Approvals {
			approvals = append(approvals, multisig.Approval(one))
		}
		o := offer{Manifest: m, officers: federationcmd.CouncilOf(all), failedAt: r.Failed}
		o.signed = len(upgrade.ValidApprovals(o.officers, all.EarlierSittings, r.Text, approvals))
		if o.signed < max(o.officers.K, 1) {
			waiting = exit.Errorf(a.T("%s baru ditandatangani %d dari %d admin pusat yang diperlukan",
				"%s has %d of the %d signatures that it needs"), m.Version, o.signed, o.officers.K)
			continue
		}
		var built bool
		if o.build, built = m.For(upgrade.Platform); !built {
			return nil, exit.Errorf(a.T("%s tidak dibangun untuk %s: sampaikan kepada admin pusat",
				"%s was not built for %s: tell the federation officers"), m.Version, upgrade.Platform)
		}
		if here := r.Here[upgrade.Platform]; here != o.build.Bytes {
			return nil, exit.Errorf(a.T("%s masih dalam perjalanan: %d%% sudah sampai. Coba lagi nanti", "%s is still on its way: %d%% have come. Try again later"), m.Version, 100*here/o.build.Bytes)
		}
		return &o, nil
	}
	return nil, waiting
}

// showOffer shows what would be installed, and why this may be a bad time. It reports whether the node hears a leader.
func (a Commands) showOffer(ctx context.Context, c *client.Client, o offer) (led bool, err error) {
	s, err := c.NodeStatus(ctx)
	if err != nil {
		return false, err
	}
	members, err := c.ListMembers(ctx)
	if err != nil {
		return false, err
	}
	a.TellFacts([]string{
		a.T("Sekarang", "Now"), buildinfo.Version, a.T("Baru", "New"), o.Version + ", " + a.Time(o.Made),
		a.T("Ditandatangani", "Signed by"), fmt.Sprintf(a.T("%d dari %d admin pusat", "%d of %d officers"), o.signed, len(o.officers.Officers)),
		a.T("SHA-256 program", "SHA-256 of the program"), o.build.Program, a.T("SHA-256 paket", "SHA-256 of the package"), o.build.Package,
		a.T("Siapa pun dapat membangunnya lagi", "Anybody can build it again"), fmt.Sprintf("git checkout %s && GOTOOLCHAIN=%s make dist VERSION=%s", o.Commit, o.Go, o.Version),
	})
	if len(o.failedAt) > 0 {
		warning := fmt.Sprintf(a.T("Rilis ini tidak hidup di %s. Tanyakan dahulu kepada admin pusat.",
			"This release did not come up at %s. Ask a federation officer first."), format.List(o.failedAt))
		a.Tell("%s", a.Paint(terminal.Amber, format.Plain(warning)))
	}
	for _, warning := range a.badTime(s, members.Items) {
		a.Tell("%s", a.Paint(terminal.Amber, format.Plain(warning)))
	}
	return s.Raft.Leader != "", nil
}

// badTime says what speaks against stopping this node now.
func (a Commands) badTime(s client.Status, members []client.Member) (warnings []string) {
	var down []string
	voters, votes := 0, false
	for _, m := range members {
		if m.Voter {
			voters, votes = voters+1, votes || m.Code == s.Balai
			if !m.Reachable && m.Code != s.Balai {
				down = append(down, m.Code)
			}
		}
	}
	if len(down) > 0 {
		warnings = append(warnings, fmt.Sprintf(a.T("Server inti lain sedang mati: %s. Lebih baik tunggu sampai kembali.",
			"Another voter is down: %s. Better wait until it is back."), format.List(down)))
	}
	if votes && 2*(voters-len(down)-1) <= voters {
		warnings = append(warnings, a.T("Tanpa server ini tidak ada mayoritas: rujukan semua balai menunggu sampai server ini aktif lagi.", "Without this node there is no majority: the handoffs of all balai wait until it is back."))
	}
	if s.Raft.Leader == "" {
		warnings = append(warnings, a.T("Server ini tidak terhubung dengan pemimpin, jadi mungkin belum tahu bila rilis ini ditarik.", "This node hears no leader, so it may not know if this release was withdrawn."))
	}
	return warnings
}

// confirmOfficers holds the officers that the node names against a fingerprint which a person has
// brought from elsewhere. Whoever has taken over the node's account could name any keys, and would
// have root install what they like. So --yes does not answer this, and the right answer is not shown.
func (a Commands) confirmOfficers(s staging, c multisig.Council, heard string) error {
	var known string
	if err := readSmall(s.file(knownOfficers), &known); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if heard == "" && known == c.Fingerprint() {
		return nil
	}
	if heard == "" {
		a.Tell("%s", format.Either(known == "",
			a.T("Komputer ini belum mengenal admin pusat.", "This machine does not know the federation officers yet."),
			a.T("Menurut server, admin pusat telah berganti sejak pembaruan terakhir.",
				"The node says that the federation officers have changed since the last upgrade.")))
	}
	if err := a.compareOfficers(c, heard); err != nil {
		return err
	}
	return writeSmall(s.file(knownOfficers), c.Fingerprint())
}

// compareOfficers holds the council that the node names against a fingerprint from elsewhere.
func (a Commands) compareOfficers(c multisig.Council, heard string) error {
	if heard == "" {
		a.Tell("%s", a.T("Telepon admin pusat atau balai lain: serasi release list di sana menampilkan kode verifikasinya.", "Phone a federation officer or another balai: serasi release list shows their fingerprint there."))
	}
	if err := a.Need(&heard, "fingerprint", a.T("Kode verifikasi admin pusat", "Fingerprint of the officers")); err != nil {
		return err
	}
	if officercmd.PlainHex(heard) != officercmd.PlainHex(c.Fingerprint()) {
		return &exit.Error{
			Code:    exit.Failed,
			Message: a.T("kode verifikasi tidak cocok: tidak ada yang dipasang", "the fingerprints differ: nothing was installed"),
			Hint: a.T("Bila tidak salah ketik, server ini tertinggal dari catatan antarbalai atau telah dibobol: beri tahu admin pusat.",
				"If it was typed right, this node is behind the ledger or was broken into: tell the federation officers."),
		}
	}
	return nil
}
