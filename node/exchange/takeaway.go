package exchange

import (
	"bytes"
	"context"
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/report"
)

// TakeAway writes a list as CSV for spreadsheets, and records who took it. The room that made the
// table has checked the rights of by.
func (svc *Service) TakeAway(ctx context.Context, by casework.Actor, t listing.Table) (report.File, error) {
	if err := t.Check(); err != nil {
		return report.File{}, err
	}
	sheet := report.Worksheet{Columns: t.Columns}
	for _, row := range t.Rows {
		cells := make([]report.Cell, len(row))
		for i, text := range row {
			cells[i] = report.TextCell(text)
		}
		sheet.Rows = append(sheet.Rows, cells)
	}
	var content bytes.Buffer
	if err := writeCSV(&content, ';', []report.Worksheet{sheet}); err != nil {
		return report.File{}, fmt.Errorf("write the list %s: %w", t.Name, err)
	}
	name := fmt.Sprintf("%s-%s-%s.csv", t.Name, svc.cfg.Balai, svc.dayOf(svc.now()))
	line := by.Did(casework.Export, fmt.Sprintf("list %s (%d)", t.Name, len(t.Rows)))
	if err := svc.cfg.RecordApart(ctx, line); err != nil {
		return report.File{}, err
	}
	return report.File{Name: name, Media: "text/csv; charset=utf-8", Content: content.Bytes()}, nil
}
