package fieldwork

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// These keep a phone's question short enough for an address.
const (
	maxAskedEntries = 50
	versionLength   = 12
)

// PhoneCopy is what a phone holds.
type PhoneCopy struct {
	Pack    string
	Have    string // with commas: the versions of its cards and forms, and the first 12 digits of each case that it has deleted
	Entries string // with commas: the sent entries whose state it asks for
}

func splitList(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

// FieldChanges brings a phone up to date.
type FieldChanges struct {
	People  []FieldPerson     `json:"people" doc:"Each replaces the card of its case"`
	Library *FieldLibrary     `json:"library,omitempty" doc:"Replaces these parts of the pack. Absent: they are unchanged"`
	Entries []FieldEntryState `json:"entries" doc:"In the order of the question"`
}

// A FieldLibrary is the part of a pack that is about no person.
type FieldLibrary struct {
	Version string      `json:"version"`
	Rule    FieldRule   `json:"rule"`
	Forms   []FieldForm `json:"forms"`
	Current []forms.Ref `json:"current" doc:"The forms for a new person"`
}

// EntryState says what became of an entry.
type EntryState string

// The states of an entry. They are stored on phones.
const (
	StateFiled   EntryState = "filed"
	StateWaiting EntryState = "waiting"
	StateUnfiled EntryState = "unfiled" // discarded, erased or hidden; to tell which would reveal a confidential case
	StateUnknown EntryState = "unknown"
)

// A FieldEntryState is about an entry that the reader wrote.
type FieldEntryState struct {
	Entry string     `json:"entry"`
	State EntryState `json:"state" doc:"filed; waiting, for you; unfiled, if discarded or for others to decide; unknown"`
}

// Changes builds each card of a pack anew, and returns those that differ from the phone's. It needs no list of what
// a card depends on. One audit line covers the comparison, and each returned card gets a line like those of Take.
// A pack that has ended, or is somebody else's, gives only the states of entries.
func (s *Service) Changes(ctx context.Context, by domain.Actor, has PhoneCopy, lang domain.Language) (FieldChanges, error) {
	changes := FieldChanges{People: []FieldPerson{}}
	guard := s.cfg.ForReading()
	err := guard.ReadVia(ctx, by, domain.Find, ofPhones, func(r *domain.GuardedTx) (err error) {
		if err := mayEver(r, by); err != nil {
			return err
		}
		changes.Entries, err = s.entryStates(r, by, splitList(has.Entries))
		if err != nil {
			return err
		}
		return s.compare(r, by, has, lang, &changes)
	})
	if err != nil || len(changes.People) == 0 {
		return stored.ZeroOnError(changes, err)
	}
	err = guard.ReadVia(ctx, by, domain.ReadCase, ofPack, func(r *domain.GuardedTx) error {
		return nameInTrail(r, changes.People)
	})
	return stored.ZeroOnError(changes, err)
}

func nameInTrail(r *domain.GuardedTx, people []FieldPerson) error {
	for _, person := range people {
		if _, err := r.Case(domain.ReadCase, person.Case); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) compare(r *domain.GuardedTx, by domain.Actor, has PhoneCopy, lang domain.Language, changes *FieldChanges) error {
	row, valid, err := s.validPack(r, has.Pack)
	if err != nil || !valid || row.User != by.User {
		return err
	}
	rule, err := readRule(r)
	if err != nil {
		return err
	}
	have := splitList(has.Have)
	ids := slices.DeleteFunc(row.Cases, func(id domain.CaseID) bool { return slices.Contains(have, string(id[:versionLength])) })
	now := FieldPack{ID: row.ID, At: s.cfg.Now()}
	if err := s.fill(r, by, &now, rule, ids, lang); err != nil {
		return err
	}
	for _, person := range now.People {
		if !slices.Contains(have, person.Version) {
			changes.People = append(changes.People, person)
		}
	}
	if !slices.Contains(have, now.Version) {
		changes.Library = new(now.library())
	}
	return nil
}

func (p *FieldPack) library() FieldLibrary {
	return FieldLibrary{Version: p.Version, Rule: p.Rule, Forms: p.Forms, Current: p.Current}
}

// setVersions gives the library and each card a hash of its content. A phone stores versions unencrypted, so the hash has
// a key. Otherwise a thief could test guesses about a card.
func (p *FieldPack) setVersions(secret []byte) (err error) {
	key := slices.Concat([]byte("serasi field version "+p.ID), secret)
	for i, person := range p.People {
		p.People[i].Version, err = versionOf(key, person)
		if err != nil {
			return err
		}
	}
	p.Version, err = versionOf(key, p.library())
	return err
}

func versionOf(key []byte, content any) (string, error) {
	mac := hmac.New(sha256.New, key)
	if err := json.NewEncoder(mac).Encode(content); err != nil {
		return "", fmt.Errorf("hash a part of a pack: %w", err)
	}
	return hex.EncodeToString(mac.Sum(nil))[:versionLength], nil
}

func (s *Service) entryStates(r *domain.GuardedTx, by domain.Actor, ids []string) ([]FieldEntryState, error) {
	if len(ids) > maxAskedEntries {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "entries", Words: "is too long"})
	}
	states := []FieldEntryState{}
	if len(ids) == 0 {
		return states, nil
	}
	waiting, err := s.visibleCards(r, by)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		if !domain.IsID(id) {
			return nil, domain.JoinFieldErrors(domain.FieldError{Field: "entries", Words: "is not an id"})
		}
		state, err := stateOf(r, receiptID(by.User, id), waiting)
		if err != nil {
			return nil, err
		}
		states = append(states, FieldEntryState{Entry: id, State: state})
	}
	return states, nil
}

func stateOf(tx domain.Tx, id string, waiting []Card) (EntryState, error) {
	var receipt receiptRow
	arrived, err := fieldReceiptsTable.Get(tx, domain.NodeOwner, id, &receipt)
	switch {
	case err != nil || !arrived:
		return StateUnknown, err
	case receipt.Filed:
		return StateFiled, nil
	case slices.ContainsFunc(waiting, func(c Card) bool { return c.ID == id }):
		return StateWaiting, nil
	}
	return StateUnfiled, nil
}
