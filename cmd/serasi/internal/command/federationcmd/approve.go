package federationcmd

import (
	"os"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/internal/officercmd"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/membership"
)

func (a Commands) ApproveCommand() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use:   "approve CODE",
		Short: a.T("Setujui balai yang minta bergabung, dengan kunci admin pusat", "Approve a balai that asks to join, with an officer key"),
		Args:  cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if v.officer == "" && v.signature == "" {
				v.officer = a.ownOfficer()
			}
			return a.decide(cmd.Context(), client.Matter{Act: "activate", Code: args[0]}, v)
		},
	}
	a.voteFlags(cmd, &v)
	cmd.Flags().StringVar(&v.fingerprint, "fingerprint", "",
		a.T("kode verifikasi yang dibacakan balai itu lewat telepon", "fingerprint that the balai read out on the phone"))
	return cmd
}

// ownOfficer is the officer key that init made beside the data folder, if it still
// lies there.
func (a Commands) ownOfficer() string {
	if _, err := os.Stat(a.Dir + ".officer"); err != nil {
		return ""
	}
	return a.Dir + ".officer"
}

// compareFingerprint makes sure that a human compared the keys of the balai that asks to join.
func (a Commands) compareFingerprint(m membership.Motion, v vote) error {
	if !slices.Contains([]string{"", "invited", "requested"}, m.Standing) {
		a.Tell(a.T("%s sudah pernah menjadi anggota. Dengan persetujuan ini komputer itu menggantikan servernya, dan boleh mengambil salinannya dari server cadangan.",
			"%s has been a member before. With this approval that machine replaces its node, and may fetch its copy from the backup peers."), m.Code)
	}
	if v.fingerprint != "" {
		if officercmd.PlainHex(v.fingerprint) != officercmd.PlainHex(m.Content) {
			return &exit.Error{
				Code: exit.Failed,
				Message: a.T("kode verifikasi tidak cocok: jangan setujui; ini bukan server yang menelepon",
					"the fingerprints differ: do not approve; this is not the node that called"),
				Details: []string{m.Content},
			}
		}
		return nil
	}
	a.Tell(a.T("Kode verifikasi server %s:\n  %s", "Fingerprint of node %s:\n  %s"), m.Code, a.Paint(terminal.Bold, m.Content))
	return a.Confirm(a.T("cocok", "same"), a.T("Telepon balai itu dan bandingkan.", "Call that balai and compare."))
}
