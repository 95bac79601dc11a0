package bench

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/server/bench"
)

func (a Commands) benchList() *cobra.Command {
	var b benchOptions
	var postgres string
	cmd := &cobra.Command{
		Use: "list", Short: a.T("menyaring dan merekap kasus", "filtering and counting cases"), Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := exit.CheckRange("--people", b.people, 1, 1_000_000); err != nil {
				return err
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error { return n.List(ctx, b.people, postgres) })
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().IntVar(&b.people, "people", 20_000, a.T("banyaknya kasus karangan", "how many invented cases"))
	cmd.Flags().StringVar(&postgres, "postgres", "",
		a.T("ukur juga PostgreSQL pada koneksi psql ini, di tabel sementara",
			"measure PostgreSQL too, at this psql connection, in a temporary table"))
	return cmd
}
