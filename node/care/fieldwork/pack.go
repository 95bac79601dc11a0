package fieldwork

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
)

// Limits of a pack.
const (
	MaxPeople = 100
	PackDays  = 14
)

// NewFieldPack asks for people to take along.
type NewFieldPack struct {
	Device string          `json:"device" doc:"32 random hex digits that the phone keeps"`
	Label  string          `json:"label" doc:"How its owner would describe the phone"`
	Cases  []domain.CaseID `json:"cases,omitempty" doc:"At most 100. Without any, the phone can only register new people"`
}

// A FieldPack is all that a phone needs for work without a connection.
type FieldPack struct {
	ID      string        `json:"id"`
	User    domain.UserID `json:"user"`
	At      time.Time     `json:"at"`
	Expires time.Time     `json:"expires" doc:"When the phone must delete the people"`
	Key     string        `json:"key" doc:"The P-256 public key to seal entries to, in base64"`
	Rule    FieldRule     `json:"rule"`
	People  []FieldPerson `json:"people"`
	LeftOut int           `json:"leftOut" doc:"How many of the cases are confidential, restricted, ended or not yours"`
	Forms   []FieldForm   `json:"forms"`
	Current []forms.Ref   `json:"current" doc:"The forms for a new person"`
	Version string        `json:"version" doc:"Of rule, forms and current"`
}

// A FieldForm is a form's definition with the danger rules that hold for it.
type FieldForm struct {
	Ref   forms.Ref                    `json:"ref"`
	Form  forms.Form                   `json:"form"`
	Rules map[string]forms.DangerRules `json:"rules" doc:"By section and question"`
}

// packRow records who was put on which phone.
type packRow struct {
	ID     string          `json:"id"`
	User   domain.UserID   `json:"user"`
	Device string          `json:"device"`
	Label  string          `json:"label"`
	At     time.Time       `json:"at"`
	Cases  []domain.CaseID `json:"cases"`
	Lost   time.Time       `json:"lost,omitzero"`

	// The phone's last report while this was its newest pack.
	Reported time.Time `json:"reported,omitzero"`
	Unsent   int       `json:"unsent,omitempty"`
}

var fieldPacksTable = stored.Table[packRow]{Name: table.FieldPacks}

func (p packRow) expires() time.Time { return p.At.AddDate(0, 0, PackDays) }

func readPack(tx domain.Tx, id string) (packRow, error) {
	return fieldPacksTable.Row(tx, domain.NodeOwner, id)
}

// CheckSelection refuses cases that no pack could hold.
func CheckSelection(ids []domain.CaseID) error {
	var f domain.Checker
	if len(ids) > MaxPeople {
		f.Addf("cases", "select at most %d cases; narrow the list with a filter", MaxPeople)
	} else if slices.ContainsFunc(ids, func(id domain.CaseID) bool { return !domain.IsID(string(id)) }) {
		f.Addf("cases", "is not an id")
	}
	return domain.JoinFieldErrors(f...)
}

func (in NewFieldPack) check() error {
	f := domain.Checker(domain.FieldErrors(CheckSelection(in.Cases)))
	f.NeedID("device", in.Device)
	f.Need("label", in.Label, 60)
	return domain.JoinFieldErrors(f...)
}

// Take returns a pack, and names each of its cases in the audit trail. The error is Conflict unless the head allows it.
func (s *Service) Take(ctx context.Context, by domain.Actor, in NewFieldPack, lang domain.Language) (FieldPack, error) {
	in.Cases = slices.Compact(slices.Sorted(slices.Values(in.Cases)))
	row := packRow{ID: s.cfg.NewID(), User: by.User, Device: in.Device, Label: in.Label, At: s.cfg.Now()}
	pack := FieldPack{ID: row.ID, User: by.User, At: row.At, Expires: row.expires(), People: []FieldPerson{}}
	// Reading 100 thick files must not hold the store's one writer, so the record of the pack is written afterwards.
	err := s.cfg.ReadVia(ctx, by, domain.ReadCase, ofPack, func(r *domain.GuardedTx) error {
		rule, err := readRule(r)
		if err := cmp.Or(mayEver(r, by), err, in.check()); err != nil {
			return err
		}
		if !rule.Allowed {
			return domain.Conflict.Because("the head has not allowed taking people along on a phone")
		}
		pack.Key, err = phoneseal.PublicKey(rule.Private)
		if err != nil {
			return err
		}
		if err := s.fill(r, by, &pack, rule, in.Cases, lang); err != nil {
			return err
		}
		return nameInTrail(r, pack.People)
	})
	if err != nil {
		return FieldPack{}, err
	}
	for _, p := range pack.People {
		row.Cases = append(row.Cases, p.Case)
	}
	err = s.cfg.WriteVia(ctx, by, domain.AddToCase, ofPhones, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		return fieldPacksTable.Put(r, domain.NodeOwner, row.ID, row)
	})
	return stored.ZeroOnError(pack, err)
}

