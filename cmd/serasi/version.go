package main

import (
	"errors"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/server/datadir"
)

// released is the commit of main that a release branch was made from; deploy/release.sh
// writes it there. A module that was fetched does not know it.
var released = ""

// committed is the time of the newest commit in this program's history, if the Makefile or
// deploy/release.sh has said it.
var committed = ""

// version is set when a release is built, and else taken from Go's build information.
var version = "dev"

// installed is yes in a program that was built for the package. Other builds, above all
// those of tests, never touch the machine's installed node.
var installed string

// setBuildInfo hands these variables to the other packages. They stay here because builds set them with -X main.NAME.
func setBuildInfo() {
	info, _ := debug.ReadBuildInfo()
	buildinfo.Version = buildinfo.VersionOf(version, info)
	buildinfo.Released = released
	buildinfo.Committed = committed
	buildinfo.Installed = installed == "yes"
}

func versionCommand(a *cli.App) *cobra.Command {
	var sbom bool
	cmd := &cobra.Command{
		Use: "version", Short: a.T("Versi program", "Version of the program"), Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if sbom {
				return writeSBOM(a)
			}
			return showVersion(a)
		},
	}
	cmd.Flags().BoolVar(&sbom, "sbom", false, a.T("bagian-bagian program sebagai CycloneDX JSON", "the parts of the program as CycloneDX JSON"))
	return cmd
}

// addVersionFlag makes serasi --version print what serasi version does. Cobra's own flag would ignore -o json.
func addVersionFlag(a *cli.App, root *cobra.Command) {
	asked := root.Flags().Bool("version", false, a.T("versi program", "version of the program"))
	root.RunE = func(cmd *cobra.Command, _ []string) error {
		if *asked {
			return showVersion(a)
		}
		return cmd.Help()
	}
}

func showVersion(a *cli.App) error {
	ledger, store := datadir.KnownVersions()
	v := struct {
		Version string    `json:"version"`
		Commit  string    `json:"commit,omitempty"`
		Made    time.Time `json:"made,omitzero"`
		Go      string    `json:"go"`
		System  string    `json:"system"`
		Ledger  int       `json:"ledger"`
		Store   int       `json:"store"`
	}{buildinfo.Version, buildinfo.BuiltFrom(), buildinfo.MadeAt(), runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH, ledger, store}
	return a.Facts(v, "SERASI", v.Version, "Commit", v.Commit, a.T("Dibuat", "Made"), a.Time(v.Made), "Go", v.Go,
		a.T("Sistem", "System"), v.System,
		a.T("Catatan antarbalai sampai versi", "Ledger up to version"), format.Number(v.Ledger),
		a.T("Format data", "Format of the data"), format.Number(v.Store))
}

// sbomComponent is one component of the bill of materials.
type sbomComponent struct {
	Type    string `json:"type"`
	Name    string `json:"name"`
	Version string `json:"version"`
	PURL    string `json:"purl,omitempty"`
}

// writeSBOM writes what this program was built from, according to its own build information.
func writeSBOM(a *cli.App) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return errors.New("the program does not know its parts")
	}
	all := []sbomComponent{{"library", "std", info.GoVersion, "pkg:golang/std@" + info.GoVersion}}
	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}
		all = append(all, sbomComponent{"library", m.Path, m.Version, "pkg:golang/" + m.Path + "@" + m.Version})
	}
	return terminal.WriteJSON(a.Stdout, map[string]any{
		"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
		"metadata":   map[string]any{"component": sbomComponent{"application", "serasi", buildinfo.Version, ""}},
		"components": all,
	})
}
