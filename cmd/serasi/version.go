package main

import (
	"errors"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node"
)

// released is the commit of main that a release branch was made from; deploy/release.sh
// writes it there. A module that was fetched does not know it.
var released = ""

// committed is the time of the newest commit in this program's history, if the Makefile or
// deploy/release.sh has said it.
var committed = ""

// madeAt is the time by which of two programs one is the newer; zero if this one does not know.
func madeAt() time.Time {
	text := committed
	if info, ok := debug.ReadBuildInfo(); ok && text == "" {
		for _, s := range info.Settings {
			if s.Key == "vcs.time" {
				text = s.Value
			}
		}
	}
	at, _ := time.Parse(time.RFC3339, text)
	return at
}

// versionOf is the version of this program: what the Makefile said, else what the go
// command noted, written as the Makefile would.
func versionOf(made string, info *debug.BuildInfo) string {
	if made != "dev" || info == nil || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return made
	}
	v, changed := strings.CutSuffix(info.Main.Version, "+dirty")
	if m := unnamed.FindStringSubmatch(v); m != nil {
		v = m[1][:7]
	}
	if changed {
		v += "-dirty"
	}
	return v
}

// unnamed is the version that Go makes up for a commit without a tag.
var unnamed = regexp.MustCompile(`[-.]\d{14}-([0-9a-f]{12})$`)

// builtFrom is the commit that this program was built from, or empty.
func builtFrom() string {
	info, ok := debug.ReadBuildInfo()
	if released != "" || !ok {
		return released
	}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			return s.Value
		}
	}
	if m := unnamed.FindStringSubmatch(info.Main.Version); m != nil {
		return m[1]
	}
	return ""
}

func (a *app) versionVerb() *cobra.Command {
	var sbom bool
	cmd := &cobra.Command{
		Use: "version", Short: a.t("Versi program", "Version of the program"), Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if sbom {
				return a.writeSBOM()
			}
			ledger, store := node.KnownVersions()
			v := struct {
				Version string    `json:"version"`
				Commit  string    `json:"commit,omitempty"`
				Made    time.Time `json:"made,omitzero"`
				Go      string    `json:"go"`
				System  string    `json:"system"`
				Ledger  int       `json:"ledger"`
				Store   int       `json:"store"`
			}{version, builtFrom(), madeAt(), runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH, ledger, store}
			return a.facts(v, "SERASI", v.Version, "Commit", v.Commit, a.t("Dibuat", "Made"), when(v.Made), "Go", v.Go, a.t("Sistem", "System"), v.System,
				a.t("Buku besar sampai versi", "Ledger up to version"), number(v.Ledger), a.t("Format data", "Format of the data"), number(v.Store))
		},
	}
	cmd.Flags().BoolVar(&sbom, "sbom", false, a.t("bagian-bagian program sebagai CycloneDX JSON", "the parts of the program as CycloneDX JSON"))
	return cmd
}

// sbomComponent is one component of the bill of materials.
type sbomComponent struct {
	Type    string `json:"type"`
	Name    string `json:"name"`
	Version string `json:"version"`
	PURL    string `json:"purl,omitempty"`
}

// writeSBOM writes what this program was built from, according to its own build information.
func (a *app) writeSBOM() error {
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
	return writeJSON(a.stdout, map[string]any{
		"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
		"metadata":   map[string]any{"component": sbomComponent{"application", "serasi", version, ""}},
		"components": all,
	})
}
