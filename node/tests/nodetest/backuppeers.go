package nodetest

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/server/restore"
)

// Keeping has the balai keep each other's copies, with a batch at each tick. Other tests have that off.
func Keeping(tick time.Duration) func(*datadir.Config) {
	return func(c *datadir.Config) { c.Tuning.KeepEvery = tick }
}

// WithBackupPeers is Keeping at the shipped interval.
func WithBackupPeers(c *datadir.Config) { c.Tuning.KeepEvery = 0 }

// BackupPeers says how a balai is kept; nothing if it cannot be asked now.
func (b *Balai) BackupPeers() (k health.BackupPeerStatus) {
	_ = b.Do("admin", http.MethodGet, "/keepers", nil, &k)
	return k
}

// BackupAgain is Backup for the recovery key of an earlier one.
func (b *Balai) BackupAgain(first Saved) Saved {
	b.c.T.Helper()
	papers := b.c.acknowledged()
	file, err := client.ReadAll(b.As("admin").Backup(b.c.T.Context(), client.BackupInput{}))
	b.require("make a backup", err)
	return Saved{file: file, identity: first.identity, papers: papers}
}

// Now is the clock of a balai.
func (b *Balai) Now() time.Time { return time.Now().Add(time.Duration(b.clockOffset.Load())) }

// WaitKept waits until both backup peers have all that was written so far.
func (b *Balai) WaitKept() {
	b.c.T.Helper()
	b.WaitKeptUntil(b.Now())
}

// WaitKeptUntil is WaitKept for a test that moves the balai's clock itself.
func (b *Balai) WaitKeptUntil(now time.Time) {
	b.c.T.Helper()
	b.c.WaitFor("the keepers of "+b.Code+" to have all", func() bool {
		all := b.BackupPeers().BackupPeers
		return len(all) == min(2, len(b.c.Balai)-1) && !slices.ContainsFunc(all, func(k health.BackupPeer) bool {
			return !k.Until.After(now) || k.Documents > 0 || k.Trouble != ""
		})
	})
}

// A Mark is a moment in a test: what was acknowledged before it must outlive a fire.
type Mark int

// Mark returns the present moment.
func (c *Cluster) Mark() Mark { return Mark(c.acknowledged()) }

// A Comeback says how a balai returns to an empty machine.
type Comeback struct {
	Key             Saved  // the backup whose recovery key is in the safe
	WithFile        bool   // somebody also has that file
	FileOnly        bool   //
	UndoRevocations bool   //
	Inviter         *Balai // nil: there is no invitation
	Kept            Mark   // Check goes on asking for what was acknowledged before

	Meanwhile func() // runs while the restore waits for the officers; may be nil
	Before    func() // runs when Dir is the new folder, before the restore begins; may be nil
}

// ComeBack restores a stopped balai into a new folder, and has the officer approve if that is asked.
// The next Start calls PassReview.
func (b *Balai) ComeBack(how Comeback) (got restore.Result, err error) {
	b.c.T.Helper()
	r := restore.Request{RecoveryKey: how.Key.identity, FileOnly: how.FileOnly, UndoRevocations: how.UndoRevocations}
	b.replaceDisk()
	if how.WithFile {
		r.File = bytes.NewReader(how.Key.file)
	}
	if how.Inviter != nil {
		r.Invitation = b.invitation(how.Inviter)
		r.Progress = func(event restore.Event) {
			filed, isFiled := event.(restore.AwaitingOfficers)
			if !isFiled {
				return
			}
			if how.Meanwhile != nil {
				how.Meanwhile()
			}
			b.approveAnew(how.Inviter, filed.Fingerprint)
			r.Progress = nil // only now: an earlier try may have ended before it asked the officers
		}
	}
	if how.Before != nil {
		how.Before()
	}
	// A restore waits for its approval without a limit, so a test needs its own.
	ctx, cancel := context.WithTimeout(b.c.T.Context(), 40*time.Minute)
	defer cancel()
	// As an operator does: while a backup peer is silent, the same command again.
	b.c.WaitFor("the keepers of "+b.Code+" to answer", func() bool {
		got, err = b.restore(ctx, r)
		return how.WithFile || !errors.Is(err, domain.Unavailable)
	})
	if err == nil {
		b.c.forget(b.Code, max(int(how.Kept), how.Key.papers))
		b.review = true
	}
	return got, err
}

// approveAnew approves the new keys of a balai that does not run yet.
func (b *Balai) approveAnew(inviter *Balai, print string) {
	b.c.T.Helper()
	var motion membership.Motion
	path := "/members/" + b.Code
	inviter.Must("admin", http.MethodGet, path+"/motion?act=activate", nil, &motion)
	if motion.Content != print {
		b.c.T.Fatalf("officers see %s, the machine says %s", motion.Content, print)
	}
	b.c.WaitFor(b.Code+" to be approved", func() bool {
		_ = inviter.Do("admin", http.MethodPost, path+"/approve", b.c.signature(motion), nil) // the ledger may answer late
		return inviter.Do("admin", http.MethodGet, path+"/motion?act=activate", nil, nil) != nil
	})
}

// Erased tells Check that a case was erased on purpose.
func (c *Cluster) Erased(erased domain.Case) {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	c.papers = slices.DeleteFunc(slices.Clone(c.papers), func(p paper) bool { return p.of == erased.Handle })
	c.ashes = append(c.ashes, erased.Handle) // nobody holds it, also if the ledger knows it
}
