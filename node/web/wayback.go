package web

import (
	_ "embed"
	"maps"
	"regexp"
	"strings"
	"sync"
)

// A Way is how a form is taken back.
type Way string

// The ways.
const (
	ByEntry   Way = "entry" // it wrote an entry of one case, which is marked as entered in error
	FromHere  Way = "here"  // the page of its result has a button
	SetAgain  Way = "again"
	NoChange  Way = "none"
	NoWayBack Way = "final"
)

// A WayBack is what a form declares.
type WayBack struct {
	Way Way
	How string // where the way is, or why there is none
}

//go:embed waysback.txt
var waysBackText string

var waysBack = sync.OnceValue(func() map[string]WayBack {
	ways := map[string]WayBack{}
	var section WayBack
	for line := range strings.Lines(waysBackText) {
		if way, how, isHeading := strings.Cut(line, ": "); isHeading && line[0] != '\t' {
			section = WayBack{Way(way), strings.TrimSpace(how)}
		}
		if line[0] != '\t' {
			continue
		}
		for path := range strings.FieldsSeq(line) {
			ways[path] = section
		}
	}
	return ways
})

var namedPart = regexp.MustCompile(`\{\w+\}`)

// WaysBack returns what each form declares, by its FormPath.
func WaysBack() map[string]WayBack { return maps.Clone(waysBack()) }

// FormPath is the path of a route without the names of its variable parts.
func FormPath(path string) string { return namedPart.ReplaceAllString(path, "{}") }
