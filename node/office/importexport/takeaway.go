package importexport

import (
	"bytes"
	"context"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/office/report"
	"serasi/node/office/report/xlsx"
)

// TakeAway writes a list as CSV for spreadsheets, and records who took it. The feature that made the
// table has checked the rights of by.
func (svc *Service) TakeAway(ctx context.Context, by domain.Actor, t paging.Table) (paging.File, error) {
	if err := t.Check(); err != nil {
		return paging.File{}, err
	}
	sheet := report.Worksheet{Columns: t.Columns}
	for _, row := range t.Rows {
		sheet.Rows = append(sheet.Rows, report.TextCells(row...))
	}
	return svc.TakeAwaySheet(ctx, by, t.Name, "csv", sheet)
}

// TakeAwaySheet is TakeAway for a table with numbers and a layout. Its format is csv or xlsx.
func (svc *Service) TakeAwaySheet(
	ctx context.Context, by domain.Actor, name, format string, sheet report.Worksheet,
) (paging.File, error) {
	var content bytes.Buffer
	if err := WriteSheets(&content, format, []report.Worksheet{sheet}); err != nil {
		return paging.File{}, fmt.Errorf("write the list %s: %w", name, err)
	}
	line := by.Did(domain.Export, fmt.Sprintf("list %s (%d)", name, len(sheet.Rows)))
	if err := svc.cfg.RecordApart(ctx, line); err != nil {
		return paging.File{}, err
	}
	return paging.File{
		Name:    fmt.Sprintf("%s-%s-%s.%s", name, svc.cfg.Balai, svc.dayOf(svc.now()), format),
		Media:   map[string]string{"csv": "text/csv; charset=utf-8", "xlsx": xlsx.Media}[format],
		Content: content.Bytes(),
	}, nil
}
