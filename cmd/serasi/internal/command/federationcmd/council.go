package federationcmd

import (
	"context"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/internal/officercmd"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/officer"
)

type councilFlags struct {
	vote
	all, add, remove []string
	terms            client.MotionTerms
}

func (a Commands) CouncilCommand() *cobra.Command {
	var flags councilFlags
	cmd := &cobra.Command{
		Use: "council", Args: cobra.NoArgs,
		Short: a.T("Ganti admin pusat, berapa yang memutuskan, atau jumlah server inti (k admin pusat)",
			"Change the federation officers, their quorum, or the number of voters (they decide)"),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.changeCouncil(cmd.Context(), flags) },
	}
	a.voteFlags(cmd, &flags.vote)
	f := cmd.Flags()
	f.StringArrayVar(&flags.add, "add", nil, a.T("berkas .pub admin pusat yang masuk; boleh diulang",
		"file .pub of an officer who comes; may be repeated"))
	f.StringArrayVar(&flags.remove, "remove", nil, a.T("nama atau kode verifikasi admin pusat yang keluar; boleh diulang",
		"name or fingerprint of an officer who goes; may be repeated"))
	f.StringArrayVar(&flags.all, "officer-key", nil, a.T("berkas .pub setiap admin pusat sesudahnya, atau isinya; diulang",
		"file .pub of every officer after it, or what stands in it; repeated"))
	f.IntVar(&flags.terms.K, "k", 0, a.T("berapa admin pusat memutuskan (0: tetap)", "how many federation officers decide (0: as before)"))
	f.IntVar(&flags.terms.Seats, "seats", 0, a.T("jumlah server inti 1, 3, 5, 7 (0: tetap)", "seats of voters 1, 3, 5, 7 (0: as before)"))
	return cmd
}

func (a Commands) changeCouncil(ctx context.Context, flags councilFlags) error {
	terms := &flags.terms
	relative := len(flags.add)+len(flags.remove) > 0
	switch {
	case relative && len(flags.all) > 0:
		return exit.Usagef("--officer-key", "%s", a.T("tidak bersama --add atau --remove", "not together with --add or --remove"))
	case !relative && len(flags.all) == 0 && terms.K == 0 && terms.Seats == 0:
		return exit.Usagef("--officer-key", "%s", a.T("sebutkan apa yang berubah: --add, --remove, --k atau --seats",
			"say what changes: --add, --remove, --k or --seats"))
	}
	for _, source := range slices.Concat(flags.all, flags.add) {
		key, name, err := readOfficerPublic(source)
		if err != nil {
			return exit.Usagef(format.Either(relative, "--add", "--officer-key"), "%s", a.Reason(err))
		}
		terms.Officers = append(terms.Officers, hex.EncodeToString(key))
		flags.names = append(flags.names, name...)
	}
	if relative {
		staying, err := a.officersWithout(ctx, flags.remove)
		if err != nil {
			return err
		}
		terms.Officers = append(terms.Officers, staying...)
		if len(terms.Officers) == 0 {
			return exit.Usagef("--remove", "%s", a.T("tidak ada admin pusat yang tersisa", "no officer would be left"))
		}
	}
	slices.Sort(terms.Officers)
	return a.decide(ctx, client.Matter{Act: "council", Terms: terms}, flags.vote)
}

// officersWithout returns the keys of today's officers, but for those with these names or fingerprints.
func (a Commands) officersWithout(ctx context.Context, leaving []string) ([]string, error) {
	c, err := a.StatusClient()
	if err != nil {
		return nil, err
	}
	realm, err := c.Federation(ctx)
	if err != nil {
		return nil, err
	}
	for _, who := range leaving {
		before := len(realm.Officers)
		realm.Officers = slices.DeleteFunc(realm.Officers, func(o client.Officer) bool {
			return o.ID == officercmd.PlainHex(who) || o.Name != "" && strings.EqualFold(o.Name, strings.TrimSpace(who))
		})
		if found := before - len(realm.Officers); found != 1 {
			return nil, exit.Usagef("--remove", a.T("cocok dengan %d admin pusat; ambil kode verifikasinya dari serasi federation",
				"fits %d officers; take the fingerprint from serasi federation"), found)
		}
	}
	return councilOfRealm(realm).Officers, nil
}

// readOfficerPublic reads the public key of an officer and its signed name, from a file or as it stands.
func readOfficerPublic(text string) (key []byte, name []string, err error) {
	if !strings.HasPrefix(text, "serasi-officer-public-1:") {
		file, err := files.ReadText(text)
		if err != nil {
			return nil, nil, err
		}
		text = string(file)
	}
	key, err = officer.ParsePublic(text)
	return key, SignedNameIn(text, key), err
}

// SignedNameIn returns the name of a key in its .pub file: one line, or none.
func SignedNameIn(text string, key []byte) []string {
	return officer.FindNames(text).Signed(hex.EncodeToString(key))
}
