package buildinfo_test

import (
	"runtime/debug"
	"testing"

	"serasi/cmd/serasi/internal/cli/buildinfo"
)

func TestABuildWithoutMakeHasTheReleaseNumber(t *testing.T) {
	for module, want := range map[string]string{
		"":                                   buildinfo.Number + "+dev",
		"(devel)":                            buildinfo.Number + "+dev",
		"v0.0.0-20270104093000-1a2b3c4d5e6f": buildinfo.Number + "+1a2b3c4d",
		"v0.4.1-0.20270104093000-1a2b3c4d5e6f+dirty": buildinfo.Number + "+1a2b3c4d-dirty",
		"v0.5.0": "0.5.0",
	} {
		info := &debug.BuildInfo{Main: debug.Module{Version: module}}
		if got := buildinfo.VersionOf("dev", info); got != want {
			t.Errorf("module version %q gives %q, want %q", module, got, want)
		}
		if got := buildinfo.VersionOf("9.8", info); got != "9.8" {
			t.Errorf("module version %q overrides the linker's: %q", module, got)
		}
	}
}
