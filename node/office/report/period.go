package report

import (
	"fmt"
	"strings"
	"time"

	"serasi/node/domain"
)

// A Period is what a report covers: a month (2026-11), a quarter (2026-Q4) or a year (2026).
// It is an alias, because stored reports and REST have every period in the field "month".
type Period = Month

// The lengths of periods, in months.
const (
	OneMonth   = 1
	OneQuarter = 3
	OneYear    = 12
)

// PeriodOf returns the period of a length in which t lies, in t's own zone.
func PeriodOf(t time.Time, length int) Period {
	switch length {
	case OneYear:
		return Period(t.Format("2006"))
	case OneQuarter:
		return Period(fmt.Sprintf("%04d-Q%d", t.Year(), (t.Month()+2)/OneQuarter))
	}
	return MonthOf(t)
}

// CheckPeriod is Check for callers that also take a quarter or a year.
func (m Month) CheckPeriod() []domain.FieldError {
	if _, err := m.first(time.UTC); err != nil {
		return []domain.FieldError{{Field: "month", Words: "is not a month, quarter or year such as 2026-11, 2026-Q4 or 2026"}}
	}
	return nil
}

// Length returns how many months a period has.
func (m Month) Length() int {
	_, length := m.split()
	return length
}

// Quarter returns the quarter in which a period begins, from 1 to 4.
func (m Month) Quarter() int {
	from, _ := m.Bounds(time.UTC)
	return int(from.Month()+2) / OneQuarter
}

var quarterStarts = map[string]string{"Q1": "01", "Q2": "04", "Q3": "07", "Q4": "10"}

func (m Month) split() (first Month, length int) {
	year, part, hasPart := strings.Cut(string(m), "-")
	if !hasPart {
		return m + "-01", OneYear
	}
	if start, isQuarter := quarterStarts[part]; isQuarter {
		return Month(year + "-" + start), OneQuarter
	}
	return m, OneMonth
}

// Months returns the months of a period, oldest first.
func (m Month) Months() (months []Month) {
	first, length := m.split()
	for i := range length {
		months = append(months, first.Add(i))
	}
	return months
}

var monthToPeriod = strings.NewReplacer("bulan", "periode", "month", "period")

// NameIn returns what i is called in the report of a period. The form's own names speak of a month.
func (i Indicator) NameIn(p Period, l domain.Language) string {
	if p.Length() == OneMonth {
		return i.Name(l)
	}
	return monthToPeriod.Replace(i.Name(l))
}
