package familytracing

import (
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// CountedDays is how far back the questions of each balai are shown.
const CountedDays = 30

// countRow has the questions of one balai, by day.
type countRow struct {
	Days map[domain.Day]int `json:"days"`
}

var tracingCountsTable = stored.Table[countRow]{Name: table.TracingCounts}

// budgetDay is that of Jakarta, so that the asker and all holders count the same.
func (s *Service) budgetDay() domain.Day {
	return domain.DayOf(s.cfg.Clock().In(time.FixedZone("WIB", 7*60*60)))
}

// count takes one question from the budget of a balai, if one is left.
func (s *Service) count(tx domain.Tx, asker domain.BalaiCode) (within bool, err error) {
	row, today := countRow{Days: map[domain.Day]int{}}, s.budgetDay()
	if _, err := tracingCountsTable.Get(tx, domain.NodeOwner, asker, &row); err != nil || row.Days[today] >= DailyBudget {
		return false, err
	}
	row.Days[today]++
	maps.DeleteFunc(row.Days, func(day domain.Day, _ int) bool { return day <= today.Plus(-CountedDays) })
	err = tracingCountsTable.Put(tx, domain.NodeOwner, asker, row)
	return err == nil, err
}

// counts has for each balai that has asked its questions of one day, and of CountedDays up to that day.
type counts map[domain.BalaiCode][2]int

func countsOf(tx domain.Tx, today domain.Day) (counts, error) {
	all := counts{}
	return all, tracingCountsTable.Scan(tx, domain.NodeOwner, "", func(asker string, decode func(*countRow) error) (bool, error) {
		var row countRow
		err, sum := decode(&row), 0
		for day, n := range row.Days {
			if day > today.Plus(-CountedDays) && day <= today {
				sum += n
			}
		}
		if sum > 0 {
			all[domain.BalaiCode(asker)] = [2]int{row.Days[today], sum}
		}
		return true, err
	})
}

// A Budget says how much one balai has asked.
type Budget struct {
	Balai  domain.BalaiCode `json:"balai"`
	Daily  int              `json:"daily" doc:"How many questions it may ask a day"`
	Today  int              `json:"today" doc:"By the count of this balai"`
	Month  int              `json:"month" doc:"In 30 days, by the count of this balai"`
	Most   int              `json:"most" doc:"In 30 days, by the balai that states the highest count"`
	MostAt domain.BalaiCode `json:"mostAt,omitempty" doc:"That balai, if it has counted more than this one"`
}

// Budgets lists all balai, those that ask most first.
func (s *Service) Budgets(ctx context.Context, by domain.Actor) (list []Budget, err error) {
	var ours counts
	today := s.budgetDay()
	err = s.cfg.Read(ctx, by, domain.ReadStatus, "tracing budgets", func(r *domain.GuardedTx) (err error) {
		ours, err = countsOf(r, today)
		return err
	})
	if err != nil {
		return nil, err
	}
	stated := s.board()
	for _, code := range slices.Sorted(slices.Values(s.cfg.Members())) {
		b := Budget{Balai: code, Daily: DailyBudget, Today: ours[code][0], Month: ours[code][1], Most: ours[code][1]}
		for _, holder := range slices.Sorted(maps.Keys(stated)) {
			if theirs := stated[holder]; holder != s.cfg.Balai && theirs.Day >= today.Plus(-2) && theirs.Asked[code][1] > b.Most {
				b.Most, b.MostAt = theirs.Asked[code][1], holder
			}
		}
		list = append(list, b)
	}
	slices.SortStableFunc(list, func(a, b Budget) int { return b.Most - a.Most })
	return list, nil
}
