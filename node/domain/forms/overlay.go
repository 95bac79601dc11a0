package forms

import (
	"maps"
	"slices"
	"time"
)

// InUse returns the version of each form that Current chooses.
func InUse(all []Form, at time.Time) (current []Form) {
	for _, version := range all {
		f, inForce := Current(all, version.Code, at)
		if inForce && !slices.ContainsFunc(current, func(have Form) bool { return have.Code == f.Code }) {
			current = append(current, f)
		}
	}
	slices.SortFunc(current, compareForms)
	return current
}

// Overlay adds the answers of somebody who could not see the stored ones. A question that they left open keeps its
// answer, and their rows follow the stored rows.
func (s Section) Overlay(stored, added Values) Values {
	out := Values{}
	maps.Copy(out, stored)
	for key, values := range added {
		if _, _, _, inRow := cellOf(key); !inRow {
			out[key] = values
		}
	}
	for _, f := range s.Fields {
		rows := stored.Rows(f.Key)
		next := len(rows)
		for _, row := range added.Rows(f.Key) {
			if !slices.ContainsFunc(rows, func(r Row) bool { return maps.EqualFunc(r.Values, row.Values, slices.Equal) }) {
				out.put(f.Key, next, row.Values)
				next++
			}
		}
	}
	return out
}
