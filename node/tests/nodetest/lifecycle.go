package nodetest

import (
	"bytes"
	"context"
	"io"
	"os"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/vault"
	"serasi/node/server"
	"serasi/node/server/member"
	"serasi/node/server/restore"
)

// Kill ends balai at one moment, as a power cut does: nobody hears them any
// more, and their folders become what lay on the disks then. Kill does not
// start them again, but heals their lines for a later Start.
func (c *Cluster) Kill(codes ...string) {
	c.T.Helper()
	var dying []*life
	for _, code := range codes {
		if l := c.Of(code).life.Load(); l.kill() { // else a trap was quicker
			dying = append(dying, l)
		}
	}
	for _, l := range dying {
		c.dying.Go(l.freeze)
	}
	for _, code := range codes {
		c.Of(code).bury()
	}
}

// Leader returns the balai that leads and that a majority follows.
func (c *Cluster) Leader() (leader *Balai) {
	c.T.Helper()
	c.WaitFor("a leader", func() bool {
		votes := map[string]int{}
		for _, b := range c.running() {
			if s, err := b.Status(); err == nil && s.Raft.Leader != "" {
				votes[string(s.Raft.Leader)]++
			}
		}
		for code, n := range votes {
			if l := c.Of(code); 2*n > len(c.Balai) && l.node != nil {
				leader = l
				return true
			}
		}
		return false
	})
	return leader
}

// A Saved is a backup of a balai, and what opens it.
type Saved struct {
	file     []byte
	identity string
	papers   int // how much had been acknowledged by then

	daily string // path of a daily backup that Restore takes in place of file
}

// Daily returns a daily backup that was made after s with the same key.
func (s Saved) Daily(path string) Saved {
	s.daily = path
	return s
}

// Backup makes a backup while the node runs, as the admin does.
func (b *Balai) Backup() Saved {
	b.c.T.Helper()
	recipient, identity, err := recoverykey.New()
	if err != nil {
		b.c.T.Fatal(err)
	}
	papers := b.c.acknowledged()
	var file []byte
	b.byTwo(func(admin string) error {
		file, err = client.ReadAll(b.As(admin).Backup(b.c.T.Context(), client.BackupInput{Recipient: recipient}))
		return err
	})
	return Saved{file: file, identity: identity, papers: papers}
}

// Restore puts a backup in the place of a balai that has stopped, with a new
// folder and a new root key. What was written after the backup is gone, and Check
// no longer asks for it. The next Start calls PassReview.
func (b *Balai) Restore(s Saved) {
	b.c.T.Helper()
	b.RestoreSuspended(s)
	b.review = true
}

// RestoreSuspended is Restore that leaves the review to the test, and returns its links.
func (b *Balai) RestoreSuspended(s Saved) [2]string {
	b.c.T.Helper()
	b.replaceDisk()
	var backup io.Reader = bytes.NewReader(s.file)
	if s.daily != "" {
		file, err := os.Open(s.daily)
		b.require("open a daily backup", err)
		defer func() { _ = file.Close() }()
		backup = file
	}
	made, err := b.restore(b.c.T.Context(), restore.Request{File: backup, RecoveryKey: s.identity})
	if err != nil {
		b.c.T.Fatalf("restore %s: %v", b.Code, err)
	}
	b.c.forget(b.Code, s.papers)
	return made.Review
}

// restore does what serasi restore does in an empty folder.
func (b *Balai) restore(ctx context.Context, request restore.Request) (restore.Result, error) {
	got, err := restore.Run(ctx, b.config, request)
	if err != nil {
		return got, err
	}
	err = got.Finish()
	return got, err
}

// replaceDisk gives a stopped balai an empty folder and a new root key.
func (b *Balai) replaceDisk() {
	b.c.T.Helper()
	b.newHome()
	root := b.Dir + ".root"
	if err := vault.NewFile(root); err != nil {
		b.c.T.Fatal(err)
	}
	b.config.Key = "file:" + root
}

// newHome gives a stopped balai an empty folder.
func (b *Balai) newHome() {
	b.c.T.Helper()
	dir, err := os.MkdirTemp(b.c.dir, b.Code+"-new-")
	if err != nil {
		b.c.T.Fatal(err)
	}
	b.Dir, b.config.Dir, b.isReverted = dir, dir, false
}

// TryStart opens the node and closes it again: it returns why it does not start.
func (b *Balai) TryStart() error {
	n, err := server.Open(b.config)
	if err != nil {
		return err
	}
	return n.Close()
}

// Rejoin gives a stopped balai whose raft files are of no use a new incarnation.
func (b *Balai) Rejoin() {
	b.c.T.Helper()
	if _, err := member.Rejoin(b.c.T.Context(), b.config, ""); err != nil {
		b.c.T.Fatalf("%s rejoins: %v", b.Code, err)
	}
	b.isReverted = false
}

// RejoinUnattended does what serasi run does when the node ends with ErrRejoin.
func (b *Balai) RejoinUnattended() {
	b.c.T.Helper()
	b.require("rejoin", server.Rejoin(b.c.T.Context(), b.config))
	b.isReverted = false
}

// Readmit gives a stopped balai that was revoked new keys, starts it, and has it
// approved.
func (b *Balai) Readmit(inviter *Balai) {
	b.c.T.Helper()
	made := b.enter(inviter, func(invitation string) (member.SetupResult, error) {
		return member.Rejoin(b.c.T.Context(), b.config, invitation)
	})
	b.isReverted = false
	b.Start()
	b.admit(inviter, made.Fingerprint)
}

// Recover begins a new group of voters with a stopped balai alone.
func (b *Balai) Recover() {
	b.c.T.Helper()
	plan, err := member.Recover(b.c.T.Context(), b.config, nil)
	if err == nil {
		_, err = member.Recover(b.c.T.Context(), b.config, []membership.Signature{b.c.signature(plan.Motion)})
	}
	if err != nil {
		b.c.T.Fatalf("%s recovers: %v", b.Code, err)
	}
}

// WaitLevel waits until a balai that was away knows all that the others do, and
// edits again.
func (b *Balai) WaitLevel() {
	b.c.T.Helper()
	leader := b.c.Leader()
	b.c.WaitFor(b.Code+" to be level with the ledger", func() bool {
		own, err1 := b.Status()
		theirs, err2 := leader.Status()
		return err1 == nil && err2 == nil && own.Ready && own.Ledger.Hash == theirs.Ledger.Hash
	})
}
