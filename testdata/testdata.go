// Package testdata embeds the fixtures of the demo: the five pilot balai and invented people. It only hands the
// files out; it knows no other package.
package testdata

import "embed"

// Files holds pilots.json and people/people.json.
//
//go:embed pilots.json people/*.json people/*.png
var Files embed.FS
