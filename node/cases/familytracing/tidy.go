package familytracing

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
)

// A chore is what is to be done about one matter.
type chore func(domain.Tx) error

// Tidy ends what may not go on, sends what colleagues have agreed to, and states the notices that are up.
// Run calls it; it must not be called concurrently.
func (s *Service) Tidy(ctx context.Context) error {
	if !slices.Contains(s.cfg.Members(), s.cfg.Balai) && s.life == nil {
		return nil // it has no cases or no federation
	}
	if s.life == nil {
		var life time.Time
		err := s.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
			if life, err = s.post.Restored(tx); err == nil {
				_, err = s.key(tx)
			}
			return err
		})
		if err != nil {
			return err
		}
		s.life = &life
	}
	var due []string
	var stated board
	var now statement
	var failed error
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		open, err := trackingRecords(tx, func(m TrackingRecord) bool { return !m.Ended })
		if len(open) > 0 {
			stated = s.board()
		}
		for _, m := range open {
			do, err := s.choreOf(tx, m, stated)
			if failed = errors.Join(failed, err); do != nil {
				due = append(due, m.ID)
			}
		}
		if err == nil {
			now, err = s.statement(tx, open)
		}
		return err
	})
	for _, id := range due {
		// A matter that fails does not hold up the others.
		matterErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.doChore(tx, id, stated) })
		failed = errors.Join(failed, matterErr)
	}
	if err == nil {
		err = s.state(now)
	}
	return errors.Join(failed, err)
}

func (s *Service) doChore(tx domain.Tx, id string, stated board) error {
	m, err := trackingRecordOf(tx, id)
	if err != nil || m.ID == "" || m.Ended {
		return err
	}
	do, err := s.choreOf(tx, m, stated)
	if do == nil {
		return err
	}
	return do(tx)
}

// statement has the notices that may be up, whatever chores remain.
func (s *Service) statement(tx domain.Tx, open []TrackingRecord) (st statement, err error) {
	st = statement{Format: statementFormat, Day: s.budgetDay()}
	for _, m := range open {
		if m.Slip == nil || m.Until < s.cfg.Today() || !m.Life.Equal(*s.life) {
			continue
		}
		if _, may, err := s.mayLeave(tx, m.Case, ""); errors.Is(err, domain.Unavailable) {
			return st, err
		} else if may { // a case that does not open is reported with its chore
			st.Notices = append(st.Notices, *m.Slip)
		}
	}
	key, err := s.key(tx)
	if err != nil {
		return st, err
	}
	st.Key = key.Public()
	st.Asked, err = countsOf(tx, st.Day)
	delete(st.Asked, s.cfg.Balai)
	return st, err
}

// choreOf only reads. It returns nil if nothing is to be done.
func (s *Service) choreOf(tx domain.Tx, m TrackingRecord, stated board) (chore, error) {
	end := func(tx domain.Tx) error { return s.end(tx, m, true) }
	c, err := domain.CaseOf(tx, m.Case)
	if errors.Is(err, domain.NotFound) {
		return end, nil
	} else if err != nil {
		return nil, err
	}
	obstacle, err := obstacleOf(tx, c)
	switch restored := !m.Life.Equal(*s.life); {
	case err != nil:
		return nil, err
	case obstacle != "", restored && m.Kind != aNotice && !m.Joined: // the person may have said no since the backup
		return end, nil
	case m.Until < s.cfg.Today():
		return func(tx domain.Tx) error { return s.expire(tx, m) }, nil
	case m.Kind == aNotice:
		return s.choreOfNotice(tx, m, restored, stated)
	}
	permit, may, err := s.mayLeave(tx, m.Case, m.Balai)
	switch {
	case err != nil:
		return nil, err
	case !may && !m.Recalled: // here it goes on as if nobody answered
		return func(tx domain.Tx) error {
			if err := s.recall(tx, &m); err != nil {
				return err
			}
			return m.put(tx)
		}, nil
	case m.Kind == aQuestion:
		return s.choreOfQuestion(tx, m, stated)
	}
	var contact contactRow
	var heard heardRow
	_, err1 := tracingContactsTable.Get(tx, m.Case, m.ID, &contact)
	_, err2 := tracingHeardTable.Get(tx, domain.NodeOwner, heardID(m.Balai, m.TheirEnd), &heard)
	switch {
	case err1 != nil || err2 != nil:
		return nil, cmp.Or(err1, err2)
	case heard.Over && !m.Joined:
		return end, nil
	case contact.Said < contact.due() && !m.Recalled && m.Life.Equal(*s.life):
		return func(tx domain.Tx) error { return s.sendWord(tx, permit, m, contact) }, nil
	}
	return nil, nil
}

// expire recalls a question only where it still waits for the line. Elsewhere its time is up too.
func (s *Service) expire(tx domain.Tx, m TrackingRecord) error {
	if m.Kind != aQuestion {
		return s.end(tx, m, true)
	}
	var q questionRow
	_, err := tracingQuestionsTable.Get(tx, m.Case, m.ID, &q)
	if err != nil {
		return err
	}
	for _, to := range q.Where(Sending) {
		if err := s.sayOver(tx, m, to); err != nil {
			return err
		}
	}
	return s.end(tx, m, false)
}

func (s *Service) choreOfNotice(tx domain.Tx, m TrackingRecord, restored bool, stated board) (chore, error) {
	var n noticeRow
	if _, err := tracingNoticesTable.Get(tx, m.Case, m.ID, &n); err != nil {
		return nil, err
	}
	if n.Paused == restored && m.Wants == s.wantOf(n, stated) {
		return nil, nil
	}
	n.Paused = restored
	return func(tx domain.Tx) error { return s.saveNotice(tx, m, n) }, nil
}

func (s *Service) choreOfQuestion(tx domain.Tx, m TrackingRecord, stated board) (chore, error) {
	var q questionRow
	if _, err := tracingQuestionsTable.Get(tx, m.Case, m.ID, &q); err != nil || len(q.provable(stated)) == 0 {
		return nil, err
	}
	return func(tx domain.Tx) (err error) {
		for _, to := range q.provable(stated) {
			if err := s.beginAgain(tx, m, &q, to); err != nil {
				return err
			}
		}
		return nil
	}, nil
}
