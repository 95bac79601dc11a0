package nodecmd

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/domain"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/restore"
	"serasi/node/server/restore/restoreplan"
)

func (a Commands) RestoreCommand() *cobra.Command {
	var recovery, fromPeer string
	var r restore.Request
	var invited func() (string, error)
	cmd := &cobra.Command{
		Use: "restore [FILE]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Pulihkan balai ini, apa pun yang hilang atau rusak", "Bring this balai back, whatever is lost or damaged"),
		Long: a.T(
			"Memeriksa apa yang ada dan siapa yang menjawab, menyebutkan langkahnya dan apa yang hilang, lalu bertanya.\n"+
				"Bila terputus, atau sesudah yang ditunggunya datang, ulangi perintahnya.\n"+
				"Langkahnya juga ada sebagai perintah sendiri: recover, rejoin.\n\n"+
				"Skrip menjawab dengan --answer, dan mengizinkan perubahan dengan --yes. Pada folder kosong atau rusak, ada satu\n"+
				"langkah: memperbaiki basis data, atau mengisi folder dari FILE atau, dengan --invitation, dari server cadangan.\n\n"+
				"Kode keluar: 0 petugas dapat bekerja atau langkah itu selesai, 3 masih menunggu sesuatu, 6 tanpa mayoritas.",
			"It looks at what is there and who answers, says what it will do and what would be lost, and asks.\n"+
				"If it is cut short, or once what it waits for has come, repeat it.\n"+
				"Its steps are also commands of their own: recover, rejoin.\n\n"+
				"A script answers with --answer, and allows changes with --yes. On an empty or damaged folder it gets one step:\n"+
				"repairing the database, or filling the folder from FILE or, with --invitation, from the backup peers.\n\n"+
				"Exit codes: 0 staff can work or that step is done, 3 it waits for something, 6 no majority."),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) > 0 {
				f, err := os.Open(args[0])
				if err != nil {
					return exit.Usagef("FILE", "%s", exit.Reason(err))
				}
				defer func() { _ = f.Close() }()
				r.File = f
			}
			if systemd.IsRepair(a.App, cmd) {
				return a.repair(cmd, recovery, r.File)
			}
			if r.Invitation, err = invited(); err != nil {
				return err
			}
			uninvited := r.Invitation == "" && !datadir.RestoreUnfinished(a.Dir)
			needsFile := uninvited || a.DryRun || r.FileOnly || r.UndoRevocations
			if r.File == nil && needsFile {
				return exit.Usagef("FILE", "%s", a.T("sebutkan cadangan, atau ambil dari server cadangan dengan --invitation (tanpa --dry-run)",
					"name a backup, or fetch from the backup peers with --invitation (and no --dry-run)"))
			}
			if r.RecoveryKey, err = backupcmd.New(a.App).RecoveryKey(recovery); err != nil {
				return err
			}
			r.FromPeer = domain.BalaiCode(strings.ToUpper(fromPeer))
			r.AlwaysAskPeers = a.IsStep
			return a.restore(cmd, r)
		},
	}
	nodeconfig.AddFlags(a.App, cmd.Flags())
	cmd.Flags().StringVar(&recovery, "recovery", "", a.T("berkas kunci pemulihan", "file of the recovery key"))
	cmd.Flags().BoolVar(&r.FileOnly, "file-only", false, a.T("dengan --invitation: pakai FILE walau server cadangan punya yang lebih baru",
		"with --invitation: take FILE although the backup peers have newer work"))
	cmd.Flags().BoolVar(&r.UndoRevocations, "undo-erasures", false, a.T("sesudah pencurian: pakai FILE apa adanya, tanpa penghapusan, penarikan, dan pencabutan akses sesudahnya",
		"after a theft: take FILE as it is, without the erasures, withdrawals and ends of access since"))
	cmd.Flags().StringVar(&fromPeer, "from", "", a.T("server cadangan yang salinannya berlaku, bila yang lain tidak menjawab atau isinya berbeda",
		"the backup peer whose copy counts, if the other is silent or differs"))
	invited = federationcmd.New(a.App).InvitationFlag(cmd)
	a.dryFlag(cmd)
	a.WaitFlag(cmd)
	return cmd
}

