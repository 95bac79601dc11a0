package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
	"serasi/node/council"
	"serasi/node/upgrade"
)

// upgrading is what the flags of serasi upgrade say.
type upgrading struct {
	officers string // their fingerprint, as the person has heard it
	wait     time.Duration
	dry      bool
	noBackup bool
}

func (a *app) upgradeVerb() *cobra.Command {
	var u upgrading
	cmd := &cobra.Command{
		Use: "upgrade", Args: cobra.NoArgs,
		Short: a.t("Pasang rilis yang ditandatangani petugas federasi", "Install the release that the officers have signed"),
		Long: a.t(
			"Memeriksa tanda tangan, bertanya, mencadangkan, lalu mencoba program baru. Bila program itu tidak hidup, simpul kembali sendiri ke program lama; bila hidup, program itu dipasang. Bila perintah ini terputus, jalankan lagi.",
			"Checks the signatures, asks, backs up, and tries the new program. If that does not come up, the node goes back to the old one by itself; if it does, it is installed. If this command is cut short, run it again."),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.upgrade(cmd.Context(), u) },
	}
	f := cmd.Flags()
	f.StringVar(&u.officers, "fingerprint", "", a.t("sidik para petugas, seperti dibacakan balai lain", "fingerprint of the officers, as another balai reads it out"))
	f.DurationVar(&u.wait, "wait", 10*time.Minute, a.t("berapa lama program baru boleh bersiap", "how long the new program may take to come up"))
	f.BoolVar(&u.noBackup, "no-backup", false, a.t("tanpa cadangan, untuk simpul tanpa kasus", "without a backup, for a node that holds no cases"))
	a.dryRunFlag(cmd, &u.dry)
	return cmd
}

func (a *app) upgrade(ctx context.Context, u upgrading) error {
	if a.url != "" {
		return usage("--url", "%s", a.t("pembaruan dijalankan di komputer simpul itu, dengan --dir", "an upgrade runs on the node's own machine, with --dir"))
	}
	if u.wait < time.Second {
		return usage("--wait", "%s", a.t("paling sedikit 1s", "is at least 1s"))
	}
	s, err := findStage()
	if err != nil {
		return err
	}
	if u.dry || s.inImage() {
		return a.lookAtUpgrade(ctx, s, u)
	}
	lock, err := s.lock()
	if err != nil {
		return a.stageRefused(err)
	}
	defer func() { _ = lock.Close() }()
	if t, asked := s.asked(); asked && outcomeOf(t).State != "" {
		a.tell(a.t("Pembaruan ke %s sudah dimulai dan belum selesai.", "An upgrade to %s was begun and not finished."), t.Version)
		if c, err := a.reader(); err == nil { // the node may be down in the middle of it
			if all, err := c.ListReleases(ctx); err == nil {
				all.Version = t.Version
				a.warnIfWithdrawn(all)
			}
		}
		if err := a.confirm(t.Version, a.t("Sekarang diselesaikan.", "It is finished now.")); err != nil {
			return err
		}
		return a.conclude(ctx, s, t)
	}
	if err := s.clear(); err != nil {
		return err
	}
	t, err := a.prepareTrial(ctx, s, u)
	if err != nil || t.ID == "" {
		return errors.Join(err, s.clear())
	}
	if err := writeSmall(s.file(stagedTrial), t); err != nil {
		return errors.Join(err, s.clear())
	}
	return a.conclude(ctx, s, t)
}

func (a *app) stageRefused(err error) error {
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return failed(a.t("serasi upgrade sedang berjalan di komputer ini", "another serasi upgrade runs on this machine"))
	}
	return &failure{code: exitNotAllowed, words: a.t("program ini tidak dapat diganti: ", "this program cannot be replaced: ") + reason(err), hint: a.asRoot(), cause: err}
}

// An offer is a release that is newer than this program, whose signatures this program has checked itself.
type offer struct {
	upgrade.Manifest
	build    upgrade.Build
	officers council.Council
	signed   int
}

