package caselist

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// A level says who may read a value. Each secrecy group is a level too.
type level string

const (
	onCard level = "card" // whoever may find the case
	// inReport is inFile, and for readers of reports also a case that they follow up after its handover.
	inReport level = "report"
	inFile   level = "file"     // whoever may read the case
	specific level = "specific" // a form section of the class domain.Specific
)

// levelOf joins several secrecy groups with commas.
func levelOf(p forms.Protection) level {
	switch {
	case len(p.Groups) > 0:
		return level(strings.Join(domain.StringsOf(p.Groups...), ","))
	case p.Specific:
		return specific
	}
	return inFile
}

// sightOf is for somebody who has these levels in a case.
func sightOf(levels []level) forms.Sight {
	return func(group domain.ConfidentialityGroup) bool {
		return slices.Contains(levels, cmp.Or(level(group), specific))
	}
}

// An accessKey is all that roles and grants depend on. The authorizer is asked once for all cases with the same key.
type accessKey struct {
	lead, openedBy domain.UserID
	unit, groups   string
	handedOver     bool
}

func accessKeyOf(c domain.Case) accessKey {
	key := accessKey{lead: c.Lead, unit: c.Unit, handedOver: c.State == domain.HandedOver}
	for _, group := range c.Groups() {
		key.groups += string(group) + ","
		key.openedBy = c.By
	}
	return key
}

// example returns a case with the key.
func (k accessKey) example() domain.Case {
	c := domain.Case{Lead: k.lead, By: k.openedBy, Unit: k.unit, State: domain.Open}
	if k.handedOver {
		c.State = domain.HandedOver
	}
	for group := range strings.FieldsFuncSeq(k.groups, func(r rune) bool { return r == ',' }) {
		c.Confidentiality = append(c.Confidentiality, domain.ConfidentialityGroup(group))
	}
	return c
}

// seenBy drops the difference between the user's colleagues, which the authorizer ignores.
func (k accessKey) seenBy(user domain.UserID) accessKey {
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

func (s *Service) visibleCases(r *domain.GuardedTx, by domain.Actor, x *index) (visibility, error) {
	by.Token = "" // its scope was checked for the request
	suspension := access.NotSuspended(r)
	if suspension != nil && !errors.Is(suspension, domain.Forbidden) {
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
		mayBeLostToOpener := key.lead == "" && key.openedBy != "" // see access.LostAccess
		if suspension != nil && key.groups != "" || mayBeLostToOpener {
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
		c, found, err := r.Listed(domain.Find, x.rows[n].id.caseID())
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
func exceptionalCases(tx domain.Tx, by domain.Actor, x *index) (*roaring.Bitmap, error) {
	inTeam, teamErr := access.TeamCases(tx, by.User)
	pending, pendingErr := revocation.PendingCases(tx)
	unchecked, uncheckedErr := restorestate.AllUnchecked(tx)
	for _, u := range unchecked {
		pending = append(pending, u.Case)
	}
	return x.bitmapOf(slices.Concat(inTeam, pending)), errors.Join(teamErr, pendingErr, uncheckedErr)
}

// levelsIn asks the authorizer. Without a transaction, that judges by roles and grants alone.
func (s *Service) levelsIn(tx domain.Tx, by domain.Actor, c domain.Case, suspended bool) []level {
	may := func(act domain.Action) bool { return s.cfg.Authorizer.Check(tx, by, act, &c) == nil }
	if !may(domain.Find) {
		return nil
	}
	if !may(domain.ReadCase) {
		if c.State == domain.HandedOver && !suspended && may(domain.FollowUp) && may(domain.ReadReport) {
			return []level{onCard, inReport}
		}
		return []level{onCard}
	}
	authorizer := access.Authorizer{Clock: s.cfg.Clock}
	levels := []level{onCard, inReport, inFile}
	if authorizer.MaySee(tx, by, c, domain.Specific, "") == nil {
		levels = append(levels, specific)
	}
	for _, group := range domain.ConfidentialityGroups {
		if !suspended && authorizer.MaySee(tx, by, c, domain.Secret, group) == nil {
			levels = append(levels, level(group))
		}
	}
	return levels
}
