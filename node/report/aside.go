package report

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/follow"
	"serasi/node/casework/table"
)

// ErrNothingCounted means that PutAside would have to read all cases first.
var ErrNothingCounted = errors.New("report: the cases are not in memory")

// horizonSlack is how many months more than usual digests may reach back before they are made anew.
const horizonSlack = 12

// rules stands for all that a digest depends on beside the rows of cases.
func (m *memory) rules(program []byte, calendar care.Calendar) ([]byte, error) {
	text, err := json.Marshal([]any{program, m.balai, m.zone.String(), calendar})
	sum := sha256.Sum256(text)
	return sum[:], err
}

// PutAside writes what was read of the cases, as tx shows them, for Resume. It holds no name and no
// figure. Program must differ for programs that may count in another way.
func (svc *Service) PutAside(tx casework.Tx, program []byte, w io.Writer) error {
	m := svc.memory
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.moment == 0 || m.moment > follow.MomentOf(tx) {
		return ErrNothingCounted
	}
	if caughtUp, err := m.follow(tx); err != nil || !caughtUp {
		m.forget()
		return errors.Join(ErrNothingCounted, err)
	}
	rules, err := m.rules(program, m.calendar)
	if err != nil {
		return err
	}
	c := newWritingCoder(rules)
	c.memory(m)
	_, err = w.Write(c.data)
	return err
}

// Resume takes up what PutAside wrote of the rows as they stood at a moment of this store, and reports
// whether it did. It does not if the program, the calendar or the zone is another. Whatever was
// written since that moment is read again, as always.
func (svc *Service) Resume(program, aside []byte, moment uint64) (resumed bool, err error) {
	m := svc.memory
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		calendar, err := svc.cfg.Calendar(tx)
		if err != nil {
			return err
		}
		rules, err := m.rules(program, calendar)
		digests, same := bytes.CutPrefix(aside, rules)
		if err != nil || !same || moment == 0 {
			return err
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		m.forget()
		c := newReadingCoder(digests)
		c.memory(m)
		if usual := svc.usualHorizon(); c.broken || len(c.data) > 0 {
			err = errors.New("the digests are malformed")
		} else if usual-horizonSlack <= m.horizon && m.horizon <= usual {
			m.moment, m.calendar = follow.Moment(moment), calendar
			resumed, err = m.follow(tx)
		}
		if resumed = resumed && err == nil; !resumed {
			m.forget()
			return err
		}
		m.ended.take(tx) // no first count will ask for them
		return nil
	})
	if err != nil {
		return false, fmt.Errorf("take up the counted cases: %w", err)
	}
	return resumed, nil
}

// memory writes or reads the digests, and what they were made with.
func (c *coder) memory(m *memory) {
	number(c, &m.horizon)
	keeps := map[table.Name]bool{}
	for _, t := range careTables {
		kept := m.keeps[t]
		c.flag(&kept)
		keeps[t] = kept
	}
	m.keeps = keeps
	sequence(c, &m.cases, new(follow.Slab[*digest]), func(d **digest) {
		if c.reads {
			*d = &c.room.digests.Copy(digest{})[0]
		}
		c.digest(*d)
	})
}

func (c *coder) digest(d *digest) {
	text(c, &d.id)
	text(c, &d.person)
	sequence(c, &d.others, &c.ids, func(id *casework.CaseID) { text(c, id) })
	sequence(c, &d.marks, &c.room.marks, c.mark)
	served := d.served != nil
	if c.flag(&served); !served {
		return
	}
	if c.reads {
		d.served = &c.room.served.Copy(servedPerson{})[0]
	}
	c.served(d.served)
}

func (c *coder) mark(m *mark) {
	c.word(&m.code)
	c.word(&m.about)
	c.float(&m.value)
	number(c, &m.first)
	number(c, &m.last)
	number(c, &m.kind)
}

func (c *coder) served(s *servedPerson) {
	number(c, &s.first)
	number(c, &s.last)
	sequence(c, &s.spans, &c.room.spans, func(s *span) {
		c.time(&s.in)
		c.time(&s.out)
		c.word(&s.how)
		c.word(&s.why)
	})
	sequence(c, &s.groups, &c.room.groups, c.word)
	number(c, &s.born.first)
	number(c, &s.born.last)
	c.time(&s.nikNoted)
	sequence(c, &s.households, &c.households, func(h *household) {
		number(c, &h.from)
		c.word(&h.unit)
		number(c, &h.members)
	})
	c.flag(&s.lacksNIK)
}