// lookAtUpgrade shows what an upgrade would install, and changes nothing.
func (a *app) lookAtUpgrade(ctx context.Context, s staging, u upgrading) error {
	c, err := a.reader()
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
		a.tell("%s", a.t("Sidik para petugas belum dibandingkan (--fingerprint): jangan membangun atau memasang berdasarkan ini saja.",
			"The officers' fingerprint was not compared (--fingerprint): build or install nothing from this alone."))
	}
	if _, err := a.showOffer(ctx, c, *o); err != nil {
		return err
	}
	if s.inImage() && !u.dry {
		return a.replaceImage(*o)
	}
	a.tellUnchanged()
	return nil
}

func (a *app) replaceImage(o offer) error {
	return &failure{
		code:  exitFailed,
		words: a.t("di dalam kontainer program tidak diganti: ganti citranya", "in a container the program is not replaced: replace the image"),
		list: []string{
			a.t("1. Bangun seperti di atas; checksum program harus sama.", "1. Build it as shown above; the checksum of the program must be the same."),
			"2. docker build -f deploy/container/Containerfile -t serasi:" + o.Version + " .",
			a.t("3. Cadangkan (serasi backup), lalu jalankan kontainer dari citra itu dengan volume yang sama.", "3. Back up (serasi backup), then start the container from that image with the same volume."),
			a.t("Simpan citra lama sampai serasi status baik.", "Keep the old image until serasi status is good."),
		},
	}
}

// offered returns the release to install, or nil after saying that there is none.
func (a *app) offered(ctx context.Context, c *client.Client) (*offer, error) {
	all, err := c.ListReleases(ctx)
	if err != nil {
		return nil, err
	}
	o, err := a.choose(all, madeAt())
	if o == nil && err == nil {
		a.tell(a.t("Program ini %s; tidak ada rilis lebih baru yang sudah ditandatangani.", "This program is %s; no later release is signed."), version)
		a.warnIfWithdrawn(all)
		if all.Made.Before(madeAt()) {
			a.tell(a.t("Simpul masih menjalankan %s: jalankan ulang.", "The node still runs %s: restart it."), plainText(all.Version))
		}
	}
	return o, err
}

// choose believes the node only in who the officers are, which confirmOfficers checks.
func (a *app) choose(all client.ProgramReleases, installed time.Time) (*offer, error) {
	if installed.IsZero() && len(all.Items) > 0 {
		return nil, failed(a.t("program ini tidak tahu kapan ia dibuat, jadi tidak tahu mana yang lebih baru: pasang satu rilis dengan tangan",
			"this program does not know when it was made, and so not what is newer: install one release by hand"))
	}
	var waiting error
	for _, r := range all.Items {
		m, err := upgrade.ParseManifest(r.Text)
		if err != nil || r.State == upgrade.Withdrawn || !m.Made.After(installed) || m.Made.Before(all.Made) {
			continue
		}
		var approvals []council.Approval
		for _, one := range r.Approvals {
			approvals = append(approvals, council.Approval(one))
		}
		o := offer{Manifest: m, officers: councilOf(all)}
		if o.signed = len(o.officers.Valid(upgrade.ForRelease(o.officers), r.Text, approvals)); o.signed < max(o.officers.K, 1) {
			waiting = failedf(a.t("%s baru ditandatangani %d dari %d petugas yang diperlukan", "%s has %d of the %d signatures that it needs"), m.Version, o.signed, o.officers.K)
			continue
		}
		var built bool
		if o.build, built = m.For(upgrade.Platform); !built {
			return nil, failedf(a.t("%s tidak dibangun untuk %s: sampaikan kepada petugas federasi", "%s was not built for %s: tell the officers"), m.Version, upgrade.Platform)
		}
		if here := r.Here[upgrade.Platform]; here != o.build.Bytes {
			return nil, failedf(a.t("%s masih dalam perjalanan: %d%% sudah sampai. Coba lagi nanti", "%s is still on its way: %d%% have come. Try again later"), m.Version, 100*here/o.build.Bytes)
		}
		return &o, nil
	}
	return nil, waiting
}

