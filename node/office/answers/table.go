package answers

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/question"
	"serasi/node/office/caselist"
)

// A Table is one answer, or the sum of several. Each range is added up by itself, so a total is narrower than its parts together.
type Table struct {
	Total   band.Range `json:"total"`
	Rows    []Row      `json:"rows,omitempty" doc:"By the first attribute. Of the built-in question: the residents"`
	Columns []Row      `json:"columns,omitempty" doc:"By the second attribute"`
	// Unnamed is nil if Rows and Columns have all values.
	Unnamed *band.Range `json:"unnamed,omitempty" doc:"The range of each group that is not listed, because no balai has named it"`
}

// A Row is one group of people.
type Row struct {
	Group caselist.AttributeValue `json:"group"`
	Total band.Range              `json:"total"`
	Cells []band.Range            `json:"cells,omitempty" doc:"One for each column"`
}

// A sum adds up one cell of several answers.
type sum struct {
	replies []reply
	bands   []map[caselist.SharedCell]band.Range // of each reply
}

func (s sum) of(row, column string) (total band.Range) {
	for i, r := range s.replies {
		part, isNamed := s.bands[i][caselist.SharedCell{Row: row, Column: column}]
		if !isNamed {
			part = band.Range{High: r.Few}
		}
		total = total.Plus(part)
	}
	return total
}

// shortList is up to how many values of an attribute are all listed.
const shortList = 8

var residentsLabel = domain.Label{ID: "Di asrama", EN: "Residents"}

func addUp(q asked, attributes []caselist.CaseAttribute, replies []reply, lang domain.Language) *Table {
	s := sum{replies: replies}
	for _, r := range replies {
		s.bands = append(s.bands, r.bands())
	}
	t, unnamed := &Table{Total: s.of(caselist.Any, caselist.Any)}, s.of("", "")
	var axes [question.MaxBy][]caselist.AttributeValue
	if q.ID == InCareID {
		axes[0] = []caselist.AttributeValue{{Value: residents, Label: residentsLabel.In(lang)}}
	}
	for i, name := range q.terms.By {
		all := valuesOf(q.terms, attributes, name)
		axes[i] = slices.DeleteFunc(slices.Clone(all), func(v caselist.AttributeValue) bool {
			cell := [question.MaxBy]string{caselist.Any, caselist.Any}
			cell[i] = v.Value
			return len(all) > shortList && s.of(cell[0], cell[1]) == unnamed
		})
		if len(axes[i]) < len(all) {
			t.Unnamed = &unnamed
		}
	}
	for _, column := range axes[1] {
		t.Columns = append(t.Columns, Row{Group: column, Total: s.of(caselist.Any, column.Value)})
	}
	for _, value := range axes[0] {
		row := Row{Group: value, Total: s.of(value.Value, caselist.Any)}
		for _, column := range axes[1] {
			row.Cells = append(row.Cells, s.of(value.Value, column.Value))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

var (
	allLabel     = domain.Label{ID: "Semua", EN: "All"}
	unnamedLabel = domain.Label{ID: "Tiap kelompok lain", EN: "Each other group"}
)

// Table has a row for each range of the sum. Each row says which balai it lacks, so that no copy of it looks complete.
func (r Result) Table(lang domain.Language) paging.Table {
	t := paging.New("jawaban", lang,
		"Pertanyaan|Periode|Baris|Kolom|Paling sedikit|Paling banyak|Balai dijumlah|Semua balai|Tidak ikut dijumlah",
		"Question|Period|Row|Column|At least|At most|Balai counted|All balai|Not counted")
	if r.Sum == nil {
		return t
	}
	var missing []string
	for _, b := range r.Balai {
		if b.State != Answered {
			missing = append(missing, string(b.Code)+" "+b.State)
		}
	}
	add := func(row, column string, people band.Range) {
		t.Rows = append(t.Rows, []string{
			r.Title, r.Period, row, column, strconv.Itoa(people.Low), strconv.Itoa(people.High),
			strconv.Itoa(r.Answered), strconv.Itoa(r.Expected), strings.Join(missing, ", "),
		})
	}
	all := allLabel.In(lang)
	add(all, all, r.Sum.Total)
	for _, column := range r.Sum.Columns {
		add(all, column.Group.Label, column.Total)
	}
	for _, row := range r.Sum.Rows {
		add(row.Group.Label, all, row.Total)
		for i, people := range row.Cells {
			add(row.Group.Label, r.Sum.Columns[i].Group.Label, people)
		}
	}
	if r.Sum.Unnamed != nil {
		add(unnamedLabel.In(lang), "", *r.Sum.Unnamed)
	}
	return t
}
