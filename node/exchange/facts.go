package exchange

import (
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
)

// factsOf returns all that a row says about its person, for the comparison with a case.
func (r *rowReader) factsOf() (facts []caseload.LegacyFact) {
	kindUnder, in := r.kindsByHeading(), r.legacy.Intake
	add := func(f caseload.LegacyFact) {
		if f.Kind == "" {
			f.Kind = caseload.FactOther
			if kind, isSpecial := kindUnder[f.Label]; isSpecial {
				f.Kind = kind
			}
		}
		facts = append(facts, f)
	}
	for _, line := range r.notes {
		if line.label != "Lembar" { // a new year's sheet is no news
			add(caseload.LegacyFact{Label: line.label, Text: line.text})
		}
	}
	if in.Need != "" {
		add(caseload.LegacyFact{Label: r.headingOf("need"), Text: in.Need})
	}
	for _, c := range in.Claims {
		if c.Standing == casework.Stated {
			add(caseload.LegacyFact{Label: r.headingOf(Target(c.Kind)), Text: c.Value, Claim: c})
		}
	}
	for _, code := range in.PPKS {
		add(caseload.LegacyFact{Label: r.headingOf("ppks"), Text: codeName("ppks", code, casework.Indonesian), Category: code})
	}
	if r.legacy.Allergies != "" {
		add(caseload.LegacyFact{Kind: caseload.FactAllergy, Label: r.headingOf("allergy"), Text: r.legacy.Allergies, Allergy: true})
	}
	for _, group := range in.Case().Groups() {
		add(caseload.LegacyFact{Kind: caseload.FactSecret, Label: "Kelompok rahasia", Text: string(group), Group: group})
	}
	return slices.Concat(facts, r.factsOfStay(), r.factsFromAbove())
}

// headingOf is the heading of a target's column, or else the target's own name.
func (r *rowReader) headingOf(t Target) string {
	if heading := cellAt(r.Headings, slices.Index(r.Targets, t)); heading != "" {
		return heading
	}
	if column, isListed := columnOf(r.Kind, t); isListed {
		return column.ID
	}
	return string(t)
}

// kindsByHeading names the cells that tell of a danger, an allergy or a death.
func (r *rowReader) kindsByHeading() map[string]caseload.FactKind {
	kinds := map[string]caseload.FactKind{}
	set := func(column int, kind caseload.FactKind) {
		if r.column = column; column >= 0 && kinds[r.heading()] != caseload.FactDanger {
			kinds[r.heading()] = kind
		}
	}
	for _, d := range r.doubts {
		if isAboutDanger(d) {
			set(d.Column, caseload.FactDanger)
		} else if d.Words == markAllergy {
			set(d.Column, caseload.FactAllergy)
		}
	}
	for i, c := range r.signColumns {
		if slices.Contains(c.signs(cellAt(r.row.Cells, i)), signDied) {
			set(i, caseload.FactDeath)
		}
	}
	r.column = -1
	return kinds
}

func (r *rowReader) factsOfStay() (facts []caseload.LegacyFact) {
	s := r.stayOf()
	if s.from != "" && s.from != s.until {
		facts = append(facts, caseload.LegacyFact{Kind: caseload.FactOther, Label: r.headingOf("opened"), Text: string(s.from), Began: s.from})
	}
	if s.until == "" {
		return facts
	}
	left := caseload.LegacyFact{Kind: caseload.FactOther, Label: r.headingOf("ended"), Leaving: s.until}
	left.Text = strings.Join([]string{string(s.until), r.legacy.Reason}, ", ")
	if s.died {
		left.Kind = caseload.FactDeath
	}
	return append(facts, left)
}

// factsFromAbove come from a title or a group. A danger is worded as in the first note of an imported case.
func (r *rowReader) factsFromAbove() (facts []caseload.LegacyFact) {
	if slices.Contains(r.row.Signs, signDanger) && r.legacy.Ended.IsZero() {
		text := casework.Indonesian.Words(markDanger)
		facts = append(facts, caseload.LegacyFact{Kind: caseload.FactDanger, Label: "Perlu dilihat, baris", Text: text})
	}
	if slices.Contains(r.row.Signs, signDied) && r.gone {
		facts = append(facts, caseload.LegacyFact{Kind: caseload.FactDeath, Label: "Judul atau kelompok", Text: reasonDied})
	}
	return facts
}

// A stay is the time of a row or a case. from is "" if it is not known, and until while it lasts.
type stay struct {
	from, until casework.Day
	died        bool
}

func (r *rowReader) stayOf() (s stay) {
	if at := r.legacy.Intake.At; !at.IsZero() {
		s.from = casework.DayOf(at)
	}
	if ended := r.legacy.Ended; !ended.IsZero() {
		s.until, s.died = casework.DayOf(ended), r.legacy.Reason == reasonDied
	}
	return s
}

func (s stay) precedes(next stay) bool { return s.until != "" && s.until < next.from && !s.died }

func (s stay) isApartFrom(other stay) bool { return s.precedes(other) || other.precedes(s) }
