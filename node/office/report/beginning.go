package report

import (
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
)

// An imported register names the clients of today, and not those who left before it was imported. Counting it
// backwards would invent figures, so reports start with the month in which the balai began with SERASI.

// A month's entry CompleteEntry is Complete if the balai has entered all its clients and services from that month on.
const (
	CompleteEntry = "complete"
	Complete      = "ya"
)

var errBefore = domain.Conflict.Because("this period lies before the balai began with SERASI, so it has no figures to sign")

// enteredAt returns when the case was first stored here, whichever day it names as its beginning.
func (f *caseFacts) enteredAt(steps []domain.HistoryEntry) time.Time {
	if f.c.From == "" {
		return f.created
	}
	var first time.Time
	for _, s := range steps {
		isTransfer := s.What == domain.Came || s.What == domain.WasOffered
		if isTransfer && s.Balai == f.own.balai && (first.IsZero() || s.At.Before(first)) {
			first = s.At
		}
	}
	if first.IsZero() { // it was adopted from an archive
		return f.c.Opened
	}
	return first
}

// longAgo stands for a day before all that the memory can count.
const longAgo dayNumber = 1

// firstEntry returns the day on which the first case was entered, or zero.
func (m *memory) firstEntry() dayNumber {
	if m.hasOlderCases {
		return longAgo
	}
	if m.firstEntered == 0 {
		for _, d := range m.cases {
			if d.entered != 0 && (m.firstEntered == 0 || d.entered < m.firstEntered) {
				m.firstEntered = d.entered
			}
		}
	}
	return m.firstEntered
}

func (d dayNumber) day() domain.Day {
	return domain.DayOf(time.Date(int(d/10_000), time.Month(d/100%100), int(d%100), 0, 0, 0, 0, time.UTC))
}

// firstUse returns the day of the first case, or else that of the first account. It is empty if it limits no report.
func firstUse(tx domain.Tx, entered dayNumber, zone *time.Location) (first domain.Day, err error) {
	if entered, err = firstEntryWithErased(tx, entered); err != nil {
		return "", err
	}
	switch entered {
	case longAgo:
		return "", nil
	case 0:
	default:
		return entered.day(), nil
	}
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if len(users) == 0 {
		return "", err
	}
	oldest := slices.MinFunc(users, func(a, b domain.User) int { return a.Created.Compare(b.Created) })
	if oldest.Created.IsZero() {
		return "", err
	}
	return domain.DayOf(oldest.Created.In(zone)), err
}

// firstCompleteDay returns the first day of the first month that was declared complete, or else used.
func firstCompleteDay(tx domain.Tx, used domain.Day) (first domain.Day, err error) {
	first = used
	err = reportEntriesTable.Scan(tx, domain.NodeOwner, "", func(id string, decode func(*Entries) error) (bool, error) {
		start := domain.Day(id + "-01")
		if len(Month(id).Check()) > 0 || start >= used {
			return true, nil
		}
		var e Entries
		if err := decode(&e); err != nil {
			return false, err
		}
		if e.Values[CompleteEntry] == Complete {
			first = min(first, start)
		}
		return true, nil
	})
	return first, err
}

// beganAfter returns the day on which the balai began, if that is later than the first day of p.
// A signed period is counted again as it was counted then.
func (s *session) beganAfter(p period) (domain.Day, error) {
	was, err := s.snapshot(p.month)
	if err != nil {
		return "", err
	}
	if was != nil {
		return was.Report.Began, nil
	}
	used, err := firstUse(s.tx, s.firstEntry(), s.zone)
	if err != nil || used <= domain.DayOf(p.from) {
		return "", err
	}
	began, err := firstCompleteDay(s.tx, used)
	if err != nil || began <= domain.DayOf(p.from) {
		return "", err
	}
	return began, nil
}

func (p period) endsBefore(day domain.Day) bool { return p.lastDay() < day }

// since leaves out the months of p before that of a day, if p has the day.
func (p period) since(day domain.Day) period {
	if p.hasDay(day) {
		p.from, _ = MonthOf(day.In(p.zone)).Bounds(p.zone)
		p.first = numberOfMonth(p.from)
	}
	return p
}

// officeSources are registers whose entries are true without any case.
var officeSources = []string{fromEvents, "complaint", "trip", "privacy"}

// markAsBefore makes all unknown that the balai did not type in or record at the time.
func (s *sum) markAsBefore() {
	r := &s.report
	r.Before, r.Warnings, s.movers = true, nil, nil
	for i, f := range r.Figures {
		indicator, _ := IndicatorOf(f.Code)
		if wasRecorded := f.Value > 0 && slices.Contains(officeSources, indicator.Source); !f.ByHand && !wasRecorded {
			r.Figures[i] = Figure{Code: f.Code}
		}
	}
	for i := range r.Breakdowns {
		r.Breakdowns[i].Rows = nil
	}
	maps.DeleteFunc(s.Cases, func(code string, _ []domain.CaseID) bool { return !r.Figure(code).List })
}

// IsBefore reports whether a period lies before the balai began with SERASI. It asks no permission.
func (svc *Service) IsBefore(ctx context.Context, tx domain.Tx, period Period) (isBefore bool, err error) {
	err = svc.counting(ctx, tx, period, func(s *session) error {
		p := s.period(period)
		began, err := s.beganAfter(p)
		isBefore = p.endsBefore(began)
		return err
	})
	return isBefore, err
}

// Beginning returns the first day of the first month that has a report, or "" if every month has one. It asks no permission.
// It is for work in the background, so it never begins to read all cases: isKnown is false until they are in memory.
func (svc *Service) Beginning(ctx context.Context) (first domain.Day, isKnown bool, err error) {
	entered, isLoaded := svc.memory.firstEntryAsLastRead()
	if !isLoaded {
		return "", false, nil
	}
	err = svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if entered == 0 { // the first cases may have come since
			err := svc.counting(ctx, tx, MonthOf(svc.cfg.Now()), func(s *session) error {
				entered = s.firstEntry()
				return nil
			})
			if err != nil {
				return err
			}
		}
		used, err := firstUse(tx, entered, svc.cfg.Zone)
		if err != nil {
			return err
		}
		first, err = firstCompleteDay(tx, used)
		return err
	})
	if err != nil || first == "" {
		return "", err == nil, err
	}
	return domain.Day(MonthOf(first.In(time.UTC)) + "-01"), true, nil
}

func (m *memory) firstEntryAsLastRead() (entered dayNumber, isLoaded bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.firstEntry(), m.moment != 0
}

// CountsFrom returns the first month of a quarter or a year that is counted, if that is not its first.
func (r Report) CountsFrom() (first Month, isPartial bool) {
	if r.Began == "" || r.Before {
		return "", false
	}
	first = MonthOf(r.Began.In(time.UTC))
	return first, first != r.Month.Months()[0]
}