// fill builds the cards and the library. The caller names in the audit trail the cards that it gives out.
func (s *Service) fill(
	r *domain.GuardedTx, by domain.Actor, pack *FieldPack, rule ruleRow, ids []domain.CaseID, lang domain.Language,
) error {
	pack.Rule = rule.FieldRule
	library, err := forms.Available(r)
	if err != nil {
		return err
	}
	needed := formSet{}
	pack.Current = needed.add(forms.InUse(library, pack.At))
	for _, id := range ids {
		ok, err := s.mayTake(r, id)
		if err != nil {
			return err
		}
		if !ok {
			pack.LeftOut++
			continue
		}
		person, err := s.personOf(r, by, id, lang, needed)
		if err != nil {
			return err
		}
		pack.People = append(pack.People, person)
	}
	for _, ref := range slices.Sorted(maps.Keys(needed)) {
		pack.Forms = append(pack.Forms, FieldForm{Ref: ref, Form: needed[ref], Rules: needed[ref].DangerRules()})
	}
	return pack.setVersions(rule.Private)
}

type formSet map[forms.Ref]forms.Form

func (set formSet) add(list []forms.Form) (refs []forms.Ref) {
	for _, f := range list {
		set[f.Ref()] = f
		refs = append(refs, f.Ref())
	}
	return refs
}

func (s *Service) mayTake(r *domain.GuardedTx, id domain.CaseID) (bool, error) {
	c, mine, err := r.Listed(domain.AddToCase, id)
	inCare := c.State == domain.Open || c.State == domain.OnOffer
	if !mine || !inCare || c.Died != "" {
		return false, err
	}
	stands, err := disclosure.Of(r, id)
	if err != nil || stands.Secret || stands.Restricted {
		return false, err
	}
	_, err = disclosure.AuthorizeDisclosure(r, id, disclosure.CarriedOut(), s.cfg.Now())
	if disclosure.ObstacleIn(err) != 0 {
		return false, nil
	}
	return err == nil, err
}

// FieldStatus is what a phone asks at each contact.
type FieldStatus struct {
	User    domain.UserID   `json:"user" doc:"Who is signed in"`
	Keep    []domain.CaseID `json:"keep" doc:"If the pack is yours: the people who may stay on the phone"`
	Revoked bool            `json:"revoked" doc:"The phone must delete all people"`
	Waiting int             `json:"waiting" doc:"Entries that wait for your decision"`
}

// Status tells a phone whom it must forget, such as people who were erased or made confidential.
func (s *Service) Status(ctx context.Context, by domain.Actor, packID string) (FieldStatus, error) {
	status := FieldStatus{User: by.User, Keep: []domain.CaseID{}}
	err := s.cfg.ForReading().ReadVia(ctx, by, domain.Find, ofPhones, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		cards, err1 := s.visibleCards(r, by)
		pack, valid, err2 := s.validPack(r, packID)
		status.Waiting, status.Revoked = len(cards), !valid
		if err := errors.Join(err1, err2); err != nil || !valid || pack.User != by.User {
			return err
		}
		for _, id := range pack.Cases {
			ok, err := s.mayTake(r, id)
			if err != nil {
				return err
			}
			if ok {
				status.Keep = append(status.Keep, id)
			}
		}
		return nil
	})
	return stored.ZeroOnError(status, err)
}

func (s *Service) validPack(tx domain.Tx, id string) (pack packRow, valid bool, err error) {
	if domain.IsID(id) {
		pack, err = readPack(tx, id)
	}
	if err != nil || pack.ID == "" {
		return pack, false, err
	}
	rule, err1 := readRule(tx)
	owner, err2 := accountOf(tx, pack.User)
	valid = rule.Allowed && !owner.Disabled && pack.Lost.IsZero() && s.cfg.Now().Before(pack.expires())
	return pack, valid, errors.Join(err1, err2)
}
