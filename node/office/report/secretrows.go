package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
)

// SecretGroup is the one row of ByPPKS for all categories whose grant the reader lacks.
const SecretGroup = "rahasia"

// groupFor returns the row in which by finds a group of a breakdown.
func groupFor(by domain.Actor, breakdown, group string) string {
	c, _ := domain.CategoryOf(group)
	if breakdown == ByPPKS && c.Confidentiality != "" && !slices.Contains(by.Grants, c.Confidentiality) {
		return SecretGroup
	}
	return group
}

// forReader returns r so that by learns that a case is secret, but not why. What is stored and
// signed keeps its rows.
func (r Report) forReader(by domain.Actor) Report {
	r.Breakdowns = slices.Clone(r.Breakdowns)
	for i, b := range r.Breakdowns {
		var rows []Flow
		secret := Flow{Group: SecretGroup}
		for _, f := range b.Rows {
			if groupFor(by, b.By, f.Group) == f.Group {
				rows = append(rows, f)
				continue
			}
			secret.Opening, secret.In, secret.Out = secret.Opening+f.Opening, secret.In+f.In, secret.Out+f.Out
			secret.Closing, secret.MovedIn, secret.MovedOut = secret.Closing+f.Closing, secret.MovedIn+f.MovedIn, secret.MovedOut+f.MovedOut
		}
		if len(rows) < len(b.Rows) {
			r.Breakdowns[i].Rows = append(rows, secret)
		}
	}
	r.Corrections = r.correctionsFor(by)
	return r
}

// correctionsFor adds up the corrections of the rows that have become one. They come last, because
// their place would tell the category.
func (r Report) correctionsFor(by domain.Actor) (list []Correction) {
	secret := map[string]Correction{}
	grown := map[string]int{}
	for _, c := range r.Corrections {
		parts := strings.Split(c.Code, "/")
		if len(parts) != 3 || groupFor(by, parts[0], parts[1]) == parts[1] {
			list = append(list, c)
			continue
		}
		was, _ := strconv.Atoi(c.Was)
		now, _ := strconv.Atoi(c.Now)
		sum := secret[parts[2]]
		secret[parts[2]] = Correction{Added: sum.Added + c.Added, Gone: sum.Gone + c.Gone}
		grown[parts[2]] += now - was
	}
	for _, column := range []string{colOpening, colIn, colOut, colClosing} {
		if c, changed := secret[column]; changed {
			was := r.cell(ByPPKS, SecretGroup, column)
			c.Code, c.Was, c.Now = ByPPKS+"/"+SecretGroup+"/"+column, fmt.Sprint(was), fmt.Sprint(was+grown[column])
			list = append(list, c)
		}
	}
	return list
}

// listFor returns the cases in one cell of a breakdown, as by sees its rows.
func listFor(by domain.Actor, movers []beneficiary, i int, group, column string) (out []domain.CaseID) {
	for _, m := range movers {
		for _, g := range slices.Compact([]string{m.Start[i], m.at(i)}) {
			if groupFor(by, Breakdowns[i], g) == group && m.in(i, g, column) {
				out = append(out, m.Case)
			}
		}
	}
	return out
}
