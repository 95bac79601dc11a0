package clusterui

import (
	"slices"

	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// cellColumns name the cells of a row, in order.
var cellColumns = []string{"line", "role", "ledger", "backup", "disk", "clock", "version", "waiting", "late"}

// usualColumns always show. Each other one shows while it marks a cell.
var usualColumns = []string{"line", "role", "backup", "waiting"}

func (v *pageRequest) columnTitles(cells []string) []string {
	return parts.Codes(v.PageRequest, "watch.column", slices.Concat([]string{"balai"}, cells, []string{"days"}))
}

// withoutQuietColumns returns the arguments of ui.Watch for the table at the top.
func (v *pageRequest) withoutQuietColumns(rows []ui.WatchRow) (caption string, columns []string, shown []ui.WatchRow, every bool) {
	shown = slices.Clone(rows)
	for i := range shown {
		shown[i].Cells = nil
	}
	for i, column := range cellColumns {
		isMarked := slices.ContainsFunc(rows, func(r ui.WatchRow) bool { return r.Cells[i].Kind != "" })
		if !isMarked && !slices.Contains(usualColumns, column) {
			continue
		}
		columns = append(columns, column)
		for r := range rows {
			shown[r].Cells = append(shown[r].Cells, rows[r].Cells[i])
		}
	}
	return v.T("watch.caption"), v.columnTitles(columns), shown, false
}

// allFigures returns the arguments of ui.Watch for every figure of every balai. Faults and phone numbers stand above it.
func (v *pageRequest) allFigures(o overview) (caption string, columns []string, rows []ui.WatchRow, every bool) {
	for _, b := range o.Balais {
		row := v.watchRow(o, b)
		row.Says = ""
		rows = append(rows, row)
	}
	return v.T("watch.figures"), v.columnTitles(cellColumns), rows, true
}
