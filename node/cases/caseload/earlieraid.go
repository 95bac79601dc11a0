package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// EarlierAid tells whoever is about to record aid when the person got that item before. No use case refuses
// it a second time: that may be right. The error is Invalid, NotFound or Forbidden.
func (k *Care) EarlierAid(ctx context.Context, by domain.Actor, id domain.CaseID, item string) ([]care.ReceivedAid, error) {
	return read(ctx, k.cs, by, care.PartServices, id, func(r *domain.GuardedTx, c domain.Case) ([]care.ReceivedAid, error) {
		var faults domain.Checker
		faults.Text("item", item, domain.MaxValue)
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return nil, err
		}
		return EarlierAid(r, c, item)
	})
}

// EarlierAid returns when the person of c got an item, in any spelling, newest first.
// It looks only into those of their cases that the user of r may read, and that may show in c.
func EarlierAid(r *domain.GuardedTx, c domain.Case, item string) (list []care.ReceivedAid, _ error) {
	if item == "" {
		return nil, nil
	}
	cases, err := c.OwnCases(r)
	if err != nil {
		return nil, err
	}
	for _, one := range cases {
		_, readable, err := r.Listed(domain.ReadCase, one.ID)
		if err != nil {
			return nil, err
		}
		if !readable {
			continue
		}
		received, err := receivedAid(r, one)
		if err != nil {
			return nil, err
		}
		list = append(list, slices.DeleteFunc(received, func(aid care.ReceivedAid) bool { return !care.SameItem(aid.Item, item) })...)
	}
	slices.SortStableFunc(list, func(a, b care.ReceivedAid) int { return cmp.Compare(b.Day, a.Day) })
	return list, nil
}

// receivedAid has the aid of every balai, and the devices that were handed over.
func receivedAid(tx domain.Tx, c domain.Case) (list []care.ReceivedAid, _ error) {
	if c.RegisteredInError() {
		return nil, nil
	}
	file, err := care.Read(tx, c.ID, table.Services, table.Provisions)
	for _, s := range file.Services {
		if d := s.Data; d.IsAid() {
			list = append(list, care.ReceivedAid{Entry: s.ID, Number: c.Number, Balai: s.Balai, Day: d.Day, Item: d.AidItem(), Value: d.Value})
		}
	}
	for _, p := range care.CurrentProvisions(file.Provisions) {
		if d := p.Data; d.Kind == care.ProvisionAid && d.State == care.HandedOver {
			list = append(list, care.ReceivedAid{Entry: p.ID, Number: c.Number, Balai: p.Balai, Day: d.Since, Item: d.Item})
		}
	}
	return stored.ZeroOnError(list, err)
}
