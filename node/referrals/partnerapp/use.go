package partnerapp

import (
	"context"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
)

// UseDays is for how many days a program's use is counted.
const UseDays = 30

const (
	maxCalls  = 20 // that are kept of those that went well, and of those that did not
	saveEvery = 30 * time.Second
)

// Given counts what a program was given. Whom it was about is in the audit trail.
type Given struct {
	Calls    int `json:"calls"`
	Errors   int `json:"errors,omitempty" doc:"Calls that were refused or failed"`
	HandedIn int `json:"handedIn,omitempty" doc:"New referrals, requests, additions and results"`
	Receipts int `json:"receipts,omitempty" doc:"How often it was told only that something has reached the balai"`
	News     int `json:"news,omitempty" doc:"How often it was told more, with the person's consent"`
}

func (g Given) plus(o Given) Given {
	return Given{g.Calls + o.Calls, g.Errors + o.Errors, g.HandedIn + o.HandedIn, g.Receipts + o.Receipts, g.News + o.News}
}

// An AppCall is one call of a program. It holds nothing that the program sent.
type AppCall struct {
	At     time.Time        `json:"at"`
	Route  string           `json:"route" doc:"As its documents write it: GET /partner/v1/referrals/{id}"`
	Balai  domain.BalaiCode `json:"balai,omitempty" doc:"The other balai that it was for"`
	Status int              `json:"status"`
	Words  string           `json:"words,omitempty" doc:"Why it was refused"`
	Fields []string         `json:"fields,omitempty" doc:"Those that were faulty"`
}

// AppUse is what a program did in the last 30 days.
type AppUse struct {
	Given
	Last       time.Time `json:"last,omitzero" doc:"Its last call, however long ago"`
	LastCalls  []AppCall `json:"lastCalls,omitempty" doc:"That went well, newest first"`
	LastErrors []AppCall `json:"lastErrors,omitempty" doc:"Newest first"`
}

// useRow is a row of table.AppUse.
type useRow struct {
	Days   map[domain.Day]Given `json:"days,omitempty"`
	Calls  []AppCall            `json:"calls,omitempty"` // newest first
	Errors []AppCall            `json:"errors,omitempty"`
}

var appUseTable = stored.Table[useRow]{Name: table.AppUse}

func (u *useRow) add(later useRow) {
	if u.Days == nil {
		u.Days = map[domain.Day]Given{}
	}
	for day, g := range later.Days {
		u.Days[day] = u.Days[day].plus(g)
	}
	newest := func(later, earlier []AppCall) []AppCall {
		all := slices.Concat(later, earlier)
		return all[:min(len(all), maxCalls)]
	}
	u.Calls, u.Errors = newest(later.Calls, u.Calls), newest(later.Errors, u.Errors)
}

// Note counts a call, and what it gave. It is kept in memory for some seconds: a crash loses counts, and never a
// line of the audit trail.
func (s *Service) Note(of domain.BalaiCode, call AppCall, gave Given) {
	call.At, gave.Calls = s.now(), 1
	one := useRow{Calls: []AppCall{call}}
	if call.Status >= 400 {
		one, gave = useRow{Errors: one.Calls}, Given{Calls: 1, Errors: 1}
	}
	one.Days = map[domain.Day]Given{s.cfg.Today(): gave}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.unsaved[of] == nil {
		s.unsaved[of] = &useRow{}
	}
	s.unsaved[of].add(one)
}

func (s *Service) storedUse(tx domain.Tx, of domain.BalaiCode) (row useRow, err error) {
	_, err = appUseTable.Get(tx, domain.NodeOwner, of, &row)
	first := s.cfg.Today().Plus(1 - UseDays)
	maps.DeleteFunc(row.Days, func(day domain.Day, _ Given) bool { return day < first })
	return row, err
}

func (s *Service) useOf(tx domain.Tx, of domain.BalaiCode) (use AppUse, err error) {
	row, err := s.storedUse(tx, of)
	s.mu.Lock()
	if more := s.unsaved[of]; more != nil {
		row.add(*more)
	}
	s.mu.Unlock()
	for _, g := range row.Days {
		use.Given = use.plus(g)
	}
	use.LastCalls, use.LastErrors = row.Calls, row.Errors
	for _, call := range slices.Concat(row.Calls, row.Errors) {
		if call.At.After(use.Last) {
			use.Last = call.At
		}
	}
	return use, err
}

// Run saves the counts until ctx ends, and once more then.
func (s *Service) Run(ctx context.Context) {
	for ctx.Err() == nil {
		loop.Pause(ctx, saveEvery, nil)
		if err := s.saveUse(context.WithoutCancel(ctx)); err != nil {
			s.cfg.Log.Warn("the counts of partners' programs were not saved", "err", err)
		}
	}
}

func (s *Service) saveUse(ctx context.Context) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	s.mu.Lock()
	unsaved := s.unsaved
	s.unsaved = map[domain.BalaiCode]*useRow{}
	s.mu.Unlock()
	if len(unsaved) == 0 {
		return nil
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for of, more := range unsaved {
			row, err := s.storedUse(tx, of)
			if err != nil {
				return err
			}
			row.add(*more)
			if err := appUseTable.Put(tx, domain.NodeOwner, of, row); err != nil {
				return err
			}
		}
		return nil
	})
}
