package familytracing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/familytracing/oprf"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
)

// heardRow is a question of another balai, which was counted and may be looked up once.
type heardRow struct {
	Day       domain.Day  `json:"day"`
	Evaluated []byte      `json:"evaluated,omitempty"` // until the asker sends its next step
	Sealed    oprf.Sealed `json:"sealed,omitempty"`    // until it was looked up
	Done      bool        `json:"done,omitempty"`
	Over      bool        `json:"over,omitempty"` // it was taken back: Tidy ends what it has matched
}

var tracingHeardTable = stored.Table[heardRow]{Name: table.TracingHeard}

func heardID(from domain.BalaiCode, question string) string { return string(from) + "/" + question }

var errBadMessage = domain.Invalid.Because("this balai does not take this message")

// receiveStep reads no case. So nothing that the asker sees or can time depends on one.
func (s *Service) receiveStep(tx domain.Tx, from domain.BalaiCode, step questionStep) error {
	if !domain.IsID(step.ID) {
		return errBadMessage
	}
	var h heardRow
	known, err := tracingHeardTable.Get(tx, domain.NodeOwner, heardID(from, step.ID), &h)
	switch {
	case err != nil:
		return err
	case step.Blinded != nil:
		return s.evaluate(tx, from, step, h)
	case step.Over && !known:
		return nil
	case step.Over:
		h.Sealed, h.Done, h.Over = nil, true, true
	case !known || !step.Sealed.Valid():
		return errBadMessage
	case !h.Done && h.Sealed == nil:
		h.Sealed = step.Sealed
	}
	h.Evaluated = nil
	tx.After(func() { loop.Wake(s.heard); loop.Wake(s.changed) })
	return tracingHeardTable.Put(tx, domain.NodeOwner, heardID(from, step.ID), h)
}

// evaluate counts a question the first time that it comes. h is empty then.
func (s *Service) evaluate(tx domain.Tx, from domain.BalaiCode, step questionStep, h heardRow) error {
	key, err := s.key(tx)
	if err != nil {
		return err
	}
	if h.Evaluated, err = key.Evaluate(step.Blinded); err != nil {
		return errBadMessage
	}
	if h.Day == "" {
		if within, err := s.count(tx, from); !within {
			return cmp.Or(err, errBadMessage)
		}
		h.Day = s.cfg.Today()
	}
	return tracingHeardTable.Put(tx, domain.NodeOwner, heardID(from, step.ID), h)
}

var keyRow = stored.Setting[storedKey]{ID: "tracing key"} // in Settings

// storedKey is the row keyRow. Each quarter has another, so that seals of earlier ones can be tried no more.
type storedKey struct {
	Quarter string `json:"quarter"`
	Seed    []byte `json:"seed"`
}

func (k storedKey) derive() (*oprf.Key, error) { return oprf.NewKey(k.Seed, "SERASI tracing v1") }

func quarterOf(t time.Time) string { return fmt.Sprintf("%d-%d", t.Year(), (t.Month()+2)/3) }

func readKey(tx domain.Tx) (storedKey, error) {
	return keyRow.Value(tx)
}

// key makes the first one if there is none.
func (s *Service) key(tx domain.Tx) (*oprf.Key, error) {
	k, err := readKey(tx)
	if err == nil && k.Seed == nil {
		k = storedKey{quarterOf(s.cfg.Now()), oprf.NewSeed()}
		err = keyRow.Put(tx, k)
	}
	if err != nil {
		return nil, err
	}
	return k.derive()
}

func eachHeard(tx domain.Tx, pick func(heardRow) bool) (map[string]heardRow, error) {
	picked := map[string]heardRow{}
	return picked, tracingHeardTable.Each(tx, domain.NodeOwner, "", func(id string, h heardRow) error {
		if pick(h) {
			picked[id] = h
		}
		return nil
	})
}

// replaceKey waits while a seal does. A question that was only evaluated is forgotten, so its asker begins again.
func (s *Service) replaceKey(tx domain.Tx) error {
	open, err := eachHeard(tx, func(h heardRow) bool { return !h.Done })
	if err != nil {
		return err
	}
	for _, h := range open {
		if h.Sealed != nil {
			return nil
		}
	}
	for id := range open {
		if err := tx.Delete(table.TracingHeard, domain.NodeOwner, id); err != nil {
			return err
		}
	}
	tx.After(func() { loop.Wake(s.changed) })
	return keyRow.Put(tx, storedKey{quarterOf(s.cfg.Now()), oprf.NewSeed()})
}

