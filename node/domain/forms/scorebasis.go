package forms

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
)

// ScoreBasis describes all that gives a score its meaning: its method, its questions, and their answers with points.
// Results from two versions of a form can be compared if their basis is equal. It is empty if f has no such score.
func (f Form) ScoreBasis(key string) string {
	score, found := domain.First(f.Scores, func(s Score) bool { return s.Key == key })
	if !found {
		return ""
	}
	section, _ := f.Section(score.Section)
	lines := []string{string(score.How)}
	for _, key := range score.Fields {
		field, _ := section.Field(key)
		lines = append(lines, fmt.Sprintf("%q %q %v %s %s", key, field.Label.ID, field.Kind, numberOrNone(field.Min), numberOrNone(field.Max)))
		for _, option := range f.options(field) {
			lines = append(lines, fmt.Sprintf("%q %q %s", key, option.ID, numberOrNone(option.Points)))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

func numberOrNone(n *float64) string {
	if n == nil {
		return "-"
	}
	return fmt.Sprint(*n)
}
