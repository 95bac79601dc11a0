package alert

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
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

// describeIll returns what the subject calls a group of wards, and their paragraph. It takes no title from the
// incident, because another node may have worded that.
func describeIll(group []Ward, l casework.Language) (name, paragraph string) {
	first := group[0]
	var shared []string
	for _, words := range first.Incident.Shared {
		shared = append(shared, l.Words(words))
	}
	if len(group) == 1 {
		return first.nameWithCause(l), first.details(l)
	}
	count := fmt.Sprintf("%d %s", len(group), l.NameUnit("balai"))
	all := Ward{Cause: first.Cause, Step: first.Incident.Step, Since: first.Incident.Since.In(first.Since.Location())}
	heading := strings.Join(append([]string{count}, shared...), ", ")
	all.Name = casework.Label{ID: heading, EN: heading}
	lines := []string{all.details(l)}
	for _, w := range group {
		lines = append(lines, strings.TrimSpace("- "+w.Name.In(l)+" "+w.Phone))
	}
	return all.nameWithCause(l), strings.Join(lines, "\n")
}