// Match looks up the seals that have come, gives each quarter its key, and makes the list for it before
// anybody asks. Run calls it; it must not be called concurrently.
func (s *Service) Match(ctx context.Context) error {
	var stored storedKey
	var waiting map[string]heardRow
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		if stored, err = readKey(tx); err == nil {
			waiting, err = eachHeard(tx, func(h heardRow) bool { return h.Sealed != nil })
		}
		return err
	})
	switch {
	case err != nil:
		return err
	case len(waiting) == 0 && stored.Seed != nil && stored.Quarter != quarterOf(s.cfg.Now()):
		return s.cfg.Store.Update(ctx, s.replaceKey)
	case len(waiting) == 0 && (stored.Seed == nil || s.list.isFor(stored) || len(s.others()) == 0):
		return nil
	}
	if err := s.list.catchUp(ctx, s.cfg.Store, stored); err != nil {
		return err
	}
	for id, h := range waiting {
		var found []match
		from, question, _ := strings.Cut(id, "/")
		failed := s.cfg.Store.View(func(tx domain.Tx) (err error) {
			found, err = s.lookUp(tx, domain.BalaiCode(from), h.Sealed)
			return err
		})
		if failed == nil {
			failed = s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.noteMatches(tx, domain.BalaiCode(from), question, found) })
		}
		err = errors.Join(err, failed)
	}
	return err
}

// A match is a case over which a seal has opened.
type match struct {
	domain.Case
	kinds []string
	text  []byte
}

// lookUp returns the best matches, one for each person.
func (s *Service) lookUp(tx domain.Tx, from domain.BalaiCode, sealed oprf.Sealed) (found []match, err error) {
	for _, id := range s.list.find(sealed.Tags()) {
		permit, may, err := s.mayLeave(tx, id, from)
		if err != nil {
			return nil, err
		}
		if !may {
			continue
		}
		if m, err := s.open(tx, permit.Case(), sealed); err != nil {
			return nil, err
		} else if m.kinds != nil {
			found = append(found, m)
		}
	}
	slices.SortFunc(found, func(a, b match) int {
		return cmp.Or(len(b.kinds)-len(a.kinds), cmp.Compare(a.State, b.State), b.Opened.Compare(a.Opened), cmp.Compare(a.ID, b.ID))
	})
	seen := map[domain.PersonID]int{}
	found = slices.DeleteFunc(found, func(m match) bool { seen[m.Person]++; return seen[m.Person] > 1 })
	return found[:min(len(found), maxContacts)], nil
}

func (s *Service) open(tx domain.Tx, c domain.Case, sealed oprf.Sealed) (match, error) {
	m := match{Case: c}
	p, err := domain.PersonOf(tx, c)
	for _, k := range listedKeys(p) {
		output, err := s.list.key.Output([]byte(k))
		if err != nil {
			return m, err
		}
		if text, opens := sealed.Open(output); opens && !slices.Contains(m.kinds, k.kind()) {
			m.kinds, m.text = append(m.kinds, k.kind()), text
		}
	}
	return m, err
}

// noteMatches is one commit, with or without a match.
func (s *Service) noteMatches(tx domain.Tx, from domain.BalaiCode, question string, found []match) error {
	var h heardRow
	if _, err := tracingHeardTable.Get(tx, domain.NodeOwner, heardID(from, question), &h); err != nil || h.Sealed == nil {
		return err // it was taken back meanwhile
	}
	for _, one := range found {
		basis, asker, ok := parseSealedText(one.text)
		if _, err := domain.CaseOf(tx, one.ID); !ok || errors.Is(err, domain.NotFound) {
			continue
		}
		m, c, err := s.newContact(tx, one.ID, from, s.cfg.NewID(), question)
		if err != nil {
			return err
		}
		c.Matched, c.Basis, c.Them = one.kinds, basis, asker
		s.want(&m, WantsAnswer)
		if err = c.save(tx, m); err != nil {
			return err
		}
	}
	h.Sealed, h.Done = nil, true // what Give returns stays, or the asker could see how long this has taken
	return tracingHeardTable.Put(tx, domain.NodeOwner, heardID(from, question), h)
}
