package nodecmd

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/restore/restoreplan"
)

// madeByFile, in the data folder, lets a repeat of init, join or restore recognise its own work. It is outside the
// database, so that reading it needs neither the root key nor a stopped node. Without it, a repeat is refused.
const madeByFile = "made-by-1.json"

type madeBy struct {
	Command string `json:"command"` // see commandDigest
	madeNode
}

// A madeNode is what a repeat prints. The one-time code and the links of the first run are not kept.
type madeNode struct {
	Code        string `json:"code"`
	Federation  string `json:"federation"`
	Fingerprint string `json:"fingerprint,omitempty"`
}

// Repeatable makes init, join or restore succeed without a change if the same command line has made the node in the folder.
func (a Commands) Repeatable(cmd *cobra.Command) *cobra.Command {
	do := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		node, isRepeat := a.madeBySame(cmd)
		if !isRepeat {
			return do(cmd, args)
		}
		a.TellDone(a.T("Perintah yang sama sudah membuat server %s di folder %s.",
			"The same command has made the node %s in the folder %s already."),
			node.Code, a.Dir)
		err := a.Facts(node, "Balai", node.Code, a.T("Federasi", "Federation"), node.Federation,
			a.T("Kode verifikasi", "Fingerprint"), node.Fingerprint)
		if err != nil {
			return err
		}
		if cmd.Name() == "restore" {
			a.SuggestNext("restore")
		}
		if a.RunAfterwards && !buildinfo.IsPackageDir(a.Dir) {
			return a.Serve(cmd.Context(), cmd)
		}
		return nil
	}
	return cmd
}

func (a Commands) madeBySame(cmd *cobra.Command) (madeNode, bool) {
	personGoesOn := cmd.Name() == "restore" && a.Interactive()
	if personGoesOn || nodeconfig.FolderState(a.App) != restoreplan.Intact {
		return madeNode{}, false
	}
	var earlier madeBy
	note, _ := files.ReadRegular(a.Path(madeByFile)) // without it the command finds the folder taken
	if json.Unmarshal(note, &earlier) != nil {
		return madeNode{}, false
	}
	return earlier.madeNode, earlier.Command != "" && earlier.Command == a.commandDigest(cmd)
}

// noteMadeBy only warns of a failure, because the node is made all the same.
func (a Commands) noteMadeBy(cmd *cobra.Command, made member.SetupResult) {
	digest := a.commandDigest(cmd)
	if digest == "" {
		return
	}
	note, _ := json.Marshal(madeBy{digest, madeNode{made.Code, made.Federation, made.Fingerprint}}) // it has only strings
	if err := datadir.ReplaceFile(a.Path(madeByFile), string(note)); err != nil {
		a.Tell("%s", a.Explain(err))
	}
}

// flagsOfOneRun say how a command runs, and not which node it makes.
var flagsOfOneRun = []string{"run", "wait", "recovery", "passphrase-file", "officer-passphrase-file"}

// commandDigest identifies the node that a command line asks for: by its flags, and by the files that it names. It is
// empty if the command line does not say that, because an answer comes from stdin.
func (a Commands) commandDigest(cmd *cobra.Command) string {
	inputs := slices.Clone(cmd.Flags().Args())
	parts := []string{cmd.Name()}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		switch {
		case !f.Changed || slices.Contains(flagsOfOneRun, f.Name):
		case f.Name == "officer":
			inputs = append(inputs, f.Value.(pflag.SliceValue).GetSlice()...)
		case f.Name == "invitation", f.Name == "from":
			inputs = append(inputs, f.Value.String())
		default:
			parts = append(parts, f.Name+"="+f.Value.String())
		}
	})
	namesBalai := cmd.Flags().NArg() > 0 || slices.ContainsFunc([]string{"code", "from", "invitation"}, cmd.Flags().Changed)
	isComparable := namesBalai && !slices.Contains(inputs, "-") // standard input can be read only once
	if a.IsStep || !isComparable {
		return ""
	}
	for _, input := range inputs {
		content, isKnown := contentOf(input)
		if !isKnown {
			return ""
		}
		parts = append(parts, content)
	}
	digest := sha256.Sum256(fmt.Appendf(nil, "%q", parts))
	return hex.EncodeToString(digest[:])
}

// contentOf returns the start of the file that an argument names, which tells one backup from another, or else the
// argument itself. A pipe is left unread.
func contentOf(arg string) (content string, isKnown bool) {
	path := strings.TrimPrefix(arg, "@")
	info, err := os.Stat(path)
	if err != nil {
		return arg, true
	}
	if !info.Mode().IsRegular() {
		return "", false
	}
	start, err := readStart(path)
	return string(start), err == nil
}

func readStart(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // only read
	return io.ReadAll(io.LimitReader(file, 64<<10))
}
