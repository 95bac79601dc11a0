package alert

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
)

// byIncident puts the wards together that have one cause.
func byIncident(wards []Ward) (groups [][]Ward) {
	slices.SortFunc(wards, func(a, b Ward) int { return cmp.Compare(a.Key, b.Key) })
	for _, w := range wards {
		i := slices.IndexFunc(groups, func(group []Ward) bool {
			x := group[0].Incident
			return x.Code != "" && x.Code == w.Incident.Code && slices.Equal(x.Balais, w.Incident.Balais)
		})
		if i < 0 {
			groups = append(groups, []Ward{w})
		} else {
			groups[i] = append(groups[i], w)
		}
	}
	return groups
}

// A mention is what a subject says of the wards that have one cause.
type mention struct {
	names []string
	note  string // follows the names in brackets; may be empty
}

// listOf names the first namesMost wards, those of the largest mention first, and counts the others.
func listOf(mentions []mention, l domain.Language) string {
	slices.SortFunc(mentions, func(a, b mention) int { return cmp.Or(len(b.names)-len(a.names), slices.Compare(a.names, b.names)) })
	var parts []string
	room, unnamed := namesMost, 0
	for _, m := range mentions {
		named := m.names[:min(len(m.names), room)]
		room -= len(named)
		unnamed += len(m.names) - len(named)
		switch {
		case len(named) == 0:
		case m.note == "":
			parts = append(parts, strings.Join(named, ", "))
		default:
			parts = append(parts, strings.Join(named, ", ")+" ("+m.note+")")
		}
	}
	list := strings.Join(parts, ", ")
	if unnamed > 0 {
		list += fmt.Sprintf(othersWords.In(l), unnamed)
	}
	return list
}

// describeIll returns what the subject says of a group of wards, and their paragraph. It takes no title from the
// incident, because another node may have worded that.
func describeIll(group []Ward, l domain.Language) (m mention, paragraph string) {
	first := group[0]
	if len(group) == 1 {
		return first.withCause(l), first.details(l)
	}
	var shared []string
	for _, words := range first.Incident.Shared {
		shared = append(shared, l.Words(words))
	}
	count := fmt.Sprintf("%d %s", len(group), l.NameUnit("balai"))
	all := Ward{Cause: first.Cause, Step: first.Incident.Step, Since: first.Incident.Since.In(first.Since.Location())}
	heading := strings.Join(append([]string{count}, shared...), ", ")
	all.Name = domain.Label{ID: heading, EN: heading}
	lines := []string{all.details(l)}
	for _, w := range group {
		m.names = append(m.names, w.Name.In(l))
		lines = append(lines, strings.TrimSpace("- "+w.Name.In(l)+" "+w.Phone))
	}
	if first.Cause != "" {
		shared = append(shared, l.Words(first.Cause))
	}
	m.note = strings.Join(shared, ", ")
	return m, strings.Join(lines, "\n")
}
