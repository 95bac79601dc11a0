package caselist

import (
	"cmp"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"
)

// A ListScope says which cases a list or a count covers.
type ListScope struct {
	Filters  []AppliedFilter `json:"filters"`
	Total    int             `json:"total" doc:"How many cases match"`
	Unjudged int             `json:"unjudged,omitempty" doc:"Cases that might count, but in which you may not read what was asked"`
	Partial  bool            `json:"partial,omitempty" doc:"A part of what is stored could not be read"`
	Drafts   int             `json:"drafts,omitempty" doc:"Matches in which an answer or a score that was asked for is from an unsigned form"`
}

// An AppliedFilter is a condition in words.
type AppliedFilter struct {
	Attribute string `json:"attribute"`
	Label     string `json:"label"`
}

// scope also counts the cases in which the user may not read a further attribute, such as the measure of a count.
func (s *selection) scope(further ...*attribute) ListScope {
	scope := ListScope{Total: int(s.cases.GetCardinality()), Partial: len(s.unreadable) > 0}
	for _, c := range s.conditions {
		scope.Filters = append(scope.Filters, AppliedFilter{c.name, s.describe(c)})
		further = append(further, c.attribute)
	}
	doubtful := *s
	doubtful.cases = roaring.New()
	for _, a := range further {
		doubtful.cases.Or(roaring.AndNot(s.visible.at(onCard), s.visible.at(a.level)))
	}
	doubtful.cases = s.withoutMistakes(doubtful.cases)
	for _, c := range s.conditions {
		lenient := *c
		lenient.codes = append(slices.Clip(c.codes), Hidden)
		doubtful.cases = doubtful.matching(&lenient)
	}
	scope.Unjudged = int(doubtful.cases.GetCardinality())
	return scope
}

// drafts counts the matches in which a condition or a further attribute reads an unsigned form. Attributes may be nil.
func (s *selection) drafts(further ...*attribute) int {
	further = slices.Clone(further)
	for _, c := range s.conditions {
		further = append(further, c.attribute)
	}
	found := roaring.New()
	for _, a := range further {
		if a == nil {
			continue
		}
		for l, values := range s.columns[draftPrefix+a.name] {
			for _, cases := range values {
				found.Or(roaring.FastAnd(cases, s.cases, s.visible.at(a.level), s.visible.at(l)))
			}
		}
	}
	return int(found.GetCardinality())
}

func (s *selection) describe(c *condition) string {
	texts := map[string]string{}
	if c.kind == Text { // a shared list may ask for a text that only confidential cases have
		everybody := selection{request: s.request, cases: s.visible.at(onCard)}.assuming(c)
		for v := range everybody.partition(c.attribute) {
			texts[v.code] = capitalize(v.text)
		}
	}
	var labels []string
	for _, code := range c.given {
		if c.kind == Text && textCode.MatchString(code) {
			labels = append(labels, cmp.Or(texts[code], "…"))
		} else {
			labels = append(labels, s.labelOf(c.attribute, code))
		}
	}
	return c.label.In(s.lang) + ": " + strings.Join(labels, ", ")
}