// showOffer shows what would be installed, and why this may be a bad time. It reports whether the node hears a leader.
func (a *app) showOffer(ctx context.Context, c *client.Client, o offer) (led bool, err error) {
	s, err := c.NodeStatus(ctx)
	if err != nil {
		return false, err
	}
	members, err := c.ListMembers(ctx)
	if err != nil {
		return false, err
	}
	a.tellFacts([]string{
		a.t("Sekarang", "Now"), version, a.t("Baru", "New"), o.Version + ", " + when(o.Made),
		a.t("Ditandatangani", "Signed by"), fmt.Sprintf(a.t("%d dari %d petugas", "%d of %d officers"), o.signed, len(o.officers.Officers)),
		a.t("SHA-256 program", "SHA-256 of the program"), o.build.Program, a.t("SHA-256 paket", "SHA-256 of the package"), o.build.Package,
		a.t("Siapa pun dapat membangunnya lagi", "Anybody can build it again"), fmt.Sprintf("git checkout %s && GOTOOLCHAIN=%s make dist VERSION=%s", o.Commit, o.Go, o.Version),
	})
	for _, warning := range a.badTime(s, members.Items) {
		a.tell("%s", a.paint(amber, plainText(warning)))
	}
	return s.Raft.Leader != "", nil
}

// badTime says what speaks against stopping this node now.
func (a *app) badTime(s client.Status, members []client.Member) (warnings []string) {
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
		warnings = append(warnings, fmt.Sprintf(a.t("Pemilih lain sedang mati: %s. Lebih baik tunggu sampai kembali.", "Another voter is down: %s. Better wait until it is back."), codesOf(down)))
	}
	if votes && 2*(voters-len(down)-1) <= voters {
		warnings = append(warnings, a.t("Tanpa simpul ini tidak ada mayoritas: rujukan semua balai menunggu sampai ia kembali.", "Without this node there is no majority: the handoffs of all balai wait until it is back."))
	}
	if s.Raft.Leader == "" {
		warnings = append(warnings, a.t("Simpul ini tidak mendengar pemimpin, jadi mungkin belum tahu bila rilis ini ditarik.", "This node hears no leader, so it may not know if this release was withdrawn."))
	}
	return warnings
}

// prepareTrial does all that leaves the node running: it checks, asks, and backs up. The trial
// has no id if there is nothing to install.
func (a *app) prepareTrial(ctx context.Context, s staging, u upgrading) (t trial, err error) {
	c, err := a.signedIn()
	if err != nil {
		return t, err
	}
	if _, err := c.Backups(ctx); err != nil { // takes the right to run the node, before any question
		return t, err
	}
	o, err := a.offered(ctx, c)
	if err != nil || o == nil {
		return t, err
	}
	if err := a.confirmOfficers(s, o.officers, u.officers); err != nil {
		return t, err
	}
	if err := s.put(upgrade.PackageFile(a.dir, o.build), o.build); errors.Is(err, upgrade.ErrChecksum) {
		hint := fmt.Sprintf(a.t("Hapus %s; simpul mengambilnya lagi.", "Remove %s; the node fetches it again."), upgrade.PackageFile(a.dir, o.build))
		return t, &failure{code: exitFailed, words: a.explain(err).words, hint: hint}
	} else if err != nil {
		return t, err
	}
	t = trial{Version: o.Version, Made: o.Made, Wait: u.wait}
	if t.Leader, err = a.showOffer(ctx, c, *o); err != nil {
		return t, err
	}
	if err := a.confirm(o.Version, a.t("Simpul berhenti dua kali, sebentar.", "The node stops twice, for a moment.")); err != nil {
		return t, err
	}
	if err := a.checkStaged(ctx, s, *o); err != nil {
		return t, err
	}
	if !u.noBackup {
		if t.Backup, err = a.backUpFirst(ctx, c); err != nil {
			return t, err
		}
	}
	// A question may have stood for an hour.
	if now, err := a.offered(ctx, c); err != nil || now == nil || now.build != o.build || now.officers.Fingerprint() != o.officers.Fingerprint() {
		return t, errors.Join(err, failedf(a.t("%s sementara itu ditarik atau diganti; tidak ada yang dipasang", "%s was withdrawn or replaced meanwhile; nothing was installed"), o.Version))
	}
	t.ID = rand.Text()
	t.Dir, err = filepath.Abs(a.dir)
	return t, err
}

