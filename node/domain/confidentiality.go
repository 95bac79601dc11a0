package domain

import "slices"

// ConfidentialityOf are the secrecy groups that categories belong to.
func ConfidentialityOf(ppks []string) (groups []ConfidentialityGroup) {
	for _, code := range ppks {
		if cat, ok := CategoryOf(code); ok && cat.Confidentiality != "" && !slices.Contains(groups, cat.Confidentiality) {
			groups = append(groups, cat.Confidentiality)
		}
	}
	return groups
}

// Groups are the secrecy groups whose grants it takes to see c. Whether c is secret to somebody
// outside the staff is another question, which package disclosure answers.
func (c Case) Groups() []ConfidentialityGroup {
	if c.Hidden {
		return slices.Clone(ConfidentialityGroups)
	}
	return c.Confidentiality
}

// GroupsBeforeRestore is in how many groups c was, if it is in all of them only because a restore has lost which. Otherwise it is 0.
func (c Case) GroupsBeforeRestore() int {
	if len(c.Confidentiality) < len(ConfidentialityGroups) {
		return 0
	}
	return c.LostGroups
}

// NeedsGrant reports whether c has any such group.
func (c Case) NeedsGrant() bool { return c.Hidden || len(c.Confidentiality) > 0 }

// OpensTo reports whether grants cover the groups of c.
func (c Case) OpensTo(grants []ConfidentialityGroup) bool {
	return !slices.ContainsFunc(c.Groups(), func(g ConfidentialityGroup) bool { return !slices.Contains(grants, g) })
}

// calledFor are the secrecy groups that the categories and the assessments of c call for.
func (c Case) calledFor() []ConfidentialityGroup {
	groups := ConfidentialityOf(c.PPKS)
	for _, g := range c.Assessed {
		if !slices.Contains(groups, g) {
			groups = append(groups, g)
		}
	}
	return groups
}

// WithConfidentiality returns c with the secrecy groups that its categories and assessments call for, except
// those in Cleared. It adds no group that was, the earlier version of c, already called for: the
// kepala balai has decided about that one, or still has to.
func (c Case) WithConfidentiality(was Case) Case {
	brings, has, had := c.calledFor(), ConfidentialityOf(c.PPKS), ConfidentialityOf(was.PPKS)
	var cleared []ConfidentialityGroup
	for _, g := range c.Cleared { // a category that comes back later counts anew
		if slices.Contains(brings, g) && !slices.Contains(c.Confidentiality, g) {
			cleared = append(cleared, g)
		}
	}
	c.Cleared = cleared
	for _, g := range brings {
		isNew := slices.Contains(has, g) && !slices.Contains(had, g) ||
			slices.Contains(c.Assessed, g) && !slices.Contains(was.Assessed, g)
		if isNew && !slices.Contains(c.Cleared, g) && !slices.Contains(c.Confidentiality, g) {
			c.Confidentiality = append(slices.Clone(c.Confidentiality), g)
		}
	}
	return c
}

// Undecided are the secrecy groups that c calls for and is not in, though
// nobody took it out: it is from before categories and assessments made a case secret.
func (c Case) Undecided() (groups []ConfidentialityGroup) {
	for _, g := range c.calledFor() {
		if !slices.Contains(c.Confidentiality, g) && !slices.Contains(c.Cleared, g) {
			groups = append(groups, g)
		}
	}
	return groups
}

// Class says how a piece of data is protected (UU 27/2022 art. 4).
type Class string

// The classes. Specific data are about health, children, money and offences;
// secret ones belong to a secrecy group and need its grant.
const (
	Common   Class = "umum"
	Specific Class = "spesifik"
	Secret   Class = "rahasia"
)

// ConfidentialityGroups lists all groups.
var ConfidentialityGroups = []ConfidentialityGroup{SecretABH, SecretNAPZA, SecretHIV, SecretTPPO}
