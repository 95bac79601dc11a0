package bench

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/bench"
)

func (a Commands) benchBackup() *cobra.Command {
	var b benchOptions
	var megabytes, days int
	var restic string
	cmd := &cobra.Command{
		Use: "backup", Short: a.T("cadangan harian dengan 20 MB dokumen baru", "a daily backup with 20 MB of new documents"), Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := exit.CheckRange("--megabytes", megabytes, 1, 100_000); err != nil {
				return err
			}
			if err := exit.CheckRange("--days", days, 1, 1000); err != nil {
				return err
			}
			recipient, _, err := recoverykey.New()
			if err != nil {
				return err
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error {
				return n.DailyBackups(ctx, megabytes, days, recipient, restic)
			})
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().IntVar(&megabytes, "megabytes", 1000, a.T("dokumen sebelum hari pertama", "documents before the first day"))
	cmd.Flags().IntVar(&days, "days", 5, a.T("banyaknya cadangan yang diukur", "how many backups are measured"))
	cmd.Flags().StringVar(&restic, "restic", "",
		a.T("ukur juga program restic ini, dengan berkas yang sama", "measure this restic program too, on the same files"))
	return cmd
}
