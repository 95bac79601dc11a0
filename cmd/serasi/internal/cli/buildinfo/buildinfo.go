// Package buildinfo reports how the program was built: its version, its commit, and whether it belongs to the
// system package.
package buildinfo

import (
	"os"
	"regexp"
	"runtime/debug"
	"strings"
	"time"
)

// Number is the release that this source is, or will become. deploy/version.sh reads this line.
const Number = "1.2"

// Package main sets these at the start, from the variables that the linker and the release script fill.
var (
	Version   = "dev"
	Released  string // the commit that a release branch was made from
	Committed string // the time of the newest commit, in RFC 3339
	Installed bool   // built for the system package
)

// MadeAt is the time by which of two programs one is the newer; zero if this one does not know.
func MadeAt() time.Time {
	text := Committed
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

// VersionOf is the version of this program: what the Makefile said, else what the go
// command noted, written as the Makefile would.
func VersionOf(made string, info *debug.BuildInfo) string {
	if made != "dev" {
		return made
	}
	if info == nil || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return Number + "+dev"
	}
	v, changed := strings.CutSuffix(info.Main.Version, "+dirty")
	if m := unnamed.FindStringSubmatch(v); m != nil {
		v = Number + "+" + m[1][:8]
	}
	if changed {
		v += "-dirty"
	}
	return strings.TrimPrefix(v, "v")
}

// unnamed is the version that Go makes up for a commit without a tag.
var unnamed = regexp.MustCompile(`[-.]\d{14}-([0-9a-f]{12})$`)

// BuiltFrom is the commit that this program was built from, or empty.
func BuiltFrom() string {
	info, ok := debug.ReadBuildInfo()
	if Released != "" || !ok {
		return Released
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

// Where the package keeps its node.
const (
	PackageSettings = "/etc/serasi/serasi.yaml"
	packageData     = "/var/lib/serasi"
)

// DefaultDir is the data folder that a command means if it names none.
func DefaultDir() string {
	if IsPackageDir(packageData) {
		return packageData
	}
	return "serasi-data"
}

// IsPackageDir reports whether a data folder is that of the package's node.
func IsPackageDir(dir string) bool {
	_, err := os.Stat(PackageSettings)
	return Installed && dir == packageData && err == nil
}