const (
	unlimited = time.Duration(math.MaxInt64)
	// answerTime lets a restore that may not wait still hear of an approval that was given before.
	answerTime = 5 * time.Second
)

var errNotApproved = errors.New("the wait for the officers has ended")

func (a Commands) restore(cmd *cobra.Command, r restore.Request) error {
	if err := a.clearCutRestore(); err != nil {
		return err
	}
	if a.DryRun {
		r.Invitation, r.UndoRevocations = "", true // it asks nobody, for admission or else
	}
	ctx, giveUp := context.WithCancelCause(cmd.Context())
	defer giveUp(nil)
	waitEnds := time.AfterFunc(unlimited, func() { giveUp(errNotApproved) })
	defer waitEnds.Stop()
	isApproved := false
	r.Progress = func(e restore.Event) {
		switch e.(type) {
		case restore.AwaitingOfficers:
			waitEnds.Reset(max(answerTime, a.WaitForPeople(unlimited)))
		case restore.Approved:
			isApproved = true
			waitEnds.Stop()
		}
		a.tellProgress(e)
	}
	var got restore.Result
	made, err := a.makeNode(cmd, func(cfg datadir.Config) (_ member.SetupResult, err error) {
		got, err = restore.Run(ctx, cfg, r)
		if !a.DryRun && datadir.RestoreUnfinished(cfg.Dir) {
			a.CreatedFiles = nil // the next try needs the same root key
		}
		return got.SetupResult, err
	})
	if err != nil && errors.Is(context.Cause(ctx), errNotApproved) {
		return &exit.Error{
			Code:    exit.Unhealthy,
			Message: a.T("admin pusat belum menyetujui", "the federation officers have not approved yet"),
			Hint:    a.T("Sesudah itu, ulangi perintah yang sama.", "Once they have, repeat the same command."),
		}
	}
	if err != nil && !isApproved {
		return a.withInvitationAdvice(err, r.Invitation)
	}
	if err != nil {
		return err
	}
	if !a.DryRun {
		backupcmd.New(a.App).RestoreSettings(cmd, got.Settings, &made)
		if err := got.Finish(); err != nil {
			return err
		}
		a.tellRestored(got)
		a.tellOfSetAside(got)
		a.tellWhereFormerFoldersAre(got)
		a.tellOfKeys(got)
		a.tellIfAlone(got)
	}
	return a.showMade(made)
}

// restoreIntoNewFederation is the restore of init --from and join --from. They take no settings from the backup.
func restoreIntoNewFederation(ctx context.Context, cfg datadir.Config, r restore.Request) (member.SetupResult, error) {
	got, err := restore.Run(ctx, cfg, r)
	if err != nil {
		return member.SetupResult{}, err
	}
	return got.SetupResult, got.Finish()
}

// withInvitationAdvice is up to the step, because it may run as a systemd unit, whose caller does not learn of the approval.
func (a Commands) withInvitationAdvice(err error, invitation string) error {
	usesInvitation := invitation != "" || datadir.RestoreUnfinished(a.Dir)
	getsAdvice := a.IsStep && usesInvitation && !errors.Is(err, context.Canceled)
	if !getsAdvice {
		return err
	}
	failure := a.Explain(err)
	if failure.Hint == "" {
		failure.Details = append(failure.Details, federationcmd.New(a.App).NewInvitationAdvice())
	}
	return failure
}

