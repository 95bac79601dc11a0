package feature

import (
	"slices"

	"serasi/node/domain"
)

// Gave reports whether the holder got a kind of claim, in full or in outline. A file has all kinds.
func (h Holding) Gave(kind domain.DetailKind) bool {
	return h.Way == TheFile || slices.Contains(h.Kinds, kind)
}

// An Outline is what a balai that gets no name may learn of who a person is. Empty fields say nothing.
type Outline struct {
	Initials string
	AgeBand  string
	Sex      string
	Region   string // the regency
}

// Kinds returns the kinds of claim from which o was made.
func (o Outline) Kinds() (kinds []domain.DetailKind) {
	if o.Initials != "" {
		kinds = append(kinds, domain.DetailName, domain.DetailAlias)
	}
	if o.AgeBand != "" {
		kinds = append(kinds, domain.DetailBorn)
	}
	if o.Sex != "" {
		kinds = append(kinds, domain.DetailSex)
	}
	if o.Region != "" {
		kinds = append(kinds, domain.DetailRegion)
	}
	return kinds
}
