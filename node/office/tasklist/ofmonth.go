package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
)

// MonthToSign is the kind of a TaskItem for a month that has ended and whose report is not signed.
// Its Words are the month, as 2026-11.
const MonthToSign = "month"

const (
	// monthDueDays is how many days into the next month a report may take.
	monthDueDays = 10
	// monthsAskedFor is how far back a month that was left out is asked for.
	monthsAskedFor = 12

	monthLayout = "2006-01"
)

// signedMonths reads which months are signed, in order. It decodes none of the reports.
func signedMonths(tx domain.Tx) ([]string, error) {
	return stored.IDs(tx, table.Reports, domain.NodeOwner)
}

// noteOpening keeps since when the balai has had cases.
func (x *Index) noteOpening(at time.Time) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.firstCase.IsZero() || at.Before(x.firstCase) {
		x.firstCase = at
	}
}

// ofMonths returns the reports that wait for the head: last month's, and any that was left out since
// the first one was signed. So the years that came with an import are not asked for. The caller holds mu.
func (x *Index) ofMonths(now time.Time) (list []todo.Task) {
	now = now.In(x.cfg.Zone)
	for back := range monthsAskedFor {
		end := time.Date(now.Year(), now.Month()-time.Month(back), 1, 0, 0, 0, 0, x.cfg.Zone)
		month := end.AddDate(0, -1, 0).Format(monthLayout)
		hadCases := !x.firstCase.IsZero() && x.firstCase.Before(end)
		signedBefore := len(x.signed) > 0 && x.signed[0] < month
		if slices.Contains(x.signed, month) || !signedBefore && (back > 0 || !hadCases) {
			continue
		}
		due := end.AddDate(0, 0, monthDueDays).Add(-time.Minute)
		list = append(list, todo.Task{
			TaskItem: todo.TaskItem{Kind: MonthToSign, Words: month, Path: "/laporan/" + month, Since: end, Due: due},
			For:      todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.ReadReport},
		})
	}
	return list
}

// UseReports keeps the months off the head's list that lie before the balai began with SERASI.
// Call it before anybody asks the index.
func (x *Index) UseReports(isBefore func(tx domain.Tx, month string) (bool, error)) {
	x.isBefore = isBefore
}

// isUnsignable reports whether f asks for a signature that the report would refuse. If the report cannot be
// counted, the task stays: its page then says what is wrong.
func (x *Index) isUnsignable(tx domain.Tx, f candidate) bool {
	if f.Kind != MonthToSign || x.isBefore == nil {
		return false
	}
	isBefore, err := x.isBefore(tx, f.Words)
	return err == nil && isBefore
}