// clearCutRestore lets an interrupted restore go on. That of an earlier release left what it fetched, and no
// settings. It removes only what a restore makes. Any other folder must be empty.
func (a Commands) clearCutRestore() error {
	entries, _ := nodeconfig.Contents(a.App) // CheckEmptyFolder says what is wrong
	has := func(name string) bool {
		return slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() == name })
	}
	ofEarlierRelease := has(datadir.RestoreFolder) && !has(nodeconfig.FileName) && !has(nodeconfig.OldFileName)
	if !datadir.RestoreUnfinished(a.Dir) && !ofEarlierRelease {
		return nodeconfig.CheckEmptyFolder(a.App)
	}
	if i := slices.IndexFunc(entries, func(e os.DirEntry) bool { return !isMadeByRestore(e.Name()) }); i >= 0 {
		return exit.Usagef("--dir", a.T("%s bukan buatan pemulihan: pindahkan ke luar folder, lalu ulangi perintahnya",
			"no restore has made %s: move it out of the folder, and repeat the command"), a.Path(entries[i].Name()))
	}
	if a.DryRun {
		return nil
	}
	var err error
	for _, e := range entries {
		if e.Name() != datadir.RestoreFolder {
			err = errors.Join(err, os.RemoveAll(a.Path(e.Name())))
		}
	}
	return err
}

func isMadeByRestore(name string) bool {
	return strings.HasPrefix(name, ".new-") || strings.HasPrefix(name, backupcmd.RestoredPrefix) || slices.Contains([]string{
		datadir.RestoreFolder, "node.db", "store.lock", "journal-a", "journal-b", "blobs", "packets", "ballast", "kek", "needs-repair", "zone",
		"keeping", madeByFile, nodeconfig.FileName, nodeconfig.FileName + ".tmp",
	}, name)
}

// tellProgress prints one event of a restore.
func (a Commands) tellProgress(event restore.Event) {
	switch e := event.(type) {
	case restore.AwaitingCalls:
		a.tellStandIn(e.StandInState)
	case restore.AwaitingOfficers:
		a.AddToJSON("fingerprint", e.Fingerprint)
		a.Tell("%s %s", a.T("Menunggu admin pusat. Bacakan kode verifikasi ini kepada mereka lewat telepon:",
			"Waiting for the federation officers. Read this fingerprint to them on the phone:"), e.Fingerprint)
	case restore.AwaitingMajority:
		a.Tell("%s", a.Paint(terminal.Amber, a.Explain(e.Cause).Message))
	case restore.Approved:
		a.Tell("%s", a.T("Disetujui. Mengambil dari server cadangan.", "Approved. Fetching from the backup peers."))
	case restore.AwaitingPeers:
		a.tellAwaited(e.Members, e.Left)
	}
}

