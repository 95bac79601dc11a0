package outreach

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
)

// told is p as people and other balai get it. The words of somebody who was taken on may still be
// stored, in case the mark was a mistake.
func (p PersonMet) told() PersonMet {
	if !p.Waits() {
		p.Name, p.Note, p.Where = "", "", ""
	}
	return p
}

func (p *personRow) strip() { p.Name, p.Note, p.Where, p.Bare = "", "", "", true }

// settled is p as it may be stored. A case has taken the words of its line, and only a Helper gets
// them back. The mark of another balai may stand for a case, so the whereabouts are left to that balai.
func (p personRow) settled(self domain.BalaiCode) personRow {
	if p.Bare || p.Case != "" || p.Helper == "" && slices.Contains(p.TakenBy, self) {
		p.strip()
	}
	if slices.ContainsFunc(p.TakenBy, func(code domain.BalaiCode) bool { return code != self }) {
		p.Where = ""
	}
	return p
}

// agrees reports whether x and other can be of one person. Either may have lost the whereabouts.
func (x SharedFacts) agrees(other SharedFacts) bool {
	if x.Where == "" || other.Where == "" {
		x.Where = other.Where
	}
	return x == other
}

// DropOldWords takes from the lists what earlier releases left on lines that were taken on. It
// keeps no mark of being done, so it also finds what a restore brings back.
func (s *Service) DropOldWords(ctx context.Context) error {
	unsettled := func(tx domain.Tx, t tripRow) ([]personRow, error) {
		people, err := t.people(tx)
		return slices.DeleteFunc(people, func(p personRow) bool {
			now := p.settled(s.cfg.Balai)
			return now.Bare == p.Bare && now.Where == p.Where
		}), err
	}
	var due []string
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		trips, err := tripRowsTable.Rows(tx, domain.NodeOwner)
		for _, t := range trips {
			people, unread := unsettled(tx, t)
			if err = errors.Join(err, unread); len(people) > 0 {
				due = append(due, t.ID)
			}
		}
		return err
	})
	for _, id := range due {
		// A trip that fails does not hold up the others.
		tripErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			t, err := loadTrip(tx, id)
			if err != nil || t.Erased {
				return err
			}
			people, err := unsettled(tx, t)
			if err != nil {
				return err
			}
			for _, p := range people {
				if err := t.putSettled(tx, p.settled(s.cfg.Balai)); err != nil {
					return err
				}
			}
			return s.save(tx, &t)
		})
		err = errors.Join(err, tripErr)
	}
	return err
}

func (t *tripRow) putSettled(tx domain.Tx, p personRow) error {
	if p.Waits() { // its mark was taken back, so other balai show it too
		return t.putChanged(tx, p)
	}
	return tripPeopleTable.Put(tx, t.Key, p.Number, p)
}
