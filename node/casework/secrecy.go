package casework

import (
	"fmt"
	"slices"
	"strings"
)

// groupsOf are the secrecy groups that categories belong to.
func groupsOf(ppks []string) (groups []Secrecy) {
	for _, code := range ppks {
		if cat, ok := CategoryOf(code); ok && cat.Secrecy != "" && !slices.Contains(groups, cat.Secrecy) {
			groups = append(groups, cat.Secrecy)
		}
	}
	return groups
}

// calledFor are the secrecy groups that the categories and the assessments of c call for.
func (c Case) calledFor() []Secrecy {
	groups := groupsOf(c.PPKS)
	for _, g := range c.Assessed {
		if !slices.Contains(groups, g) {
			groups = append(groups, g)
		}
	}
	return groups
}

// Kept is c in the secrecy groups that it calls for, but for those that it was taken
// out of. Nor is it put into one whose category it had already when it was as was: that
// it is not there was decided, or is for the kepala balai to decide.
func (c Case) Kept(was Case) Case {
	brings, has, had := c.calledFor(), groupsOf(c.PPKS), groupsOf(was.PPKS)
	var cleared []Secrecy
	for _, g := range c.Cleared { // a category that comes back later counts anew
		if slices.Contains(brings, g) && !slices.Contains(c.Secrecy, g) {
			cleared = append(cleared, g)
		}
	}
	c.Cleared = cleared
	for _, g := range brings {
		isNew := slices.Contains(has, g) && !slices.Contains(had, g) ||
			slices.Contains(c.Assessed, g) && !slices.Contains(was.Assessed, g)
		if isNew && !slices.Contains(c.Cleared, g) && !slices.Contains(c.Secrecy, g) {
			c.Secrecy = append(slices.Clone(c.Secrecy), g)
		}
	}
	return c
}

// Undecided are the secrecy groups that c calls for and is not in, though
// nobody took it out: it is from before categories and assessments made a case secret.
func (c Case) Undecided() (groups []Secrecy) {
	for _, g := range c.calledFor() {
		if !slices.Contains(c.Secrecy, g) && !slices.Contains(c.Cleared, g) {
			groups = append(groups, g)
		}
	}
	return groups
}

// ofChildren are the secrecy groups of children in need of special protection, by the
// codes of form F3 (UU 35/2014, article 59).
var ofChildren = map[string]Secrecy{
	"02": SecretABH, "05": SecretNAPZA, "06": SecretTPPO, "07": SecretHIV, "08": SecretTPPO, "10": SecretTPPO,
}

// Where form F3 asks why a child needs special protection.
const (
	childSection    = "anak"
	protectionField = "ampk"
)

// AssessedGroups reads what belongs into Case.Assessed. It decodes only the section about
// the child, because it runs for every case when a node starts.
func AssessedGroups(tx Tx, id CaseID) ([]Secrecy, error) {
	var answers []FormAnswer
	err := tx.Each(FormAnswers, string(id), "", func(row string, decode func(any) error) (bool, error) {
		if !strings.Contains(row, "."+childSection+".") {
			return true, nil
		}
		var a FormAnswer
		err := decode(&a)
		answers = append(answers, a)
		return true, err
	})
	if err != nil {
		return nil, fmt.Errorf("read the assessments of a case: %w", err)
	}
	return groupsOfAnswers(answers), nil
}

// AssessedCase is the case of b with Assessed filled in.
func (b Bundle) AssessedCase() Case {
	b.Case.Assessed = groupsOfAnswers(b.Filled.Answers)
	return b.Case
}

// groupsOfAnswers are the secrecy groups that the latest answer on each sheet calls for.
func groupsOfAnswers(answers []FormAnswer) (groups []Secrecy) {
	latest := map[SheetID]FormAnswer{}
	for _, a := range answers {
		if a.Section == childSection && a.Version > latest[a.Sheet].Version {
			latest[a.Sheet] = a
		}
	}
	for _, a := range latest {
		for _, code := range a.Values[protectionField] {
			if g := ofChildren[code]; g != "" {
				groups = append(groups, g)
			}
		}
	}
	slices.Sort(groups)
	return slices.Compact(groups)
}

// Learnt is c in the secrecy groups of what an assessment says now and did not say
// before. As with a category, who took c out of a group is not overruled.
func (c Case) Learnt(before, now Values) Case {
	for _, code := range now[protectionField] {
		g := ofChildren[code]
		if g != "" && !slices.Contains(before[protectionField], code) && !slices.Contains(c.Secrecy, g) && !slices.Contains(c.Cleared, g) {
			c.Secrecy = append(slices.Clone(c.Secrecy), g)
		}
	}
	return c
}
