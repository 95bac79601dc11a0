package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

func (a Commands) benchFailover() *cobra.Command {
	var in, profile string
	var rounds int
	cmd := &cobra.Command{
		Use:   "failover",
		Short: a.T("pemimpin dihentikan (kill -9) sampai komit berikutnya, 5 proses", "kill -9 of the leader to the next commit, 5 processes"),
	}
	cmd.Flags().StringVar(&profile, "profile", "lan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&rounds, "rounds", 10, a.T("berapa kali", "how many times"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := cmp.Or(a.checkProfile(profile), exit.CheckRange("--rounds", rounds, 1, 1000)); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 5, profile, func(f *Fleet) ([]finding, error) {
			return f.failovers(ctx, rounds)
		})
	})
}

// failovers kills the leader again and again.
func (f *Fleet) failovers(ctx context.Context, rounds int) ([]finding, error) {
	var took []time.Duration
	for range rounds {
		if err := f.WaitForVoters(ctx); err != nil {
			return nil, err
		}
		leader, err := f.leader(ctx)
		if err != nil {
			return nil, err
		}
		before, err := f.status(ctx, leader)
		if err != nil {
			return nil, err
		}
		dead := f.Processes[leader]
		if err := dead.Cmd.Process.Kill(); err != nil {
			return nil, err
		}
		began := time.Now()
		if err := f.nextCommit(ctx, leader, before); err != nil {
			return nil, err
		}
		took = append(took, time.Since(began))
		<-dead.Done
		if err := dead.Stop(); err != nil {
			return nil, err
		}
		if err := f.Start(ctx, f.Node(leader)); err != nil {
			return nil, err
		}
	}
	slices.Sort(took)
	note := fmt.Sprintf("%d times, profile %s", rounds, f.Profile)
	return []finding{
		{"failover, median", took[len(took)/2].Seconds(), "s", note},
		{"failover, most", took[len(took)-1].Seconds(), "s", note},
	}, nil
}

// nextCommit returns once a survivor knows of an entry that another leader than
// the dead one, in a later term, has had a majority store.
func (f *Fleet) nextCommit(ctx context.Context, dead string, before client.Status) error {
	late := errors.New("no commit after the leader died")
	return poll.Every(ctx, 20*time.Millisecond, 3*time.Minute, late, func() (bool, error) {
		for _, n := range f.State.Nodes {
			if n.Code == dead {
				continue
			}
			s, err := f.status(ctx, n.Code)
			if err == nil && s.Raft.Term > before.Raft.Term && s.Raft.Leader != "" && s.Raft.Leader != dead && s.Raft.Committed > before.Raft.Committed {
				return true, nil
			}
		}
		return false, nil
	})
}
