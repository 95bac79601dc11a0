package health

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

var sheetFileCheck = check{
	code:     "key.sheet-file",
	severity: Mild,
	known:    func(f Facts) bool { return f.Machine != nil },
	impact:   "Whoever takes that file with the disk or a backup reads all cases.",
	step:     "Print the sheet, type it back from the paper, and delete the file.",
	command:  "recovery check",
	find: func(f Facts, _ *History) []observation {
		path := f.Machine.SheetFile
		return observationIf(path != "", "The recovery sheet is still a file on this machine", fmt.Sprintf("the file %s exists", path))
	},
}

// WithSheetFile adds the finding that the recovery sheet lies at path, unless path is empty or c has that finding.
// It is for a command on the node's machine, which sees the home and temporary folders that systemd hides from the node.
func (c Checkup) WithSheetFile(path string, now time.Time, l domain.Language) Checkup {
	if path == "" || c.Has(sheetFileCheck.code) {
		return c
	}
	f := Facts{Balai: c.Balai, Now: now, Machine: &Machine{SheetFile: path}}
	found := fault{observation: sheetFileCheck.find(f, nil)[0], check: &sheetFileCheck, since: now}
	c.Findings = append(slices.Clone(c.Findings), found.finding(f, nil).In(l))
	if len(c.Findings) == 1 {
		c.Title = c.Findings[0].Title
	}
	return c
}
