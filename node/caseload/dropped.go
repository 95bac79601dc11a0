package caseload

import (
	"encoding/json"
	"slices"
	"strings"
)

// DroppedParts are the fields of a file that a node of 0.1.0 drops and that people would miss, by
// their paths in JSON, each with the part that whoever offers the case is told of.
var DroppedParts = map[string]string{
	"care.members":                   "household",
	"care.discharges.data.day":       "discharge",
	"care.plans.data.goals.kind":     "goals",
	"care.programmes.data.name":      "programmes",
	"care.provisions.data.continues": "workshop",
	"care.provisions.data.course":    "workshop",
	"care.provisions.data.order":     "workshop",
	"care.provisions.data.workshop":  "workshop",
	"care.tasks.data.at":             "tasks",
	"care.tasks.data.place":          "tasks",
}

// Dropped returns those parts of DroppedParts that b has, sorted.
func (b Bundle) Dropped() (parts []string, err error) {
	var file any
	text, err := json.Marshal(Bundle{Care: b.Care})
	if err == nil {
		err = json.Unmarshal(text, &file)
	}
	for path, part := range DroppedParts {
		if hasField(file, strings.Split(path, ".")) {
			parts = append(parts, part)
		}
	}
	slices.Sort(parts)
	return slices.Compact(parts), err
}

func hasField(v any, path []string) bool {
	if len(path) == 0 {
		return v != nil
	}
	if list, ok := v.([]any); ok {
		return slices.ContainsFunc(list, func(item any) bool { return hasField(item, path) })
	}
	object, ok := v.(map[string]any)
	return ok && hasField(object[path[0]], path[1:])
}
