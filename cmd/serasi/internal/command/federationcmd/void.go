package federationcmd

import (
	"strconv"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
)

func (a Commands) memberVoid() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use:  "void CODE EVENT",
		Args: cobra.ExactArgs(2),
		Short: a.T("Batalkan yang ditandatangani kunci lama CODE sejak peristiwa EVENT (k admin pusat)",
			"Void what the former keys of CODE signed from EVENT on (federation officers decide)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			event, err := strconv.ParseUint(args[1], 10, 63)
			if err != nil {
				return exit.Usagef("EVENT", "%s", a.T("harus nomor peristiwa; lihat serasi ledger log",
					"must be the number of an event; see serasi ledger log"))
			}
			return a.decide(cmd.Context(), client.Matter{Act: "void", Code: args[0], Terms: &client.MotionTerms{Event: event}}, v)
		},
	}
	a.voteFlags(cmd, &v)
	return cmd
}
