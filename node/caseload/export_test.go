package caseload

import "strings"

// WordedFields are the paths of the fields that wordings say.
func WordedFields() (paths []string) {
	for _, w := range wordings {
		for _, field := range placeholder.FindAllString(strings.Join(w.parts, " "), -1) {
			paths = append(paths, w.rows+"."+strings.Trim(field, "{}"))
		}
	}
	return paths
}
