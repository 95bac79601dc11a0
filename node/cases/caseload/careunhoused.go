package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// BoardAndUnhoused returns what Board returns, and who may need a bed among the cases that by may
// read, the most pressing first. It is one line in the trail.
func (k *Care) BoardAndUnhoused(ctx context.Context, by domain.Actor) (board care.Board, err error) {
	dues, err := k.cs.taskIndex.Dues(ctx, "")
	if err != nil {
		return care.Board{}, err
	}
	today := k.cs.cfg.Today()
	rank := func(d care.Due) int { return slices.Index(care.BedReasons, d.BedReason(today)) }
	dues = slices.DeleteFunc(dues, func(d care.Due) bool { return rank(d) < 0 })
	slices.SortFunc(dues, func(a, b care.Due) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Number, b.Number)) })
	err = k.cs.cfg.Read(ctx, by, domain.Find, ofBoard, func(tx *domain.GuardedTx) (err error) {
		if board.Items, err = k.board(tx, by); err != nil || len(board.Items) == 0 {
			board.Items = []care.DormitoryView{} // REST sends an empty list, not null
			return err
		}
		seen := map[domain.CaseID]bool{}
		for _, d := range dues {
			if seen[d.Case] {
				continue
			}
			seen[d.Case] = true
			person, err := k.unhoused(tx, by, d.Case)
			if err != nil {
				return err
			}
			if person != nil {
				person.Reason, person.Bed = d.BedReason(today), care.SuggestBed(board.Items, person.Sex, person.Age)
				board.Unhoused = append(board.Unhoused, *person)
			}
		}
		return nil
	})
	return stored.ZeroOnError(board, err)
}

// unhoused returns the person of a case, or nil if by may not read it or the person has had a bed here.
func (k *Care) unhoused(tx *domain.GuardedTx, by domain.Actor, id domain.CaseID) (*care.Unhoused, error) {
	c, ok, err := tx.Listed(domain.ReadCase, id)
	if !ok || !k.cs.readsCases(tx, by) {
		return nil, err
	}
	_, oldBed, err := MergerArrival(tx, c, k.cs.cfg.Balai)
	if err != nil {
		return nil, err
	}
	stays, err := care.RecordsOf(tx, care.StaysTable, id)
	hadBedHere := slices.ContainsFunc(stays, func(r care.Record[care.Stay]) bool { return r.Balai == k.cs.cfg.Balai })
	if err != nil || hadBedHere && oldBed == "" {
		return nil, err
	}
	family, err := otherMembers(tx, c, k.cs.cfg.Today())
	if err != nil {
		return nil, err
	}
	card, err := k.cs.cardFor(tx, by, c)
	return &care.Unhoused{
		Case:   id,
		Number: c.Number,
		Name:   card.Name,
		Sex:    card.Sex,
		Age:    card.Age,
		Family: len(family),
		OldBed: oldBed,
		Admit:  k.writable(tx, by, c, care.PartStay) == nil,
	}, err
}
