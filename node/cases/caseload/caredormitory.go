package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/spelling"
)

// readDormitories returns the houses of this balai in order of site and name. It is for
// features that have asked the authorizer.
func readDormitories(tx domain.Tx) ([]care.Dormitory, error) {
	list, err := care.HousesTable.Rows(tx, domain.NodeOwner)
	slices.SortFunc(list, func(a, b care.Dormitory) int {
		return cmp.Or(spelling.CompareLabels(a.Site, b.Site), spelling.CompareLabels(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return list, err
}

// TakenBeds tells which beds somebody has, whoever that is.
func TakenBeds(tx domain.Tx) (map[care.ID]bool, error) {
	taken := map[care.ID]bool{}
	err := BedsTable.Each(tx, domain.NodeOwner, "", func(bed string, use BedUse) error {
		_, err := domain.UnopenedCase(tx, use.Case)
		if errors.Is(err, domain.NotFound) { // erased, so the bed is free
			return nil
		}
		taken[care.ID(bed)] = true
		return err
	})
	return taken, err
}

func dormitoryOfBed(tx domain.Tx, bed care.ID) (care.Dormitory, care.Bed, error) {
	list, err := readDormitories(tx)
	if err != nil {
		return care.Dormitory{}, care.Bed{}, err
	}
	for _, h := range list {
		if b, ok := h.Bed(bed); ok {
			return h, b, nil
		}
	}
	return care.Dormitory{}, care.Bed{}, domain.JoinFieldErrors(domain.FieldError{Field: "bed", Words: "is not a bed of this balai"})
}

// PutDormitory adds a house, or changes the one with its id that the caller saw at
// version. Beds without an id are new ones. It needs the right to set up the
// balai. The error is Invalid, Stale, Forbidden, NotFound, or Conflict if a bed
// that is left out is taken. It is Invalid if the house would no longer suit somebody who lives in it.
func (k *Care) PutDormitory(ctx context.Context, by domain.Actor, version uint64, h care.Dormitory) (care.Dormitory, error) {
	if err := domain.JoinFieldErrors(h.Check()...); err != nil {
		return care.Dormitory{}, err
	}
	err := k.cs.cfg.Write(ctx, by, domain.SetUp, ofHouse, func(tx *domain.GuardedTx) error {
		var was care.Dormitory
		if h.ID == "" {
			h.ID, version = care.ID(k.cs.cfg.NewID()), 0
		} else if found, err := care.HousesTable.Get(tx, domain.NodeOwner, h.ID, &was); err != nil || !found {
			return errors.Join(err, domain.NotFound.Because("there is no such house"))
		}
		if was.Version != version {
			return domain.Stale(was, h)
		}
		beds, err := k.beds(tx, was, h.Beds)
		if err != nil {
			return err
		}
		if err := k.checkResidents(tx, was, h); err != nil {
			return err
		}
		h.Beds, h.Version = beds, was.Version+1
		return registerhistory.Put(tx, care.HousesTable, string(h.ID), h, k.cs.now())
	})
	return stored.ZeroOnError(h, err)
}

// checkResidents names the beds of those whom a house suits as it was, and not as it is to be.
func (k *Care) checkResidents(tx domain.Tx, was, h care.Dormitory) error {
	var beds []string
	tx, now := domain.UnguardedTx(tx), k.cs.cfg.Now()
	for _, b := range was.Beds {
		var use BedUse
		if found, err := BedsTable.Get(tx, domain.NodeOwner, b.ID, &use); err != nil {
			return err
		} else if !found || caseErased(tx, use.Case) {
			continue
		}
		c, err := domain.CaseOf(tx, use.Case)
		if err != nil {
			return err
		}
		p, err := domain.PersonOf(tx, c)
		if err != nil {
			return err
		}
		if len(h.Suits(p, now)) > len(was.Suits(p, now)) {
			beds = append(beds, strings.TrimSpace(b.Room+" "+b.Name))
		}
	}
	var f domain.Checker
	if len(beds) > 0 {
		f.Addf("beds", "are taken by people whom the house would no longer suit; move them first: %s", strings.Join(beds, ", "))
	}
	return domain.JoinFieldErrors(f...)
}

// beds gives new beds their id, and refuses to lose one that is taken.
func (k *Care) beds(tx domain.Tx, was care.Dormitory, list []care.Bed) ([]care.Bed, error) {
	out := slices.Clone(list)
	for i, b := range out {
		if b.ID == "" {
			out[i].ID = care.ID(k.cs.cfg.NewID())
		} else if _, ok := was.Bed(b.ID); !ok {
			return nil, domain.JoinFieldErrors(domain.FieldError{
				Field: fmt.Sprintf("beds.%d.id", i),
				Words: "is not a bed of this house",
			})
		}
	}
	for _, b := range was.Beds {
		if slices.ContainsFunc(out, func(x care.Bed) bool { return x.ID == b.ID }) {
			continue
		}
		var use BedUse
		if found, err := BedsTable.Get(tx, domain.NodeOwner, b.ID, &use); err != nil {
			return nil, err
		} else if !found {
			continue
		}
		if !caseErased(tx, use.Case) {
			return nil, domain.Conflict.Because("the bed %s is taken", b.Name)
		}
		if err := tx.Delete(table.Beds, domain.NodeOwner, string(b.ID)); err != nil {
			return nil, fmt.Errorf("free a bed: %w", err)
		}
	}
	return out, nil
}

// Board returns the houses with who has which bed. Whoever may find cases sees it; of a case they
// may not find, only that the bed is taken. Whoever reads no cases at all sees only that for every
// bed: one bed without a name among named ones would reveal a secret case. A name, and anything of
// a secret case, is only for whoever may read the case.
func (k *Care) Board(ctx context.Context, by domain.Actor) (dormitories []care.DormitoryView, err error) {
	err = k.cs.cfg.Read(ctx, by, domain.Find, ofBoard, func(r *domain.GuardedTx) (err error) {
		dormitories, err = k.board(r, by)
		return err
	})
	return stored.ZeroOnError(dormitories, err)
}

func (k *Care) board(r *domain.GuardedTx, by domain.Actor) (out []care.DormitoryView, err error) {
	list, err := readDormitories(r)
	for _, h := range list {
		beds := make([]care.BedView, len(h.Beds))
		for i, b := range h.Beds {
			if beds[i], err = k.bed(r, by, b); err != nil {
				return nil, err
			}
		}
		out = append(out, care.CountDormitory(h, beds))
	}
	return out, err
}

func (k *Care) bed(tx *domain.GuardedTx, by domain.Actor, b care.Bed) (care.BedView, error) {
	v := care.BedView{Bed: b}
	var use BedUse
	found, err := BedsTable.Get(tx, domain.NodeOwner, b.ID, &use)
	if err != nil || !found {
		return v, err
	}
	c, ok, err := tx.Listed(domain.Find, use.Case)
	if v.Taken = ok || !caseErased(tx, use.Case); !ok || !k.cs.readsCases(tx, by) {
		return v, err
	}
	card, err := k.cs.cardFor(tx, by, c)
	if err != nil || card.Initials && c.NeedsGrant() {
		return v, err
	}
	p, err := domain.PersonOf(tx, c)
	if err != nil {
		return v, err
	}
	var r care.Record[care.Stay]
	if _, err := care.StaysTable.Get(tx, c.ID, use.Stay, &r); err != nil {
		return v, err
	}
	v.Case, v.Number, v.Initials, v.Since = c.ID, c.Number, p.Initials(), r.Data.From
	v.Sex, v.Age, v.OnOffer = card.Sex, card.Age, c.State == domain.OnOffer
	if !card.Initials {
		v.Name = card.Name
	}
	if slices.Contains(r.Data.FamilyBeds, b.ID) {
		v.Family, v.Sex, v.Age = true, "", ""
		return v, nil
	}
	away, err := journey.Away(tx, c, r.Data, k.cs.cfg.Zone)
	if away != nil {
		v.Away = away.Kind
	}
	return v, err
}
