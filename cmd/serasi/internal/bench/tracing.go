package bench

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/server/bench"
)

func (a Commands) benchTracing() *cobra.Command {
	var b benchOptions
	var balai int
	cmd := &cobra.Command{
		Use: "tracing", Short: a.T("menanyakan satu orang ke semua balai lain", "asking all other balai for one person"), Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := cmp.Or(exit.CheckRange("--nodes", balai, 2, 100), exit.CheckRange("--people", b.people, 1, 1_000_000)); err != nil {
				return err
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error { return n.Tracing(ctx, balai, b.people) })
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().IntVar(&balai, "nodes", 41, a.T("banyaknya balai, termasuk yang bertanya", "how many balai, with the one that asks"))
	cmd.Flags().IntVar(&b.people, "people", 20_000, a.T("orang karangan di tiap balai", "invented people at each"))
	return cmd
}
