package releases

import "strings"

// IsBefore10 reports whether a program that reports this version is older than release 1.0. It is false for a version
// that names no release.
func IsBefore10(version string) bool {
	return strings.HasPrefix(strings.TrimPrefix(Numbered(version), "v"), "0.")
}
