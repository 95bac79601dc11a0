package letter

import (
	"slices"

	"serasi/node/domain"
)

// withUnit returns the template with the unit's name in its fixed texts. It applies to new drafts only.
func (t kindTemplate) withUnit(name string) kindTemplate {
	lang := domain.Indonesian.WithUnit(name)
	t.Parts = slices.Clone(t.Parts)
	for i := range t.Parts {
		part := &t.Parts[i]
		part.Title = lang.NameUnit(part.Title)
		part.Text = lang.NameUnit(part.Text)
		part.Rows = slices.Clone(part.Rows)
		for j := range part.Rows {
			part.Rows[j].Name = lang.NameUnit(part.Rows[j].Name)
		}
	}
	return t
}