func (a Commands) tellRestored(got restore.Result) {
	warn := func(format string, args ...any) { a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(format, args...))) }
	anySilent := slices.ContainsFunc(got.Sources, func(s peerbackup.Source) bool { return s.Silent })
	for _, s := range got.Sources {
		switch {
		case s.False:
			warn(a.T("%s memberikan sesuatu yang tidak ditandatangani balai ini, atau tidak punya yang diakuinya. Beri tahu admin pusat.",
				"%s gave something that this balai has not signed, or lacked what it claimed. Tell the federation officers."), s.Balai)
		case s.GivenUp:
			warn(a.T("%s punya data lain, sampai %s; itu diabaikan.", "%s has other work, until %s; that is given up."),
				s.Balai, a.Time(s.GivenUpUntil))
		case s.Silent:
			warn(a.T("%s tidak menjawab, dan mungkin punya lebih banyak; serasi doctor akan memberi tahu.", "%s did not answer and may have more; serasi doctor will tell."), s.Balai)
		case s.Until.IsZero():
			warn(a.T("%s tidak punya salinan lengkap: ruangnya penuh, atau disknya sendiri hilang.",
				"%s has no complete copy: it had no room, or has lost its own disk."), s.Balai)
		case s.Short:
			warn(a.T("Salinan di %s lebih lama, jadi salinan di server cadangan lain yang dipakai. Mungkin server itu sempat mati.",
				"The copy at %s is older, so that of the other backup peer was used. That server may have been off."), s.Balai)
		case anySilent:
			a.Tell(a.T("%s punya pekerjaan sampai %s.", "%s has the work until %s."), s.Balai, a.Time(s.Until))
		case got.MissingDocuments > 0:
			a.Tell(a.T("%s punya semua catatan, tetapi tidak semua dokumen.", "%s has all records, but not all documents."), s.Balai)
		default:
			a.Tell(a.T("%s punya semuanya.", "%s has it all."), s.Balai)
		}
	}
	if got.MissingRows != nil {
		warn(a.T("Cadangan ini dibuat saat basis data sudah rusak: paling banyak %d kasus tidak lengkap. Perbaiki dengan cadangan sebelumnya: %s",
			"This backup was made while the database was damaged: at most %d cases are incomplete. Repair it from an earlier backup: %s"),
			got.MissingRows.Cases, a.CommandLine("restore", "FILE"))
	}
	if got.MissingDocuments > 0 && len(got.Sources) == 0 {
		warn(a.T("%d dokumen tidak ada di cadangan ini. Server mencarinya di server cadangan, dan menandai sisanya di kasusnya.",
			"%d documents are not in this backup. The node asks its backup peers for them, and their cases show the rest."), got.MissingDocuments)
	}
	if got.MissingDocuments > 0 && len(got.Sources) > 0 {
		warn(a.T("%d dokumen belum sampai ke server cadangan, dan hilang. Dokumen itu ditandai di kasusnya, dan pengunggahnya mendapat tugas.",
			"%d documents had not reached a backup peer, and are lost. Their cases show them, and whoever uploaded them gets a task."), got.MissingDocuments)
	}
	a.Tell("%s", a.T("Kasus yang pernah dirujuk ke balai lain baru dapat diubah setelah server ini tersinkron dengan balai lain.",
		"Cases that were ever offered or transferred can be edited once this node has caught up with the other balai."))
	if got.MissingDocuments > 0 && len(got.Sources) > 0 {
		a.Tell(a.T("Pekerjaan lainnya sampai %s sudah kembali. Tanyakan kepada staf apa yang mereka tulis sesudah itu.",
			"All other work until %s is back. Ask the staff what they wrote after that."), a.Time(got.Until))
		return
	}
	if len(got.Sources) > 0 {
		a.Tell(a.T("Semua pekerjaan sampai %s sudah kembali. Tanyakan kepada staf apa yang mereka tulis sesudah itu.",
			"All work until %s is back. Ask the staff what they wrote after that."), a.Time(got.Until))
		return
	}
	if !got.Newer.IsZero() {
		warn(a.T("Server cadangan punya data sampai %s, yang tidak ada di berkas ini. Untuk mengambilnya, jalankan serasi restore di terminal sebelum ada yang bekerja di sini. Bila tidak, kepala balai mengabaikannya: serasi keeper give-up. Sementara itu pendaftaran, surat, dan rujukan menunggu.",
			"The backup peers have work until %s, which this file lacks. To get it, run serasi restore at a terminal before anybody works here. Otherwise the head gives it up: serasi keeper give-up. Registering, letters and offers wait meanwhile."), a.Time(got.Newer))
	}
	if !got.HasRevocations {
		accountcmd.New(a.App).RemindOfLostTime()
		return
	}
	a.Tell("%s", a.T("Penghapusan, penarikan persetujuan, kerahasiaan baru, dan pencabutan akses sesudah berkas ini diulang sendiri saat server dinyalakan.",
		"The erasures, withdrawn consents, changes of confidentiality and ended access since this file are repeated when the node starts."))
}

func (a Commands) tellOfSetAside(got restore.Result) {
	for _, former := range got.FormerFolders {
		if former.Kept > 0 {
			a.Tell(a.T("Catatan baru dari %s yang diambil alih server saat dinyalakan: paling banyak %d.",
				"New entries of %s that the node takes over when it starts: up to %d."), former.Name, former.Kept)
		}
		a.Tell(a.T("Daftar pekerjaan yang hanya ada di %s: %d. Petugas melihatnya di /server-lama.",
			"Lists of work that only %s has: %d. Staff see them under /server-lama."),
			former.Name, former.Open)
		if former.Incomplete {
			a.Tell("%s", a.Paint(terminal.Amber, a.T("Tidak seluruh folder itu terbaca, jadi isinya mungkin lebih banyak.",
				"Not all of that folder could be read, so it may have more.")))
		}
	}
}

