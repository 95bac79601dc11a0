package caselist

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/casework/revocation"
	"serasi/node/internal/restorestate"
)

// A level says who may read a value. Each secrecy group is a level too.
type level string

const (
	onCard level = "card" // whoever may find the case
	// inReport is inFile, and for readers of reports also a case that they follow up after its handover.
	inReport level = "report"
	inFile   level = "file"     // whoever may read the case
	specific level = "specific" // a form section of the class casework.Specific
)

// levelOf joins several secrecy groups with commas.
func levelOf(p forms.Protection) level {
	switch {
	case len(p.Groups) > 0:
		return level(strings.Join(casework.StringsOf(p.Groups...), ","))
	case p.Specific:
		return specific
	}
	return inFile
}

// sightOf is for somebody who has these levels in a case.
func sightOf(levels []level) forms.Sight {
	return func(group casework.Secrecy) bool { return slices.Contains(levels, cmp.Or(level(group), specific)) }
}

// An accessKey is all that roles and grants depend on. The gate is asked once for all cases with the same key.
type accessKey struct {
	lead, openedBy casework.UserID
	unit, groups   string
	handedOver     bool
}

func accessKeyOf(c casework.Case) accessKey {
	key := accessKey{lead: c.Lead, unit: c.Unit, handedOver: c.State == casework.HandedOver}
	for _, group := range c.Groups() {
		key.groups += string(group) + ","
		key.openedBy = c.By
	}
	return key
}

// example returns a case with the key.
func (k accessKey) example() casework.Case {
	c := casework.Case{Lead: k.lead, By: k.openedBy, Unit: k.unit, State: casework.Open}
	if k.handedOver {
		c.State = casework.HandedOver
	}
	for group := range strings.FieldsFuncSeq(k.groups, func(r rune) bool { return r == ',' }) {
		c.Secrecy = append(c.Secrecy, casework.Secrecy(group))
	}
	return c
}

// seenBy drops the difference between the user's colleagues, which the gate ignores.
func (k accessKey) seenBy(user casework.UserID) accessKey {
	if k.lead != "" && k.lead != user {
		k.lead = "a colleague"
	}
	if k.openedBy != user {
		k.openedBy = ""
	}
	return k
}

// visibility holds, for each level, the cases in which one user may read it. Its bitmaps must not be changed.
type visibility map[level]*roaring.Bitmap

func (v visibility) at(l level) *roaring.Bitmap {
	if first, rest, several := strings.Cut(string(l), ","); several {
		return roaring.And(v.at(level(first)), v.at(level(rest)))
	}
	if v[l] == nil {
		v[l] = roaring.New()
	}
	return v[l]
}

func (s *Service) visibleCases(r *casework.Reader, by casework.Actor, x *index) (visibility, error) {
	by.Token = "" // its scope was checked for the request
	suspension := access.NotSuspended(r)
	if suspension != nil && !errors.Is(suspension, casework.Forbidden) {
		return nil, suspension
	}
	singly, err := exceptionalCases(r, by, x)
	if err != nil {
		return nil, err
	}
	alike := map[accessKey][]*roaring.Bitmap{}
	for key, cases := range x.byAccess {
		key = key.seenBy(by.User)
		alike[key] = append(alike[key], cases)
		if suspension != nil && key.groups != "" {
			singly.Or(cases)
		}
	}
	atLevel := map[level][]*roaring.Bitmap{}
	for key, parts := range alike {
		cases := union(parts)
		cases.AndNot(singly)
		for _, l := range s.levelsIn(nil, by, key.example(), suspension != nil) {
			atLevel[l] = append(atLevel[l], cases)
		}
	}
	exceptions := visibility{}
	for n := range roaring.Values(singly) {
		c, found, err := r.Listed(casework.Find, x.rows[n].id.caseID())
		if err != nil {
			return nil, err
		}
		if found {
			for _, l := range s.levelsIn(r, by, c, suspension != nil) {
				exceptions.at(l).Add(n)
			}
		}
	}
	return joinLevels(atLevel, exceptions), nil
}

// joinLevels lets levels with the same single part share it.
func joinLevels(atLevel map[level][]*roaring.Bitmap, exceptions visibility) visibility {
	for l, cases := range exceptions {
		atLevel[l] = append(atLevel[l], cases)
	}
	visible := visibility{}
	for l, parts := range atLevel {
		visible[l] = parts[0]
		if len(parts) > 1 {
			visible[l] = union(parts)
		}
	}
	return visible
}

// exceptionalCases are those whose key does not decide. Emergency access is for one case, and counts in no list.
func exceptionalCases(tx casework.Tx, by casework.Actor, x *index) (*roaring.Bitmap, error) {
	inTeam, teamErr := access.TeamCases(tx, by.User)
	pending, pendingErr := revocation.PendingCases(tx)
	unchecked, uncheckedErr := restorestate.AllUnchecked(tx)
	for _, u := range unchecked {
		pending = append(pending, u.Case)
	}
	return x.bitmapOf(slices.Concat(inTeam, pending)), errors.Join(teamErr, pendingErr, uncheckedErr)
}

// levelsIn asks the gate. Without a transaction, that judges by roles and grants alone.
func (s *Service) levelsIn(tx casework.Tx, by casework.Actor, c casework.Case, suspended bool) []level {
	may := func(act casework.Action) bool { return s.cfg.Gate.Check(tx, by, act, &c) == nil }
	if !may(casework.Find) {
		return nil
	}
	if !may(casework.ReadCase) {
		if c.State == casework.HandedOver && !suspended && may(casework.FollowUp) && may(casework.ReadReport) {
			return []level{onCard, inReport}
		}
		return []level{onCard}
	}
	gate := access.Gate{Clock: s.cfg.Clock}
	levels := []level{onCard, inReport, inFile}
	if gate.MaySee(tx, by, c, casework.Specific, "") == nil {
		levels = append(levels, specific)
	}
	for _, group := range casework.Secrecies {
		if !suspended && gate.MaySee(tx, by, c, casework.Secret, group) == nil {
			levels = append(levels, level(group))
		}
	}
	return levels
}
