package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench"
	"serasi/node/server/member"
	"serasi/node/server/restore"
)

func (a Commands) benchRestore() *cobra.Command {
	var in string
	var cases int
	cmd := &cobra.Command{Use: "restore", Short: a.T("dari komputer kosong sampai bekerja lagi, lewat server cadangan",
		"from an empty machine to work, through the backup peers")}
	cmd.Flags().IntVar(&cases, "cases", 20_000, a.T("banyaknya kasus karangan", "invented cases"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := exit.CheckRange("--cases", cases, 1, 2_000_000); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 3, "lan", func(f *Fleet) ([]finding, error) { return f.burnAndRestore(ctx, cases) })
	})
}

// burnAndRestore has the last node kept, removes its folder, and times its way back. The officer signs at once.
func (f *Fleet) burnAndRestore(ctx context.Context, cases int) (all []finding, err error) {
	host, lost := f.State.Nodes[0], f.State.Nodes[2]
	recovery, err := f.fillAndKeep(ctx, lost, cases, &all)
	if err != nil {
		return nil, err
	}
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	if err := os.RemoveAll(f.Folder(lost.Code)); err != nil {
		return nil, err
	}
	if err := f.Start(ctx, host); err != nil {
		return nil, err
	}
	if err := f.Start(ctx, f.State.Nodes[1]); err != nil {
		return nil, err
	}
	c := f.As(host.Code, demo.Admin)
	inv, err := demo.RetryUnavailable(ctx, func() (client.Invitation, error) {
		return c.Invite(ctx, client.InviteInput{Code: lost.Code, Hours: 24})
	})
	if err != nil {
		return nil, err
	}
	began := time.Now()
	cfg, err := f.Prepare(lost)
	if err != nil {
		return nil, err
	}
	restoring, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	approve := func(event restore.Event) {
		filed, isFiled := event.(restore.AwaitingOfficers)
		if !isFiled {
			return
		}
		if err := f.Approve(ctx, c, lost, member.SetupResult{Fingerprint: filed.Fingerprint}, f.officer); err != nil {
			refuse(err)
		}
	}
	restored, err := restore.Run(restoring, cfg, restore.Request{RecoveryKey: recovery, Invitation: inv.Text, Progress: approve})
	if err != nil {
		return nil, errors.Join(err, context.Cause(restoring))
	}
	if err := restored.Finish(); err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d cases without documents, over loopback", cases)
	f.note(&all, finding{"serasi restore, from the keepers", time.Since(began).Seconds(), "s", note})
	if err := f.Start(ctx, lost); err != nil {
		return nil, err
	}
	err = f.waitForWork(ctx, lost)
	f.note(&all, finding{"from an empty machine to work", time.Since(began).Seconds(), "s", note + "; signed in, level with the ledger, all found"})
	return all, err
}

func (f *Fleet) fillAndKeep(ctx context.Context, n *demo.Node, cases int, all *[]finding) (recovery string, err error) {
	if err := f.StopAll(); err != nil {
		return "", err
	}
	cfg, err := f.Prepare(n)
	if err == nil {
		err = bench.FillInvented(ctx, cfg, cases)
	}
	if err != nil {
		return "", err
	}
	if err := f.restartAll(ctx); err != nil {
		return "", err
	}
	if recovery, _, err = f.FirstBackup(ctx, n); err != nil {
		return "", err
	}
	began := time.Now()
	if err := f.waitForBackupPeers(ctx, n); err != nil {
		return "", err
	}
	k, err := f.As(f.State.Nodes[0].Code, demo.Admin).ListKeepers(ctx)
	if err != nil || len(k.Kept) == 0 {
		return "", errors.Join(err, errors.New("the keeper lists no copy"))
	}
	f.note(all, finding{"the first copy, to both keepers", time.Since(began).Seconds(), "s", ""}, finding{"space at each keeper", float64(k.Kept[0].Bytes) / 1e6, "MB", ""})
	return recovery, nil
}

// waitForBackupPeers waits until the backup peers of a node have a whole copy.
func (f *Fleet) waitForBackupPeers(ctx context.Context, n *demo.Node) error {
	return poll.Within(ctx, patience, "the keepers of "+n.Code, func() (bool, error) {
		k, err := f.As(n.Code, demo.Admin).ListKeepers(ctx)
		return len(k.Keepers) > 0 && !slices.ContainsFunc(k.Keepers, func(k client.Keeper) bool { return k.Until.IsZero() }), err
	})
}

// waitForWork signs in with the password, because a restore suspends the tokens.
func (f *Fleet) waitForWork(ctx context.Context, n *demo.Node) error {
	c := f.As(n.Code, "")
	issued, err := c.SignIn(ctx, client.SignInInput{Login: "admin", Password: f.State.Password})
	if err != nil {
		return err
	}
	c.Token = issued.Token
	return poll.Within(ctx, patience, "the restored node", func() (bool, error) {
		s, err := c.NodeStatus(ctx)
		return s.Ready && s.Indexed, err
	})
}
