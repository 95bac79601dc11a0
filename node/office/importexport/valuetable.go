package importexport

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
)

// bedColumn is the last column of a ValueTable.
const bedColumn Target = "bed"

// ValueTable lays out what was understood of rows, without their names. It has a column for each field that any of them fills.
func (u Upload) ValueTable(rows []ImportRow, l domain.Language) (headings []string, cells [][]string) {
	values, filled := make([]map[Target][]string, len(rows)), map[Target][]string{}
	for i, r := range rows {
		values[i] = r.valuesInWords(l)
		maps.Copy(filled, values[i])
	}
	order := orderOfValues(u.Kind)
	order[bedColumn] = len(columns()) + 1
	targets := slices.SortedFunc(maps.Keys(filled), func(a, b Target) int { return cmp.Or(order[a]-order[b], cmp.Compare(a, b)) })
	cells = make([][]string, len(rows))
	for _, t := range targets {
		headings = append(headings, u.valueHeading(t).In(l))
		for i := range rows {
			cells[i] = append(cells[i], strings.Join(values[i][t], ", "))
		}
	}
	return headings, cells
}

func (r ImportRow) valuesInWords(l domain.Language) map[Target][]string {
	if r.Understood == nil {
		return nil
	}
	texts := map[Target][]string{}
	for _, v := range r.Understood.Values {
		switch v.Target {
		case "name", "note":
		case "result": // stays behind its programme, for a row may have several
			texts["programme"] = append(texts["programme"], v.text(l))
		default:
			texts[v.Target] = append(texts[v.Target], v.text(l))
		}
	}
	if r.House != nil {
		texts[bedColumn] = []string{r.House.Name}
	}
	return texts
}

func (u Upload) valueHeading(t Target) domain.Label {
	switch t {
	case "secrecy":
		return domain.Label{ID: "Dirahasiakan", EN: "Confidential"}
	case "region":
		return domain.Label{ID: "Wilayah", EN: "Region"}
	case bedColumn:
		return domain.Label{ID: "Tempat tidur di", EN: "Bed in"}
	}
	c, _ := columnOf(u.Kind, t)
	return domain.Label{ID: cmp.Or(c.ID, string(t)), EN: cmp.Or(c.EN, string(t))}
}

// TellsOfRisk reports whether the dry run found that the person of r is, or may be, in danger.
func (r ImportRow) TellsOfRisk() bool {
	return slices.ContainsFunc(r.Doubts, isAboutDanger) ||
		slices.ContainsFunc(r.News, func(n RowNews) bool { return n.Kind == registerimport.FactDanger })
}