// confirmOfficers holds the officers that the node names against a fingerprint which a person has
// brought from elsewhere. Whoever has taken over the node's account could name any keys, and would
// have root install what they like. So --yes does not answer this, and the right answer is not shown.
func (a *app) confirmOfficers(s staging, c council.Council, heard string) error {
	var known string
	if err := readSmall(s.file(knownOfficers), &known); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if heard == "" && known == c.Fingerprint() {
		return nil
	}
	if heard == "" {
		a.tell("%s", yesNo(known == "",
			a.t("Komputer ini belum mengenal para petugas federasi.", "This machine does not know the officers yet."),
			a.t("Menurut simpul, para petugas federasi telah berganti sejak pembaruan terakhir.", "The node says that the officers have changed since the last upgrade.")))
	}
	if err := a.compareOfficers(c, heard); err != nil {
		return err
	}
	return writeSmall(s.file(knownOfficers), c.Fingerprint())
}

// compareOfficers holds the council that the node names against a fingerprint from elsewhere.
func (a *app) compareOfficers(c council.Council, heard string) error {
	if heard == "" {
		a.tell("%s", a.t("Telepon petugas atau balai lain: serasi release list di sana menampilkan sidiknya.", "Telephone an officer or another balai: serasi release list shows their fingerprint there."))
	}
	if err := a.need(&heard, "fingerprint", a.t("Sidik para petugas", "Fingerprint of the officers")); err != nil {
		return err
	}
	if plainHex(heard) != plainHex(c.Fingerprint()) {
		return &failure{
			code:  exitFailed,
			words: a.t("sidik tidak cocok: tidak ada yang dipasang", "the fingerprints differ: nothing was installed"),
			hint: a.t("Bila tidak salah ketik, simpul ini tertinggal dari buku besar atau telah dibobol: beri tahu petugas federasi.",
				"If it was typed right, this node is behind the ledger or was broken into: tell the officers."),
		}
	}
	return nil
}

// checkStaged asks the new program what it is. A later commit of an old branch knows fewer formats.
func (a *app) checkStaged(ctx context.Context, s staging, o offer) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	var is struct {
		Version       string
		Made          time.Time
		Ledger, Store int
	}
	out, err := exec.CommandContext(ctx, s.file(stagedProgram), "version", "-o", "json").Output()
	if err == nil {
		err = json.Unmarshal(out, &is)
	}
	switch ledger, store := node.KnownVersions(); {
	case err != nil:
		return failedf(a.t("%s tidak dapat dijalankan di komputer ini (%v); tidak ada yang dipasang", "%s does not run on this machine (%v); nothing was installed"), o.Version, err)
	case is.Version != o.Version || !is.Made.Equal(o.Made):
		return failedf(a.t("program di dalam %s menyebut dirinya %s; tidak ada yang dipasang", "the program in %s calls itself %s; nothing was installed"), o.Version, plainText(is.Version+", "+when(is.Made)))
	case is.Ledger < ledger || is.Store < store:
		return failedf(a.t("%s hanya mengenal format yang lebih tua daripada program ini; tidak ada yang dipasang", "%s knows only older formats than this program; nothing was installed"), o.Version)
	}
	return nil
}

// backUpFirst has the node make a backup, and returns its name.
func (a *app) backUpFirst(ctx context.Context, c *client.Client) (string, error) {
	a.tell("%s", a.t("Mencadangkan...", "Backing up..."))
	made, err := c.BackUp(ctx)
	if err != nil || len(made.Kept) == 0 {
		f := &failure{code: exitFailed, words: a.t("tanpa cadangan tidak ada yang dipasang", "without a backup nothing is installed"), cause: err}
		if err != nil {
			f.list = []string{a.explain(err).words}
		}
		f.hint = a.t("Untuk simpul tanpa kasus, atau sesudah serasi backup FILE: --no-backup", "For a node without cases, or after serasi backup FILE: --no-backup")
		return "", f
	}
	newest := slices.MaxFunc(made.Kept, func(x, y client.BackupOnDisk) int { return x.Made.Compare(y.Made) })
	return filepath.Base(strings.ReplaceAll(plainText(newest.Name), " ", "")), nil
}