// tellWhereFormerFoldersAre only warns of a failure, because the node is restored all the same.
func (a Commands) tellWhereFormerFoldersAre(got restore.Result) {
	home := a.Path(datadir.SetAsideFolder)
	if got.NotMovedIn != nil {
		words := a.T("Sebuah folder lama tidak dapat dipindahkan ke %s, jadi server tidak dapat memusnahkannya: %v",
			"A former folder cannot be moved to %s, so the node cannot destroy it: %v")
		a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(words, home, got.NotMovedIn)))
	} else if len(got.FormerFolders) > 0 {
		a.Tell(a.T("Folder lama kini ada di %s. Sesudah sebuah cadangan teruji, kepala balai mendapat tugas untuk memusnahkannya.",
			"The former folder is now in %s. Once a backup is tested, the head gets a task to destroy it."), home)
	}
}

// tellAwaited explains the pause before a fetch, which lasts minutes if another balai is off or lost too.
func (a Commands) tellAwaited(members []domain.BalaiCode, left time.Duration) {
	var codes []string
	for _, code := range members {
		codes = append(codes, string(code))
	}
	a.Tell(a.T("Belum ada jawaban dari %s. Pemulihan menunggu sekitar %d menit, lalu berlanjut, atau menyebut cara melanjutkan tanpa jawaban itu.",
		"No answer yet from %s. The restore waits about %d min, and then goes on, or says how to go on without that answer."),
		strings.Join(codes, ", "), int(math.Ceil(left.Minutes())))
}

// tellStandIn shows who has dialled the replacement of the only balai that can be dialled.
func (a Commands) tellStandIn(s member.StandInState) {
	connected, missing := strings.Join(s.Connected, ", "), strings.Join(s.Missing, ", ")
	switch {
	case connected == "":
		a.Tell(a.T("Menunggu %s menghubungi %s. Alamat itu harus menuju %s di komputer ini: periksa router dan --listen.",
			"Waiting for %s to dial %s. That address must lead to %s on this machine: check the router and --listen."),
			missing, s.Address, s.Listen)
	case missing != "":
		a.Tell(a.T("Tersambung: %s. Belum: %s. Bila tetap begini, tanyakan apakah servernya menyala.",
			"Connected: %s. Not yet: %s. If it stays so, ask whether those nodes are on."), connected, missing)
	default:
		a.Tell(a.T("Tersambung: %s.", "Connected: %s."), connected)
	}
}

// tellOfKeys says when a node that came back from a file needs an invitation.
func (a Commands) tellOfKeys(got restore.Result) {
	var warning string
	switch {
	case got.KeysRefused:
		warning = a.T("Balai lain tidak lagi menerima kunci dalam berkas ini, jadi server ini terputus dan perlu undangan.",
			"The other balai no longer accept the keys in this file, so this node is cut off and needs an invitation.")
	case got.KeysUnconfirmed:
		warning = a.T("Tidak ada balai yang menjawab. Bila server tetap terputus padahal jaringan baik, berkas ini terlalu lama dan server perlu undangan.",
			"No balai answered. If the node stays cut off although the network works, this file is too old and the node needs an invitation.")
	}
	if warning == "" || a.IsStep {
		return
	}
	file := got.Code + ".undangan"
	a.Tell("%s", a.Paint(terminal.Amber, warning))
	a.Tell("%s serasi invite %s --out %s", a.T("Di balai lain:", "At another balai:"), got.Code, file)
	a.Tell("%s %s", a.T("Lalu di sini:", "Then here:"), a.CommandLine("rejoin", "--invitation", "@"+file))
}

// tellIfAlone is for a restore without a terminal, which cannot ask whether anybody has joined since.
func (a Commands) tellIfAlone(got restore.Result) {
	facts := restoreplan.Facts{Backup: &restoreplan.Backup{Members: got.Members}}
	if !a.IsStep && restoreplan.Choose(facts).Case == restoreplan.LoneBalai {
		a.Tell("%s %s", a.Paint(terminal.Amber, a.T(
			"Cadangan ini tidak mengenal anggota lain, jadi kasusnya tetap tertahan. Lanjutkan:",
			"This backup knows no other member, so its cases stay on hold. Go on:")), a.CommandLine("restore"))
	}
}
