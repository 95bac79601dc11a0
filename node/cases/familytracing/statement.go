package familytracing

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
)

// statementFormat is in each statement. It also stands for how keys are made and questions sealed.
const statementFormat = 1

// A statement is what a balai tells all others. Nothing in it depends on whether a question has matched.
type statement struct {
	Format  int        `json:"format"`
	Key     []byte     `json:"key"`
	Notices []Slip     `json:"notices,omitempty"`
	Day     domain.Day `json:"day,omitempty"` // of the counts
	Asked   counts     `json:"asked,omitempty"`
}

// parseStatement keeps what it understands. One of another format is empty.
func parseStatement(body []byte) (st statement) {
	if json.Unmarshal(body, &st) != nil || st.Format != statementFormat {
		return statement{}
	}
	st.Notices = slices.DeleteFunc(st.Notices, func(n Slip) bool { return !n.isValid() })
	st.Notices = st.Notices[:min(len(st.Notices), maxNotices)]
	maps.DeleteFunc(st.Asked, func(_ domain.BalaiCode, n [2]int) bool { return n[1] < 0 || n[1] > DailyBudget*CountedDays })
	return st
}

func (s *Service) statementOf(code domain.BalaiCode) statement {
	return parseStatement(s.cfg.Statements()[code])
}

// A board is the statements of all balai.
type board map[domain.BalaiCode]statement

// board leaves out notices whose time is up, so that they end also while their balai is off.
func (s *Service) board() board {
	all, today := board{}, s.cfg.Today()
	for code, body := range s.cfg.Statements() {
		st := parseStatement(body)
		st.Notices = slices.DeleteFunc(st.Notices, func(n Slip) bool { return n.Until < today || n.Until > today.Plus(NoticeDays+1) })
		all[code] = st
	}
	return all
}

// countEvery spares the line: each question changes the counts of all balai, and each statement goes to all.
const countEvery = 24 * time.Hour

// state spreads the statement of this balai if it has changed.
func (s *Service) state(now statement) error {
	last := s.cfg.Statements()[s.cfg.Balai]
	if len(now.Asked) == 0 {
		now.Day = ""
	}
	was, counted := parseStatement(last), s.countedAt
	switch {
	case now.Day == was.Day && maps.Equal(now.Asked, was.Asked):
	case domain.Elapsed(s.cfg.Clock(), s.countedAt) < countEvery:
		now.Day, now.Asked = was.Day, was.Asked
	default:
		counted = s.cfg.Clock()
	}
	body, err := json.Marshal(now)
	if err != nil || bytes.Equal(body, last) {
		return err
	}
	if err = s.cfg.PublishStatement(body); err == nil {
		s.countedAt = counted
	}
	return err
}
