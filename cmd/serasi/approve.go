package main

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) approveVerb() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use:   "approve CODE",
		Short: a.t("Setujui balai yang minta bergabung, dengan kunci petugas", "Approve a balai that asks to join, with an officer key"),
		Args:  cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if v.officer == "" && v.signature == "" {
				v.officer = a.ownOfficer()
			}
			return a.decide(cmd.Context(), client.Matter{Act: "activate", Code: args[0]}, v)
		},
	}
	a.voteFlags(cmd, &v)
	cmd.Flags().StringVar(&v.fingerprint, "fingerprint", "", a.t("sidik yang dibacakan balai itu lewat telepon", "fingerprint that the balai read out on the telephone"))
	return cmd
}

// ownOfficer is the officer key that init made beside the data folder, if it still
// lies there.
func (a *app) ownOfficer() string {
	if _, err := os.Stat(a.dir + ".officer"); err != nil {
		return ""
	}
	return a.dir + ".officer"
}

// compareFingerprint makes sure that a human compared the keys of the balai that asks to join.
func (a *app) compareFingerprint(m node.Motion, v vote) error {
	if !slices.Contains([]string{"", "invited", "requested"}, m.Standing) { // a node of an earlier release does not say
		a.tell(a.t("%s sudah pernah menjadi anggota. Dengan persetujuan ini komputer itu menggantikan simpulnya, dan boleh mengambil salinannya dari balai penyimpan.",
			"%s has been a member before. With this approval that machine replaces its node, and may fetch its copy from the keepers."), m.Code)
	}
	if v.fingerprint != "" {
		if plainHex(v.fingerprint) != plainHex(m.Content) {
			return &failure{
				code:  exitFailed,
				words: a.t("sidik tidak cocok: jangan setujui; ini bukan simpul yang menelepon", "the fingerprints differ: do not approve; this is not the node that called"),
				list:  []string{m.Content},
			}
		}
		return nil
	}
	a.tell(a.t("Sidik simpul %s:\n  %s", "Fingerprint of node %s:\n  %s"), m.Code, a.paint(bold, m.Content))
	return a.confirm(a.t("cocok", "same"), a.t("Telepon balai itu dan bandingkan.", "Call that balai and compare."))
}

func plainHex(s string) string {
	return strings.ToLower(strings.NewReplacer("-", "", " ", "", ":", "").Replace(s))
}
