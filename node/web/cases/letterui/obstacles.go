package letterui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web/ui"
)

// obstacleFacts say which part of a letter each obstacle is about, and what to do.
func (v *pageRequest) obstacleFacts(got letter.View) (facts []ui.Fact) {
	labels := map[string]string{
		"subject": v.T("letter.subject"), "to": v.T("letter.to"), "enclosures": v.T("letter.enclosures"), "copies": v.T("letter.copies"),
	}
	for _, o := range got.Obstacles {
		field, _, _ := strings.Cut(o.Field, ".")
		label := cmp.Or(labels[field], v.letterName(got.Letter))
		var part int
		if _, err := fmt.Sscanf(o.Field, "parts.%d.", &part); err == nil && part < len(got.Letter.Parts) {
			label = v.partTitle(got.Letter.Parts[part])
		}
		facts = append(facts, ui.Fact{Label: label, Value: v.Say(o.Words)})
	}
	return facts
}

// formObstacles leave out the addressee, which every new draft lacks and the form asks for anyway.
func (v *pageRequest) formObstacles(got letter.View) []ui.Fact {
	got.Obstacles = slices.DeleteFunc(slices.Clone(got.Obstacles), func(o domain.FieldError) bool { return o.Field == "to.name" })
	return v.obstacleFacts(got)
}
