package answers

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/question"
	"serasi/node/office/caselist"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
)

// count returns this balai's answer to a question now. No exact count gets past it.
// The error is Invalid if the question cannot be asked here, or Unavailable.
func (s *Service) count(ctx context.Context, q asked) (reply, error) {
	now := s.cfg.Now()
	attributes, err := stored.In(s.cfg.ViewImpersonal, func(tx domain.Tx) ([]caselist.CaseAttribute, error) {
		return caselist.SharedAttributes(tx, domain.Indonesian, now)
	})
	if err != nil {
		return reply{}, err
	}
	terms, err := withCodes(q.terms, attributes)
	if err != nil {
		return reply{}, err
	}
	months, period, err := q.period(now)
	if err != nil {
		return reply{}, err
	}
	if terms.Period = period; period == "" { // today's people are nearly those of the last report
		months = []report.Month{report.MonthOf(now).Add(-1)}
	}
	exact, err := s.cfg.Lists.CountShared(ctx, terms, months)
	if err != nil {
		return reply{}, err
	}
	margins, err := stored.In(s.cfg.ViewImpersonal, func(tx domain.Tx) (national.Margins, error) {
		return s.cfg.National.Margins(tx, months, exact.Months, period != "")
	})
	if err != nil {
		return reply{}, err
	}
	r := reply{At: now.UTC().Truncate(time.Minute), Round: q.round(now), Period: period}
	r.Few, r.Cells = inBands(exact.People, groupsOf(terms, attributes), margins)
	if q.ID == InCareID {
		r.Cells = append(r.Cells, cell{residents, caselist.Any, margins.Band(exact.Residents, nil)})
	}
	return r, nil
}

// A group is one cell of a question's table, with the client groups to which it is limited.
type group struct {
	caselist.SharedCell
	clusters []string
}

// groupsOf returns all cells that may leave, whether or not anybody is in them. A value that only this balai's own
// version of a form has is in none.
func groupsOf(terms question.Terms, attributes []caselist.CaseAttribute) (groups []group) {
	axes := [question.MaxBy][]string{{caselist.Any}, {caselist.Any}}
	for i, name := range terms.By {
		for _, v := range valuesOf(terms, attributes, name) {
			axes[i] = append(axes[i], v.Value)
		}
	}
	clusterAxis := slices.Index(terms.By, question.ClientGroup)
	for _, row := range axes[0] {
		for _, column := range axes[1] {
			g := group{caselist.SharedCell{Row: row, Column: column}, terms.Conditions[question.ClientGroup]}
			if values := []string{row, column}; clusterAxis >= 0 && values[clusterAxis] != caselist.Any {
				g.clusters = []string{values[clusterAxis]}
			}
			groups = append(groups, g)
		}
	}
	return groups
}

// valuesOf returns the values of an attribute that the filter does not rule out.
func valuesOf(terms question.Terms, attributes []caselist.CaseAttribute, name string) []caselist.AttributeValue {
	a, _ := attributeNamed(attributes, name)
	wanted := terms.Conditions[name]
	return slices.DeleteFunc(slices.Clone(a.Values), func(v caselist.AttributeValue) bool {
		return wanted != nil && !slices.Contains(wanted, v.Value)
	})
}

func inBands(people map[caselist.SharedCell]int, groups []group, margins national.Margins) (few int, cells []cell) {
	for _, g := range groups {
		few = max(few, margins.Few(g.clusters).High)
	}
	for _, g := range groups {
		r := margins.Band(people[g.SharedCell], g.clusters)
		if cmp.Or(r.Low > 0, r.High > few, g.SharedCell == caselist.SharedTotal) {
			cells = append(cells, cell{g.Row, g.Column, r})
		}
	}
	return few, cells
}
