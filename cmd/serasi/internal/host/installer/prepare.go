package installer

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/upgrade"
	"serasi/node/server/datadir"
)

// prepareTrial does all that leaves the node running: it checks, asks, and backs up. The trial
// has no id if there is nothing to install now.
func (a Commands) prepareTrial(ctx context.Context, s staging, u upgrading) (t trial, err error) {
	connect := a.UserClient
	if u.ifDue {
		connect = a.RootClient
	}
	c, err := connect()
	if err != nil {
		return t, err
	}
	backups, err := c.Backups(ctx) // takes the right to run the node, before any question
	if err != nil {
		return t, err
	}
	o, err := a.offered(ctx, c)
	if err != nil {
		return t, err
	}
	if o == nil {
		return t, nil
	}
	if t, err = a.stageOffer(ctx, c, s, *o, u); err != nil {
		return t, err
	}
	if u.ifDue {
		t.Backup = backupOfTonight(backups.Kept)
	}
	if !u.noBackup && t.Backup == "" {
		if t.Backup, err = a.backUpFirst(ctx, c); err != nil {
			return t, err
		}
	}
	mayBegin, err := a.isStillOffered(ctx, c, *o, u)
	if err != nil {
		return t, err
	}
	if mayBegin {
		t.ID = rand.Text()
	}
	t.Dir, err = filepath.Abs(a.Dir)
	return t, err
}

// stageOffer checks the officers and the package, puts the program on the stage, and asks whether to go on.
func (a Commands) stageOffer(ctx context.Context, c *client.Client, s staging, o offer, u upgrading) (t trial, err error) {
	if u.ifDue {
		if err := a.checkUnattended(o); err != nil {
			return t, err
		}
	}
	if err := a.confirmOfficers(s, o.officers, u.officers); err != nil {
		return t, err
	}
	file := upgrade.PackageFile(a.Dir, o.build)
	err = s.put(file, o.build)
	if errors.Is(err, upgrade.ErrChecksum) {
		hint := fmt.Sprintf(a.T("Hapus %s; server mengambilnya lagi.", "Remove %s; the node fetches it again."), file)
		return t, &exit.Error{Code: exit.Failed, Message: a.Explain(err).Message, Hint: hint}
	}
	if err != nil {
		return t, err
	}
	t = trial{Version: o.Version, Made: o.Made, Wait: u.wait}
	if t.Leader, err = a.showOffer(ctx, c, o); err != nil {
		return t, err
	}
	if err := a.Confirm(o.Version, a.T("Server berhenti dua kali, sebentar.", "The node stops twice, for a moment.")); err != nil {
		return t, err
	}
	return t, a.checkStaged(ctx, s, o)
}

// isStillOffered looks again, because a question or a backup may have taken an hour. It is false without an error if
// only this balai's turn has passed.
func (a Commands) isStillOffered(ctx context.Context, c *client.Client, o offer, u upgrading) (bool, error) {
	all, err := c.ListReleases(ctx)
	if err != nil {
		return false, err
	}
	now, err := a.choose(all, buildinfo.MadeAt())
	isSame := now != nil && now.build == o.build && now.officers.Fingerprint() == o.officers.Fingerprint()
	if !isSame {
		return false, errors.Join(err, exit.Errorf(a.T("%s sementara itu ditarik atau diganti; tidak ada yang dipasang",
			"%s was withdrawn or replaced meanwhile; nothing was installed"), o.Version))
	}
	if u.ifDue && !isDue(all) {
		a.TellDone("%s", a.T("Giliran balai ini sudah lewat; dicoba lagi pada giliran berikutnya.",
			"This balai's turn has passed; the next one is used."))
		return false, nil
	}
	return true, nil
}

// checkStaged asks the new program what it is. A later commit of an old branch knows fewer formats.
func (a Commands) checkStaged(ctx context.Context, s staging, o offer) error {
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
	switch ledger, store := datadir.KnownVersions(); {
	case err != nil:
		return exit.Errorf(a.T("%s tidak dapat dijalankan di komputer ini (%v); tidak ada yang dipasang",
			"%s does not run on this machine (%v); nothing was installed"), o.Version, err)
	case is.Version != o.Version || !is.Made.Equal(o.Made):
		return exit.Errorf(a.T("program di dalam %s menyebut dirinya %s; tidak ada yang dipasang",
			"the program in %s calls itself %s; nothing was installed"), o.Version, format.Plain(is.Version+", "+a.Time(is.Made)))
	case is.Ledger < ledger || is.Store < store:
		return exit.Errorf(a.T("%s hanya mengenal format yang lebih tua daripada program ini; tidak ada yang dipasang",
			"%s knows only older formats than this program; nothing was installed"), o.Version)
	}
	return nil
}

// backUpFirst has the node make a backup, and returns its name.
func (a Commands) backUpFirst(ctx context.Context, c *client.Client) (string, error) {
	a.Tell("%s", a.T("Mencadangkan...", "Backing up..."))
	made, err := c.BackUp(ctx)
	if err == nil && len(made.Kept) > 0 {
		return nameOf(newestOf(made.Kept)), nil
	}
	failure := &exit.Error{
		Code:    exit.Failed,
		Message: a.T("tanpa cadangan tidak ada yang dipasang", "without a backup nothing is installed"),
		Hint: a.T("Untuk server tanpa kasus, atau sesudah serasi backup FILE: --no-backup",
			"For a node without cases, or after serasi backup FILE: --no-backup"),
		Cause: err,
	}
	if err != nil {
		failure.Details = []string{a.Explain(err).Message}
	}
	return "", failure
}

// backupOfTonight returns the name of a backup from the last three hours, or nothing. A backup that takes longer than a
// voter's turn thus serves the next turn.
func backupOfTonight(kept []client.BackupOnDisk) string {
	if len(kept) == 0 || time.Since(newestOf(kept).Made) > 3*time.Hour {
		return ""
	}
	return nameOf(newestOf(kept))
}

func newestOf(kept []client.BackupOnDisk) client.BackupOnDisk {
	return slices.MaxFunc(kept, func(x, y client.BackupOnDisk) int { return x.Made.Compare(y.Made) })
}

func nameOf(backup client.BackupOnDisk) string {
	return filepath.Base(strings.ReplaceAll(format.Plain(backup.Name), " ", ""))
}
