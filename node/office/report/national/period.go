package national

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
)

// gatherPeriod adds up the months of a quarter or a year that have ended.
func (c *Country) gatherPeriod(r roll, months []Country, statements []Statement) {
	last := months[len(months)-1]
	c.Trend, c.TrendBalai, c.Fingerprint = last.Trend, last.TrendBalai, fingerprintOf(statements)
	c.Balai = []CountryBalai{}
	for _, month := range slices.Backward(months) {
		for _, b := range month.Balai {
			if !slices.ContainsFunc(c.Balai, b.isSame) {
				c.Balai = append(c.Balai, overMonths(b, months))
			}
		}
	}
	sortLines(c.Balai)
	c.sumUp(r)
}

// isSame also knows a balai whose earlier months were entered under its name, before it had a code.
func (b CountryBalai) isSame(other CountryBalai) bool {
	bothHaveCodes := domain.IsBalai(domain.BalaiCode(b.ID)) && domain.IsBalai(domain.BalaiCode(other.ID))
	return b.ID == other.ID || !bothHaveCodes && slug(b.Name) == slug(other.Name)
}

// overMonths returns one balai in a period. What it lacks of a month makes its sums lower bounds.
func overMonths(b CountryBalai, months []Country) CountryBalai {
	parts := make([]Figures, len(months))
	whole := b
	whole.Jumps = false
	for i, month := range months {
		line, _ := domain.First(month.Balai, b.isSame)
		if !line.Counted() {
			whole.Lacks = append(whole.Lacks, month.Month)
			continue
		}
		parts[i] = line.Figures
		whole.State, whole.Signer, whole.Flaw, whole.Before = line.State, line.Signer, "", false
		whole.Jumps = whole.Jumps || i > 0 && line.Jumps
		if line.Revision >= whole.Revision {
			whole.Revision, whole.At = line.Revision, line.At
		}
	}
	if !whole.Counted() {
		return b
	}
	whole.Figures = figuresOver(parts)
	return whole
}

// figuresOver adds what happened in each month, and takes the stocks of the first and the last. It leaves out the
// services, because somebody who got one in several months would count several times. A month that lacks is nil.
func figuresOver(months []Figures) Figures {
	first, last := months[0], months[len(months)-1]
	sum := Figures{Opening: hidden, Closing: hidden}
	if first != nil {
		sum[Opening] = first[Opening]
	}
	for code, count := range last {
		isStock := strings.HasPrefix(code, clusterPrefix) || slices.Contains([]string{Closing, Beds, Free, Waiting, Devices}, code)
		if isStock {
			sum[code] = count
		}
	}
	flows := []string{In, Out, Moved}
	for _, month := range months {
		flows = append(flows, withPrefix(month, routePrefix)...)
	}
	for _, code := range flows {
		var total Count
		for _, month := range months {
			count, isTold := month[code]
			total = Count{total.N + count.N, cmp.Or(total.Least, count.Least, !isTold)}
		}
		sum[code] = total
	}
	return sum
}

// endedMonths returns those of a period up to the last that has ended, and at least its first.
func endedMonths(period report.Period, lastEnded report.Month) []report.Month {
	all := period.Months()
	ended := slices.DeleteFunc(slices.Clone(all), func(m report.Month) bool { return m > lastEnded })
	return all[:max(1, len(ended))]
}
