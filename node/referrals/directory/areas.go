package directory

import (
	"slices"
	"strings"
)

var soloRaya = []string{"33.72", "33.09", "33.10", "33.11", "33.12", "33.13", "33.14"}

// namedAreas are groups of regencies that people know by one name and that have no code.
var namedAreas = map[string][]string{"soloraya": soloRaya, "subosukawonosraten": soloRaya}

// expandAreas returns a copy of a working area with each of namedAreas written out.
func expandAreas(areas []string) (out []string) {
	for _, area := range areas {
		codes, named := namedAreas[strings.ToLower(strings.ReplaceAll(area, " ", ""))]
		if !named {
			out = append(out, area)
		}
		for _, code := range codes {
			if !slices.Contains(areas, code) {
				out = append(out, code)
			}
		}
	}
	return out
}
