package importexport

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// Some registers have a column for each category, and tick one or more of them.

func isTick(cell string) bool { return saysYes(cell) || cell == "1" || cell == "*" }

func isCross(cell string) bool { return strings.EqualFold(cell, "x") }

// categoriesOfHeading returns the categories that all of a heading names: "Lansia Terlantar", "Jenis PPKS Gelandangan".
func categoriesOfHeading(heading string) []string {
	words := slices.DeleteFunc(foldWords(heading), func(w string) bool { return categoryLists[w] || besideCategory[w] || w == "masalah" })
	name := strings.Join(words, " ")
	codes, whole := matchWords("ppks", name)
	if !whole || !hasLetter(name) {
		return nil
	}
	return codes
}

// takeCategoryTicks finds runs of such columns. One alone, or only those for HIV and drugs, are more likely a screening.
func (j *columnJudge) takeCategoryTicks() {
	for from := 0; from < len(j.columns); from++ {
		end, ordinary := from, false
		for ; end < len(j.columns); end++ {
			c := &j.columns[end]
			codes := categoriesOfHeading(c.heading)
			if c.settled || len(codes) == 0 || !c.most(isTick) {
				break
			}
			ordinary = ordinary || categoryLists.any(c.words) || len(domain.Intake{PPKS: codes}.Case().Groups()) == 0
		}
		if ordinary && end-from > 1 {
			for i := from; i < end; i++ {
				j.take(i, "ppks")
			}
		}
		from = end
	}
}

// tickedCategories reads a cell of a column of categories, if the heading names one and the cell says yes or no.
func (u Upload) tickedCategories(cells []string, column int) (codes []string, ok bool) {
	cell := clean(cellAt(cells, column))
	if !isTick(cell) && !saysNo(cell) {
		return nil, false
	}
	codes = categoriesOfHeading(cellAt(u.Headings, column))
	if len(codes) > 0 && (saysNo(cell) || isCross(cell) && u.ticksWithoutCross(cells)) {
		return nil, true
	}
	return codes, len(codes) > 0
}

// ticksWithoutCross reports whether a row ticks a category with another sign than a cross. Its crosses then mean no.
func (u Upload) ticksWithoutCross(cells []string) bool {
	for i, t := range u.Targets {
		if cell := clean(cellAt(cells, i)); t == "ppks" && isTick(cell) && !isCross(cell) {
			return true
		}
	}
	return false
}

// categories reads the present cell, which names categories or ticks that of its heading.
func (r *rowReader) categories(cell string) []string {
	if codes, ticked := r.tickedCategories(r.row.Cells, r.column); ticked {
		return codes
	}
	return r.codes("ppks", cell)
}

// signsOfTickColumn returns what any entry under a heading says of the person, whether or not it is a plain tick.
func signsOfTickColumn(t Target, heading string) []string {
	switch {
	case t == "ppks":
		return domain.StringsOf(domain.Intake{PPKS: categoriesOfHeading(heading)}.Case().Groups()...)
	case (t == "note" || t == Ignored) && abbreviatesDeath(heading):
		return []string{signDied}
	}
	return nil
}
